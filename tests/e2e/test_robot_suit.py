#!/usr/bin/env python3
"""From overdue contract numbers to reviewed suits: robots read the bank's old systems (sandbox/),
and what they bring takes the place of all that staff were asked before. Each conflict that the
systems hold comes out as planted, and no other loan is stopped. Layouts may be named; `make soak`
tries both."""
import json
import os
import subprocess
import sys

from support.browser import need_browser
from support.consortium import Checks, Consortium, count, free_ports
from support.robots.bank_with_robots import (
    SYSTEMS, BankWithRobots, check_planted_conflicts, conflict_severity, skip_without_ocr_engine)
from support.robots.legacy_systems import LegacySystems, write_sandbox_loans
from support.waiting import until

LOANS = 60  # about one in eight is overdue
COLLECT_S = 1200
FACTS = {"employer", "post", "residence"}
DECIDED = ["address", "amount", "guarantor", "image", "name", "number", "phone", "sued"]
DECISIONS = [word for what in DECIDED for word in ("--decide", f"conflict_{what}=已向客户核实")]


def collect(bank, check, numbers):
    status, said, why = bank.ask("robot", "yu", "collect", *numbers)
    check("robots take the list of contract numbers", status == 0, said + why)
    bank.start_robot()
    for number in numbers:
        until(lambda n=number: bank.are_robot_records_published(n), seconds=COLLECT_S)
    tasks = json.loads(bank.ask("robot", "yu", "tasks", "--json")[1])["tasks"]
    left = [t for t in tasks if t["state"] != "done"]
    check("each system is read for every loan", not left, left)
    check("every loan's round is on the chain, once",
          all(len(bank.collected_records(n)) == 1 for n in numbers))


def unknown_facts(world, suit):
    """What no system knows either: these alone may be 不详."""
    known = {c["id_no"]: c for c in world.customer.customers.values()}
    return {(d["name"], fact) for d in suit["defendants"] if d["kind"] == "person"
            for fact in FACTS if fact != "residence"
            and not known[d["id_number"]]["employer" if fact == "employer" else "post"]}


def check_papers(bank, world, check, reference):
    folder = bank.chain.folder / reference
    status, shown = bank.run_case_command("feng", "show", reference, "--files", folder)
    suit = json.loads((folder / "matter.json").read_text("utf-8"))
    lacking = {(d["name"], fact) for d in suit["defendants"] if d["kind"] == "person"
               for fact in FACTS if not d.get(fact)}
    check("a suit lacks nothing that a system knew", status == 0
          and lacking <= unknown_facts(world, suit), (lacking, shown))
    for paper in ("complaint", "elements"):
        text = subprocess.run(["pdftotext", "-layout", folder / f"{paper}.pdf", "-"], text=True,
                              capture_output=True, check=True).stdout
        check(f"its {paper} says 不详 only where nobody knows",
              text.count("不详") <= len(lacking), text)


def check_suits(bank, world, check, numbers):
    drafts = bank.draft_suits(*numbers)
    check("all are screened", set(drafts) == set(numbers), drafts)
    check_planted_conflicts(world, check, drafts)
    others = [d for d in drafts.values() if conflict_severity(d) != "stop"
              and d["outcome"] != "drafted"]
    check("of the others none lacks a fact; some are not due yet", all(
        {f["code"] for f in d["findings"] if f["level"] == "停止"} == {"not_due"} for d in others),
          others)
    drafts |= bank.draft_suits(*(n for n, d in drafts.items() if conflict_severity(d) == "stop"),
                               *DECISIONS)
    ready = [d for d in drafts.values() if d["outcome"] == "drafted"]
    for draft in ready[:3]:
        check_papers(bank, world, check, draft["reference"])
    approved = [bank.run_case_command("feng", "approve", d["reference"], "--confirm")
                for d in ready]
    check("a second person approves them", ready and all(s == 0 for s, _ in approved), approved)


def try_layout(check, layout):
    with Consortium() as chain:
        data = write_sandbox_loans(chain.folder / "data", LOANS)
        with LegacySystems(data, layout, free_ports(1)) as world:
            bank = BankWithRobots(chain, world)
            chain.start_all()
            assert count(chain.submit(data), "refused") == 0
            bank.register_robot_accounts({flow: world.write_account_file(flow) for flow in SYSTEMS})
            numbers = sorted(n for n, loan in world.ledger.loans.items() if loan["days"] > 0)
            collect(bank, check, numbers)
            check_suits(bank, world, check, numbers)
        if check.failed:
            print(chain.log("bank"), chain.log("robot"), file=sys.stderr)


def main():
    need_browser()
    skip_without_ocr_engine()
    check = Checks()
    both = ["1", "2"] if os.environ.get("GUZHENG_SOAK") else ["2"]
    for layout in sys.argv[1:] or both:
        try_layout(check, layout)
    check.finish()


if __name__ == "__main__":
    main()
