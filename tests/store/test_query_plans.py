#!/usr/bin/env python3
"""No statement of the program reads all records to find a few: each one in the built program is
planned by SQLite on the databases of a bank and of the courts. A connection has room to keep
all of them prepared."""
import re
import sqlite3
from pathlib import Path

from support.consortium import PROGRAM, Checks
from support.court.court_client import CourtPlatform

STATEMENT = re.compile(rb"(?<=\0)(?:SELECT|UPDATE|DELETE|INSERT|WITH) [ -~]+(?=\0)")
# The newest few in the order of an index; and the number of all, which `guzheng status` tells.
MEANT = ("SELECT received_ms FROM record ORDER BY received_ms DESC LIMIT",
         "SELECT (SELECT count(*) FROM record)")
# The newest, from the end; and those in a state for staff of no court; and an auditor's search by
# case number or by contract number.
MEANT_FILINGS = ("received_ms < ? ORDER BY id DESC LIMIT 1", "WHERE state = ? ORDER BY id",
                 "WHERE instr(status, ?) > 0", "place FROM filed WHERE about_id IS NULL")
HEADER = Path(__file__).resolve().parents[2] / "src/store/db/statement.h"
CONTROL = 16  # texts that begin, commit or ask for a setting
RARE_FILINGS = ("filed_referred", "filed_pending", "filed_appealed")


def plan(databases, sql):
    """None: it is of no database of today, such as a step of a migration."""
    numbered = [int(n) for n in re.findall(r"\?(\d+)", sql)]
    parameters = [None] * (max(numbered) if numbered else sql.count("?"))
    for database in databases:
        try:
            return [row[3] for row in database.execute(f"EXPLAIN QUERY PLAN {sql}", parameters)]
        except (sqlite3.Error, sqlite3.Warning):
            continue
    return None


def reads_all(sql, steps):
    names = {"record", *re.findall(r"\brecord (?:AS )?([a-z]+)\b", sql)}
    ways = [step.split() for step in steps if step.startswith(("SCAN", "SEARCH"))]
    return any(way[1] in names and (way[0] == "SCAN" or "AUTOMATIC" in way)
               for way in ways if way[-1] != "record_notice")  # an index of one rare kind


def reads_all_filings(sql, steps):
    """Indexes that hold a few rare filings may be read whole."""
    names = {"filed", "filed_upload", *re.findall(r"\bfiled(?:_upload)? ([a-z])\b", sql)}
    ways = [step.split() for step in steps if step.startswith(("SCAN", "SEARCH"))]
    return any(way[1] in names and (way[0] == "SCAN" or "AUTOMATIC" in way)
               for way in ways if way[-1] not in RARE_FILINGS)


def main():
    check = Checks()
    with CourtPlatform() as chain:
        chain.start_all()
        chain.start_platform()
        chain.stop_all()
        databases = [sqlite3.connect(path) for path in chain.folder.rglob("*.sqlite")]
        statements = {s.decode() for s in STATEMENT.findall(Path(PROGRAM).read_bytes())}
        plans = {sql: steps for sql in statements if (steps := plan(databases, sql)) is not None}
        check("the statements were found", len(plans) > 250, len(plans))
        room = int(re.findall(r"DB_STATEMENTS_MAX = (\d+)", HEADER.read_text())[0])
        check("all stay prepared", len(statements) + CONTROL <= room, len(statements))
        slow = {sql: steps for sql, steps in plans.items()
                if reads_all(sql, steps) and not sql.startswith(MEANT)}
        check("none reads all records", not slow, slow)
        slow = {sql: steps for sql, steps in plans.items()
                if reads_all_filings(sql, steps) and not sql.endswith(MEANT_FILINGS)}
        check("nor all filings of the courts", not slow, slow)
        reads = [step for sql, steps in plans.items() if "min(manual_ms)" in sql for step in steps]
        check("the lists of cases to import read no document's row",
              reads and all("COVERING INDEX" in step for step in reads), reads)
    check.finish()


if __name__ == "__main__":
    main()
