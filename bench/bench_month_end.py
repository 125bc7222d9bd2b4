#!/usr/bin/env python3
"""A month's repayments in each format through `guzheng submit`, how long ten rows take that come
meanwhile, and the bank's memory before and after.
`bench_month_end.py [ROWS]`: of each file, 200,000 if nothing is said.
"""
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from support.consortium import ROOT, Consortium, count

import repayments
from table import head, row

ROWS = int(sys.argv[1]) if len(sys.argv) > 1 else 200_000
FORMATS = {"text": repayments.write, "JSON Lines": repayments.write_json_lines,
           "workbook": repayments.write_workbook}


def add_mapping(chain: Consortium) -> None:
    text = (ROOT / "data/mappings/demo-repayment.yaml").read_text(encoding="utf-8")
    for old, new in (("file: repayment", "file: repayjson"), ("gb18030", "utf-8"),
                     ("spreadsheet: true", "format: json_lines")):
        text = text.replace(old, new)
    (chain.chain / "bank/mappings/repayjson.yaml").write_text(text, encoding="utf-8")


def memory_mb(chain: Consortium, name: str) -> float:
    status = Path(f"/proc/{chain.children['bank'].pid}/status").read_text(encoding="ascii")
    return int(status.split(f"{name}:")[1].split()[0]) / 1000


def submit(chain: Consortium, folder: Path, rows: int) -> float:
    """Seconds until all are accepted."""
    start = time.monotonic()
    answer = chain.submit(folder, wait=False)
    if answer is None or count(answer, "accepted") != rows:
        sys.exit(f"not all of {rows} rows were accepted: {str(answer)[:500]}")
    return time.monotonic() - start


def submit_both(chain: Consortium, large: Path, small: Path) -> tuple[float, float]:
    """The small one comes once the first rows of the large one are there."""
    before = chain.status()["records"]["total"]
    with ThreadPoolExecutor() as beside:
        month = beside.submit(submit, chain, large, ROWS)
        while not month.done() and chain.status()["records"]["total"] == before:
            time.sleep(0.2)
        waited = submit(chain, small, 10)
        return month.result(), waited


def main() -> None:
    with Consortium() as chain:
        add_mapping(chain)
        chain.start_all()
        submit(chain, repayments.write(chain.folder / "first", "first", 10), 10)
        head(f"a month's end: files of {ROWS:,} rows")
        row("anonymous memory before, MB", memory_mb(chain, "RssAnon"))
        for number, (name, write) in enumerate(FORMATS.items()):
            large = write(chain.folder / f"large{number}", f"large{number}", ROWS)
            small = repayments.write(chain.folder / f"small{number}", f"small{number}", 10)
            spent, waited = submit_both(chain, large, small)
            row(f"{name}: rows/s", ROWS / spent)
            row(f"{name}: ten rows meanwhile, ms", waited * 1000)
            row(f"{name}: anonymous memory after, MB", memory_mb(chain, "RssAnon"))
        row("most memory at any time, MB", memory_mb(chain, "VmHWM"))
        chain.stop_all()


main()
