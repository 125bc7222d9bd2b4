#!/usr/bin/env python3
"""Suits a second that the courts' platform takes: papers and evidence uploaded, each item checked
at the gate against the court's copy of the chain, a signed receipt for each. There is no peer:
other platforms keep this to themselves.

    GUZHENG=build/guzheng bench/bench_filing.py
"""
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from support.court.court_client import PDF, SLOTS, CourtPlatform, build_filing, filing_document, sm3

from table import head, row

SUITS, CALLERS = 200, 4
PAPER_SIZE = 100_000


def evidence(certificates: Path) -> list[tuple[bytes, bytes]]:
    """(original, certificate) of each contract."""
    return [(path.read_bytes(), (certificates / f"{path.parent.name}.gzcert").read_bytes())
            for path in sorted((certificates / "files").rglob("*.pdf"))]


def file_suit(filer: Any, number: int, original: bytes, certificate: bytes) -> None:
    """Papers of its own, and the loan's contract."""
    papers = {slot: PDF + f"{number} {slot}".encode().ljust(PAPER_SIZE) for slot in SLOTS}
    for content in (*papers.values(), original, certificate):
        filer.put(content)
    item = {"number": 1, "name": "借款合同", "source": "信贷系统", "proves": "借款关系",
            "sm3": sm3(original), "certificate": sm3(certificate)}
    answer = filer.post(build_filing(f"B{number}", evidence=[item], documents=[
        filing_document(slot, content) for slot, content in papers.items()]))[0]
    if answer["result"] != "received" or answer["status"]["evidence"][0]["result"] != "matches":
        sys.exit(f"suit {number} was not taken: {answer}")


def main() -> None:
    tempfile.tempdir = sys.argv[1] if len(sys.argv) > 1 else None
    head("filing", "")
    with CourtPlatform() as chain:
        chain.start_all()
        chain.start_platform()
        folder, _ = chain.batch(loans=SUITS)
        chain.submit(folder)
        items = evidence(chain.certificates())[:SUITS]
        filers = [chain.filing_client() for _ in range(CALLERS)]

        def file_share(which: int) -> None:
            for number in range(which, len(items), CALLERS):
                file_suit(filers[which], number, *items[number])

        begin = time.monotonic()
        with ThreadPoolExecutor(CALLERS) as pool:
            list(pool.map(file_share, range(CALLERS)))
        row("suits filed a second, evidence checked", len(items) / (time.monotonic() - begin), 0,
            "10")


if __name__ == "__main__":
    main()
