"""Has an error explained beside the files that it speaks of."""
import re

from native import Committed
from support import unwrapped


class Explaining(Committed):

    def explained(self, files, error, *words, command="explain"):
        self.files({**({"main.tf": files} if isinstance(files, str) else files), "e.txt": error})
        return unwrapped(self.done(command, self.path("e.txt"), *words))

    def lines(self, files, error, **more):
        return re.findall(r"depends_on = \[.*?\](?: in [\w.]+)?", self.explained(files, error, **more))
