"""No spec sees the settings of whoever runs it, or depends on the speed of their machine."""
import json
import os
import subprocess
import sys

from native import Stacks
from support import CODE


class TheSettingsOfTheUser(Stacks):

    def printed(self, code, **settings):
        """Return what some code prints after the import that every spec makes."""
        variables = {"PATH": os.environ["PATH"], "HOME": self.directory, "PYTHONPATH": str(CODE / "tests"), **settings}
        return subprocess.run([sys.executable, "-c", f"import json, os, support\n{code}"], cwd=self.directory,
                              env=variables, capture_output=True, text=True, check=True).stdout

    def test_those_in_variables_are_hidden_unless_they_lead_to_the_providers(self):
        names = "TF_WORKSPACE TF_VAR_name TG_FEATURE AWS_PROFILE GIT_DIR CI PRE_COMMIT TF_CLI_CONFIG_FILE".split()
        seen = json.loads(self.printed("print(json.dumps([*os.environ]))", **dict.fromkeys(names, "1")))
        self.assertEqual(["TF_CLI_CONFIG_FILE"], [name for name in names if name in seen])

    def test_so_are_the_files_of_git_in_their_home(self):
        self.files({".gitconfig": "[color]\nui = always\n", ".config/git/ignore": "*.tfvars\n",
                    ".config/git/attributes": "* text\n"})
        asked = "git init -q own && cd own; git config color.ui; git check-ignore a.tfvars; git check-attr -a a.tf"
        self.assertEqual("", self.printed(f"os.system({asked!r})"))
