"""Three hosts with etcd, Patroni and PostgreSQL, set up from deploy/postgres as
docs/ops/postgres.md says. Each has its own network, processes, /etc and /var/lib, so the files are
used unchanged."""
import json
import shutil
import ssl
import subprocess
import sys
import tempfile
import urllib.request
from pathlib import Path

from support.consortium import ROOT, remove
from support.hosts import call
from support.waiting import until

from postgres import program

SETTLE_S = 240
# Does the work of Debian's two systemd units. Killing this shell kills all of the host's processes.
BOOT = """set -e
for place in etc var/lib run dev/shm; do mount --bind "$0/$place" "/$place"; done
cd /
(set -a; . /etc/default/etcd; exec setpriv --reuid=etcd --regid=etcd --clear-groups etcd) \
    >>"$0/etcd.log" 2>&1 &
setpriv --reuid=postgres --regid=postgres --clear-groups --reset-env \
    patroni /etc/patroni/config.yml >>"$0/patroni.log" 2>&1 &
wait
"""


class PatroniClient:
    """Queries the Patroni roles of a cluster's running hosts, which are numbered from 0."""

    def __init__(self, addresses, root_certificate, running):
        self.addresses, self.running = addresses, running
        self.tls = ssl.create_default_context(cafile=root_certificate)

    def query_patroni(self, host_index, path):
        """Queries host n's Patroni. Returns None if it responds with an error or not at all."""
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}),
                                             urllib.request.HTTPSHandler(context=self.tls))
        try:
            with opener.open(f"https://{self.addresses[host_index]}:8008/{path}",
                             timeout=3) as answer:
                return json.load(answer)
        except OSError:
            return None

    def roles(self):
        for host_index in self.running:
            followers = (self.query_patroni(host_index, "primary") or {}).get("replication", [])
            streaming = {f["sync_state"]: self.addresses.index(f["client_addr"])
                         for f in followers
                         if f["state"] == "streaming" and f["client_addr"] in self.addresses}
            if set(streaming) == {"sync",
                                  "async"} and self.query_patroni(streaming["sync"], "sync"):
                return host_index, streaming["sync"], streaming["async"]
        return None

    def wait_for_standbys(self):
        """Waits until both standbys stream. Returns (primary, synchronous standby, third host)."""
        return until(self.roles, seconds=SETTLE_S)


class PatroniCluster(PatroniClient):
    def __init__(self, hosts):
        self.hosts, addresses = hosts, hosts.addresses[:3]
        # The folder is in /tmp because TMPDIR may be /dev/shm, which each host hides with its own
        # mount.
        self.folder = Path(tempfile.mkdtemp(prefix="guzheng-standby-", dir="/tmp"))
        self.made = self.folder / "made"
        output = subprocess.check_output(
            [ROOT / "deploy/postgres/make-hosts.sh", self.made, *addresses], text=True)
        self.settings = output.replace("/var/lib/guzheng/database", str(self.made))
        super().__init__(addresses, self.made / "root.pem", {})
        for host_index in range(3):
            self.install(host_index)

    def root(self, host_index):
        return self.folder / f"db{host_index + 1}"

    def install(self, host_index):
        root = self.root(host_index)
        for place, owner in (("etc", "root"), ("var/lib/etcd", "etcd"), ("dev/shm", "postgres"),
                             ("var/lib/postgresql", "postgres"), ("run/postgresql", "postgres")):
            (root / place).mkdir(parents=True)
            shutil.chown(root / place, owner)
        for name in ("passwd", "group", "ld.so.cache"):
            shutil.copy(f"/etc/{name}", root / "etc")
        (root / "etc/nsswitch.conf").write_text("hosts: files\n")
        call("tar", "-xf", self.made / f"db{host_index + 1}.tar", "-C", root)
        config = root / "etc/patroni/config.yml"
        config.write_text(config.read_text().replace("@VERSION@", program("psql").parts[-3]))

    def __enter__(self):
        for host_index in range(3):
            self.boot_host(host_index)
        return self

    def __exit__(self, kind, value, trace):
        for host_index in list(self.running):
            self.kill(host_index)
        if kind is None:
            remove(self.folder)
        else:
            print(f"kept for a look: {self.folder}", file=sys.stderr)

    def boot_host(self, host_index):
        for left in (self.root(host_index) / "run/postgresql").iterdir():
            left.unlink()
        self.running[host_index] = subprocess.Popen(
            [*self.hosts.inside(host_index), "setpriv", "--pdeathsig=KILL", "unshare", "--pid",
             "--ipc", "--mount-proc", "--kill-child", "bash", "-c", BOOT, self.root(host_index)],
            stdin=subprocess.DEVNULL, env={"PATH": "/usr/sbin:/usr/bin"})

    def kill(self, host_index):
        host = self.running.pop(host_index)
        host.kill()
        host.wait()

    @staticmethod
    def set_network_link(host_index, state):
        call("ip", "link", "set", f"host{host_index}", state)

    def run(self, host_index, *command, text=""):
        """Runs a command as the user postgres on host n."""
        pid = self.running[host_index].pid
        return subprocess.check_output(
            ["nsenter", f"--target={pid}", "--mount", "--net",
             f"--pid=/proc/{pid}/ns/pid_for_children", "setpriv", "--reuid=postgres",
             "--regid=postgres", "--clear-groups", "--reset-env", *command],
            input=text, text=True, timeout=SETTLE_S).strip()

    def sql(self, host_index, text, database="postgres"):
        return self.run(host_index, program("psql"), "-XqAt",
                        "--set=ON_ERROR_STOP=1", database, text=text)
