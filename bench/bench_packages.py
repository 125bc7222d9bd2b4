#!/usr/bin/env python3
"""Milliseconds until an officer has the upload packages of fifty suits, two at a time as the page
fetches them, and the bank's peak memory for five suits and for all.

The peer is the qpdf command. It is given each suit's finished pages as files and only joins them,
while the bank also decrypts the originals, renders the documents and issues the certificates.

    GUZHENG=build/guzheng bench/bench_packages.py [SUITS]
"""
import io
import subprocess
import sys
import time
import zipfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from support.bank.bank_pages import BankPageClient
from support.bank.case_commands import PASSWORDS, CaseCommands
from support.consortium import ROOT, Consortium, free_ports

from table import head, row

SUITS = int(sys.argv[1]) if len(sys.argv) > 1 else 50
FEW = min(5, SUITS)
FETCHED_TOGETHER = 2  # as web/src/bank/suits/packages.ts


class ManyLoans(CaseCommands):  # type: ignore[misc]
    branch = "云汀分行"

    def write_loans(self, folder: Path, now: int) -> None:
        subprocess.run([ROOT / "tools/demo/make_overdue.py", "--now", str(now), "--loans",
                        str(SUITS), folder], check=True, capture_output=True)


def post(client: BankPageClient, path: str, body: dict[str, Any]) -> Any:
    status, answer = client.call("POST", path, body)
    if status != 200:
        sys.exit(f"{path}: {answer}")
    return answer


def peak_kib(process: Path) -> int:
    return int((process / "status").read_text().split("VmHWM:")[1].split()[0])


def download(officer: BankPageClient, references: list[str],
             process: Path) -> tuple[list[bytes], float, int]:
    """Returns the packages, the milliseconds and the bank's peak memory."""
    (process / "clear_refs").write_text("5")  # resets the peak
    begin = time.monotonic()
    with ThreadPoolExecutor(FETCHED_TOGETHER) as pool:
        packages = list(pool.map(
            lambda reference: post(officer, f"suits/{reference}/package", {"reason": "立案"}),
            references))
    return packages, 1000 * (time.monotonic() - begin), peak_kib(process)


def join_with_qpdf(package: bytes, folder: Path) -> float:
    """Returns the milliseconds to put the five PDFs of a package together again."""
    spent = 0.0
    zipfile.ZipFile(io.BytesIO(package)).extractall(folder)
    slots = sorted(folder.glob("*/0[1-5]_*.pdf"))
    if len(slots) != 5:
        sys.exit(f"a package has the slots {slots}")
    for number, slot in enumerate(slots):
        subprocess.run(["qpdf", "--split-pages=3", slot, folder / f"{number}.pdf"], check=True)
        parts = sorted(folder.glob(f"{number}-*.pdf"))
        begin = time.monotonic()
        subprocess.run(["qpdf", "--empty", "--pages", *parts, "--", folder / "out.pdf"], check=True)
        spent += 1000 * (time.monotonic() - begin)
    return spent


def main() -> None:
    head("upload packages", "qpdf")
    with Consortium() as chain:
        desk, port = ManyLoans(chain), free_ports(1)
        with open(desk.config, "a", encoding="utf-8") as config:
            config.write(f"pages_port: {port}\n")
        desk.set_up()
        references = [d["reference"] for d in desk.ask("yu", "draft", "--all")[1]["drafts"]]
        officer, reviewer = (BankPageClient(port, name, PASSWORDS[name]) for name in ("yu", "feng"))
        for reference in references:
            post(reviewer, f"suits/{reference}/review",
                 {"act": "approve", "version": 1, "confirm": True})
        process = Path(f"/proc/{chain.children['bank'].pid}")
        *_, few_kib = download(officer, references[:FEW], process)
        packages, spent_ms, all_kib = download(officer, references, process)
        peer_ms = sum(join_with_qpdf(package, chain.folder / f"peer{number}")
                      for number, package in enumerate(packages))
        row(f"{len(packages)} suits, ms", spent_ms, peer_ms, "at most 30000" if SUITS == 50 else "")
        row(f"  the bank's peak memory for {FEW}, KiB", few_kib)
        row(f"  the bank's peak memory for {SUITS}, KiB", all_kib)
        row("  the difference, KiB", all_kib - few_kib, 0, "at most 32768")


if __name__ == "__main__":
    main()
