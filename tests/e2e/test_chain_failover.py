#!/usr/bin/env python3
"""A bank that `init-bank --node` has set up goes on while its own node has stopped cosigning, has
lost its engine or is dead, and it returns to that node afterwards."""
import json
import re
import shutil

from support.chain_bank import Bank, carried, is_published
from support.cluster import Cluster
from support.consortium import Checks, count, free_ports, run
from support.waiting import until


def set_up(check, bank):
    shutil.rmtree(bank.folder)
    made = run("init-bank", "--node", bank.member.folder, "--port", free_ports(1), "--clock-check",
               "peers", "--folder", bank.folder)
    check("init-bank --node writes all that a start needs", made.returncode == 0, made)
    shutil.copytree(bank.folder / "example-mappings", bank.folder / "mappings", dirs_exist_ok=True)


def check_published(check, bank, part, when):
    answer = bank.submit(bank.batch(part), wait=False)
    status = bank.until(is_published)
    check(f"records are fixed {when}", count(answer, "accepted") > 0 and is_published(status),
          status)


def uses_own_node(bank):
    log = (bank.cluster.folder / "bank-process.log").read_text()
    return re.findall(r"now using the node (http://[\d.:]+)", log)[-1:] == [bank.member.url]


def check_early_failure(check, bank):
    folder = bank.cluster.folder / "certificates"
    run("certificate", "--socket", bank.socket, "--all", "--every", "-o", folder)
    one = min(folder.glob("*.gzcert"))
    certificate = json.loads(one.read_text())
    certificate["disclosures"][0] = certificate["disclosures"][0][::-1]
    one.write_text(json.dumps(certificate))
    done = run("verify", "--policy", bank.cluster.policy, one)
    check("verify does not deny the chain of an altered certificate", done.returncode == 1
          and "本核验不证明" in done.stdout and "不是联盟链" not in done.stdout, done)


def check_faults(check, bank, own):
    check_published(check, bank, 1, "with all members")
    check_early_failure(check, bank)
    stopped = own.member.folder / "data/stopped"  # as key_misused leaves it
    stopped.write_text("own-name\n")
    check_published(check, bank, 2, "while the bank's node does not cosign")
    stopped.unlink()
    check("the bank returns to its node", until(lambda: uses_own_node(bank)))
    own.kill_engine()
    check_published(check, bank, 3, "while its node has no engine")
    own.kill()
    bank.stop()
    bank.start()
    check_published(check, bank, 4, "after a start without its node")
    said = until(lambda: run("status", "--socket", bank.socket).stdout,
                 lambda text: "court_away" in text)
    check("the bank's node is not called a court", "成员    ccb.sd" in said
          and "部分成员无响应" in said and "成员或法院无响应" in said, said)
    carried(check, bank.cluster, "freeze", "court.lx")
    check("a vote is learned from the others",
          until(lambda: "frozen" in str(bank.status()["log"]["witnesses"])))
    own.start()
    check("it returns again", until(lambda: uses_own_node(bank)))
    done = run("reconcile", "--socket", bank.socket)
    check("all copies agree, and its node knows every submission",
          done.returncode == 0 and not stopped.exists(), done)


def main():
    check = Checks()
    with Cluster() as cluster:
        bank = Bank(cluster)
        set_up(check, bank)
        bank.start()
        try:
            check_faults(check, bank, cluster.all[0])
        finally:
            bank.process.kill()
            bank.process.wait()
    check.finish()


if __name__ == "__main__":
    main()
