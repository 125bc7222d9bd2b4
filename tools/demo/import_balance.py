#!/usr/bin/python3
"""Imports one running loan with its balance and no history through the bank's pages, as its staff
would. `import_balance.py PROGRAM FOLDER PAGES_PORT` changes nothing if the bank has the loan."""
import sys
from datetime import date, timedelta
from pathlib import Path
from typing import Any

from documents import TEMPLATE_VERSION, TEMPLATES
from file_suits import Demonstration
from interest import EQUAL_INSTALMENT
from loans import add_months
from old_cases import as_csv
from old_loans import NUMBERS, Row, address, as_zip, scan
from page_session import Site, wait_until
from parties import OWNER

ROUTE, CONTRACT, BORROWER = "case-imports", "XD-201", "佟见微"


def make_row(today: date) -> Row:
    start = add_months(today.replace(day=10), -21)
    end = str(add_months(start, 120))
    return {"合同编号": CONTRACT, "借款人": BORROWER, "借款人证件号码": NUMBERS[BORROWER],
            "借款人住所": address(BORROWER), "经办支行": "白鹭支行", "合同签订日": str(start),
            "合同金额": "500000.00", "合同起始日": str(start), "合同到期日": end,
            "放款金额": "500000.00", "放款日": str(start), "到期日": end, "年利率": "4.9%",
            "罚息年利率": "7.35%", "还款方式": EQUAL_INSTALMENT, "担保方式": "信用",
            "合同文本编号": TEMPLATES[OWNER][0], "合同文本版本": TEMPLATE_VERSION,
            "余额基准日": str(today - timedelta(3)), "本金余额": "441806.52", "欠息": "7690.11",
            "欠息是否完整": "是", "逾期天数": "96"}


def finished_draft(site: Site) -> Any:
    return wait_until(lambda: (draft := site.ask(f"{ROUTE}/draft"))["state"] != "working" and draft,
                      "导入预览")


def preview(officer: Site) -> Any:
    row = make_row(date.today())
    scans = {f"{CONTRACT}.pdf": scan(TEMPLATES[OWNER][1], f"合同编号：{CONTRACT}",
                                     f"借款人：{BORROWER}", "（正文从略）"),
             f"{NUMBERS[BORROWER]}.pdf": scan("居民身份证", BORROWER, NUMBERS[BORROWER])}
    officer.upload_files(ROUTE, {"sheet/1": as_csv([list(row), list(row.values())]),
                                 "scan/1": as_zip(scans)},
                         act="upload", names={"sheet/1": "贷款余额.csv", "scan/1": "影像.zip"})
    draft = finished_draft(officer)
    sheets = [{"name": sheet["name"], "kind": sheet["kind"],
               "columns": [{"heading": one["heading"], "use": one["use"], "confirmed": True}
                           for one in sheet["columns"]]} for sheet in draft["survey"]["sheets"]]
    officer.ask(ROUTE, act="try", draft=draft["draft"], choices={"sheets": sheets, "words": []})
    return finished_draft(officer)


def main() -> None:
    passwords = Demonstration(sys.argv[1], Path(sys.argv[2])).passwords()
    officer, reviewer = (Site(int(sys.argv[3]), "/api/") for _ in range(2))
    officer.sign_in(user="yu", password=passwords["yu"])
    reviewer.sign_in(user="feng", password=passwords["feng"])
    draft = preview(officer)
    if draft["preview"]["counts"]["wrong"]:
        sys.exit(f"表格有误：{draft['preview']['reading']['faults']}")
    if not draft["preview"]["counts"]["new"]:
        return
    number = str(officer.ask(ROUTE, act="submit", draft=draft["draft"])["id"])
    reviewer.ask(ROUTE, act="review", id=number)
    reviewer.ask(ROUTE, act="approve", id=number, draft=finished_draft(reviewer)["draft"])
    wait_until(lambda: officer.ask(ROUTE)["imports"][0]["state"] == "done", "导入")


if __name__ == "__main__":
    main()
