#!/usr/bin/env python3
"""On a running chain keys change, then a member, and then every node is lost and restored. No
retired key returns, and the bank's certificates keep their times. e2e/production does the same
with the playbooks."""
import contextlib
import json
import os
import shutil
import subprocess
import sys
from pathlib import Path

from support.bank.log_continuation import export_certificates, verify_certificates
from support.chain_bank import Bank, is_published
from support.cluster import Cluster, Newcomer
from support.consortium import PROGRAM, ROOT, Checks, run
from support.install.new_consortium import must_run_guzheng
from support.waiting import until

import processes

PURPOSES = {"log": "日志", "witness": "共签", "submission": "交易"}
check = Checks()


def config_of(node):
    return node.member.folder / "node.yaml"


def description_of(node):
    return json.loads((node.member.folder / "member.json").read_text())


def gov(node, *words):
    return run("gov", *words, "--member", node.member.folder)


def governance_at(node):
    return json.loads(processes.get(node.member.url + "/governance")[1])


def key_alarm_of(node):
    alarms = json.loads(processes.get(node.member.url + "/alarms")[1])["alarms"]
    return next((a["cause"] for a in alarms if a["code"] == "keys_not_in_force"), "none")


def health_of(node):
    """The faults for which a playbook fails, as soon as the node has caught up."""
    until(node.status, lambda s: s and s["engine"] and not s["engine"]["catching_up"])
    done = subprocess.run(
        [sys.executable, ROOT / "deploy/ansible/roles/health/files/health.py", node.member.address,
         "--patience", "8", "--node", config_of(node)], capture_output=True, text=True, check=True,
        env={**os.environ, "PATH": f"{Path(PROGRAM).parent}:{os.environ['PATH']}"})
    return str(json.loads(done.stdout)["faults"])


def refused(what, done, words):
    check(f"refused: {what}", done.returncode == 1 and words in done.stderr, done)


class Consortium:
    def __init__(self, cluster, bank):
        self.cluster, self.bank, self.nodes, self.batches = cluster, bank, [*cluster.all], 0
        self.retired = []

    def carry(self, voters, *words):
        """Returns what the last voter has seen before its vote."""
        number = json.loads(must_run_guzheng("gov", "propose", *words, "--json", "--member",
                                             voters[0].member.folder))["proposal"]
        for node in voters[1:]:
            until(lambda n=node: number in [p["proposal"] for p in governance_at(n)["open"]])
            seen = until(lambda n=node: gov(n, "status").stdout, lambda text: "此后" in text)
            done = gov(node, "vote", number, "yes")
        check(f"one proposal does it: {words[0]}", "通过，已生效" in done.stdout, done)
        version = governance_at(voters[-1])["policy_version"]
        until(lambda: all(governance_at(n)["policy"]["version"] == version for n in voters))
        return seen

    def check_all_cosign(self, what):
        self.batches += 1
        self.bank.submit(self.bank.batch(self.batches, loans=1))
        size = self.bank.until(is_published)["log"]["size"]
        members = until(lambda: self.nodes[0].status()["members"],
                        lambda members: members and all(m["size"] >= size for m in members))
        policy = governance_at(self.nodes[0])["policy"]["text"]
        check(what, {m["name"] for m in members} == {n.member.name for n in self.nodes}
              and not any(key in policy for key in self.retired), policy)

    def describe_new_keys(self, node, *options):
        path = self.cluster.folder / f"{node.member.short}.json"
        path.write_text(must_run_guzheng("ledger", "new-keys", "--config", config_of(node),
                                         *options))
        old = description_of(node)
        self.retired += [old["log"], old["witness"]]
        return path, old, json.loads(path.read_text())

    def change_all_keys_of_the_bank(self):
        node = self.nodes[0]
        refused("a receipt key", run("ledger", "new-keys", "--config", config_of(node), "--keys",
                                     "log,receipt"), "另建新链")
        refused("no new key", gov(node, "propose", "rekey", "--new",
                                  node.member.folder / "member.json"), "没有新密钥")
        path, old, new = self.describe_new_keys(node, "--keys", "log,witness,submission")
        refused("keys before their vote", run("ledger", "adopt", "--node", config_of(node)),
                "尚未生效")
        self.bank.stop()
        seen = self.carry(self.nodes[:3], "rekey", "--new", path)
        check("voters see which keys enter and leave", all(
            f"启用 ccb.sd 的{word}公钥 {new[key]}" in seen
            and f"停用 ccb.sd 的{word}公钥 {old[key]}" in seen
            for key, word in PURPOSES.items()), seen)
        for _ in range(2):
            must_run_guzheng("ledger", "adopt", "--node", config_of(node))
        check("the node's description has the new keys", description_of(node) == new)
        shutil.copy(node.member.folder / "submission.pem", self.bank.folder)
        node.stop()
        node.start()
        self.bank.start()
        self.check_all_cosign("all cosign, the bank with its new keys")

    @contextlib.contextmanager
    def doubtful_proposals(self):
        """The bank proposes a lower quorum, and a leaving that would silence another's engine."""
        bank, voter, leaver = self.nodes[0], self.nodes[1], self.nodes[3]
        lower = self.cluster.folder / "lower"
        lower.write_text(governance_at(bank)["policy"]["text"].replace("members 3", "members 2"))
        engine = description_of(voter)["validator"]["pub_key"]["value"]
        numbers = [json.loads(gov(bank, "propose", *words, "--json").stdout)["proposal"]
                   for words in (("close-policy", "rotated", "--new", lower),
                                 ("leave", leaver.member.name, "--engine", engine))]
        until(lambda: len(governance_at(voter)["open"]) == len(numbers))
        seen = gov(voter, "status").stdout
        check("voters are warned of a lower quorum", seen.count("! 门限") == 1, seen)
        refused("another's engine key", gov(voter, "vote", numbers[1], "yes"), voter.member.name)
        yield numbers
        for number in numbers:
            must_run_guzheng("gov", "withdraw", number, "--member", bank.member.folder)

    def change_keys_of_an_absent_court(self):
        node = self.nodes[2]
        path = self.describe_new_keys(node)[0]
        node.stop()
        with self.doubtful_proposals() as numbers:
            self.carry([n for n in self.nodes if n != node], "rekey", "--new", path)
            seen = gov(self.nodes[1], "status").stdout
            check("proposals from the earlier policy are shown as outdated, and without keys",
                  seen.count("无法生效") == len(numbers) and "启用" not in seen, seen)
            refused("a vote for one", gov(self.nodes[1], "vote", numbers[0], "yes"), "无法生效")
        node.start()
        report = health_of(node)
        check("a playbook does not take it for healthy", "keys_not_in_force" in report, report)
        check("a node with retired keys starts, and says so when it has caught up",
              until(lambda: key_alarm_of(node), lambda level: level != "none") == "red")
        said = run("chain", "status", node.member.url)
        check("and so do its status and its page", "keys_not_in_force" in said.stdout and
              "没有本节点的密钥" in processes.get(node.member.url + "/chain")[1].decode(), said)
        must_run_guzheng("ledger", "adopt", "--node", config_of(node))
        node.stop()
        node.start()
        self.check_all_cosign("it cosigns once it has adopted its new keys")

    def try_stale_descriptions(self):
        node, shared = self.nodes[1], self.cluster.chain / "shared"
        refused("the founding policy", gov(node, "propose", "close-policy", "rotated", "--new",
                                           shared / "policy"), "已停用的密钥")
        stale = self.cluster.folder / "stale.json"
        stale.write_text(json.dumps(json.loads((shared / "members.json").read_text())[0]))
        refused("founding keys", gov(node, "propose", "rekey", "--new", stale), "已停用的密钥")
        refused("a member as a newcomer", gov(node, "propose", "join", "--new", stale), "已是成员")
        refused("a stranger's leaving", gov(node, "propose", "leave", "court.xx"), "不在成员之中")
        made = run("init-chain", "--policy", shared / "members.json")
        check("init-chain --policy begins from the policy in force, whatever members.json says",
              made.stdout == governance_at(node)["policy"]["text"], made)
        name = self.nodes[3].member.name
        made = run("init-chain", "--policy", "--without", name, shared / "members.json").stdout
        check("and leaves out one member", name not in made and "group members 3 " in made and all(
            description_of(n)["witness"] in made for n in self.nodes[:3]), made)

    def change_a_member(self):
        gone = self.nodes.pop()
        self.retired.append(description_of(gone)["witness"])
        seen = self.carry(self.nodes, "leave", gone.member.name)
        check("only the keys of the one who leaves are retired", seen.count("  停用 ") == 3 ==
              seen.count(f"停用 {gone.member.name} ") and "启用" not in seen, seen)
        gone.kill()
        self.check_all_cosign("three go on")
        member = Newcomer(self.cluster, "court.ly", "court")
        member.make_keys(self.cluster.suite, self.cluster.origin)
        member.join(self.cluster.chain / "shared", None)
        node = processes.Running(member, self.cluster.folder)
        self.cluster.all.append(node)
        node.start()
        until(lambda: governance_at(node) == governance_at(self.nodes[0]))
        self.carry(self.nodes, "join", "--new", member.folder / "member.json")
        self.nodes.append(node)
        self.check_all_cosign("the newcomer cosigns")

    def leave_and_rejoin(self):
        node = self.nodes.pop(2)
        self.carry(self.nodes, "leave", node.member.name)
        self.check_all_cosign("three go on again")
        for keys in "log", "log,witness":
            path = self.describe_new_keys(node, "--keys", keys)[0]
            refused(f"a return with only a new {keys} key", gov(
                self.nodes[0], "propose", "join", "--new", path), "--keys log,witness,submission")
        path = self.describe_new_keys(node, "--keys", "log,witness,submission")[0]
        self.carry(self.nodes, "join", "--new", path)
        until(lambda: run("ledger", "adopt", "--node", config_of(node)).returncode == 0)
        node.stop()
        node.start()
        self.nodes.insert(2, node)
        self.check_all_cosign("a member returns with new keys")

    def restore(self, node):
        folder, place = node.member.folder, self.cluster.folder / f"backup-{node.member.short}"
        place.mkdir()
        key = must_run_guzheng("keygen", "--purpose", "backup", "--name", "backup", "--out",
                               place / "key")
        with open(config_of(node), "a", encoding="utf-8") as config:
            config.write(f"backup_keys: [{key.strip()}]\n")
        node.kill()
        must_run_guzheng("backup", "--config", config_of(node), "--to", place)
        shutil.rmtree(folder)
        must_run_guzheng("restore", place, "--folder", folder, "--key", place / "key")
        if node != self.nodes[0]:  # as the playbook does for a member that sends nothing
            (folder / "submitted.awaited").unlink()
        node.start()

    def restore_every_node(self):
        history = gov(self.nodes[1], "policy").stdout
        for node in self.nodes:
            if node == self.nodes[0]:
                self.bank.stop()
                shutil.rmtree(self.bank.folder / "log")  # its copy must cross every version again
            self.restore(node)
            if node == self.nodes[0]:
                self.bank.start()
            until(lambda n=node: versions_of(gov(n, "policy").stdout) == versions_of(history))
            self.check_all_cosign(f"{node.member.name} is restored, with the whole policy history")
            check("and without an alarm about its keys", key_alarm_of(node) == "none")


def versions_of(history):
    return [(v["policy"], v["to_size"]) for v in json.loads(history or "{}").get("versions", [])]


def proven_times(bank, policy, name):
    folder = export_certificates(bank.socket, bank.cluster.folder / name)
    return {report["entry"]["id"]: (report["result"], report["times"]["quorum_time"])
            for report in verify_certificates(policy, folder)}


def play(cluster, bank):
    chain = Consortium(cluster, bank)
    chain.check_all_cosign("the founders cosign")
    before = proven_times(bank, cluster.policy, "before")
    chain.change_all_keys_of_the_bank()
    chain.change_keys_of_an_absent_court()
    chain.try_stale_descriptions()
    chain.change_a_member()
    chain.try_stale_descriptions()
    chain.leave_and_rejoin()
    chain.restore_every_node()
    done = run("reconcile", "--socket", bank.socket)
    check("the bank agrees with the present members", done.returncode == 0, done)
    history = cluster.folder / "history.json"
    history.write_text(gov(chain.nodes[3], "policy").stdout)
    after = proven_times(bank, history, "after")
    check("all records are proved, the first with their times",
          before and before.items() < after.items()
          and {result for result, _ in after.values()} == {"valid"}, (before, after))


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
