#!/usr/bin/env python3
"""An officer confirms a sheet's debt as a sum in a browser, and its own total finds interest that
would count twice. Without a total he types the debt. A replaced file keeps his answers.
All people are invented."""
import tempfile
from datetime import date, timedelta
from pathlib import Path
from types import SimpleNamespace

from support.alone import OFFICER, PASSWORD, REVIEWER, Alone, save_first_settings
from support.bank.staff_ui import run_browser_test
from support.consortium import Checks

from old_loans import NUMBERS, as_workbook

check = Checks()
DAY = str(date.today() - timedelta(1))
LOAN = {"合同编号": "HT-1", "借款人": "岑望舒", "借款人证件号码": NUMBERS["岑望舒"],
        "放款金额": 200000, "放款日": "2025-04-15", "到期日": "2026-04-14", "年利率": "7.2%",
        "还款方式": "利随本清", "余额基准日": DAY, "本金余额": 150000, "欠息合计": 15580,
        "正常利息": 3600, "罚息": 11700, "复利": 280, "本息合计": 165580}
CASE = {"合同编号": "TZ-1", "借款人": "石青禾", "法院": "云汀市青棠区人民法院",
        "案号": "（2025）鲁9902民初1号", "余额基准日": DAY, "本金": 12, "利息": 8000,
        "律师费": 3000, "欠款合计（元）": 128000}

DOUBTFUL = {"合同编号": "HT-7", "借款人": "晏清和", "放款金额": 90000, "放款日": "2025-04-15",
            "到期日": "2026-04-14", "还款方式": "利随本清", "数据日期": DAY, "本金余额": 64000,
            "欠息（含罚息、复利）": 7410, "罚息余额": 5230, "复利余额": 85, "签约于": "2025-04-10"}
SHEETS = {"贷款": LOAN, "台账": CASE, "存疑": DOUBTFUL,
          "存疑(1)": DOUBTFUL | {"借款人证件号码": NUMBERS["晏清和"]}}


def main():
    with tempfile.TemporaryDirectory() as name, Alone(name) as bank:
        for sheet, row in SHEETS.items():
            cells = {heading: str(cell) for heading, cell in row.items()}
            (Path(name) / f"{sheet}.xlsx").write_bytes(as_workbook({sheet: [cells]}))
        bank.start()
        bank.sign_in(OFFICER)
        save_first_settings(bank.sign_in(REVIEWER))
        world = SimpleNamespace(environment={
            "BANK": f"http://127.0.0.1:{bank.port}", "FOLDER": name, "PASSWORD": PASSWORD})
        check("the sheets check themselves", run_browser_test(world, "sheet_debt", []))
    check.finish()


if __name__ == "__main__":
    main()
