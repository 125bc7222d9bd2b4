#!/usr/bin/env python3
"""Backup and restore of a bank with 100,000 records, beside a plain tar of its folder, which is
synced too but neither encrypted nor of one moment; and how long a push takes meanwhile."""
import json
import os
import shutil
import statistics
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from support import schemas
from support.consortium import Consortium, run
from support.evidence_client import Api, open_api, repayment

import repayments
from table import head, row

RECORDS = int(os.environ.get("BENCH_RECORDS", "100000"))


def time_ms(work: Callable[[], Any]) -> float:
    start = time.monotonic()
    work()
    return (time.monotonic() - start) * 1000


def must(*arguments: Any) -> str:
    done = run(*arguments)
    if done.returncode != 0:
        sys.exit(f"guzheng {arguments[0]}: {done.stderr}")
    return str(done.stdout)


def run_tar(*arguments: Any, synced: Path) -> None:
    subprocess.run(["tar", *arguments], check=False, capture_output=True)
    subprocess.run(["sync", "--file-system", synced], check=True)


def push_during(api: Any, name: str, work: Callable[[], Any]) -> list[float]:
    """Milliseconds of each push of one caller."""
    worker = threading.Thread(target=work)
    worker.start()
    took: list[float] = []
    while worker.is_alive():
        start = time.monotonic()
        if api.post(repayment(f"{name}-{len(took)}"))[0] != 201:
            sys.exit("a push was refused")
        took.append((time.monotonic() - start) * 1000)
    return took


def peak_kib(pid: int) -> int:
    status = Path(f"/proc/{pid}/status").read_text(encoding="ascii")
    return int(status.split("VmHWM:")[1].split()[0])


def record_again(chain: Any, new: Path) -> None:
    for name in ("master.key", "identity-master.key"):
        shutil.copy(chain.chain / "bank" / name, new)
    must("restore", "--old-is-off", new)
    chain.socket = new / "bank.sock"
    chain.start_program("bank", "bank", new / "config.yaml")
    open_api(chain)
    if chain.submit(repayments.write(chain.folder / "more", "more", 1)) is None:
        sys.exit("the restored bank does not record: " + chain.log("bank"))


def measure(chain: Any) -> None:
    at, key = chain.folder, chain.folder / "safe.pem"
    vkey = must("keygen", "--purpose", "backup", "--name", "safe", "--out", key)
    with open(chain.chain / "bank/config.yaml", "a", encoding="utf-8") as config:
        config.write(f"backup_keys:\n  - {vkey}")
    open_api(chain)
    chain.submit(repayments.write(at / "rows", "rows", RECORDS))
    chain.stop("bank")  # so that the peak of its memory is the backup's
    api, asked = open_api(chain), ["--socket", chain.socket, "--json"]
    before_kib = peak_kib(chain.children["bank"].pid)
    backup_ms = time_ms(lambda: must("backup", "--to", at / "first", *asked))
    grown_kib = peak_kib(chain.children["bank"].pid) - before_kib
    tar_ms = time_ms(lambda: run_tar("-cf", at / "tar", "-C", chain.chain, "bank", synced=at))
    check_ms = time_ms(lambda: must("backup", "check", at / "first", *asked))
    quiet = push_during(api, "Q", lambda: time.sleep(backup_ms / 1000))
    busy = push_during(Api(chain), "B", lambda: must("backup", "--to", at / "second", *asked))
    chain.submit(repayments.write(at / "last", "last", 1))
    made = json.loads(must("backup", "--to", at / "last", *asked))
    chain.kill("bank")
    restore_ms = time_ms(
        lambda: must("restore", made["file"], "--folder", at / "new", "--key", key))
    untar_ms = time_ms(lambda: run_tar("-xf", at / "tar", "-C", at / "rows", synced=at))
    head(f"ms, {RECORDS} records, {made['bytes'] >> 20} MiB", "tar")
    row("backup", backup_ms, tar_ms)
    row("  KiB by which the bank's memory grows", grown_kib)
    row("backup check", check_ms)
    row("restore", restore_ms, untar_ms)
    row("  then until a record is cosigned", time_ms(lambda: record_again(chain, at / "new")), 0,
        "all within 15 min")
    head("µs of a push during a backup", "without")
    for name, percent in [("median", 50), ("99 %", 99)]:
        during, without = (statistics.quantiles(took, n=100)[percent - 1] for took in (busy, quiet))
        row(name, during * 1000, without * 1000)
    row("longest", max(busy) * 1000, max(quiet) * 1000)


def main() -> None:
    schemas.Api.is_checking = False
    with Consortium() as chain:
        measure(chain)


main()
