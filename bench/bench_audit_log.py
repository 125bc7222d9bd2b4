#!/usr/bin/env python3
"""How long the auditor waits for a search in a long audit log.

SQLite writes the lines directly: three years of 400 people, 50,000 loans and one busy filer. Their
hashes are not chained, so the bank raises its alarm. It still reads and hashes every line, and the
searches run while it does so. Ten million lines take 5 GB.

    GUZHENG=build/guzheng bench/bench_audit_log.py [LINES]
"""
import sys
import time
from pathlib import Path
from typing import Any

from support.bank.audit_log import add_staff_account, open_sqlite
from support.bank.bank_pages import PASSWORD, BankPageClient
from support.consortium import Consortium, free_ports
from support.waiting import until

from table import head, row

FILL = """
WITH RECURSIVE numbers(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < :lines),
lines AS (SELECT n + :last AS n, 19358 + n * 1095 / :lines AS day, 'L' || (n % 50000) AS thing,
  iif(n % 3 = 0, 'filer', 'user' || (n % 400)) AS actor,
  iif(n % 3 = 0, 'filing.make', 'suit.read') AS act FROM numbers)
INSERT INTO audit_line SELECT n, zeroblob(32), printf(
  '{"n":%d,"at":"%sT10:00:00.000+08:00","by":"%s","role":"officer","unit":"青棠支行","act":"%s",'
  || '"door":"pages","route":"%s",'
  || '"from":"192.0.2.7","thing":"%s","result":"done","request":"%036d"}',
  n, date(day * 86400, 'unixepoch'), actor, act,
  iif(actor = 'filer', 'POST /api/session', 'GET /api/suits/{id}'), thing, n),
  day, actor, act, thing FROM lines
"""
SEARCHES: dict[str, dict[str, Any]] = {
    "the newest": {},
    "an account": {"account": "user7"},
    "an action in an old month": {"action": "suit.read", "from": "2023-02-01", "to": "2023-02-28"},
    "a thing": {"thing": "L7"},
    "a thing, account and action": {"thing": "L9", "account": "filer", "action": "filing.make"},
    "an old day": {"from": "2023-03-05", "to": "2023-03-05"},
    "the last page of an action": {"action": "suit.read", "before": 100},
    "no match": {"account": "filer", "action": "suit.read"},
}
# These use the index that the comparison fills.
BY_NAME: dict[str, dict[str, Any]] = {
    "an act": {"name": "查看案件"},
    "no match for an act": {"name": "退回起诉材料"},
    "no match for an act that others did": {"account": "filer", "name": "查看案件"},
    "no match for an account's downloads": {"account": "filer", "group": "下载与导出"},
}


def fill(database: Path, lines: int) -> None:
    with open_sqlite(database) as db:
        db.executescript("PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA threads = 2;"
                         "PRAGMA cache_size = -500000")
        indexes = db.execute("SELECT name, sql FROM sqlite_schema WHERE type = 'index'"
                             " AND tbl_name = 'audit_line'").fetchall()
        for name, _ in indexes:
            db.execute(f"DROP INDEX {name}")
        last = db.execute("SELECT max(id) FROM audit_line").fetchone()[0]
        db.execute(FILL, {"lines": lines, "last": last})
        for _, sql in indexes:
            db.execute(sql)
        db.execute("PRAGMA journal_mode = WAL")


def time_searches(auditor: BankPageClient, searches: dict[str, dict[str, Any]]) -> None:
    for name, conditions in searches.items():
        begin = time.monotonic()
        status, found = auditor.ask("POST", "log", conditions)
        if status != 200 or bool(found["lines"]) == name.startswith("no match"):
            sys.exit(f"{name}: {found}")
        row(f"search: {name}", (time.monotonic() - begin) * 1000, 0, "at most 1000")


def main() -> None:
    lines = int(sys.argv[1]) if len(sys.argv) > 1 else 10_000_000
    head(f"ms, {lines} lines of the audit log", "")
    with Consortium() as chain:
        config, port = chain.chain / "bank/config.yaml", free_ports(1)
        with open(config, "a", encoding="utf-8") as file:
            file.write(f"pages_port: {port}\n")
        chain.start_all()
        add_staff_account(config, "fei", "费思远", "auditor", "银行工作台", PASSWORD)
        chain.stop("bank")
        fill(chain.chain / "bank/bank.sqlite", lines)
        started = time.monotonic()
        chain.start("bank")
        auditor = BankPageClient(port, "fei")
        time_searches(auditor, SEARCHES)
        until(lambda: auditor.ask("GET", "log")[1]["count"] >= lines, seconds=1800)
        row("the full comparison", (time.monotonic() - started) * 1000)
        time_searches(auditor, BY_NAME)


if __name__ == "__main__":
    main()
