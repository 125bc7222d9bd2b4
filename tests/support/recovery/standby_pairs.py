"""A bank and a platform on two machines each, with the settings of docs/ops/production.md."""
import json
import os
import re
import subprocess
from http.client import HTTPConnection
from pathlib import Path
from types import SimpleNamespace

from support.consortium import PROGRAM, free_ports, run
from support.court.court_client import COURT, SigningKey
from support.destruction import Office, order
from support.evidence_client import Api, contract, wait_published
from support.object_stores import set_rows
from support.waiting import until

EARLIER = {"GUZHENG_TEST_CLOCK_OFFSET_S": str(-2 * 24 * 3600)}


def must_run_guzheng(*arguments):
    done = run(*arguments)
    assert done.returncode == 0, done
    return done.stdout


class PairMachine:
    def __init__(self, role, folder, port):
        self.role, self.folder, self.process, self.program = role, folder, None, PROGRAM
        self.config, self.socket = folder / "config.yaml", folder / f"{role}.sock"
        self.log_path, self.log_start = folder.parent.with_suffix(".log"), 0
        self.api_port, self.pages_port = port, port + 1
        ports = {"listen_port": 0, "api_port": port} if role == "bank" else {"listen_port": port}
        self.metrics_port = free_ports(1)
        set_rows(self.config, pages_port=self.pages_port, metrics_port=self.metrics_port, **ports)

    def read_pair_status(self):
        return json.loads(run("pair", "--config", self.config, "--json").stdout)

    def pair_metrics(self, connection=None):
        """Returns this machine's `guzheng_pair_*` metrics, keyed by their names without that
        prefix."""
        connection = connection or HTTPConnection("127.0.0.1", self.metrics_port, timeout=30)
        connection.request("GET", "/metrics")
        return {name: int(value) for name, value in re.findall(
            r"^guzheng_pair_(\w+)\S* (\d+)$", connection.getresponse().read().decode(), re.M)}

    def start(self, environment=None, **settings):
        set_rows(self.config, **settings)
        with open(self.log_path, "ab") as log:
            self.log_start = log.tell()
            self.process = subprocess.Popen(
                [self.program, self.role, "--config", self.config],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                env=os.environ | (environment or {}))
        return self.wait_for_log_text("standing by")

    def log(self):
        """Returns the log since the last start."""
        return self.log_path.read_bytes()[self.log_start:].decode(errors="replace")

    def wait_for_log_text(self, text):
        until(lambda: text in self.log() or self.process.poll() is not None)
        assert text in self.log(), self.log()
        return self

    def wait_until_active(self):
        return self.wait_for_log_text("running origin=")

    def is_active(self):
        return self.process.poll() is None and "running origin=" in self.log()

    def wait_exit(self):
        return until(self.process.poll, lambda status: status is not None)

    def stop(self):
        self.process.terminate()
        return self.wait_exit()

    def kill(self):
        if self.process:
            self.process.kill()
            self.process.wait()


class ActiveStandbyPair:
    """An active and a standby machine. Create the pair before the cluster starts, configure
    `first`, and then call add_standby."""

    def __init__(self, role, cluster, settings):
        self.role, self.root = role, cluster.folder
        self.shared = self.root / "shared" / role
        self.identity = self.root / "identity-keys" / role
        members = [running.member for running in cluster.all]
        self.node = members.pop(0 if role == "bank" else 1)
        folder, port = self.root / f"{role}-a" / role, free_ports(3)
        folder.parent.mkdir()
        options = ["--folder", folder]
        if role == "court":
            self.filer_key = SigningKey(self.root / "filer.pem", "ccb.sd")
            options = ["--folder", folder.parent, "--filer", self.filer_key.vkey, "--platform",
                       f"http://127.0.0.1:{port}", "--court", f"{COURT}=云汀市青棠区人民法院"]
        (self.shared / "node/sent").mkdir(parents=True)
        self.identity.mkdir(parents=True)
        must_run_guzheng(f"init-{role}", "--node", self.node.folder, "--clock-check", "peers",
                         *options, "--keys", self.shared, "--identity-keys", self.identity)
        self.first = PairMachine(role, folder, port)
        self.machines = [self.first]
        rows = {"shared_folder": self.shared, "submitted": self.shared / "node/sent/submitted",
                "database": self.shared / f"{role}.sqlite"}
        set_rows(self.node.folder / "node.yaml", submitted=rows["submitted"])
        set_rows(self.first.config, **rows, **settings,
                 node_url=json.dumps([member.url for member in (self.node, *members)]))

    def add_standby(self, port):
        """Gives an empty machine only the files that `guzheng pair --files` lists."""
        folder = self.root / f"{self.role}-b" / self.role
        for line in must_run_guzheng("pair", "--config", self.first.config, "--files").splitlines():
            if (source := Path(line)).is_relative_to(self.first.folder):
                copy = folder / source.relative_to(self.first.folder)
                copy.parent.mkdir(parents=True, exist_ok=True)
                subprocess.run(["cp", "-aT", source, copy], check=True)
        self.machines.append(PairMachine(self.role, folder, port))

    def __enter__(self):
        return self

    def __exit__(self, kind, value, trace):
        for machine in self.machines:
            machine.kill()

    def wait_for_active_machine(self):
        return until(lambda: [m for m in self.machines if m.is_active()], lambda m: len(m) == 1)[0]

    def status(self):
        return run("pair", "--config", self.first.config)

    def wait_ready(self):
        until(self.status, lambda done: done.returncode == 0)


def push_record(machine, item):
    """Pushes a record, retrying until the bank trusts its clock. Returns (status, body)."""
    return until(lambda: Api(machine).post(item), lambda answer: answer[0] != 503)[::2]


def restart_cluster(cluster, environment=None):
    for member in cluster.all:
        member.kill()
    for member in cluster.all:
        member.start(environment)


class LoanPastRetention:
    """A loan whose contract is past its retention period, so that its keys may be destroyed. Create
    this object before calling ActiveStandbyPair.add_standby."""

    def __init__(self, bank):
        self.bank, self.record = bank, None
        self.destruction_operators(bank.first).operators()
        set_rows(bank.first.folder / "kinds/loan.contract.yaml", retention_days=1)

    def destruction_operators(self, machine):
        """Returns the helper that orders the destruction of keys on this machine."""
        return Office(SimpleNamespace(chain=machine.folder.parent, folder=self.bank.root,
                                      socket=machine.socket), None)

    def record_two_days_ago(self, cluster):
        """Records the loan with the clocks set two days back. Call this method before recording
        anything else, because the chain must still be empty."""
        restart_cluster(cluster, EARLIER)
        machine = self.bank.first.start(EARLIER).wait_until_active()
        self.record = push_record(machine, contract("doomed"))[1]["id"]
        wait_published(Api(machine), self.record)
        machine.stop()
        restart_cluster(cluster)

    def destroy_keys_on(self, machine):
        done = order(self.destruction_operators(machine), self.record)
        assert done and done.returncode == 0, done

    def is_destroyed_on(self, machine):
        done = run("certificate", "--socket", machine.socket, "--all", self.record)
        return done.returncode != 0 and "销毁" in done.stdout + done.stderr
