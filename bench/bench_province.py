#!/usr/bin/env python3
"""A province's courts: how long clerks wait for their pages. All filings are of one court, whose
lists are then the longest; a tenth waits for a decision, the others have their case number. One
more clerk accepts a full batch of clean suits meanwhile.

Then it measures the slowest list after a start, after a takeover and at midnight. A standby opens
the database only once it has the lease, so a start after `kill -9` stands for the takeover.

    GUZHENG=build/guzheng bench/bench_province.py [FILINGS [CLERKS]]
"""
import http.client
import json
import os
import random
import subprocess
import sys
import threading
import time
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any, ClassVar
from urllib.parse import parse_qsl, quote, urlsplit

from support import schemas
from support.consortium import PROGRAM
from support.court.acceptable_suits import AcceptableSuits
from support.court.court_client import (
    CourtPlatform, build_filing, filing_party, ndjson, signed_headers)
from support.court.court_commands import CourtCommands
from support.court.court_restore import CourtPageClient
from support.waiting import is_listening, until

from check_digits import credit_code
from table import head, row

ROOT = Path(__file__).resolve().parents[1]


FILINGS, CLERKS, EVIDENCE, BATCH = 20_000, 50, 6, 200
ROUND_S, ROUNDS = 30, 2  # an open inbox asks again after 30 s
REPEATS = 5
SUPERVISORS = {"supervisor-high": "鲁", "supervisor-city": "鲁99", "supervisor-basic": "鲁9902"}
LISTS = [*(("clerk", path) for path in ("inbox?view=decide", "inbox?view=accepted", "counts",
                                        "inbox?q=JJ-P100", "cases", "forwards", "batches")),
         ("supervisor-high", "late")]
FIRST_REQUEST_S, BEFORE_MIDNIGHT_S, WATCHED_S = 4, 2, 5
CLOCK_READ_S = 2  # libfaketime reads its file once a second
DAY_S, BEIJING_S = 24 * 3600, 8 * 3600


class CaseSystem(BaseHTTPRequestHandler):
    """It gives each case its number at once; that of sandbox/ takes longer with each case."""
    protocol_version, wbufsize = "HTTP/1.1", -1
    cases: ClassVar[dict[str, Any]] = {}
    events: ClassVar[list[Any]] = []

    def reply(self, result: Any) -> None:
        body = json.dumps({"status": 200, "result": result}).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self) -> None:
        asked = dict(parse_qsl(urlsplit(self.path).query))
        if "after" in asked:
            self.reply(self.events[int(asked["after"]):int(asked["after"]) + int(asked["limit"])])
        else:
            self.reply([case for case in [self.cases.get(asked["outerCaseId"])] if case])

    def do_POST(self) -> None:
        receipt = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["outerCaseId"]
        number = f"（2026）鲁9902民初{len(self.cases) + 1}号"
        self.cases[receipt] = {"outerCaseId": receipt, "caseNo": number}
        self.events.append({"offset": len(self.events) + 1, "nodeCode": "N010",
                            "outerCaseId": receipt, "nodeData": {"number": number},
                            "nodeTime": time.strftime("%Y-%m-%d %H:%M:%S")})
        self.reply(self.cases[receipt])

    def log_message(self, *_: Any) -> None:
        pass


def configure(chain: Any, pages_port: int) -> None:
    cases = ThreadingHTTPServer(("127.0.0.1", chain.base_port + 6), CaseSystem)
    threading.Thread(target=cases.serve_forever, daemon=True).start()
    (chain.place / "case.key").write_text("key\n", encoding="ascii")
    (chain.place / "case.key").chmod(0o600)
    mapping = json.loads((ROOT / "data/court/case-system-2020.json").read_bytes())
    del mapping["file_path"]  # CaseSystem would take each uploaded file for a new case.
    (chain.place / "mapping.json").write_text(json.dumps(mapping), "utf-8")
    with open(chain.place / "platform.yaml", "a", encoding="utf-8") as config:
        config.write(f"pages_port: {pages_port}\ncase_system_key: case.key\n"
                     f"case_system_url: http://127.0.0.1:{cases.server_port}\n"
                     "case_system: mapping.json\n")


def send(filer: Any, *lines: Any) -> None:
    """Past the filer's own way of asking, whose check of each answer takes longer than it."""
    body = ndjson(*lines)
    filer.connection.request("POST", "/v1/filings", body, signed_headers(
        filer.key, "POST", "/v1/filings", body, "application/x-ndjson"))
    results = json.load(filer.connection.getresponse())["results"]
    if refused := [r for r in results if r["result"] != "received"]:
        sys.exit(f"a suit was not taken: {refused[0]}")


def hand_in(chain: Any, filer: Any, filings: int) -> None:
    """The clean suits come first, because a batch is drawn from the most urgent."""
    clean = AcceptableSuits(chain, filer, BATCH)
    send(filer, *(clean.build_filing(f"C{n}") for n in range(BATCH)))
    evidence = [{**clean.evidence[0][0], "number": n + 1} for n in range(EVIDENCE)]
    for begin in range(0, filings, BATCH):
        send(filer, *(build_filing(f"P{n}", evidence=evidence, participants=[
            filing_party("plaintiff", "91379999MA00000016"),
            filing_party("defendant", credit_code(2, "379999", f"{n:08}"), name=f"云汀第{n}商店")])
            for n in range(begin, min(begin + BATCH, filings))))


def register(clerk: Any, cases: int) -> float:
    """Cases a second, from the first act to the last number."""
    begin = time.monotonic()
    for n in range(cases):
        status, answer = clerk.ask("POST", f"filings/ccb.sd/P{n}/acts", {"act": "accept"})
        if status != 200:
            sys.exit(f"a suit was not accepted: {answer}")
    if not until(lambda: clerk.ask("GET", "counts")[1]["approved"] == 0, seconds=cases):
        sys.exit("the case numbers do not come")
    return cases / (time.monotonic() - begin)


def work(staff: dict[str, Any], number: int, filings: int, waits: dict[str, list[float]]) -> None:
    """In each round he sees all pages once, at moments of his own, and decides one suit."""
    clerk = staff["clerk"]
    connection = http.client.HTTPConnection("127.0.0.1", clerk.port, timeout=300)
    rng, begin = random.Random(number), time.monotonic()
    for turn in range(ROUNDS):
        own = f"filings/ccb.sd/P{filings - 1 - number * ROUNDS - turn}"
        pages = [("inbox", "inbox?view=decide", None), ("counts", "counts", None),
                 ("registered cases", "inbox?view=accepted", None),
                 ("service and forwarding", "forwards", None),
                 ("cases in hand", "cases", None), ("batches", "batches", None),
                 ("a search by number", "inbox/find", json.dumps(
                     {"q": credit_code(2, "379999", f"{rng.randrange(filings):08}")})),
                 ("a search", "inbox?q=" + quote(f"第{rng.randrange(filings)}商店"), None),
                 ("a filing", own, None), ("accepting it", f"{own}/acts", '{"act": "accept"}')]
        if number < len(SUPERVISORS):
            pages.append((list(SUPERVISORS)[number], "late?kind=open", None))
        moments = sorted((turn + rng.random()) * ROUND_S for _ in pages)
        for moment, (name, path, body) in zip(moments, pages, strict=True):
            time.sleep(max(0, begin + moment - time.monotonic()))
            asked = time.monotonic()
            connection.request("POST" if body else "GET", f"/api/{path}", body,
                               staff.get(name, clerk).headers)
            answer = connection.getresponse()
            content = answer.read()
            waits[name].append((time.monotonic() - asked) * 1000)
            if answer.status != 200 or content.startswith(b'{"filings":[]'):
                sys.exit(f"{name}: {answer.status} {content[:200]!r}")


def accept_batch(port: int, waits: dict[str, list[float]]) -> None:
    clerk = CourtPageClient(port, "clerk")

    def ask(name: str, path: str, body: Any) -> Any:
        asked = time.monotonic()
        status, answer = clerk.ask("POST", path, body)
        waits[name].append((time.monotonic() - asked) * 1000)
        if status != 200:
            sys.exit(f"{name}: {status} {answer}")
        return answer
    time.sleep(ROUND_S / 2)
    batch = ask("drawing a sample", "batches", {"organisation": "ccb.sd"})["batches"][0]
    for sample in batch["samples"]:
        ask("accepting it", f"filings/ccb.sd/{sample['reference']}/acts", {"act": "accept"})
    rest = [one["reference"] for one in batch["rest"]]
    answer = ask(f"accepting {len(rest)} at once", "batches/accept",
                 {"batch": batch["id"], "references": rest})
    if answer["skipped"]:
        sys.exit(f"the batch was not accepted whole: {answer}")


def show_page_costs(chain: Any, staff: dict[str, Any]) -> None:
    """Processor time, unlike waiting time, depends little on what else the machine does."""
    def processor_ms() -> float:
        fields = Path(f"/proc/{chain.children['court'].pid}/stat").read_text("ascii").split()
        return (int(fields[13]) + int(fields[14])) * 1000 / os.sysconf("SC_CLK_TCK")
    lists = ("inbox?view=decide", "inbox?q=JJ-P100", "cases", "forwards", "batches")
    for user, path in [*(("clerk", p) for p in lists), *((name, "late") for name in SUPERVISORS)]:
        staff[user].ask("GET", path)
        before = processor_ms()
        for _ in range(REPEATS):
            staff[user].ask("GET", path)
        row(f"{user}, {path}, processor ms", f"{(processor_ms() - before) / REPEATS:.0f}")


def measure(chain: Any, port: int, filings: int, clerks: int) -> None:
    staff = {name: CourtPageClient(port, name) for name in ("clerk", *SUPERVISORS)}
    waits: dict[str, list[float]] = defaultdict(list)
    with ThreadPoolExecutor(clerks + 1) as pool:
        batch = pool.submit(accept_batch, port, waits)
        list(pool.map(lambda n: work(staff, n, filings, waits), range(clerks)))
        batch.result()
    for name, times in sorted(waits.items()):
        row(f"{name}, ms: median, worst", f"{sorted(times)[len(times) // 2]:.0f}, "
            f"{max(times):.0f}", 0, "at most 300")
    show_page_costs(chain, staff)


class RestartedCourt:
    """Runs the courts' platform with a clock that can be put forward."""

    def __init__(self, chain: Any, port: int) -> None:
        self.chain, self.port = chain, port
        self.clock, self.ahead_s = chain.folder / "clock", 0
        self.staff: dict[str, Any] = {}
        self.advance_clock(0)

    def start(self) -> None:
        """Returns when the process's fifth second begins, or later if it does not listen yet."""
        begin = time.monotonic()
        library, = Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1")
        with open(self.chain.folder / "court.log", "ab") as log:
            self.chain.children["court"] = child = subprocess.Popen(
                [PROGRAM, "court", "--config", self.chain.place / "platform.yaml"],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                env={**os.environ, "LD_PRELOAD": str(library), "FAKETIME_CACHE_DURATION": "1",
                     "FAKETIME_TIMESTAMP_FILE": str(self.clock),
                     "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0"})
        until(lambda: is_listening(self.port) or child.poll() is not None)
        if child.poll() is not None:
            sys.exit("the platform does not start: " + self.chain.log("court"))
        self.sign_in()
        time.sleep(max(0, begin + FIRST_REQUEST_S - time.monotonic()))

    def sign_in(self) -> None:
        self.staff = {name: CourtPageClient(self.port, name) for name in dict(LISTS)}

    def slowest_list_ms(self, seconds: float) -> float:
        """Asks for all lists in turn, at least once and for at least this long."""
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=600)
        end, slowest = time.monotonic() + seconds, 0.0
        while time.monotonic() < end:
            for user, path in LISTS:
                asked = time.monotonic()
                connection.request("GET", f"/api/{path}", None, self.staff[user].headers)
                answer = connection.getresponse()
                content = answer.read()
                slowest = max(slowest, time.monotonic() - asked)
                if answer.status != 200:
                    sys.exit(f"{path}: {answer.status} {content[:200]!r}")
        return slowest * 1000

    def advance_clock(self, seconds: int) -> None:
        self.ahead_s += seconds
        self.clock.with_suffix(".new").write_text(f"+{self.ahead_s}\n", encoding="ascii")
        self.clock.with_suffix(".new").replace(self.clock)

    def measure(self) -> dict[str, float]:
        self.start()
        waits = {"after a start": self.slowest_list_ms(WATCHED_S)}
        self.chain.kill("court")
        self.start()
        waits["after a takeover"] = self.slowest_list_ms(WATCHED_S)
        to_midnight_s = DAY_S - (int(time.time()) + self.ahead_s + BEIJING_S) % DAY_S
        self.advance_clock(max(0, to_midnight_s - BEFORE_MIDNIGHT_S - CLOCK_READ_S))
        time.sleep(CLOCK_READ_S)
        self.sign_in()
        waits["at midnight"] = self.slowest_list_ms(BEFORE_MIDNIGHT_S + WATCHED_S)
        self.chain.stop("court")
        return waits


def measure_restarts(chain: Any, port: int) -> None:
    chain.stop("court")
    ours = RestartedCourt(chain, port).measure()
    head("courts: the slowest list, ms")
    for moment, wait_ms in ours.items():
        row(moment, wait_ms, 0, "at most 300")


def main() -> None:
    schemas.Api.is_checking = False
    filings = int(sys.argv[1]) if len(sys.argv) > 1 else FILINGS
    clerks = int(sys.argv[2]) if len(sys.argv) > 2 else CLERKS
    waiting = max(filings // 10, clerks * ROUNDS + 1)
    head(f"courts: {filings} filings, {clerks} clerks", "")
    with CourtPlatform() as chain:
        configure(chain, chain.base_port + 7)
        chain.start_all()
        filer = chain.start_platform()
        desk = CourtCommands(chain)
        for name, court in SUPERVISORS.items():
            desk.add_account(name, court, "supervisor")
        hand_in(chain, filer, filings)
        clerk = CourtPageClient(chain.base_port + 7, "clerk")
        row("suits accepted and numbered a second", register(clerk, filings - waiting))
        measure(chain, clerk.port, filings, clerks)
        measure_restarts(chain, clerk.port)


if __name__ == "__main__":
    main()
