"""Changes that stop the check, and the steps that take the way out which it offers."""
import re
import shutil
from pathlib import Path

from check.effects import bucket
from following import paste, stops_in
from native import Committed, block

LOSS = bucket('"«a¦b»"')
MAJOR = block("terraform", block("required_providers", 'aws = { version = "~> «5¦6».0" }'))
REMOTE = block('module "m"', 'source = "acme/m/aws"', 'version = "«1¦2».0.0"', 'name = "kept"')
STAGE = block('variable "stage"')
TWO = {"app/dev.tfvars": 'stage = "dev"', "app/prod.tfvars": 'stage = "prod"'}
READER = (block("data.terraform_remote_state.app", 'backend = "s3"', 'config = { bucket = "states", key = "app" }')
          + bucket("data.terraform_remote_state.app.outputs.o"))
CALL = block('module "m"', 'source = "../modules/m"')


class Following(Committed):

    def change(self, texts):
        shutil.rmtree(self.directory)
        Path(self.directory).mkdir()
        old, new = ({name: re.sub(r"(?s)«(.*?)¦(.*?)»", kept, text) for name, text in texts.items()} for kept in (r"\1", r"\2"))
        self.commit(old)
        return self.asked(new)

    def asked(self, texts=None):
        return self.reviewed(texts or {})[1]

    def after(self, answer, accepts=True):
        paste(Path(self.directory),
              [each for offers in stops_in(answer).values() for each in offers if each["accepts"] == accepts])
        return self.asked()

    def edited(self, old, new, name="app/main.tf"):
        return self.asked({name: Path(self.path(name)).read_text().replace(old, new)})
