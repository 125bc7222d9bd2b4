#!/usr/bin/env python3
"""The members decide about one another on a running chain: a submitter is frozen, suspended, an
organisation is removed by three votes and loses its own, and the chain goes on. What fails is
recorded too."""
import hashlib
import json
import socket
import struct
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from support import outside
from support.cluster import Cluster, Newcomer, Sender, post, post_until
from support.consortium import Checks, free_ports, run
from support.waiting import until

import members
import processes


def reach(cluster, height, numbers):
    """Do these nodes come to that height?"""
    return until(lambda: [cluster.all[n].status() for n in numbers],
                 lambda states: all(s and s["height"] >= height for s in states))


class Council:
    """`guzheng gov` in the name of each member."""

    def __init__(self, check, cluster):
        self.check = check
        self.cluster = cluster
        self.height = 0  # of the last statement: each node must have it before it is asked

    def gov(self, number, *words):
        reach(self.cluster, self.height, [number])
        return run("gov", *words, "--member", self.cluster.all[number].member.folder)

    def state(self, number=0):
        return json.loads(self.gov(number, "status", "--json").stdout)

    def member(self, name):
        return next(m for m in self.state()["members"] if m["name"] == name)

    def log(self, number=0):
        return [json.loads(line) for line in self.gov(number, "log", "--json").stdout.splitlines()]

    def state_it(self, number, *words):
        """What came of a statement."""
        done = self.gov(number, *words, "--json")
        self.check(f"{self.cluster.all[number].member.short}: {' '.join(map(str, words))}",
                   done.returncode == 0, done.stdout + done.stderr)
        made = json.loads(done.stdout)
        self.height = made["height"]
        return made

    def propose(self, number, *words):
        return self.state_it(number, "propose", *words)["proposal"]

    def vote(self, number, proposal, word):
        return [e["kind"] for e in self.state_it(number, "vote", proposal, word)["events"]]

    def carry(self, voters, *words):
        """Proposed by the first; the last vote carries it."""
        proposal = self.propose(voters[0], *words)
        events = [self.vote(number, proposal, "yes") for number in voters[1:]]
        self.check(f"{words} is carried by the last vote and not before",
                   "carried" in events[-1] and "carried" not in sum(events[:-1], []), events)
        return proposal


def freezing(check, council, court):
    """Courts freeze a court; it submits nothing, still votes, and is set free again."""
    cluster, name = council.cluster, court.member.name
    status, _ = post(cluster.all[0].member, court.submission(1))
    check("a court submits", status == 200, status)
    council.carry([0, 1, 2], "freeze", name)
    reach(cluster, council.height, range(4))
    for running in cluster.all:
        status, _ = post(running.member, court.submission(2))
        check(f"frozen, it is refused at {running.member.short}", status == 403, status)
    check("the state says so", council.member(name)["frozen"])
    urls = [r.member.url for r in cluster.all]
    shown = run("chain", "status", *urls)
    check("chain status says so, once", shown.returncode == 1
          and shown.stdout.count(f"! {name}：已由各成员表决冻结") == 1, shown.stdout)
    page = processes.get(urls[0] + "/chain")[1].decode()
    check("and the page", f"{name} 已由各成员表决冻结" in page and "已冻结</td>" in page
          and "一切正常" not in page, page)
    again = council.gov(0, "propose", "freeze", name)
    check("what contradicts the state is refused with its reason", again.returncode == 1 and
          "该成员已被冻结" in again.stderr, again.stderr)
    council.carry([3, 1, 2], "unfreeze", name)
    reach(cluster, council.height, [1])
    status, answer = post(cluster.all[1].member, court.submission(2))
    check("unfrozen, it submits again", status == 200, (status, answer))


def failing(check, council):
    """A proposal that cannot get its votes any more, one that is withdrawn, and refused votes."""
    proposal = council.propose(0, "remove", "court.sd")
    events = council.vote(1, proposal, "no")
    check("one no leaves it open", events == ["no"], events)
    twice = council.gov(1, "vote", proposal, "yes")
    check("a vote is final", twice.returncode == 1 and "已对该提案投过票" in twice.stderr,
          twice.stderr)
    shown = council.gov(2, "status").stdout
    check("status says who voted what", f"提案 {proposal}  ccb.sd 提出：除名 court.sd" in shown and
          "赞成 ccb.sd  反对 court.sd" in shown, shown)
    events = council.vote(2, proposal, "no")
    check("two against of four reject it", events == ["no", "rejected"], events)
    late = council.gov(3, "vote", proposal, "yes")
    check("it is closed", late.returncode == 1 and "该待表决提案不存在" in late.stderr,
          late.stderr)
    proposal = council.propose(3, "freeze", "ccb.sd")
    other = council.gov(0, "withdraw", proposal)
    check("only its proposer withdraws it", other.returncode == 1, other.stderr)
    done = council.gov(3, "withdraw", proposal)
    check("which the proposer does", done.returncode == 0 and "撤回" in done.stdout, done.stderr)
    check("nothing is open", council.state()["open"] == [])
    kinds = [e["kind"] for s in council.log(2) for e in s["events"]]
    check("what failed is recorded at another node too",
          "rejected" in kinds and "withdrawn" in kinds, kinds)


def out_and_in(check, council, bank, court):
    """Suspended, it neither submits nor votes, and the chain goes on; then it is back."""
    cluster, name = council.cluster, court.member.name
    check("no alarm", not cluster.all[0].status()["below_minimum"])
    council.carry([0, 1, 2], "suspend", name)
    reach(cluster, council.height, range(3))
    status, _ = post(cluster.all[0].member, court.submission(3))
    check("suspended, it is refused", status == 403, status)
    denied = council.gov(3, "propose", "freeze", "ccb.sd")
    check("and has no vote", denied.returncode == 1 and "没有表决权" in denied.stderr,
          denied.stderr)
    check("three are too few: every node says so",
          all(r.status()["below_minimum"] for r in cluster.all[:3]))
    alarm = run("chain", "status", cluster.all[0].member.url)
    check("and chain status alarms", alarm.returncode == 1 and "不足 4 家" in alarm.stdout,
          alarm.stdout)
    answer = post_until(lambda: cluster.all[1].member, bank.submission(1, 3))
    check("the chain goes on with three", answer and "index" in answer, answer)
    council.carry([0, 1, 2], "reinstate", name)
    reach(cluster, council.height, range(4))
    check("four again", council.state()["voters"] == 4 and
          not cluster.all[0].status()["below_minimum"])
    answer = post_until(lambda: cluster.all[3].member, court.submission(3))
    check("it submits again, through its own node", answer and "index" in answer, answer)


def rotation(check, council, court):
    """A new key signs from there on, submissions and votes alike; the old one no more."""
    cluster, name = council.cluster, court.member.name
    key = court.member.folder / "next.pem"
    made = run("keygen", "--suite", cluster.suite, "--purpose", "submission", "--name", name,
               "--out", key)
    council.carry([0, 1, 2], "rotate-key", name, "--new", made.stdout.split()[-1])
    reach(cluster, council.height, range(4))
    status, _ = post(cluster.all[0].member, court.submission(4))
    check("the old key is refused", status == 403, status)
    court.key, court.vkey = key, made.stdout.split()[-1]
    court.key_id = bytes.fromhex(court.vkey.split("+")[1])
    answer = post_until(lambda: cluster.all[1].member, court.submission(4))
    check("the new one signs the next number", answer and "index" in answer, answer)
    old = council.gov(3, "propose", "freeze", "ccb.sd")
    check("the old key votes no more", old.returncode == 1 and "--key" in old.stderr, old.stderr)
    new = council.gov(3, "propose", "freeze", "ccb.sd", "--key", key)
    check("the new one does", new.returncode == 0, new.stderr)
    council.height = cluster.all[3].status()["height"]


def removal(check, council, bank, court):
    cluster, name = council.cluster, court.member.name
    other = council.state()["open"][0]["proposal"]
    council.carry([0, 1, 2], "remove", name)
    check("its open proposal went with it", council.state()["open"] == [])
    voided = [e for s in council.log() for e in s["events"] if e["kind"] == "voided"]
    check("and that is recorded", {"kind": "voided", "proposal": other} in voided, voided)
    denied = council.gov(3, "propose", "freeze", "ccb.sd")
    check("removed, it has no vote", denied.returncode == 1, denied.stderr)
    reach(cluster, council.height, range(3))
    status, _ = post(cluster.all[0].member, court.submission(5))
    check("and submits nothing", status == 403, status)
    cluster.all[3].kill()
    for seq in range(2, 5):
        answer = post_until(lambda: cluster.all[seq % 3].member, bank.submission(seq, 3))
        check(f"the chain goes on without its node, submission {seq}", answer and
              "index" in answer, answer)
    states = [cluster.all[n].status() for n in range(3)]
    check("and the three come to one height",
          reach(cluster, max(s["height"] for s in states), range(3)), states)


def admission(check, council, bank):
    """Another organisation comes to have all that was there, by a snapshot, as deploy/README.md
    says; it joins, submits, votes and cosigns."""
    cluster = council.cluster
    member = Newcomer(cluster, "notary.jn", "notary")
    member.make_keys(cluster.suite, cluster.origin)
    members.call(members.PROGRAM, "init-node", "--join", cluster.chain / "shared", "--rpc-port",
                 member.rpc_port, "--snapshot", "--folder", member.folder)
    with open(member.folder / "node.yaml", "a", encoding="utf-8") as config:
        config.write("clock_check: peers\n")
    cluster.all.append(processes.Running(member, cluster.folder))
    cluster.all[4].start()
    check("the newcomer has all blocks", reach(cluster, council.height, [4]), cluster.logs())
    council.carry([0, 1, 2], "admit", "--new", member.folder / "member.json")
    check("four vote again", council.state(4)["voters"] == 4)
    rows = council.member(member.name)["keys"]
    sender = Sender(cluster, 4, rows[0]["key"])
    answer = post_until(lambda: member, sender.submission(1))
    check("it submits through its own node", answer and "index" in answer, answer)
    council.carry([4, 0, 1], "freeze", "court.jn")
    answer = post_until(lambda: cluster.all[0].member, bank.submission(5, 3))
    check("the chain goes on with it", answer and "index" in answer, answer)
    cosigning(check, council, bank, member)


def supervision(check, council):
    """A supervisor sees everything, and neither submits nor votes."""
    cluster = council.cluster
    member = Newcomer(cluster, "nfra.sd", "other")
    member.make_keys(cluster.suite, cluster.origin)
    before = council.state()["voters"]
    council.carry([0, 1, 2], "admit", "--new", member.folder / "member.json", "--roles",
                  "supervise")
    state = council.member(member.name)
    check("a supervisor is a member without a vote", state["roles"] == ["supervise"] and
          council.state()["voters"] == before, state)
    cluster.all.append(processes.Running(member, cluster.folder))
    described = json.loads((member.folder / "member.json").read_text())
    sender = Sender(cluster, 5, described["submission"])
    status, answer = post(cluster.all[0].member, sender.submission(1))
    check("it submits nothing", status == 403, (status, answer))
    url = cluster.all[0].member.url
    denied = run("gov", "propose", "unfreeze", "court.jn", "--member", member.folder, "--url",
                 url)
    check("and has no vote", denied.returncode == 1 and "没有表决权" in denied.stderr, denied.stderr)
    seen = run("gov", "status", "--member", member.folder, "--url", url)
    check("it sees who it is", "监督" in seen.stdout, seen.stdout + seen.stderr)
    cluster.all.pop()
    council.carry([0, 1, 2], "leave", member.name)
    check("it leaves, although it has no engine",
          until(lambda: council.member(member.name)["standing"] == "removed"))


def cosigning(check, council, bank, member):
    """The next policy names the newcomer and not the court that is gone; its cosignature is on what
    comes from then on."""
    cluster = council.cluster
    gone, text = cluster.all[3].member, cluster.folder / "policy-2"
    made = run("init-chain", "--policy", "--without", gone.name,
               cluster.chain / "shared/members.json", member.folder / "member.json")
    check("its policy", made.returncode == 0, made.stderr)
    text.write_text(made.stdout)
    council.carry([4, 0, 1], "close-policy", "rotated", "--new", text)
    answer = post_until(lambda: member, bank.submission(6, 3))
    size = answer["index"] + answer["count"]
    names = [cluster.all[n].member.name for n in (0, 1, 2, 4)]

    def signers(running):
        note = processes.get(f"{running.member.url}/checkpoint/{size}")[1].decode()
        return [name for name in names if f"\n— {name} " in note]
    until(lambda: signers(cluster.all[4]) == names)
    check("all four have cosigned what came then", answer and signers(cluster.all[4]) == names,
          (answer, signers(cluster.all[4]), cluster.all[4].status()))


class FalseNode(BaseHTTPRequestHandler):
    """In the place of the removed member's node: it serves one more decision than there was."""
    suite, true_url = "", ""

    def do_GET(self):  # pylint: disable=invalid-name
        body = b""
        if self.path.startswith("/governance/file"):
            body = processes.get(self.true_url + self.path)[1]
            head = struct.pack(">QQQ", 1 << 40, 1 << 40, 40)
            digest = hashlib.new("sm3" if self.suite == "gm" else "sha256", head + bytes(40))
            body += head + digest.digest()[:8] + bytes(40)
        self.send_response(200 if body else 404)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):  # pylint: disable=arguments-differ
        pass


class Outsiders:
    """Two who cosign the chain and are no members of it: a court that has a log of its own to
    cosign, and a forensic centre. Two nodes are told of them, and of a notary who never answers."""

    def __init__(self):
        self.configs = []

    def invite(self, cluster):
        run("init-demo", "--suite", cluster.suite, "--folder", cluster.folder / "other",
            "--base-port", free_ports(5))
        court = cluster.folder / "other/court-high/config.yaml"
        with open(court, "a", encoding="utf-8") as config:
            config.write(f"logs:\n  - genesis: {cluster.chain}/genesis.json\n"
                         f"    url: {cluster.all[1].member.url}\n")
        policy = (cluster.folder / "other/policy").read_text().splitlines()
        line = next(line for line in policy if line.startswith("witness "))
        centre, notary = (outside.Centre(cluster, name) for name in ("centre.qd", "notary.qd"))
        outside.invite(cluster, range(2), [line.removeprefix("witness "), centre.line, notary.line])
        self.configs = [court, centre.config]
        self.nobody = socket.socket()  # another test may not listen there
        self.nobody.bind(("127.0.0.1", notary.port))


def cosigned(node, size):
    """How the outsiders stand at this node once the first two have this size."""
    return until(lambda: node.status()["outside"],
                 lambda now: {w["size"] for w in now[:2]} == {size})


def from_outside(check, cluster, outsiders, bank):
    """They follow the chain too: they learn from the members who was admitted, and one of them who
    lies changes nothing. What they cosign is served."""
    gone = cluster.all[3].member
    FalseNode.suite, FalseNode.true_url = cluster.suite, cluster.all[0].member.url
    false_node = ThreadingHTTPServer((gone.address, gone.port), FalseNode)
    threading.Thread(target=false_node.serve_forever, daemon=True).start()
    before = cluster.all[0].status()["outside"]
    check("none of them has answered yet, which held up nothing", len(before) == 3 and
          not any(w["reached"] or w["size"] for w in before), before)
    running = [outside.start(cluster, config) for config in outsiders.configs]
    for seq in (7, 8):
        size = cluster.all[0].status()["size"]
        for node in cluster.all[:2]:
            now = cosigned(node, size)
            check(f"{node.member.short}: both have cosigned {size} entries, also of a member that "
                  "was admitted later", {w["size"] for w in now[:2]} == {size} and
                  now[0]["time"] > 0, (now, (cluster.folder / "outside.log").read_text()[-600:]))
            check("the third one is not reached", not now[2]["reached"] and now[2]["size"] == 0)
            note = processes.get(f"{node.member.url}/checkpoint/{size}")[1].decode()
            check("and it is served so, beside the member of the same name",
                  note.count("\n— court.sd ") == 2 and "\n— centre.qd " in note, note)
        answer = post_until(lambda: cluster.all[0].member, bank.submission(seq, 3))
        check("the chain goes on", answer and "index" in answer, answer)
    shown = run("chain", "status", cluster.all[0].member.url).stdout
    check("chain status names them", "centre.qd" in shown and "链外" in shown, shown)
    page = processes.get(cluster.all[0].member.url + "/chain")[1].decode()
    check("and so does the page", "<h2>链外见证方</h2>" in page and "<td>notary.qd</td>" in page)
    for witness in running:
        witness.terminate()
        witness.wait()
    false_node.shutdown()


def main():
    check, outsiders = Checks(), Outsiders()
    with Cluster(sys.argv[1] if len(sys.argv) > 1 else "gm", prepare=outsiders.invite) as cluster:
        council = Council(check, cluster)
        bank, court = Sender(cluster, 0), Sender(cluster, 3)
        freezing(check, council, court)
        failing(check, council)
        out_and_in(check, council, bank, court)
        rotation(check, council, court)
        removal(check, council, bank, court)
        admission(check, council, bank)
        supervision(check, council)
        from_outside(check, cluster, outsiders, bank)
        for r in cluster.all:
            r.stop()
            done = run("fsck", r.member.folder / "data")
            check(f"fsck of {r.member.short}", done.returncode == 0, done.stdout + done.stderr)
    check.finish()


if __name__ == "__main__":
    main()
