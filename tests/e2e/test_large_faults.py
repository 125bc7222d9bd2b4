#!/usr/bin/env python3
"""What may happen while a large original is taken in: the bank is killed, its disk fills up,
somebody writes the file. Nothing is half done, nothing is left behind, and the same file again is
recorded once."""
import contextlib
import http.client
import os
import sys
import threading
import time

from support.consortium import SKIPPED, Checks, Consortium, count, run
from support.disks import Disk
from support.large import blobs, contract, has_blobs, large_batch, post_item, write_large
from support.waiting import until

SIZE = 24 << 20
STARTED = 1 << 20  # a draft of that size is being written
# How much of the draft is there when the bank dies; 1: it is read back, or recorded.
MOMENTS = (0.05, 0.6, 1)


def total(chain):
    return chain.status()["records"]["total"]


def kill_while(chain, before, part_of, work):
    """Kill the bank when the new blob has reached that part of its size. The thread has ended."""
    thread = threading.Thread(target=work)
    thread.start()
    while thread.is_alive() and not [p for p in blobs(chain, max(STARTED, int(SIZE * part_of)))
                                     if p not in before]:
        time.sleep(0.002)
    chain.kill("bank")
    thread.join()
    chain.start("bank")
    chain.wait_ready()


def killed_in_a_batch(check, chain):
    for part, moment in enumerate(MOMENTS, 10):
        folder, _ = large_batch(chain, part, SIZE)
        before, records, answers = blobs(chain, STARTED), total(chain), []
        kill_while(chain, before, moment, lambda f=folder, a=answers: a.append(chain.submit(f)))
        what = f"killed at {moment:.0%} of a batch's original"
        check(f"{what}: not acknowledged", answers == [None], answers)
        left = [p for p in blobs(chain, STARTED) if p not in before]
        check(f"{what}: all of it or nothing is there", len(left) == (total(chain) > records), left)
        again = chain.submit(folder)
        check(f"{what}: then recorded", again and count(again, "refused") == 0
              and count(again, "accepted") + count(again, "repeated") == count(again, "rows"),
              again)
        check(f"{what}: once", has_blobs(chain, len(before) + 1, STARTED), blobs(chain, STARTED))


def killed_in_the_api(check, chain):
    original = chain.folder / "original.pdf"
    write_large(original, SIZE)

    def push(item):
        with contextlib.suppress(OSError, http.client.HTTPException):
            post_item(chain, item, original)

    for moment in MOMENTS:
        item, before, records = contract(f"K-{moment}"), blobs(chain, STARTED), total(chain)
        kill_while(chain, before, moment, lambda i=item: push(i))
        what = f"killed at {moment:.0%} of a pushed original"
        left = [p for p in blobs(chain, STARTED) if p not in before]
        check(f"{what}: all of it or nothing is there", len(left) == (total(chain) > records), left)
        status = pushed(chain, item, original)
        check(f"{what}: then recorded once", status in (200, 201) and total(chain) == records + 1
              and has_blobs(chain, len(before) + 1, STARTED), (status, blobs(chain, STARTED)))


def pushed(chain, item, original):
    """The status, once the clock is trusted."""
    until(lambda: chain.status()["clock_is_trusted"])
    return post_item(chain, item, original)[0]


def changed(check, chain):
    """Somebody writes the file, as it was, shorter or longer, until the answer is there."""
    def same(f):
        f.write(b"%PDF")

    def longer(f):
        f.seek(0, os.SEEK_END)
        f.write(b"\n")

    def shorter(f):
        f.truncate(f.seek(0, os.SEEK_END) - 1)

    for part, write in enumerate((same, longer, shorter), 20):
        folder, original = large_batch(chain, part, SIZE)
        before, has_answer = len(blobs(chain, STARTED)), threading.Event()

        def keep_writing(original=original, write=write, has_answer=has_answer):
            while not has_answer.is_set():
                with open(original, "r+b", buffering=0) as f:
                    write(f)
                time.sleep(0.001)

        thread = threading.Thread(target=keep_writing)
        thread.start()
        answer = chain.submit(folder)
        has_answer.set()
        thread.join()
        codes = [d["code"] for f in answer["files"] for d in f["defects"]]
        what = f"a file that becomes {write.__name__}"
        check(f"{what} is refused as changed", "file_changed" in codes, answer)
        check(f"{what} leaves nothing", has_blobs(chain, before, STARTED), blobs(chain, STARTED))
        again = chain.submit(folder)
        check(f"{what} is taken when nobody writes it", count(again, "refused") == 0, again)


def full(check, chain, disk):
    """Room for half of it, then for all."""
    folder, original = large_batch(chain, 30, SIZE)
    item, records = contract("F-1"), total(chain)
    answer = chain.submit(folder)
    check("full disk: a batch is not acknowledged", answer is None, answer)
    check("full disk: what was written of it is gone", has_blobs(chain, 0, STARTED),
          blobs(chain, STARTED))
    status, said = post_item(chain, item, original)
    check("full disk: the push API says that it is the bank's", (status, said["code"]) ==
          (500, "io"), (status, said))
    check("full disk: nothing is left of that either", has_blobs(chain, 0, STARTED),
          blobs(chain, STARTED))
    small, _ = chain.batch(part=31, loans=2)
    answer = chain.submit(small)
    check("small ones still find room", answer and count(answer, "refused") == 0, answer)
    disk.remount(f"size={3 * SIZE}")
    again = chain.submit(folder)
    check("room again: the batch is recorded", again and count(again, "refused") == 0
          and count(again, "accepted") > 0, again)
    check("and the pushed one", pushed(chain, item, original) == 201)
    check("each once", has_blobs(chain, 2, STARTED) and total(chain) > records,
          blobs(chain, STARTED))


def main():
    check = Checks()
    with Consortium() as chain:
        chain.start_all()
        killed_in_a_batch(check, chain)
        killed_in_the_api(check, chain)
        changed(check, chain)
        stopped = chain.stop("bank")
        state = run("fsck", "--config", chain.chain / "bank/config.yaml")
        check("the bank's files are whole after all that", stopped == 0 and state.returncode == 0,
              state.stdout + state.stderr)
    if os.geteuid() != 0:
        print("skipped: only root may mount")
        sys.exit(1 if check.failed else SKIPPED)
    with Consortium() as chain, Disk(chain.chain / "bank", SIZE // 2) as disk:
        chain.start_all()
        full(check, chain, disk)
    check.finish()


if __name__ == "__main__":
    main()
