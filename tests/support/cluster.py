"""Four members of a consortium chain in a folder of their own, and a sender of submissions, for the
end-to-end scripts. Leaves with 77 where the engine is not to be had."""
import base64
import hashlib
import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.request
from pathlib import Path

from support.consortium import PROGRAM, SKIPPED, Consortium, free_ports
from support.waiting import is_listening, until

import local_chain
import members
import processes

ROOT = Path(__file__).resolve().parents[2]
BIN = Path(os.environ.get("COMETBFT_OUT", ROOT / "build/bin"))
members.ENGINE = processes.ENGINE = os.environ.setdefault("COMETBFT", str(BIN / "cometbft"))

POST_S = 40
SETTLE_S = 120


def need_engine(*options):
    """--test-clock: the one whose time can be shifted."""
    assert "GUZHENG_TEST_SHIFT" not in os.environ, "add this test to real_clock in meson.build"
    done = subprocess.run([ROOT / "tools/install-cometbft.sh", *options, BIN], capture_output=True,
                          text=True, timeout=800, stdin=subprocess.DEVNULL)
    if done.returncode == SKIPPED:
        print("skipped: " + done.stderr.strip().splitlines()[0])
    if done.returncode != 0:
        sys.exit(done.returncode)


def make_older(cluster):
    """An engine waits where its clock is before the beginning of the chain, which is just now."""
    for r in cluster.all:
        path = r.member.home / "config/genesis.json"
        path.write_text(json.dumps({**json.loads(path.read_text()),
                                    "genesis_time": "2026-01-01T00:00:00Z"}))


class Cluster:
    """hosts: each member has one of its own (hosts.py); else all are on loopback. prepare: called
    before the first start."""

    def __init__(self, suite="gm", hosts=None, start=4, prepare=lambda cluster: None, **more):
        need_engine()
        self.first = start  # so many are started at first
        self.suite = suite
        self.folder = Path(tempfile.mkdtemp(prefix="guzheng-e2e-"))
        self.chain = self.folder / "chain"
        self.policy = self.chain / "policy"
        all_members = members.init(self.chain, suite, free_ports(members.PORTS),
                                   addresses=hosts and hosts.addresses, **more)
        self.origin = json.loads((self.chain / "genesis.json").read_text())["origin"]
        self.all = [processes.Running(m, self.folder, hosts.inside(n) if hosts else ())
                    for n, m in enumerate(all_members)]
        prepare(self)

    def __enter__(self):
        for r in self.all[:self.first]:
            r.start()
        if processes.wait_for_blocks(self.all[:self.first]) is None:
            for r in self.all:  # or they would go on for ever
                r.kill()
            sys.exit("the cluster does not start: " + self.logs())
        return self

    def __exit__(self, kind, value, trace):
        for r in self.all:
            r.kill()
        if kind is None and not os.environ.get("KEEP"):
            shutil.rmtree(self.folder)
        else:
            print(f"kept for a look: {self.folder}", file=sys.stderr)

    def logs(self):
        return "\n".join(p.name + ": " + p.read_text(errors="replace")[-400:]
                         for p in sorted(self.folder.glob("*.log")))

    def settled(self, size, timeout=SETTLE_S):
        """The states, as soon as all members are at this size and at one height."""
        def is_settled(states):
            return (all(states) and {s["size"] for s in states} == {size}
                    and len({s["height"] for s in states}) == 1)
        return until(lambda: [r.status() for r in self.all], is_settled, seconds=timeout)


class ChainConsortium(Consortium):
    """The demonstration's bank and courts on four validators. As in the demonstration, the nodes
    may live on a past day, while the engines keep the machine's time."""

    def __init__(self):
        need_engine()
        super().__init__()
        first = free_ports(members.PORTS)
        self.ports = list(range(first, first + members.PORTS))
        local_chain.move_demo(lambda *words: members.call(PROGRAM, *words), self.chain, self.ports)

    def start_validators(self):
        """The nodes come first, since an engine dials its node only every three seconds."""
        places = {name: self.chain / "chain" / name for name in local_chain.DEMO_MEMBERS}
        for name, place in places.items():
            self.start_program(f"{name}-node", "node", place / "node.yaml")
        until(lambda: all(map(is_listening, self.ports[:len(places)])))
        for name, place in places.items():
            with open(self.folder / f"{name}-engine.log", "ab") as log:
                self.children[f"{name}-engine"] = subprocess.Popen(
                    [members.ENGINE, "start", "--home", place / "engine"],
                    stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        until(lambda: all(map(is_listening, self.ports)))

    def start_all(self):
        self.start_validators()
        self.start("bank")
        self.wait_ready()

    def stop_all(self):
        return [self.stop(name) for name in reversed(list(self.children))]


class Newcomer(members.Member):
    """An organisation that the genesis does not name."""

    def __init__(self, cluster, name, role):  # pylint: disable=super-init-not-called
        self.short, self.name, self.role = name.split(".", maxsplit=1)[0], name, role
        self.folder = cluster.chain / self.short
        self.home = self.folder / "engine"
        self.port, self.peer_port, self.rpc_port = (free_ports(1) for _ in range(3))
        self.address = "127.0.0.1"
        self.url = f"http://{self.address}:{self.port}"


def varint(v):
    return bytes([v & 0x7f | 0x80]) + varint(v >> 7) if v > 0x7f else bytes([v])


def field(number, content):
    return varint(number << 3 | 2) + varint(len(content)) + content


def plain(der):
    """r ‖ s of 32 bytes each from the two DER integers."""
    first = der[4:4 + der[3]]
    second = der[6 + der[3]:]
    return b"".join(int.from_bytes(n, "big").to_bytes(32, "big") for n in (first, second))


class Sender:
    """An organisation's sender; it signs through openssl."""

    def __init__(self, cluster, number, vkey=None):
        self.cluster = cluster
        self.member = cluster.all[number].member
        self.key = self.member.folder / "submission.pem"
        rows = json.loads((cluster.chain / "genesis.json").read_text())["organisations"]
        self.vkey = vkey or next(r["submission"] for r in rows if r["name"] == self.member.name)
        self.key_id = bytes.fromhex(self.vkey.split("+")[1])

    def sign(self, message):
        with tempfile.NamedTemporaryFile() as f:
            f.write(message)
            f.flush()
            more = [] if self.cluster.suite == "intl" else [
                "-digest", "sm3", "-pkeyopt", "distid:1234567812345678"]
            made = subprocess.run(["openssl", "pkeyutl", "-sign", "-inkey", self.key, "-rawin",
                                   "-in", f.name, *more], check=True, capture_output=True).stdout
        return made if self.cluster.suite == "intl" else plain(made)

    def submission(self, seq, count=1, salt=0, origin=None, is_noted=True):
        """is_noted: False where somebody else signs with its key. origin: of another chain."""
        items = b""
        for i in range(count):
            text = f"{self.member.name} {seq} {i} {salt}"
            fingerprint = hashlib.sha256(text.encode()).digest()  # any 32 bytes do
            items += field(4, field(1, fingerprint))
        body = (field(1, self.member.name.encode()) + field(2, self.key_id) + b"\x18" +
                varint(seq) + items)
        digest = hashlib.new("sm3" if self.cluster.suite == "gm" else "sha256", body).hexdigest()
        if is_noted:
            with open(self.member.folder / "submitted", "a", encoding="ascii") as noted:
                noted.write(digest + "\n")
        origin = origin or self.cluster.origin
        signature = self.sign(f"guzheng/submission/v1\n{origin}\n".encode() + body)
        return field(1, body) + field(2, signature)


def post(member, wire, timeout=POST_S):
    """(status, answer); (0, None) where nobody answers."""
    request = urllib.request.Request(
        member.url + "/submission", data=wire,
        headers={"Content-Type": "application/vnd.guzheng.submission"})
    try:
        with urllib.request.urlopen(request, timeout=timeout) as answer:
            return answer.status, json.load(answer)
    except urllib.error.HTTPError as error:
        return error.code, json.loads(error.read() or b"null")
    except (OSError, ValueError):
        return 0, None


def post_until(pick, wire, timeout=SETTLE_S):
    """Send the same bytes to whoever pick() says until 200; the answer, None after the time."""
    end = time.monotonic() + timeout
    while time.monotonic() < end:
        status, answer = post(pick(), wire)
        if status == 200:
            return answer
        if status not in (0, 202, 429, 503):
            return {"refused": status, "answer": answer}
        time.sleep(0.2)
    return None


def stored(member, name, seq):
    """The bytes that a node has for a number, None where it has none."""
    status, body = processes.get(f"{member.url}/submission/{name}/{seq}")
    return body if status == 200 else None


def b64url(text):
    return base64.urlsafe_b64decode(text + "=" * (-len(text) % 4))
