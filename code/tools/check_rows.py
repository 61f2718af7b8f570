#!/usr/bin/env python3
"""Check rows of the type table against the real providers, or propose a row for a new type.

Each argument gets two made-up values. One plan creates an object with each. These objects become
the state, and a second plan swaps their values. Two values can refute "always" but cannot prove
it, so also read the provider's source for ForceNewIf, CustomizeDiff and DiffSuppressFunc.

It needs tofu and openssl, and Linux for Azure. Only "tofu init" uses the network: the providers
get made-up credentials and a stub on loopback. The status is 1 if a row is contradicted.
"""
from __future__ import annotations

import argparse
import base64
import json
import os
import re
import ssl
import subprocess
import sys
import tempfile
import threading
from collections.abc import Iterator
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

Row = dict[str, list[str]]
BATCH, ROUNDS, DEPTH = 250, 8, 3  # arguments in a plan, tries at valid values, longest path
UNKNOWN = "terraform_data.unknown.output"  # passes every validation
UUID = "11111111-1111-1111-1111-111111111111"
SETTINGS = {
    "aws": dict(region="eu-west-1", access_key="made-up", secret_key="made-up", max_retries=1,
                skip_credentials_validation=True, skip_requesting_account_id=True),
    "google": dict(project="made-up", zone="europe-west1-b", access_token="made-up"),
    "azurerm": dict(features={}, subscription_id=UUID, tenant_id=UUID, client_id=UUID,
                    client_secret="made-up", use_cli=False, resource_provider_registrations="none"),
}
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
          "aws_kinesis_stream": {"shard_count": [1, 2]}}
# Whether the object is replaced when the value grows, and when it shrinks.
OUTCOMES = {(True, True): "always", (False, True): "shrinks", (True, False): "sometimes",
            (False, False): "update"}


@dataclass
class Trial:
    """One argument under test. ``values`` has pairs that errors asked for; [] is an unknown."""

    type: str
    schema: dict
    path: str
    values: dict[str, list]
    companions: set[str]
    changes: list[dict] = field(default_factory=list)
    error: str = ""


class Stub(BaseHTTPRequestHandler):
    """Answers Azure's sign-in and DynamoDB's look-up; refuses the rest, also as a proxy."""

    def answer(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        here = f"https://{self.headers['Host']}"
        claims = base64.urlsafe_b64encode(json.dumps({"oid": UUID}).encode()).decode().rstrip("=")
        login = dict(loginEndpoint=here, audiences=[here], tenant="common", identityProvider="AAD")
        body = dict(name="Stub", resourceManager=here, microsoftGraphResourceId=here,
                    authentication=login, access_token=f"e30.{claims}.x", expires_in=9999,
                    suffixes=dict.fromkeys(("storage", "keyVaultDns", "mhsmDns"), "localhost"),
                    Table={"TableStatus": "ACTIVE"})
        asked = self.path + self.headers.get("X-Amz-Target", "")
        self.send_response_only(200 if re.search("/endpoints|/token$|Table$", asked) else 400)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    do_GET = do_POST = do_CONNECT = answer


class Tofu:
    """A scratch stack with one provider, which sees none of the user's credentials."""

    def __init__(self, folder: Path, provider: str, version: str) -> None:
        self.folder, self.source = folder, "terraform.io/builtin/terraform"
        if provider != "terraform":
            self.source = f"registry.opentofu.org/hashicorp/{provider}"
            (folder / "provider.tf.json").write_text(json.dumps({
                "terraform": {"required_providers": {provider: {"version": version}}},
                "provider": {provider: SETTINGS.get(provider, {})}}))
        for command in ("tofu init -no-color",
                        "openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out certificate"
                        " -subj /CN=stub -addext subjectAltName=IP:127.0.0.1"):
            subprocess.run(command.split(), cwd=folder, check=True, capture_output=True, text=True)
        plain, secure = (ThreadingHTTPServer(("127.0.0.1", 0), Stub) for _ in range(2))
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(folder / "certificate", folder / "key")
        secure.socket = context.wrap_socket(secure.socket, server_side=True)
        for server in (plain, secure):
            threading.Thread(target=server.serve_forever, daemon=True).start()
        stub = f"127.0.0.1:{plain.server_port}"
        self.environment = dict(
            dict.fromkeys(("HTTP_PROXY", "HTTPS_PROXY", "AWS_ENDPOINT_URL"), f"http://{stub}"),
            PATH=os.environ["PATH"], HOME=str(folder), SSL_CERT_FILE=str(folder / "certificate"),
            AWS_EC2_METADATA_DISABLED="true", GCE_METADATA_HOST=stub, TF_LOG_SDK="off",
            ARM_METADATA_HOSTNAME=f"127.0.0.1:{secure.server_port}",
            ARM_PROVIDER_ENHANCED_VALIDATION="false")
        (folder / "unknown.tf").write_text('resource "terraform_data" "unknown" {\n'
                                           "input = jsondecode(timestamp())\n}\n")
        schemas = self.run("providers", "schema")[0]["provider_schemas"]
        self.schemas = schemas[self.source]["resource_schemas"]

    def run(self, *words: str) -> list[dict]:
        """Return the JSON lines that a command prints."""
        done = subprocess.run(["tofu", *words, "-json"], cwd=self.folder, env=self.environment,
                              capture_output=True, text=True, check=False)
        return [json.loads(line) for line in done.stdout.splitlines() if line.startswith("{")]

    def plan(self, trials: list[Trial]) -> list[tuple[Trial, str, str]]:
        """Plan two objects a trial, swapped if they exist; return each error with its path."""
        lines, state, errors = [], [], []
        for number, trial in enumerate(trials):
            for side in (0, 1):
                body = [("", f'resource "{trial.type}" "n{number}_{side}" {{'),
                        *written(trial, trial.schema["block"], side), ("", "}")]
                lines += [(trial, path, text) for path, text in body]
                if trial.changes:
                    old = stored(trial, trial.schema["block"], trial.changes[1 - side]["after"])
                    state.append(dict(
                        mode="managed", type=trial.type, name=f"n{number}_{side}",
                        provider=f'provider["{self.source}"]',
                        instances=[dict(schema_version=trial.schema["version"], attributes=old)]))
        (self.folder / "main.tf").write_text("".join(f"{text}\n" for _, _, text in lines))
        (self.folder / "terraform.tfstate").write_text(json.dumps(dict(version=4, resources=state)))
        (self.folder / "plan").unlink(missing_ok=True)
        for message in self.run("plan", "-refresh=false", "-out=plan"):
            error = message.get("diagnostic", {})
            place = error.get("range", {})
            if error.get("severity") == "error" and place.get("filename") == "main.tf":
                trial, path, _ = lines[place["start"]["line"] - 1]
                trial.error = " ".join(f"{error['summary']} {error['detail']}".split())
                errors.append((trial, path, trial.error))
        if len(trials) > 1 and any("Plugin did not respond" in error for _, _, error in errors):
            # A value that crashes the provider must not spoil the other trials.
            return self.plan(trials[:len(trials) // 2]) + self.plan(trials[len(trials) // 2:])
        changes = {each["name"]: each["change"] for plan in self.run("show", "-plan=plan")
                   for each in plan.get("resource_changes", ())}
        for number, trial in enumerate(trials):
            pair = [changes.get(f"n{number}_{side}", {}) for side in (0, 1)]
            trial.changes = pair if all(pair) else []
        return errors


def covers(outer: str, path: str) -> bool:
    """Return whether a path is the outer one or lies below it."""
    return f"{path}.".startswith(f"{outer}.")


def arguments(block: dict, prefix: str = "") -> Iterator[str]:
    """Yield the paths that a user can set and a state keeps."""
    for name, each in block.get("attributes", {}).items():
        settable = each.keys() & {"optional", "required"} and not each.get("write_only")
        if settable and prefix + name not in ("id", "tags_all"):
            yield prefix + name
    for name, each in block.get("block_types", {}).items():
        if name != "timeouts" and prefix.count(".") + 1 < DEPTH:
            yield from arguments(each["block"], f"{prefix}{name}.")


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


def written(trial: Trial, block: dict, side: int, prefix: str = "") -> Iterator[tuple[str, str]]:
    """Yield the lines of the smallest body that sets the trial's argument, each with its path."""
    for name, each in {**block.get("attributes", {}), **block.get("block_types", {})}.items():
        path = prefix + name
        wanted = any(covers(path, inner) for inner in (trial.path, *trial.companions))
        if not (wanted or each.get("required") or each.get("min_items")):
            continue
        if "block" in each:
            inner = written(trial, each["block"], side, f"{path}.")
            yield from [("", f"{name} {{"), *inner, ("", "}")]
        else:
            pair = trial.values.get(path)
            value = sample(each["type"], path, side if path == trial.path else 0, pair)
            yield path, f"{name} = {UNKNOWN if pair == [] else json.dumps(value)}"


def stored(trial: Trial, block: dict, planned: dict, prefix: str = "") -> dict:
    """Return a planned object as a state keeps it, with values in place of unknown arguments."""
    values = dict(planned)
    for name, each in block.get("attributes", {}).items():
        if prefix + name == "id" or "rfc3339" in name or trial.values.get(prefix + name) == []:
            values[name] = values.get(name) or sample(each["type"], name, 0)
        if each["type"] == "dynamic" and values.get(name):
            values[name] = {"type": "string", "value": values[name]}
    for name, each in block.get("block_types", {}).items():
        if isinstance(values.get(name), list):
            values[name] = [stored(trial, each["block"], inner, f"{prefix}{name}.")
                            for inner in values[name]]
    return values


def repair(trial: Trial, path: str, error: str) -> None:
    """Follow an error: add what it misses, take the values it names, or else use an unknown."""
    missing = re.search(r"(?<!only )\b(one|all) [a-z ():]*[`\[]([a-z]\w*[.,][\w.,]+)[`\]]", error)
    choices = re.search(r"(?:one of:?|Values:) \[(.+?)\]|range \((\d+ - \d+)\)", error)
    least = re.search(r"at least \((\d+)\)", error)
    if named := re.match(r"expected ([\w.]+) to ", error):  # inside a set, the line is the block's
        nearby = f"{trial.path.rpartition('.')[0]}.{named[1]}"
        path = path or (named[1].replace(".0", "") if "." in named[1] else nearby)
    if missing:
        paths = sorted(missing[2].replace(".0", "").split(","))
        # Each rival of an "only one" reports the others, so one of these errors is enough.
        if not ("(and only one)" in error and trial.companions):
            trial.companions.update(paths if missing[1] == "all" else paths[:1])
    elif least:
        trial.values[path] = [int(least[1]), int(least[1]) * 2]
    elif path:
        words = re.findall(r"\w[^\s\",]*", choices[1] or choices[2]) if choices else []
        usable = len(words) > (path == trial.path) and "length" not in error
        trial.values[path] = [words[0], words[-1]] if usable else []


def measure(tofu: Tofu, trials: list[Trial]) -> None:
    """Find values that the provider accepts, then leave the plan of the swap in each trial."""
    waiting = trials
    for _ in range(ROUNDS):
        before = {repr((each.type, each.path, each.values, each.companions)) for each in waiting}
        errors = tofu.plan(waiting) if waiting else []
        for trial, path, error in errors:
            repair(trial, path, error)
        stuck = {id(each) for each, _, _ in errors
                 if repr((each.type, each.path, each.values, each.companions)) in before}
        waiting = [each for each in waiting if not each.changes and id(each) not in stuck]
    tofu.plan([each for each in trials if each.changes])


def outcome(trial: Trial) -> tuple[str, str]:
    """Return the field that the swap puts the argument in, or "" if none, and a remark."""
    if not trial.changes:
        return "", trial.error[:160] or "the provider made no plan"
    forced = [[".".join(step for step in path if isinstance(step, str))
               for path in change.get("replace_paths", ())] for change in reversed(trial.changes)]
    blurred = [path for path, pair in trial.values.items() if not pair and path != trial.path]
    grown, shrunk = ([x for x in paths if covers(x, trial.path) or covers(trial.path, x)]
                     for paths in forced)
    if any(covers(path, other) for path in grown + shrunk for other in blurred):
        return "", "another argument of its block is unknown"
    if all(change["actions"] == ["no-op"] for change in trial.changes):
        return "", "the provider sees no difference between the values"
    remark = " (with an unknown value)" if trial.values.get(trial.path) == [] else ""
    return OUTCOMES[bool(grown), bool(shrunk)], remark


def verdict(trial: Trial, rows: list[Row]) -> str:
    """Return the line that compares a trial with the rows of its type and its provider."""
    named = {name if name in ("always", "shrinks") and "@" not in word else "sometimes"  # any condition
             for row in rows for name in ("always", "shrinks", "sometimes", "across", "when", "unless")
             for word in row.get(name, ()) if covers(re.split("[=@]", word)[0], trial.path)}
    claim = max(named, default="update")
    found, remark = outcome(trial)
    subject = f"{trial.type}.{trial.path}: {claim}"
    if claim == "sometimes" and found == "update":
        found, remark = "", "these values update it; others may replace it"
    if not found:
        return f"could not be tried {subject}: {remark}"
    if claim in (found, "sometimes"):
        return f"confirmed {subject}{remark}"
    return f"contradicted {subject}, but the plans say {found}{remark}"


def proposal(trials: list[Trial], shared: Row) -> str:
    """Return a row for the trials of one type. What is in doubt goes under "sometimes"."""
    row: Row = {name: [] for name in ("always", "sometimes", "kept", "defaults", "sets")}
    for trial in trials:
        if trial.path in shared.get("always", ()):
            continue
        found, remark = outcome(trial)
        schema = trial.schema["block"]["attributes"].get(trial.path, {})
        if found != "update":
            row["always" if found == "always" and not remark else "sometimes"].append(trial.path)
            row["sets"] += [trial.path] if schema.get("type", "?")[0] == "set" else []
        default = next((each.changes[0]["after"].get(trial.path) for each in trials if each.changes
                        and trial.path not in (each.path, *each.companions)), None)
        word = json.dumps(default).strip('"') if default and schema.get("optional") else ""
        if re.fullmatch(r"[\w./:*-]+", word) and "made" not in word:
            row["defaults"].append(f"{trial.path}={word}")
        elif word or schema.get("computed"):
            row["kept"].append(trial.path)
    fields = [" ".join([name, *sorted(words)]) for name, words in row.items() if words]
    return " | ".join([trials[0].type, *fields])


def has_own_rules(name: str, fields: list[str]) -> bool:
    """Return whether a row has rules to check, and not only facts or those of a data source."""
    return "*" not in name and not name.startswith("data.") and "unrated" not in map(str.strip, fields)


def read_table(file: Path) -> dict[str, Row]:
    """Return the rows that have rules in a file: in its TYPE_TABLE, or in all of it."""
    text = file.read_text(encoding="utf-8").split('\nTYPE_TABLE = r"""')[-1].split('"""')[0]
    rows = (line.split("|") for line in text.strip().splitlines())
    table = {name.strip(): {words[0]: words[1:] for words in map(str.split, fields)}
             for name, *fields in rows if has_own_rules(name, fields)}
    return {name: table[row["like"][0]] if "like" in row else row for name, row in table.items()}


def report(tofu: Tofu, types: list[str], table: dict[str, Row], shared: Row) -> Iterator[str]:
    """Yield a verdict for each argument of the types with a row, then rows for the others."""
    if strangers := sorted(set(types) - set(tofu.schemas)):
        sys.exit(f"{tofu.source} has no resource type {strangers[0]}")
    trials = [Trial(name, tofu.schemas[name], path, dict(needed), set(needed))
              for name in types for needed in [NEEDED.get(name, {})]
              for path in arguments(tofu.schemas[name]["block"])]
    for start in range(0, len(trials), BATCH):
        batch = trials[start:start + BATCH]
        measure(tofu, batch)
        yield from (verdict(x, [table[x.type], shared]) for x in batch if x.type in table)
    for name in sorted(set(types) - set(table)):
        yield proposal([each for each in trials if each.type == name], shared)


def main() -> int:
    """Check the chosen rows, one provider at a time."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--table", type=Path, default=Path(__file__).parents[1] / "main.py",
                        metavar="FILE", help="a file of rows (default: TYPE_TABLE in main.py)")
    parser.add_argument("--data", action="store_true", help="only the types that hold data")
    parser.add_argument("names", nargs="*", metavar="TYPE or PROVIDER")
    options = parser.parse_args()
    table, contradicted = read_table(options.table), False
    names = options.names or ["terraform", *SETTINGS, "local", "null", "random", "time", "tls"]
    types = [name for name in sorted({*table, *names})
             if "_" in name and (name in names or name.split("_")[0] in names)
             and (not options.data or "data" in table.get(name, {}))]
    if not types:
        parser.error("no row matches; name a type (aws_vpc) or a provider of the table (aws)")
    for provider in sorted({name.split("_")[0] for name in types}):
        shared, own = table.get(provider, {}), [x for x in types if x.startswith(f"{provider}_")]
        with tempfile.TemporaryDirectory() as folder:
            tofu = Tofu(Path(folder), provider, f">= {shared.get('version', ['0'])[0]}")
            for line in report(tofu, own, table, shared):
                contradicted |= line.startswith("contradicted")
                print(line, flush=True)
    return int(contradicted)


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (OSError, subprocess.CalledProcessError) as failure:
        sys.exit(getattr(failure, "stderr", None) or str(failure))
