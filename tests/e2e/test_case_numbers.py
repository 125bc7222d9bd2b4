#!/usr/bin/env python3
"""From approved suits to case numbers while bank, the courts' platform and their case system are
killed at random, and the case system loses answers: nothing lost, nothing double, both sides equal.
`make soak` files some fifty suits, else those of the demonstration. One is kept back, and followed
through its whole course afterwards."""
import json
import os
import random
import threading
import time

from support.bank.case_commands import CaseCommands
from support.consortium import Checks, Consortium
from support.court.court_commands import configure_case_system
from support.court.court_services import (
    KILLS, LOANS, SETTLED_S, SOAK, CourtServices, draft_and_approve_all, file_and_accept_suits,
    filing_statuses)
from support.suits.defendant_phone_checks import (
    check_stale_court_data_shown, check_whole_case_on_phones, find_suit_with_guarantor)
from support.suits.suit_progress import check_deadlines_of_all_stages
from support.waiting import settle, until

from route_access import RouteClients, check_route_access

SEED = int(os.environ.get("GUZHENG_SEED", "20261221"))


def kill_at_random(chain, courts, over):
    rng = random.Random(SEED)
    for _ in range(KILLS):
        time.sleep(rng.uniform(0.1, 1.5))
        name = rng.choice(["bank", "court", "cases"])
        chain.kill(name)
        if name == "bank":
            chain.start(name)
            chain.wait_ready()
        else:
            courts.start(name)
    over.set()


def differences(desk, courts):
    """Returns the members of each suit's status on which court and bank differ."""
    found = []
    for reference, ours in until(lambda: filing_statuses(desk)).items():
        theirs = json.loads(courts.run_as_clerk(ours["court"], "show", reference)[1])["status"]
        found += [(reference, name, theirs.get(name), ours.get(name))
                  for name in theirs | ours if theirs.get(name) != ours.get(name)]
    return found


def main():
    check = Checks()
    print(f"seed {SEED}")
    with Consortium() as chain:
        doors = RouteClients(chain)
        courts, desk, over = CourtServices(chain), CaseCommands(chain), threading.Event()
        courts.start("cases")
        courts.start("court")
        desk.set_up()
        if LOANS:
            chain.submit(courts.loans)
        references = draft_and_approve_all(desk)
        check("suits to file", len(references) >= (50 if SOAK else 4), len(references))
        followed = next(r for r in references if r != find_suit_with_guarantor(desk)[0])
        references.remove(followed)
        threading.Thread(target=kill_at_random, args=(chain, courts, over)).start()
        begin = time.monotonic()
        told = file_and_accept_suits(desk, courts, references)
        check("each has a case number", sorted(told) == sorted(references) and all(
            "case_number" in status for status in told.values()), told)
        print(f"{len(told)} suits, {KILLS} kills, {time.monotonic() - begin:.0f} s")
        check("the killing is over", over.wait(SETTLED_S))
        configure_case_system(chain,
                              court_step_s=0)  # A restarted case system would drop answers again.
        chain.wait_ready()
        numbers = {r: s["case_number"] for r, s in filing_statuses(desk).items()}
        cases = courts.cases()
        check("the case system has each once", len(cases) == len(references) and
              {case["number"] for case in cases} == set(numbers.values()), (cases, numbers))
        settle()
        found = differences(desk, courts)
        check("both sides are equal", not found, found)
        check_deadlines_of_all_stages(desk, courts, followed, check)
        phone, served = check_whole_case_on_phones(desk, courts, check)
        check_route_access(doors, courts.pages_port, served, check)
        check_stale_court_data_shown(chain, phone, check)
    check.finish()


if __name__ == "__main__":
    main()
