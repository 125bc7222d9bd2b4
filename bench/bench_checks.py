#!/usr/bin/env python3
"""The three checks that read every record, on PostgreSQL beside SQLite.

    GUZHENG=build/guzheng bench/bench_checks.py [RECORDS]
"""
import sys
import time

from support.consortium import Consortium, run
from support.databases import PostgresDatabase
from support.recovery.journaled_service import JournaledService

import repayments
from bench_postgres import SETTINGS, settle
from postgres import Postgres, throw_away
from table import head, row

RECORDS = int(sys.argv[1]) if len(sys.argv) > 1 else 75_000


def time_command(*arguments: object) -> float:
    start = time.monotonic()
    done = run(*arguments)
    if done.returncode != 0:
        sys.exit(f"guzheng {arguments[0]}: {done.stdout}{done.stderr}")
    return (time.monotonic() - start) * 1000


def time_checks(server: Postgres | None) -> dict[str, float]:
    with Consortium() as chain:
        bank = JournaledService(chain, "bank", chain.chain / "bank/config.yaml")
        key = run("keygen", "--purpose", "backup", "--name", "safe", "--out",
                  bank.key_path("backup"))
        bank.config.write_text(f"backup_keys:\n  - {key.stdout}{bank.config.read_text()}")
        if server:
            PostgresDatabase(server, "bank", bank.config)
            server.sql("ALTER ROLE guzheng REPLICATION")
        chain.start_all()
        chain.submit(repayments.write(chain.folder / "rows", "rows", RECORDS), wait=False)
        settle(chain)
        socket = "--socket", chain.socket
        time_command("backup", "--to", bank.shelf, *socket)
        times = {"full reconciliation": time_command("reconcile", *socket),
                 "backup check": time_command("backup", "check", bank.shelf, *socket)}
        chain.stop("bank")
        return times | {"fsck": time_command("fsck", "--config", bank.config)}


def main() -> None:
    with throw_away(SETTINGS) as server:
        on_server = time_checks(server)
    head(f"ms on PostgreSQL, {RECORDS:,} records", "SQLite")
    for name, ms in time_checks(None).items():
        row(name, on_server[name], ms, "at most 3 x")


if __name__ == "__main__":
    main()
