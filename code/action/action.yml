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
    - id: python
      shell: bash
      run: |
        if ! python3 -c 'import sys; sys.exit(sys.version_info < (3, 15))' 2> /dev/null; then
          echo "is-too-old=true" >> "$GITHUB_OUTPUT"
        fi
    - id: setup
      if: steps.python.outputs.is-too-old == 'true'
      uses: actions/setup-python@6d4fd22b20465ccc0f7354476588e8df7c9ca0e0 # v7.1.0
      with:
        python-version: "3.15"
        update-environment: false # the job keeps its own Python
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
        OWN_PYTHON: ${{ steps.setup.outputs.python-path }}
      run: |
        if [ -n "$OWN_PYTHON" ]; then # without its library, it may not start in a container
          export LD_LIBRARY_PATH="$(dirname "$OWN_PYTHON")/../lib${LD_LIBRARY_PATH:+:$LD_LIBRARY_PATH}"
        fi
        # The runner signals only this process when it cancels a step.
        exec "${OWN_PYTHON:-python3}" "$GITHUB_ACTION_PATH/step.py"
