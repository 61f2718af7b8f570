"""Checks an edit, pastes what the advice says, and checks again."""
import re
from pathlib import Path

from native import ROOT_MODULE, Committed


class Following(Committed):

    def checked(self, text, **others):
        """Commit the old side of each «OLD¦NEW», and return the check of the new side."""
        texts = {"main.tf": ROOT_MODULE + text, **others}
        old, new = ({name: re.sub(r"(?s)«(.*?)¦(.*?)»", side, texts[name]) for name in texts} for side in (r"\1", r"\2"))
        self.files(old)
        self.commit({"commits.txt": repr(texts)})
        return self.reviewed(new)[1]

    def verdict_with(self, paste, is_merged=False):
        path = Path(self.path(paste["file"]))
        path.write_text((path.read_text() if path.exists() else "") + paste["text"].replace("REASON", "We mean it.") + "\n")
        if is_merged:
            self.git("add .minigraph.hcl")
            self.git("commit -qm settings")
        return self.reviewed({})[1]["verdict"]
