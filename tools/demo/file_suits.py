#!/usr/bin/python3
"""Files the demonstration's approved suits with the courts' platform, plays the clerks who accept
them, and waits for their case numbers. `filing.json` beside the papers of each is what the court
said last.

`file_suits.py PROGRAM FOLDER`: what has a case number is left alone."""
import json
import secrets
import subprocess
import sys
import time
from collections.abc import Callable, Iterable
from datetime import date
from pathlib import Path
from typing import Any

from page_session import WAIT_S, pause

Filing = dict[str, Any]
OFFICER = "yu"


class Demonstration:
    def __init__(self, program: str, folder: Path):
        self.program, self.folder = program, folder
        self.accounts = folder / "accounts"

    def run(self, *arguments: str, password: str) -> str:
        done = subprocess.run([self.program, *arguments], input=password + "\n", text=True,
                              capture_output=True, check=False)
        if done.returncode != 0:
            sys.exit(f"guzheng {' '.join(arguments[:3])}: {done.stdout}{done.stderr}".strip())
        return done.stdout

    def passwords(self) -> dict[str, str]:
        lines = self.accounts.read_text(encoding="utf-8").splitlines()
        return dict(line.split(maxsplit=1) for line in lines)

    def bank(self, *arguments: str, user: str = OFFICER) -> str:
        return self.run("case", *arguments, "--user", user, "--socket",
                        str(self.folder / "bank/bank.sock"), password=self.passwords()[user])

    def clerk_of(self, court: str) -> str:
        """Name of the court's clerk, who gets an account when first asked for."""
        name = f"clerk-{court[1:]}"  # behind the province's character
        if name not in self.passwords():
            password = secrets.token_urlsafe(12)
            self.run("court", "account", "add", "--config",
                     str(self.folder / "court-high/platform.yaml"), "--name", name, "--person",
                     "立案窗口", "--branch", court, "--role", "clerk", "--by", "demo",
                     password=password)
            with open(self.accounts, "a", encoding="utf-8") as accounts:
                accounts.write(f"{name} {password}\n")
        return name

    def accept(self, filing: Filing) -> None:
        clerk = self.clerk_of(filing["status"]["court"])
        self.run("court", "accept", filing["reference"], "--user", clerk, "--socket",
                 str(self.folder / "court-high/court.sock"), password=self.passwords()[clerk])

    def filings(self, references: Iterable[str]) -> list[Filing]:
        suits = json.loads(self.bank("status", "--json"))["suits"]
        filings = [f for suit in suits for f in suit["filings"] if f["reference"] in references]
        return sorted(filings, key=lambda f: str(f["reference"]))

    def wait(self, references: list[str], is_so: Callable[[Filing], bool]) -> list[Filing]:
        """Their filings, once all are so."""
        end = time.monotonic() + WAIT_S
        while True:
            filings = self.filings(references)
            if len(filings) == len(references) and all(map(is_so, filings)):
                return filings
            if time.monotonic() > end:
                sys.exit("\n".join(["等待法院超时：", self.bank("status")]))
            pause()

    def file_and_accept(self, references: list[str], batch: str) -> None:
        filed = {filing["reference"] for filing in self.filings(references)}
        if new := [r for r in references if r not in filed]:
            self.bank("file", *new, "--batch", batch)
        for filing in self.wait(references, lambda f: f["state"] == "filed" and bool(f["status"])):
            if filing["status"]["state"] == "received" and not any(
                    entry["code"] == "approved" for entry in filing["status"]["docket"]):
                self.accept(filing)


def has_number(filing: Filing) -> bool:
    return "case_number" in (filing["status"] or {})


def main() -> None:
    program, folder = sys.argv[1], Path(sys.argv[2])
    demo = Demonstration(program, folder)
    cases = sorted(path.parent for path in (folder / "cases").glob("*/complaint.pdf")
                   if not (path.parent / "filing.json").exists())
    references = [case.name for case in cases]
    if not references:
        return
    demo.file_and_accept(references, f"{date.today().year}年第 1 批")
    for filing in demo.wait(references, has_number):
        status = json.dumps(filing["status"], ensure_ascii=False, indent=1)
        (folder / "cases" / filing["reference"] / "filing.json").write_text(status + "\n",
                                                                             encoding="utf-8")
        print(f"  {filing['reference']}  {filing['status']['case_number']}")


if __name__ == "__main__":
    main()
