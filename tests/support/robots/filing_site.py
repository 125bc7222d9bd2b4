"""A court's filing website, and the robots that file suits on it."""
import json
import os
import random
import signal
import sqlite3
import subprocess
import sys
import urllib.request
from contextlib import closing
from datetime import timedelta

from support.bank.case_commands import PASSWORDS, run_with_stdin
from support.consortium import PROGRAM, ROOT, free_ports

SOAK = bool(os.environ.get("GUZHENG_SOAK"))
SEED = int(os.environ.get("GUZHENG_SEED", "20261227"))
SUITS = int(os.environ.get("SUITS", "50" if SOAK else "3"))
LAYOUT = os.environ.get("LAYOUT", "2")
# The shortest and longest pause between two kills of a robot. A filing takes about a minute.
PAUSE_S = (40, 120)
SITE, LOANS_A_SUIT, DAYS = "法院立案网站", 12, timedelta(days=660)
LOGINS = ["91370000YT001", "91370000YT002"]
# The faults that the filing website simulates. Submissions are accepted without a response, half
# done, or lost. The other faults affect other pages.
FAULTS = [{"do": "supplement", "system": "filing", "at": "clerk", "skip": 1, "times": 1,
           "say": "1. 当事人身份证明不清晰"},
          {"do": "drop_answer", "system": "filing", "at": "/submit/", "skip": 0, "times": 1},
          {"do": "half", "system": "filing", "at": "/submit/", "seconds": 8, "skip": 1, "times": 1},
          {"do": "drop", "system": "filing", "at": "/submit/", "skip": 3, "times": 1},
          {"do": "logout", "system": "filing", "at": "/apply/", "skip": 9, "times": 1},
          {"do": "error", "system": "filing", "at": "/apply/", "skip": 17, "times": 1},
          {"do": "slow", "system": "filing", "at": "/my", "seconds": 6, "skip": 4, "times": 2}]


class CourtFilingSite:
    """The sandbox's filing website, with access to its true state."""

    def __init__(self, folder, data):
        self.port, self.state = free_ports(1), folder / "site"
        behaviour = folder / "behaviour.json"
        behaviour.write_text(json.dumps({
            "settings": {"clerk_s": 2, "supplement_every": 0, "filing_hours": "00:00-23:59",
                         "notice_seconds": 2, "scan_s": 0.5, "court_step_s": 1},
            "faults": FAULTS}), encoding="utf-8")
        with open(folder / "site.log", "wb") as log:
            self.process = subprocess.Popen(
                [sys.executable, ROOT / "sandbox/run.py", "--port", str(self.port), "--layout",
                 LAYOUT, "--data", data, "--state", self.state, "--behaviour", behaviour],
                env={**os.environ, "SANDBOX_CAPTCHA": "1"}, stdout=subprocess.DEVNULL, stderr=log)

    def internal_state(self):
        """Returns the simulated website's internal state, against which tests check the robots'
        work."""
        with urllib.request.urlopen(f"http://127.0.0.1:{self.port}/_truth") as answer:
            return json.load(answer)

    def submitted_document_texts(self):
        """Returns {receipt number: the text of the submitted documents}."""
        with closing(sqlite3.connect(self.state / "state.db")) as db:
            filings = [json.loads(row[0]) for row in db.execute(
                "select value from records where kind = 'filing'")]
        return {f["receipt"]: "".join(subprocess.run(
            ["pdftotext", self.state / f"uploads/{file['id']}.pdf", "-"], capture_output=True,
            check=True, encoding="utf-8").stdout for file in f["files"]) for f in filings}

    def latest_captcha(self):
        return (self.state / "captcha.txt").read_text(encoding="utf-8").strip()


class RobotProcesses:
    """Two robots. Each runs with its browsers in a separate process group."""

    def __init__(self, folder, socket):
        self.folder, self.running = folder, {}
        for name in ("r1", "r2"):
            (folder / f"{name}.yaml").write_text(
                f"name: {name}\nsocket: {socket}\nfolder: {folder}/{name}\nbrowsers: 1\n",
                encoding="utf-8")

    def start(self, name):
        with open(self.folder / f"{name}.log", "ab") as log:
            self.running[name] = subprocess.Popen(
                [PROGRAM, "robot", "--config", self.folder / f"{name}.yaml"], stdout=log,
                stderr=log, stdin=subprocess.DEVNULL, start_new_session=True)

    def kill(self, name):
        child = self.running.pop(name)
        os.killpg(child.pid, signal.SIGKILL)
        child.wait()

    def restart_robots_at_random(self, stop_event):
        rng, kills = random.Random(SEED), 0
        while not stop_event.wait(rng.uniform(*PAUSE_S)):
            name = rng.choice(sorted(self.running))
            self.kill(name)
            self.start(name)
            kills += 1
        print(f"     robots killed: {kills}", flush=True)


def run_robot_command(desk, *arguments, user="yu"):
    return run_with_stdin(PASSWORDS[user], "robot", *arguments, "--user", user, "--socket",
                          desk.chain.socket)


def list_robot_tasks(desk):
    return json.loads(run_robot_command(desk, "tasks", "--json").stdout)["tasks"]


def answer_captchas(desk, site, stop_event):
    """Answers the robots' captcha questions with the site's latest captcha until `stop_event` is
    set. If that captcha was another robot's, the robot asks again."""
    answered = set()
    while not stop_event.wait(0.7):
        result = run_robot_command(desk, "tasks", "--json")
        questions = json.loads(result.stdout)["questions"] if result.returncode == 0 else []
        for number in {q["question"] for q in questions} - answered:
            answered.add(number)
            run_robot_command(desk, "reply", str(number), site.latest_captcha())


def register_site_accounts(desk, site):
    account = desk.chain.folder / "site.account"
    for name in LOGINS:
        account.write_text(f"地址: http://127.0.0.1:{site.port}/wsla/\n用户: {name}\n"
                           "密码: Lian@2026\n", encoding="utf-8")
        account.chmod(0o600)
        subprocess.run([PROGRAM, "robot", "account", SITE, name, "--by", "test", "--account",
                        account, "--socket", desk.chain.socket], check=True)


def set_site_permission(desk, *arguments):
    subprocess.run([PROGRAM, "robot", "permission", SITE, "--by", "test", "--socket",
                    desk.chain.socket, *arguments], check=True)


def filings_by_reference(desk):
    _, answer = desk.ask("yu", "status")
    return {f["reference"]: f for suit in answer["suits"] for f in suit["filings"]}


def draft_and_approve_suits(desk):
    """Drafts all suits, approves the first SUITS of them, and returns their references."""
    _, answer = desk.ask("yu", "draft", "--all")  # some loans are not due yet
    references = sorted(d["reference"] for d in answer["drafts"] if d["outcome"] == "drafted")
    for reference in references[:SUITS]:
        status, approval = desk.ask("feng", "approve", reference, "--confirm")
        assert status == 0, approval
    return references[:SUITS]


def start_robot(desk, folder):
    config = desk.chain.folder / "robot.yaml"
    config.write_text(
        f"name: r1\nsocket: {desk.chain.socket}\nfolder: {folder}\nbrowsers: 1\n", "utf-8"
    )
    desk.chain.start_program("robot", "robot", config)
