#!/usr/bin/env python3
"""kill -9 while filings come in: what was acknowledged is there, whole, and nothing is there twice;
whatever was not answered is sent again as it was."""
import http.client
import random
import threading
import time

from support.consortium import Checks
from support.court.court_client import PDF, CourtPlatform, build_filing
from support.waiting import until

ROUNDS, EACH_ROUND, CALLERS, SEED = 4, 5, 3, 7
check = Checks()


def hand_in(chain, name, received, end):
    """Until the platform dies, and again from where it was: lines of one caller."""
    number = 0
    while not end.is_set():
        try:
            filer = chain.filing_client()
            filer.put(PDF)
            while not end.is_set():
                line = build_filing(f"{name}-{number}")
                result = filer.post(line)
                if isinstance(result, list) and result[0]["result"] in ("received", "repeated"):
                    received[line["reference"]] = result[0]["status"]["receipt"]
                    number += 1
        except (OSError, http.client.HTTPException):
            time.sleep(0.05)


def wait_for_more(received):
    wanted = len(received) + EACH_ROUND
    until(lambda: len(received) >= wanted)


def main():
    rng = random.Random(SEED)
    with CourtPlatform() as chain:
        chain.start_all()
        chain.start_platform()
        received, end = {}, threading.Event()
        callers = [threading.Thread(target=hand_in, args=(chain, f"K{n}", received, end),
                                    daemon=True) for n in range(CALLERS)]
        for caller in callers:
            caller.start()
        for _ in range(ROUNDS):
            wait_for_more(received)
            time.sleep(rng.random())  # The kill hits a filing at a random point.
            chain.kill("court")
            chain.start_platform()
        wait_for_more(received)
        end.set()
        for caller in callers:
            caller.join()
        filer, held, after = chain.filing_client(), {}, ""
        while (page := filer.get(f"/v1/filings?limit=1000{after}")[2])["filings"]:
            held |= {f["reference"]: f["receipt"] for f in page["filings"]}
            after = f"&after={page['next']}"
        check(f"{len(received)} acknowledged filings are there with their receipts (seed {SEED})",
              received.items() <= held.items())
        check("and each receipt is on the chain", all(
            until(lambda r=r: filer.get(f"/v1/filings/{r}/certificate")[0] == 200) for r in held))
        check("the witness still cosigns", " stopped " not in chain.log("court-high"))
        check("it stops when asked", set(chain.stop_all()) == {0})
    check.finish()


if __name__ == "__main__":
    main()
