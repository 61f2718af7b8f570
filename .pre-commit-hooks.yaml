# Both hooks run with the python3 on your PATH, which has to be Python 3.15 or later.
- id: minigraph-validate
  name: minigraph validate
  description: Syntax, names and cycles of every Terraform and OpenTofu directory with a change
  entry: code/main.py validate
  language: script
  files: \.(tf|tofu)(\.json)?$
  require_serial: true
# In a merge of the default branch, this hook checks only the changes of your own branch. After "git
# merge --squash", or with --from-ref, it also checks those of the default branch.
- id: minigraph-review
  name: minigraph review
  description: What a change destroys or leaves without an order, in every Terraform and OpenTofu directory it touches
  entry: code/main.py review -since=HEAD
  language: script
  files: \.(tf|tofu|tfvars|hcl)(\.json)?$
  always_run: true  # pre-commit names no file for a commit that only deletes
  require_serial: true
