#!/usr/bin/env python3
"""Ten windows send the same entry at once, and one is stored. The people are invented."""
import tempfile
from concurrent.futures import ThreadPoolExecutor
from datetime import date
from threading import Barrier

from support.alone import OFFICER, REVIEWER, Alone, save_first_settings
from support.bank.sheet_import import ask, import_sheet
from support.bank.staff_forms import progress_entry
from support.consortium import Checks
from support.year.simulation import set_simulated_date

from old_cases import as_csv

check = Checks()
WINDOWS = 10
CASE = {"借款人": "岑望舒", "法院": "云汀市青棠区人民法院", "起诉日": "2025-03-03",
        "结案方式": "判决", "裁判日": "2025-05-06", "生效日": "2025-05-26",
        "余额基准日": "2026-04-30", "本金": "120000.00", "利息": "8000.00", "年利率": "6%",
        "客户分层": "甲"}


def enter_at_once(officer, what, path, bodies):
    start = Barrier(WINDOWS)

    def send(body):
        start.wait()
        return officer.call("POST", path, body)
    with ThreadPoolExecutor(WINDOWS) as pool:
        answers = list(pool.map(send, bodies))
    check(f"{what}: one is stored, and the others are told of it",
          sorted(status for status, _ in answers) == [200] + [409] * (WINDOWS - 1), answers)


def enter_money(officer, suit):
    def owed():
        return float(ask(officer, f"suits/{suit}/judged")["debt"]["owed"]["total"])
    before = owed()
    transfer = {"act": "receipt", "on": "2026-06-15", "amount": "5000.00", "payer": "法院划转"}
    enter_at_once(officer, "a transfer", f"suits/{suit}/judged", [transfer] * WINDOWS)
    repayment = transfer | {"amount": "1000.00", "payer": CASE["借款人"]}
    enter_at_once(officer, "a repayment", f"suits/{suit}/judged", [repayment] * WINDOWS)
    check("each is deducted once", round(before - owed()) == 6000, (before, owed()))
    fee = progress_entry({"event": "fee_paid", "on": "2025-03-10", "suit": suit, "reason": "票据",
                          "fee_kind": "保全费", "sum": "520.00"})
    enter_at_once(officer, "a fee", f"suits/{suit}/days", [fee] * WINDOWS)


def edit_columns(officer, suit):
    path = f"suits/{suit}/memos"
    [shown] = ask(officer, path)["memos"]
    enter_at_once(officer, "an edit", path, [
        {"act": "edit", "memo": str(shown["id"]), "text": f"第{n}类"} for n in range(WINDOWS)])
    enter_at_once(officer, "a new column", path, [
        {"act": "add_column", "label": "律所", "text": f"第{n}所"} for n in range(WINDOWS)])


def main():
    set_simulated_date(date(2026, 6, 15))
    with tempfile.TemporaryDirectory() as place, Alone(place) as bank:
        bank.start()
        officer, reviewer = bank.sign_in(OFFICER), bank.sign_in(REVIEWER)
        save_first_settings(reviewer)
        rows = [[f"HT-{n}", f"（2025）鲁9902民初{n}号", *CASE.values()] for n in (101, 102, 103)]
        for suit in import_sheet(officer, reviewer, as_csv([["合同编号", "案号", *CASE], *rows])):
            enter_money(officer, suit)
            edit_columns(officer, suit)
    check.finish()


if __name__ == "__main__":
    main()
