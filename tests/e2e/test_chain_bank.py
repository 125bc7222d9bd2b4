#!/usr/bin/env python3
"""A bank on the consortium chain: batches through its node, certificates under a checkpoint that
the members cosigned, receipts, reconciliation with every member; the node dies and comes back; a
bank restored from an older backup notices that the chain is ahead."""
import json
import shutil
import time

from support import outside
from support.bank.log_continuation import verify_certificates
from support.chain_bank import Bank, carried, close_policy, is_published
from support.cluster import Cluster
from support.consortium import Checks, count, rows, run, verify
from support.time_authority import TimeAuthority
from support.waiting import until

import processes


def certificates(check, bank, policy, wanted):
    folder = bank.cluster.folder / "certificates"
    made = run("certificate", "--socket", bank.socket, "--all", "--every", "-o", folder)
    check("certificates of all", made.returncode == 0 and
          len(list(folder.glob("*.gzcert"))) == wanted, made.stderr)
    status, report = verify(policy, folder)
    check("all valid under the chain's policy", status == 0, report)
    one = sorted(folder.glob("*.gzcert"))[0]
    status, report = verify(policy, "--node", bank.member.url, one)
    check("a node says that it stands there, uncorrected", status in (0, 3), report)
    other = verify(bank.cluster.folder / "other-policy", one)
    check("not valid under another consortium's policy", other[0] == 1, other)
    return folder, one


def issue_all(bank, folder):
    shutil.rmtree(folder, ignore_errors=True)
    run("certificate", "--socket", bank.socket, "--all", "--every", "-o", folder)
    return sorted(folder.glob("*.gzcert"))


def cosigned_outside(check, bank, cluster):
    """A forensic centre and a notary, who are no members, cosign what is published: whoever trusts
    them too finds their cosignatures on certificates. Their processes are returned."""
    others = [outside.Centre(cluster, name) for name in ("centre.qd", "notary.qd")]
    outside.invite(cluster, [0], [o.line for o in others])
    cluster.all[0].stop()
    cluster.all[0].start()
    running = [outside.start(cluster, o.config) for o in others]
    wanted = cluster.folder / "policy-with-others"
    wanted.write_text(cluster.policy.read_text().replace(
        "quorum members", "".join(f"witness {o.line}\n" for o in others) +
        "group all-of-them all members centre.qd notary.qd\nquorum all-of-them"))
    folder = cluster.folder / "certificates-cosigned"
    valid = until(lambda: [one for one in issue_all(bank, folder) if verify(wanted, one)[0] == 0])
    check("cosignatures from outside come onto certificates", valid, cluster.logs())
    check("which stay valid for the others", valid and verify(cluster.policy, valid[0])[0] == 0)
    return running


def stamped_outside(check, bank, cluster):
    """An authority for time that is no member stamps checkpoints: who trusts it needs none of the
    members' clocks. Its absence holds up nothing."""
    authority = TimeAuthority(cluster.folder / "time-authority")
    other = TimeAuthority(cluster.folder / "other-authority")
    url, server = authority.serve()
    bank.stop()
    with open(bank.folder / "config.yaml", "a", encoding="utf-8") as config:
        config.write(f"tsa_url: {url}\ntsa_roots: {authority.root.root}\ntsa_every: 1s\n")
    bank.start()
    folder = cluster.folder / "certificates-stamped"
    status, report = until(
        lambda: verify(cluster.policy, "--tsa", authority.root.root, issue_all(bank, folder)[0]),
        lambda verified: verified[1].get("timestamps"))
    one = min(folder.glob("*.gzcert"))
    check("a certificate is stamped", status == 3 and report["checks"][6]["outcome"] == "passed" and
          report["timestamps"][0]["authority"] == "测试时间戳机构" and
          abs(report["timestamps"][0]["time"] - time.time()) < 60, report)
    status, report = verify(cluster.policy, one)
    check("who knows no authority verifies it without", status == 3 and
          report["checks"][6]["outcome"] == "not_checked", report)
    status, report = verify(cluster.policy, "--tsa", other.root.root, one)
    check("another authority's it is not", status == 1 and report["check"] == 7, report)
    server.shutdown()


def receipts(check, bank, policy, one):
    receipt = bank.cluster.folder / "one.gzreceipt"
    made = run("receipt", "--socket", bank.socket, "-o", receipt, one.stem)
    check("a receipt", made.returncode == 0, made.stderr)
    status = run("verify", "--policy", policy, "--genesis", bank.cluster.chain / "genesis.json",
                 receipt, one)
    check("the receipt is kept", status.returncode == 0, status.stdout + status.stderr)


def key_is_rotated(check, bank, cluster):
    """The members give the bank another submission key; its mirror goes on through both. What was
    signed with the old one, and did not get out, is signed anew."""
    cluster.all[0].kill()
    answer = bank.submit(bank.batch(6), wait=False)
    check("a batch without the node", count(answer, "accepted") > 0, answer)
    status = bank.until(lambda s: s["publishing"] == "waiting")
    check("is signed, and waits", status["publishing"] == "waiting", status)
    check("the bank stops when asked", bank.stop() == 0)
    cluster.all[0].start()
    key = bank.folder / "next.pem"
    made = run("keygen", "--suite", cluster.suite, "--purpose", "submission", "--name",
               bank.member.name, "--out", key)
    carried(check, cluster, "rotate-key", bank.member.name, "--new", made.stdout.strip())
    key.replace(bank.folder / "submission.pem")
    bank.start()
    status = bank.until(is_published)
    log = (cluster.folder / "bank-process.log").read_text()
    check("it gets out under the new key", is_published(status) and "signed anew" in log, status)
    folder = bank.batch(4)
    answer = bank.submit(folder)
    check("a batch under the new key", count(answer, "accepted") == rows(folder), answer)
    status = bank.until(is_published)
    check("is published", is_published(status), status)
    done = run("reconcile", "--socket", bank.socket)
    check("and all is reconciled", done.returncode == 0, done.stdout + done.stderr)


def policy_is_closed(check, bank, cluster, old):
    """A court's cosignature counts no more; what it cosigned before stays good."""
    gone = cluster.all[3].member
    close_policy(check, bank, 2, "--without", gone.name)
    folder = bank.batch(5)
    answer = bank.submit(folder)
    check("a batch under the new policy", count(answer, "accepted") == rows(folder), answer)
    status = bank.until(is_published)
    check("is published", is_published(status), status)
    note = processes.get(bank.member.url + "/checkpoint")[1].decode()
    check("without the court that is gone", f"\u2014 {gone.name} " not in note and
          f"\u2014 {cluster.all[1].member.name} " in note, note)
    done = run("reconcile", "--socket", bank.socket, "--json")
    check("those in force are asked", done.returncode == 0 and
          json.loads(done.stdout)["witnesses"] == 3, done.stdout + done.stderr)
    history = cluster.folder / "policy-history.json"
    made = run("gov", "policy", "--url", cluster.all[2].member.url)
    check("any node gives the policy history", made.returncode == 0, made.stderr)
    history.write_text(made.stdout)
    certificates = cluster.folder / "certificates-2"
    made = run("certificate", "--socket", bank.socket, "--all", "--every", "-o", certificates)
    check("certificates from before and after", made.returncode == 0, made.stderr)
    status, report = verify(history, certificates)
    check("all valid under the history", status == 0, report)
    status, report = verify(history, old)
    check("one from before lacks the way to the closing checkpoint", status == 3, report)
    again = certificates / old.name
    check("issued again it has it, and proves the same time", verify(history, again)[0] != 1 and
          "consistency" in json.loads(again.read_text()), again)


def keys_were_stolen(check, bank, cluster, old):
    """The court is back with new keys, and a key of the version before was stolen: what was
    cosigned under that is good, but as of when it was closed."""
    time.sleep(1.1)  # proven times are whole seconds
    bank.submit(bank.batch(9, loans=1))  # so that the version's last checkpoint is a later one
    court, described = cluster.all[3], cluster.folder / "court.json"
    config = court.member.folder / "node.yaml"
    described.write_text(run("ledger", "new-keys", "--config", config).stdout)
    carried(check, cluster, "join", "--new", described, "--compromised")
    until(lambda: run("ledger", "adopt", "--node", config).returncode == 0)
    court.stop()
    court.start()
    bank.submit(bank.batch(8))
    status = bank.until(is_published)
    check("published by all four again", is_published(status), status)
    history = cluster.folder / "policy-history.json"
    history.write_text(run("gov", "policy", "--url", cluster.all[1].member.url).stdout)
    certificates = cluster.folder / "certificates-3"
    run("certificate", "--socket", bank.socket, "--all", "--every", "-o", certificates)
    status, report = verify(history, certificates)
    check("all valid under the history of three", status == 0, report)
    times = {}
    for one in certificates.glob("*.gzcert"):
        report = verify(history, one)[1]
        times[one.name] = report["proven_time"] - report["quorum_time"]
    check("the first version's times stand", times[old.name] == 0, times)
    check("the stolen one's are put off", any(late > 0 for late in times.values()), times)


def copy_is_rebuilt(check, bank, cluster):
    """A bank that has lost its copy of the log fetches the old checkpoints too."""
    def times():
        folder = cluster.folder / "certificates-rebuilt"
        issue_all(bank, folder)
        return {report["entry"]["id"]: report["times"]["quorum_time"]
                for report in verify_certificates(cluster.folder / "policy-history.json", folder)}
    before = times()
    bank.stop()
    shutil.rmtree(bank.folder / "log")
    bank.start()
    after = until(times, lambda found: found.keys() == before.keys())
    check("a rebuilt copy proves no later time", len(set(before.values())) > 3 and
          all(after[record] <= first for record, first in before.items()),
          (set(before.values()), set(after.values())))


def member_is_removed(check, bank, cluster):
    """The policy still names it; whoever compares does not ask it any more."""
    def asked():
        done = run("reconcile", "--socket", bank.socket, "--json")
        return json.loads(done.stdout)["witnesses"] if done.returncode == 0 else done.stderr
    before = asked()
    carried(check, cluster, "remove", cluster.all[2].member.name)
    until(lambda: asked() != before)
    check("one who was removed is not asked", (before, asked()) == (4, 3), (before, asked()))


def node_dies(check, bank, cluster):
    """The batch is accepted without the node, and published when that is back."""
    cluster.all[0].kill()
    answer = bank.submit(bank.batch(2), wait=False)
    check("accepted while the node is away", count(answer, "accepted") > 0, answer)
    time.sleep(1)
    check("not published without it", not is_published(bank.status()))
    cluster.all[0].start()
    status = bank.until(is_published)
    check("published when it is back", is_published(status), status)


def goes_on(check, bank):
    """What the log has in the bank's name is taken over, once a person has decided it."""
    def imported(*words):
        done = run("import", "--socket", bank.socket, "--json", *words)
        return done.returncode, json.loads(done.stdout or "{}"), done.stderr
    status, found, why = imported()
    check("what would be imported is shown", status == 1 and found["lost"] > 0 and
          found["unnoted"] == 0 and not found["done"], (status, found, why))
    check("and only shown", imported() == (1, found, why))
    status, taken, why = imported("--by", "王敏")
    check("a person imports it", status == 0 and taken["done"] and all(
        taken[n] == found[n] for n in ("submissions", "records", "lost", "unnoted")), (taken, why))
    check("and is told that nothing is sent before he says that no other copy runs",
          "--old-is-off" in why and bank.until(lambda s: not s["wants_import"])["comeback"], why)
    done = run("restore", "--old-is-off", bank.folder, "--by", "王敏")
    check("he says so", done.returncode == 0, done.stderr)
    folder = bank.batch(7)
    answer = bank.submit(folder)
    check("a batch after that", count(answer, "accepted") == rows(folder), answer)
    status = bank.until(is_published)
    check("is published", is_published(status), status)
    done = run("reconcile", "--socket", bank.socket, "--json")
    check("all is reconciled but for what was lost", done.returncode == 0 and
          json.loads(done.stdout)["lost"] == found["lost"], done.stdout + done.stderr)


def restored(check, bank):
    """The store of an older backup: it stops, and signs no second body for a number."""
    backup = bank.cluster.folder / "backup"
    bank.stop()
    shutil.copytree(bank.folder, backup, ignore=shutil.ignore_patterns("*.sock"))
    bank.start()
    bank.submit(bank.batch(3))
    bank.until(is_published)
    check("the bank stops when asked", bank.stop() == 0)
    shutil.rmtree(bank.folder)
    backup.rename(bank.folder)
    bank.start()
    status = bank.until(lambda s: s["publishing"] == "stopped")
    check("a bank from an older backup stops, and says that an import helps",
          status["publishing"] == "stopped" and status["wants_import"], status)
    log = (bank.cluster.folder / "bank-process.log").read_text()
    check("and says why", "the log is ahead of the store" in log, log[-500:])
    goes_on(check, bank)
    states = [r.status() for r in bank.cluster.all]
    check("nobody saw a second body", all(s["conflicts"] == 0 for s in states), states)


def read_again(cluster):
    """What each node found when it last read all that it has, which it does while it runs."""
    begun = time.time()
    found = until(lambda: [r.status()["patrol"] for r in cluster.all],
                  lambda patrols: min(p["time"] for p in patrols) > begun)
    return [p["damaged"] for p in found]


def changed_byte(check, cluster):
    """A byte is changed under a running node: it says where, to programs and to people."""
    check("no copy is damaged", read_again(cluster) == [None] * 4)
    court = cluster.all[1].member
    with open(court.folder / "data/chain/entries", "r+b") as entries:
        entries.seek(64)
        byte = entries.read(1)
        entries.seek(64)
        entries.write(bytes([byte[0] ^ 1]))
        entries.flush()
        found = read_again(cluster)
        check("a changed byte is found", found == [None, {"file": "entries", "offset": 48}, None,
                                                   None], found)
        told = run("chain", "status", court.url)
        page = processes.get(court.url + "/chain")[1].decode()
        check("chain status and the page say where", told.returncode == 1 and "chain/entries 偏移 48"
              in told.stdout and "chain/entries 偏移 48" in page, told.stdout)
        entries.seek(64)
        entries.write(byte)
    check("put right, the alarm ends", read_again(cluster) == [None] * 4)


def main():
    check = Checks()
    with Cluster("gm") as cluster:
        bank = Bank(cluster)
        bank.start()
        try:
            folder = bank.batch(1)
            answer = bank.submit(folder)
            check("a batch is accepted", count(answer, "accepted") == rows(folder), answer)
            status = bank.until(is_published)
            check("and published", is_published(status), status)
            _, one = certificates(check, bank, cluster.policy, rows(folder))
            receipts(check, bank, cluster.policy, one)
            others = cosigned_outside(check, bank, cluster)
            stamped_outside(check, bank, cluster)
            for process in others:
                process.terminate()
                process.wait()
            done = run("reconcile", "--socket", bank.socket)
            check("reconciled with every member", done.returncode == 0, done.stdout + done.stderr)
            key_is_rotated(check, bank, cluster)
            policy_is_closed(check, bank, cluster, one)
            keys_were_stolen(check, bank, cluster, one)
            node_dies(check, bank, cluster)
            copy_is_rebuilt(check, bank, cluster)
            member_is_removed(check, bank, cluster)
            restored(check, bank)
            changed_byte(check, cluster)
            check("no member is forked", not any(
                m["forked"] for r in cluster.all for m in r.status()["members"]))
        finally:
            bank.process.kill()
            bank.process.wait()
    check.finish()


if __name__ == "__main__":
    main()
