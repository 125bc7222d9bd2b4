#!/usr/bin/env python3
"""Monthly files show money that nobody has entered. The report has the fall of the books' principal
for pushed loans, imported loans and old cases, and the case offers the payment's entry. The browser
then exports a list with more headings than a sheet has columns. The people are invented."""
from datetime import date
from types import SimpleNamespace

from support.bank.sheet_import import import_sheet
from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium
from support.loans.scripted_loan import PASSWORD, StaffClient
from support.suits.drafted_case import Case, PushedLoan
from support.suits.imported_suits import ImportedSuits, book_row
from support.suits.lived_suit import Life
from support.waiting import until
from support.year.simulation import set_simulated_date

from old_cases import as_csv

check = Checks()
FILED, TODAY = date(2026, 3, 19), date(2026, 6, 5)
PRINCIPALS = {"XD-1": (100000, 90000, 90000), "XD-2": (200000, 200000, 170000),
              "XD-3": (50000, 0, 0), "XD-4": (60000, 6000, 60000)}
DAYS = ("2026-02-28", "2026-04-30", "2026-05-31")


def import_loans(life, month):
    rows = [book_row(no, "阮青川", 1, "6", str(sums[month]), "900" if sums[month] else "0", "0",
                     数据日期=DAYS[month], 核销标志="" if sums[month] else "是")
            for no, sums in PRINCIPALS.items() if month < 2 or sums[month]]
    ImportedSuits.import_sheets(life, {"不良清单": rows}, with_scans=month == 0)


def import_case(life, n, cells):
    row = {"合同编号": f"TZ-{n}", "借款人": "岑望舒", "法院": "云汀市青棠区人民法院",
           "经办支行": "青棠支行", "案号": f"（2026）鲁9902民初{900 + n}号", "起诉日": "2026-01-05"}
    row |= cells
    import_sheet(life.officer, life.reviewer, as_csv([list(row), list(row.values())]))


def wait_for_falls(life, what, **wanted):
    def read():
        months = life.reviewer.ask("reports/recoveries")["month"]
        return {f"in_{one['key'][-2:]}": one["figures"]["book_fall"] for one in months
                if "book_fall" in one["figures"]}
    life.submit()
    check(what, until(read, lambda falls: falls == wanted) == wanted)


def hire_named_staff(life):
    life.officer, life.reviewer = (
        StaffClient(life.world.port, life.world.bank, name, role, person=person)
        for name, role, person in (("jingban", "officer", "孙丽"), ("fuhe", "reviewer", "梁振宇")))
    for one in life.officer, life.reviewer:
        one.sign_in()
        life.people.append(one)


def main():
    set_simulated_date(date(2026, 3, 18))
    with Consortium() as chain:
        pushed = PushedLoan(1, "maturity", 1)
        life = Life(chain, pushed, notified_on=None, today=FILED)
        hire_named_staff(life)
        from_source = Case(life, pushed.loan.number, pushed.loan.party.name, pushed.notes, "")
        import_loans(life, 0)
        sued = Case(life, "XD-2", "阮青川", ["XD-2-1"], "")
        life.go_to(TODAY)
        for month in 1, 2:
            import_loans(life, month)
        wait_for_falls(life, "a write-off is no fall, and a rise takes a wrong one back",
                       in_04="64000.00", in_05="-24000.00")
        for day, principal in zip(DAYS[1:], ("80000", "40000"), strict=True):
            import_case(life, 1, {"余额基准日": day, "本金": principal, "利息": "700"})
        wait_for_falls(life, "an old case's ledger counts", in_04="64000.00", in_05="16000.00")
        owed = from_source.ask(f"loans/{from_source.id}/records")["loan"]["owed"]
        [principal] = [float(one["amount"]) for one in owed["parts"] if one["name"] == "本金"]
        for day, less in ("2026-05-10", 0), ("2026-05-31", 500):
            from_source.push("loan.balance", day, note_no=pushed.notes[0], occurred_on=day,
                             balance=f"{principal - less:.2f}")
        wait_for_falls(life, "so do a source system's balances", in_04="64000.00", in_05="16500.00")
        for n in 2, 3, 4:
            import_case(life, n, {f"自设{n}之{k}": "有" for k in range(75)})
        life.submit()
        world = SimpleNamespace(environment={"BANK": f"http://127.0.0.1:{life.world.port}",
                                             "PASSWORD": PASSWORD, "SUIT": sued.suit})
        check("the pages show them", run_browser_test(world, "book_falls", []))
    check.finish()


if __name__ == "__main__":
    main()
