"""Drives `guzheng court` as the courts' staff, and runs the sandbox's case system."""
import json
import os
import subprocess
import sys
import urllib.request
from datetime import datetime, timedelta, timezone

from support.consortium import PROGRAM, free_ports
from support.court.court_client import COURT, PDF, ROOT
from support.loans.generated_loans import write_loan_portfolio

PASSWORD = "correct horse battery\n"
STAFF = {"clerk": (COURT, "clerk"), "judge": (COURT, "judge"), "other": ("鲁9903", "clerk")}
DECISIONS = ("accept", "supplement", "return", "refuse")  # The case system or the bank acts next.
RULING = PDF + b"% ruling\n"


class CourtCommands:
    """The courts' staff, who run `guzheng court` commands against a test platform."""

    def __init__(self, chain, own=COURT):
        self.chain = chain
        for name, (court, role) in STAFF.items():
            self.add_account(name, own if court == COURT else court, role)

    def add_account(self, name, court, role):
        self.run("account", "add", "--config", self.chain.place / "platform.yaml", "--name", name,
                 "--person", name, "--branch", court, "--role", role, "--by", "test")

    def run(self, *arguments):
        done = subprocess.run([PROGRAM, "court", *map(str, arguments)], input=PASSWORD,
                              capture_output=True, text=True, timeout=60, check=False)
        return done.returncode, done.stdout, done.stderr

    def act(self, user, *arguments):
        """Runs a command as `user`. Returns its JSON output, or the exit status if it fails."""
        status, out, _ = self.run(*arguments, "--user", user, "--socket",
                                  self.chain.place / "court.sock")
        if status == 0 and arguments[0] in DECISIONS:
            self.chain.hand_over()
        return json.loads(out) if status == 0 else status


class SandboxCaseSystem:
    """Runs the simulated case management system of sandbox/. Its clock is six days behind, so a
    case's first steps lie in the past, and the court fee, due after seven days, is not yet late.
    The system drops its response to the first case that is sent to it."""

    def __init__(self, chain, layout):
        self.port = chain.base_port + 6
        folder = chain.folder / "portfolio"
        write_loan_portfolio(folder, 2, "--end", "2026-12-20", "--start", "2026-06-01", "--fresh",
                             "0", "--originals", "none")
        behaviour = folder / "behaviour.json"
        behaviour.write_text(json.dumps({
            "settings": {"court_step_s": 1, "fate": "served_late"},
            "faults": [{"do": "drop_answer", "system": "cases", "at": "POST", "times": 1}]}),
            encoding="utf-8")
        clock = datetime.now(timezone(timedelta(hours=8))) - timedelta(days=6)
        with open(chain.folder / "cases.log", "wb") as log:
            chain.children["cases"] = subprocess.Popen(
                [sys.executable, ROOT / "sandbox/run.py", "--port", str(self.port), "--data",
                 folder, "--layout", str(layout), "--behaviour", behaviour,
                 "--clock", f"{clock:%Y-%m-%d}T09:30"], stdout=log, stderr=log)
        version = {1: "2012", 2: "2020"}[layout]
        (chain.place / "case.key").write_text("ajgl-exchange-2026\n", encoding="ascii")
        os.chmod(chain.place / "case.key", 0o600)
        with open(chain.place / "platform.yaml", "a", encoding="utf-8") as config:
            config.write(f"case_system_url: http://127.0.0.1:{self.port}\n"
                         f"case_system: {ROOT}/data/court/case-system-{version}.json\n"
                         "case_system_key: case.key\n")

    def stored_cases(self):
        """Returns the cases as the simulated case system really holds them."""
        with urllib.request.urlopen(f"http://127.0.0.1:{self.port}/_truth") as answer:
            return json.load(answer)["cases"]


def connect_bank_to_platform(chain, desk):
    """Connects the bank to the platform, and returns the port of the court's pages."""
    port = free_ports(1)
    with open(chain.place / "platform.yaml", "a", encoding="utf-8") as config:
        config.write(f"pages_port: {port}\n")
    with open(desk.config, "a", encoding="utf-8") as config:
        config.write(f"court_url: http://127.0.0.1:{chain.court_port}\ncourt_key: http.pem\n"
                     "court_base: https://court.example\ncourt_read_every: 2s\n")
        for name in ("http", "receipt"):
            key = (chain.place / f"{name}.vkey").read_text(encoding="utf-8").strip()
            config.write(f"court_{name}_keys: ['{key}']\n")
    return port


def configure_case_system(chain, **settings):
    """Sets the simulated case system's speed and outcomes. With court_step_s=0, a case goes no
    further than getting its case number."""
    (chain.folder / "portfolio/behaviour.json").write_text(json.dumps({"settings": settings}),
                                                           encoding="utf-8")


def filing_status(filer, reference):
    return filer.get(f"/v1/filings/{reference}")[2]
