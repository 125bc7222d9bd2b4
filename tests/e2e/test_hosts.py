#!/usr/bin/env python3
"""Four members on four hosts (network namespaces), faults from a seed while two organisations keep
submitting: kill -9 of node, engine, both; a host's clock ten minutes off, for both; the network cut
one from three, two from two, in one direction; packets lost, packets late. In the end all four have
the same head, and everything acknowledged is there, once. 10 rounds, or 100 with GUZHENG_SOAK."""
import itertools
import os
import random
import sys
import threading
import time

from support import hosts
from support.cluster import BIN, Cluster, Sender, make_older, need_engine, post, stored
from support.consortium import Checks, run
from support.waiting import until

ROUNDS = 100 if os.environ.get("GUZHENG_SOAK") else 10
ITEMS = [2, 1000]  # in a submission of each organisation; large ones are only named in their blocks
ROUND_S = (1.5, 3.5)
ASK_S = 4  # then the same bytes go to another node
NEWS_S = 60
END_S = 120
OFFSETS_S = ["-600", "600"]
CLOCK_EVERY = 3  # rounds
NETWORK = ["one from three", "two from two", "one way", "loss", "delay"]
PROCESS = ["node", "engine", "both", "none"]


class Load(threading.Thread):
    """One organisation's submissions, one after the other, each to any node until its answer."""

    def __init__(self, cluster, number, seed):
        super().__init__(daemon=True)
        self.cluster, self.sender = cluster, Sender(cluster, number)
        self.items = ITEMS[number]
        self.rng = random.Random(seed)
        self.is_ending, self.lost = False, None
        self.acknowledged = []  # (bytes, answer, when first sent, when answered)

    def run(self):
        while not self.is_ending and self.lost is None:
            seq = len(self.acknowledged) + 1
            self._send(seq, self.sender.submission(seq, self.items))

    def _send(self, seq, wire):
        begun = time.monotonic()
        while time.monotonic() < begun + END_S:
            member = self.rng.choice(self.cluster.all).member
            status, answer = post(member, wire, timeout=ASK_S)
            if status == 200:
                self.acknowledged.append((wire, answer, begun, time.monotonic()))
                return
            if status not in (0, 202, 429, 503):
                break
            time.sleep(0.1)
        self.lost = (seq, status, answer)


def cut(network, what, rng):
    """One fault of the network: what it was, for the reader, and who is cut off alone, if so."""
    order = rng.sample(range(hosts.COUNT), hosts.COUNT)
    if what in ("one from three", "two from two"):
        side = order[:1 if what == "one from three" else 2]
        network.drop([(a, b) for a in order for b in order if (a in side) != (b in side)])
        return f"{what} {sorted(side)}", side[0] if len(side) == 1 else None
    if what == "one way":  # it hears nobody, and is heard
        network.drop([(order[0], b) for b in order[1:]])
        return f"host {order[0]} hears nobody", order[0]
    if what == "loss":
        percent = rng.randrange(5, 30)
        network.lose(percent)
        return f"{percent} % of the packets lost", None
    milliseconds = rng.randrange(50, 400)
    is_late = network.delay(milliseconds)
    return (f"{milliseconds} ms to the last host" if is_late else "no delay: no wirefilter"), None


def hurt(victim, what):
    if what in OFFSETS_S:
        victim.kill()
        victim.start({"GUZHENG_TEST_CLOCK_OFFSET_S": what,
                      "COMETBFT": str(BIN / "cometbft-test-clock")})
    if what in ("node", "both"):
        victim.kill_node()
    if what in ("engine", "both"):
        victim.kill_engine()


def wait_for_news(loads, since):
    """Seconds until something that was sent after this moment is acknowledged; None: too long."""
    while time.monotonic() < since + NEWS_S:
        if any(a[2] > since for load in loads for a in load.acknowledged[-1:]):
            return time.monotonic() - since
        time.sleep(0.05)
    return None


def need_wrong_clock(check, cluster, victim, loads):
    """Without another host the votes of the one whose clock is off are needed."""
    other = next(r for r in cluster.all if r is not victim)
    other.kill()
    check("three go on, one of them ten minutes off",
          wait_for_news(loads, time.monotonic()) is not None)
    other.mend()
    victim.kill()


def one_round(check, number, world, rng):
    cluster, network, loads = world
    what = NETWORK[number % len(NETWORK)]
    process = rng.choice(PROCESS)
    if number % CLOCK_EVERY == 0:
        process = OFFSETS_S[number // CLOCK_EVERY % len(OFFSETS_S)]
    told, away = cut(network, what, rng)
    victim = cluster.all[rng.randrange(hosts.COUNT) if away is None else away]
    begun = time.monotonic()
    hurt(victim, process)
    time.sleep(rng.uniform(*ROUND_S))
    if what == "one from three":
        check("three of four go on", wait_for_news(loads, begun) is not None)
    ended = time.monotonic()
    network.heal()
    if process in OFFSETS_S:
        need_wrong_clock(check, cluster, victim, loads)
    victim.mend()
    after = wait_for_news(loads, time.monotonic())
    print(f"round {number + 1}: {told}; {process}{' s' if process in OFFSETS_S else ''} of "
          f"{victim.member.short}; whole again, the next one took {after or 0:.1f} s", flush=True)
    check("it goes on", after is not None)
    if what == "two from two":
        early = [a[1] for load in loads for a in load.acknowledged if begun < a[2] and a[3] < ended]
        check("two of four acknowledged nothing", not early, early)


def finish(check, cluster, loads):
    for load in loads:
        load.is_ending = True
    for load in loads:
        load.join()
        check(f"all of {load.sender.member.name} were acknowledged", load.lost is None, load.lost)
    size = sum(load.items * len(load.acknowledged) for load in loads)
    states = cluster.settled(size)
    check("all four have the same head", all(states) and len(
        {(s["size"], s["root"], s["app_hash"]) for s in states}) == 1 and
        states[0]["size"] == size, (size, states))
    check("no second body, no fork", all(states) and not any(
        s["conflicts"] or any(m["forked"] for m in s["members"]) for s in states), states)
    until(lambda: min(r.status()["published_size"] for r in cluster.all) >= size)
    published = [r.status()["published_size"] for r in cluster.all]
    check("the last checkpoint is published at all four", set(published) == {size}, published)
    places = sorted((a[1]["index"], load.items) for load in loads for a in load.acknowledged)
    ends = [0, *itertools.accumulate(items for _, items in places)]
    check("each has a place of its own", [index for index, _ in places] == ends[:-1], places)
    lost = [(load.sender.member.name, seq, r.member.short) for load in loads
            for seq, a in enumerate(load.acknowledged, 1) for r in cluster.all
            if stored(r.member, load.sender.member.name, seq) != a[0]]
    check("every acknowledged submission is at all four", not lost, lost)
    print(f"{len(places)} submissions", flush=True)


def main():
    for options in ((), ("--test-clock",)):
        need_engine(*options)  # it may have to be fetched, which is not possible from inside
    hosts.enter()
    seed = int(sys.argv[1]) if len(sys.argv) > 1 else 20261227
    print(f"seed {seed}, {ROUNDS} rounds", flush=True)
    rng, check = random.Random(seed), Checks()
    with hosts.Hosts() as network, Cluster("intl", hosts=network, prepare=make_older) as cluster:
        loads = [Load(cluster, number, seed + number) for number in range(2)]
        for load in loads:
            load.start()
        for number in range(ROUNDS):
            one_round(check, number, (cluster, network, loads), rng)
        finish(check, cluster, loads)
        for r in cluster.all:
            r.stop()
            done = run("fsck", r.member.folder / "data")
            check(f"fsck of {r.member.short}", done.returncode == 0, done.stdout + done.stderr)
    check.finish()


if __name__ == "__main__":
    main()
