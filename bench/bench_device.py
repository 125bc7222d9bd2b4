#!/usr/bin/env python3
"""Pushes with the keys in a simulated SDF device, beside keys in files: `bench_device.py [REQUESTS
A ROUND]`. A signature takes 1 ms in each of eight sessions, besides the simulator's arithmetic on
this machine's processors. The rounds alternate, and the medians are compared."""
import json
import subprocess
import sys
from pathlib import Path
from statistics import median

from support.consortium import PROGRAM, Consortium
from support.evidence_client import open_api, repayment
from support.sdf_device import SIMULATOR

from table import head, row

BUILD = Path(PROGRAM).parent
CONNECTIONS, ROUNDS = 64, 3
REQUESTS = sys.argv[1] if len(sys.argv) > 1 else "10000"


def measure(chain: Consortium, number: int) -> float:
    body = chain.folder / "item.json"
    body.write_text(json.dumps(repayment("@" * 12)))
    said = subprocess.check_output([BUILD / "bench/push_client", str(chain.api_port),
                                    str(CONNECTIONS), REQUESTS, f"R{number}-", body])
    accepted, us = map(int, said.split()[:2])
    return accepted * 10**6 / us


def main() -> None:
    if len(sys.argv) == 1:  # a trial at another size uses what is built
        subprocess.run(["ninja", "-C", BUILD, "bench/push_client", "tests/libsdf_simulator.so"],
                       check=True, capture_output=True)
    with Consortium(simulator=SIMULATOR) as with_device, Consortium() as with_files:
        for device in with_device.devices.values():
            device.put("delay_us", 1000)
        open_api(with_device)
        open_api(with_files)
        rates = [(measure(with_device, i), measure(with_files, i)) for i in range(ROUNDS)]
    head(f"pushes/s, {CONNECTIONS} connections", "keys in files")
    row("keys in a device, 1 ms in each of 8 sessions", median(rate[0] for rate in rates),
        median(rate[1] for rate in rates), "2,000")


if __name__ == "__main__":
    main()
