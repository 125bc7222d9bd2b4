#!/usr/bin/env python3
"""A plan's state follows from the days on which money was paid, whenever its records arrive. Each
loan stands at 100,625.98 on 12 January 2026, and gets a plan of three instalments on that day."""
from decimal import Decimal

from support.bank.staff_forms import posted_letter
from support.consortium import Checks, Consortium
from support.loans.claim_examples import BankWithoutLoans, push_example_loans
from support.loans.guaranteed_loan import LAST_PART, PART, push_guaranteed_loan
from support.suits.defendant_phone_checks import DefendantPhone
from support.waiting import until
from support.year.simulation import set_simulated_date

PRINCIPAL_LEFT = "484.02"  # because the books take later interest from the last instalment
REASON = "保证期间将于 6 月届满"


class Plan:
    def __init__(self, desk, n, first_day="2026-01-20"):
        self.desk, self.loan = desk, push_guaranteed_loan(desk.chain.api_port, n)
        self.phone = DefendantPhone(desk, desk.port, self.loan.who)
        self.id = until(lambda: self.phone.ask("home")["loans"])[0]["id"]
        self.agree(parts="3", **{"from": first_day})

    def post(self, path, body, user="yu"):
        status, said = self.desk.pages[user].ask("POST", path, body)
        assert status == 200, said
        return said

    def agree(self, **terms):
        path, number = f"settlements/{self.id}/events", self.terms()["number"]
        self.post(path, {"act": "propose", "number": number, **terms})
        self.counts = self.desk.pages["feng"].ask("GET", "today")[1]["counts"]
        self.post(path, {"act": "agree", "number": number + 1}, "feng")
        self.phone.sign_in()
        assert self.phone.call("POST", path, {"act": "agree", "number": number + 1})[0] == 200

    def panel(self):
        return self.desk.get_page(f"settlements/{self.id}")

    def terms(self):
        return self.panel()["terms"]

    def pay(self, day, amount=PART, interest="0.00", **more):
        self.loan.add("loan.repayment", {
            "note_no": "JJ-1", "principal": amount, "interest": interest, "penalty": "0.00",
            "transaction_no": f"{self.loan.no}-{day}", "occurred_at": f"{day} 09:00:00", **more})
        push_example_loans(self.desk.chain.api_port, [self.loan])

    def pay_last(self, day, **more):
        self.pay(day, "32432.00", "310.00", penalty="800.00", **more)

    def duty(self, code):
        rows = self.desk.get_page("today?duties=all&open=all")["duties"]
        return next((duty for row in rows for duty in row.get("loans", [row])
                     if duty.get("loan") == self.id and duty["code"] == f"settlement_{code}"), None)

    def write(self, kind, **reason):
        return self.post("notices/write", {"loans": [self.id], "kind": kind, **reason})


def begin_day(desk, day):
    desk.chain.stop_all()
    set_simulated_date(day)
    desk.chain.start_all()
    desk.sign_in_staff()


def check_running(check, plan):
    check("the reviewer's menu has counted the offer", plan.counts["decisions"] == 1, plan.counts)
    check("the plan has the debt's instalments",
          [one["amount"] for one in plan.terms()["agreed"]["plan"]["instalments"]]
          == [PART, PART, LAST_PART], plan.terms())
    check("nobody gets a letter without a reason",
          all(plan.write(kind)["skipped"][0]["needs_reason"] for kind in ("demand", "guarantor")))
    rows = plan.desk.get_page(f"suits/{plan.id}/days")["rows"]
    check("the guarantee period tells the way out",
          any(row["code"] == "guarantee" and "说明理由" in row["todo"] for row in rows), rows)
    [letter] = plan.write("guarantor", reason=REASON)["letters"]
    check("the letter keeps its reason",
          plan.desk.get_page(f"notices/{letter['number']}")["reason"] == REASON)


def check_late_report(check, desk, reported, replaced):
    begin_day(desk, "2026-01-21")
    until(lambda: reported.duty("broken") and replaced.duty("broken"))
    suit = desk.ask("yu", "draft", reported.loan.no)[1]["drafts"][0]["reference"]
    [letter] = reported.write("demand")["letters"]
    reported.post(f"notices/{letter['number']}/events", posted_letter("2026-01-21"))
    replaced.agree(parts="2", **{"from": "2026-02-10"})
    begin_day(desk, "2026-01-22")
    reported.pay("2026-01-20")
    replaced.pay("2026-01-20")
    check("a payment that is reported late breaks no plan", reported.terms()["state"] == "agreed")
    refusal = desk.ask("feng", "approve", suit, "--confirm")
    check("the draft is outdated", refusal[0] != 0 and "和解方案履行中" in str(refusal), refusal)
    until(lambda: reported.duty("unbroken"))
    check("the letter that went out raises a task, and the breach has none",
          not reported.duty("broken"))
    check("a new plan counts the payment that its offer did not know",
          replaced.terms()["agreed"]["paid"] == PART, replaced.terms())


def check_kept(check, desk, plan):
    duty = until(lambda: plan.duty("kept"))
    owed = desk.get_page(f"loans/{plan.id}/records")["loan"]["owed"]
    check("nothing is owed under a kept plan", owed["total"] == "0.00"
          and plan.id not in [row["id"] for row in desk.get_page("suits")["loans"]], owed)
    check("it gets no letter", not plan.write("demand")["letters"])
    until(lambda: plan.duty("kept")["amount"] == plan.panel()["remainder"])
    interest = Decimal(plan.panel()["remainder"]) - Decimal(PRINCIPAL_LEFT)
    plan.pay("2026-04-20", PRINCIPAL_LEFT, penalty=str(interest), channel="减免")
    until(lambda: not plan.duty("kept"))
    check("the task names the remainder until it is waived", plan.terms()["state"] == "kept", duty)


def main():
    check = Checks()
    set_simulated_date("2026-01-12")
    with Consortium() as chain:
        desk = BankWithoutLoans(chain)
        reported, late, kept, bounced, early, replaced = (Plan(desk, n) for n in range(6))
        holiday = Plan(desk, 6, "2026-01-21")
        check_running(check, kept)
        begin_day(desk, "2026-01-20")
        for plan in kept, bounced, early, holiday:
            plan.pay("2026-01-20")
        check_late_report(check, desk, reported, replaced)
        late.pay("2026-01-22")
        begin_day(desk, "2026-02-24")
        check("an instalment on a public holiday waits for the next working day",
              holiday.terms()["state"] == "agreed")
        for plan in late, kept, bounced, early, holiday:
            plan.pay("2026-02-24")
        begin_day(desk, "2026-03-12")
        early.pay_last("2026-03-10")
        until(lambda: early.duty("kept"))
        early.pay_last("2026-03-12", reverses=f"{early.loan.no}-2026-03-10")
        duty = until(lambda: early.duty("instalment"))
        check("a reversal before the day leaves the plan running",
              (duty["on"], duty["amount"]) == ("2026-03-20", LAST_PART) and not early.duty("kept")
              and holiday.terms()["state"] == "agreed", duty)
        begin_day(desk, "2026-03-23")
        for plan in late, kept, bounced:
            plan.pay_last("2026-03-20")
        until(lambda: bounced.duty("kept"))
        bounced.pay_last("2026-03-23", reverses=f"{bounced.loan.no}-2026-03-20")
        until(lambda: bounced.duty("broken"))
        terms = bounced.terms()
        check("a reversal after the day breaks it",
              (terms["state"], terms["agreed"]["paid"]) == ("broken", "67083.98"), terms)
        bounced.agree(parts="2", **{"from": "2026-05-06"})
        begin_day(desk, "2026-04-20")
        check("a late payment breaks a plan for good", late.terms()["state"] == "broken"
              and late.panel()["story"][0]["what"] == "未按期履行方案 1", late.panel())
        check_kept(check, desk, kept)
    check.finish()


if __name__ == "__main__":
    main()
