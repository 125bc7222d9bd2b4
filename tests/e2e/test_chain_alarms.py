#!/usr/bin/env python3
"""Alarms on the consortium chain: a bank shows its node's, proofs that are moved away end theirs,
and a chain that stands is called so although nobody submits anything. Prints how long each took."""
import json
import shutil
import time

from support.chain_bank import Bank
from support.cluster import Cluster, Sender, post
from support.consortium import Checks, run
from support.waiting import until


def shorten_quiet(config):
    with open(config, "a") as file:
        file.write("\ntest_alarm_quiet: 1s\n")


def config_of(running):
    return running.member.folder / "node.yaml"


def standing(config):
    """Without this machine's own disk. None: no answer."""
    answer = run("alarm", "list", "--json", "--config", config)
    if answer.returncode != 0:
        return None
    return {(a["code"], a["subject"]) for a in json.loads(answer.stdout)["alarms"]
            if a["code"] != "disk_full"}


def becomes(check, what, config, wanted):
    began = time.monotonic()
    until(lambda: standing(config) == wanted)
    check(f"{what} ({time.monotonic() - began:.1f} s)", standing(config) == wanted,
          standing(config))


def conflict(check, cluster, bank):
    own, court = cluster.all[0], Sender(cluster, 1)
    post(own.member, court.submission(1))
    post(own.member, court.submission(1, salt=9))
    becomes(check, "a second body is the node's alarm", config_of(own), {("chain_conflict", "")})
    becomes(check, "which its bank shows", bank, {("chain_conflict", "node")})
    until(lambda: "has_evidence" in (own.member.folder / "data/alarms.json").read_text())
    own.kill()
    becomes(check, "the node is gone", bank, {("chain_conflict", "node"), ("process_gone", "node"),
                                              ("court_away", own.member.name)})
    shutil.move(own.member.folder / "data/evidence", cluster.folder / "dealt-with")
    own.start()
    becomes(check, "back, and the proof moved away: all end", bank, set())
    check("the notes say why", "evidence" in
          (own.member.folder / "data/alarm-notes.jsonl").read_text())


def members_away(check, cluster):
    own, others = cluster.all[0], cluster.all[2:]
    away = [("court_away", r.member.name) for r in others]
    others[0].kill()
    becomes(check, "one member is away", config_of(own), {away[0]})
    others[1].kill()
    becomes(check, "two are", config_of(own), {*away, ("quorum_lost", "")})
    said = run("chain", "status", own.member.url)
    check("chain status says that it stands", said.returncode == 1 and "正常" not in said.stdout
          and "code=quorum_lost" in said.stdout and said.stdout.count("无法与其连接") == 2,
          said.stdout)
    for running in others:
        running.start()
    becomes(check, "they are back", config_of(own), set())
    own.kill_engine()
    until(lambda: not own.is_alive(own.node) or standing(config_of(own)))
    check("without its engine a node ends or alarms",
          standing(config_of(own)) in (None, {("engine_stalled", "")}), standing(config_of(own)))


def main():
    check = Checks()
    with Cluster("gm", prepare=lambda c: [shorten_quiet(config_of(r)) for r in c.all]) as cluster:
        bank = Bank(cluster)
        config = bank.folder / "config.yaml"
        shorten_quiet(config)
        bank.start()
        try:
            bank.submit(bank.batch(1))
            for process in [config, *map(config_of, cluster.all)]:
                becomes(check, f"quiet: {process.parent.name}", process, set())
            conflict(check, cluster, config)
            members_away(check, cluster)
        finally:
            bank.stop()
    check.finish()


if __name__ == "__main__":
    main()
