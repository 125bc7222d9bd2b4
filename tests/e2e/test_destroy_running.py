#!/usr/bin/env python3
"""Loans are destroyed while the bank takes in others: nothing of those is lost, the destroyed are
closed from then on, and a kill -9 at any instant leaves one untouched or wholly destroyed."""
import os
import random
import sys
import threading

from support.consortium import Checks, Consortium, count, rows, run
from support.destruction import (Caller, Office, order, records_by_matter, said,
                                 start_later)

ROUNDS = 60 if os.environ.get("GUZHENG_SOAK") else 12
KILLED_WITHIN_S = 0.1
UNDER_LOAD, CALLERS = 12, 8


def under_load(check, chain, office, records, folder):
    names = ("master.key", "identity-master.key")
    masters = [(office.bank / name).read_bytes() for name in names]
    callers = [Caller(chain, f"C{i}") for i in range(CALLERS)]
    for caller in callers:
        caller.start()
    answers = [order(office, record) for record in records]
    for caller in callers:
        caller.is_over = True
        caller.join()
    check("the running bank destroys them", all(a.returncode == 0 and "重做备份" in a.stdout
                                                for a in answers), answers)
    check("both master keys are new", not {(office.bank / name).read_bytes() for name in names}
          & set(masters))
    wrong, taken = [w for c in callers for w in c.wrong], sum(c.taken for c in callers)
    check(f"what came meanwhile was taken in: {taken}", not wrong and taken > 0, wrong[:3])
    again = chain.submit(folder)
    codes = {d["code"] for f in again["files"] for d in f["defects"]}
    check("nothing more of them is taken, the rest is known", codes == {"erased"}
          and count(again, "accepted") == 0 and 0 < count(again, "refused") < rows(folder), again)
    refused = run("certificate", "--socket", chain.socket, "--all", records[0])
    check("no certificate shows their content", refused.returncode != 0
          and "销毁" in said(refused), said(refused))
    twice = order(office, records[0])
    check("again: it is already", twice.returncode == 1 and "已依法销毁" in said(twice), said(twice))
    compared = run("reconcile", "--socket", chain.socket)
    check("reconciliation opens everything else", compared.returncode == 0, said(compared)[-900:])


def killed(check, chain, office, records, rng):
    """Each order is given again until it is done."""
    half = 0
    for record in records:
        victim = threading.Timer(rng.uniform(0, KILLED_WITHIN_S), chain.kill, ["bank"])
        office.write(record)
        office.sign("op.a"), office.sign("op.b")
        victim.start()
        first = office.destroy(later=False)
        victim.join()
        start_later(chain)
        again = office.destroy(later=False)
        is_done = again.returncode == 0 or "已依法销毁" in said(again)
        half += first.returncode != 0 and again.returncode == 1
        check(f"killed, then finished: {first.returncode} {again.returncode}", is_done, said(again))
    print(f"     finished by the start: {half} of {len(records)}")


def main():
    seed = int(sys.argv[1]) if len(sys.argv) > 1 else 20261227
    print(f"seed {seed}", flush=True)
    check = Checks()
    with Consortium() as chain:
        office = Office(chain, check)
        office.operators()
        chain.start_all()
        folder, _ = chain.batch(loans=UNDER_LOAD + ROUNDS + 2)
        chain.submit(folder)
        records = list(records_by_matter(chain).values())
        chain.stop_all()
        start_later(chain)
        under_load(check, chain, office, records[:UNDER_LOAD], folder)
        killed(check, chain, office, records[UNDER_LOAD:-2], random.Random(seed))
        check("all four stop when asked", chain.stop_all() == [0, 0, 0, 0])
        state = office.fsck()
        check("fsck: erased and not damaged", state.returncode == 0 and "损坏 0 条" in state.stdout
              and all(f"{r}: 已依法销毁" in state.stdout for r in records[:-2]), said(state))
    check.finish()


if __name__ == "__main__":
    main()
