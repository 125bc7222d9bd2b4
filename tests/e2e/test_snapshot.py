#!/usr/bin/env python3
"""A court's node joins a running chain by a snapshot of the others, and follows; then it was off,
has lost its engine's blocks, and catches up the same way over what it has."""
import json
import subprocess
import urllib.error
import urllib.request

from support.cluster import Cluster, Sender, post_until, stored
from support.consortium import Checks
from support.snapshots import ENOUGH, configure, forget_blocks, join_by_snapshot
from support.waiting import until

import members
import processes

KEPT = 40  # of the engines


def grow(check, cluster, sender, seq, height):
    """Submissions through the bank's node until the chain has that height; the next number."""
    bank = cluster.all[0]
    while bank.status()["height"] < height:
        answer = post_until(lambda: bank.member, sender.submission(seq, 2))
        check(f"submission {seq}", answer and "index" in answer, answer)
        seq += 1
    return seq


def keep_few(cluster):
    for running in cluster.all[:3]:
        with open(running.member.folder / "node.yaml", "a", encoding="utf-8") as config:
            config.write(f"test_keep_blocks: {KEPT}\n")


def oldest_block(running):
    url = f"http://127.0.0.1:{running.member.rpc_port}/status"
    with urllib.request.urlopen(url, timeout=5) as answer:
        return int(json.load(answer)["result"]["sync_info"]["earliest_block_height"])


def level(check, cluster, seq, what):
    states = cluster.settled(2 * (seq - 1))
    heads = {(s["size"], s["root"], s["app_hash"]) for s in states if s}
    check(f"{what}: all four have the same head", all(states) and len(heads) == 1, states)


def engine_door(check, node):
    """What a light client needs goes through, and nothing else."""
    def ask(method):
        body = json.dumps({"jsonrpc": "2.0", "id": 1, "method": method, "params": {}}).encode()
        request = urllib.request.Request(node.member.url + "/engine", data=body)
        try:
            with urllib.request.urlopen(request, timeout=5) as answer:
                return answer.status, json.load(answer)
        except urllib.error.HTTPError as error:
            return error.code, None
    check("a signed header", "signed_header" in ask("commit")[1]["result"])
    for method in ("broadcast_tx_sync", "dial_peers", "unsafe_flush_mempool", "status"):
        check(f"{method} does not go through", ask(method)[0] == 403, ask(method))


def main():
    check = Checks()
    with Cluster("gm", start=3, prepare=keep_few) as cluster:
        sender, court = Sender(cluster, 0), cluster.all[3]
        seq = grow(check, cluster, sender, 1, 3)
        early = join_by_snapshot(court, cluster)
        check("a short chain has no snapshot", early.returncode == 1 and "--snapshot" in
              early.stderr, early.stderr)
        seq = grow(check, cluster, sender, seq, ENOUGH)
        engine_door(check, cluster.all[0])
        joined = join_by_snapshot(court, cluster)
        check("init-node --snapshot", joined.returncode == 0, joined.stderr)
        configure(court)
        court.start()
        level(check, cluster, seq, "it has joined")
        check("by a snapshot, not by all blocks", oldest_block(court) > 1, oldest_block(court))
        check("with what was there before it", stored(court.member, sender.member.name, 1) ==
              stored(cluster.all[1].member, sender.member.name, 1) is not None)
        seq = grow(check, cluster, sender, seq, cluster.all[0].status()["height"] + 2)
        level(check, cluster, seq, "it follows")

        court.stop()
        seq = grow(check, cluster, sender, seq, cluster.all[0].status()["height"] + 20)
        forget_blocks(court)
        joined = join_by_snapshot(court, cluster)
        check("init-node --snapshot again", joined.returncode == 0, joined.stderr)
        configure(court)
        court.start()
        level(check, cluster, seq, "back after a time")
        size = 2 * (seq - 1)
        name, note = court.member.name, ""
        url = f"{cluster.all[0].member.url}/checkpoint/{size}"
        note = until(lambda: processes.get(url)[1].decode(), lambda text: f"\u2014 {name} " in text)
        check("it cosigns what it has restored", f"\u2014 {name} " in note, note)
        court.stop()
        done = subprocess.run([members.PROGRAM, "fsck", court.member.folder / "data"],
                              capture_output=True, text=True, timeout=60)
        check("fsck", done.returncode == 0, done.stdout + done.stderr)
        height, oldest = cluster.all[1].status()["height"], oldest_block(cluster.all[1])
        check("the others' engines have let go of old blocks", height > KEPT and
              height - oldest < KEPT + 2, (height, oldest))
        check("what stood in them is there", stored(cluster.all[1].member, sender.member.name, 1))
    check.finish()


if __name__ == "__main__":
    main()
