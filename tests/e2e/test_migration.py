#!/usr/bin/env python3
"""From a bank's own log to the consortium chain: the log ends under a checkpoint of all courts, the
four members import what was signed and go on from its root; the bank goes on with its numbers; old
certificates stay valid by the policy history, new ones are too. One court stays behind."""
import json
import shutil
import tempfile
from pathlib import Path

from support.chain_bank import Bank, close_policy, is_published
from support.cluster import Cluster
from support.consortium import Checks, Consortium, count, rows, run, verify
from support.waiting import until

import members


def old_log(check, chain, early):
    """A batch on the embedded log, until all three courts stand on its end; then it stops. early: a
    copy of the log that two have cosigned."""
    chain.start_all()
    chain.stop("court-basic")
    folder, _ = chain.batch(part=1, loans=5)
    answer = chain.submit(folder)
    check("the log takes a batch, which two courts cosign", count(answer, "accepted") ==
          rows(folder) == chain.status()["records"]["published"], answer)
    shutil.copytree(chain.chain / "bank/log", early)
    chain.start("court-basic")
    log = until(lambda: chain.status()["log"], lambda log: log["size"] > 0
                and all(w["size"] == log["size"] for w in log["witnesses"]))
    check("all three courts stand on its end", all(
        w["size"] == log["size"] for w in log["witnesses"]), log)
    old = chain.certificates()
    check("all stop when asked", chain.stop_all() == [0, 0, 0, 0])
    return old, log["size"], rows(folder)


def unfinished_is_refused(check, chain, root, early):
    """A log whose last checkpoint not all courts have cosigned is not continued."""
    cut = root / "cut"
    shutil.copytree(chain.chain / "bank/log", cut)
    (cut / "checkpoints").unlink()
    folder = root / "member"
    folder.mkdir()
    members.call(members.ENGINE, "init", "--home", folder / "engine")
    members.call(members.PROGRAM, "init-node", "--organisation", "ccb.sd", "--role", "bank",
                 "--origin", "guzheng/demo-gm", "--url", "http://h:1", "--peer", "h:1", "--folder",
                 folder)
    for log in (cut, early):
        refused = run("init-chain", "--continues", log, "--genesis", chain.chain / "genesis.json",
                      "--folder", root / "shared", folder / "member.json")
        check(f"{log.name}: without its closing checkpoint it is refused", refused.returncode == 1
              and not (root / "shared").exists(), refused.stderr)


def former_court_has_no_vote(check, node, name):
    state = json.loads(run("gov", "status", "--json", "--url", node.member.url).stdout)
    gone = [m["name"] for m in state["members"] if m["standing"] == "removed"]
    check("a court of the log that is not on the chain has no vote",
          (state["voters"], state["needed"], gone) == (4, 3, [name]), state)
    check("and the chain is as declared", node.status()["composition"] == "declared")


def goes_on(check, cluster, chain, size, old, old_rows):
    states = cluster.settled(size)
    check("none takes the log's entries for forged ones", not any(s["stopped"] for s in states),
          states)
    check("the members begin where the log ended", all(s["size"] == size for s in states), states)
    history = cluster.chain / "shared/policy-history.json"
    status, report = verify(history, old)
    check("old certificates: valid by the history, or in want of the consistency proof",
          status in (0, 3), report)
    status, _ = verify(cluster.policy, old)
    check("not under the chain's policy alone", status == 1, status)
    bank = Bank(cluster, chain.chain / "bank")
    bank.start()
    try:
        folder = chain.batch(part=2, loans=5)[0]
        answer = bank.submit(folder)
        check("the bank goes on", count(answer, "accepted") == rows(folder), answer)
        records = bank.until(is_published)["records"]
        check("all is published", records["published"] == records["total"] ==
              old_rows + rows(folder), records)
        made = cluster.folder / "certificates"
        done = run("certificate", "--socket", bank.socket, "--all", "--every", "-o", made)
        check("certificates of old and new records", done.returncode == 0 and
              len(list(made.glob("*.gzcert"))) == records["total"], done.stderr)
        status, report = verify(history, made)
        check("valid by the history", status == 0, json.dumps(report)[-600:])
        done = run("reconcile", "--socket", bank.socket)
        check("reconciled with every member", done.returncode == 0, done.stdout + done.stderr)
        closed_once_more(check, cluster, chain, bank)
        other_history_is_refused(check, cluster.all[3])
    finally:
        bank.process.kill()
        bank.process.wait()


def closed_once_more(check, cluster, chain, bank):
    """The chain closes a version too: the history begins with the log's all the same, and the
    bank's printed certificates and packages are judged by it."""
    close_policy(check, bank, 3, "--without", cluster.all[3].member.name)
    bank.submit(chain.batch(part=3, loans=2)[0])
    records = bank.until(is_published)["records"]
    made = run("gov", "policy", "--url", cluster.all[2].member.url)
    check("a node gives the whole history", made.returncode == 0, made.stderr)
    history = cluster.folder / "whole-history.json"
    history.write_text(made.stdout)
    check("of three versions", [v["closed"] for v in json.loads(made.stdout or "{}")["versions"]] ==
          ["rotated", "rotated", None], made.stdout[-300:])
    folder = cluster.folder / "printed"
    done = run("certificate", "--socket", bank.socket, "--all", "--every", "--pdf", "--package",
               "-o", folder)
    forms = [len(list(folder.glob(f"*.{kind}"))) for kind in ("gzcert", "pdf", "zip")]
    check("certificates, pages and packages of all", done.returncode == 0 and
          forms == [records["total"]] * 3, done)
    status, report = verify(history, folder)
    check("all valid by the whole history", status == 0, json.dumps(report)[-600:])


def other_history_is_refused(check, member):
    """Beside its genesis lies a policy history that does not lead to it."""
    member.kill()
    shutil.copy(member.member.folder / "policy", member.member.folder / "policy-history.json")
    refused = run("node", "--config", member.member.folder / "node.yaml", timeout=20)
    check("a node with another history does not start", refused.returncode == 1 and
          "policy history" in refused.stderr, refused)


def main():
    check = Checks()
    with Consortium("gm") as chain, tempfile.TemporaryDirectory() as name:
        early = Path(name) / "cosigned-by-two"
        old, size, old_rows = old_log(check, chain, early)
        unfinished_is_refused(check, chain, Path(name), early)
        short, former, role = members.MEMBERS[-1]
        members.MEMBERS[-1] = (short, "court.ly", role)
        with Cluster("gm", origin="guzheng/demo-gm", log=chain.chain / "bank/log",
                     log_genesis=chain.chain / "genesis.json") as cluster:
            former_court_has_no_vote(check, cluster.all[0], former)
            goes_on(check, cluster, chain, size, old, old_rows)
    check.finish()


if __name__ == "__main__":
    main()
