#!/usr/bin/env python3
"""Follows the suit of support/suits/mortgage_suit.py through what the clerk, the judge, the officer
and both borrowers see. The judge seals his draft unchanged."""
import json
from datetime import timedelta

from support.consortium import Checks, Consortium
from support.suits.mortgage_suit import A_SERVED, FILED, FLAT, A, B, MortgageSuit
from support.suits.operative_forms import OfficerForm
from support.suits.settlements import pdf_text
from support.waiting import until
from support.year.simulation import set_simulated_date

check = Checks()


def has_all(what, text, *words, without=()):
    wrong = [one for one in words if one not in text] + [one for one in without if one in text]
    check(what, not wrong, (wrong, text))


def check_review(life):
    page = until(lambda: life.review(life.suit),
                 lambda page: page.get("records", {}).get("result") == "whole")
    rows, items = {one["what"]: one for one in page["checks"]}, page["evidence"]
    check("every item is imported or made from imported records, and none is timely",
          all(one["fixing"].get("is_imported") and one["fixing"]["tone"] == "warn"
              and "导入" in one["fixing"]["short"] for one in items),
          [(one["name"], one["fixing"]) for one in items])
    check("the review says so once", page["heading"]["says"] == f"{len(items)} 份证据涉及事后导入"
          and [one["group"] for one in page["points"]].count("证据") == 1, page["heading"])
    check("a green row names the import", rows["本金"]["result"] == "matches" and all(
        "事后导入" in one["with"] for one in rows.values() if "evidence" in one), rows)
    report = life.clerk.ask(f"filings/ccb.sd/{life.suit}/files/report.pdf")
    has_all("so does the report", "".join(pdf_text(report).split()),
            f"{len(items)}份证据涉及事后导入", without=["原始记录未核对"])
    has_all("the rows know a second borrower and a mortgage", json.dumps(rows, ensure_ascii=False),
            "共同借款人", "抵押登记", without=["借款人或保证人", "保证期间"])
    listed = life.officer.ask(f"suits/{life.suit}/papers/evidence-list.pdf")
    has_all("the evidence list promises nothing from the day of the import",
            "".join(pdf_text(listed).split()), "事后从表格或扫描件导入", without=["导入以后"])


def check_phones_before_last_service(life, a, b):
    served = until(lambda: b.ask("home")["suits"]) and b.ask(f"suits/{life.suit}")
    pays = [phone.ask("home")["loans"][0]["pay"] for phone in (a, b)]
    owed = life.at_bank()["owed"]
    check("service on one borrower makes nothing due", "以最后送达的为准" in owed["says"]
          and "尚未送达全部借款人" in life.contest(life.suit)["topic-3"]["remark"], owed)
    check("not on the loan's page either", not b.ask(f"loans/{life.handle}")["is_called"])
    check("both borrowers see one overdue sum", pays[0]["amount"] == pays[1]["amount"]
          and pays[1]["kind"] == "overdue"
          and float(pays[1]["amount"]) < float(served["claim"]["principal"]) / 2, pays)
    check("the suit's page has the declaration and the flat",
          served.get("declaration") == {}
          and served.get("collateral") == {"things": [FLAT], "is_granted": False}, served)


def check_last_service(life, phones):
    owed = until(lambda: life.at_bank()["owed"], lambda owed: "尚未登记" not in owed["says"])
    pages = [phone.ask(f"suits/{life.suit}") for phone in phones]
    check("the last service makes the loan due on both phones", all(
        (page.get("declaration"), page["pay"]["kind"], page["pay"]["amount"])
        == ({"due_on": str(A_SERVED)}, "whole", owed["total"]) for page in pages), pages)
    written = life.officer.ask("notices/write", {"loans": [life.handle], "kind": "demand"})
    has_all("and a letter demands that sum",
            str(life.officer.ask(f"notices/{written['letters'][0]['number']}")),
            f"{float(owed['total']):,.2f}")


def check_draft(life, text):
    n = len(life.review(life.suit)["evidence"])
    has_all("the draft names the import, and finds no corroboration", text,
            f"其中{n}项的全部或部分内容系原告事后从表格或扫描件导入",
            f"起诉状副本已送达被告{B}、被告{A}，最后送达之日为2026年5月10日。",
            "借款于2026年5月10日提前到期", without=["相互印证", "系事后存证"])
    has_all("so does the page of issues", str(life.contest(life.suit)["topic-1"]["verification"]),
            "导入")
    has_all("the fee for publication goes to the bank", text, "公告费400.00元",
            "其中400.00元由被告于本判决生效之日起十日内直接向原告支付")


def check_question_of_lower_principal(form):
    lower = {"principal": f"{float(form.offered['principal']) - 10000:.2f}", "runs": "不再计息",
             "periods": ""}
    needs = [form.questions(form.filled(typed))["fields"]["not_due"].get("is_needed")
             for typed in ({}, lower)]
    check("a judge who lowers the principal is asked what is not yet due", needs == [None, True],
          needs)
    status, answer = form.send(lower | {"not_due": ""})
    check("and must answer", status != 200 and "“未到期本金”未填写" in str(answer), answer)


def check_win(life, phones):
    judged = life.officer.ask(f"suits/{life.suit}/judged")
    has_all("the bank has won in full", json.dumps(judged["stages"], ensure_ascii=False),
            "全部支持", without=["部分支持", "未支持全部请求"])
    check("and the fee for publication is part of its debt",
          judged["debt"]["given"]["fee"] == "400.00", judged["debt"])
    # The bank may learn of the judgment's service later than of its orders.
    pages = until(lambda: [phone.ask(f"suits/{life.suit}") for phone in phones],
                  lambda pages: all("court_fee" in page for page in pages))
    fee = pages[0]["court_fee"]
    check("the phone names both payees", (fee["payee"], fee.get("to_bank")) == ("court", "400.00")
          and float(fee["amount"]) > 4000 and fee["days"] == 7, fee)
    check("and shows both borrowers the flat and one sum", all(
        (page.get("collateral"), page["pay"]["amount"])
        == ({"things": [FLAT], "is_granted": True}, judged["debt"]["owed"]["total"])
        for page in pages), pages)


def check_lower_award(life):
    form = OfficerForm(life.officer, life.suit)
    form.submit({"interest": f"{float(form.offered['interest']) - 2000:.2f}"})
    check("less than the contract's interest up to the service is a partial win",
          life.debt(life.suit)["is_less"])


def main():
    set_simulated_date(FILED - timedelta(1))
    with Consortium() as chain:
        life = MortgageSuit(chain)
        check_review(life)
        phones = [life.open_phone(name) for name in (A, B)]
        life.serve_complaint()
        check_phones_before_last_service(life, *phones)
        text = life.hear()
        check_last_service(life, phones)
        check_draft(life, text)
        form = life.enter_judgment(text)
        check_question_of_lower_principal(form)
        form.submit(only_typed=True)
        life.serve_judgment()
        life.adopt_at_bank()
        check_win(life, phones)
        check_lower_award(life)
    check.finish()


if __name__ == "__main__":
    main()
