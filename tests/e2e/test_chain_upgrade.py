#!/usr/bin/env python3
"""A running chain goes from the previous CometBFT to the pinned one, member by member and the bank
last, as docs/ops/upgrade.md says. The chain publishes records at every stage.

The two versions calculate a block's time differently, and only the newer accepts both results. So
the last member may fall behind once the three others are upgraded, and must then catch up."""
import itertools

from support.cluster import BIN, Cluster, Sender, need_engine, post_until
from support.consortium import Checks, run
from support.waiting import until

import processes

SUBMISSIONS = 8  # at each stage, so that every member proposes blocks
check, numbers = Checks(), itertools.count(1)


def publish(stage, sender, through):
    for seq in itertools.islice(numbers, SUBMISSIONS):
        answer = post_until(lambda: through.member, sender.submission(seq))
        assert answer and answer.get("index") == seq - 1, (stage, answer)
    state = until(through.status, lambda state: state["published_size"] == seq)
    check(f"{stage}: {seq} records are published", state["published_size"] == seq, state)
    return seq


def main():
    need_engine("--previous")
    upgraded = {"COMETBFT": processes.ENGINE}
    processes.ENGINE = BIN / "cometbft-previous"
    with Cluster("intl") as cluster:
        bank, *courts = cluster.all
        sender = Sender(cluster, 0)
        publish("before", sender, bank)
        for running in *courts, bank:
            name = running.member.short
            if running is bank:
                print("sizes before the last upgrade:", [r.status()["size"] for r in cluster.all])
            running.stop()
            publish(f"without {name}", sender, bank if running is courts[0] else courts[0])
            running.start(upgraded)
            check(f"{name} rejoins", processes.wait_for_blocks([running, courts[0]]))
            size = publish(f"{name} is upgraded", sender, running)
        states = cluster.settled(size)
        check("all four have the same head",
              len({(state["height"], state["root"]) for state in states}) == 1, states)
        for running in cluster.all:
            running.stop()
            done = run("fsck", running.member.folder / "data")
            check(f"fsck of {running.member.short}", done.returncode == 0, done)
    check.finish()


if __name__ == "__main__":
    main()
