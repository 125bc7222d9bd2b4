#!/usr/bin/env python3
"""A robot stops half way through a court's forms, and the suit is drafted anew. The task that takes
its place goes on with the draft that it has left, and the court gets the suit as it is now."""

import json
import sqlite3
import threading
from contextlib import closing

from support.bank.case_commands import CaseCommands
from support.consortium import Checks, Consortium, free_ports
from support.robots.filing_site import (
    answer_captchas, list_robot_tasks, register_site_accounts, set_site_permission, start_robot)
from support.robots.legacy_systems import LegacySystems, write_sandbox_loans
from support.robots.sandbox_loans import sandbox_records
from support.waiting import until

check = Checks()
# The robot leaves out what it does not know, and the site refuses the step.
RENAMED = {"do": "rename", "system": "filing", "from": "事实与理由：", "to": "缘起："}


def hand_to_robots(desk, contract):
    _, answer = desk.ask("yu", "draft", contract)
    reference = answer["drafts"][0]["reference"]
    for user, *order in (("feng", "approve", "--confirm"), ("yu", "file", "--site")):
        status, said = desk.ask(user, *order, reference)
        assert status == 0, said
    return desk.ask("yu", "show", reference)[1]


def make_stale(world, draft):
    draft["values"]["amount"] = "1.00"
    with closing(sqlite3.connect(world.folder / "state/state.db")) as db, db:
        db.execute("update records set value = ? where kind = 'draft'", [json.dumps(draft)])


def file_twice(desk, world):
    contract = desk.ask("yu", "list")[1]["loans"][0]["contract_no"]
    world.set_faults_and_settings(RENAMED)
    hand_to_robots(desk, contract)
    tasks = until(lambda: list_robot_tasks(desk), lambda tasks: tasks[0]["state"] == "stopped")
    left = sandbox_records(world, "draft")
    check("the robot has stopped, and left a draft", len(left) == 1, (tasks, left))
    make_stale(world, left[0])
    world.set_faults_and_settings()
    suit = hand_to_robots(desk, contract)
    filings = until(lambda: sandbox_records(world, "filing"), bool)
    check(
        "that draft is filed, with the amount of now and each defendant once",
        [(f["draft"], f["values"]["amount"], f["parties"]) for f in filings]
        == [(left[0]["id"], suit["suit"]["result"]["total"], left[0]["parties"])],
        (filings, list_robot_tasks(desk)),
    )
    check("no draft is left",
          not until(lambda: sandbox_records(world, "draft"), lambda all: not all))


def main():
    with Consortium() as chain:
        desk, over = CaseCommands(chain), threading.Event()
        desk.set_up()
        with LegacySystems(write_sandbox_loans(chain.folder / "data", 1), "1",
                           free_ports(1)) as world:
            register_site_accounts(desk, world)
            paper = ["--document", "云汀中法〔2026〕12号", "--every-day"]
            set_site_permission(desk, *paper, "--hours", "00:00-24:00", "--rate", "5000")
            start_robot(desk, chain.folder / "robot")
            person = threading.Thread(target=answer_captchas, args=(desk, world, over))
            person.start()
            try:
                file_twice(desk, world)
            finally:
                over.set()
                person.join()
            chain.stop("robot")
    check.finish()


if __name__ == "__main__":
    main()
