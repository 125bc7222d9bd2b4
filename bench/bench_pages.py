#!/usr/bin/env python3
"""How long the bank's pages wait at a month's end: thousands of suits, hundreds of open pages that
ask by themselves as the real ones do, somebody who opens one page after the other, and a large file
that comes in. Bank, three courts and all callers share this machine.

Nine suits are drafted, and most of them approved and filed; the others are their copies, each on a
loan of its own (copy_suits.c). Everybody sees all of them. Each page belongs to another signed-in
member of staff, and the audit log must have their reads afterwards. One in twenty has a duty of his
own, so that the bank builds his to-do list for him alone. Further loans have running plans.
While the file comes in, the bank also records the tallies of TALLIES loans.

    GUZHENG=build/guzheng bench/bench_pages.py [SUITS [PAGES [ROWS [PLANS [TALLIES]]]]]
"""
import base64
import http.client
import json
import re
import subprocess
import sys
import threading
import time
import urllib.request
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from support.bank.audit_log import add_staff_account
from support.bank.bank_pages import PASSWORD, BankPageClient
from support.bank.suit_corrections import BankWithWebUi, DraftedSuit
from support.consortium import PROGRAM, Consortium, count
from support.loans.claim_examples import ExampleLoan, push_example_loans

import repayments
from bench_looks import due, life
from bench_tallies import count_tallies, hold_tallies, start_a_day_ahead, start_tallies
from table import head, row

SIZES = [5000, 400, 200_000, 1000, 5000]
TICK_S = 5
# What an open page asks by itself, every so many ticks; one page in four shows the batches.
ASKED = {"today": 1, "robots/waiting": 2, "publishing": 6, "business": 6}
PATIENCE_S = 1800  # The platform takes over ten minutes to list the files of 10,000 new cases.


def wait_until(is_so: Callable[[], Any], step_s: float) -> None:
    end = time.monotonic() + PATIENCE_S
    while not is_so():
        if time.monotonic() > end:
            sys.exit("the pages do not show it")
        time.sleep(step_s)


def make_originals(desk: Any) -> Any:
    """One stays approved, one a draft; the court answers the others. The approved one."""
    references = sorted(d["reference"] for d in desk.ask("yu", "draft", "--all")[1]["drafts"])
    for reference in references[1:]:
        desk.ask("feng", "approve", reference, "--confirm")
    for number, reference in enumerate(references[2:]):
        desk.ask("yu", "file", reference)
        desk.wait_for_filing_state(reference, "filed")
        if number % 2:
            desk.court.accept_with_document(reference, "受理案件通知书.pdf", b"%PDF-1.4\n")
            desk.wait_for_filing(reference, lambda filing: filing["status"]["state"] == "accepted")
    return DraftedSuit(desk, references[1])


def push_contracts(chain: Any, n: int, paper: bytes) -> None:
    fields = {"borrower.kind": "小微企业主", "borrower.name": "林晓岚", "amount": "100000.00",
              "borrower.id_type": "居民身份证", "borrower.id_number": "379999198704120115",
              "borrower.phone": "15430000001",
              "rate": "3.60", "term.start": "2025-01-05", "term.end": "2026-01-05",
              "repayment_method": "按月付息到期还本", "sub_branch": "青棠支行",
              "lender": "鲁商示范银行股份有限公司云汀分行",
              "occurred_at": "2025-01-05T09:30:00+08:00"}
    lines = "".join(json.dumps({
        "event_number": f"C-{i}", "source": "demo", "kind": "loan.contract", "matter": f"C-{i}",
        "fields": {**fields, "contract_no": f"C-{i}"},
        "files": [{"field": "file/1", "name": "contract.pdf",
                   "content_base64": base64.b64encode(paper % i).decode()}]}) + "\n"
        for i in range(n))
    push_lines(chain, lines)


def push_lines(chain: Any, lines: str) -> None:
    request = urllib.request.Request(f"http://127.0.0.1:{chain.api_port}/v1/evidence/batches",
                                     lines.encode(), {"Content-Type": "application/x-ndjson"})
    with urllib.request.urlopen(request, timeout=PATIENCE_S) as answer:
        refused = [line.decode() for line in answer if json.loads(line)["status"] >= 400]
    if refused:
        sys.exit(refused[0])


def add_copies(desk: Any, suits: int, days: int = 0) -> None:
    """The court knows nothing of them, so the bank goes on without it."""
    build = Path(PROGRAM).parent
    subprocess.run(["ninja", "-C", build, "bench/copy_suits"], check=True, capture_output=True)
    desk.sign_in_staff()  # the connections have been idle for long
    push_contracts(desk.chain, suits - len(desk.get_page("suits")["suits"]),
                   b"%%PDF-1.4\n%% %d\n%%%%EOF\n")
    desk.chain.stop("bank")
    desk.court.close()
    desk.config.write_text(re.sub(r"(?m)^court_(url|key|http|receipt|read|call).*\n", "",
                                  desk.config.read_text(encoding="utf-8")), encoding="utf-8")
    subprocess.run([build / "bench/copy_suits", desk.config, str(days)], check=True)
    desk.chain.start_all()
    desk.sign_in_staff()
    wait_until(lambda: len(desk.get_page("suits")["suits"]) == suits, 2)


def add_plans(desk: Any, plans: int, first: int = 0) -> None:
    """Each is on a new loan in default, numbered from `first`. Call it after add_copies."""
    for at in range(first, first + plans, 500):
        numbers = range(at, min(at + 500, first + plans))
        push_example_loans(desk.chain.api_port, [ExampleLoan(n, life(400, 11)) for n in numbers])
    time.sleep(1)
    wait_until(lambda: due(desk.chain) == 0, 2)
    desk.chain.stop("bank")
    subprocess.run([Path(PROGRAM).parent / "bench/copy_suits", desk.config, "plans", str(plans)],
                   check=True)
    desk.chain.start_all()
    desk.sign_in_staff()
    wait_until(lambda: plans == sum(bool(item["title"]) for group in desk.get_page("settlements")[
        "groups"] if group["name"] == "履行中" for item in group["items"]), 2)


class Browser:
    def __init__(self, desk: Any, user: str) -> None:
        self.connection = http.client.HTTPConnection("127.0.0.1", desk.port, timeout=PATIENCE_S)
        self.headers = desk.pages[user].headers
        self.marks: dict[str, str] = {}
        self.waits_ms: list[float] = []

    def get(self, path: str) -> bytes:
        begin = time.monotonic()
        try:
            self.connection.request("GET", f"/api/{path}", headers=self.headers)
            answer = self.connection.getresponse()
        except ConnectionError:  # it was idle, and the server has closed it
            self.connection.close()
            self.connection.request("GET", f"/api/{path}", headers=self.headers)
            answer = self.connection.getresponse()
        text = answer.read()
        self.waits_ms.append((time.monotonic() - begin) * 1000)
        if answer.status >= 300:
            raise RuntimeError(f"{path}: {text.decode()}")
        self.marks[path.partition("?")[0]] = answer.getheader("X-Mark", "")
        return text

    def news(self, path: str) -> bytes:
        return self.get(f"{path}?since={self.marks.get(path, '')}")


def stay_open(browser: Browser, number: int, pages: int, over: threading.Event) -> None:
    asked = ASKED | ({"filings": 1} if number % 4 == 0 else {})
    due, tick = time.monotonic() + TICK_S * number / pages, number
    while not over.wait(max(0, due - time.monotonic())):
        for path in (path for path, every in asked.items() if tick % every == 0):
            browser.news(path)
        due, tick = due + TICK_S, tick + 1


def click_through(browser: Browser, reference: str, over: threading.Event) -> None:
    while not over.is_set():
        # The list of cases is sorted by the ranks of today/steps.
        for path in ("today", "today?order=kind", "suits", "today/steps", f"suits/{reference}",
                     "filings", f"filings/{reference}", "settlements"):
            browser.get(path)
            over.wait(0.2)


def other_originals(desk: Any, opened: Any) -> list[Any]:
    listed = [case["reference"] for case in desk.get_page("filings")["cases"]]
    return [DraftedSuit(desk, reference) for reference in listed
            if reference != opened.reference and not reference.startswith("COPY")]


def correct_names(browser: Browser, suits: list[Any], over: threading.Event) -> list[float]:
    """ms from each acknowledgement until the list of batches has the new name. The suits take
    turns, because no real loan gets hundreds of corrections."""
    lags_ms: list[float] = []
    browser.news("filings")
    while not lags_ms or not over.wait(1.03):
        name = f"林晓{chr(ord('岚') + len(lags_ms))}"
        suit = suits[len(lags_ms) % len(suits)]
        suit.correct_field(suit.event_number("loan.party"), "name", name)
        begin = time.monotonic()
        wait_until(lambda: name.encode() in browser.news("filings"), 0.05)  # noqa: B023
        lags_ms.append((time.monotonic() - begin) * 1000)
    return lags_ms


def report(work: str, waits_ms: list[float], bar: int) -> None:
    waits_ms.sort()
    row(f"{work}, median", f"{waits_ms[len(waits_ms) // 2]:.1f}")
    row(f"{work}, worst of {len(waits_ms)}", waits_ms[-1], 0, f"at most {bar}")


def sign_in_staff(desk: Any, number: int) -> Browser:
    name, role = f"staff{number}", "reviewer" if number % 5 == 0 else "officer"
    add_staff_account(desk.config, name, name, role, desk.branch, PASSWORD)
    desk.pages[name] = BankPageClient(desk.port, name)
    browser = Browser(desk, name)
    browser.headers = browser.headers | {"X-Unattended": "1"}  # as the pages mark their polls
    return browser


def hand_out_duties(desk: Any, people: int) -> None:
    rows = desk.get_page("today?duties=all&open=all")["duties"]
    keys = [duty["key"] for row in rows if not row["is_shared"] for duty in row.get("loans", [])]
    takers = desk.get_page(f"today/colleagues?duties=all&key={keys[0]}")["colleagues"]
    officers = [taker for taker in takers if taker["person"].startswith("staff")]
    for key, taker in zip(keys[:people], officers[::len(officers) // people], strict=False):
        handed = {"duties": "all", "key": key, "to": taker["id"]}
        if desk.pages["yu"].ask("POST", "today/hand", handed)[0] != 200:
            sys.exit("a duty was not handed over")


def logged_readers(desk: Any) -> set[str]:
    rows = desk.chain.databases["bank"].sql("SELECT json FROM audit_line")
    lines = [json.loads(text) for text, in rows]
    return {line["by"] for line in lines if line["act"] == "suit.list"}


@contextmanager
def staff_at_work(desk: Any, suit: Any, pages: int) -> Iterator[None]:
    """Reports how long the pages wait while the caller's block runs."""
    with ThreadPoolExecutor(2) as pool:
        browsers = list(pool.map(lambda number: sign_in_staff(desk, number), range(pages)))
    desk.sign_in_staff()  # the connections have been idle for long
    hand_out_duties(desk, max(1, pages // 20))
    corrected = other_originals(desk, suit)
    person, over = Browser(desk, "yu"), threading.Event()
    with ThreadPoolExecutor(pages + 2) as pool:
        try:
            jobs = [pool.submit(stay_open, b, i, pages, over) for i, b in enumerate(browsers)]
            time.sleep(TICK_S)  # until each is open
            jobs.append(pool.submit(click_through, person, suit.reference, over))
            lags = pool.submit(correct_names, Browser(desk, "yu"), corrected, over)
            yield
        finally:
            over.set()
    for job in jobs:
        job.result()
    wait_until(lambda: len(logged_readers(desk)) > pages, 0.5)
    report("open pages", [ms for b in browsers for ms in b.waits_ms], 300)
    report("pages that are opened", person.waits_ms, 300)
    report("a record until it is listed", lags.result(), 1000)


def measure(desk: Any, suit: Any, pages: int, rows: int, tallies: int = 0) -> None:
    folder = repayments.write(desk.chain.folder / "month", "month", rows)
    with staff_at_work(desk, suit, pages):
        begin, tallied = time.monotonic(), count_tallies(desk.chain)
        start_tallies(desk.chain, tallies)
        taken = count(desk.chain.submit(folder), "accepted")
        took = time.monotonic() - begin
        wait_until(lambda: not desk.chain.databases["bank"].sql(
            "SELECT 1 FROM tally_plan WHERE due_day = 1 LIMIT 1"), 0.2)
    if taken != rows:
        sys.exit(f"{taken} of {rows} rows were taken")
    row("rows of the file a second, meanwhile", rows / took)
    row("tallies recorded meanwhile", count_tallies(desk.chain) - tallied)
    status = Path(f"/proc/{desk.chain.children['bank'].pid}/status").read_text(encoding="utf-8")
    row("the bank's memory afterwards, MB", int(re.findall(r"RssAnon:\s*(\d+)", status)[0]) / 1024)


def measure_start(desk: Any) -> None:
    desk.chain.stop("bank")
    begin = time.monotonic()
    start_a_day_ahead(desk.chain, "bank")
    desk.chain.wait_ready()
    desk.sign_in_staff()
    Browser(desk, "yu").get("today")
    row("from a start until the first to-do page", (time.monotonic() - begin) * 1000)


def fill_and_measure(chain: Any, unit: str, when_filled: Callable[[], None], *sizes: int) -> None:
    suits, pages, rows, plans, tallies = [*sizes, *SIZES[len(sizes):]]
    head(f"{unit}, {suits} suits, {pages} pages, {rows} rows, {plans} plans", "")
    desk = BankWithWebUi(chain)
    suit = make_originals(desk)
    add_copies(desk, suits)
    add_plans(desk, plans)
    hold_tallies(desk)
    when_filled()
    measure(desk, suit, pages, rows, tallies)
    measure_start(desk)


def main() -> None:
    with Consortium() as chain:
        fill_and_measure(chain, "ms", lambda: None, *map(int, sys.argv[1:]))


if __name__ == "__main__":
    main()
