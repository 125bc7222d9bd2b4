#!/usr/bin/python3
"""The first hour of a bank alone, in a browser: from an empty folder to an enforcement application,
with no edited file and no restart. `test_first_hour.py package` plays it on the program of the
Debian package."""
import json
import os
import sys
import tempfile
import zipfile
from datetime import date
from pathlib import Path
from types import SimpleNamespace

from support.alone import BANK, FIRST_SETTINGS, PASSWORD, Alone
from support.bank.staff_ui import run_browser_test
from support.clock import WITH_FAKETIME
from support.consortium import PROGRAM, Checks
from support.court.judgment_files import make_court_pdf
from support.install.debian_package import unpack_program
from support.suits.settlements import pdf_text

from old_loans import as_workbook, as_zip, old_loans, scans

BORROWER = "岑望舒"
JUDGMENT = [
    "云汀市青棠区人民法院", "民事判决书", "（2027）鲁9902民初7号", "判决如下：",
    f"一、限被告{BORROWER}于本判决生效后三日内归还原告本金200000元及利息2200元；",
    "二、驳回原告的其他诉讼请求。", f"案件受理费2167元，由被告{BORROWER}负担。",
    "如不服本判决，可以上诉。"]

check = Checks()


def write_papers(place):
    """The bank numbers no contract texts, and has a word of its own for a way of repaying."""
    sheets = old_loans(date.today())
    for row in sheets["不良清单"]:
        del row["合同模板"], row["合同版本"]
        row["偿还方式"] = row["偿还方式"].replace("先息后本", "息月清本尾清")
    (place / "不良贷款.xlsx").write_bytes(as_workbook(sheets))
    (place / "影像.zip").write_bytes(as_zip(scans(sheets)))
    (place / "判决书.pdf").write_bytes(make_court_pdf(JUDGMENT))
    (place / "通知.pdf").write_bytes(make_court_pdf(["生效证明"]))


def check_filing_papers(path):
    with zipfile.ZipFile(path) as package:
        texts = {name: pdf_text(package.read(name)) for name in package.namelist()
                 if name.endswith(".pdf")}
    complaint = next(text for name, text in texts.items() if "01_起诉状" in name)
    lacking = [fact for fact in (BANK, FIRST_SETTINGS["受诉法院"], BORROWER, "XD-101", "200,000.00",
                                 "按月计息、到期一次性还本") if fact not in complaint]
    check("the complaint has what the settings and the workbook say", not lacking, lacking)
    check("the agent of the first settings has a power of attorney", any(
        "授权委托书" in text and FIRST_SETTINGS["代理人一身份证号"] in text
        for text in texts.values()), list(texts))
    whole = "".join(texts.values())
    check("the papers say that nobody has witnessed the records",
          "本行自行存证，未经第三方见证" in whole and "法院已共签" not in whole, list(texts))
    check("no paper names a core system", "核心系统" not in whole,
          [name for name, text in texts.items() if "核心系统" in text])
    evidence = next(text for name, text in texts.items() if "04_证据目录" in name)
    first_page, _, rest = evidence.partition("第1页，共")
    check("the five exhibits, the notes and the seal are listed on one page",
          "由原告事后" in first_page and rest.startswith("1页"), first_page)


def main():
    with tempfile.TemporaryDirectory() as name:
        place = Path(name)
        program = unpack_program(place) if sys.argv[1:] == ["package"] else PROGRAM
        write_papers(place)
        # The script lets the court's weeks pass by writing to this file.
        (place / "clock").write_text("+0")
        with Alone(place, program) as bank:
            bank.start({**os.environ, "LD_PRELOAD": WITH_FAKETIME, "FAKETIME_CACHE_DURATION": "1",
                        "FAKETIME_TIMESTAMP_FILE": str(place / "clock"),
                        "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0"})
            world = SimpleNamespace(environment={
                "BANK": f"http://127.0.0.1:{bank.port}", "FOLDER": name, "BORROWER": BORROWER,
                "ONE_TIME": json.dumps(bank.one_time), "PASSWORD": PASSWORD,
                "SETTINGS": json.dumps(FIRST_SETTINGS)})
            if check("the hour is played to its end", run_browser_test(world, "first_hour", []),
                     bank.log.read_text()[-3000:]):
                check_filing_papers(place / "立案材料.zip")
    check.finish()


if __name__ == "__main__":
    main()
