#!/usr/bin/env python3
"""登记进展 for 200 ticked cases, sent as the page sends it, in the bank of bench_pages.py while its
staff work. It has no peer.

    GUZHENG=build/guzheng bench/bench_bulk_progress.py [SUITS [PAGES]]
"""
import sys
import time
from datetime import date, timedelta
from typing import Any

from support.bank.case_commands import PASSWORDS
from support.bank.ledger_bank import PENDING, case
from support.bank.sheet_import import SheetImport, ask
from support.bank.suit_corrections import BankWithWebUi
from support.consortium import Consortium
from support.suits.motions import BankStaffClient

from bench_pages import add_copies, make_originals, staff_at_work, wait_until
from old_loans import as_workbook
from table import head, row

SIZES = [5000, 400]
CASES, CASES_PER_REQUEST = 200, 20
TODAY = str(date.today())
STEPS = {"served": {"served_by": "电子"}, "hearing": {"until": str(date.today() + timedelta(30))},
         "decided": {}}


def import_cases(desk: Any) -> list[str]:
    def imported() -> list[str]:
        return [one["reference"] for one in desk.get_page("suits")["suits"]
                if one["reference"].startswith("台账")]
    rows = [case(n, PENDING, 余额基准日=TODAY) for n in range(1, CASES + 1)]
    sheet = SheetImport(desk.pages["yu"], {"台账.xlsx": as_workbook({"案件台账": rows})})
    sheet.carry_out(desk.pages["feng"])
    wait_until(lambda: len(imported()) == CASES, 1)
    return imported()


def enter_step(officer: Any, suits: list[str], step: str) -> None:
    begin, rows = time.monotonic(), []
    for at in range(0, len(suits), CASES_PER_REQUEST):
        body = {"step": step, "references": suits[at:at + CASES_PER_REQUEST]}
        rows += ask(officer, "progress-rows", body)["rows"]
    loaded = time.monotonic()
    for one in rows:
        officer.must_send(f"suits/{one['reference']}/days", {
            **STEPS[step], **one["act"]["with"], "act": "enter", "if_new": True, "on": TODAY,
            "reason": "粘贴的清单"})
    row(f"{step}: {len(rows)} rows loaded", (loaded - begin) * 1000)
    row(f"{step}: {len(rows)} rows saved", (time.monotonic() - loaded) * 1000)


def main() -> None:
    suits, pages = [*map(int, sys.argv[1:]), *SIZES[len(sys.argv) - 1:]]
    head(f"ms, one step for {CASES} of {suits} suits, {pages} pages", "")
    with Consortium() as chain:
        desk = BankWithWebUi(chain)
        opened = make_originals(desk)
        add_copies(desk, suits)
        cases = import_cases(desk)
        with staff_at_work(desk, opened, pages):
            officer = BankStaffClient(desk.port, "yu", PASSWORDS["yu"])
            for step in STEPS:
                enter_step(officer, cases, step)


if __name__ == "__main__":
    main()
