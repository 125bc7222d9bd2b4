#!/usr/bin/env python3
"""A mortgaged old case from its ledger to its auction, in a browser. All people are invented."""
import tempfile
from datetime import date
from pathlib import Path
from types import SimpleNamespace

from support.bank.case_commands import PASSWORDS
from support.bank.ledger_bank import JUDGED, LedgerBank, case
from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium
from support.suits.settlements import pdf_text
from support.year.simulation import set_simulated_date

from old_loans import as_workbook, scan

check = Checks()
TODAY = date(2027, 1, 11)
ROW = case(1, JUDGED, 履行期限届满日="2026-01-05", 结案方式="判决", 余额基准日="2026-03-31",
           本金="400000", 担保人="邵峰", 保证方式="连带", 抵押物="望江路8号房产")


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain, tempfile.TemporaryDirectory() as folder:
        bank = LedgerBank(chain)
        Path(folder, "台账.xlsx").write_bytes(as_workbook({"案件台账": [ROW]}))
        Path(folder, "回执.pdf").write_bytes(scan("回执"))
        world = SimpleNamespace(environment={
            "BANK": f"http://127.0.0.1:{bank.port}", "FOLDER": folder,
            "PASSWORD": PASSWORDS["yu"], "REVIEWERS_PASSWORD": PASSWORDS["feng"]})
        if check("the pages lead to the auction", run_browser_test(world, "mortgaged_case", [])):
            text = "".join(pdf_text(Path(folder, "申请书.pdf").read_bytes()).split())
            asked = "".join(one for one in text.replace("；", "。").split("。")
                            if "优先受偿" in one)
            check("the application asks for priority over the house alone",
                  "望江路8号房产" in asked and "货车" not in asked, text)
    check.finish()


if __name__ == "__main__":
    main()
