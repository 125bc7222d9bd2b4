#!/usr/bin/env python3
"""Worked examples of a judged debt, from the sheet to the sum on the case's page. Loan A runs until
the complaint is served, B has three due notes, and C is paid 先本后息. D is the manual's example.
The people are invented."""
from datetime import date, timedelta

from support.bank.staff_forms import repayment
from support.consortium import ROOT, Checks, Consortium
from support.suits.drafted_case import Case, PushedLoan
from support.suits.imported_suits import ImportedSuits, book_row
from support.suits.lived_suit import Life
from support.suits.operative_forms import OfficerForm, answer_deduction
from support.year.simulation import set_simulated_date

check = Checks()
AUTUMN, NEW_YEAR, JUNE = date(2026, 9, 1), date(2027, 1, 5), date(2027, 6, 1)
A = [("8.5", "430153.80", "24529.35", "4557.99")]
B = [("8.5", "25610.40", "181.41", "1488.94"), ("7.795", "188917.80", "1227.18", "10745.80"),
     ("6.01", "510447.90", "2556.49", "12204.16")]
LATER_B = [("8.5", "0", "0", "0"), ("7.795", "181574.35", "0", "648.71"),
           ("6.01", "510447.90", "2556.49", "19783.59")]
C = [("6", "100000.00", "0", "30000.00")]
D = [("6", "100000.00", "0", "3000.00")]
OF_B = {"数据日期": "2026-12-31", "欠复利": "0"}
OF_A = OF_B | {"止息日": "2029-09-10", "逾期本金": "103319.16", "欠复利": "1147.25"}
OF_D = {"数据日期": "2026-08-31"}
OF_C = OF_D | {"还款顺序": "先本后息"}
CAPPED = "合同 合同 合同，以年利率12%为限"


def rows(contract, notes, cells):
    return [book_row(contract, "阮青川", n, *note, **cells) for n, note in enumerate(notes, 1)]


def sue(life, day, loans):
    sheets = [rows(*loan) for loan in loans]
    ImportedSuits.import_sheets(life, {"不良清单": [row for sheet in sheets for row in sheet]})
    return [Case(life, sheet[0]["协议号"], "阮青川", [row["借据号"] for row in sheet], "", day)
            for sheet in sheets]


def decide(case, decided, effective, typed=None):
    case.enter("decided", decided, days="10")
    OfficerForm(case.life.officer, case.suit).submit(typed, is_stated=typed is None)
    case.enter("effective", effective)


def transfer(case, on, amount):
    case.ask(f"suits/{case.suit}/judged",
             {"act": "receipt", "on": on, "amount": amount, "payer": "法院划转"})


def check_owed(what, case, *right):
    owed = case.debt().get("owed", {})
    check(what, tuple(owed.get(key) for key in ("principal", "interest", "delay")) == right,
          owed or case.debt().get("stopped"))


def application_and_sheet(case):
    return "".join(case.sheet().split())


def check_papers_of_a(granted, refused, cut):
    text = application_and_sheet(granted)
    check("the sheet says from when the books' interest compounds",
          "24,529.35元，因可能含有当时尚未到期的利息，自2027年2月10日起计收" in text, text)
    text = application_and_sheet(refused)
    check("refused compound interest is not asked for", "含罚息、复利" not in text, text)
    text = application_and_sheet(cut)
    check("a lump is not quoted as penalty interest",
          "确定应付本金400,000.00元、各项利息25,000.00元" in text, text)


def check_payment_on_wrong_note(life, case, days):
    decide(case, *days)
    case.ask(f"suits/{case.suit}/judged", {"act": "receipt", "on": "2027-05-10", "amount": "100000",
                                           "payer": case.borrower, "note_no": case.notes[1]})
    books = [*B[:2], ("6.01", "410447.90", *B[2][2:])]
    later = rows("XD-992", books, OF_B | {"数据日期": "2027-05-31"})
    ImportedSuits.import_sheets(life, {"不良清单": later}, with_scans=False)
    stop = str(case.ask(f"suits/{case.suit}/judged"))
    check("a fall on another note points to the entered payment", "记在不同借据" in stop, stop)


def last_row_of_manual():
    manual = (ROOT / "docs/user/judgments.md").read_text("utf-8")
    return manual.split("| 2027 年 1 月 5 日 | ")[1].replace(",", "").split(" | ")[:3]


def judge_loans_c_and_d(life):
    paid, with_fee, cut, ordinary = sue(life, AUTUMN, [
        *((f"XD-97{n}", C, OF_C) for n in range(3)), ("XD-960", D, OF_D)])
    life.go_to(NEW_YEAR)
    days = date(2026, 10, 12), date(2026, 10, 30)
    decide(paid, *days)
    transfer(paid, "2026-11-09", "40000")
    check_owed("C, with 40,000 paid", paid, "60000.00", "32580.00", "598.50")
    decide(with_fee, *days, {"fee": "3395"})
    transfer(with_fee, "2026-12-09", "102000")
    check_owed("C, with a fee", with_fee, "0.00", "32475.00", "525.00")
    check("of which 1,395 is left", with_fee.debt()["owed"]["costs"] == "1395.00")
    decide(cut, *days, {"principal": "90000"})
    for on, amount in ("2026-09-20", "3000"), ("2026-09-28", "10000"):
        cut.ask(f"loans/{cut.id}/events", repayment(cut.notes[0], on, amount), "proof/1")
    answer_deduction(life.officer, cut.suit, "未扣除", "已扣除")
    check_owed("C, with one payment deducted and one not", cut, "87000.00", "32822.25", "867.83")
    decide(ordinary, *days)
    transfer(ordinary, "2026-12-09", "40000")
    check_owed("D, as the manual calculates it", ordinary, *last_row_of_manual())


def judge_loans_a_and_b(life):
    *running, paid, on_books, misplaced = sue(life, NEW_YEAR, [
        *((f"XD-98{n}", A, OF_A) for n in range(4)), *((f"XD-99{n}", B, OF_B) for n in range(3))])
    life.go_to(JUNE)
    days = date(2027, 3, 22), date(2027, 4, 10)
    awards = [
        ("granted", None, "430153.80", "52659.78", "3161.63"),
        ("without compound interest", {"compound": "0", "runs": "按合同罚息利率，不计复利"},
         "430153.80", "50548.22", "3161.63"),
        ("cut", {"principal": "400000", "interest": "0", "penalty": "25000", "compound": "0",
                 "not_due": "0"},
         "400000.00", "45606.81", "2940.00"),
        ("with a ceiling", {"runs": "按另定的年利率", "periods": f"本金 {CAPPED}\n利息 {CAPPED}"},
         "430153.80", "50614.64", "3161.63")]
    for case, (what, typed, *right) in zip(running, awards, strict=True):
        case.enter("served", date(2027, 2, 10), party=case.borrower)
        decide(case, *days, typed)
        check_owed(f"A, {what}", case, *right)
    check_papers_of_a(*running[:3])
    decide(paid, *days)
    transfer(paid, "2027-05-10", "100000")
    check_owed("B, with a transfer", paid, "647764.52", "35140.02", "5031.31")
    check("the application says that it pays one note after the other",
          "按罚息利率从高到低逐笔抵充" in application_and_sheet(paid))
    check_payment_on_wrong_note(life, misplaced, days)
    later = rows("XD-991", LATER_B, OF_B | {"数据日期": "2027-02-28"})
    ImportedSuits.import_sheets(life, {"不良清单": later}, with_scans=False)
    decide(on_books, *days, {"principal": "692022.25", "interest": "0", "penalty": "22988.79",
                             "counted_until": "2027-02-28"})
    check_owed("B, awarded the books", on_books, "692022.25", "40233.15", "5086.36")


def main():
    set_simulated_date(AUTUMN - timedelta(1))
    with Consortium() as chain:
        life = Life(chain, PushedLoan(1, "maturity", 1), notified_on=None, today=AUTUMN)
        judge_loans_c_and_d(life)
        judge_loans_a_and_b(life)
    check.finish()


if __name__ == "__main__":
    main()
