"""Test helpers for the bank's port for signed API requests: its registered callers, and the nginx
gateway with mutual TLS in front of the port."""
import json
import re
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, date, datetime, timedelta
from functools import cached_property
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from support.bank.case_commands import run_with_stdin
from support.consortium import ROOT, free_ports, run
from support.court.court_client import SigningKey, signed_headers
from support.evidence_client import Api
from support.page_client import PageClient
from support.waiting import is_listening, until

PASSWORD = "a long password of staff"
TEMPLATES = ROOT / "data/operation/templates"


def date_in_days(from_today: int) -> str:
    return str(beijing_today() + timedelta(days=from_today))


def beijing_today() -> date:
    return (datetime.now(UTC) + timedelta(hours=8)).date()


class ApiCaller(Api):
    """A system that is registered to call the bank's signed API. Its key is generated unless the
    key file exists. With an Ed25519 key it can call the bank without the nginx gateway, and then
    sets the gateway's header X-Guzheng-Caller itself."""

    def __init__(self, calls: SignedPort, name: str, key_file: Path, suite: str = "intl") -> None:
        super().__init__(SimpleNamespace(api_port=calls.port))
        self.url, self.name, self.key_file = calls.url, name, key_file
        shown = Path(f"{key_file}.vkey")
        if not key_file.exists():
            shown.write_text(run("keygen", "--suite", suite, "--purpose", "http", "--name", name,
                                 "--out", key_file).stdout, "utf-8")
        self.vkey = shown.read_text("utf-8").strip()
        self.key = SigningKey(key_file, name)
        self.keyid = self.key.keyid

    def sign(self, method: str, path: str, body: bytes = b"", kind: str = "application/json",
             **changes: Any) -> dict[str, str]:
        return {**signed_headers(self.key, method, path, body, kind, base=self.url, **changes),
                "X-Guzheng-Caller": self.name}

    def send(self, method: str, path: str, body: Any, headers: dict[str, str]) -> Any:
        return super().ask(method, path, body, **headers)

    def ask(self, method: str, path: str, body: Any = None, **headers: str) -> Any:
        kind = headers.pop("Content_Type", "")
        return self.send(method, path, body, self.sign(method, path, body or b"", kind) | headers)

    def get_sign_in_ticket(self, id_number: str, *firms: str) -> str:
        status, _, answer = self.post(ticket_request_body(id_number, firms=firms), "/v1/tickets")
        assert status == 200, answer
        return str(answer["ticket"])


def ticket_request_body(id_number: str, age_s: int = 1, firms: tuple[str, ...] = ()) -> str:
    checked = datetime.now(UTC) - timedelta(seconds=age_s)
    return json.dumps({"number": id_number, "firms": firms, "checked_at": checked.isoformat()})


class NginxGateway:
    """The files of the nginx gateway. One test CA certifies the server and the callers."""

    def __init__(self, folder: Path) -> None:
        folder.mkdir(exist_ok=True)
        self.folder = folder
        self.ca, self.ca_key = self.make_certificate("callers", "-addext", "keyUsage=keyCertSign")

    def make_certificate(self, name: str, *options: str | Path) -> tuple[Path, Path]:
        crt, key = self.folder / f"{name}.crt", self.folder / f"{name}.key"
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                        "ec_paramgen_curve:P-256", "-nodes", "-subj", f"/CN={name}", "-out", crt,
                        "-keyout", key, *options], check=True, capture_output=True)
        return crt, key

    def issue_certificate(self, name: str) -> tuple[Path, Path]:
        return self.make_certificate(name, "-CA", self.ca, "-CAkey", self.ca_key, "-addext",
                                     f"subjectAltName=DNS:{name}", "-addext",
                                     "basicConstraints=CA:FALSE")

    def write_config(self, port: int, upstream_port: int) -> Path:
        """Writes nginx.conf from the product's template, with local paths and on loopback only."""
        template = (TEMPLATES / "bank-nginx.conf").read_text("utf-8")
        text = template.split("@if")[0] + template.split("@if calls_tls")[1].split("@end")[0]
        text = re.sub(r"@use (\S+)", lambda m: (TEMPLATES / m[1]).read_text("utf-8"), text)
        for old, new in {"@calls_port@": f"127.0.0.1:{port}", "@calls_host@": "localhost",
                         "@calls_local@": upstream_port, "/etc/guzheng/tls": self.folder,
                         "/var/log/nginx": self.folder}.items():
            text = text.replace(old, str(new))
        for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"):
            text += f"{kind}_temp_path {self.folder}/{kind};\n"
        config = self.folder / "nginx.conf"
        config.write_text(f"daemon off; master_process off; pid {self.folder}/pid; events {{}}\n"
                          f"http {{ access_log off;\n{text}}}\n", "utf-8")
        return config


class SignedPort:
    """Configures the bank's port for signed API requests, and registers callers. Create this object
    before the bank starts."""

    def __init__(self, chain: Any, behind_gateway: bool = False) -> None:
        self.chain, self.config = chain, chain.chain / "bank/config.yaml"
        self.port = free_ports(3)
        self.url = (f"https://localhost:{self.port + 1}" if behind_gateway
                    else f"http://127.0.0.1:{self.port}")
        pages = re.search(r"^pages_port: (\d+)", self.config.read_text("utf-8"), re.M)
        self.pages_port = int(pages[1]) if pages else self.port + 2
        self.configure(f"calls_port: {self.port}", f"calls_url: {self.url}",
                       "" if pages else f"pages_port: {self.pages_port}")

    def configure(self, *lines: str) -> None:
        with open(self.config, "a", encoding="utf-8") as config:
            config.writelines(f"{line}\n" for line in lines)

    def add_staff(self, role: str) -> PageClient:
        made = run_with_stdin(PASSWORD, "account", "add", "--config", self.config,
                              "--name", f"calls-{role}", "--person", role, "--branch", "云汀分行",
                              "--role", role, "--by", "test")
        assert made.returncode == 0, made.stderr
        client = PageClient(self.pages_port)
        client.start_session(user=f"calls-{role}", password=PASSWORD)
        return client

    @cached_property
    def security_officer(self) -> PageClient:
        return self.add_staff("security")

    @cached_property
    def operator(self) -> PageClient:
        return self.add_staff("operator")

    def item(self, name: str) -> Any:
        """Returns the named caller's item in the bank's list of registered API callers."""
        groups = self.security_officer.call("GET", "callers")[1]["groups"]
        return next(item for group in groups for item in group["items"] if item["key"] == name)

    def try_caller_action(self, name: str, act: str, **values: Any) -> tuple[int, Any]:
        """Performs an action on a registered API caller, as whichever of the security officer and
        the operator may do so. Form fields that are not in `values` keep their defaults."""
        for person in (self.security_officer, self.operator):
            page = person.call("GET", "callers")[1]
            acts = {item["key"]: item["acts"] for g in page["groups"] for item in g["items"]}
            for offered in acts[name] if name else page["begin"]:
                if offered["key"] == act:
                    known = {f["key"]: f.get("known", "") for f in offered.get("fields", [])}
                    body = {"act": act, "reason": "测试", **offered["with"], **known, **values}
                    return person.call("POST",
                                       f"callers/{name}/events" if name else "callers", body)
        raise AssertionError(f"nobody is offered {act} for {name}")

    def do_caller_action(self, name: str, act: str, **values: Any) -> None:
        status, answer = self.try_caller_action(name, act, **values)
        assert status == 200, answer

    def make_caller(self, name: str, suite: str = "intl", key_number: int = 1) -> ApiCaller:
        return ApiCaller(self, name, self.chain.folder / f"{name}-{key_number}.pem", suite)

    def register_caller(self, vkey: str, **terms: Any) -> tuple[int, Any]:
        return self.try_caller_action("", "register", **{
            "key": vkey, "purpose": "核心系统（虚构）", "agreement": "XY-1", "sources": "core",
            "events": "yes", "read": "yes", "tickets": "yes", **terms})

    def approve_caller(self, name: str) -> None:
        self.do_caller_action(name, "allow")
        self.do_caller_action(name, "go_live", assessed_on=date_in_days(-1))

    def admit(self, name: str, suite: str = "intl", **terms: Any) -> ApiCaller:
        """Registers and approves a caller. By default it has all rights and the source "core"."""
        caller = self.make_caller(name, suite)
        status, answer = self.register_caller(caller.vkey, **terms)
        assert status == 200, answer
        self.approve_caller(name)
        until(lambda: self.chain.status()["clock_is_trusted"])
        return caller

    @contextmanager
    def run_gateway(self) -> Iterator[NginxGateway]:
        gateway = NginxGateway(self.chain.folder / "gateway")
        gateway.issue_certificate("localhost")
        with subprocess.Popen([shutil.which("nginx") or "/usr/sbin/nginx", "-e", "stderr", "-c",
                               gateway.write_config(self.port + 1, self.port)]) as nginx:
            try:
                until(lambda: is_listening(self.port + 1) or nginx.poll() is not None)
                assert nginx.poll() is None, "nginx does not start"
                yield gateway
            finally:
                nginx.terminate()
