#!/usr/bin/env python3
"""Time and the bank's peak memory while it saves a list of invented suits for Excel.

    GUZHENG=build/guzheng bench/bench_list_file.py
"""
import io
import os
import sys
import time
import zipfile
from pathlib import Path

from support.bank.audit_log import add_staff_account
from support.bank.bank_pages import PASSWORD, BankPageClient
from support.consortium import Consortium, free_ports
from support.http_api.list_export import export_list_to_excel, list_export_body

from table import head, row

TYPES = ["text", "text", "money", "number", "date", "text", "text", "date", "text", "text"]


def suit_row(n: int) -> list[str]:
    return [f"云汀市第{n}商贸有限公司", f"37{n:018}", f"{n * 7919 % 900000}.{n % 100:02}",
            str(n % 400), f"2026-{n % 12 + 1:02}-{n % 28 + 1:02}", "已立案",
            f"（2026）鲁9902民初{n}号", "2029-03-05", "诉讼时效", "青棠支行"]


def peak_kib(process: Path) -> int:
    return int((process / "status").read_text().split("VmHWM:")[1].split()[0])


def processor_ms(process: Path) -> float:
    user, system = (process / "stat").read_text().rpartition(")")[2].split()[11:13]
    return (int(user) + int(system)) * 1000 / os.sysconf("SC_CLK_TCK")


def measure(officer: BankPageClient, process: Path, count: int) -> None:
    body = list_export_body(TYPES, [suit_row(n) for n in range(count)])
    (process / "clear_refs").write_text("5")  # resets the peak
    before, worked_ms, begin = peak_kib(process), processor_ms(process), time.monotonic()
    answer = export_list_to_excel(officer, body)
    spent_ms = (time.monotonic() - begin) * 1000
    if answer.status != 200:
        sys.exit(answer.body)
    sheet = zipfile.ZipFile(io.BytesIO(answer.body)).read("xl/worksheets/sheet1.xml")
    if sheet.count(b"<row ") != count + 3:
        sys.exit("rows are missing")
    row(f"{count} rows, ms", spent_ms, 0, "at most 10000")
    row("  processor time, ms", processor_ms(process) - worked_ms)
    row("  size of the file, KiB", len(answer.body) / 1024)
    row("  growth of peak memory, KiB", peak_kib(process) - before, 0, "the file + 4096")


def main() -> None:
    head("a list of ten columns saved for Excel", "")
    with Consortium() as chain:
        config, port = chain.chain / "bank/config.yaml", free_ports(1)
        with open(config, "a", encoding="utf-8") as file:
            file.write(f"pages_port: {port}\n")
        chain.start_all()
        add_staff_account(config, "yu", "于雅静", "officer", "青棠支行", PASSWORD)
        officer = BankPageClient(port)
        for count in 10_000, 100_000:
            measure(officer, Path(f"/proc/{chain.children['bank'].pid}"), count)


if __name__ == "__main__":
    main()
