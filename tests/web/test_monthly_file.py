#!/usr/bin/env python3
"""A second month's file has a row of each verdict, and is reconciled in a browser. A long ledger
shows its progress, and its routine rows on demand. All people are invented."""
import tempfile
from datetime import date, timedelta
from pathlib import Path
from types import SimpleNamespace

from support.bank.case_commands import PASSWORDS
from support.bank.monthly_bank import CASES, LOANS, MonthlyBank, case_row, loan_row
from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium
from support.waiting import settle

from old_loans import as_workbook

check = Checks()
LATER = date.today().replace(day=1) - timedelta(1)
FIRST = LATER.replace(day=1) - timedelta(1)
END = f"{LATER.year + 3}-06-10"
RUNNING = {"合同到期日": END, "到期日": END, "还款方式": "等额本息"}


def loan(name, day, principal="150000", interest="7875", **cells):
    return loan_row(name, 余额基准日=str(day), 本金余额=principal, 欠息=interest, 逾期天数="",
                    核销标志="") | cells


def first_file():
    names = ("ZERO", "GONE", "FELL", "ROSE", "LAGS", "FLAG", "LACK", "SMALL", "SAME1", "SAME2")
    return [*(loan(name, FIRST) for name in names), loan("CURED", FIRST, 逾期天数="90", **RUNNING)]


def second_file():
    return [loan("SAME1", LATER), loan("SAME2", LATER, interest="9200"), loan("NEW", LATER),
            loan("SMALL", LATER), loan("FLAG", LATER, "0", "0", 核销标志="是"),
            loan("LAGS", LATER, interest="9200"), loan("ROSE", LATER, "160000"),
            loan("FELL", LATER, "140000", "0"), loan("ZERO", LATER, "0", "0"),
            loan("GONE", LATER, "0", "0"),
            loan("CURED", LATER, "140000", "0", 逾期天数="0", **RUNNING)]


def long_ledger(day, interest):
    return [case_row(n, 余额基准日=str(day), 本金="100000", 利息=interest) for n in range(1, 1001)]


def main():
    with tempfile.TemporaryDirectory() as folder, Consortium() as chain:
        bank = MonthlyBank(chain)
        bank.upload(CASES, long_ledger(FIRST, "3000")[:1]).preview()  # confirms its columns
        bank.carry_out(LOANS, first_file())
        for name, total in (("LAGS", "10000"), ("SMALL", "500")):
            bank.repay(name, f"JJ-{name}", LATER.replace(day=10), total)
        (Path(folder) / "月报.xlsx").write_bytes(as_workbook({LOANS: second_file()}))
        for name, day, interest in ("台账.xlsx", FIRST, "3000"), ("下月台账.xlsx", LATER, "3300"):
            (Path(folder) / name).write_bytes(as_workbook({CASES: long_ledger(day, interest)}))
        world = SimpleNamespace(environment={
            "BANK": f"http://127.0.0.1:{bank.port}", "FOLDER": folder,
            "OFFICER_PASSWORD": PASSWORDS["yu"], "REVIEWER_PASSWORD": PASSWORDS["feng"]})
        if check("the file is reconciled", run_browser_test(world, "monthly_file", [])):
            settle()
            listed = {one["contract_no"] for one in bank.officer.must_send("suits")["loans"]}
            check("the written-off loans stay listed, and the repaid and the cured one leave",
                  {"GONE", "FLAG"} <= listed and not {"ZERO", "CURED"} & listed, listed)
    check.finish()


if __name__ == "__main__":
    main()
