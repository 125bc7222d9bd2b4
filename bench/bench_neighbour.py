#!/usr/bin/env python3
"""How long a defendant's page takes beside a co-defendant who reads and downloads as fast as the
gateway allows: 64 connections, a burst of 300 requests, then 30 a second. The script keeps to those
limits itself, on loopback. The peer is the same page alone.

    GUZHENG=build/guzheng bench/bench_neighbour.py [SECONDS]
"""
import http.client
import statistics
import sys
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from itertools import count
from typing import Any

from support.court.court_client import CourtPlatform
from support.court.judgment_pdfs import text_to_pdf
from support.court.registered_suit import GUARANTOR, RegisteredSuit
from support.http_api.unfinished_requests import MIB, photo

from table import head, row

CONNECTIONS, BURST, PER_SECOND, SMALL_PAPERS = 64, 300, 30, 100
PAGE = ("session", "suit", "papers")
SCRATCH = bytearray(MIB)


def get(client: Any, path: str) -> int:
    link = http.client.HTTPConnection("127.0.0.1", client.port, timeout=300)
    link.request("GET", f"/party/api/{path}", None, client.headers)
    answer = link.getresponse()
    while answer.readinto(SCRATCH):
        pass
    link.close()
    return answer.status


def time_pages(client: Any, seconds: float) -> list[float]:
    waits_us, end = [], time.monotonic() + seconds
    while (begun := time.monotonic()) < end:
        assert {get(client, path) for path in PAGE} == {200}
        waits_us.append((time.monotonic() - begun) * 1e6)
        time.sleep(seconds / 200)  # This keeps him within his own budget.
    return waits_us


def read_greedily(client: Any, requests: Iterator[tuple[int, float]], paths: list[str],
                  over: threading.Event) -> int:
    served = 0
    for n, due in requests:
        if over.wait(max(0, due - time.monotonic())):
            break
        served += get(client, paths[n % len(paths)]) == 200
    return served


def measure(case: Any, seconds: float) -> None:
    for party in (2, 3):
        case.add_docket_entry("clerk", "served", party=party)
    greedy, other = case.sign_in_shopkeeper(), case.page.sign_in_defendant(case.number, GUARANTOR)
    files = [text_to_pdf("收条"), *(photo(19 * MIB, n) for n in range(3)),
             *(photo(1000 + n) for n in range(SMALL_PAPERS))]
    pdf, large, *_ = (greedy.submit("hand_in", file, name="流水", text="还款")[1]["number"]
                      for file in files)
    paths = [*PAGE * 3, f"papers/{large}/file", f"papers/{pdf}/file?view=page&page=1",
             "suit/case.html"]
    assert {get(greedy, path) for path in paths} == {200}
    alone, over = time_pages(other, seconds / 2), threading.Event()
    requests = enumerate(count(time.monotonic() - BURST / PER_SECOND, 1 / PER_SECOND))
    with ThreadPoolExecutor(CONNECTIONS) as pool:
        readers = [pool.submit(read_greedily, greedy, requests, paths, over)
                   for _ in range(CONNECTIONS)]
        try:
            beside = time_pages(other, seconds)
        finally:
            over.set()
    head("a defendant beside a greedy one, µs", "alone")
    row("his page, mean", statistics.mean(beside), statistics.mean(alone), "at most 2 x")
    row("his page, worst", max(beside), max(alone))
    row("answers that the greedy one got", sum(reader.result() for reader in readers))


if __name__ == "__main__":
    with CourtPlatform() as platform:
        measure(RegisteredSuit(platform), float(sys.argv[1]) if sys.argv[1:] else 8)
