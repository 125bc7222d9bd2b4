#!/usr/bin/env python3
"""A sheet without a total, whose interest could count twice, is confirmed by typing one loan's
debt. Sheets of loans, cases and balances are tried in the forms in which people save them. All
people are invented."""
import csv
import io
import tempfile
from datetime import date, timedelta
from itertools import count

from openpyxl import Workbook
from support.alone import OFFICER, REVIEWER, Alone, save_first_settings
from support.bank.sheet_import import ROUTE, SheetImport, ask, finished_draft, review
from support.consortium import Checks

from old_loans import NUMBERS

check = Checks()
DAY = date.today() - timedelta(9)
LAYOUTS = count(1)
KINDS = {
    "loans": {"借款人证件号码": NUMBERS["岑望舒"], "放款金额": 90000, "放款日": date(2025, 4, 15),
              "到期日": date(2026, 4, 14), "还款方式": "利随本清"},
    "cases": {"法院": "云汀市青棠区人民法院", "起诉日": date(2026, 6, 5)},
    "balances": {}}
INTEREST = "欠息（含罚息、复利）"
AMOUNTS = ({"本金余额": 30000, INTEREST: 120.5, "罚息余额": None, "复利余额": None},
           {"本金余额": 64000, INTEREST: 7410, "罚息余额": 5230, "复利余额": 85})
DEBTS = ["30120.50", "71410.00"]


def make_lines(kind, layout=None, **cells):
    """Each layout has a column of its own, because the same headings are remembered."""
    prefix, own = "TZ" if kind == "cases" else "HT", {f"档案{layout or next(LAYOUTS)}": "甲"}
    rows = [{"合同编号": f"{prefix}-{n}", "借款人": "岑望舒", "余额基准日": DAY} | KINDS[kind]
            | amounts | cells | own for n, amounts in enumerate(AMOUNTS, 1)]
    return [list(rows[0]), *(list(row.values()) for row in rows)]


def convert(lines, number=lambda cell: cell, day=lambda cell: cell):
    return [[number(cell) if isinstance(cell, int | float) else
             day(cell) if isinstance(cell, date) else cell for cell in line] for line in lines]


def as_text(lines, encoding="utf-8-sig", delimiter=","):
    text = io.StringIO()
    csv.writer(text, delimiter=delimiter).writerows(lines)
    return {"表.csv": text.getvalue().encode(encoding)}


def as_workbook(*sheets):
    book, saved = Workbook(), io.BytesIO()
    for n, lines in enumerate(sheets):
        sheet = book.create_sheet() if n else book.active
        for line in lines:
            sheet.append(line)
    book.save(saved)
    return {"表.xlsx": saved.getvalue()}


def with_totals(lines):
    sums = [sum(cell or 0 for cell in column[1:]) if column[0] in AMOUNTS[0] else None
            for column in zip(*lines, strict=True)]
    return [["不良贷款清单"], [], *lines, ["合计", *sums[1:]], ["制表人：小何"]]


FORMS = {
    "a workbook with numbers and days": as_workbook,
    "a workbook of texts": lambda lines: as_workbook(convert(lines, " {} ".format, str)),
    "a title, a row of totals and a signature": lambda lines: as_workbook(with_totals(lines)),
    "amounts in 万元": lambda lines: as_workbook(
        [["单位：万元"], *convert(lines, lambda yuan: round(yuan / 10000, 6))]),
    "columns in reverse": lambda lines: as_workbook([line[::-1] for line in lines]),
    "CSV from a Chinese Excel": lambda lines: as_text(convert(
        lines, "{:,.2f}".format, lambda day: f"{day.year}/{day.month}/{day.day}"), "gb18030"),
    "Unicode text": lambda lines: as_text(lines, "utf-16", "\t"),
    "a database's export": lambda lines: as_text(convert(
        lines, "{:.2f}".format, "{:%Y%m%d}".format), "utf-8", ";")}


def upload(officer, files):
    """The kind of cases does not know the heading of the interest."""
    one = SheetImport(officer, files)
    if any(column["heading"] == INTEREST and column["use"] == "text" for column in one.columns()):
        one.assign(INTEREST, "interest")
    return one


def ticks_go_ahead(one):
    """Confirms every column, as a request can without the page, and types nothing."""
    sheets = [{"name": sheet["name"], "kind": sheet["kind"], "columns": [
        {"heading": column["heading"], "use": column["use"], "confirmed": True}
        for column in sheet["columns"]]} for sheet in one.survey["sheets"]]
    ask(one.staff, ROUTE, {"act": "try", "draft": one.draft["draft"],
                           "choices": {"sheets": sheets}})
    one.draft = finished_draft(one.staff)
    return one.draft["preview"]["can_go_ahead"]


def balances(one):
    return [item.get("bank_balance") for item in one.preview()["items"]]


def check_forms(officer, kind):
    for form, save in FORMS.items():
        one = upload(officer, save(make_lines(kind)))
        asked = one.debt().get("question", {})
        is_named = (asked.get("loan", "")[2:], asked.get("borrower"), asked.get("balance_on")) == (
            "-2", "岑望舒", str(DAY))
        is_guarded = one.survey["sheets"][0]["kind"] == kind and not ticks_go_ahead(one)
        one.type_debt("71,410.00")
        if one.debt()["needs_confirmation"]:
            one.adopt_proposal()
        check(f"{kind}, {form}: no tick will do, and the typed debt gives the books' figures",
              is_named and is_guarded and balances(one) == DEBTS
              and one.draft["preview"]["can_go_ahead"], (asked, is_guarded, one.debt()))


def check_memory(officer, reviewer):
    def again(**cells):
        one = upload(officer, as_text(make_lines("loans", layout, **cells)))
        return one, "question" in one.debt()

    layout = next(LAYOUTS)
    one, _ = again()
    for amount, is_open in (("76726", False), ("76726.01", True), ("不详", True), ("-1", True)):
        one.type_debt(amount)
        check(f"the debt {amount} leaves the sum open: {is_open}",
              one.debt()["needs_confirmation"] == is_open, one.debt())
    one.type_debt("71410", " ")
    check("a blank reason is none", not one.preview()["can_go_ahead"] and again()[1])
    one, _ = again()
    one.type_debt("71410", "系统未计罚息")
    one.preview()
    one, is_asked = again()
    seen = review(reviewer, one.submit())
    check("the same headings are not asked again, but each reviewer sees the reason",
          not is_asked and seen["preview"]["can_go_ahead"]
          and seen["survey"]["sheets"][0]["debt"]["reason"] == "系统未计罚息", seen["survey"])
    one, _ = again()
    one.assign("罚息余额", "text")
    check("other parts are asked for", "question" in one.debt() and not ticks_go_ahead(one))
    layout = next(LAYOUTS)
    one, is_asked = again(本息合计=71410)
    check("a sheet with a total is not asked, and is held to it",
          not is_asked and not ticks_go_ahead(one) and one.debt()["difference"]["rows"] == 2)
    one.choose_total("")
    check("until that total is given up", "question" in one.debt(), one.debt())
    check("or if it is empty", upload(officer, as_text(make_lines("loans", 本息合计=None)))
          .debt().get("question"))


def check_trial_without_penalty(officer):
    """People try a few rows first, and those may have nothing that could count twice."""
    def is_asked(**cells):
        one = upload(officer, as_text(make_lines("loans", layout, **cells)))
        asked = "question" in one.debt()
        one.preview()
        return asked

    layout, zeros = next(LAYOUTS), {"罚息余额": 0, "复利余额": 0}
    asked = [is_asked(**zeros), is_asked(**zeros), is_asked(), is_asked(**zeros), is_asked()]
    check("the first file that could count interest twice is asked, and no other",
          asked == [False, False, True, False, False], asked)


def check_sheets_of_one_layout(officer):
    head, first, second = make_lines("loans")
    one = upload(officer, as_workbook([head, second], [head, ["HT-3", *second[1:]], first]))
    one.type_debt("76725")
    asked = ["question" in sheet["debt"] for sheet in one.survey["sheets"]]
    check("a workbook's further sheets of that layout need only a tick", asked == [True, False])


def main():
    with tempfile.TemporaryDirectory() as place, Alone(place) as bank:
        bank.start()
        officer, reviewer = bank.sign_in(OFFICER), bank.sign_in(REVIEWER)
        save_first_settings(reviewer)
        check_sheets_of_one_layout(officer)
        check_memory(officer, reviewer)
        check_trial_without_penalty(officer)
        check_forms(officer, "loans")
        check_forms(officer, "cases")
        upload(officer, as_text(make_lines("loans", 余额基准日=DAY - timedelta(30)))).carry_out(
            reviewer)
        check_forms(officer, "balances")
    check.finish()


if __name__ == "__main__":
    main()
