#!/usr/bin/env python3
"""Large submissions, which blocks only name: a member that was away gets them from the others, so
does one that nobody could give them to; where no member reaches another's node they stand in the
blocks themselves; and all four killed at once have what was named."""
import base64
import json
import subprocess
import sys
import threading
import time

from support import hosts
from support.cluster import Cluster, Sender, need_engine, post, post_until, stored
from support.consortium import Checks

ITEMS = 1000
NAMED_MAX = 192  # bytes; a submission with one item alone has 200
IN_FLIGHT = 8
BEHIND_S = 3
GET = "import sys, urllib.request as u; sys.stdout.buffer.write(u.urlopen(sys.argv[1]).read())"


class World:
    def __init__(self, check, network, cluster):
        self.check, self.network, self.cluster = check, network, cluster
        self.sender, self.sent = Sender(cluster, 0), []
        first = cluster.all[0].member.port
        self.ports = first, first + hosts.COUNT - 1

    def make(self):
        self.sent.append(self.sender.submission(len(self.sent) + 1, ITEMS))
        return self.sent[-1]

    def send(self, what, count=1):
        for _ in range(count):
            wire = self.make()
            answer = post_until(lambda: self.cluster.all[0].member, wire)
            self.check(f"{what}: submission {len(self.sent)}", answer and "index" in answer, answer)

    def engine(self, call):
        """What the first engine answers, on its own host."""
        url = f"http://127.0.0.1:{self.cluster.all[0].member.rpc_port}/{call}"
        done = subprocess.run([*self.network.inside(0), sys.executable, "-c", GET, url],
                              capture_output=True, check=True)
        return json.loads(done.stdout)["result"]

    def height(self):
        return int(self.engine("status")["sync_info"]["latest_block_height"])

    def sizes_since(self, height):
        """Bytes of each transaction in the blocks behind this one."""
        blocks = [self.engine(f"block?height={h}") for h in range(height + 1, self.height() + 1)]
        return [len(base64.b64decode(tx)) for b in blocks for tx in b["block"]["data"]["txs"] or []]

    def settled(self, what):
        states = self.cluster.settled(ITEMS * len(self.sent))
        heads = {(s["size"], s["root"], s["app_hash"]) for s in states if s}
        self.check(f"{what}: all four have the same head", all(states) and len(heads) == 1, states)
        lost = [(seq, r.member.short) for seq, wire in enumerate(self.sent, 1)
                for r in self.cluster.all if stored(r.member, "ccb.sd", seq) != wire]
        self.check(f"{what}: and every submission", not lost, lost)


def in_the_usual_way(w):
    height = w.height()
    w.send("all there", 3)
    sizes = w.sizes_since(height)
    w.check("blocks only name them", sizes and max(sizes) < NAMED_MAX, sizes)


def one_away(w):
    w.cluster.all[3].kill()
    w.send("one away", 5)
    w.cluster.all[3].start()
    w.settled("it came back")


def one_without_others(w):
    """Its engine gets the blocks; from no node does it get what they name."""
    w.network.part([2], w.ports)
    w.send("one reaches no node", 2)
    time.sleep(BEHIND_S)
    size = w.cluster.all[2].status()["size"]
    w.check("it waits", size < ITEMS * len(w.sent), size)
    w.network.heal()
    w.settled("it reaches them again")


def nobody_reaches_another(w):
    height = w.height()
    w.network.part(range(hosts.COUNT), w.ports)
    w.send("no node reaches another", 2)
    sizes = w.sizes_since(height)
    w.check("they stand in the blocks", sizes and max(sizes) > NAMED_MAX, sizes)
    w.network.heal()
    w.settled("together again")


def all_die(w):
    """With many on their way, in every state."""
    wires = [w.make() for _ in range(IN_FLIGHT)]
    calls = [threading.Thread(target=post, args=(w.cluster.all[0].member, wire)) for wire in wires]
    for call in calls:
        call.start()
    time.sleep(0.3)
    for r in w.cluster.all:
        r.kill()
    for call in calls:
        call.join()
    for r in w.cluster.all:
        r.start()
    answers = [post_until(lambda: w.cluster.all[1].member, wire) for wire in wires]
    w.check("all four died and came back", all(a and "index" in a for a in answers), answers)
    w.settled("after that")


def main():
    need_engine()
    hosts.enter()
    check = Checks()
    with hosts.Hosts() as network, Cluster(hosts=network) as cluster:
        w = World(check, network, cluster)
        for step in (in_the_usual_way, one_away, one_without_others, nobody_reaches_another,
                     all_die):
            began = time.monotonic()
            step(w)
            print(f"{step.__name__}: {time.monotonic() - began:.0f} s", flush=True)
    check.finish()


if __name__ == "__main__":
    main()
