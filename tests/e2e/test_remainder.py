#!/usr/bin/env python3
"""Of 400,000.00 a court awards the 80,000.00 that are due. They are paid, the rest falls overdue,
and a second suit claims it. All people are invented."""
from datetime import date
from decimal import Decimal

from support.bank.staff_forms import posted_letter
from support.consortium import Checks, Consortium
from support.suits.lived_suit import InstalmentLoan, Life
from support.waiting import settle
from support.year.simulation import set_simulated_date


check = Checks()
TERM, REPAYMENT, SUM = "topic-3", "topic-5", "topic-6"


def judge_and_pay_first_suit(life):
    suit = life.sue()
    life.register(suit, date(2026, 4, 27))
    life.go_to(date(2026, 4, 27))
    life.judge.ask(f"cases/ccb.sd/{suit}/findings", {
        "act": "save", "issue": TERM, "result": "not_proved", "text": "提前到期通知未送达。"})
    life.decide(suit)
    given = life.debt(suit)["given"]
    check("the findings reach the bank",
          (given["principal"], given.get("not_due")) == ("80000.00", "320000.00"), given)
    shown = life.judge.ask(f"cases/ccb.sd/{suit}")["operative"]["confirmed"]
    check("the judge sees what he has left open", shown.get("not_due") == "320000.00", shown)
    life.go_to(date(2026, 5, 18))
    check("the loan owes both parts", life.at_bank()["owed"]["principal"] == "400000.00",
          life.at_bank())
    life.loan.pay(life.today, int(Decimal(life.debt(suit)["owed"]["total"]) * 100))
    life.submit()
    loan, phone = life.at_bank(), life.on_phone()
    check("the suit is settled, and the loan is overdue", life.debt(suit)["is_paid"]
          and loan["left"] == loan["owed"]["principal"] == "320000.00" and loan["tone"] == "bad",
          loan)
    check("the phone says so too", phone["left"] == "320000.00" and phone["overdue_days"] > 0
          and phone["pay_ground"] != "settled" and "judged" not in phone, phone)
    rights = {row["code"] for row in life.officer.ask(f"suits/{life.handle}/days")["rows"]}
    check("the rest has its deadlines and a task", {"limitation", "guarantee", "call"} <= rights
          and "enforce" not in rights and "remainder" in life.tasks(), rights)
    return suit


def accelerate_again(life):
    draft = life.officer.ask(f"suits/{life.handle}/draft", {"decisions": {}})
    check("the rejected notice supports no new suit", draft["outcome"] == "stopped", draft)
    written = life.officer.ask("notices/write", {"loans": [life.handle], "kind": "call"})
    number = written["letters"][0]["number"]
    letter = life.officer.ask(f"notices/{number}")
    life.officer.ask(f"notices/{number}/events", posted_letter(life.today))
    check("a new notice demands the rest", "320,000.00" in str(letter), letter)
    life.officer.ask(f"notices/{number}/events", {"act": "arrived", "on": str(life.today)},
                     "receipt/1")
    settle()


def sue_for_the_rest(life, first):
    life.go_to(date(2026, 5, 25))
    suit = life.sue()
    page = life.officer.ask(f"suits/{suit}")
    check("the reviewer is told to attach the first judgment", "earlier_judgment" in str(page))
    claim = page["suit"]
    # Interest from 21 March is 1,198.67 + 913.50, penalty interest 195.75 + 406.00, and compound
    # interest 6.59.
    check("a new suit claims the rest alone", suit != first and "remainder" not in life.tasks()
          and claim["result"]["principal"] == "320000.00"
          and claim["result"]["total"] == life.at_bank()["owed"]["total"] == "322720.51",
          claim["result"])
    page = life.clerk.ask(f"filings/ccb.sd/{suit}")
    rows = {row["what"]: row["result"] for row in page["checks"]}
    check("the court gets the same sums, and is asked to read the first judgment",
          rows["本金"] == "matches" and rows["前案判决"] != "matches"
          and "differs" not in rows.values(), page["checks"])
    life.register(suit, date(2026, 6, 29))
    life.go_to(date(2026, 6, 29))
    for issue in (REPAYMENT, SUM):
        life.judge.ask(f"cases/ccb.sd/{suit}/findings", {
            "act": "save", "issue": issue, "result": "proved", "text": "与前案判决书核对相符。"})
    life.decide(suit)
    debt = life.debt(suit)
    check("the second judgment awards it, and nothing counts twice",
          debt["given"]["total"] == claim["result"]["total"] and debt["recovered"] == "0.00"
          and life.at_bank()["owed"]["total"] == debt["owed"]["total"]
          and life.debt(first)["is_paid"], debt)


def main():
    set_simulated_date(date(2026, 3, 24))
    with Consortium() as chain:
        life = Life(chain, InstalmentLoan())
        first = judge_and_pay_first_suit(life)
        accelerate_again(life)
        sue_for_the_rest(life, first)
    check.finish()


if __name__ == "__main__":
    main()
