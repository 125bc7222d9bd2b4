#!/usr/bin/env python3
"""No statement of the program reads all records to find a few: each one in the built program is
planned by SQLite on the databases of a bank and of the courts. A connection has room to keep
all of them prepared."""
import re
import subprocess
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
MARK = "-next-"
RARE_FILINGS = ("filed_referred", "filed_pending", "filed_appealed")


def plans_on(database, statements):
    """Asks the system's SQLite, which the program links; Python may bring another version. A
    statement that does not fit this database, such as a step of a migration, gets no plan."""
    script = "".join(f".print {MARK}\nEXPLAIN QUERY PLAN {sql};\n" for sql in statements)
    said = subprocess.run(["sqlite3", "-cmd", ".explain off", database], input=script, text=True,
                          capture_output=True, check=False).stdout
    answers = [answer.splitlines() for answer in said.split(f"{MARK}\n")[1:]]
    return {sql: [row.split("|", 3)[3] for row in rows]
            for sql, rows in zip(statements, answers, strict=True) if rows}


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
        statements = {s.decode() for s in STATEMENT.findall(Path(PROGRAM).read_bytes())}
        plans = {sql: steps for path in chain.folder.rglob("*.sqlite")
                 for sql, steps in plans_on(path, sorted(statements)).items()}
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
