#!/usr/bin/env python3
"""How much the bank's memory grows while four people download, at once, packages with 60 MB of
photographs each. The manual promises that a machine with 4 GB is enough.

    GUZHENG=build/guzheng bench/bench_photographs.py
"""
import io
import random
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import date
from pathlib import Path

from PIL import Image
from support.alone import Alone
from support.bank.scanning_bank import ScanningBank

from old_loans import NUMBERS, old_loans, scan
from table import head, row

PEOPLE, PAGES, MB = 4, 24, 1000 * 1000
SIDES = (1500, 2080)  # of noise that takes 2.5 MB as a JPEG


def photographs() -> list[bytes]:
    noise, files = random.Random(1), []
    for _ in range(PAGES):
        file = io.BytesIO()
        Image.frombytes("L", SIDES, noise.randbytes(SIDES[0] * SIDES[1])).save(file, "JPEG",
                                                                               quality=90)
        files.append(file.getvalue())
    return files


def approved_suit(bank: ScanningBank, number: str, pages: list[bytes]) -> str:
    loan = old_loans(date.today())["不良清单"][0] | {"协议号": number, "借据号": f"J{number}"}
    files = {f"{number}借款合同第{n}页.jpg": page for n, page in enumerate(pages, 1)}
    card = {f"{NUMBERS[loan['用信主体']]}.pdf": scan("居民身份证")}
    bank.carry_out(bank.upload([loan], files | card))
    reference: str = bank.draft(number)
    if bank.approve(reference)[0] != 200:
        sys.exit(f"{number} was not approved")
    return reference


def memory_mb(process: Path, name: str) -> int:
    return int((process / "status").read_text().split(f"{name}:")[1].split()[0]) * 1024 // MB


def main() -> None:
    head("packages with photographs")
    pages = photographs()
    with tempfile.TemporaryDirectory() as folder, Alone(folder) as alone:
        alone.start()
        bank = ScanningBank(alone)
        references = [approved_suit(bank, f"XD-{n + 101}", pages) for n in range(PEOPLE)]
        process = Path(f"/proc/{alone.process.pid}")
        (process / "clear_refs").write_text("5")  # resets the peak
        before, begin = memory_mb(process, "VmRSS"), time.monotonic()
        with ThreadPoolExecutor(PEOPLE) as pool:
            packages = list(pool.map(bank.package, references))
        spent_ms, peak = 1000 * (time.monotonic() - begin), memory_mb(process, "VmHWM")
    if not all(set(pages) <= set(package.values()) for package in packages):
        sys.exit("a package lacks a photograph")
    row(f"{PEOPLE} at once with {sum(map(len, pages)) // MB} MB each, ms", spent_ms)
    row("  the growth of the bank's memory, MB", peak - before, 0, "at most 1000")


if __name__ == "__main__":
    main()
