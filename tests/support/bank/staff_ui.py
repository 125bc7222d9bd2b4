"""A small bank and court, and the runner for the browser tests in web/tests/desk."""
import os
import re
import subprocess
from pathlib import Path

from support.bank.case_commands import run_with_stdin
from support.browser import node_for_browser
from support.consortium import PROGRAM, count, free_ports
from support.loans.generated_loans import write_overdue_loans

ROOT = Path(__file__).resolve().parents[3]

SCRIPT_S = 1500
PASSWORD = "a long password of staff"
STAFF = [("yu", "officer", "于雅静", "云汀分行"), ("feng", "reviewer", "冯志强", "云汀分行"),
         ("cao", "officer", "曹文博", "澜屿支行")]


class StaffUiSetup:
    """A bank and a court for the browser tests. Their folders are laid out as in the demonstration,
    so that the browser tests' helpers work with both."""

    def __init__(self, chain):
        self.chain, self.folder, port = chain, chain.chain, free_ports(2)
        self.bank = self.folder / "bank/config.yaml"
        self.platform = self.folder / "court-high/platform.yaml"
        self.staff = STAFF
        self.loans = self.folder / "overdue"
        self.settings = self.loans / "suit-facts.json"
        self.environment = {"FOLDER": str(self.folder), "GUZHENG": PROGRAM,
                            "BANK": f"http://127.0.0.1:{port}",
                            "COURT": f"http://127.0.0.1:{port + 1}",
                            "PUSH": f"http://127.0.0.1:{chain.api_port}"}
        write_overdue_loans(self.loans)
        keys = {name: (self.platform.parent / f"{name}.vkey").read_text("utf-8").strip()
                for name in ("http", "receipt")}
        self.configure(self.platform, f"pages_port: {port + 1}")
        self.configure(self.bank, f"pages_port: {port}", f"suits: {self.settings}",
                       f"court_url: http://127.0.0.1:{chain.base_port + 5}",
                       "court_base: https://court.example", "court_key: http.pem",
                       f"court_http_keys: ['{keys['http']}']",
                       f"court_receipt_keys: ['{keys['receipt']}']", "court_read_every: 1s")

    @staticmethod
    def configure(config, *lines):
        with open(config, "a", encoding="utf-8") as file:
            file.writelines(f"{line}\n" for line in lines)

    def start(self):
        self.chain.start_program("court", "court", self.platform)
        self.chain.start_all()
        for name, role, person, branch in self.staff:
            made = run_with_stdin(PASSWORD, "account", "add", "--config", self.bank, "--name", name,
                                  "--person", person, "--branch", branch, "--role", role,
                                  "--by", "test")
            assert made.returncode == 0, made.stderr
            self.configure(self.folder / "accounts", f"{name} {PASSWORD}")
        for day in sorted(path for path in self.loans.iterdir() if path.is_dir()):
            assert count(self.chain.submit(day), "refused") == 0


def run_browser_test(setup, name, options):
    done = subprocess.run([node_for_browser(), "--test", "--test-reporter=spec",
                           *options, ROOT / f"web/tests/desk/{name}.test.js"],
                          env={**os.environ, **setup.environment}, text=True, capture_output=True,
                          check=False, timeout=SCRIPT_S)
    print(done.stdout + done.stderr)
    return done.returncode == 0 and re.search(r"skipped 0$", done.stdout, re.M)
