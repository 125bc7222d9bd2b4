"""A bank and three courts as processes in a folder of their own, for the end-to-end scripts."""
import fcntl
import json
import os
import random
import re
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from support.databases import check_engine, open_databases
from support.local_socket import read_status
from support.waiting import CLOCK, settle, until

from sdf_device import make_devices

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = os.environ.get("GUZHENG", str(ROOT / "build/guzheng"))
COURTS = ["court-high", "court-intermediate", "court-basic"]
SKIPPED = 77
START_S = 30
ANSWER_S = 3600 if os.environ.get("GUZHENG_SOAK") else 240
# The alarms that a busy machine raises.
OF_SLOWNESS = ("page_slow", "publish_slow", "cosign_late", "court_away", "quorum_lost",
               "process_gone")

os.environ.setdefault("GUZHENG_DISK_ENOUGH_MIB", "512")  # how full this machine is raises no alarm
os.environ.setdefault("GUZHENG_NO_LOAD_ALARMS", "1")  # nor does its load


def next_ports(count):
    """Tests run side by side, and none listens at once: each takes the next ones."""
    first, last = 20000, 32000  # below the ephemeral range
    with open(Path(tempfile.gettempdir()) / f"guzheng-test-ports-{os.getuid()}", "a+") as taken:
        fcntl.flock(taken, fcntl.LOCK_EX)
        taken.seek(0)
        port = int(taken.read() or random.randrange(first, last))
        if port + count > last:
            port = first
        taken.truncate(0)
        taken.write(str(port + count))
    return port


def free_ports(count):
    """First of count neighbouring ports that nobody listens on."""
    while True:
        first = next_ports(count)
        try:
            for port in range(first, first + count):
                with socket.socket() as s:
                    s.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
                    s.bind(("127.0.0.1", port))
            return first
        except OSError:
            continue


def run(*arguments, timeout=ANSWER_S):
    return subprocess.run([PROGRAM, *map(str, arguments)], capture_output=True, text=True,
                          timeout=timeout, stdin=subprocess.DEVNULL)


def verify(policy, *arguments):
    """(exit status, report)"""
    answer = run("verify", "--json", "--policy", policy, *arguments)
    try:
        return answer.returncode, json.JSONDecoder().raw_decode(answer.stdout)[0]
    except ValueError:
        return answer.returncode, {"error": answer.stderr}


def is_cosigned(status):
    return (status and status["records"]["published"] == status["records"]["total"]
            and all(court["size"] == status["log"]["size"] or court["state"] == "silent"
                    for court in status["log"]["witnesses"]))


def remove(folder):
    """The browser of a robot that was killed writes there a moment longer."""
    for _ in range(100):
        try:
            return shutil.rmtree(folder)
        except OSError:
            time.sleep(0.1)
    shutil.rmtree(folder)


class Consortium:
    postgres, databases, kept, customer_port = None, {}, None, 0
    settles = bool(CLOCK)  # On the real clock, settle() takes seconds, and would spoil a benchmark.

    def __init__(self, suite="gm", simulator=None, kept=None):
        """With the simulator's library, each member has its keys in one of `devices`. The folder
        `kept` stays at the end. Members that it already holds go on, with their former ports."""
        self.kept = kept
        self.folder = kept or Path(tempfile.mkdtemp(prefix="guzheng-e2e-"))
        self.folder.mkdir(exist_ok=True)
        self.chain = self.folder / "demo"
        self.socket = self.chain / "bank/bank.sock"
        self.policy = self.chain / "policy"
        self.children = {}
        if self.chain.exists():
            self.postgres, self.databases = open_databases(self.chain)
            return
        self.base_port = free_ports(7)
        self.api_port = self.base_port + 4
        self.devices = make_devices(simulator, self.folder / "devices") if simulator else {}
        made = run("init-demo", "--suite", suite, "--folder", self.chain,
                   "--base-port", self.base_port,
                   *(["--devices", self.folder / "devices"] if simulator else []))
        if made.returncode != 0:
            sys.exit(f"init-demo: {made.stderr}")
        self.postgres, self.databases = open_databases(self.chain)

    def __enter__(self):
        return self

    def __exit__(self, kind, value, trace):
        for name, child in list(self.children.items()):
            if kind is not None and child.poll() is not None:
                print(f"{name} had ended with {child.returncode}", file=sys.stderr)
            self.kill(name)
        if kind is None:
            check_engine(self)
        if self.postgres:
            self.postgres.stop()
        if self.kept:
            return
        if kind is None and not os.environ.get("KEEP"):
            remove(self.folder)
        else:
            print(f"kept for a look: {self.folder}", file=sys.stderr)

    def start(self, name, environment=None):
        role = "bank" if name == "bank" else "witness"
        if name == "bank":
            self.open_customer_pages()
        self.start_program(name, role, self.chain / name / "config.yaml", environment)

    def open_customer_pages(self):
        """A bank with pages for staff gets them for customers too, unless the test has chosen. The
        staff's port redirects there."""
        config, remark = self.chain / "bank/config.yaml", "  # from Consortium\n"
        before = config.read_text("utf-8")
        text = re.sub(f"(?m)^.*{remark}", "", before)
        if re.search(r"(?m)^pages_port: [1-9]", text) and "\ncustomer_" not in text:
            self.customer_port = self.customer_port or free_ports(1)
            text = (f"customer_port: {self.customer_port}{remark}"
                    f"customer_url: http://127.0.0.1:{self.customer_port}{remark}{text}")
        if text != before:
            config.write_text(text, "utf-8")

    def start_program(self, name, role, config, environment=None):
        with open(self.folder / f"{name}.log", "ab") as log:
            self.children[name] = subprocess.Popen(
                [PROGRAM, role, "--config", str(config)],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                env={**os.environ, "GUZHENG_TEST_PAUSES": str(self.folder / "pauses"),
                     **(environment or {})})

    def start_all(self):
        for name in COURTS + ["bank"]:
            if name not in self.children:
                self.start(name)
        self.wait_ready()

    def wait_ready(self):
        until(lambda: self.status() or self.children["bank"].poll() is not None)
        if self.children["bank"].poll() is not None:
            sys.exit("the bank does not start: " + self.log("bank"))

    def hand_over(self):
        """The fixtures call this where one party's act gives another party work. A script that
        looks at the steps in between, or interrupts them, clears `settles`."""
        if self.settles:
            settle()

    def pause_job(self, job):
        """Keeps "import" or "screening" from working until resume_job. It needs with_faults."""
        (self.folder / "pauses").mkdir(exist_ok=True)
        (self.folder / "pauses" / job).touch()

    def resume_job(self, job):
        (self.folder / "pauses" / job).unlink()

    def kill(self, name):
        """kill -9"""
        child = self.children.pop(name)
        child.send_signal(signal.SIGKILL)
        child.wait()

    def stop(self, name):
        child = self.children.pop(name)
        child.terminate()
        return child.wait(timeout=120)  # OCR finishes its page at a low priority

    def stop_all(self):
        return [self.stop(name) for name in list(self.children)]

    def log(self, name):
        return (self.folder / f"{name}.log").read_text(errors="replace")[-2000:]

    def complaints(self, name):
        """The errors in its log, and the alarms but for those that a probe tells of slowness,
        or of a test's date beyond the table of holidays."""
        return [line for line in (self.folder / f"{name}.log").read_text().splitlines()
                if " alarm " in line or " error " in line
                if not line.endswith("code=reference_data")
                if " alarm alarms " not in line or line.rpartition("code=")[2] not in OF_SLOWNESS]

    def status(self):
        return read_status(self.socket)

    def alarm_codes(self):
        """The bank's alarms whose cause persists."""
        return [alarm["code"] for alarm in self.status()["alarms"] if alarm["cause"] != "none"]

    def has_alarm(self, code):
        return until(self.alarm_codes, lambda codes: code in codes)

    def has_no_alarm(self, code):
        until(self.alarm_codes, lambda codes: code not in codes)
        return True

    def batch(self, part=1, loans=10, spoil=0, now=None):
        """A folder with a part of the day's batch; (folder, spoilt rows)."""
        folder = self.folder / f"batch-{part}"
        out = subprocess.run(
            [ROOT / "tools/demo/make-batch.py", "--now", str(now or int(time.time())), "--part",
             str(part), "--seed", str(part), "--loans", str(loans), "--spoil", str(spoil), folder],
            check=True, capture_output=True, text=True)
        return folder, out.stdout.splitlines()

    def submit(self, folder, wait=True):
        """The bank's answer, None where there was none (it died)."""
        options = ["--wait"] if wait else []
        answer = run("submit", "--socket", self.socket, "--json", *options, folder)
        if answer.returncode not in (0, 1):
            return None
        return json.JSONDecoder().raw_decode(answer.stdout)[0]

    def certificates(self):
        folder = self.folder / "certificates"
        answer = run("certificate", "--socket", self.socket, "--all", "--every", "-o", folder)
        if answer.returncode != 0:
            sys.exit("certificate --every: " + answer.stderr)
        return folder

    def verify(self, *arguments):
        return verify(self.policy, *arguments)


def count(answer, what):
    return sum(f.get(what, 0) for f in answer["files"])


def rows(folder):
    return sum(len(p.read_bytes().splitlines()) - 1 for p in Path(folder).glob("*.txt"))


class Checks:
    def __init__(self):
        self.failed = 0

    def __call__(self, what, truth, detail=""):
        print(("ok   " if truth else "FAIL ") + what + ("" if truth else f"  {detail}"), flush=True)
        self.failed += not truth
        return truth

    def finish(self):
        sys.exit(1 if self.failed else 0)
