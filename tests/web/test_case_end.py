#!/usr/bin/env python3
"""Ten imported cases go through 登记进展 from their freezes to a resumed enforcement, and a
reviewer confirms judgments in one sitting, in a browser that counts the inputs. All people are
invented."""
import json
import tempfile
from collections import Counter
from pathlib import Path
from types import SimpleNamespace

from support.bank.case_commands import PASSWORDS
from support.bank.ledger_bank import ENFORCED, JUDGED, PENDING, LedgerBank, case
from support.bank.staff_forms import progress_entry
from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium
from support.documents import court_notices as notices
from support.suits.doubted_judgments import enter_doubted_judgment
from support.waiting import settle

check = Checks()
NAMES = [family + given for family in "岑温池路纪" for given in ("望舒", "秋实")]
TEN = [case(101 + n, ENFORCED, 借款人=name, 执行案号=f"(2025)鲁9902执{51 + n}号")
       for n, name in enumerate(NAMES)]
HEARD = [case(121 + n, PENDING, 借款人=name) for n, name in enumerate(["许秀玉", "沈立"])]
DOUBTED = [case(131 + n, JUDGED, 借款人=name)
           for n, name in enumerate(["孔桂国", "严英春", "常远山", "邵文海"])]


def write_papers(place):
    def write(folder, papers):
        (place / folder).mkdir()
        for n, paper in enumerate(papers):
            (place / folder / f"{folder}{n + 1}.pdf").write_bytes(paper)

    write("保全", (notices.freeze_ruling(f"（2026）鲁9902执保{n + 1}号", [name])
                   for n, name in enumerate(NAMES)))
    write("续行", (notices.freeze_ruling(row["执行案号"] + "之一", [row["借款人"]]) for row in TEN))
    write("终本", (notices.notice("执行裁定书", row["执行案号"] + "之二", "终结本次执行程序。")
                   for row in TEN))
    write("恢复", [notices.notice("恢复执行通知书", TEN[0]["执行案号"], "本院决定恢复执行。")])


def check_entries(bank, suits):
    pages = [bank.officer.must_send(f"suits/{suit}/days") for suit in suits]
    counted = [Counter(one["title"] for one in page["entered"] if one["state"] == "counts")
               for page in pages]
    titles = ("查封、冻结或者续行", "执行措施", "执行结束", "已申请执行")
    check("each case has its own entries",
          [[one[title] for title in titles] for one in counted]
          == [[3, 2, 1, 2]] + [[2, 1, 1, 1]] * 9, counted)
    ends = [sorted(row["latest"] for row in page["rows"] if row["code"] == "renew")
            for page in pages]
    check("each account is renewed, and the house keeps its own end",
          ends == [["2027-12-27", "2029-01-19"]] + [["2027-12-27"]] * 9, ends)
    stages = [bank.listed(suit)["progress"]["code"] for suit in suits]
    check("one enforcement is resumed", stages == ["enforcing"] + ["suspended"] * 9, stages)


def main():
    with Consortium() as chain, tempfile.TemporaryDirectory() as folder:
        bank = LedgerBank(chain)
        suits = bank.import_cases(*TEN, *HEARD, *DOUBTED)
        for suit in suits[10:12]:
            bank.officer.must_send(f"suits/{suit}/days", progress_entry({
                "event": "hearing", "suit": suit, "on": "2026-12-21", "until": "2027-02-03",
                "time": "09:00"}))
        for suit, row in zip(suits[12:], DOUBTED, strict=True):
            enter_doubted_judgment(bank.reviewer if row is DOUBTED[-1] else bank.officer, suit, row)
        settle()
        write_papers(Path(folder))
        world = SimpleNamespace(environment={
            "BANK": f"http://127.0.0.1:{bank.port}", "FOLDER": folder, "OFFICER": PASSWORDS["yu"],
            "REVIEWER": PASSWORDS["feng"], "CASES": json.dumps(TEN)})
        if check("the steps are taken", run_browser_test(world, "case_end", [])):
            check_entries(bank, suits[:10])
            waiting = ["review" in bank.officer.must_send(f"suits/{suit}/judged")
                       for suit in suits[12:]]
            check("only the reviewer's own judgment still waits",
                  waiting == [False, False, False, True], waiting)
    check.finish()


if __name__ == "__main__":
    main()
