"""A bank on the consortium chain, and the votes that change the chain's members."""
import hashlib
import json
import shutil
import subprocess
import sys
import tempfile
import time

from support.consortium import PROGRAM, ROOT, count, run
from support.local_socket import read_status
from support.waiting import until

CHINA_S = 8 * 3600  # China's offset from UTC


class Bank:
    """A bank process that runs beside its chain node. It has the demonstration's data, and the
    chain's keys and genesis."""

    def __init__(self, cluster, source=None):
        self.cluster = cluster
        self.member = cluster.all[0].member
        self.folder = cluster.chain / "bank-process"
        self.socket = self.folder / "bank.sock"
        self.process = None
        with tempfile.TemporaryDirectory() as scratch:
            made = run("init-demo", "--suite", cluster.suite, "--folder", scratch + "/demo",
                       "--base-port", 20000)
            if made.returncode != 0:
                sys.exit(made.stderr)
            shutil.copytree(source or scratch + "/demo/bank", self.folder,
                            ignore=shutil.ignore_patterns("*.sock", "log"))
            shutil.copy(scratch + "/demo/policy", cluster.folder / "other-policy")
        for purpose in ("submission", "receipt"):
            shutil.copy(self.member.folder / f"{purpose}.pem", self.folder)
        (self.folder / "log.pem").unlink(missing_ok=True)
        lines = [line for line in (self.folder / "config.yaml").read_text().splitlines()
                 if not line.startswith(("log_key:", "listen_port:", "api_port:", "submitted:",
                                         "node_url:"))]
        lines += [f"submitted: {self.member.folder}/submitted", "listen_port: 0",
                  f"node_url: {self.member.url}"]
        (self.folder / "config.yaml").write_text("\n".join(lines) + "\n")

    def start(self):
        with open(self.cluster.folder / "bank-process.log", "ab") as log:
            self.process = subprocess.Popen(
                [PROGRAM, "bank", "--config", str(self.folder / "config.yaml")],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        until(lambda: self.status() or self.process.poll() is not None)
        if self.process.poll() is not None:
            sys.exit("the bank does not start: " + self.cluster.logs())

    def stop(self):
        self.process.terminate()
        return self.process.wait(timeout=30)

    def status(self):
        return read_status(self.socket)

    def batch(self, part, loans=5):
        folder = self.cluster.folder / f"batch-{part}"
        subprocess.run([ROOT / "tools/demo/make-batch.py", "--now", str(int(time.time())), "--part",
                        str(part), "--seed", str(part), "--loans", str(loans), folder],
                       check=True, capture_output=True)
        return folder

    def submit(self, folder, wait=True):
        answer = run("submit", "--socket", self.socket, "--json", *(["--wait"] if wait else []),
                     folder)
        if answer.returncode not in (0, 1):
            return {"files": [], "error": answer.stderr}
        return json.JSONDecoder().raw_decode(answer.stdout)[0]

    def until(self, condition):
        """Waits until the bank's status satisfies `condition`, and returns that status."""
        return until(self.status, lambda status: status and condition(status))


def is_published(status):
    records = status["records"]
    return records["total"] > 0 and records["published"] == records["total"]


def carried(check, cluster, *words):
    """Passes a governance proposal on the chain: the first court proposes it, and the other courts
    vote through the first court's node."""
    done = run("gov", "propose", *words, "--json", "--member", cluster.all[1].member.folder)
    check(f"proposed: {words[0]}", done.returncode == 0, done.stdout + done.stderr)
    proposal = json.loads(done.stdout)["proposal"]
    for number in (2, 3):
        done = run("gov", "vote", proposal, "yes", "--member", cluster.all[number].member.folder,
                   "--url", cluster.all[1].member.url)
        check("and voted for", done.returncode == 0, done.stdout + done.stderr)


def record_policy_version(check, bank, version, reason, policy_file):
    """Records a new trust policy as evidence, which must happen before it takes effect."""
    folder = bank.cluster.folder / f"batch-policy-{version}"
    folder.mkdir()
    now = time.gmtime(time.time() + CHINA_S - 60)
    digest = hashlib.new("sm3", policy_file.read_bytes()).hexdigest()
    size = bank.cluster.all[0].status()["size"]
    day, at = time.strftime("%Y%m%d", now), time.strftime("%Y-%m-%d %H:%M:%S", now)
    (folder / f"policy_{day}_{version}.txt").write_text(
        "事件编号|策略版本|策略文件的 SM3|起用时的日志条目数|上一版停用原因|制定时间\n"
        f"CL{version}|{version}|{digest}|{size}|{reason}|{at}\n", "gb18030")
    answer = bank.submit(folder)
    check("the next policy is logged", count(answer, "accepted") == 1, answer)


def close_policy(check, bank, version, *without):
    """Replaces the trust policy with a new version. `without` has the options of init-chain that
    leave members out."""
    cluster = bank.cluster
    text = cluster.folder / f"policy-{version}"
    made = run("init-chain", "--policy", *without, cluster.chain / "shared/members.json")
    check("a policy of the members", made.returncode == 0 and "quorum members" in made.stdout,
          made.stdout + made.stderr)
    text.write_text(made.stdout)
    record_policy_version(check, bank, version, "更换", text)
    carried(check, cluster, "close-policy", "rotated", "--new", text)
