#!/usr/bin/env python3
"""Follows the suit of support/suits/mortgage_suit.py from its filing to the enforcement
application. The judge words the order on the flat himself, and A's judgment is published."""
import re
from datetime import date, timedelta
from types import SimpleNamespace

from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium
from support.court.docket_form import enter_step
from support.loans.scripted_loan import PASSWORD
from support.suits import motions
from support.suits.mortgage_suit import FILED, FLAT, A, B, MortgageSuit
from support.suits.settlements import pdf_text
from support.waiting import until
from support.year.simulation import set_simulated_date

check = Checks()
SERVED, APPLIED = date(2026, 6, 5), date(2026, 8, 5)
OWN_WORDS = "被告不履行上述债务的，原告有权以其抵押的那套住房变价所得先行受偿"


def reword(draft):
    front, lead, orders = draft.partition("判决如下")
    orders, n = re.subn(r"(?m)^(.、).*优先受偿.*?([；。])$", rf"\1{OWN_WORDS}\2", orders)
    assert n == 1, orders
    return front + lead + orders


def check_form(life, form):
    [field] = [one for one in form.fields if one["key"] == "priority.1"]
    check("the unread priority is empty and required",
          "known" not in field and not field["optional"], field)
    status, said = form.send()
    check("the judge cannot leave the flat out", status == 400 and FLAT in str(said), said)


def check_published_parties(life):
    page = life.clerk.ask(life.case)
    listed = life.judge.ask(f"{life.case}/sitting")["judgment"]["parties"]
    check("only A's complaint was published", all(
        [one["label"] for one in parties if one.get("was_published")] == [A]
        for parties in (page["parties"], listed)), (page["parties"], listed))


def browse(life):
    environment = {"COURT": f"http://127.0.0.1:{life.court_port}", "PASSWORD": PASSWORD,
                   "CASE": life.case, "TODAY": str(SERVED), "A": A, "B": B}
    assert run_browser_test(SimpleNamespace(environment=environment), "mortgage_rights", [])
    for one in life.people:
        one.sign_in()


def apply(life, **answers):
    """Returns the application's text and the reviewer's warnings, and drops the draft."""
    officer = life.bank_staff()[0]
    motion = motions.draft(officer, life.suit, "enforcement", **answers)
    text = pdf_text(life.officer.ask(f"{motions.motion_api_path(motion)}/papers/1"))
    motions.act(officer, motion, "drop", reason="重新起草")
    return "".join(text.split()), "".join(motion["notices"])


def questions(life):
    [offer] = [one for one in life.officer.ask(f"suits/{life.suit}/motions")["offers"]
               if one["kind"] == "enforcement"]
    return [one for one in offer["act"]["fields"] if FLAT in one["label"]]


def check_application(life):
    decision = life.judge.ask(life.case)["decision"]
    check("the appeal period begins when the publication has ended",
          decision["force_on"] == "2026-07-21", decision)
    enter_step(life.judge, life.case, {"code": "effective"})
    debt = until(lambda: life.debt(life.suit), lambda debt: "enforce_from" in debt)
    check("and delay interest runs for days, not for weeks",
          300 < float(debt["owed"]["delay"]) < 500, debt)
    text, notices = apply(life)
    check("the application claims the flat without a question",
          f"优先受偿的担保物为{FLAT}" in text and FLAT not in notices and not questions(life), text)


def main():
    set_simulated_date(FILED - timedelta(1))
    with Consortium() as chain:
        life = MortgageSuit(chain)
        life.serve_complaint()
        check_form(life, life.enter_judgment(reword(life.hear())))
        life.go_to(SERVED)
        check_published_parties(life)
        browse(life)
        life.adopt_at_bank()
        life.go_to(APPLIED)
        check_application(life)
    check.finish()


if __name__ == "__main__":
    main()
