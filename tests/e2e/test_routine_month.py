#!/usr/bin/env python3
"""A month's routine rows come on demand. The reviewer and the writer take over the submitter's
results for them, but only while nothing that they rest on has changed. All people are invented."""
import json
from datetime import date
from urllib.parse import quote

from support.bank.case_commands import PASSWORDS, run_with_stdin
from support.bank.monthly_bank import CASES, LOANS, MonthlyBank, case_row, loan_row
from support.bank.sheet_import import (ROUTE, approve, finished_draft, finished_import, review,
                                       routine_rows)
from support.consortium import Checks, Consortium
from support.loans.scripted_loan import StaffClient
from support.year.simulation import set_simulated_date

check = Checks()
OCTOBER, NOVEMBER, LATER = "2026-10-31", "2026-11-30", "2026-12-15"
JUDGED = {"裁判日": "2026-03-02", "生效日": "2026-03-23", "履行期限届满日": "2026-04-02",
          "本金": "100000", "年利率": "3.6%"}
CASES_N = 56
NO_COMPOUND_RATE = "复利年利率不详：不续计复利，执行申请书将声明保留。不计复利的请填 0。"


def case(n, day, interest, **cells):
    return case_row(n, **JUDGED, 余额基准日=day, 利息=interest, 五级分类="可疑") | cells


def loan(name, day, interest):
    return loan_row(name, 余额基准日=day, 本金余额="150000", 欠息=interest)


def by_contract(draft):
    return {item["contract_no"]: item for item in draft["preview"]["items"]}


def suit_of(n):
    return quote(f"台账1-{n + 1:04d}")


def column(bank, n):
    summary = bank.officer.must_send(f"suits/{suit_of(n)}/timeline")["summary"]
    return next(one for one in summary["loan"] if one["name"] == "五级分类")


def check_rows_on_demand(bank, number):
    draft = finished_draft(bank.reviewer, unfolds=False)
    preview = draft["preview"]
    check("the answer has only the rows that need a look",
          list(by_contract(draft)) == ["AJ-2", "AJ-9"] and preview["routine"]["n"] == CASES_N - 2
          and preview["counts"]["changed"] == CASES_N, preview)
    check("and counts what the others have in common",
          {"text": NO_COMPOUND_RATE, "is_stop": False, "n": CASES_N - 3}
          in preview["routine"]["remarks"], preview["routine"])

    def found(**query):
        answer = routine_rows(bank.reviewer, draft, **query)
        return answer["total"], [row["item"]["contract_no"] for row in answer["rows"]]
    check("they come in pages, by their number and by their remark",
          len(found()[1]) == 50 and found(skip="52") == (CASES_N - 2, ["AJ-55", "AJ-56"])
          and found(text="AJ-41") == (1, ["AJ-41"])
          and found(text="AJ-8", remark=NO_COMPOUND_RATE) == (0, []), found())
    said = bank.officer.send(ROUTE, {"act": "routine", "id": str(number), "draft": draft["draft"]})
    check("nobody else gets them from that draft", said[0] == 404, said)
    shown = run_with_stdin(PASSWORDS["feng"], "case-import", "show", str(number), "--json",
                           "--user", "feng", "--socket", bank.chain.socket)
    check("the command lists every row in its place",
          [item["contract_no"] for item in json.loads(shown.stdout)["preview"]["items"]]
          == [f"AJ-{n}" for n in range(1, CASES_N + 1)], shown.stderr)


def check_cases(bank):
    bank.carry_out(CASES, [case(n, OCTOBER, "3000", 复利年利率="0" if n == 8 else "")
                           for n in range(1, CASES_N + 1)])
    up = bank.upload(CASES, [case(n, NOVEMBER, "3300", 五级分类="损失",
                                  本金="90000" if n == 9 else "100000")
                             for n in range(1, CASES_N + 1)])
    number = up.submit()
    first = by_contract(up.draft)
    bank.officer.must_send(f"suits/{suit_of(2)}/judged", {
        "act": "receipt", "on": "2026-11-10", "amount": "20000", "payer": "石青禾"})
    seen = review(bank.reviewer, number)
    second = by_contract(seen)
    check("a payment since the submission is judged for the reviewer",
          first.pop("AJ-2")["is_routine"]
          and second.pop("AJ-2")["balances"][0]["verdict"] == "lags", seen)
    check("the other rows are as the submitter saw them", first == second)
    check_rows_on_demand(bank, number)

    bank.officer.must_send(f"suits/{suit_of(3)}/memos", {
        "act": "edit", "memo": str(column(bank, 3)["memo"]), "text": "次级"})
    bank.upload(CASES, [case(4, LATER, "3450")]).carry_out(bank.second_reviewer)
    approve(bank.reviewer, seen)
    done = finished_import(bank.officer, number)
    check("an edited column and a later balance since the review are not overwritten",
          (done["changed"], done["overtaken"]) == (CASES_N - 2, 2)
          and [column(bank, n)["says"] for n in (3, 4, 5)] == ["次级", "可疑", "损失"], done)
    owed = bank.officer.must_send(f"suits/{suit_of(5)}")["owed"]["total"]
    check("a routine row's debt is the preview's", owed == first["AJ-5"]["debt_today"], owed)
    route = f"loans/{bank.loan_id('AJ-5')}/records"
    pages = [json.dumps(bank.officer.must_send(f"{route}/{one['id']}"))
             for one in bank.officer.must_send(route)["records"][-2:]]
    check("its balance is the submitter's, and its approval the reviewer's",
          [('"yu"' in page, '"feng"' in page) for page in pages] == [(True, False), (False, True)],
          pages)


def check_loans(bank):
    names = "SAME", "PAID", "LATER"
    bank.carry_out(LOANS, [loan(name, OCTOBER, "7875") for name in names])
    rows = [loan(name, NOVEMBER, "9225") for name in names]
    number = bank.upload(LOANS, rows).submit()
    bank.repay("PAID", "JJ-PAID", "2026-11-10", "10000")
    seen = review(bank.reviewer, number)
    check("a loan's payment since the submission is judged too",
          [item["balances"][0]["verdict"] for item in seen["preview"]["items"]]
          == ["routine", "lags", "routine"], seen)
    bank.upload(LOANS, [loan("LATER", NOVEMBER, "9300")]).carry_out(bank.second_reviewer)
    approve(bank.reviewer, seen)
    done = finished_import(bank.officer, number)
    again = [item["verdict"] for item in bank.upload(LOANS, rows).preview()["items"]]
    check("and its balance since the review stays", (done["changed"], done["overtaken"]) == (2, 1)
          and again == ["equal", "equal", "changed"], (done, again))


def check_other_cells(bank):
    items = [bank.upload(LOANS, [loan("SAME", LATER, interest)]).preview()["items"][0]
             for interest in ("9900", "9901")]
    check("a corrected file is not taken for the one before",
          all(item["is_routine"] for item in items)
          and [item["bank_balance"] for item in items] == ["159900.00", "159901.00"], items)


def main():
    set_simulated_date(date(2026, 12, 30))
    with Consortium() as chain:
        bank = MonthlyBank(chain)
        bank.second_reviewer = StaffClient(bank.port, bank.config, "second", "reviewer")
        bank.second_reviewer.sign_in()
        check_cases(bank)
        check_loans(bank)
        check_other_cells(bank)
    check.finish()


if __name__ == "__main__":
    main()
