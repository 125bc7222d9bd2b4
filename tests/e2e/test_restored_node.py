#!/usr/bin/env python3
"""A restored node that starts before its bank waits for it, and still notices a stolen key."""
import json
import shutil

from support.chain_bank import Bank, is_published
from support.cluster import Cluster, Sender, post_until
from support.consortium import Checks, run
from support.waiting import until

check = Checks()


def must_run(*words):
    done = run(*words)
    assert done.returncode == 0, done
    return done.stdout


def restore(cluster, node):
    folder, place = node.member.folder, cluster.folder / f"backup-{node.member.short}"
    place.mkdir()
    public = must_run("keygen", "--purpose", "backup", "--name", "backup", "--out", place / "key")
    with open(folder / "node.yaml", "a") as config:
        config.write(f"backup_keys: [{public.strip()}]\n")
    node.kill()
    must_run("backup", "--config", folder / "node.yaml", "--to", place)
    shutil.rmtree(folder)
    must_run("restore", place, "--folder", folder, "--key", place / "key")
    node.start()


def alarms_of(node):
    said = must_run("alarm", "list", "--json", "--config", node.member.folder / "node.yaml")
    codes = {alarm["code"] for alarm in json.loads(said)["alarms"] if alarm["cause"] != "none"}
    return codes & {"cosign_late", "cosign_stopped", "key_misused"}


def cosigned_by(node):
    return next(m["size"] for m in node.status()["members"] if m["name"] == node.member.name)


def play(cluster, bank):
    own, court = cluster.all[0], cluster.all[2]
    bank.submit(bank.batch(1))
    size = bank.until(is_published)["log"]["size"]
    bank.stop()
    restore(cluster, own)
    alarms = until(lambda: alarms_of(own))
    if not check("the bank's node only waits", alarms == {"cosign_late"}, alarms):
        return
    restore(cluster, court)
    until(lambda: not (court.member.folder / "submitted.awaited").exists())
    check("also after it has caught up", (alarms_of(own), cosigned_by(own)) == (alarms, 0))
    bank.start()
    until(lambda: cosigned_by(own) >= size and not alarms_of(own))
    check("the bank ends the wait", not (own.member.folder / "submitted.awaited").exists())
    post_until(lambda: own.member, Sender(cluster, 2).submission(1, 2, is_noted=False))
    alarms = until(lambda: alarms_of(court))
    check("a restored court without a platform notices a thief", "key_misused" in alarms, alarms)


def main():
    with Cluster("intl") as cluster:
        bank = Bank(cluster)
        bank.start()
        try:
            play(cluster, bank)
        finally:
            bank.process.kill()
            bank.process.wait()
    check.finish()


if __name__ == "__main__":
    main()
