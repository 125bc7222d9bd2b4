#!/usr/bin/env python3
"""The first hour of a bank alone, in a browser: from an empty folder and one sheet of balances,
with firms, guarantors and mortgages, to thirty filed suits and an enforcement application, with no
edited file and no restart.
`test_first_hour.py package` plays it on the program of the Debian package."""
import io
import json
import os
import sys
import tempfile
import zipfile
from datetime import date
from pathlib import Path
from types import SimpleNamespace

from support.alone import BANK, FIRST_SETTINGS, OFFICER, PASSWORD, Alone
from support.bank.staff_ui import run_browser_test
from support.clock import WITH_FAKETIME
from support.consortium import PROGRAM, Checks
from support.court.judgment_files import make_court_pdf
from support.install.debian_package import unpack_program
from support.loans.balance_sheet import make_loans, make_scans
from support.suits.motions import BankStaffClient
from support.suits.settlements import pdf_text

from old_loans import as_workbook, as_zip

LOANS = make_loans(30)
BORROWER = LOANS[0].row["用信主体"]
JURISDICTION = "由贷款人住所地人民法院管辖"
# The order of repayment keeps the answer with which the form begins.
SETTINGS = {label: text for label, text in FIRST_SETTINGS.items() if label != "还款顺序"} | {
    "费用承担条款": "第十一条", "送达条款": "第十三条", "管辖条款": "第十四条",
    "管辖条款原文": JURISDICTION}
JUDGMENT = [
    "云汀市青棠区人民法院", "民事判决书", "（2027）鲁9902民初7号", "判决如下：",
    f"一、限被告{BORROWER}于本判决生效后三日内归还原告本金200000元及利息2200元；",
    "二、驳回原告的其他诉讼请求。", f"案件受理费2167元，由被告{BORROWER}负担。",
    "如不服本判决，可以上诉。"]

check = Checks()


def write_papers(place, loans):
    rows = [loan.row for loan in loans]
    (place / "不良贷款.xlsx").write_bytes(as_workbook({"不良清单": rows}))
    (place / "影像.zip").write_bytes(as_zip(make_scans(rows)))
    (place / "判决书.pdf").write_bytes(make_court_pdf(JUDGMENT))
    (place / "通知.pdf").write_bytes(make_court_pdf(["生效证明"]))


def yuan(fen):
    return f"{fen // 100:,}.{fen % 100:02}元"


def words_of_books(loan):
    """What a complaint must say if it claims the row, and nothing else."""
    day, row = date.fromisoformat(loan.row["数据日期"]), loan.row
    return [f"截至{day.year}年{day.month}月{day.day}日，尚欠本金{yuan(loan.principal)}",
            yuan(loan.interest), yuan(loan.principal + loan.interest),
            *(row[name] for name in ("用信主体", "担保人", "押品") if name in row),
            *(["是☑ 正式登记☑", "担保额度：无", "《抵押合同》"] if "押品" in row else []),
            *(["《保证合同》，连带责任保证"] if "担保人" in row else []),
            *(["有限责任公司☑", "职务：执行董事"] if row["用信主体"].endswith("公司") else []),
            *(f"{name[1:]}{yuan(int(row[name].replace('.', '')))}" for name in ("欠罚息", "欠复利")
              if row.get(name, "0.00") != "0.00")]


def check_complaints(officer, loans):
    suits = {one["contract_no"]: one for one in officer.must_send("suits")["suits"]}
    wrong = {}
    for loan in loans:
        suit = suits[loan.row["协议号"]]
        papers = officer.must_send(f"suits/{suit['reference']}/papers")["papers"]
        text = json.dumps(papers[0]["paper"], ensure_ascii=False)
        lacking = [words for words in words_of_books(loan) if words not in text]
        is_running = loan.row["止息日"] > loan.row["数据日期"]
        if lacking or ("宣布提前到期" in text) != is_running or "另行主张" in text:
            wrong[loan.row["协议号"]] = lacking or text
    check("each complaint claims its row to the fen, and declares a running loan due", not wrong,
          wrong)
    check("all suits are handed in", all(one.get("is_at_counter") for one in suits.values()), suits)


def check_filing_papers(path):
    with zipfile.ZipFile(path) as package:
        texts = {name: pdf_text(package.read(name)) for name in package.namelist()
                 if name.endswith(".pdf")}
    complaint = next(text for name, text in texts.items() if "01_起诉状" in name)
    lacking = [fact for fact in (BANK, FIRST_SETTINGS["受诉法院"], BORROWER, "XD-101", "200,000.00",
                                 "按月计息、到期一次性还本", JURISDICTION) if fact not in complaint]
    check("the complaint has what the settings and the workbook say", not lacking, lacking)
    check("the agent of the first settings has a power of attorney", any(
        "授权委托书" in text and FIRST_SETTINGS["代理人一身份证号"] in text
        for text in texts.values()), list(texts))
    check("the package has the statement of the debt, and no interest table",
          any("欠款明细" in name for name in texts) and "利息计算表" not in "".join(texts.values()),
          list(texts))
    whole = "".join(texts.values())
    check("the papers say that nobody has witnessed the records",
          "本行自行存证，未经第三方见证" in whole and "法院已共签" not in whole, list(texts))
    naming = [name for name, text in texts.items() if "核心系统" in text and "核对清单" not in name]
    check("no paper for the court names a core system", not naming, naming)
    evidence = next(text for name, text in texts.items() if "04_证据目录" in name)
    first_page, _, rest = evidence.partition("第1页，共")
    check("the exhibits, the notes and the seal are listed on one page",
          "由原告事后" in first_page and rest.startswith("1页"), first_page)


def check_secured_package(officer):
    """A company's loan with a mortgage and a guarantor. SHOTS keeps the package."""
    row = next(loan.row for loan in LOANS if {"押品", "担保人"} <= set(loan.row))
    suit = next(one["reference"] for one in officer.must_send("suits")["suits"]
                if one["contract_no"] == row["协议号"])
    content = officer.must_send(f"suits/{suit}/package", {"reason": "核对"})
    if "SHOTS" in os.environ:
        Path(os.environ["SHOTS"], "担保.zip").write_bytes(content)
    with zipfile.ZipFile(io.BytesIO(content)) as package:
        text = "".join("".join(pdf_text(package.read(name)).split())
                       for name in package.namelist() if name.endswith(".pdf"))
    lacking = [words for words in ("抵押合同及登记证明", "他项权证", "抵押，正式登记",
                                   "《保证合同》")
               if words not in text]
    denied = [words for words in ("未登记", "登记情况不详", "保证条款") if words in text]
    check("a secured package holds what its complaint relies on, and denies none of it",
          not lacking and not denied, (lacking, denied))


def main():
    with tempfile.TemporaryDirectory() as name:
        place = Path(name)
        program = unpack_program(place) if sys.argv[1:] == ["package"] else PROGRAM
        write_papers(place, LOANS)
        # The script lets the court's weeks pass by writing to this file.
        (place / "clock").write_text("+0")
        with Alone(place, program) as bank:
            bank.start({**os.environ, "LD_PRELOAD": WITH_FAKETIME, "FAKETIME_CACHE_DURATION": "1",
                        "FAKETIME_TIMESTAMP_FILE": str(place / "clock"),
                        "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0"})
            world = SimpleNamespace(environment={
                "BANK": f"http://127.0.0.1:{bank.port}", "FOLDER": name, "BORROWER": BORROWER,
                "ONE_TIME": json.dumps(bank.one_time), "PASSWORD": PASSWORD,
                "SETTINGS": json.dumps(SETTINGS), "LOANS": str(len(LOANS)),
                "DEBTS": json.dumps({loan.row["协议号"]: yuan(loan.principal + loan.interest)
                                     for loan in LOANS})})
            if check("the hour is played to its end", run_browser_test(world, "first_hour", []),
                     bank.log.read_text()[-3000:]):
                officer = BankStaffClient(bank.port, OFFICER, PASSWORD)
                check_complaints(officer, LOANS)
                check_secured_package(officer)
                check_filing_papers(place / "立案材料.zip")
    check.finish()


if __name__ == "__main__":
    main()
