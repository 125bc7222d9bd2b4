"""Four hosts on one network, all on this machine: each a network namespace behind a link of its
own, with packets that can be dropped by sender, lost at random, or late. The script itself goes
into a namespace first: nothing of this is seen outside, and all is gone with its processes."""
import os
import re
import shutil
import socket
import subprocess
import sys
import tempfile
from pathlib import Path

from support.consortium import SKIPPED
from support.waiting import until

COUNT = 4
NET = "10.77.0"
INSIDE = "GUZHENG_TEST_INSIDE_NAMESPACE"
TOOLS = ["ip", "nft", "nsenter", "unshare"]
READY_S = 10
TABLE = """table inet faults
delete table inet faults
table inet faults {
    chain input {
        type filter hook input priority 0;
        %s
    }
}
"""


def enter():
    """Begin this script again in a network namespace of its own; 77 where there is none."""
    if os.environ.get(INSIDE):
        return
    missing = [t for t in TOOLS if shutil.which(t) is None]
    if missing or subprocess.run(["unshare", "--net", "true"], capture_output=True,
                                 check=False).returncode != 0:
        print("skipped: network namespaces need root and", " ".join(missing or TOOLS))
        sys.exit(SKIPPED)
    sys.stdout.flush()
    os.execvpe("unshare", ["unshare", "--net", sys.executable, *sys.argv],
               {**os.environ, INSIDE: "1"})


def call(*words, text=None):
    subprocess.run([str(w) for w in words], input=text, text=True, check=True)


class Hosts:
    def __init__(self):
        self.addresses = [f"{NET}.{n + 1}" for n in range(COUNT)]
        self.folder = Path(tempfile.mkdtemp(prefix="guzheng-hosts-"))
        self.keepers = []
        self.delayer = None
        call("ip", "link", "set", "lo", "up")
        call("ip", "link", "add", "lan", "type", "bridge")
        call("ip", "address", "add", f"{NET}.254/24", "dev", "lan")
        call("ip", "link", "set", "lan", "up")
        for n in range(COUNT):
            self._add(n)
        if shutil.which("vde_switch") and shutil.which("wirefilter"):
            self._put_far(COUNT - 1)

    def _add(self, n):
        """A namespace lives as long as a process in it: this one reads until we are gone."""
        keeper = subprocess.Popen(["unshare", "--net", "cat"], stdin=subprocess.PIPE)
        self.keepers.append(keeper)
        until(lambda: os.readlink(f"/proc/{keeper.pid}/ns/net") != os.readlink("/proc/self/ns/net"))
        call("ip", "link", "add", f"host{n}", "type", "veth", "peer", "name", "eth0", "netns",
             keeper.pid)
        call("ip", "link", "set", f"host{n}", "master", "lan", "up")
        inside = self.inside(n)
        call(*inside, "ip", "link", "set", "lo", "up")
        call(*inside, "ip", "address", "add", f"{self.addresses[n]}/24", "dev", "eth0")
        call(*inside, "ip", "link", "set", "eth0", "up")

    def _put_far(self, n):
        """Its link goes through a program that can hold packets back."""
        wire, manage = self.folder / "wire", self.folder / "manage"
        for name in ("near", "far"):
            call("ip", "tuntap", "add", name, "mode", "tap")
        call("ip", "link", "add", "away", "type", "bridge")
        call("ip", "link", "set", f"host{n}", "nomaster")
        for name, master in ((f"host{n}", "away"), ("near", "away"), ("far", "lan")):
            call("ip", "link", "set", name, "master", master, "up")
        call("ip", "link", "set", "away", "up")
        with open(self.folder / "log", "ab") as log:
            quiet = {"stdout": log, "stderr": log}
            self.keepers.append(subprocess.Popen(
                ["vde_switch", "--hub", "--tap", "near", "--sock", wire], stdin=subprocess.PIPE,
                **quiet))
            until((wire / "ctl").exists)
            self.keepers.append(subprocess.Popen(
                ["wirefilter", "-M", manage, "-v", f"{wire}:tap://far", "-d", "1"],
                stdin=subprocess.PIPE, **quiet))
        until(manage.exists)
        self.delayer = manage

    def inside(self, n):
        """Words that lead a command to a host."""
        return ["nsenter", f"--net=/proc/{self.keepers[n].pid}/ns/net", "--"]

    def _filter(self, n, rules):
        call(*self.inside(n), "nft", "-f", "-", text=TABLE % rules)

    def drop(self, deaf):
        """deaf: pairs (who, whom): nothing of whom reaches who."""
        for n in range(COUNT):
            names = [self.addresses[whom] for who, whom in deaf if who == n]
            self._filter(n, f"ip saddr {{ {', '.join(names)} }} drop" if names else "")

    def part(self, hosts, ports):
        """These hosts and all others do not reach one another at these ports, (first, last)."""
        name = f"{ports[0]}-{ports[1]}"
        rules = [f"ip saddr {NET}.0/29 tcp {way} {name} drop" for way in ("dport", "sport")]
        for n in range(COUNT):
            self._filter(n, "\n".join(rules) if n in hosts else "")

    def lose(self, percent):
        """Among the hosts; what this script says to them arrives."""
        for n in range(COUNT):
            self._filter(n, f"ip saddr {NET}.0/29 numgen random mod 100 < {percent} drop")

    def delay(self, milliseconds):
        """Both ways on the last host's link. False: the tools for it are not there."""
        if self.delayer is None:
            return False
        with socket.socket(socket.AF_UNIX) as s:
            s.settimeout(READY_S)
            s.connect(str(self.delayer))
            s.recv(4096)
            s.send(f"delay {milliseconds}+{milliseconds // 4}\n".encode())
            return re.search(rb"1000 Success", s.recv(4096)) is not None

    def heal(self):
        self.drop([])
        self.delay(1)

    def __enter__(self):
        return self

    def __exit__(self, kind, value, trace):
        for keeper in reversed(self.keepers):
            keeper.kill()
            keeper.wait()
        shutil.rmtree(self.folder, ignore_errors=True)
