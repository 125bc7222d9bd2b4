#!/usr/bin/env python3
"""A running chain goes from each CometBFT that we have shipped to the pinned one, member by member
and the bank last, as docs/ops/upgrade.md says. The chain publishes records at every stage. Then a
member is rebuilt from the first block.

v0.38.26 calculates a block's time differently, and only the later versions accept both results. So
the last member may fall behind once the three others are upgraded, and must then catch up."""
import itertools
import json
import re
import shutil

from support.cluster import BIN, Cluster, Sender, need_engine, post_until
from support.consortium import Checks, run
from support.snapshots import forget_blocks
from support.waiting import until

import processes

COUNTS_NIL_VOTES = "v0.38.26"
EARLIER = COUNTS_NIL_VOTES, "v0.38.27"
UPGRADED = {"COMETBFT": processes.ENGINE}
SUBMISSIONS = 8  # at each stage, so that every member proposes blocks
FOR_THE_BLOCK = 2  # a vote's block_id_flag
check = Checks()


def has_time_moved_by_nil_vote(running):
    """Whether some block's time is not the median of the three votes for its predecessor."""
    for height in range(2, running.status()["height"]):
        _, body = processes.get(f"http://127.0.0.1:{running.member.rpc_port}/block?height={height}")
        block = json.loads(body)["result"]["block"]
        times = sorted(vote["timestamp"].rstrip("Z") for vote in block["last_commit"]["signatures"]
                       if vote["block_id_flag"] == FOR_THE_BLOCK)
        if len(times) == 3 and block["header"]["time"].rstrip("Z") != times[1]:
            return True
    return False


def upgrade_from(version):
    def publish(stage, through):
        for seq in itertools.islice(numbers, SUBMISSIONS):
            answer = post_until(lambda: through.member, sender.submission(seq))
            assert answer and answer.get("index") == seq - 1, (stage, answer)
        state = until(through.status, lambda state: state["published_size"] == seq)
        check(f"{version}, {stage}: {seq} records are published", state["published_size"] == seq,
              state)
        return seq

    def check_heads(stage, size):
        states = cluster.settled(size)
        check(f"{version}, {stage}: all four have the same head",
              len({(state["height"], state["root"]) for state in states}) == 1, states)

    need_engine("--unmodified", version)
    processes.ENGINE = BIN / f"cometbft-{version}"
    cluster, numbers = Cluster("intl"), itertools.count(1)
    bank, *courts = cluster.all
    # Until its upgrade, this court does not wait for proposals, so it votes nil as a slow one does.
    config = courts[0].member.home / "config/config.toml"
    usual = config.read_text()
    config.write_text(re.sub(r"(timeout_(propose|prevote) = ).*", r'\1"0s"', usual))
    with cluster:
        config.write_text(usual)
        sender = Sender(cluster, 0)
        publish("before", bank)
        while version == COUNTS_NIL_VOTES and not has_time_moved_by_nil_vote(bank):
            publish("waiting for a nil vote", bank)
        for running in *courts, bank:
            name = running.member.short
            running.stop()
            publish(f"without {name}", bank if running is courts[0] else courts[0])
            running.start(UPGRADED)
            check(f"{name} rejoins", processes.wait_for_blocks([running, courts[0]]))
            size = publish(f"{name} is upgraded", running)
        check_heads("upgraded", size)

        rebuilt = courts[-1]
        rebuilt.stop()
        forget_blocks(rebuilt)
        shutil.rmtree(rebuilt.member.folder / "data")
        (rebuilt.member.folder / "data").mkdir()
        rebuilt.start(UPGRADED)
        check_heads("rebuilt", size)
        for running in cluster.all:
            running.stop()
            done = run("fsck", running.member.folder / "data")
            check(f"fsck of {running.member.short}", done.returncode == 0, done)


if __name__ == "__main__":
    for earlier in EARLIER:
        upgrade_from(earlier)
    check.finish()
