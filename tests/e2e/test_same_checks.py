#!/usr/bin/env python3
"""Sends the same wrong input through a page's route and through its command, for every act that
has both. Both must refuse it for the same reason, and store nothing. The modules same_checks_*.py
yield the rows, and prepare what each needs. All people are invented."""
import re

import same_checks_bank
import same_checks_court
import same_checks_import
import same_checks_operation
from same_checks_world import World
from support.consortium import Checks, Consortium
from support.http_api.route_table import ROUTES
from support.waiting import settle

# In this order: an exit stops new business, and named accounts end the others.
TABLES = [same_checks_bank.rows, same_checks_court.rows, same_checks_import.rows,
          same_checks_operation.rows]
READS = r"""find | vouchers | certificates.* | backup/check | log:(find|check) | permit:\w+\.read
    | cases:(list|show|status) | court:(list|show|case|chain) | \w+:(list|show)"""
WITHOUT_PAGE = r"""reconcile | export | drills | destroy | permit:(hold\.(add|end)|loan\.order)
    | robots:(account|permission|lease|beat|paper|save|file\(task\)|ask|answer|end)"""
WITHOUT_INPUT = "session/end"
# Jobs record these at any time, as when a poll brings the court's receipt.
WRITTEN_BY_JOBS = ("audit.head", "court.receipt", "court.decision", "loan.tally",
                   "reconciliation.report")
# Where acts are stored. A refusal is audited elsewhere.
STORED = {
    "bank": [f"record WHERE kind NOT IN {WRITTEN_BY_JOBS}", "suit", "suit_hand_in", "sealed_part",
             "filing_file", "filing_task", "site_filing", "demand_answer", "robot_task",
             "procedure_step", "case_import", "account", "staff_event"],
    "court": ["filed", "filed_correction", "filed_transfer", "skipped_event"]}
check = Checks()


def stored(chain):
    return {(side, rows): chain.databases[side].sql(f"SELECT * FROM {rows} ORDER BY 1")
            for side, tables in STORED.items() for rows in tables}


def refusal_of(status, body):
    """Returns why the page's request was refused, or "". A request for several suits succeeds, and
    lists those that it has refused."""
    if status in (400, 404, 409) or (status == 403 and body["code"] != "role"):
        return body.get("detail") or body["title"]
    if status != 200:
        return ""
    if body.get("outcome") == "stopped":
        return " ".join([body["why"], *(one["words"] for one in body.get("findings", []))])
    return " ".join(one["why"] for one in body.get("refused", []))


def check_row(chain, row):
    before = stored(chain)
    answer, done = row.page(), row.command()
    refusal, said = refusal_of(*answer), done.stdout + done.stderr
    words = row.says or refusal
    changed = [key for key, rows in stored(chain).items() if rows != before[key]]
    check(f"{row.route or 'without a route'}: {row.wrong}",
          refusal and words in refusal and done.returncode == row.status and words in said
          and row.option in said and not changed, (answer, done.returncode, said, changed))


def check_table_is_whole(tried):
    routes = {route.name.removeprefix("POST /control/") for route in ROUTES
              if route.name.startswith("POST /control/")}
    exempt = "|".join([READS, WITHOUT_PAGE, WITHOUT_INPUT])
    wanted = {route for route in routes if not re.fullmatch(exempt, route, re.VERBOSE)}
    check("the table has every command that changes something and has a page", wanted == tried,
          sorted(wanted ^ tried))


def main():
    tried = set()
    with Consortium() as chain:
        world = World(chain)
        for table in TABLES:
            settle()
            for row in table(world):
                check_row(chain, row)
                tried.add(row.route)
    check_table_is_whole(tried - {None})
    check.finish()


if __name__ == "__main__":
    main()
