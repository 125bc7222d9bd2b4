#!/usr/bin/env python3
"""Time and the platform's peak memory while a clerk downloads case files as one ZIP. The peer is
Python's zipfile, which packs as many unencrypted bytes from the disk.

    GUZHENG=build/guzheng bench/bench_case_zip.py [MIB]
"""
import http.client
import os
import shutil
import subprocess
import sys
import time
import zipfile
from pathlib import Path

from support.court.court_client import PDF, CourtPlatform, build_filing, evidence_item
from support.court.court_commands import filing_status
from support.court.court_restore import CourtPageClient
from support.court.registered_suit import RegisteredSuit
from support.waiting import until

from table import head, row

MIB = 1024 * 1024
FILE_MIB, FILES_OF_SUIT = 8, 8
PEER = """
import re, sys, zipfile
def peak(): return int(re.findall(r"VmHWM:\\s*(\\d+)", open("/proc/self/status").read())[0])
before = peak()
with zipfile.ZipFile(sys.argv[1], "w") as archive:
    for n in range(int(sys.argv[3])):
        archive.write(sys.argv[2], f"{n}.pdf")
print(peak() - before)
"""


def peak_kib(process: Path) -> int:
    return int((process / "status").read_text().split("VmHWM:")[1].split()[0])


def register_suits(case: RegisteredSuit, count: int) -> list[str]:
    """All suits name the same files, which the platform decrypts anew for each."""
    files = [PDF + os.urandom(FILE_MIB * MIB - len(PDF)) for _ in range(FILES_OF_SUIT)]
    for content in files:
        case.filer.put(content)
    evidence = [evidence_item(number, content) for number, content in enumerate(files, 1)]
    references = [f"Z{n}" for n in range(count)]
    for reference in references:
        case.filer.post(build_filing(reference, batch="sandbox:accept", evidence=evidence))
    for reference in references:
        until(lambda reference=reference: filing_status(case.filer, reference).get("case_number"))
    return references


def save(clerk: CourtPageClient, download: str, path: Path) -> None:
    connection = http.client.HTTPConnection("127.0.0.1", clerk.port, timeout=600)
    connection.request("GET", f"/api/downloads/{download}", headers=clerk.headers)
    with path.open("wb") as file:
        shutil.copyfileobj(connection.getresponse(), file, MIB)
    connection.close()


def run_peer(folder: Path, files: int) -> tuple[float, int]:
    (folder / "one.pdf").write_bytes(os.urandom(FILE_MIB * MIB))
    begin = time.monotonic()
    grown = subprocess.check_output([sys.executable, "-c", PEER, folder / "case.zip",
                                     folder / "one.pdf", str(files)])
    return (time.monotonic() - begin) * 1000, int(grown)


def main() -> None:
    suits = max(1, (int(sys.argv[1]) if len(sys.argv) > 1 else 2048) // (FILE_MIB * FILES_OF_SUIT))
    size = suits * FILES_OF_SUIT * FILE_MIB
    head("case files downloaded as one ZIP", "zipfile")
    with CourtPlatform() as chain:
        case = RegisteredSuit(chain)
        cases = [{"organisation": "ccb.sd", "reference": r} for r in register_suits(case, suits)]
        clerk, path = CourtPageClient(case.desk_port, "clerk"), chain.folder / "case.zip"
        code, download = clerk.call("POST", "downloads", {"cases": cases, "scope": "all"})
        if code != 200:
            sys.exit(download)
        process = Path(f"/proc/{chain.children['court'].pid}")
        (process / "clear_refs").write_text("5")  # resets the peak
        before, begin = peak_kib(process), time.monotonic()
        save(clerk, download["id"], path)
        spent_ms, grown = (time.monotonic() - begin) * 1000, peak_kib(process) - before
        with zipfile.ZipFile(path) as archive:
            if path.stat().st_size < size * MIB or archive.testzip() is not None:
                sys.exit("the ZIP is short or damaged")
        peer_ms, peer_grown = run_peer(chain.folder, suits * FILES_OF_SUIT)
        row(f"{size} MiB of {suits} cases, ms", spent_ms, peer_ms)
        row("  growth of peak memory, KiB", grown, peer_grown, "at most 32768")


if __name__ == "__main__":
    main()
