"""Runs the courts' platform and case system, and files suits until they have case numbers."""
import json
import os
import subprocess
import sys
import urllib.request


from support.bank.case_commands import run_with_stdin
from support.clock import SCRIPT_CLOCK
from support.consortium import ROOT, free_ports
from support.court.court_commands import DECISIONS
from support.loans.generated_loans import write_loan_portfolio
from support.waiting import until
from support.year.simulation import SHIFTED_SANDBOX

SOAK = bool(os.environ.get("GUZHENG_SOAK"))
KILLS, LOANS, SETTLED_S = (40, 2400, 900) if SOAK else (6, 0, 90)
PASSWORD = "a clerk's long password"


class CourtServices:
    """Runs the courts' filing platform and the simulated case management system behind it."""

    def __init__(self, chain, loans=LOANS):
        self.chain, self.place = chain, chain.chain / "court-high"
        self.case_port = chain.base_port + 6
        self.pages_port = free_ports(1)
        self.loans = chain.folder / "portfolio"
        write_loan_portfolio(self.loans, loans or 2, "--originals", "first")
        (self.loans / "behaviour.json").write_text(json.dumps({
            "settings": {"court_step_s": 0},
            "faults": [{"do": "drop_answer", "system": "cases", "at": "POST", "skip": 1,
                        "times": 3}]}), encoding="utf-8")
        (self.place / "case.key").write_text("ajgl-exchange-2026\n", encoding="ascii")
        os.chmod(self.place / "case.key", 0o600)
        with open(self.place / "platform.yaml", "a", encoding="utf-8") as config:
            config.write(f"case_system_url: http://127.0.0.1:{self.case_port}\n"
                         f"case_system: {ROOT}/data/court/case-system-2020.json\n"
                         "case_system_key: case.key\n")
        with open(chain.chain / "bank/config.yaml", "a", encoding="utf-8") as config:
            config.write(
                f"court_url: http://127.0.0.1:{chain.base_port + 5}\n"
                "court_base: https://court.example\ncourt_key: http.pem\n"
                f"court_http_keys: ['{self.public_key('http')}']\n"
                f"court_receipt_keys: ['{self.public_key('receipt')}']\ncourt_read_every: 1s\n"
                f"pages_port: {self.pages_port}\n")

    def public_key(self, purpose):
        return (self.place / f"{purpose}.vkey").read_text(encoding="utf-8").strip()

    def start(self, name):
        if name == "court":
            self.chain.start_program("court", "court", self.place / "platform.yaml")
            return
        is_shifted = "FAKETIME" in os.environ
        with open(self.chain.folder / "cases.log", "ab") as log:
            self.chain.children["cases"] = subprocess.Popen(
                [sys.executable, *(("-c", SHIFTED_SANDBOX) if is_shifted else ("run.py",)),
                 "--port", str(self.case_port), "--data", self.loans, "--layout", "2",
                 "--behaviour", self.loans / "behaviour.json"],
                stdout=log, stderr=log, cwd=ROOT / "sandbox",
                env={**os.environ, **SCRIPT_CLOCK} if is_shifted else None)

    def run_as_clerk(self, court, *arguments):
        """Runs a command as this court's clerk, created on demand. Returns (exit status,
        stdout)."""
        name = f"clerk-{court[1:]}"
        run_with_stdin(PASSWORD, "court", "account", "add",
                       "--config", self.place / "platform.yaml",
                       "--name", name, "--person", name, "--branch", court, "--role", "clerk",
                       "--by", "test")
        done = run_with_stdin(PASSWORD, "court", *arguments, "--user", name, "--socket",
                              self.place / "court.sock")
        if done.returncode == 0 and arguments[0] in DECISIONS:
            self.chain.hand_over()
        return done.returncode, done.stdout

    def cases(self):
        with urllib.request.urlopen(f"http://127.0.0.1:{self.case_port}/_truth") as answer:
            return [case for case in json.load(answer)["cases"] if case["ref"]]


def draft_and_approve_all(desk):
    _, answer = desk.ask("yu", "draft", "--all")
    drafts = [d["reference"] for d in answer["drafts"] if d["outcome"] == "drafted"]
    return [r for r in drafts if desk.ask("feng", "approve", r, "--confirm")[0] == 0]


def filing_statuses(desk):
    """Returns each filing's latest court status by reference, or {} while the bank is down."""
    return {name: f["status"] for name, f in (desk.filings() or {}).items() if f["status"]}


def file_and_accept_suits(desk, courts, references):
    """Files the suits and has them accepted, retrying failed commands. Returns the final
    statuses."""
    filed, accepted = set(), set()

    def advance_filings():
        """Tries once to file and to accept each remaining suit, and returns the filings'
        statuses."""
        waiting = [r for r in references if r not in filed]
        filed.update(r for r in waiting if desk.ask("yu", "file", r)[0] == 0)
        statuses = filing_statuses(desk)
        for reference, status in statuses.items():
            if reference not in accepted and courts.run_as_clerk(status["court"], "accept",
                                                                 reference)[0] == 0:
                accepted.add(reference)
        return statuses

    return until(advance_filings, lambda statuses: len(statuses) == len(references)
                 and all("case_number" in s for s in statuses.values()), seconds=SETTLED_S)
