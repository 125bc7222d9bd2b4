#!/usr/bin/env python3
"""Ten secured cases go from their preservation to the proceeds of an auction, in a browser that
counts the inputs. The suits and their judgments are entered without it. All people are invented."""
import json
import tempfile
import zipfile
from datetime import date
from pathlib import Path
from types import SimpleNamespace

from support.bank.case_commands import PASSWORDS
from support.bank.monthly_bank import BORROWER
from support.bank.reconciling_bank import TODAY
from support.bank.secured_bank import DUE, SecuredBank, flat, number
from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium
from support.court.judgment_files import make_court_pdf
from support.documents import court_notices as notices
from support.suits.settlements import pdf_text
from support.waiting import settle
from support.year.simulation import set_simulated_date

check = Checks()
CONTRACTS = [f"HT-{n}" for n in range(11, 21)]
CASES = [{"number": number(one), "flat": flat(one), "proceeds": str(80_000 + n * 1000)}
         for n, one in enumerate(CONTRACTS)]
AFTER_AUCTIONS = date(2027, 3, 10)


def write_papers(folder):
    (folder / "保全").mkdir()
    for n, one in enumerate(CASES):
        ruling = notices.freeze_ruling(one["number"], [BORROWER])
        (folder / f"保全/保全{n + 1}.pdf").write_bytes(ruling)
    (folder / "收件凭证.pdf").write_bytes(make_court_pdf(["收件凭证"]))


def browse(bank, folder, stage):
    settle()
    world = SimpleNamespace(environment={
        "BANK": f"http://127.0.0.1:{bank.port}", "FOLDER": str(folder), "STAGE": stage,
        "OFFICER": PASSWORDS["yu"], "REVIEWER": PASSWORDS["feng"], "CASES": json.dumps(CASES)})
    assert run_browser_test(world, "ten_auctions", []), stage


def check_applications(path):
    with zipfile.ZipFile(path) as archive:
        texts = ["".join(pdf_text(archive.read(name)).split())
                 for name in archive.namelist() if name.endswith("01_强制执行申请书.pdf")]
    rights = "（合同约定的抵押物，已查封，期限至2029年11月3日）"
    lines = [f"财产线索：{BORROWER}：{one['flat']}{rights}收款账户" for one in CASES]
    check("each application names its own flat once, as mortgaged and sealed",
          [sum(line in text for text in texts) for line in lines] == [1] * len(CASES), texts)


def check_proceeds(bank):
    settle()
    found = {row["thing"]["name"]: (row["thing"]["auction"]["step"], row["thing"].get("cash"))
             for row in bank.officer.must_send("property")["rows"]}
    check("each flat is sold, and has brought its own proceeds",
          found == {one["flat"]: ("已成交", f"{one['proceeds']}.00") for one in CASES}, found)


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain, tempfile.TemporaryDirectory() as place:
        bank, folder = SecuredBank(chain), Path(place)
        write_papers(folder)
        bank.import_loans(CONTRACTS)
        suits = [bank.sue(one) for one in CONTRACTS]
        browse(bank, folder, "preserve")
        bank.go_to(DUE)
        for contract, suit in zip(CONTRACTS, suits, strict=True):
            bank.win(contract, suit)
        browse(bank, folder, "apply")
        check_applications(folder / "执行材料.zip")
        bank.go_to(AFTER_AUCTIONS)
        browse(bank, folder, "sell")
        check_proceeds(bank)
    check.finish()


if __name__ == "__main__":
    main()
