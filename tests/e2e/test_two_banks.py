#!/usr/bin/env python3
"""Two copies of a bank, in two halves of a network, write two histories, and the courts cosign
neither again. The way back is gone three times from that state: as a witnessed log with the copy
that has the last head of a quorum, with the other copy, and as a consortium chain. Each time every
event stands once, every receipt of both copies is kept, and old certificates keep their times."""
import json
import re
import shutil
import signal
import sys
import time
from collections import Counter

from support.bank import log_continuation
from support.bank.bank_copy import BankCopy
from support.bank.log_continuation import adopt_new_log, export_certificates, generate_new_keys
from support.chain_bank import Bank, carried, is_published
from support.cluster import Cluster, Sender, post, post_until, stored
from support.consortium import COURTS, Checks, Consortium, count, free_ports, rows, run, verify
from support.install.new_consortium import must_run_guzheng
from support.snapshots import ENOUGH, configure, forget_blocks, join_by_snapshot
from support.vouchers import CORRECTION, table, write
from support.waiting import until

import processes


# isort: split

COPIES = ("bank", "twin")


def event_of(record):
    return record["source"], record["event_number"]


def correction(chain, batch, number, amount):
    """Of a repayment in that batch."""
    paid = table(next(batch.glob("repay*.txt")))[0]
    return write(chain.folder / f"correction-{number}-{amount}", "correction_20261125_1.txt",
                 CORRECTION, [f"{number}|{paid['合同编号']}|{paid['事件编号']}|还息金额|{amount}|"
                              f"录入错误|{paid['还款时间']}"])


class Fork:
    """What both copies had acknowledged when the log died."""

    def __init__(self, chain):
        self.chain, self.events, self.receipts = chain, {}, []
        self.batches = {n: chain.batch(part=n, loans=2)[0] for n in range(1, 7)}
        self.old = chain.folder / "old-certificates"
        self.size = 0

    def send(self, copy, folder):
        done = run("submit", "--socket", copy.socket, "--json", folder)
        answer = json.JSONDecoder().raw_decode(done.stdout)[0]
        assert count(answer, "accepted") == rows(folder), answer
        assert copy.wait_for_status(lambda s: s["records"]["outbox"] == 0)["records"]["outbox"] == 0

    def note(self, copy):
        found = log_continuation.find_all_records(copy.socket)
        self.events[copy.folder.name] = {event_of(r): r["id"] for r in found}
        folder = self.chain.folder / f"receipts-{copy.folder.name}"
        self.receipts += [log_continuation.export_receipt(copy.socket, r, folder) for r in found]


def write_two_histories(check, chain):
    fork = Fork(chain)
    log_continuation.copy_genesis_to_members(chain)
    chain.start_all()
    chain.submit(fork.batches[1])
    until(lambda: log_continuation.is_fully_cosigned(chain.status()))
    chain.stop("bank")
    shutil.copytree(chain.chain / "bank", chain.chain / "twin",
                    ignore=shutil.ignore_patterns("*.sock"))
    bank, twin = BankCopy(chain, chain.chain / "bank"), BankCopy(chain, chain.chain / "twin",
                                                                 free_ports(2))
    for copy in (bank, twin):
        copy.start()
        chain.children[copy.folder.name] = copy.process
        copy.wait_for_status(lambda s: s["publishing"] == "running" and s["clock_is_trusted"])

    twin.process.send_signal(signal.SIGSTOP)  # so it does not hear of the courts of the other half
    chain.stop("court-basic")
    fork.send(bank, fork.batches[2])
    fork.size = bank.wait_for_status(
        lambda s: s["log"]["published_size"] == s["log"]["size"])["log"]["size"]
    cosigned_by = int(time.time())
    export_certificates(bank.socket, fork.old)
    until(lambda: int(time.time()) > cosigned_by)  # A court keeps only each second's last head.
    chain.stop("court-intermediate")
    for n in (3, 4):
        fork.send(bank, fork.batches[n])
    bank.wait_for_status(lambda s: any(w["size"] == s["log"]["size"]
                                       for w in s["log"]["witnesses"]))
    chain.stop("court-high")
    fork.send(bank, correction(chain, fork.batches[4], "X1", "1.11"))
    fork.send(bank, correction(chain, fork.batches[1], "X3", "3.33"))

    lead_court(chain, "court-basic", twin.url)
    chain.start("court-basic")
    bank.process.send_signal(signal.SIGSTOP)
    twin.process.send_signal(signal.SIGCONT)
    for folder in (fork.batches[3], fork.batches[5],
                   correction(chain, fork.batches[5], "X2", "2.22"),
                   correction(chain, fork.batches[1], "X3", "4.44")):
        fork.send(twin, folder)
    twin.wait_for_status(lambda s: any(w["size"] == s["log"]["size"]
                                       for w in s["log"]["witnesses"]))

    chain.start("court-high")
    until(lambda: list(chain.chain.glob("court-high/mirror/*/stopped")))
    bank.process.send_signal(signal.SIGCONT)
    chain.start("court-intermediate")
    check("the halves meet, and courts stop cosigning",
          until(lambda: len(list(chain.chain.glob("court-*/mirror/*/stopped"))) >= 2))
    bank.wait_for_status(lambda s: any(w["size"] == s["log"]["size"]
                                       for w in s["log"]["witnesses"]))
    for copy in (bank, twin):
        records = copy.status()["records"]
        check(f"{copy.folder.name} has records without a quorum",
              records["published"] < records["total"], records)
        fork.note(copy)
    chain.stop_all()
    lead_court(chain, "court-basic", bank.url)
    return fork


def lead_court(chain, name, url):
    config = chain.chain / name / "config.yaml"
    config.write_text(re.sub(r"log_url: \S+", f"log_url: {url}", config.read_text()))


def logs_of(chain):
    return [chain.chain / name / "log" for name in COPIES]


def heads_are_shown(check, chain, fork):
    genesis = chain.chain / "bank/genesis.json"
    found = log_continuation.read_log_heads(genesis, *logs_of(chain))
    bank, twin = found["sides"]
    check("the last head of a quorum", found["size"] == fork.size, found)
    check("one copy has it, and more", bank["has_head"] and
          bank["beyond"] == {"ccb.sd": len(fork.events["bank"]) - fork.size}, bank)
    check("the other has parted before", not twin["has_head"] and
          twin["common"] == rows(fork.batches[1]) and
          twin["beyond"] == {"ccb.sd": len(fork.events["twin"]) - twin["common"]}, twin)
    check("each court is on a side", [c["folder"] for c in found["courts"]] ==
          [bank["folder"], bank["folder"], twin["folder"]], found["courts"])
    alone = log_continuation.read_log_heads(genesis, logs_of(chain)[1])
    check("the courts tell the head to who has the other copy alone",
          alone["size"] == fork.size, alone)
    print(must_run_guzheng("ledger", "heads", "--genesis", genesis, *logs_of(chain)))


def merge(check, config, other, fork, ours):
    """The two have corrected one repayment differently under one event number."""
    theirs = next(name for name in COPIES if name != ours)
    only = fork.events[theirs].keys() - fork.events[ours].keys()
    arguments = ("ledger", "merge", "--config", config, "--other", other, *log_continuation.BY)
    done = run(*arguments, "--json")
    result = json.loads(done.stdout or "{}")
    check("what only the other copy has is taken, what both have is known",
          (result.get("taken"), result.get("known")) == (len(only), rows(fork.batches[3])), done)
    check("what they have differently is left to a person", done.returncode == 1 and
          [left["event_number"] for left in result["left"]] == ["X3"], done)
    again = json.loads(run(*arguments, "--json").stdout)
    check("a second time nothing is added", (again["taken"], again["carried"]) == (0, 0), again)
    print(run(*arguments).stdout)


def all_is_there(check, fork, socket, shared, url, ours):
    def status():
        return json.loads(run("status", "--json", "--socket", socket).stdout or "null")

    every = fork.events["bank"].keys() | fork.events["twin"].keys()
    check("all is published", until(lambda: (s := status()) and s["publishing"] == "running" and
                                    s["records"]["published"] == len(every) and
                                    s["log"]["published_size"] == s["log"]["size"]), status())
    found = log_continuation.find_all_records(socket)
    check("every event of both copies stands once", Counter(map(event_of, found)) == Counter(every))
    theirs = fork.events[next(name for name in COPIES if name != ours)]
    check("under the evidence number that was told",
          {event_of(r): r["id"] for r in found} == {**theirs, **fork.events[ours]})
    promised = {path.read_text().splitlines()[3]: path for path in fork.receipts}
    verdicts = Counter(log_continuation.verify_against_log(shared, url, path)
                       for path in promised.values())
    check(f"all {len(promised)} receipts of both are kept", set(verdicts) == {"kept"}, verdicts)
    check("no fingerprint stands twice in the log", status()["log"]["size"] ==
          len(promised.keys() | {r["fingerprint"] for r in found}), status()["log"])

    policy = shared / "policy-history.json"
    made = export_certificates(socket, shared.parent / f"certificates-{shared.name}")
    times = {r["entry"]["id"]: (r["result"], r["times"]["quorum_time"])
             for r in log_continuation.verify_certificates(policy, made)}
    check("all certificates are valid, with their originals", verify(policy, made)[0] == 0 and
          len(times) == len(every), times)
    check("those of before are not refused", verify(policy, fork.old)[0] in (0, 3))
    before = {r["entry"]["id"]: (r["result"], r["times"]["quorum_time"])
              for r in log_continuation.verify_certificates(fork.chain.policy, fork.old)}
    shared_ids = set(fork.events[ours].values())
    check("and keep their times", all(times[i] == t for i, t in before.items() if i in shared_ids))

    for n in (2, 4, 5):
        answer = json.JSONDecoder().raw_decode(
            run("submit", "--socket", socket, "--json", fork.batches[n]).stdout)[0]
        check(f"batch {n} is known when it comes again",
              count(answer, "repeated") == rows(fork.batches[n]), answer)
    answer = json.JSONDecoder().raw_decode(
        run("submit", "--socket", socket, "--json", "--wait", fork.batches[6]).stdout)[0]
    check("new records are taken", count(answer, "accepted") == rows(fork.batches[6]), answer)
    done = run("reconcile", "--socket", socket)
    check("bank, log and courts agree", done.returncode == 0, done.stdout + done.stderr)


def go_on_witnessed(check, chain, fork, ours):
    print(f"--- as a witnessed log, with {ours}")
    other = next(name for name in COPIES if name != ours)
    config, shared = chain.chain / ours / "config.yaml", chain.folder / f"shared-{ours}"
    config.write_text((chain.chain / "bank/config.yaml").read_text())  # the address of the policy
    for name in COURTS:
        chain.start(name)
    until(lambda: all(c["size"]
                      for c in log_continuation.read_log_heads(config.with_name("genesis.json"),
                                                               *logs_of(chain))["courts"]))
    if ours == "bank":
        heads_are_shown(check, chain, fork)
    sides = [word for log in logs_of(chain) for word in ("--continues", log)]
    print(must_run_guzheng("init-chain", *sides, "--genesis", config.with_name("genesis.json"),
                           "--at", fork.size, *generate_new_keys(config), "--folder", shared))
    early = run("ledger", "merge", "--config", config, "--other",
                chain.chain / other / "config.yaml", *log_continuation.BY)
    check("nothing is merged before", early.returncode == 1 and "adopt" in early.stderr, early)
    done = adopt_new_log(shared, config)
    if ours == "twin":
        check("the copy without the head is told so", done.returncode == 1 and
              f"有 {rows(fork.batches[2])} 条" in done.stderr, done)
        done = adopt_new_log(shared, config, "--take-over")
    check("the bank adopts it", done.returncode == 0, done)
    print(done.stdout)
    done = adopt_new_log(shared, chain.chain / other / "config.yaml", "--take-over")
    check("the other copy cannot", done.returncode == 1 and "密钥" in done.stderr, done)
    merge(check, config, chain.chain / other / "config.yaml", fork, ours)
    log_continuation.switch_courts_to_new_log(chain, shared)
    chain.start_program(ours, "bank", config)
    all_is_there(check, fork, config.with_name("bank.sock"), shared,
                 f"http://127.0.0.1:{chain.base_port}", ours)
    chain.stop(ours)
    chain.start_program(other, "bank", chain.chain / other / "config.yaml")
    time.sleep(3)
    chain.stop_all()
    check("the other copy, started again, stops no court",
          not [p for p in chain.chain.glob("court-*/mirror/*/stopped") if "before" not in str(p)])
    for name in [ours, *COURTS]:
        done = run("fsck", "--config", chain.chain / name / "config.yaml")
        check(f"fsck of {name}", done.returncode == 0, done.stdout + done.stderr)


def cosigns(running, checkpoint):
    return until(lambda: f"\u2014 {running.member.name} " in processes.get(checkpoint)[1].decode())


def joins_by_snapshot(check, cluster, url):
    """The fourth member has lost its files, and imports nothing."""
    described = json.loads((cluster.all[1].member.folder / "member.json").read_text())
    late, sender, number = cluster.all[3], Sender(cluster, 1, described["submission"]), 1
    late.stop()
    shutil.rmtree(late.member.folder / "data")
    forget_blocks(late)
    while cluster.all[0].status()["height"] < ENOUGH:
        assert "index" in post_until(lambda: sender.member, sender.submission(number))
        number += 1
    joined = join_by_snapshot(late, cluster)
    check("init-node --snapshot", joined.returncode == 0, joined.stderr)
    configure(late)
    late.start()
    assert "index" in post_until(lambda: sender.member, sender.submission(number))
    size = cluster.all[1].status()["size"]
    states = cluster.settled(size)
    check("a snapshot brings the log that the chain continues", all(states) and
          len({s["root"] for s in states}) == 1, cluster.logs())
    check("and the member cosigns", cosigns(late, f"{url}/checkpoint/{size}"))


def key_is_stolen(check, cluster, bank):
    """On the chain the members replace it by vote."""
    described = json.loads((bank.member.folder / "member.json").read_text())
    thief = Sender(cluster, 0, described["submission"])
    stopped = bank.member.folder / "data/stopped"
    number = next(n for n in range(1, 100) if stored(bank.member, "ccb.sd", n) is None)
    post_until(lambda: cluster.all[1].member, thief.submission(number, is_noted=False))
    check("the bank's node finds an entry that was not sent", until(stopped.exists))
    bank.stop()
    vkey = must_run_guzheng("keygen", "--suite", "gm", "--purpose", "submission", "--name",
                            "ccb.sd", "--out", bank.folder / "submission.pem.next").strip()
    carried(check, cluster, "rotate-key", "ccb.sd", "--new", vkey)
    (bank.folder / "submission.pem.next").replace(bank.folder / "submission.pem")
    check("the stolen key signs nothing more",
          post(bank.member, thief.submission(number + 1, is_noted=False))[0] == 403)
    stopped.unlink()  # until then the node has no newer checkpoint for the bank's mirror
    bank.start()
    bank.until(lambda s: s["wants_import"])
    must_run_guzheng("import", "--socket", bank.socket, *log_continuation.BY, "--unnoted")
    must_run_guzheng("restore", "--old-is-off", bank.folder, *log_continuation.BY)
    check("the bank goes on", count(bank.submit(bank.batch(7)), "accepted") > 0 and
          is_published(bank.until(is_published)))


def cosigning_key_is_replaced(check, cluster, bank):
    court, policy = cluster.all[2], cluster.folder / "next-policy"
    folder = court.member.folder
    (cluster.folder / "court.json").write_text(must_run_guzheng("ledger", "new-keys", "--config",
                                                                folder / "node.yaml"))
    policy.write_text(must_run_guzheng("init-chain", "--policy", cluster.folder / "court.json", *(
        r.member.folder / "member.json" for r in cluster.all if r != court)))
    carried(check, cluster, "close-policy", "rotated", "--new", policy)
    until(lambda: run("gov", "policy", "--url", court.member.url).returncode == 0)
    court.stop()
    for name in ("log.pem", "witness.pem"):
        (folder / f"{name}.next").replace(folder / name)
    court.start()
    bank.submit(bank.batch(9))
    url = f"{bank.member.url}/checkpoint/{bank.until(is_published)['log']['size']}"
    check("a court cosigns under its new key", cosigns(court, url))


def chain_goes_on(check, cluster, bank):
    """Under keys that are all new, as it takes to replace a receipt key."""
    total = bank.until(is_published)["records"]["total"]
    bank.stop()
    for running in cluster.all:
        running.stop()
    data, genesis = cluster.all[0].member.folder / "data", cluster.chain / "genesis.json"
    with Cluster("gm", origin=cluster.origin, log=data, log_genesis=genesis,
                 log_size=log_continuation.read_log_heads(genesis, data)["size"]) as second:
        bank = move_bank(second, bank.folder)
        bank.start()
        try:
            folder = bank.batch(8)
            bank.submit(folder)
            made = export_certificates(bank.socket, second.folder / "certificates")
            status, report = verify(second.chain / "policy-history.json", made)
            check("a chain goes on from a chain", status == 0 and
                  len(list(made.glob("*.gzcert"))) == total + rows(folder), report)
        finally:
            bank.stop()


def move_bank(cluster, source):
    bank = Bank(cluster, source)
    shutil.copytree(source / "log", bank.folder / "log")
    config = bank.folder / "config.yaml"
    config.write_text(re.sub(r"genesis: \S+", "genesis: ../genesis.json", config.read_text()))
    print(must_run_guzheng("ledger", "adopt", cluster.chain / "shared", "--config", config,
                           *log_continuation.BY))
    return bank


def go_on_as_chain(check, chain, fork):
    print("--- as a consortium chain")
    with Cluster("gm", origin="guzheng/demo-gm", log=chain.chain / "bank/log",
                 log_genesis=chain.chain / "bank/genesis.json", log_size=fork.size) as cluster:
        url = cluster.all[0].member.url
        bank = move_bank(cluster, chain.chain / "bank")
        merge(check, bank.folder / "config.yaml", chain.chain / "twin/config.yaml", fork, "bank")
        bank.start()
        try:
            all_is_there(check, fork, bank.socket, cluster.chain / "shared", url, "bank")
            joins_by_snapshot(check, cluster, url)
            key_is_stolen(check, cluster, bank)
            cosigning_key_is_replaced(check, cluster, bank)
            chain_goes_on(check, cluster, bank)
        finally:
            bank.process.kill()
            bank.process.wait()


def main():
    check = Checks()
    with Consortium() as chain:
        fork = write_two_histories(check, chain)
        dead = shutil.copytree(chain.chain, chain.folder / "dead",
                               ignore=shutil.ignore_patterns("*.sock"))
        for way in sys.argv[1:] or [*COPIES, "chain"]:
            shutil.rmtree(chain.chain)
            shutil.copytree(dead, chain.chain)
            if way == "chain":
                go_on_as_chain(check, chain, fork)
            else:
                go_on_witnessed(check, chain, fork, way)
    check.finish()


if __name__ == "__main__":
    main()
