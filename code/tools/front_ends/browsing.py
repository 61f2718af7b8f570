"""What the specs of the HTML graph share: headless Chromium, and a page that may load nothing."""
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from urllib.parse import quote

from pictures import CODE, FLAGS
from playwright.sync_api import sync_playwright

import workshop  # noqa: F401
from runner import compiled

PROGRAM = compiled(CODE / "main.py")


class InABrowser(unittest.TestCase):
    WINDOW = {"viewport": {"width": 1280, "height": 720}}

    @classmethod
    def setUpClass(cls):
        driver = sync_playwright().start()
        cls.addClassCleanup(driver.stop)
        cls.browser = driver.chromium.launch(executable_path=shutil.which("chromium"), args=FLAGS)

    def setUp(self):
        self.scratch = self.stack = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.scratch)
        self.page, faults = self.browser.new_page(**self.WINDOW), []
        self.page.on("pageerror", lambda error: faults.append(error))
        self.page.on("request", lambda request: request.is_navigation_request() or faults.append(request.url))
        self.addCleanup(self.assertEqual, [], faults)

    def ask(self, *words):
        return subprocess.run([sys.executable, PROGRAM, *words], cwd=self.stack, check=True, text=True,
                              capture_output=True).stdout

    def open(self, *words, node=""):
        file = self.scratch / "page.html"
        file.write_text(self.ask("graph", "-format=html", *words))
        self.page.goto("about:blank")
        self.page.goto(f"{file.as_uri()}#{quote(node)}")

    def boxes(self, selector=""):
        return self.page.locator(f"main g{selector} > title").all_text_contents()

    def look(self, view):
        self.page.click(f"#views [value={view}]")

    def links(self):
        return self.page.locator("aside > a, aside > details a").evaluate_all("all => all.map(each => each.title)")

    def click(self, name):
        self.page.click("#fit")
        self.page.locator("main g").nth(self.boxes().index(name)).click()

    def saved(self):
        """Return the file that the button gives, when it is pressed with the keyboard."""
        self.page.focus("#save")
        with self.page.expect_download() as download:
            self.page.keyboard.press("Enter")
        return Path(download.value.path()).read_text(encoding="utf-8")
