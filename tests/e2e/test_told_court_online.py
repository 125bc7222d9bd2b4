#!/usr/bin/env python3
"""A core system reports a payment and a reversal after the application for enforcement, and a
joined court receives the statements. All people are invented."""
from datetime import date
from types import SimpleNamespace

from support.consortium import Checks, Consortium
from support.court.docket_form import enter_step
from support.evidence_client import Api
from support.suits import motions
from support.suits.lived_suit import InstalmentLoan, Life
from support.suits.statements import KIND, paper, question, task
from support.waiting import settle
from support.year.simulation import set_simulated_date

check = Checks()
HEARD, APPLIED, LATER = date(2026, 5, 12), date(2026, 7, 13), date(2026, 8, 11)


def push(life, event, on, yuan, **more):
    contract = life.loan.loan.number
    status, _, answer = Api(life.chain).post({
        "event_number": event, "source": "demo", "kind": "loan.repayment", "matter": contract,
        "fields": {"contract_no": contract, "note_no": life.loan.note_number, "occurred_on": on,
                   "principal": yuan, "interest": "0.00", "penalty": "0.00",
                   **(more or {"transaction_no": event})}})
    assert status < 300, answer
    life.submit()


class Enforcement:
    def __init__(self, chain):
        life = self.life = Life(chain, InstalmentLoan())
        self.officer, self.reviewer = (SimpleNamespace(must_send=one.ask)
                                       for one in (life.officer, life.reviewer))
        self.suit = life.sue()
        self.case = f"cases/ccb.sd/{self.suit}"
        life.register(self.suit, HEARD)
        life.go_to(HEARD)
        life.decide(self.suit)
        life.go_to(APPLIED)
        enter_step(life.judge, self.case, {"code": "effective"})
        push(life, "HK-1", "2026-07-01", "9000.00")
        self.register(self.file("enforcement"))

    def file(self, kind):
        motion = motions.file(self.officer, self.reviewer, self.suit, kind)
        settle()
        return motion

    def request(self, staff, motion):
        return next(one for one in staff.ask(self.case)["requests"]
                    if one["reference"] == motion["reference"])

    def act(self, staff, motion, name, *paper):
        body = {"act": name, "version": self.request(staff, motion)["version"]}
        return staff.send(f"filings/ccb.sd/{motion['reference']}/acts", body, *paper)

    def register(self, motion):
        status, said = self.act(self.life.clerk, motion, "register")
        assert status == 200, said
        settle()

    def court_tasks(self, staff):
        return str([row for row in staff.ask("cases")["decide"]["rows"]
                    if row["reference"] == self.suit])

    def owed(self):
        return self.life.debt(self.suit)["owed"]["total"]


def check_late_payment(x):
    check("the application has told the court all", not task(x.officer, x.suit))
    x.life.go_to(LATER)
    push(x.life, "HK-2", "2026-07-10", "15000.00")
    check("a payment from before the application that comes late raises the task",
          "还款 15,000.00 元" in task(x.officer, x.suit).get("says", ""))
    motion = x.file(KIND)
    text = paper(x.officer, motion)
    check("the statement names that payment alone, and today's debt",
          "2026年7月10日收到15,000.00元" in text and "9,000.00" not in text
          and f"本案尚欠{float(x.owed()):,.2f}元" in text, text)
    check("the court's receipt ends the task", not task(x.officer, x.suit))
    check("its clerk and its judge each get one",
          "履行情况说明" in x.court_tasks(x.life.clerk)
          and "欠款有变动" in x.court_tasks(x.life.judge),
          (x.court_tasks(x.life.clerk), x.court_tasks(x.life.judge)))
    for staff in (x.life.clerk, x.life.judge):
        shown = x.request(staff, motion)
        check("each reads the sum and both papers, and can only register them",
              (shown["kind_label"], shown["amount"], shown["acts"], len(shown["papers"]))
              == ("履行情况说明", x.owed(), ["register"], 2), shown)
    status, said = x.act(x.life.judge, motion, "refuse")
    check("no ruling refuses it", status == 409 and "无需裁定" in str(said), said)
    x.register(motion)
    check("its registration ends both tasks",
          "履行情况说明" not in x.court_tasks(x.life.clerk)
          and "欠款有变动" not in x.court_tasks(x.life.judge)
          and not task(x.officer, x.suit))
    asks = x.officer.must_send(f"suits/{x.suit}/days")["asks"]
    check("the bank understands the court's entries", not asks, asks)


def check_reversal(x):
    push(x.life, "CZ-1", str(LATER), "9000.00", reverses="HK-1")
    check("the reversal of a payment that the court knows raises the task",
          "冲正 9,000.00 元" in question(x.officer, x.suit) and task(x.officer, x.suit))
    text = paper(x.officer, x.file(KIND))
    check("and is stated", "不再扣除：2026年7月1日的9,000.00元" in text
          and not task(x.officer, x.suit), text)


def check_full_payment(x):
    push(x.life, "HK-3", str(LATER), "500.00")
    push(x.life, "HK-4", str(LATER), x.owed())
    check("the core system's word that pays the debt needs no review",
          "欠款已结清" in task(x.officer, x.suit).get("says", ""))
    motion = x.file(KIND)
    check("the court reads that nothing is owed",
          "已全部清偿" in paper(x.officer, motion) and not task(x.officer, x.suit)
          and x.request(x.life.judge, motion)["amount"] == "0.00")
    push(x.life, "CZ-3", str(LATER), "500.00", reverses="HK-3")
    check("so even a small reversal must be told",
          "现仍有欠款" in task(x.officer, x.suit).get("says", ""))


def main():
    set_simulated_date(date(2026, 3, 25))
    with Consortium() as chain:
        x = Enforcement(chain)
        check_late_payment(x)
        check_reversal(x)
        check_full_payment(x)
    check.finish()


if __name__ == "__main__":
    main()
