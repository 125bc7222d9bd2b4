#!/usr/bin/env python3
"""A disk that fills up and a disk that turns read-only, under the bank and under a court: a clear
error, everything acknowledged before is intact, and after repair the work goes on. Small file
systems in memory; skipped where they may not be mounted."""
import os
import sys

from support.consortium import SKIPPED, Checks, Consortium, count, rows, run
from support.disks import Disk
from support.waiting import until


def settled(chain, wanted):
    return until(chain.status, lambda status: status and status["records"]["published"] == wanted)


def revive(chain, name):
    """Start it again if it has ended or failed; a database whose sync failed asks for that."""
    if name in chain.children:
        chain.kill(name)
    chain.start(name)
    chain.wait_ready()


def nearly_full(chain, check, bank, wanted):
    """Intake stops while the log can still be written, so nothing has to be started again."""
    folder, _ = chain.batch(part=6, loans=1)
    bank.leave(0.04)
    red = ("disk_full", "red")
    until(lambda: red in [(a["code"], a["cause"]) for a in chain.status()["alarms"]])
    answer, said = run("submit", "--socket", chain.socket, folder), run("status", "--socket",
                                                                         chain.socket)
    check("a red disk: said, and nothing is taken", "磁盘空间不足" in answer.stderr
          and said.returncode == 1 and "! [红] 磁盘空间不足：folder" in said.stdout
          and chain.status()["records"]["total"] == wanted, (answer, said))
    bank.free()
    answer = chain.submit(folder)
    check("with room it goes on at once", answer and count(answer, "accepted") == rows(folder),
          answer)
    return wanted + rows(folder)


def full(chain, check, bank, wanted):
    folder, _ = chain.batch(part=2, loans=8)
    bank.fill()
    answer = chain.submit(folder, wait=False)
    check("full disk: not acknowledged", answer is None or count(answer, "accepted") < rows(folder),
          answer)
    certificates = chain.certificates()
    check("full disk: what was published is still handed out",
          len(list(certificates.glob("*.gzcert"))) == wanted)
    bank.free()
    revive(chain, "bank")
    again = chain.submit(folder)
    check("room again: all of it is recorded once", again and count(again, "accepted")
          + count(again, "repeated") == rows(folder), again)
    return wanted + rows(folder)


def read_only(chain, check, bank, wanted):
    folder, _ = chain.batch(part=3, loans=4)
    chain.kill("bank")  # a file system in use cannot be turned read-only
    bank.remount("ro")
    chain.start("bank")
    ended = chain.children["bank"].wait(timeout=20)
    check("read-only disk: the bank says so and ends", ended not in (0, None)
          and "guzheng bank:" in chain.log("bank"), chain.log("bank"))
    del chain.children["bank"]
    bank.remount("rw")
    chain.start("bank")
    chain.wait_ready()
    answer = chain.submit(folder)
    check("writable again: the next batch is recorded",
          answer and count(answer, "accepted") == rows(folder), answer)
    return wanted + rows(folder)


def court(chain, check, disk, wanted):
    """One court's full disk delays nothing; with room it catches up."""
    folder, _ = chain.batch(part=4, loans=4)
    disk.fill()
    answer = chain.submit(folder)
    wanted += rows(folder)
    check("a court's disk is full: published all the same",
          answer and count(answer, "accepted") == rows(folder) and settled(chain, wanted), answer)
    disk.free()
    revive(chain, "court-high")
    folder, _ = chain.batch(part=5, loans=4)
    chain.submit(folder)
    wanted += rows(folder)
    size = until(lambda: next(w["size"] for w in chain.status()["log"]["witnesses"]
                              if w["name"] == "court.sd"), lambda found: found >= wanted)
    check("it has room again: it cosigns the newest", size == wanted, (size, wanted))
    return wanted


def main():
    if os.geteuid() != 0:
        print("skipped: only root may mount")
        sys.exit(SKIPPED)
    check = Checks()
    with Consortium() as chain, Disk(chain.chain / "bank", "12m") as bank, \
            Disk(chain.chain / "court-high", "12m") as high:
        chain.start_all()
        folder, _ = chain.batch(part=1, loans=8)
        chain.submit(folder)
        wanted = rows(folder)
        check("before: all published", settled(chain, wanted), chain.status())
        wanted = nearly_full(chain, check, bank, wanted)
        wanted = full(chain, check, bank, wanted)
        check("after the full disk: all published", settled(chain, wanted), chain.status())
        wanted = read_only(chain, check, bank, wanted)
        wanted = court(chain, check, high, wanted)
        status = run("verify", "--policy", chain.policy, chain.certificates()).returncode
        check("every certificate is valid, none missing", status == 0, status)
        check("all four stop when asked", chain.stop_all() == [0, 0, 0, 0])
        for place in (chain.chain / "bank/log", chain.chain / "court-high/mirror"):
            done = run("fsck", place)
            check(f"fsck of {place.parent.name}", done.returncode == 0, done.stdout + done.stderr)
    check.finish()


if __name__ == "__main__":
    main()
