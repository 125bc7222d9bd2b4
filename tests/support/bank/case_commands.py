"""Drives `guzheng case` as the bank's staff, on the overdue loans of make_overdue.py."""
import json
import os
import subprocess
import time

from support.consortium import (PROGRAM, count)
from support.loans.generated_loans import write_overdue_loans
from support.local_socket import ask_socket

OVERDUE = 9  # the number of loans that make_overdue.py generates
PASSWORDS = {"yu": "officer's long password", "xue": "another officer's one",
             "feng": "reviewer's long password"}
ANSWER_S = 3600 if os.environ.get("GUZHENG_SOAK") else 120


def run_with_stdin(text, *arguments):
    return subprocess.run([PROGRAM, *map(str, arguments)], input=text + "\n", text=True,
                          capture_output=True, timeout=ANSWER_S, check=False)


class CaseCommands:
    """The bank's staff, who run `guzheng case` commands against a test bank."""
    branch = "云汀分行"  # of the staff accounts, which thus reach the loans of every sub-branch

    def __init__(self, chain):
        self.chain = chain
        self.config = chain.chain / "bank/config.yaml"

    def write_loans(self, folder, now):
        write_overdue_loans(folder, now)

    def set_up(self, now=None):
        """Starts the bank with staff accounts, the litigation settings and the overdue loans."""
        overdue = self.chain.folder / "overdue"
        self.write_loans(overdue, now or int(time.time()))
        with open(self.config, "a", encoding="utf-8") as config:
            config.write(f"suits: {overdue}/suit-facts.json\n")
        self.chain.start_all()
        for name, role in (("yu", "officer"), ("xue", "officer"), ("feng", "reviewer")):
            made = run_with_stdin(PASSWORDS[name], "account", "add", "--config", self.config,
                                  "--name", name, "--person", name, "--branch", self.branch,
                                  "--role", role, "--by", "test")
            assert made.returncode == 0, made.stderr
        for folder in sorted(p for p in overdue.iterdir() if p.is_dir()):
            assert count(self.chain.submit(folder), "refused") == 0
        # With each skipped second, the bank would wait longer for a platform that starts later.
        if "court" in self.chain.children or "court_url" not in self.config.read_text("utf-8"):
            self.chain.hand_over()

    def filings(self):
        """Returns the filings by reference, or None while the bank does not answer."""
        answer = ask_socket(self.chain.socket, "/control/cases",
                            {"act": "status", "user": "yu", "password": PASSWORDS["yu"]})
        return answer and {f["reference"]: f for suit in answer["suits"] for f in suit["filings"]}

    def ask(self, user, *arguments, password=None):
        """Runs `guzheng case` as `user`. Returns (exit status, JSON output or else stderr)."""
        answer = run_with_stdin(password or PASSWORDS.get(user, "x"), "case", *arguments,
                                "--user", user, "--socket", self.chain.socket,
                                "--json")
        if arguments[0] == "file" and answer.returncode == 0 and "court" in self.chain.children:
            self.chain.hand_over()
        return answer.returncode, json.loads(answer.stdout or "null") or answer.stderr


def draft_and_check_suits(desk, check):
    """Drafts and checks a suit for every loan. Returns the references by contract number."""
    _, listed = desk.ask("yu", "list")
    check("the loans in default wait for a suit", len(listed["loans"]) == OVERDUE
          and all(loan["stops"] == 0 for loan in listed["loans"]), listed)
    status, answer = desk.ask("yu", "draft", "--all")
    drafts = {d["contract_no"]: d for d in answer["drafts"]}
    check("all are drafted, and nothing stops them", status == 0 and len(drafts) == OVERDUE
          and all(d["outcome"] == "drafted" and not [f for f in d["findings"]
                  if f["level"] == "停止"] for d in drafts.values()), answer)
    check("they are listed as suits now", len(desk.ask("feng", "list")[1]["suits"])
          == OVERDUE)
    return {number: d["reference"] for number, d in drafts.items()}
