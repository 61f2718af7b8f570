# A workflow that needs "push" on every branch can put github.event_name into the name of its job,
# so that the two triggers report under different names. Only the pull_request job is then required.
name: minigraph
description: Check what a Terraform, OpenTofu or Terragrunt change destroys, and comment on it.
inputs:
  plans:
    description: A plan, a pattern, or a folder to search. A relative path starts at "directory".
    default: ""
  directory:
    description: The root module or the root of the monorepo to check.
    default: "."
  fail-on:
    description: With "risk", findings and risks fail the step. With "fail", only findings do.
    default: risk
  get:
    description: With "true", remote modules are downloaded. That needs tofu or terraform.
    default: "false"
  arguments:
    description: Further arguments of "minigraph review". Quotes group words; nothing is expanded.
    default: ""
  comment:
    description: Either "true", "false", or a name that gives this use a comment of its own.
    default: "true"
  token:
    description: The token that writes the comment, and fetches the base if git has no login.
    default: ${{ github.token }}
  leg:
    description: Leave this out. It tells the legs of a matrix apart where act runs the workflow.
    default: ${{ toJSON(matrix) }}
outputs:
  verdict:
    description: One of "pass", "risk", "fail", "error" and "skipped".
    value: ${{ steps.check.outputs.verdict }}
  report:
    description: The path of the report, which is Markdown.
    value: ${{ steps.check.outputs.report }}
runs:
  using: composite
  steps:
    - id: check
      shell: bash
      env:
        INPUT_PLANS: ${{ inputs.plans }}
        INPUT_DIRECTORY: ${{ inputs.directory }}
        INPUT_FAIL_ON: ${{ inputs.fail-on }}
        INPUT_GET: ${{ inputs.get }}
        INPUT_ARGUMENTS: ${{ inputs.arguments }}
        INPUT_COMMENT: ${{ inputs.comment }}
        INPUT_TOKEN: ${{ inputs.token }}
        INPUT_LEG: ${{ inputs.leg }}
        IS_JOB_TOKEN: ${{ inputs.token == github.token }}
        JOB_STATUS: ${{ job.status }}
        JOB_MATRIX: ${{ toJSON(matrix) }}
        JOB_CONTEXT: ${{ toJSON(job) }}
      run: |
        if ! python3 -c 'import sys; sys.exit(sys.version_info < (3, 9))'; then
          echo "::error::minigraph needs Python 3.9 or later. Add actions/setup-python before it."
          exit 1
        fi
        # The runner signals only this process when it cancels a step.
        exec python3 -X utf8 "$GITHUB_ACTION_PATH/step.py"
