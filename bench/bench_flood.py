#!/usr/bin/env python3
"""How long staff wait, and how much the bank grows, while its customers' pages are flooded from
loopback with wrong passwords and with uploads that never end. No gateway stands between, and every
attempt names another person and address. The peer is the same pages before the flood.

    GUZHENG=build/guzheng bench/bench_flood.py [SECONDS]
"""
import contextlib
import http.client
import json
import re
import socket
import sys
import threading
import time
from itertools import count
from pathlib import Path
from typing import Any

from support.bank.suit_corrections import BankWithWebUi
from support.consortium import Consortium, free_ports
from support.http_api.unfinished_requests import MIB, begin_upload
from support.suits.defendant_phone_checks import DefendantPhone
from support.waiting import is_listening, until
from support.year.simulation import append_lines

from add_borrowers import parties
from bench_pages import Browser
from check_digits import id_number
from table import head, row

GUESSERS, UPLOADERS, UPLOADS_EACH, UNFINISHED_BODIES = 48, 8, 40, 200
PAGES = ("today", "suits", "filings", "publishing")


def guess(port: int, first: int, over: threading.Event) -> None:
    link = http.client.HTTPConnection("127.0.0.1", port, timeout=60)
    for n in count(first, GUESSERS):
        if over.is_set():
            return
        body = {"id_number": id_number("379999", f"{1950 + n // 999 % 50}0101", n % 999),
                "password": "a wrong password"}
        try:
            link.request("POST", "/phone/api/session", json.dumps(body),
                         {"X-Forwarded-For": f"10.{n >> 16 & 255}.{n >> 8 & 255}.{n & 255}"})
            link.getresponse().read()
        except (OSError, http.client.HTTPException):
            link.close()
        over.wait(0.02)  # The flood's own processor time must not be what staff wait for.


def hold_bodies(port: int, phones: list[Any]) -> list[socket.socket]:
    """Sends all but the last byte of every body that the bank accepts."""
    links = []
    for phone in phones:
        for _ in range(UPLOADS_EACH):
            link, refusal = begin_upload(phone, "grievances")
            if not refusal:
                link.sendall(bytes(20 * MIB - 1))
                links.append(link)
    for _ in range(UNFINISHED_BODIES):
        links.append(socket.create_connection(("127.0.0.1", port), timeout=60))
        with contextlib.suppress(OSError):
            links[-1].sendall(b"POST /phone/api/session HTTP/1.1\r\nHost: 127.0.0.1\r\n"
                              b"Content-Length: %d\r\n\r\n" % MIB + bytes(MIB - 1))
    return links


def memory_mb(chain: Any, member: str) -> float:
    status = Path(f"/proc/{chain.children['bank'].pid}/status").read_text("utf-8")
    return int(re.findall(rf"{member}:\s+(\d+)", status)[0]) / 1024


def browse(desk: Any, seconds: float) -> tuple[list[float], float]:
    """The waits for pages, and the longest for a sign-in."""
    browser, end, sign_in_ms = Browser(desk, "yu"), time.monotonic() + seconds, 0.0
    while time.monotonic() < end:
        begun = time.monotonic()
        desk.sign_in_staff()
        sign_in_ms = max(sign_in_ms, (time.monotonic() - begun) * 1000 / len(desk.pages))
        browser.headers = desk.pages["yu"].headers
        for page in PAGES * 5:
            browser.get(page)
            time.sleep(0.05)
    return browser.waits_ms, sign_in_ms


def measure(chain: Any, seconds: float) -> None:
    port = free_ports(1)
    append_lines(chain.chain / "bank/config.yaml", f"customer_port: {port}",
                 f"customer_url: http://127.0.0.1:{port}")
    desk = BankWithWebUi(chain)
    until(lambda: is_listening(port))
    numbers = list(dict.fromkeys(one["证件号码"] for one in parties(chain.folder / "overdue")))
    phones = [DefendantPhone(desk, port, number) for number in numbers[:UPLOADERS]]
    quiet, quiet_sign_in = browse(desk, seconds / 4)
    # This resets the peak of its memory.
    Path(f"/proc/{chain.children['bank'].pid}/clear_refs").write_text("5", "utf-8")
    before, over = memory_mb(chain, "VmRSS"), threading.Event()
    guessers = [threading.Thread(target=guess, args=(port, n, over)) for n in range(GUESSERS)]
    for thread in guessers:
        thread.start()
    try:
        links = hold_bodies(port, phones)
        waits, sign_in = browse(desk, seconds)
    finally:
        over.set()
        for thread in guessers:
            thread.join()
    head("staff during a flood, ms", "no flood")
    row("a page, worst", max(waits), max(quiet), "at most 300")
    row("a sign-in, worst", sign_in, quiet_sign_in, "at most 300")
    row("growth of the process at its peak, MB", memory_mb(chain, "VmHWM") - before, 0,
        "at most 200")
    for link in links:
        link.close()


if __name__ == "__main__":
    with Consortium() as consortium:
        measure(consortium, float(sys.argv[1]) if sys.argv[1:] else 20)
