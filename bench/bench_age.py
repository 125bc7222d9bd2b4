#!/usr/bin/env python3
"""Whether a bank grows heavy with age. Half of its loans are in suit, and each month one sheet
brings the balances of all of them, of which one in twenty has fallen. The bank is restarted and
measured after the first month and after the last. A page is all requests that the browser makes for
it. Each is timed at the idle bank, and then while staff poll as in bench_pages.py.

    GUZHENG=build/guzheng bench/bench_age.py [LOANS] [--months N] [--pages N] [--keep FOLDER]

A kept folder's bank goes on from the month that it has reached, or is only measured again.
"""
import argparse
import json
import statistics
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from datetime import date, timedelta
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any
from urllib.parse import quote

from support import schemas, waiting
from support.bank.audit_log import add_staff_account
from support.bank.bank_pages import PASSWORD, BankPageClient
from support.bank.case_commands import PASSWORDS
from support.bank.sheet_import import SheetImport, ask
from support.consortium import Consortium, free_ports
from support.loans.claim_examples import suit_facts

from bench_looks import due
from bench_pages import TICK_S, Browser, stay_open, wait_until
from bench_today import processor_ms
from check_digits import REGION, id_number
from old_cases import NAMES, Row, as_csv, old_case
from old_loans import yuan
from table import head, row

LOANS, MONTHS, PAGES = 5000, 12, 400
CASES_OF_REQUEST, CALLS = 50, 5
MONTH_DAYS, FALLS_EVERY, FALL_FEN = 30, 20, 200_000
BRANCH, PAGE_BAR = "云汀分行", "at most 300"
Opener = Callable[[], Any]


def balance_row(n: int, contract: str, month: int, first_day: date) -> Row:
    """The interest runs at 6.525% a year, and the principal falls in one month of twenty."""
    lent = 10_000_000 + n % 40 * 1_000_000
    principal, interest = lent, 431_000
    for later in range(2, month + 1):
        interest += principal * 6525 * MONTH_DAYS // (100_000 * 360)
        principal -= FALL_FEN if (n + later) % FALLS_EVERY == 0 else 0
    return {"合同编号": contract, "借款人": NAMES[n % len(NAMES)],
            "余额基准日": str(first_day + timedelta(MONTH_DAYS * (month - 1))),
            "本金余额": yuan(principal), "欠息": yuan(interest)}


def case_row(n: int, month: int, first_day: date) -> Row:
    """Only the first month's sheets have more than the balance."""
    balance = balance_row(n, f"TZ-{n + 1:06}", month, first_day)
    if month > 1:
        return balance
    balance["本金"], balance["利息"] = balance.pop("本金余额"), balance.pop("欠息")
    whole = old_case(n, first_day + timedelta(MONTH_DAYS * (MONTHS - 1)))
    del whole["罚息复利"], whole["复利年利率"]
    return whole | balance | {"执行法官": f"法官{n % 30}", "备注": f"第{n + 1}户已上门催收"}


def loan_row(n: int, month: int, first_day: date) -> Row:
    balance = balance_row(n, f"XD-{n + 1:06}", month, first_day)
    if month > 1:
        return balance
    matured = first_day - timedelta(30 + n % 700)
    lent_on = str(matured - timedelta(360))
    return balance | {
        "借据编号": f"JJ-{n + 1:06}", "借款人住所": f"云汀市青棠区柳荫路{n + 1}号",
        "借款人证件号码": id_number(REGION, f"{1960 + n // 999}0823", n % 999 + 1),
        "经办支行": "青棠支行", "合同签订日": lent_on, "放款日": lent_on, "到期日": str(matured),
        "放款金额": balance["本金余额"], "年利率": "4.35%", "罚息年利率": "6.525%",
        "担保方式": "信用", "还款方式": "按月付息到期还本"}


class AgedBank:
    """The file age.json says how far the bank has come."""

    def __init__(self, chain: Consortium, loans: int) -> None:
        self.chain, self.config = chain, chain.chain / "bank/config.yaml"
        self.file = chain.folder / "age.json"
        is_new = not self.file.exists()
        self.age: dict[str, Any] = self.set_up(loans) if is_new else json.loads(
            self.file.read_bytes())
        self.port, self.loans = self.age["port"], self.age["loans"]
        chain.start_all()
        if is_new:
            for name, role in ("yu", "officer"), ("feng", "reviewer"):
                add_staff_account(self.config, name, name, role, BRANCH, PASSWORDS[name])
        self.note()
        self.sign_in()

    def set_up(self, loans: int) -> dict[str, Any]:
        facts, port = self.chain.folder / "suit-facts.json", free_ports(1)
        facts.write_text(json.dumps(suit_facts([])), "utf-8")
        with open(self.config, "a", encoding="utf-8") as config:
            config.write(f"pages_port: {port}\nsuits: {facts}\n")
        return {"port": port, "loans": loans, "month": 0, "staff": 0,
                "first_day": str(date.today() - timedelta(MONTH_DAYS * (MONTHS - 1) + 1))}

    def note(self, **news: float) -> None:
        self.age |= news
        self.file.write_text(json.dumps(self.age), "utf-8")

    def sign_in(self) -> None:
        self.pages = {name: BankPageClient(self.port, name, PASSWORDS[name])
                      for name in ("yu", "feng")}

    def process_file(self, name: str) -> Path:
        return Path(f"/proc/{self.chain.children['bank'].pid}/{name}")

    def memory_mb(self, kind: str) -> float:
        return int(self.process_file("status").read_text().split(f"{kind}:")[1].split()[0]) / 1024

    def disk_mb(self) -> float:
        return sum(one.stat().st_size for one in self.config.parent.rglob("*")
                   if one.is_file()) / 2**20

    def import_sheet(self, name: str, rows: list[Row]) -> None:
        self.sign_in()
        lines = [list(rows[0]), *(list(one.values()) for one in rows)]
        upload = SheetImport(self.pages["yu"], {name: as_csv(lines)}, unfolds=False)
        preview = upload.preview()
        assert not preview["reading"]["faults"], preview["reading"]["faults"][:3]
        assert preview["counts"]["changed" if self.age["month"] else "new"] == len(rows)
        outcome = upload.carry_out(self.pages["feng"])
        assert outcome["state"] == "done", outcome

    def import_month(self) -> None:
        month, first_day = self.age["month"] + 1, date.fromisoformat(self.age["first_day"])
        cases = [case_row(n, month, first_day) for n in range(self.loans // 2)]
        loans = [loan_row(n, month, first_day) for n in range(self.loans // 2)]
        if month == 1:
            self.import_sheet("案件台账.csv", cases)
            self.import_sheet("贷款.csv", loans)
        else:
            self.import_sheet("余额表.csv", cases + loans)
        self.note(month=month)

    def wait_for_lists(self) -> list[str]:
        """Returns the references of the suits."""
        wait_until(lambda: due(self.chain) == 0, 0.5)
        self.sign_in()
        browser = Browser(self, "yu")
        wait_until(lambda: not json.loads(browser.get("today"))["unseen"], 0.5)
        page = json.loads(browser.get("suits"))
        assert len(page["suits"]) == len(page["loans"]) == self.loans // 2, page["left"]
        return [suit["reference"] for suit in page["suits"]]


@contextmanager
def timed(bank: AgedBank, work: str, bar: str = "") -> Iterator[None]:
    begin, before_ms = time.monotonic(), processor_ms(bank.chain)
    yield
    row(f"{work}, s", f"{time.monotonic() - begin:.1f}", 0, bar)
    row("  of processor, s", f"{(processor_ms(bank.chain) - before_ms) / 1000:.1f}")


def measure_month(bank: AgedBank) -> None:
    month = bank.age["month"] + 1
    bank.process_file("clear_refs").write_text("5")  # resets the peak
    with timed(bank, f"month {month}, from upload to the lists", "at most 120" * (month > 1)):
        bank.import_month()
        bank.wait_for_lists()
    row("  peak of resident memory, MB", bank.memory_mb("VmHWM"), 0, "at most 2048")
    row("  resident memory afterwards, MB", bank.memory_mb("VmRSS"))


def measure_start(bank: AgedBank) -> None:
    bank.chain.stop("bank")
    begin = time.monotonic()
    bank.chain.start_all()
    bank.sign_in()
    Browser(bank, "yu").get("today")
    row("from a start to the to-do page, s", f"{time.monotonic() - begin:.1f}", 0, "at most 10")
    row("  of processor, s", f"{processor_ms(bank.chain) / 1000:.1f}")


def page_openers(bank: AgedBank, suit: str, pool: ThreadPoolExecutor) -> dict[str, Opener]:
    """The requests of one step go out together, and each has a connection of its own."""
    def opener(*steps: list[str], user: str = "yu") -> Opener:
        browsers = {path: Browser(bank, user) for step in steps for path in step}
        return lambda: [list(pool.map(lambda path: browsers[path].get(path), step))
                        for step in steps]
    case, open_todos = f"suits/{quote(suit)}", opener(["today"])

    def change_and_open_todos() -> None:
        """Without a change, the bank would send the page that it has built before."""
        memo = {"act": "add", "text": "电话催收", "due_on": str(date.today() + timedelta(300))}
        ask(bank.pages["yu"], f"suits/{suit}/memos", memo)
        open_todos()
    return {"the to-do page after a change": change_and_open_todos,
            "the list": opener(["suits", "today/steps", "hearings", "settlements"]),
            "its search": opener(["memos/texts"]),
            "a case": opener([case], [f"{case}/timeline", f"{case}/days?next=todo",
                                      f"{case}/motions"]),
            "the report": opener(["reports?from=2000-01-01"], user="feng")}


def waits_ms(open_page: Opener) -> list[float]:
    waits = []
    for _ in range(CALLS):
        begin = time.monotonic()
        open_page()
        waits.append((time.monotonic() - begin) * 1000)
    return waits


def sign_in_poller(bank: AgedBank, number: int) -> Browser:
    name, role = f"staff{number}", "reviewer" if number % 5 == 0 else "officer"
    if number >= bank.age["staff"]:
        add_staff_account(bank.config, name, name, role, BRANCH, PASSWORD)
    bank.pages[name] = BankPageClient(bank.port, name)
    browser = Browser(bank, name)
    browser.headers = browser.headers | {"X-Unattended": "1"}
    return browser


@contextmanager
def staff_polling(bank: AgedBank, pages: int) -> Iterator[None]:
    with ThreadPoolExecutor(2) as pool:
        browsers = list(pool.map(lambda number: sign_in_poller(bank, number), range(pages)))
    bank.note(staff=max(pages, bank.age["staff"]))
    over = threading.Event()
    with ThreadPoolExecutor(pages) as pool:
        jobs = [pool.submit(stay_open, one, n, pages, over) for n, one in enumerate(browsers)]
        try:
            wait_until(lambda: all(one.waits_ms for one in browsers), TICK_S)
            yield
        finally:
            over.set()
    for job in jobs:
        job.result()


def measure_pages(bank: AgedBank, suit: str, pages: int) -> None:
    with ThreadPoolExecutor(4) as pool:
        openers = page_openers(bank, suit, pool)
        for name, open_page in openers.items():
            before_ms = processor_ms(bank.chain)
            row(f"{name}, median ms", statistics.median(waits_ms(open_page)), 0, PAGE_BAR)
            row("  of processor, ms", (processor_ms(bank.chain) - before_ms) / CALLS)
        if not pages:
            return
        with staff_polling(bank, pages):
            for name, open_page in openers.items():
                waits = waits_ms(open_page)
                row(f"{name}, {pages} polling: median, worst",
                    f"{statistics.median(waits):.0f}, {max(waits):.0f}", 0, PAGE_BAR)


def measure_export(bank: AgedBank, suits: list[str]) -> None:
    """bench_list_file.py times the last request, which makes the file."""
    browser = Browser(bank, "yu")
    with timed(bank, "the export's cells"):
        browser.get("memos")
        for at in range(0, len(suits), CASES_OF_REQUEST):
            browser.get("memos?cases=" + quote(",".join(suits[at:at + CASES_OF_REQUEST])))


def measure_bank(bank: AgedBank, pages: int) -> None:
    bank.wait_for_lists()
    measure_start(bank)
    suits = bank.wait_for_lists()
    measure_pages(bank, suits[len(suits) // 2], pages)
    memory_mb, disk_mb = bank.memory_mb("VmRSS"), bank.disk_mb()
    row("resident memory, MB", memory_mb, 0, "at most 1024")
    row("disk, MB", disk_mb)
    if bank.age["month"] == 1:
        bank.note(first_memory_mb=memory_mb, first_disk_mb=disk_mb)
    else:
        row("  memory, times that of month 1", f"{memory_mb / bank.age['first_memory_mb']:.2f}", 0,
            "at most 1.2")
        added_kb = (disk_mb - bank.age["first_disk_mb"]) * 1024
        row("  disk for each loan and month, KB",
            f"{added_kb / bank.loans / (bank.age['month'] - 1):.1f}")
    measure_export(bank, suits)


def age_and_measure(bank: AgedBank, months: int, pages: int) -> None:
    if bank.age["month"] == 0:
        head(f"{bank.loans} loans, half in suit, month 1", "")
        measure_month(bank)
        measure_bank(bank, pages)
        if months == 1:
            return
    head(f"{bank.loans} loans, half in suit, month {max(months, bank.age['month'])}", "")
    while bank.age["month"] < months - 1:
        with timed(bank, f"month {bank.age['month'] + 1}, without the lists"):
            bank.import_month()
    if bank.age["month"] < months:
        bank.wait_for_lists()
        measure_month(bank)
    measure_bank(bank, pages)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("loans", type=int, nargs="?", default=LOANS)
    parser.add_argument("--months", type=int, choices=range(1, MONTHS + 1), default=MONTHS)
    parser.add_argument("--pages", type=int, default=PAGES, help="staff who poll")
    parser.add_argument("--keep", type=Path, metavar="FOLDER")
    asked = parser.parse_args()
    schemas.Api.is_checking = False
    waiting.PATIENCE_S = 3600
    with TemporaryDirectory() as temporary, Consortium(
            kept=(asked.keep or Path(temporary)).resolve()) as chain:
        age_and_measure(AgedBank(chain, asked.loans), asked.months, asked.pages)
        chain.stop_all()


if __name__ == "__main__":
    main()
