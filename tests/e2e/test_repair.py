#!/usr/bin/env python3
"""Files of a member's node are damaged, or altered together with their sums, and others give them
again: entries, what the members have decided, checkpoints, the last block. A peer that lies gets
nothing into the files: altered bytes, an entry of another place, a shorter chain, another history
that the bank has signed."""
import hashlib
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qs, urlparse

from support.cluster import Cluster, Sender, post_until, stored, varint
from support.consortium import Checks, Consortium, run
from support.waiting import until

import processes

FILES = ["chain/submissions", "governance", "checkpoints", "cosigned", "block-state"]
ENOUGH = 20  # blocks: some behind the first snapshot that the node notes
ITEMS = 2
DAMAGED = 4  # number of the submission that is


def served(index, wire):
    return varint(index) + varint(len(wire)) + wire


class Liar(BaseHTTPRequestHandler):
    """In front of a true node."""
    conduct, node, wires = "", "", {}

    def _altered(self, body):
        return body[:-1] + bytes([body[-1] ^ 1]) if body else body

    def _other_place(self, body):
        """What another index has, under this one's."""
        return served(self._number("from_index"), self.wires[1]) if self._asks("sub") else body

    def _shorter(self, body):
        if self._asks("gov"):
            return body[:len(body) // 2] if self._number("from") == 0 else b""
        return None if self._asks("sub") else body

    def _other_history(self, body):
        """All is true but one entry."""
        return body.replace(self.wires[2], self.wires[0])

    def _asks(self, what):
        return self.path.startswith("/" + what)

    def _number(self, name):
        return int(parse_qs(urlparse(self.path).query)[name][0])

    def do_GET(self):  # pylint: disable=invalid-name
        status, body = processes.get(self.node + self.path)
        body = getattr(self, "_" + self.conduct)(body) if status == 200 else None
        self.send_response(404 if body is None else 200)
        self.send_header("Content-Length", str(len(body or b"")))
        self.end_headers()
        self.wfile.write(body or b"")

    def log_message(self, *_):  # pylint: disable=arguments-differ
        pass


def content(data):
    return {name: (data / name).read_bytes() for name in FILES}


def put_back(data, whole):
    for name, text in whole.items():
        (data / name).write_bytes(text)


def flipped(text, at):
    return text[:at] + bytes([text[at] ^ 1]) + text[at + 1:]


def damage(data, name, at=None):
    text = (data / name).read_bytes()
    (data / name).write_bytes(flipped(text, len(text) // 2 if at is None else at))


def numbers(*pairs):
    return b"".join(n.to_bytes(size, "big") for n, size in pairs)


def resummed(wire, count, first):
    """A record of `submissions` as the node would write it; of the suite intl."""
    head = numbers((len(wire), 4), (count, 4), (first, 8))
    return head + hashlib.sha256(head + wire).digest()[:8] + wire


def alterations(record, other):
    """What somebody makes of a record who makes its sum anew: (what, the record)."""
    count, first = int.from_bytes(record[4:8], "big"), int.from_bytes(record[8:16], "big")
    wire = record[24:]
    assert resummed(wire, count, first) == record and len(other) == len(wire)
    return [("another signature", resummed(flipped(wire, len(wire) - 1), count, first)),
            ("another fingerprint", resummed(flipped(wire, len(wire) // 2), count, first)),
            ("another one that the bank has signed", resummed(other, count, first)),
            ("another place", resummed(wire, count, first + 1)),
            ("another count", resummed(wire, count + 1, first))]


def altered_note(text):
    """The first kept checkpoint with another root, and its sums made anew."""
    def sum_of(content):
        return hashlib.new("sm3", content).digest()[:8]
    size = int.from_bytes(text[:4], "big")
    lines = text[32:32 + size].split(b"\n")
    lines[2] = (b"B" if lines[2][:1] == b"A" else b"A") + lines[2][1:]
    note = b"\n".join(lines)
    head = text[:16] + sum_of(note)
    return head + sum_of(head) + note + text[32 + size:]


def lies(check, data, whole, liar):
    """None of them gets anything into the files."""
    # The first checkpoint must be fetched. A later one may be stored twice, and then needs no peer.
    at = {"chain/submissions": whole["chain/submissions"].index(Liar.wires[2]) + 9,
          "checkpoints": 40}
    for name, conduct in [("chain/submissions", "altered"), ("chain/submissions", "other_place"),
                          ("chain/submissions", "shorter"), ("chain/submissions", "other_history"),
                          ("governance", "altered"), ("governance", "shorter"),
                          ("checkpoints", "altered")]:
        put_back(data, whole)
        damage(data, name, at.get(name))
        before = content(data)
        Liar.conduct = conduct
        done = run("fsck", "--repair", liar, data)
        check(f"{name}, {conduct}: not repaired, and said", done.returncode == 1 and
              "无法修复" in done.stdout, done.stdout + done.stderr)
        check(f"{name}, {conduct}: nothing was written", content(data) == before and
              not (data / "repair").exists())


def honest(check, data, whole, member):
    """Each file, then all of them."""
    for names in [[name] for name in FILES] + [FILES]:
        put_back(data, whole)
        for name in names:
            damage(data, name)
        told = run("fsck", data)
        check(f"{names}: fsck names them", told.returncode == 1 and all(
            f"/{name}" in told.stdout for name in names), told.stdout)
        done = run("fsck", "--repair", "http://127.0.0.1:1", "--repair", member.url, data)
        check(f"{names}: repaired", done.returncode == 0, done.stdout + done.stderr)
        now = content(data)
        check(f"{names}: as it was", all(now[n] == whole[n] for n in FILES[:2]))
    put_back(data, whole)
    submissions = data / "chain/submissions"
    submissions.write_bytes(whole["chain/submissions"][:-100])
    done = run("fsck", "--repair", member.url, data)
    check("an end that is gone comes back", done.returncode == 0 and
          submissions.read_bytes() == whole["chain/submissions"], done.stdout + done.stderr)


def record_size(text, at):
    return 24 + int.from_bytes(text[at:at + 4], "big")


def put_at(text, at, record):
    return text[:at] + record + text[at + len(record):]


def altered(check, data, whole, member, liar):
    """Sums made anew: what was signed tells, and what the other member has takes its place."""
    submissions, text = data / "chain/submissions", whole["chain/submissions"]
    at = text.index(Liar.wires[2]) - 24
    ways = alterations(text[at:at + record_size(text, at)], Liar.wires[0])
    for what, record in ways:
        put_back(data, whole)
        submissions.write_bytes(put_at(text, at, record))
        before = content(data)
        told = run("fsck", data)
        check(f"{what}: fsck finds it", told.returncode == 1, told.stdout)
        for conduct in ("altered", "other_place", "shorter", "other_history"):
            Liar.conduct = conduct
            done = run("fsck", "--repair", liar, data)
            check(f"{what}, {conduct}: not repaired, nothing written", done.returncode == 1 and
                  content(data) == before and not (data / "repair").exists(), done.stdout)
        done = run("fsck", "--repair", member.url, data)
        check(f"{what}: repaired and named", done.returncode == 0 and "取回 1 笔交易" in done.stdout
              and f"submissions: offset {at}: 连同校验和一并被改" in done.stdout, done.stdout)
        check(f"{what}: as it was", submissions.read_bytes() == text)
    several(check, data, whole, member, put_at(text, at, ways[2][1]))


def altered_statement(text):
    """The last statement of governance with another signature, and its sum made anew."""
    at = 0
    while at + 32 + int.from_bytes(text[at + 16:at + 24], "big") < len(text):
        at += 32 + int.from_bytes(text[at + 16:at + 24], "big")
    head, wire = text[at:at + 24], flipped(text[at + 32:], len(text) - at - 33)
    return text[:at] + head + hashlib.sha256(head + wire).digest()[:8] + wire


def last_block(check, data, whole, member):
    """Nobody signs what stands in it: whether it or an entry is false cannot be told."""
    put_back(data, whole)
    state = flipped(whole["block-state"][:-32], 40)
    (data / "block-state").write_bytes(state + hashlib.sha256(state).digest())
    before = content(data)
    done = run("fsck", "--repair", member.url, data)
    check("a last block altered with its sum is refused", done.returncode == 1 and
          "无法算出末区块的根哈希" in done.stdout and content(data) == before, done.stdout)
    (data / "block-state").unlink()
    done = run("fsck", "--repair", member.url, data)
    check("once it is gone, the noted one takes its place", done.returncode == 0 and
          "末区块按最近的快照记录" in done.stdout, done.stdout)
    put_back(data, whole)


def several(check, data, whole, member, text):
    """One that the bank has signed, the last one, a statement and a checkpoint."""
    last = 0
    while last + record_size(text, last) < len(text):
        last += record_size(text, last)
    text = put_at(text, last, alterations(text[last:], text[last + 24:])[0][1])
    (data / "chain/submissions").write_bytes(text)
    (data / "checkpoints").write_bytes(altered_note(whole["checkpoints"]))
    (data / "governance").write_bytes(altered_statement(whole["governance"]))
    done = run("fsck", "--repair", member.url, data)
    check("several: repaired and named", done.returncode == 0 and "取回 2 笔交易" in done.stdout and
          f"submissions: offset {last}: 连同" in done.stdout and
          "checkpoints: offset 0: 连同" in done.stdout, done.stdout)
    check("several: as it was", all((data / n).read_bytes() == whole[n] for n in FILES[:2]))
    last_block(check, data, whole, member)


def embedded(check):
    """A court's mirror from the bank's log, and the log from a court's mirror."""
    with Consortium("intl") as chain:
        chain.start_all()
        chain.submit(chain.batch(loans=3)[0])
        until(lambda: len({w["size"] for w in chain.status()["log"]["witnesses"]}) == 1)
        chain.stop("court-basic")
        mirror = next(p.parent for p in chain.chain.glob("court-basic/mirror/*/chain"))
        log = f"http://127.0.0.1:{chain.base_port}"
        for what, folder, url in (
                ("a mirror", mirror, log),
                ("the log", chain.chain / "bank/log",
                 f"http://127.0.0.1:{chain.base_port + 1}/{mirror.name}")):
            if what == "the log":
                chain.stop("bank")
            submissions = folder / "chain/submissions"
            whole = submissions.read_bytes()
            first = whole[:record_size(whole, 0)]
            changed = alterations(first, first[24:])[0][1]
            for how, text in (("damaged", flipped(whole, len(whole) // 2)),
                              ("altered with its sum", put_at(whole, 0, changed))):
                submissions.write_bytes(text)
                done = run("fsck", "--repair", url, folder)
                check(f"{what}, {how}: repaired", done.returncode == 0 and
                      submissions.read_bytes() == whole, done.stdout + done.stderr)


def main():
    check = Checks()
    embedded(check)
    with Cluster("intl") as cluster:
        sender, victim, seq = Sender(cluster, 0), cluster.all[3], 1
        run("gov", "propose", "freeze", "court.jn", "--member", cluster.all[1].member.folder)
        while cluster.all[0].status()["height"] < ENOUGH:
            post_until(lambda: cluster.all[0].member, sender.submission(seq, ITEMS))
            seq += 1
        states = cluster.settled(ITEMS * (seq - 1))
        check("all four are level", all(states) and len({s["app_hash"] for s in states}) == 1)
        victim.stop()
        data, name = victim.member.folder / "data", sender.member.name
        whole = content(data)
        Liar.node = cluster.all[1].member.url
        Liar.wires = {0: sender.submission(DAMAGED, ITEMS, salt=1, is_noted=False),
                      1: stored(cluster.all[1].member, name, 1),
                      2: stored(cluster.all[1].member, name, DAMAGED)}
        with ThreadingHTTPServer(("127.0.0.1", 0), Liar) as server:
            threading.Thread(target=server.serve_forever, daemon=True).start()
            liar = f"http://127.0.0.1:{server.server_port}"
            lies(check, data, whole, liar)
            altered(check, data, whole, cluster.all[1].member, liar)
            server.shutdown()
        honest(check, data, whole, cluster.all[1].member)
        damage(data, "block-state")
        run("fsck", "--repair", cluster.all[1].member.url, data)
        victim.start()
        post_until(lambda: cluster.all[0].member, sender.submission(seq, ITEMS))
        states = cluster.settled(ITEMS * seq)
        check("it goes on from there, with the same head as all", all(states) and len(
            {(s["height"], s["app_hash"]) for s in states}) == 1, states)
    check.finish()


if __name__ == "__main__":
    main()
