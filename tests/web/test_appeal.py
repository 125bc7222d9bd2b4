#!/usr/bin/env python3
"""A suit that the bank has filed goes up to the appeal court in Chromium. All people are invented.
"""
from types import SimpleNamespace

from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium
from support.court.judgment_pdfs import text_to_pdf
from support.loans.scripted_loan import PASSWORD
from support.suits.served_suit import ServedSuit

check = Checks()


def main():
    with Consortium() as chain:
        s = ServedSuit(chain)
        s.report_backdated_judgment(20)
        borrower = s.defendant_details(s.other)
        s.sign_in_party(s.other, borrower["number"]).submit("appeal", relief="减少利息",
                                                            text="我住院了")
        code = s.clerk.ask(f"{s.case}/defendants/{s.him}", {"act": "hand_out"})["code"]
        remand = chain.folder / "民事裁定书.pdf"
        remand.write_bytes(text_to_pdf(
            f"民事裁定书\n（2027）鲁99民终8号\n上诉人：{s.name}。\n裁定如下：\n"
            f"一、撤销{s.number}民事判决；\n二、本案发回青棠区人民法院重审。"))
        environment = {"REMAND": str(remand),
                       "COURT": f"http://127.0.0.1:{s.port}", "PARTY": s.page.url,
                       "PASSWORD": PASSWORD, "CLERK": s.clerk.name, "JUDGE": s.judge.name,
                       "ABOVE": s.add_court_staff("judge", "鲁99").name,
                       "CASE": s.case, "CASE_NUMBER": s.number, "NAME": s.name, "CODE": code,
                       "NUMBER": s.defendant_details(s.him)["number"], "FOLDER": str(chain.folder)}
        check("the pages", run_browser_test(SimpleNamespace(environment=environment), "appeal", []))
    check.finish()


if __name__ == "__main__":
    main()
