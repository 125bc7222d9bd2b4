#!/usr/bin/env python3
"""Callers push originals while the bank is killed, and its object store is killed or frozen; then
the commands that move them are killed. Whatever was acknowledged comes back byte for byte.
A store that fails under a draft leaves no finding against the evidence."""
import hashlib
import http.client
import itertools
import os
import random
import signal
import subprocess
import threading
import time

from support.bank.case_commands import CaseCommands, draft_and_check_suits
from support.consortium import PROGRAM, Checks, Consortium, run
from support.large import contract, post_item
from support.object_stores import FaultyS3Proxy, SeaweedStore, s3_error_response, set_rows
from support.waiting import until

CALLERS, KILLS = 6, 40 if os.environ.get("GUZHENG_SOAK") else 6
check = Checks()


class Caller(threading.Thread):
    """Sends each original until it is acknowledged; every twentieth is a large one."""

    def __init__(self, chain, name):
        super().__init__(name=name, daemon=True)
        self.chain, self.taken, self.statuses, self.is_over = chain, [], [], False
        self.start()

    def is_taken(self, item, original):
        try:
            self.statuses.append(post_item(self.chain, item, original)[0])
        except (OSError, http.client.HTTPException):
            return False
        return self.statuses[-1] in (200, 201)

    def run(self):
        for i in itertools.takewhile(lambda _: not self.is_over, itertools.count(1)):
            filling = os.urandom(20_000 if i % 20 else 1 << 20).hex().encode()
            original, item = b"%PDF-1.7\n" + filling + b"\n%%EOF\n", contract(f"{self.name}-{i}")
            while not self.is_taken(item, original):
                time.sleep(0.2)
            self.taken.append(hashlib.sha256(original).digest())
            time.sleep(0.02)


def all_get(callers, status):
    before = {caller: len(caller.statuses) for caller in callers}
    return until(lambda: all(status in c.statuses[n:] for c, n in before.items()))


def push_through_faults(chain, store):
    """The digests of what was acknowledged."""
    callers = [Caller(chain, f"C{i}") for i in range(CALLERS)]
    for _ in range(KILLS):
        check("callers are served; the bank is killed", all_get(callers, 201))
        time.sleep(random.random() / 2)
        chain.kill("bank")
        chain.start_all()
    for what, fail, mend in [("frozen", lambda: store.child.send_signal(signal.SIGSTOP),
                              lambda: store.child.send_signal(signal.SIGCONT)),
                             ("killed", store.kill, store.start)]:
        all_get(callers, 201)
        began = time.monotonic()
        fail()
        check(f"the store is {what}: 503 and an alarm",
              all_get(callers, 503) and chain.has_alarm("object_store_away"))
        told = time.monotonic() - began
        mend()
        began = time.monotonic()
        check("it is back, and the bank goes on", all_get(callers, 201))
        print(f"     told after {told:.1f} s, served again after {time.monotonic() - began:.1f} s")
    for caller in callers:
        caller.is_over = True
    until(lambda: not any(caller.is_alive() for caller in callers))
    statuses = {status for caller in callers for status in caller.statuses}
    check("nobody had another answer", statuses <= {200, 201, 503}, statuses)
    return sorted(digest for caller in callers for digest in caller.taken)


def move_with_kills(config, verb):
    def files():
        return len(list(config.parent.glob("*/??/" + "?" * 32)))

    ends = []
    for _ in range(3):
        before = files()
        child = subprocess.Popen([PROGRAM, "originals", verb, "--config", config])
        until(lambda n=before, c=child: files() != n or c.poll() is not None)
        child.kill()
        ends.append(child.wait())
    found = run("fsck", "--config", config)
    check(f"{verb} is killed on its way, and nothing is missed",
          -signal.SIGKILL in ends and found.returncode == 0, (ends, found))
    done = run("originals", verb, "--config", config)
    check("repeated, it ends", done.returncode == 0, done)


def draft_through_a_fault(store):
    gateway = FaultyS3Proxy(store)
    with Consortium() as chain:
        desk = CaseCommands(chain)
        set_rows(desk.config, **gateway.rows)
        desk.set_up()
        gateway.meddle = lambda p: (p.command == "GET" and not p.path.endswith("/owner")
                                    and s3_error_response(503, "SlowDown"))
        status, answer = desk.ask("yu", "draft", "--all")
        check("without its originals no suit is drafted, and the officer is told why", status != 0
              and "对象存储" in str(answer) and not desk.ask("feng", "list")[1]["suits"], answer)
        check("and not that it waits for the courts", "waits" not in str(answer), answer)
        gateway.stop_failures()
        draft_and_check_suits(desk, check)


def main():
    with SeaweedStore() as store, Consortium() as chain:
        config = chain.chain / "bank/config.yaml"
        set_rows(config, **store.rows)
        chain.start_all()
        taken = push_through_faults(chain, store)
        chain.stop("bank")
        move_with_kills(config, "to-files")
        for key in store.blobs():
            store.ask("DELETE", key)
        move_with_kills(config, "to-store")
        chain.start_all()
        check(f"all {len(taken)} originals come back, each once", until(lambda: taken == sorted(
            hashlib.sha256(p.read_bytes()).digest()
            for p in chain.certificates().rglob("1-c.pdf"))))
        check("none was ever told as damaged",
              "store_damaged" not in (chain.folder / "bank.log").read_text())
        chain.stop_all()
        draft_through_a_fault(store)
    check.finish()


if __name__ == "__main__":
    main()
