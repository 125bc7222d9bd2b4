#!/usr/bin/env python3
"""Loans from a sheet are judged as claimed, or settled. An officer enters each decision in a
browser and drafts the enforcement application. SHOTS keeps the applications. The people are
invented."""
import json
import os
import tempfile
from datetime import date
from pathlib import Path
from types import SimpleNamespace

from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium
from support.court.judgment_files import make_court_pdf
from support.loans.scripted_loan import PASSWORD
from support.suits import motions
from support.suits.imported_suits import BOOKS, ImportedSuits, book_row
from support.suits.settlements import pdf_text
from support.waiting import until
from support.year.simulation import set_simulated_date

from old_loans import NUMBERS

check = Checks()
FILED, TODAY = date(2026, 3, 19), date(2026, 9, 1)
DECIDED, RECEIVED = "2026-07-06", "2026-07-09"
RUNNING = {"止息日": "2029-09-10", "逾期本金": "103319.16"}
INSTALMENTS = (1, "8.5", "430153.80", "24529.35", "4557.99")
NOTES = {"instalments": [INSTALMENTS], "unserved": [INSTALMENTS], "twin": [INSTALMENTS],
         "notes": [(1, "8.5", "25610.40", "181.41", "1488.94"),
                   (2, "7.795", "188917.80", "1227.18", "10745.80"),
                   (3, "6.01", "510447.90", "2556.49", "12204.16")],
         "settled": [(1, "6", "80000.00", "3000.00", "1000.00")]}


class Case:
    def __init__(self, number, name):
        self.borrower, self.number = list(NUMBERS)[number], f"（2026）鲁9902民初{number + 1}号"
        self.rows = [book_row(f"XD-97{number}", self.borrower, *note,
                              **(RUNNING if note is INSTALMENTS else {})) for note in NOTES[name]]

    def sue(self, life):
        self.officer = life.officer
        self.loan = until(lambda: self.officer.ask(
            "loans/find", {"text": self.rows[0]["协议号"]})["loans"])[0]["id"]
        self.suit = life.draft(self.rows[0])
        life.reviewer.ask(f"suits/{self.suit}/review",
                          {"act": "approve", "version": 1, "confirm": True})
        self.enter("filed", FILED, "proof/1")
        self.enter("accepted", FILED, case_no=self.number)

    def enter(self, event, on, *scan, **more):
        self.officer.ask(f"suits/{self.suit}/days", {
            "act": "enter", "event": event, "on": str(on), "suit": self.suit, "reason": "法院告知",
            **more}, *scan)

    def owed(self):
        return self.officer.ask(f"loans/{self.loan}/records")["loan"]["owed"].get("total")

    def paper(self, title, *orders):
        return make_court_pdf(["云汀市青棠区人民法院", title, self.number,
                               f"被告：{self.borrower}。", *orders,
                               "审判员 钟衡", "二〇二六年七月六日", "书记员 林溪"])

    def judgment(self, sums):
        return self.paper(
            "民事判决书", "判决如下：",
            f"被告{self.borrower}于本判决生效之日起十日内偿还原告{sums}",
            f"（暂计至{BOOKS.year}年{BOOKS.month}月{BOOKS.day}日，",
            "此后的利息、罚息、复利按合同约定计算至实际清偿之日止）。",
            f"案件受理费8206元，由被告{self.borrower}负担。", "如不服本判决，可以上诉。")

    def application(self, name):
        [motion] = self.officer.ask(f"suits/{self.suit}/motions")["motions"]
        papers = [self.officer.ask(f"{motions.motion_api_path(motion)}/papers/{n}") for n in (1, 2)]
        for title, paper in zip(("application", "sheet"), papers, strict=True):
            if "SHOTS" in os.environ:
                Path(os.environ["SHOTS"], f"{name}-{title}.pdf").write_bytes(paper)
        return "".join("".join(map(pdf_text, papers)).split())


def check_wrong_days_store_nothing(case):
    route = f"suits/{case.suit}/judged"
    days = {"act": "dates", "paper": "民事判决书", "decided_on": DECIDED, "reason": "法院告知",
            "served_on.0": RECEIVED, "served_by.0": "邮寄"}
    for wrong, words in (({"decided_on": ""}, "“判决日”未填写"),
                         ({"decided_on": "2026-03-18"}, "早于法院收件日"),
                         ({"served_on.1": "2026-07-05", "served_by.1": "邮寄"}, "晚于所填的"),
                         ({"served_on.1": RECEIVED}, "送达方式"), ({"reason": ""}, "信息来源")):
        status, said = case.officer.send(route, days | wrong)
        check(f"{wrong} is refused, and no day is stored",
              status == 400 and words in json.dumps(said, ensure_ascii=False)
              and not case.officer.ask(route)["is_judged"], said)


def prepare(cases, folder):
    """Two cases have only a receipt, as the table of 登记进展 and older releases leave them."""
    first, notes, settled = cases["instalments"], cases["notes"], cases["settled"]
    first.enter("served", "2026-04-10", party=first.borrower, served_by="邮寄")
    cases["twin"].enter("served", DECIDED, party=cases["twin"].borrower, served_by="邮寄")
    owed = {name: case.owed() for name, case in cases.items()}
    (folder / "instalments.pdf").write_bytes(
        first.judgment("借款本金430153.80元、利息24529.35元、罚息4557.99元"))
    (folder / "settled.pdf").write_bytes(settled.paper(
        "民事调解书", "双方当事人自愿达成如下协议：",
        f"被告{settled.borrower}尚欠原告借款本金80000元、利息4000元，于2026年8月14日前一次性付清。"))
    notes.enter("decision_served", RECEIVED, "proof/1", ("判决书.pdf", notes.judgment(
        "借款本金724976.10元、利息3965.08元、罚息24438.90元")), party="本行", served_by="邮寄")
    cases["unserved"].enter("decision_served", RECEIVED, party="本行", served_by="邮寄")
    return owed


def main():
    set_simulated_date(FILED)
    cases = {name: Case(number, name) for number, name in enumerate(NOTES)}
    with Consortium() as chain, tempfile.TemporaryDirectory() as folder:
        life = ImportedSuits(chain, FILED)
        life.import_sheets({"不良清单": [row for case in cases.values() for row in case.rows]})
        for case in cases.values():
            case.sue(life)
        life.go_to(TODAY)
        by_contract = prepare(cases, Path(folder))
        check_wrong_days_store_nothing(cases["instalments"])
        world = SimpleNamespace(environment={
            "BANK": f"http://127.0.0.1:{life.world.port}", "FOLDER": folder, "PASSWORD": PASSWORD,
            "CASES": json.dumps({name: vars(case) | {"officer": None}
                                 for name, case in cases.items()})})
        if check("the decisions are entered", run_browser_test(world, "granted_claims", [])):
            for name in "instalments", "notes", "settled":
                text, total = cases[name].application(name), float(cases[name].owed())
                check(f"{name}: the application has the paper's date, and the debt",
                      "于2026年7月6日作出" in text and f"{total:,.2f}" in text, text)
            for name, like in ("instalments",) * 2, ("notes",) * 2, ("unserved", "twin"):
                owed = cases[name].officer.ask(f"suits/{cases[name].suit}/judged")["debt"]["owed"]
                check(f"{name}: the contract's calculation runs on as for {like}",
                      f"{float(owed['principal']) + float(owed['interest']):.2f}"
                      == by_contract[like], (owed, by_contract))
    check.finish()


if __name__ == "__main__":
    main()
