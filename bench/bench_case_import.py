#!/usr/bin/env python3
"""How long a bank takes to preview a sheet of existing cases, and to list them with their deadlines
after the approval: a tenth of them and all of them at an idle bank, and then all of them at the
bank of bench_pages.py, while its staff work. These have no peer.

The same banks preview a workbook of as many loans, each with twelve rows of plan and repayments.
The peer is LibreOffice, which only opens that workbook and saves its sheets as CSV.

Two further banks preview, import and list these loans: one with their histories, and one from the
sheet of balances alone, which must be no slower. The second then previews the next day's file.
The argument `balances` runs only these two banks.

    GUZHENG=build/guzheng bench/bench_case_import.py [CASES [SUITS [PAGES [PLANS]]]]
    GUZHENG=build/guzheng bench/bench_case_import.py balances [LOANS]
"""
import shutil
import subprocess
import sys
import time
from datetime import date, timedelta
from pathlib import Path
from typing import Any

from support.bank.sheet_import import SheetImport, approve, review
from support.bank.suit_corrections import BankWithWebUi
from support.consortium import Consortium
from support.loans.claim_examples import BankWithoutLoans

from bench_pages import add_copies, add_plans, make_originals, staff_at_work, wait_until
from check_digits import REGION, id_number
from documents import TEMPLATE_VERSION, TEMPLATES
from interest import EQUAL_PRINCIPAL, make_plan
from loans import add_months
from old_cases import as_csv, old_case, table
from old_loans import RATE, Sheets, address, as_workbook, yuan
from parties import OWNER
from table import head, row

SIZES = [5000, 5000, 400, 1000]
INSTALMENTS, PAID = 8, 4
EVERY_SHEET_AS_CSV = "csv:Text - txt - csv (StarCalc):44,34,76,1,,0,false,true,false,false,false,-1"


def is_listed(desk: Any, cases: int) -> bool:
    """The long lists are fetched only once nothing is left to do."""
    if (desk.get_page("case-imports")["imports"][0]["state"] != "done"
            or desk.get_page("today")["unseen"]):
        return False
    rows, suits = desk.get_page("enforcement")["rows"], desk.get_page("suits")["suits"]
    return (sum(bool(one["enforcement"].get("next")) for one in rows) == cases
            and sum(one["reference"].startswith("台账") for one in suits) == cases)


def make_sheet(cases: int) -> bytes:
    return bytes(as_csv(table([old_case(n, date.today()) for n in range(cases)])))


def measure(desk: Any, sheet: bytes, name: str) -> float:
    begin = time.monotonic()
    upload = SheetImport(desk.pages["yu"], {"台账.csv": sheet})
    preview = upload.preview()
    previewed = time.monotonic()
    assert not preview["reading"]["faults"], preview["reading"]["faults"][:3]
    draft = review(desk.pages["feng"], upload.submit())
    approved = time.monotonic()
    approve(desk.pages["feng"], draft)
    wait_until(lambda: is_listed(desk, preview["counts"]["new"]), 0.25)
    end = time.monotonic()
    row(f"{name} previewed, s", f"{previewed - begin:.1f}", 0, "at most 30")
    row(f"{name} listed with deadlines, s", f"{end - approved:.1f}", 0, "at most 120")
    return end - begin


def measure_idle(cases: int) -> float:
    with Consortium() as chain:
        desk = BankWithoutLoans(chain)
        seconds = measure(desk, make_sheet(cases), f"{cases} cases")
        desk.court.close()
    return seconds


def make_loan_sheets(loans: int) -> Sheets:
    """Each loan has matured, and its balance is of the day of its last payment."""
    sheets: Sheets = {"贷款": [], "还款计划": [], "还款": []}
    for n in range(loans):
        start = add_months(date.today().replace(day=1 + n % 28), -INSTALMENTS - 3)
        dues = [add_months(start, month + 1) for month in range(INSTALMENTS)]
        lent, of_loan = 8_000_000 + 800 * n, {"合同编号": f"XD{n:06}"}
        plan = make_plan(EQUAL_PRINCIPAL, lent, RATE, 360, start, dues)
        born = date(1970, 1, 1) + timedelta(days=n)
        sheets["贷款"].append(of_loan | {
            "借据编号": f"JJ{n:06}", "借款人": "岑望舒", "借款人住所": address("岑望舒"),
            "借款人证件号码": id_number(REGION, f"{born:%Y%m%d}", 301), "经办支行": "青棠支行",
            "合同签订日": str(start), "放款金额": yuan(lent), "放款日": str(start),
            "到期日": str(dues[-1]), "年利率": "7.2%", "罚息年利率": "10.8%", "担保方式": "信用",
            "还款方式": EQUAL_PRINCIPAL, "节假日顺延": "不顺延", "余额基准日": str(dues[PAID - 1]),
            "合同文本编号": TEMPLATES[OWNER][0], "合同文本版本": TEMPLATE_VERSION,
            "本金余额": yuan(sum(one[1] for one in plan[PAID:])), "欠息": "0.00"})
        sheets["还款计划"] += [of_loan | {"应还日期": str(due), "应还本金": yuan(principal),
                                          "应还利息": yuan(interest)}
                               for due, principal, interest in plan]
        sheets["还款"] += [of_loan | {"还款日期": str(due), "还本金额": yuan(principal),
                                      "还息金额": yuan(interest)}
                           for due, principal, interest in plan[:PAID]]
    return sheets


def make_workbook(loans: int) -> bytes:
    return bytes(as_workbook(make_loan_sheets(loans)))


def preview_loans(desk: Any, workbook: bytes, loans: int) -> float:
    """Returns the milliseconds from the upload to the finished preview."""
    begin = time.monotonic()
    preview = SheetImport(desk.pages["yu"], {"贷款.xlsx": workbook}).preview()
    spent_ms = (time.monotonic() - begin) * 1000
    assert preview["counts"]["new"] == loans, preview["counts"]
    assert all("debt_today" in item for item in preview["items"]), preview["items"][:3]
    return spent_ms


def measure_peer(workbook: bytes, folder: Path) -> float:
    """The first call makes LibreOffice's profile, and is not counted."""
    if not shutil.which("soffice"):
        print("LibreOffice is left out: no soffice on the PATH")
        return 0
    folder.mkdir()
    for content in (make_workbook(1), workbook):
        (folder / "loans.xlsx").write_bytes(content)
        begin = time.monotonic()
        subprocess.run(["soffice", f"-env:UserInstallation=file://{folder}/profile", "--headless",
                        "--convert-to", EVERY_SHEET_AS_CSV, "--outdir", str(folder),
                        str(folder / "loans.xlsx")], check=True, capture_output=True)
    if not list(folder.glob("*.csv")):
        print("LibreOffice is left out: it cannot open spreadsheets here")
        return 0
    return (time.monotonic() - begin) * 1000


def measure_loans_idle(loans: int) -> float:
    workbook = make_workbook(loans)
    with Consortium() as chain:
        desk = BankWithoutLoans(chain)
        spent_ms = preview_loans(desk, workbook, loans)
        status = Path(f"/proc/{chain.children['bank'].pid}/status").read_text(encoding="ascii")
        row(f"{loans} loans previewed, ms", spent_ms, measure_peer(workbook, chain.folder / "peer"),
            "at most 60000")
        row("  the bank's most memory, MB", int(status.split("VmHWM:")[1].split()[0]) / 1000, 0,
            "at most 500")
        desk.court.close()
    return spent_ms


def are_loans_listed(desk: Any, loans: int) -> bool:
    page = desk.get_page("suits")
    return not page["left"] and sum("total" in one for one in page["loans"]) == loans


def measure_second_file(desk: Any, balances: list[dict[str, str]]) -> None:
    """Every tenth balance has fallen."""
    later = [one | {"余额基准日": str(date.today()), "欠息": "2510.00" if n % 10 else "0.00"}
             for n, one in enumerate(balances)]
    workbook = as_workbook({"贷款": later})
    begin = time.monotonic()
    items = SheetImport(desk.pages["yu"], {"贷款.xlsx": workbook}, unfolds=False).preview()["items"]
    row("a second file previewed, ms", (time.monotonic() - begin) * 1000, 0, "at most 30000")
    assert len(items) == len(later[::10])


def import_loans(sheets: Sheets) -> tuple[float, float]:
    """Returns the milliseconds of the preview, and from the approval until all debts are listed."""
    workbook, loans = as_workbook(sheets), len(sheets["贷款"])
    with Consortium() as chain:
        desk = BankWithoutLoans(chain)
        begin = time.monotonic()
        upload = SheetImport(desk.pages["yu"], {"贷款.xlsx": workbook})
        assert upload.preview()["counts"]["new"] == loans
        previewed = time.monotonic()
        draft = review(desk.pages["feng"], upload.submit())
        approved = time.monotonic()
        approve(desk.pages["feng"], draft)
        wait_until(lambda: desk.get_page("case-imports")["imports"][0]["state"] == "done", 0.25)
        wait_until(lambda: are_loans_listed(desk, loans), 0.25)
        listed = time.monotonic()
        on_books = sum("books_on" in one for one in desk.get_page("suits")["loans"])
        assert on_books == (0 if "还款" in sheets else loans), on_books
        if on_books:
            measure_second_file(desk, sheets["贷款"])
        desk.court.close()
    return (previewed - begin) * 1000, (listed - approved) * 1000


def compare_balances(loans: int) -> None:
    head(f"{loans} loans with balances only", "histories")
    sheets = make_loan_sheets(loans)
    day = str(date.today() - timedelta(1))
    balances = [one | {"余额基准日": day, "欠息": "2500.00"} for one in sheets["贷款"]]
    for work, mine, theirs in zip(("previewed, ms", "imported and listed, ms"),
                                  import_loans({"贷款": balances}), import_loans(sheets),
                                  strict=True):
        row(work, mine, theirs, "at most 1 x")


def main() -> None:
    if sys.argv[1:2] == ["balances"]:
        compare_balances(int(sys.argv[2]) if sys.argv[2:] else SIZES[0])
        return
    cases, suits, pages, plans = [*map(int, sys.argv[1:]), *SIZES[len(sys.argv) - 1:]]
    head(f"import of cases and loans; ms of {pages} pages, {suits} suits", "LibreOffice")
    tenth, whole = measure_idle(cases // 10), measure_idle(cases)
    row(f"{cases} cases, times as long as {cases // 10}", f"{whole / tenth:.1f}", 0, "at most 12")
    tenth, whole = measure_loans_idle(cases // 10), measure_loans_idle(cases)
    row(f"{cases} loans, times as long as {cases // 10}", f"{whole / tenth:.1f}", 0, "at most 12")
    with Consortium() as chain:
        desk, sheet, workbook = BankWithWebUi(chain), make_sheet(cases), make_workbook(cases)
        suit = make_originals(desk)
        add_copies(desk, suits)
        add_plans(desk, plans)
        with staff_at_work(desk, suit, pages):
            row(f"busy bank: {cases} loans previewed, ms", preview_loans(desk, workbook, cases), 0,
                "at most 60000")
            measure(desk, sheet, f"busy bank: {cases} cases")
    compare_balances(cases)


if __name__ == "__main__":
    main()
