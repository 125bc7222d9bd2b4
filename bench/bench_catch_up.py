#!/usr/bin/env python3
"""A member that was off while records came: seconds from the start of its two processes until it
has what the others have. `CHAIN_OFF_S` seconds off (60), `CHAIN_RECORDS` a second (2000); with
`CHAIN_SNAPSHOT=1` its engine begins with a snapshot instead of fetching each block."""
import os
import time

from support.cluster import Cluster, Sender, post_until
from support.snapshots import configure, forget_blocks, join_by_snapshot

from table import head, row

OFF_S = int(os.environ.get("CHAIN_OFF_S", "60"))
RECORDS = int(os.environ.get("CHAIN_RECORDS", "2000"))
EACH_S = 4  # submissions a second


def load(cluster, sender, first):
    """At that pace for so long; the next number."""
    wires = [sender.submission(first + n, RECORDS // EACH_S) for n in range(OFF_S * EACH_S)]
    begin = time.monotonic()
    for number, wire in enumerate(wires):
        time.sleep(max(0, begin + number / EACH_S - time.monotonic()))
        post_until(lambda: cluster.all[0].member, wire)


def main():
    with Cluster("gm") as cluster:
        sender, off = Sender(cluster, 0), cluster.all[3]
        post_until(lambda: cluster.all[0].member, sender.submission(1, 1))
        off.stop()
        before = cluster.all[0].status()["height"]
        load(cluster, sender, 2)
        state = cluster.all[0].status()
        if os.environ.get("CHAIN_SNAPSHOT"):
            forget_blocks(off)
            join_by_snapshot(off, cluster).check_returncode()
            configure(off)
        begin = time.monotonic()
        off.start()
        while (off.status() or {"size": 0})["size"] < state["size"]:
            time.sleep(0.05)
        spent = time.monotonic() - begin
    head(f"a member off for {OFF_S} s, {RECORDS} records/s")
    row("blocks that it missed", state["height"] - before)
    row("ms until it is level again", spent * 1000, bar="at most 30000")


if __name__ == "__main__":
    main()
