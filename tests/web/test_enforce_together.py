#!/usr/bin/env python3
"""Thirty imported cases get their applications for enforcement together, and three judgments are
entered one after another, in a browser that counts the inputs. All people are invented."""
import itertools
import tempfile
import zipfile
from pathlib import Path
from types import SimpleNamespace

from support.bank.case_commands import PASSWORDS
from support.bank.ledger_bank import JUDGED, PENDING, LedgerBank, case
from support.bank.staff_forms import progress_entry
from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium
from support.court.judgment_files import make_court_pdf
from support.suits.settlements import pdf_text
from support.waiting import settle

check = Checks()
DUE = JUDGED | {"裁判日": "2026-08-03", "生效日": "2026-08-24", "履行期限届满日": "2026-09-03"}
GIVEN_NAMES = ["望舒", "秋实", "映雪", "南星", "听澜"]
NAMES = ["".join(name) for name in itertools.product("岑温池路纪阮", GIVEN_NAMES)]
ORDINARY = [case(101 + n, DUE, 借款人=name, 本金=str(100_000 + n)) for n, name in enumerate(NAMES)]
UNUSUAL = [
    # One application covers both loans of a case.
    case(101, DUE, 合同编号="AJ-101B", 借款人=NAMES[0], 本金="50000"),
    case(141, DUE, 借款人="孔桂国", 保证人="何芳文"),
    case(142, DUE, 借款人="严英春", 法院=""),
    case(143, DUE, 借款人="常远山", 法院="云汀市白榆区人民法院")]
AWAITING = [case(151 + n, PENDING, 借款人=name, 年利率=rate)
            for n, (name, rate) in enumerate([("许秀玉", "9"), ("沈立", "9"), ("邵文海", "")])]


def receive_judgments(bank, suits):
    for suit in suits:
        bank.officer.must_send(f"suits/{suit}/days", progress_entry({
            "event": "decided", "on": "2026-12-21", "suit": suit,
            "reason": "法院电话告知"}))
    settle()


def check_archive(path):
    with zipfile.ZipFile(path) as archive:
        folders = {name.split("/")[0] for name in archive.namelist()}
        texts = {name.split("/")[0].split("_")[1]: pdf_text(archive.read(name))
                 for name in archive.namelist() if name.endswith("01_强制执行申请书.pdf")}
    check("the archive has a folder for each approved case",
          len(folders) == len(texts) and set(texts) == {*NAMES, "常远山"}, folders)
    check("each folder has its own debtor's application", all(
        name in texts[name] and f"{100_000 + n:,}.00元" in "".join(texts[name].split())
        for n, name in enumerate(NAMES)), texts[NAMES[0]])


def check_applications(bank, suits):
    states = [[one["state"] for one in bank.officer.must_send(f"suits/{suit}/motions")["motions"]]
              for suit in suits]
    check("each case has one application, and those for one court are handed in",
          sorted(states) == [[], [], ["approved"]] + [["counter"]] * (len(NAMES) + 1), states)


def check_judgments(bank, suits):
    """Nine percent of 100,000.00 are 25.00 a day, from the 1st of November."""
    totals = [bank.listed(suit)["owed"]["total"] for suit in suits]
    check("the ledger's rate runs on under both choices, and no rate is guessed",
          totals == ["104475.00", "104475.00", "103000.00"], totals)


def main():
    with Consortium() as chain, tempfile.TemporaryDirectory() as folder:
        bank = LedgerBank(chain)
        suits = bank.import_cases(*ORDINARY, *UNUSUAL, *AWAITING)
        due, awaiting = suits[:-len(AWAITING)], suits[-len(AWAITING):]
        receive_judgments(bank, awaiting)
        Path(folder, "收件凭证.pdf").write_bytes(make_court_pdf(["收件凭证"]))
        world = SimpleNamespace(environment={
            "BANK": f"http://127.0.0.1:{bank.port}", "FOLDER": folder, "OFFICER": PASSWORDS["yu"],
            "REVIEWER": PASSWORDS["feng"], "AWAITING": awaiting[0]})
        if check("the steps are taken", run_browser_test(world, "enforce_together", [])):
            check_archive(Path(folder, "执行材料.zip"))
            check_applications(bank, due)
            check_judgments(bank, awaiting)
    check.finish()


if __name__ == "__main__":
    main()
