"""Values for arguments that nobody has chosen, and better ones for those that a provider refuses."""
import re
from typing import Any

# The first pattern that is found in an argument's path gives its text; # is 1 or 2.
# An id is a date because the time provider insists on that.
TEXTS = {"region$": "eu-west-#", "cidr|address_(prefix|space)": "10.#.0.0/16", "version$": "7.#",
         "arns?$|kms_key(_id)?$": "arn:aws:kms:eu-west-1:123456789012:key/#",
         "(policy|pattern)$": '{"Id":"#","rules":[{"rulePriority":#,"selection":{}}]}',
         "definitions$": '[{"name":"app#"}]', "(_time|rfc3339|^id)$": "209#-01-01T00:00:00Z",
         "_pem$": "-----BEGIN KEY-----\n#\n-----END KEY-----\n", "_permission$": "070#",
         "": "madeup#"}
# Arguments without which a type cannot be planned, and whose errors repair() cannot follow.
NEEDED = {"aws_dynamodb_table": {"billing_mode": ["PAY_PER_REQUEST", "PROVISIONED"]},
          "aws_ebs_volume": {"type": ["io1", "io2"], "iops": [100, 200]},
          "aws_fsx_openzfs_file_system": {"throughput_capacity": [64, 128]},
          "aws_kinesis_stream": {"shard_count": [1, 2]},
          "aws_lambda_function": {"handler": ["one", "two"], "runtime": ["python3.12", "python3.13"]},
          "azurerm_postgresql_flexible_server": {"version": ["15", "16"]}}
# The first pattern that is found in an error gives the next text to try.
FORMS = {r"(?i)\barn\b": "arn:aws:iam::123456789012:role/madeup#", "(?i)uuid": "11111111-1111-1111-1111-11111111111#",
         "(?i)cidr": "10.#.0.0/16", r"(?i)\bip(v4)?\b": "10.0.0.#", r"(?i)\bur[li]\b|have a host": "https://example.com/#",
         "(?i)json": '{"key":#}', "(?i)base64": "bWFkZXV#", "(?i)rfc ?3339": "209#-01-01T00:00:00Z",
         "(?i)iso ?8601": "PT#H", "(?i)duration": "#00s", "(?i)e-?mail": "madeup#@example.com", "s3:": "s3://madeup/#",
         "(?i)account id": "12345678901#"}


def covers(outer: str, path: str) -> bool:
    """Return whether a path is the outer one or lies below it."""
    return f"{path}.".startswith(f"{outer}.")


def sample(kind: Any, path: str, side: int, pair: list | None = None) -> Any:
    """Return the smaller (side 0) or the larger made-up value of a type."""
    if kind[0] == "object":
        return {name: sample(each, name, side) for name, each in kind[1].items()}
    if isinstance(kind, list):
        element = sample(kind[1], path, side, pair)
        return {"key": element} if kind[0] == "map" else [element]
    text = next(text for pattern, text in TEXTS.items() if re.search(pattern, path))
    pair = pair or {"bool": [False, True], "number": [10, 20]}.get(kind)
    return pair[side] if pair else text.replace("#", str(side + 1))


def values_asked_for(error: str, is_number: bool) -> list:
    """Return the values that an error names or describes, or [] if it gives no hint."""
    if choices := re.search(r"(?:one of:?|Values:) \[(.+?)\]", error):
        words = re.findall(r"\w[^\s\",]*", choices[1])
        return [int(word) for word in words if word.isdigit()] if is_number else words
    if is_number:
        if limits := re.search(r"(?:range \(|between )(-?\d+)[.\d]* (?:-|and) (-?\d+)", error):
            return [int(limits[1]), int(limits[2])]
        if least := re.search(r"at least \(?(\d+)", error):
            return [int(least[1]), int(least[1]) * 2]
        return [1, 2]
    if example := re.search(r"> (/subscriptions/\S+)", error):  # Azure shows an id of the right kind
        return [f"{example[1]}1", f"{example[1]}2"]
    return next(([text.replace("#", "1"), text.replace("#", "2")] for form, text in FORMS.items() if re.search(form, error)), [])
