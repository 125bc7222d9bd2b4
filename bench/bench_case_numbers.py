#!/usr/bin/env python3
"""Seconds from "draft" until the bank has a case number for each suit, through the calls that the
pages make. The bank, three witnesses, the courts' platform and the simulated case system share this
machine. The bank's review is not counted, and the clerks accept each suit without reading it. The
bank asks the court for news every second; by default it does so every minute.

Then it measures how much longer the suits' files take to reach the case system.

    GUZHENG=build/guzheng bench/bench_case_numbers.py [SUITS]
"""
import os
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from support.bank.audit_log import add_staff_account
from support.bank.bank_pages import BankPageClient
from support.bank.case_commands import PASSWORDS, CaseCommands
from support.bank.filing_bank import COURTS
from support.consortium import ROOT, Consortium, free_ports
from support.court.court_commands import configure_case_system
from support.court.court_services import PASSWORD, CourtServices, filing_statuses
from support.page_client import PageClient
from support.waiting import until

from table import head, row

SUITS = int(sys.argv[1]) if len(sys.argv) > 1 else 200
DRAFTED_TOGETHER = 10  # as web/src/bank/suits/drafting.ts
PATIENCE_S = 1800


class ManyLoans(CaseCommands):  # type: ignore[misc]
    branch = "云汀分行"

    def write_loans(self, folder: Path, now: int) -> None:
        subprocess.run([ROOT / "tools/demo/make_overdue.py", "--now", str(now), "--loans",
                        str(SUITS), folder], check=True, capture_output=True)


class Stopwatch:
    """The seconds of each step, and the processor's seconds of each process in all of them."""

    def __init__(self, chain: Consortium) -> None:
        self.chain = chain
        self.steps: dict[str, float] = {}
        self.used = dict.fromkeys(("bank", "court"), 0.0)

    def processor_s(self, name: str) -> float:
        fields = Path(f"/proc/{self.chain.children[name].pid}/stat").read_text("ascii").split()
        return (int(fields[13]) + int(fields[14])) / os.sysconf("SC_CLK_TCK")

    @contextmanager
    def step(self, name: str) -> Iterator[None]:
        begin, before = time.monotonic(), {n: self.processor_s(n) for n in self.used}
        yield
        self.steps[name] = time.monotonic() - begin
        for process in self.used:
            self.used[process] += self.processor_s(process) - before[process]


def post(client: PageClient, path: str, body: dict[str, Any]) -> Any:
    status, answer = client.call("POST", path, body)
    if status != 200:
        sys.exit(f"{path}: {answer}")
    return answer


def sign_in_clerks(courts: CourtServices, port: int) -> dict[str, PageClient]:
    clerks = {}
    for code in (court["code"] for court in COURTS):
        name = f"clerk-{code[1:]}"
        add_staff_account(courts.place / "platform.yaml", name, name, "clerk", code, PASSWORD,
                          ("court",))
        clerks[code] = PageClient(port, "court")
        clerks[code].start_session(user=name, password=PASSWORD)
    return clerks


def draft(officer: BankPageClient, loans: list[str]) -> list[str]:
    drafts = [row for at in range(0, len(loans), DRAFTED_TOGETHER) for row in
              post(officer, "drafts", {"loans": loans[at:at + DRAFTED_TOGETHER]})["drafts"]]
    if others := [row for row in drafts if row["outcome"] != "drafted"]:
        sys.exit(f"a loan was not drafted: {others[0]}")
    return [row["reference"] for row in drafts]


def wait_for_filings(chain: Consortium, condition: str) -> None:
    """Asks the database, because a list of all suits at each look would slow the bank down."""
    counted = f"SELECT count(*) FROM filing WHERE {condition}"
    until(lambda: chain.databases["bank"].sql(counted)[0][0], lambda n: n == SUITS,
          seconds=PATIENCE_S)


def wait_for_files(chain: Consortium) -> int:
    """Returns how many were sent. State 1 is `waiting`, and 2 is `sent`."""
    sql = chain.databases["court"].sql
    until(lambda: not sql("SELECT 1 FROM file_list WHERE listed < changes LIMIT 1")
          and not sql("SELECT 1 FROM file_item WHERE state = 1 LIMIT 1"), seconds=PATIENCE_S)
    states = dict(sql("SELECT state, count(*) FROM file_item GROUP BY state"))
    if set(states) != {2}:
        sys.exit(f"not every file was sent: {states}")
    return int(states[2])


def measure() -> dict[str, Any]:
    with Consortium() as chain:
        courts, desk, port = CourtServices(chain, loans=0), ManyLoans(chain), free_ports(1)
        configure_case_system(chain, court_step_s=0)
        with open(courts.place / "platform.yaml", "a", encoding="utf-8") as config:
            config.write(f"pages_port: {port}\n")
        courts.start("cases")
        courts.start("court")
        desk.set_up()
        clerks, watch = sign_in_clerks(courts, port), Stopwatch(chain)
        desk.ask("yu", "list")  # Afterwards every loan is screened.
        officer, reviewer = (BankPageClient(courts.pages_port, n, PASSWORDS[n])
                             for n in ("yu", "feng"))
        loans = until(lambda: officer.ask("GET", "suits")[1]["loans"],
                      lambda listed: len(listed) == SUITS)
        with watch.step("drafted"):
            references = draft(officer, [loan["id"] for loan in loans])
        for reference in references:
            post(reviewer, f"suits/{reference}/review",
                 {"act": "approve", "version": 1, "confirm": True})
        with watch.step("filed, until the last receipt"):
            if refused := post(officer, "filings/site", {"references": references})["refused"]:
                sys.exit(f"a suit was not filed: {refused[0]}")
            wait_for_filings(chain, "length(receipt) > 0")
        received = filing_statuses(desk)
        with watch.step("accepted, until the last number"):
            for reference, status in received.items():
                post(clerks[status["court"]], f"filings/ccb.sd/{reference}/acts", {"act": "accept"})
            wait_for_filings(chain, "CAST(status AS TEXT) LIKE '%\"case_number\"%'")
        numbered = time.monotonic()
        files = wait_for_files(chain)
        files_s = time.monotonic() - numbered
        if len({status["case_number"] for status in filing_statuses(desk).values()}) != SUITS:
            sys.exit("not every suit has a case number of its own")
    return {"steps": watch.steps, "used": watch.used, "files": files, "files_s": files_s}


def main() -> None:
    head("from draft to case number, seconds")
    ours = measure()
    total = sum(ours["steps"].values())
    row(f"{SUITS} suits, review not counted", f"{total:.1f}", 0,
        "at most 60" if SUITS == 200 else "")
    for name, seconds in ours["steps"].items():
        row(f"  {name}", f"{seconds:.1f}")
    for name, seconds in ours["used"].items():
        row(f"  of processor, {name}", f"{seconds:.1f}")
    row(f"then until their {ours['files']} files are sent", f"{ours['files_s']:.1f}", 0,
        f"at most {total:.1f}")


if __name__ == "__main__":
    main()
