#!/usr/bin/env python3
"""What the journal costs: pushes and a batch into a bank with one, beside a bank without. The
journal lies in $BENCH_JOURNAL, a folder on the other machine's disk; else on the bank's own."""
import json
import os
import tempfile
from pathlib import Path

from support.consortium import Consortium, run
from support.evidence_client import open_api, repayment

from bench_push import BATCH_LINES, NUMBER, REQUESTS, one_batch, ours
from table import head, row


def size_of(folder: Path) -> int:
    return sum(path.stat().st_size for path in folder.iterdir())


def measure(has_journal: bool) -> dict[str, float]:
    figures: dict[str, float] = {}
    with Consortium() as chain, \
         tempfile.TemporaryDirectory(dir=os.environ.get("BENCH_JOURNAL")) as place:
        far, body = Path(place), chain.folder / "item.json"
        body.write_text(json.dumps(repayment(NUMBER)))
        key = run("keygen", "--purpose", "backup", "--name", "b", "--out", chain.folder / "b.pem")
        if has_journal:
            with open(chain.chain / "bank/config.yaml", "a") as config:
                config.write(f'journal_folder: {far}\nbackup_keys: ["{key.stdout.strip()}"]\n')
        open_api(chain)
        for callers, name in ((1, "a lone push"), (64, "64 callers")):
            before = size_of(far)
            rate, median_ms, _, cpu_us = ours(chain, body, callers, f"P{callers}-")
            figures |= {f"{name}, a second": rate, f"{name}, median µs": median_ms * 1000,
                        f"{name}, processor µs each": cpu_us,
                        f"{name}, journal bytes each": (size_of(far) - before) / REQUESTS[callers]}
        before = size_of(far)
        rate, cpu_us = one_batch(chain)
        figures |= {"a batch, lines a second": rate, "a batch, processor µs each": cpu_us,
                    "a batch, journal bytes each": (size_of(far) - before) / BATCH_LINES}
    return figures


def main() -> None:
    without, kept = measure(has_journal=False), measure(has_journal=True)
    head("with the journal", "without")
    for name, figure in kept.items():
        row(name, figure, without[name])


if __name__ == "__main__":
    main()
