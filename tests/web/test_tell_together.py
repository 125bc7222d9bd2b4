#!/usr/bin/env python3
"""The statements of payments for several cases are drafted, approved and handed in together, in a
browser. All people are invented."""
import tempfile
from pathlib import Path
from types import SimpleNamespace

from support.bank.case_commands import PASSWORDS
from support.bank.ledger_bank import ENFORCED, LedgerBank, case
from support.bank.staff_forms import progress_entry
from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium
from support.court.judgment_files import make_court_pdf
from support.suits.statements import task
from support.waiting import settle

check = Checks()
NAMES = ["岑望舒", "温秋实", "池映雪"]
RECEIPT = make_court_pdf(["收件凭证"])


def main():
    with Consortium() as chain, tempfile.TemporaryDirectory() as folder:
        bank = LedgerBank(chain)
        *suits, _ = bank.import_cases(
            *(case(n, ENFORCED, 借款人=name) for n, name in enumerate([*NAMES, "路南星"], 1)))
        for suit, name in zip(suits, NAMES, strict=True):
            bank.officer.must_send(f"suits/{suit}/judged", {
                "act": "receipt", "on": "2026-12-21", "amount": "15000", "payer": name})
        bank.officer.must_send(f"suits/{suits[0]}/days", progress_entry({
            "event": "measure", "on": "2026-12-01", "suit": suits[0], "measure": "拍卖",
            "thing": "望江路1号住宅", "until": "2027-12-08"}), proof=RECEIPT)
        settle()
        Path(folder, "收件凭证.pdf").write_bytes(RECEIPT)
        world = SimpleNamespace(environment={
            "BANK": f"http://127.0.0.1:{bank.port}", "FOLDER": folder, "OFFICER": PASSWORDS["yu"],
            "REVIEWER": PASSWORDS["feng"]})
        if check("the steps are taken", run_browser_test(world, "tell_together", [])):
            check("no task is left", not any(task(bank.officer, suit) for suit in suits))
    check.finish()


if __name__ == "__main__":
    main()
