#!/usr/bin/env python3
"""The flows that are shipped, before old systems with the habits of real sites, all at once: in a
portal's frame, by a name that is not localhost, with a picture that never comes, in two languages,
with scripts of their own, slow exports and a token that is kept. `make soak` adds style sheets and
counters that never come, the export's real minute, the whole Chromium, and a suit."""

import os
import tempfile
from pathlib import Path

from support.consortium import free_ports
from support.robots.layout_checks import LOANS, check, check_loan_collection, check_suit_filing
from support.robots.legacy_systems import LegacySystems, has_rare_characters, write_sandbox_loans
from support.robots.loopback_browser import write_chromium_wrapper

SOAK = bool(os.environ.get("GUZHENG_SOAK"))
HABITS = dict.fromkeys(["portal", "languages", "hanging", "stored_token", "own_scripts"], True)
OF_COURT = dict.fromkeys(["gbk", "court_lists"], True)
WORSE = {"hanging": "picture,style,script", "stored_token": "indexedDB", "slow_export": 70}
# The page behind the log-in fails, so that the robot signs in again while its token is still good.
FAILS_ONCE = [{"do": "error", "system": "customer", "at": "GET /kh/$", "skip": 1, "times": 1}]


def overdue(world):
    loans = [x for x in world.ledger.loans.values() if x["days"] and x["parties"]]
    return min(loans, key=lambda x: (len(x["parties"]), x["no"]))


def written_in_gbk(world):
    loans = [x for x in world.ledger.loans.values() if x["parties"] and x["balance"]]
    return next(x for x in loans
                if not any(has_rare_characters(p["name"] + p["head"]) for p in x["parties"]))


def collect_with(data, layout, habits, faults=(), without_headless_shell=False):
    with LegacySystems(data, layout, free_ports(1), faults, habits, "oldbank.test") as world:
        world.browser = write_chromium_wrapper(world.folder, without_headless_shell)
        check_loan_collection(world, world.run, f"layout {layout}", overdue(world))
        acts = world.internal_state()["acts"]
        check("the export was asked for once", acts.get("archive.pack") == 1, acts)
        if faults:
            check("a kept token is no obstacle to signing in", acts["customer.login"] == 2, acts)


def main():
    with tempfile.TemporaryDirectory(prefix="guzheng-old-") as folder:
        data = write_sandbox_loans(Path(folder) / "data", LOANS)
        collect_with(data, 1, HABITS | {"slow_export": 1}, FAILS_ONCE)
        if SOAK:
            collect_with(data, 2, HABITS | WORSE, without_headless_shell=True)
            # Only on this machine does `robot run` hand in a suit.
            habits = HABITS | OF_COURT
            with LegacySystems(data, 1, free_ports(1), habits=habits,
                               host="court.localhost") as world:
                check_suit_filing(world, world.run, "in a portal", written_in_gbk(world))
    check.finish()


if __name__ == "__main__":
    main()
