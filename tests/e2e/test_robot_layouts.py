#!/usr/bin/env python3
"""The five flows in layouts of other vendors, which they were not written for: other names, orders,
dates, units and ways. Every value is compared with what the old systems hold.
`LAYOUTS=5,6,7` tries others. Then sandbox layout 3, whose words the dictionary lacks: a clerk
teaches each flow by choosing among suggestions, before it runs."""

import os
import shutil
import tempfile
from pathlib import Path

from support.consortium import ROOT, free_ports
from support.robots import random_layouts
from support.robots.layout_checks import LOANS, check, check_loan_collection, check_suit_filing
from support.robots.legacy_systems import LegacySystems, write_sandbox_loans
from support.robots.simulated_clerk import SimulatedClerk, choice_statistics

USUAL = "1,2,3,4" if os.environ.get("GUZHENG_SOAK") else "3,4"
LAYOUTS = [int(n) for n in os.environ.get("LAYOUTS", USUAL).split(",") if n]
UNKNOWN = ROOT / "sandbox/oldsystems/layouts/3"
SYSTEMS = {"loan-ledger": "ledger", "customer": "customer", "image-archive": "archive"}


def play_all(world, run, about):
    loans = sorted(
        (x for x in world.ledger.loans.values() if x["days"] and x["parties"]),
        key=lambda x: x["no"],
    )
    check_loan_collection(world, run, about, loans[0])
    check_suit_filing(world, run, about, loans[-1])


def teach_all(world):
    words, clerks = shutil.copy(ROOT / "flows/words.yaml", world.folder), []

    def learn_and_run(flow, values):
        filings = len(world.internal_state()["filings"])
        world.clerk = SimulatedClerk(UNKNOWN, SYSTEMS.get(flow, "filing"))
        clerks.append(world.clerk)
        robot = world.run(flow, values, "--words", words, command="learn")
        print(flow, choice_statistics([world.clerk]))
        check(
            f"{flow} is taught, and nothing is filed by that",
            robot.status == 0 and len(world.internal_state()["filings"]) == filings,
            robot.told[-8:],
        )
        return world.run(flow, values, "--words", words)

    play_all(world, learn_and_run, "taught")
    print("in all", choice_statistics(clerks))


def main():
    with tempfile.TemporaryDirectory(prefix="guzheng-old-") as folder:
        data = write_sandbox_loans(Path(folder) / "data", LOANS)
        for seed in LAYOUTS:
            layout = random_layouts.write_random_layout(Path(folder) / str(seed), seed)
            with LegacySystems(data, layout, free_ports(1)) as world:
                play_all(world, world.run, f"layout {seed}")
        with LegacySystems(data, UNKNOWN, free_ports(1)) as world:
            teach_all(world)
    check.finish()


if __name__ == "__main__":
    main()
