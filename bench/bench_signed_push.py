#!/usr/bin/env python3
"""Signed pushes beside unsigned ones at one bank: `bench_signed_push.py [REQUESTS A ROUND]`. The
rounds alternate, and the medians are compared. Requests are signed before the clock starts, because
real callers sign on their own machines. No gateway takes part."""
import json
import subprocess
import sys
from pathlib import Path
from statistics import median

from support.callers import SignedPort
from support.consortium import PROGRAM, Consortium
from support.evidence_client import open_api, repayment

from table import head, row

BUILD = Path(PROGRAM).parent
CONNECTIONS, ROUNDS = 64, 5
REQUESTS = sys.argv[1] if len(sys.argv) > 1 else "5000"


def measure(port: int, prefix: str, body: Path, *signing: str) -> float:
    said = subprocess.check_output([BUILD / "bench/push_client", str(port), str(CONNECTIONS),
                                    REQUESTS, prefix, body, *signing])
    accepted, us = map(int, said.split()[:2])
    return accepted * 10**6 / us


def main() -> None:
    if len(sys.argv) == 1:  # a trial at another size uses what is built
        subprocess.run(["ninja", "-C", BUILD, "bench/push_client"], check=True, capture_output=True)
    with Consortium() as chain:
        calls = SignedPort(chain)
        open_api(chain)
        ways: dict[str, list[str]] = {"local": []}
        for suite in "gm", "intl":
            caller = calls.admit(suite, suite, sources=suite, per_second="100000",
                                 at_once=str(CONNECTIONS))
            ways[suite] = [calls.url, caller.vkey, str(caller.key_file)]
        rates: dict[str, list[float]] = {way: [] for way in ways}
        body = chain.folder / "item.json"
        for number in range(ROUNDS):
            for way, signing in ways.items():
                body.write_text(json.dumps(repayment("@" * 12, source=way)))
                port = calls.port if signing else chain.api_port
                rates[way].append(measure(port, f"R{number}-", body, *signing))
    head(f"signed pushes/s, {CONNECTIONS} connections", "unsigned")
    row("SM2", median(rates["gm"]), median(rates["local"]), "0.80 x")
    row("Ed25519", median(rates["intl"]), median(rates["local"]), "0.80 x")


if __name__ == "__main__":
    main()
