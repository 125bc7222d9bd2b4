#!/usr/bin/env python3
"""A judgment that grants the claim does not change the contract's calculation. The seeded loans are
sued in every way of drafting: on the records or the books, with one note or three, and due by
maturity, by a notice or by the complaint. Each is repaid in part, and may be repriced. Its debt
must be the same to the fen before and after the judgment is entered. The people are invented."""
import random
import re
import sys
from datetime import date, timedelta
from decimal import Decimal
from itertools import product

from support.consortium import Checks, Consortium
from support.suits.drafted_case import DECIDED, FILED, Case, PushedLoan
from support.suits.imported_suits import ImportedSuits, book_row
from support.suits.lived_suit import Life
from support.waiting import until
from support.year.simulation import set_simulated_date

from old_loans import NUMBERS

check = Checks()
SEED = int(sys.argv[1]) if len(sys.argv) > 1 else 1
ENTERED, ENFORCED = date(2026, 7, 9), date(2026, 9, 1)
ORDERS = ("费用利息本金", "先本后息", "逾期90天后先本后息")
rng = random.Random(SEED)


def some_day(first, last):
    return first + timedelta(rng.randint(0, (last - first).days))


def draw_book_rows(contract, borrower, due_by, notes_n, order):
    rows = []
    for note in range(1, notes_n + 1):
        principal = rng.randint(10_000_000, 50_000_000) / 100
        running = {"止息日": "2029-09-10", "逾期本金": f"{principal / 5:.2f}"}
        rows.append(book_row(contract, borrower, note, rng.randint(400, 900) / 100,
                             f"{principal:.2f}", f"{principal / 25:.2f}", f"{principal / 90:.2f}",
                             还款顺序=order, **(running if due_by == "complaint" else {})))
    return rows


def live_until_judgment(case):
    case.enter("served", some_day(FILED + timedelta(5), date(2026, 5, 25)), party=case.borrower)
    if rng.random() < 0.5 or len(case.notes) > 1:
        day = str(some_day(FILED + timedelta(1), DECIDED))
        case.push("loan.rate", "rate", note_no=rng.choice(case.notes), occurred_on=day,
                  rate="3.85", **{"from": day})
    for number in range(2):
        case.push("loan.repayment", number, note_no=rng.choice(case.notes),
                  occurred_on=str(some_day(FILED + timedelta(1), DECIDED - timedelta(1))),
                  principal="0.00", interest=f"{rng.randint(200, 600)}.{number}0",
                  penalty="0.00")


def sue_drawn_loans(life, pushed):
    cases = [Case(life, one.loan.number, one.loan.party.name, one.notes,
                  f"records, {len(one.notes)} notes, due by {one.due_by}") for one in pushed]
    kinds = list(product(("maturity", "complaint"), (1, 3)))
    sheets = [draw_book_rows(f"XD-95{n}", name, *kind, ORDERS[(SEED + n) % 3])
              for n, (name, kind) in enumerate(zip(NUMBERS, kinds, strict=False))]
    ImportedSuits.import_sheets(life, {"不良清单": [row for rows in sheets for row in rows]})
    return cases + [Case(life, rows[0]["协议号"], rows[0]["用信主体"],
                         [row["借据号"] for row in rows], f"books, {n} notes, due by {due_by}")
                    for rows, (due_by, n) in zip(sheets, kinds, strict=True)]


def grant_all(life, cases):
    for case in cases:
        live_until_judgment(case)
    life.submit()
    for case in cases:
        by_contract = case.owed()
        case.decide()
        debt = case.debt()
        check(f"seed {SEED}, {case.about}: a granted claim runs on",
              by_contract and debt.get("owed", {}).get("total") == by_contract
              and not debt["is_less"], (by_contract, debt))
    life.submit()
    listed = {row["reference"]: row["owed"].get("total") for row in cases[0].ask("suits")["suits"]}
    check("the cached list has the same sums",
          all(listed[case.suit] == case.owed() for case in cases), listed)


FIRM = ("XD-960", "阮青川")
THREE_NOTES = [book_row(*FIRM, 1, "8.5", "25610.40", "181.41", "1488.94"),
               book_row(*FIRM, 2, "7.795", "188917.80", "1227.18", "10745.80"),
               book_row(*FIRM, 3, "6.01", "510447.90", "2556.49", "12204.16")]
LATER_BOOKS = [("0", "0", "0"), ("181574.35", "0", "648.71"), ("510447.90", "2556.49", "19783.59")]


def award_books(life, case):
    """By hand, for the 70 days from 04-30 to 07-08: 181,574.35 at 11.6925 % bears 4,128.17, and at
    9.015 %, 510,447.90 bears 8,947.73 and 2,556.49 bears 44.81."""
    ImportedSuits.import_sheets(life, {"不良清单": [
        row | dict(zip(("结欠本金", "表内外挂账", "欠罚息"), sums, strict=True))
        | {"数据日期": "2026-04-29"} for row, sums in zip(THREE_NOTES, LATER_BOOKS, strict=True)]},
        with_scans=False)
    case.decide({"principal": "692022.25", "interest": "0", "penalty": "22988.79", "compound": "0",
                 "counted_until": "2026-04-29", "runs": "按合同约定"})
    owed = case.debt().get("owed", {})
    check("an award of the books is split as they are",
          (owed.get("principal"), owed.get("interest")) == ("692022.25", "36109.50"), case.debt())


def read_application(case):
    """Returns the rates in the sheet's formulas."""
    text = "".join(case.sheet().split())
    owed = Decimal(case.debt()["owed"]["total"])
    rates = set(re.findall(r"×([\d.]+)%×", text))
    check(f"{case.about}: the application names its notes, its order of payment and the debt",
          f"{owed:,}" in text and "依次抵充" in text and f"借据{case.notes[-1]}" in text, text)
    check("its foot has each rate of its rows", all(f"年利率{rate}%" in text for rate in rates
                                                   if rate != "0.0175"), (rates, text))
    return rates


def change_sum_under_draft(case):
    """Neither the orders nor the payments change."""
    check("the application is up to date", not case.ask(case.application).get("outdated"))
    case.push("loan.rate", "late", note_no=case.notes[-1], occurred_on="2026-08-01", rate="3.0",
              **{"from": "2026-08-01"})
    check("and outdated once the debt of its day is another",
          "欠款数额" in until(lambda: case.ask(case.application).get("outdated")))


def main():
    set_simulated_date(FILED - timedelta(1))
    with Consortium() as chain:
        kinds = [("maturity", 1), ("maturity", 3), ("notice", 1), ("complaint", 1),
                 ("complaint", 3)]
        pushed = [PushedLoan(number, *kind, SEED) for number, kind in enumerate(kinds, 1)]
        life = Life(chain, pushed[0], others=pushed[1:], notified_on=None, today=FILED)
        cases = sue_drawn_loans(life, pushed)
        ImportedSuits.import_sheets(life, {"不良清单": THREE_NOTES})
        firm = Case(life, *FIRM, [row["借据号"] for row in THREE_NOTES], "three rates")
        life.go_to(ENTERED)
        grant_all(life, cases)
        award_books(life, firm)
        life.go_to(ENFORCED)
        for case in cases[4], cases[7], firm:
            case.enter("effective", date(2026, 7, 28))
            rates = read_application(case)
        check("the sheet has only the contract's rates", rates == {"11.6925", "9.015", "0.0175"},
              rates)
        change_sum_under_draft(firm)
    check.finish()


if __name__ == "__main__":
    main()
