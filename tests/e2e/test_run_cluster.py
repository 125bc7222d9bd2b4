#!/usr/bin/env python3
"""`make cluster`: four organisations from nothing with one command, until Ctrl-C; again with what
they had."""
import json
import os
import signal
import subprocess
import sys
import tempfile
import time
import urllib.request
from pathlib import Path

from support.cluster import ROOT, need_engine
from support.consortium import START_S, Checks, free_ports


def push(url):
    """The state of one repayment, the same each time."""
    fields = {"contract_no": "HT-1", "note_no": "JJ-1", "occurred_at": "2026-03-05T09:30:00+08:00",
              "principal": "1000.00", "interest": "10.00", "penalty": "0.00", "balance": "0.00"}
    item = {"event_number": "HK-1", "source": "core", "kind": "loan.repayment", "matter": "HT-1",
            "fields": fields}
    request = urllib.request.Request(url, json.dumps(item).encode(),
                                     {"Content-Type": "application/json"})
    with urllib.request.urlopen(request, timeout=5) as answer:
        identity = json.load(answer)["id"]
    with urllib.request.urlopen(f"{url}/{identity}", timeout=5) as answer:
        return json.load(answer)["state"]


def run_until(folder, port, look):
    """Its output, after look() has said yes and it was ended as by Ctrl-C."""
    child = subprocess.Popen([sys.executable, ROOT / "tools/cluster/run.py", folder, "--base-port",
                              str(port)], stdout=subprocess.PIPE, text=True,
                             env={**os.environ, "PYTHONUNBUFFERED": "1"})
    end = time.monotonic() + 3 * START_S
    while not look() and child.poll() is None and time.monotonic() < end:
        time.sleep(0.2)
    seen = look()
    child.send_signal(signal.SIGINT)
    return seen, child.communicate(timeout=60)[0], child.returncode


def main():
    check = Checks()
    need_engine()
    with tempfile.TemporaryDirectory() as name:
        folder, port = Path(name) / "cluster", free_ports(14)

        def heights():
            urls = [f"http://127.0.0.1:{port + n}/chain/status" for n in range(4)]
            try:
                return [json.load(urllib.request.urlopen(u, timeout=5))["height"] for u in urls]
            except OSError:
                return []

        def published():
            try:
                state = push(f"http://127.0.0.1:{port + 13}/v1/evidence")
            except OSError:
                return False
            return min(heights(), default=0) > 0 and state == "published"
        for what in ("from nothing", "again"):
            seen, said, status = run_until(folder, port, published)
            check(f"{what}: four nodes with blocks, and a record of the bank on them", seen, said)
            check(f"{what}: it ends when asked", status == 0 and heights() == [], (status, said))
    check.finish()


if __name__ == "__main__":
    main()
