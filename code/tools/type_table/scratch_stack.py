"""A stack in a scratch directory, in which a real provider plans made-up objects without a cloud."""
import base64
import json
import os
import re
import ssl
import subprocess
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import NamedTuple

import workshop  # noqa: F401
from runner import call

UNKNOWN = "terraform_data.unknown.output"  # passes every validation
UUID = "11111111-1111-1111-1111-111111111111"
SETTINGS = {
    "aws": dict(region="eu-west-1", access_key="made-up", secret_key="made-up", max_retries=1,
                skip_credentials_validation=True, skip_requesting_account_id=True),
    "google": dict(project="made-up", region="europe-west1", zone="europe-west1-b", access_token="made-up"),
    "azurerm": dict(features={}, subscription_id=UUID, tenant_id=UUID, client_id=UUID,
                    client_secret="made-up", use_cli=False, resource_provider_registrations="none"),
}
# The variables of the environment that point other providers to the stub, and those with their credentials.
ENDPOINTS = ("AWS_ENDPOINT_URL", "GRAFANA_URL", "GRAFANA_CLOUD_API_URL", "GRAFANA_ONCALL_URL", "GRAFANA_SM_URL",
             "HEROKU_API_URL", "OS_AUTH_URL", "RANCHER_URL")
CREDENTIALS = ("GRAFANA_AUTH", "GRAFANA_CLOUD_ACCESS_POLICY_TOKEN", "GRAFANA_ONCALL_ACCESS_TOKEN",
               "GRAFANA_SM_ACCESS_TOKEN", "HEROKU_API_KEY", "OS_TOKEN", "RANCHER_TOKEN_KEY")


class Resource(NamedTuple):
    """A resource block, and the object that the state has for it."""

    type: str
    name: str
    lines: list[tuple[str, str]]  # each line of the body: the path that it sets, and its text
    state: dict | None = None


class Refusal(NamedTuple):
    """An error, with the name of its resource and the path of the line that it points at."""

    name: str
    path: str
    text: str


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
            done = call(folder, *command.split())
            if done.status:
                raise subprocess.CalledProcessError(done.status, command, done.out, done.err)
        plain, secure = (ThreadingHTTPServer(("127.0.0.1", 0), Stub) for _ in range(2))
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(folder / "certificate", folder / "key")
        secure.socket = context.wrap_socket(secure.socket, server_side=True)
        for server in (plain, secure):
            threading.Thread(target=server.serve_forever, daemon=True).start()
        stub = f"127.0.0.1:{plain.server_port}"
        self.environment = dict(
            dict.fromkeys(("HTTP_PROXY", "HTTPS_PROXY", *ENDPOINTS), f"http://{stub}"),
            **dict.fromkeys(CREDENTIALS, "made-up"), OS_DELAYED_AUTH="true",
            PATH=os.environ["PATH"], HOME=str(folder), SSL_CERT_FILE=str(folder / "certificate"),
            AWS_EC2_METADATA_DISABLED="true", GCE_METADATA_HOST=stub, TF_LOG_SDK="off",
            ARM_METADATA_HOSTNAME=f"127.0.0.1:{secure.server_port}",
            ARM_PROVIDER_ENHANCED_VALIDATION="false")
        (folder / "unknown.tf").write_text('resource "terraform_data" "unknown" {\n'
                                           "input = jsondecode(timestamp())\n}\n")
        schemas = json.loads(self.run("providers", "schema"))["provider_schemas"]
        self.schemas = schemas[self.source]["resource_schemas"]

    def run(self, *words: str) -> str:
        """Return the JSON that a command prints."""
        return subprocess.run(["tofu", *words, "-json"], cwd=self.folder, env=self.environment,
                              capture_output=True, text=True, check=False).stdout

    def release(self) -> str:
        """Return the version of the provider that "tofu init" has chosen."""
        return json.loads(self.run("version"))["provider_selections"][self.source]

    def write(self, resources: list[Resource]) -> dict[str, Resource]:
        """Write the configuration and the state, and return the resource of each file."""
        # Each has its own file, since tofu parses a file again for every error in it: 1,500 errors in one took 54 s.
        for file in self.folder.glob("resource_*.tf"):
            file.unlink()
        files = {f"resource_{each.name}.tf": each for each in resources}
        for name, each in files.items():
            body = "".join(f"{text}\n" for _, text in each.lines)
            (self.folder / name).write_text(f'resource "{each.type}" "{each.name}" {{\n{body}}}\n')
        state = [dict(mode="managed", type=each.type, name=each.name, provider=f'provider["{self.source}"]',
                      instances=[dict(schema_version=self.schemas[each.type]["version"], attributes=each.state)])
                 for each in resources if each.state is not None]
        (self.folder / "terraform.tfstate").write_text(json.dumps(dict(version=4, resources=state)))
        return files

    def validate(self, resources: list[Resource]) -> list[Refusal]:
        """Return what the provider objects to without planning."""
        files = self.write(resources)
        errors = refusals(json.loads(self.run("validate"))["diagnostics"], files)
        if len(resources) > 1 and has_crashed(errors):
            half = len(resources) // 2
            return self.validate(resources[:half]) + self.validate(resources[half:])
        return errors

    def plan(self, resources: list[Resource]) -> tuple[dict[str, dict], list[Refusal]]:
        """Return the change of each resource that could be planned, by its name, and the errors."""
        files = self.write(resources)
        (self.folder / "plan").unlink(missing_ok=True)
        messages = json_lines(self.run("plan", "-refresh=false", "-out=plan"))
        errors = refusals([each["diagnostic"] for each in messages if "diagnostic" in each], files)
        if len(resources) > 1 and has_crashed(errors):
            half = len(resources) // 2
            (first, first_errors), (second, second_errors) = self.plan(resources[:half]), self.plan(resources[half:])
            return {**first, **second}, first_errors + second_errors
        changes = {each["name"]: each["change"] for plan in json_lines(self.run("show", "-plan=plan"))
                   for each in plan.get("resource_changes", ())}
        return changes, errors


def json_lines(text: str) -> list[dict]:
    """Return the lines of a command's output that are JSON objects."""
    return [json.loads(line) for line in text.splitlines() if line.startswith("{")]


def refusals(diagnostics: list[dict], files: dict[str, Resource]) -> list[Refusal]:
    """Return the errors that point into a resource, each on one line."""
    errors = []
    for each in diagnostics:
        resource = files.get(each.get("range", {}).get("filename"))
        if resource and each["severity"] == "error":
            paths = ["", *(path for path, _ in resource.lines), ""]
            text = " ".join(f"{each['summary']} {each['detail']}".split())
            errors.append(Refusal(resource.name, paths[each["range"]["start"]["line"] - 1], text))
    return errors


def has_crashed(errors: list[Refusal]) -> bool:
    """Return whether a value crashed the provider, which spoils the answers for all other resources too."""
    return any("Plugin did not respond" in each.text for each in errors)
