#!/usr/bin/env python3
"""A morning's docket entries from the courts' case system, through the platform and its call-backs,
into the bank's statuses and last days. Each suit gets a hearing and, if more entries are asked for,
its judge, a service and the day for proof. Bank, platform, three courts and the case system share
this machine. Nine suits are drafted and filed; the others are their copies (copy_suits.c), each
with a receipt of its own and a loan of 29 records.

    GUZHENG=build/guzheng bench/bench_docket.py [ENTRIES [ENTRIES_A_SUIT]]
"""
import json
import os
import sqlite3
import subprocess
import sys
import time
from contextlib import closing
from datetime import timedelta
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from support import schemas
from support.bank.case_commands import CaseCommands
from support.consortium import PROGRAM, free_ports
from support.court.court_client import CourtPlatform, signed_headers
from support.loans.claim_examples import ExampleLoan, push_example_loans
from support.suits.defendant_phone_checks import sign_in_officer

from bench_looks import TODAY, due, life
from bench_pages import wait_until
from bench_province import CaseSystem, configure
from table import head, row

SIZES, LOT = [10_000, 1], 100
HEARING = TODAY + timedelta(days=30)
Suit = tuple[str, str, str]  # reference, the receipt's number, a defendant


def ask(chain: Any, side: str, sql: str) -> list[Any]:
    path = {"bank": chain.chain / "bank/bank.sqlite",
            "court": chain.place / "platform/court.sqlite"}
    with closing(sqlite3.connect(f"file:{path[side]}?mode=ro", uri=True, timeout=60)) as db:
        return db.execute(sql).fetchall()


def processor_s(chain: Any, name: str) -> float:
    fields = Path(f"/proc/{chain.children[name].pid}/stat").read_text("ascii").split()
    return (int(fields[13]) + int(fields[14])) / os.sysconf("SC_CLK_TCK")


def push_loans(chain: Any, loans: int, contracts: bool) -> None:
    """Their contracts, or all their other records."""
    for at in range(0, loans, LOT):
        lot = [ExampleLoan(n, life(400 + n % 300, 11)) for n in range(at, min(at + LOT, loans))]
        for loan in lot:
            loan.items = [i for i in loan.items if (i["kind"] == "loan.contract") == contracts]
        push_example_loans(chain.api_port, lot)


def hand_in(chain: Any, lines: list[bytes]) -> None:
    filer = chain.filing_client()
    for at in range(0, len(lines), LOT):
        body = b"".join(lines[at:at + LOT])
        filer.connection.request("POST", "/v1/filings", body, signed_headers(
            filer.key, "POST", "/v1/filings", body, "application/x-ndjson"))
        results = json.load(filer.connection.getresponse())["results"]
        if refused := [r for r in results if r["result"] != "received"]:
            sys.exit(f"a suit was not taken: {refused[0]}")


def is_filed(desk: CaseCommands, reference: str) -> bool:
    return bool(desk.ask("yu", "file", reference)[0] == 0)


def add_suits(chain: Any, desk: CaseCommands, suits: int) -> list[Suit]:
    references = [d["reference"] for d in desk.ask("yu", "draft", "--all")[1]["drafts"]]
    for reference in references:
        desk.ask("feng", "approve", reference, "--confirm")
        wait_until(partial(is_filed, desk, reference), 1)
    wait_until(lambda: ask(chain, "bank", "SELECT count(*) FROM filing WHERE version > 0")[0][0]
               == len(references), 0.2)
    push_loans(chain, suits, contracts=True)
    chain.stop("bank")
    build = Path(PROGRAM).parent
    subprocess.run(["ninja", "-C", build, "bench/copy_suits"], check=True, capture_output=True)
    lines = subprocess.run([build / "bench/copy_suits", desk.config, "lines"], check=True,
                           stdout=subprocess.PIPE).stdout.splitlines(keepends=True)
    hand_in(chain, lines)
    chain.start_all()
    push_loans(chain, suits, contracts=False)
    receipts = dict(ask(chain, "court", "SELECT reference, receipt_id FROM filed"))
    return [(line["reference"], receipts[line["reference"]],
             next(p["name"] for p in line["participants"] if p["role"] == "defendant"))
            for line in map(json.loads, lines)]


def take_over(chain: Any, news: list[tuple[str, str, dict[str, Any]]]) -> list[float]:
    """Seconds until the platform has them all, the bank's statuses, and its days."""
    first, begin = len(CaseSystem.events) + 1, time.monotonic()
    CaseSystem.events += [
        {"offset": n, "nodeCode": code, "outerCaseId": receipt, "nodeData": says,
         "nodeTime": f"{TODAY} 09:00:00"} for n, (code, receipt, says) in enumerate(news, first)]
    last = [(len(CaseSystem.events),)]
    is_read = "SELECT after_change = (SELECT max(place) FROM loan_change) FROM look_feed"
    stages = [lambda: ask(chain, "court", "SELECT after_event FROM case_feed") == last,
              lambda: ask(chain, "bank", "SELECT sum(version) FROM filing")
              == ask(chain, "court", "SELECT sum(version) FROM filed"),
              lambda: ask(chain, "bank", is_read)[0][0] and due(chain) == 0]
    times = []
    for is_over in stages:
        wait_until(is_over, 0.25)
        times.append(time.monotonic() - begin)
    return times


def morning(suits: list[Suit], each: int) -> list[tuple[str, str, dict[str, Any]]]:
    """One step of all suits, then the next: the bank hears of each suit as often as can be."""
    def steps(who: str) -> list[tuple[str, dict[str, Any]]]:
        return [("N040", {"hearing": f"{HEARING} 09:00", "room": "第一法庭", "judge": "钟衡"}),
                ("N020", {"judge": "钟衡"}), ("N030", {"who": who, "result": "已签收"}),
                ("N038", {"until": f"{HEARING - timedelta(days=7)}"})]
    return [(steps(who)[n][0], receipt, steps(who)[n][1])
            for n in range(each) for _, receipt, who in suits]


def check_days(staff: Any, suits: list[Suit]) -> None:
    for reference, _, _ in suits[::max(1, len(suits) // 20)]:
        rows = staff.ask(f"suits/{reference}/days")["rows"]
        if [r["last"] for r in rows if r["code"] == "hearing"] != [f"{HEARING}"]:
            sys.exit(f"{reference} lacks its hearing: {rows}")


def is_list_current(staff: Any) -> bool:
    return bool(staff.ask("suits")["left"] == 0)


def measure_morning(chain: Any, staff: Any, suits: list[Suit], each: int) -> dict[str, float]:
    before = {name: processor_s(chain, name) for name in ("court", "bank")}
    begin = time.monotonic()
    platform, statuses, _ = take_over(chain, morning(suits, each))
    staff.ask("today?duties=all")
    today = time.monotonic() - begin
    wait_until(partial(is_list_current, staff), 2)
    return {"platform": platform, "statuses": statuses, "today": today,
            "list": time.monotonic() - begin,
            **{name: processor_s(chain, name) - used for name, used in before.items()}}


def measure(entries: int, each: int) -> dict[str, float]:
    call_port = free_ports(3)
    with CourtPlatform(call_back=f"http://127.0.0.1:{call_port}/court-calls") as chain:
        desk, bank = CaseCommands(chain), SimpleNamespace(pages_port=call_port + 1)
        configure(chain, call_port + 2)
        with open(desk.config, "a", encoding="utf-8") as config:
            config.write(f"court_url: http://127.0.0.1:{chain.court_port}\ncourt_key: http.pem\n"
                         f"court_base: https://court.example\npages_port: {bank.pages_port}\n"
                         f"court_call_port: {call_port}\n"
                         f"court_call_base: http://127.0.0.1:{call_port}\n")
            for use in ("http", "receipt"):
                key = (chain.place / f"{use}.vkey").read_text("utf-8").strip()
                config.write(f"court_{use}_keys: ['{key}']\n")
        chain.start("court")
        desk.set_up()
        suits = add_suits(chain, desk, entries // each)
        take_over(chain, [("N010", receipt, {"number": f"（2026）鲁9902民初{n}号", "fee": "50.00"})
                          for n, (_, receipt, _) in enumerate(suits, 1)])
        # A case number makes the platform list the suit's files.
        wait_until(lambda: not ask(chain, "court", "SELECT 1 FROM file_list"
                                   " WHERE listed < changes LIMIT 1"), 1)
        staff = sign_in_officer(desk, bank)
        wait_until(partial(is_list_current, staff), 2)
        seconds = measure_morning(chain, staff, suits, each)
        check_days(staff, suits)
    return seconds


def main() -> None:
    schemas.Api.is_checking = False
    entries, each = [*map(int, sys.argv[1:]), *SIZES[len(sys.argv) - 1:]]
    head(f"docket: {entries} entries, {each} a suit, seconds")
    seconds = measure(entries, each)
    for name, work in (("platform", "until the platform has them"),
                       ("statuses", "until the bank's statuses have them"),
                       ("today", "until the page of today has them"),
                       ("list", "until the list of suits has them"),
                       ("court", "  of processor, platform"),
                       ("bank", "  of processor, bank")):
        row(work, f"{seconds[name]:.1f}")


if __name__ == "__main__":
    main()
