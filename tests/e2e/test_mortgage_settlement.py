#!/usr/bin/env python3
"""The suit of support/suits/mortgage_suit.py ends in a settlement that is silent on the flat."""
from datetime import timedelta

from support.consortium import Checks, Consortium
from support.court.docket_form import enter_step
from support.court.judgment_pdfs import text_to_pdf
from support.suits.mortgage_suit import FILED, FLAT, HEARD, B, MortgageSuit
from support.suits.motions import act, draft, motion_api_path
from support.suits.operative_forms import OfficerForm
from support.suits.settlements import pdf_text
from support.waiting import until
from support.year.simulation import set_simulated_date

check = Checks()


def settle(life):
    def offers():
        return [one for stage in life.officer.ask(route)["stages"] for one in stage["acts"]
                if one["key"] == "settlement"]

    route = f"suits/{life.suit}/judged"
    life.go_to(HEARD)
    enter_step(life.judge, life.case,
               {"code": "decision", "result": "mediation", "text": "分期归还"},
               ("调解书.pdf", text_to_pdf("民事调解书")))
    enter_step(life.judge, life.case, {"code": "effective", "on": str(HEARD), "text": "签收"})
    life.submit()
    until(offers)
    form = OfficerForm(life.officer, life.suit, "settlement")
    answers = {
        "principal": "400000", "interest": "0", "penalty": "0",
        "compound": "0", "costs": "0", "fee": "0", "runs": "不再计息", "delay": "照计",
        "on_default": "只能执行到期的各期", "instalments": f"{HEARD + timedelta(1)} 400000",
        "priority.1": "未写明"}
    said = form.send(answers)
    check("the proposed words do not grant what the settlement does not say",
          "未写明的优先受偿权" in str(said), said)
    form.submit(answers | {"other": ""})


def check_application(life):
    officer = life.bank_staff()[0]
    [offer] = [one for one in life.officer.ask(f"suits/{life.suit}/motions")["offers"]
               if one["kind"] == "enforcement"]
    [question] = [one for one in offer["act"]["fields"] if FLAT in one["label"]]
    check("the officer is asked", not question["optional"] and "known" not in question, question)
    status, said = life.officer.send(f"suits/{life.suit}/motions",
                                     {"act": "draft", "kind": "enforcement"})
    check("no application is drafted without an answer about the flat",
          status == 400 and "优先受偿权" in said["detail"], said)
    for answer, is_claimed, warning in (("未写明", False, "申请书未列入"),
                                        ("不予支持", False, "确认文书不予支持"),
                                        ("支持", True, "申请书已列入")):
        motion = draft(officer, life.suit, "enforcement", **{question["key"]: answer})
        text = "".join(pdf_text(life.officer.ask(f"{motion_api_path(motion)}/papers/1")).split())
        act(officer, motion, "drop", reason="重新起草")
        check(f"the application and its reviewer follow the answer “{answer}”",
              "400,000.00" in text and ("优先受偿" in text) == (f"担保物为{FLAT}" in text)
              == is_claimed and warning in "".join(motion["notices"]), (text, motion))


def main():
    set_simulated_date(FILED - timedelta(1))
    with Consortium() as chain:
        life = MortgageSuit(chain)
        phone = life.open_phone(B)
        life.serve_complaint()
        settle(life)
        page = until(lambda: phone.ask(f"suits/{life.suit}"),
                     lambda page: page["standing"]["has_decision"])
        check("the phone calls the priority neither granted nor refused",
              page.get("collateral") == {"things": [FLAT], "is_granted": False}, page)
        life.go_to(HEARD + timedelta(7))
        check_application(life)
    check.finish()


if __name__ == "__main__":
    main()
