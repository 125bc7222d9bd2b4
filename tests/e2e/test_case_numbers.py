#!/usr/bin/python3
"""From approved suits to case numbers while bank, the courts' platform and their case system are
killed at random, and the case system loses answers: nothing lost, nothing double, both sides equal.
`make soak` files some fifty suits, else those of the demonstration. One is kept back, and followed
through its whole course afterwards."""
import json
import os
import random
import subprocess
import sys
import threading
import time
import urllib.request

from consortium import ROOT, Checks, Consortium, free_ports
from followed_suit import check_course
from served_people import check_service, check_silence, two_people
from test_suits import Desk, typed
from walked_doors import Doors, check_doors

SOAK = bool(os.environ.get("GUZHENG_SOAK"))
SEED = int(os.environ.get("GUZHENG_SEED", "20261221"))
KILLS, LOANS, SETTLED_S = (40, 2400, 900) if SOAK else (6, 0, 90)
PASSWORD = "a clerk's long password"


class Courts:
    """The platform and the case system behind it."""

    def __init__(self, chain, loans=LOANS):
        self.chain, self.place = chain, chain.chain / "court-high"
        self.case_port = chain.base_port + 6
        self.pages_port = free_ports(1)
        self.loans = chain.folder / "portfolio"
        subprocess.run([ROOT / "tools/demo/make_portfolio.py", "--loans", str(loans or 2),
                        "--now", str(int(time.time())), "--originals", "first", self.loans],
                       check=True, capture_output=True)
        (self.loans / "behaviour.json").write_text(json.dumps({
            "settings": {"court_step_s": 0},
            "faults": [{"do": "drop_answer", "system": "cases", "at": "POST", "skip": 1,
                        "times": 3}]}), encoding="utf-8")
        (self.place / "case.key").write_text("ajgl-exchange-2026\n", encoding="ascii")
        os.chmod(self.place / "case.key", 0o600)
        with open(self.place / "platform.yaml", "a", encoding="utf-8") as config:
            config.write(f"case_system_url: http://127.0.0.1:{self.case_port}\n"
                         f"case_system: {ROOT}/data/court/case-system-2020.json\n"
                         "case_system_key: case.key\n")
        with open(chain.chain / "bank/config.yaml", "a", encoding="utf-8") as config:
            config.write(f"court_url: http://127.0.0.1:{chain.base_port + 5}\n"
                         "court_base: https://court.example\ncourt_key: http.pem\n"
                         f"court_http_keys: ['{self.key('http')}']\n"
                         f"court_receipt_keys: ['{self.key('receipt')}']\ncourt_read_every: 1s\n"
                         f"pages_port: {self.pages_port}\n")

    def key(self, purpose):
        return (self.place / f"{purpose}.vkey").read_text(encoding="utf-8").strip()

    def start(self, name):
        if name == "court":
            self.chain.start_program("court", "court", self.place / "platform.yaml")
            return
        with open(self.chain.folder / "cases.log", "ab") as log:
            self.chain.children["cases"] = subprocess.Popen(
                [sys.executable, ROOT / "sandbox/run.py", "--port", str(self.case_port), "--data",
                 self.loans, "--layout", "2", "--behaviour", self.loans / "behaviour.json"],
                stdout=log, stderr=log)

    def clerk(self, court, *arguments):
        """(exit status, what was said) of that court's clerk, who is made when first needed."""
        name = f"clerk-{court[1:]}"
        typed(PASSWORD, "court", "account", "add", "--config", self.place / "platform.yaml",
              "--name", name, "--person", name, "--branch", court, "--role", "clerk",
              "--by", "test")
        done = typed(PASSWORD, "court", *arguments, "--user", name, "--socket",
                     self.place / "court.sock")
        return done.returncode, done.stdout

    def cases(self):
        with urllib.request.urlopen(f"http://127.0.0.1:{self.case_port}/_truth") as answer:
            return [case for case in json.load(answer)["cases"] if case["ref"]]


def kill_at_random(chain, courts, over):
    rng = random.Random(SEED)
    for _ in range(KILLS):
        time.sleep(rng.uniform(0.1, 1.5))
        name = rng.choice(["bank", "court", "cases"])
        chain.kill(name)
        if name == "bank":
            chain.start(name)
            chain.wait_ready()
        else:
            courts.start(name)
    over.set()


def approved(desk):
    _, answer = desk.ask("yu", "draft", "--all")
    drafts = [d["reference"] for d in answer["drafts"] if d["outcome"] == "drafted"]
    return [r for r in drafts if desk.ask("feng", "approve", r, "--confirm")[0] == 0]


def filings(desk):
    """What the court has said last of each, by reference; nothing while the bank is dead."""
    status, answer = desk.ask("yu", "status")
    return {f["reference"]: f["status"] for suit in answer["suits"] for f in suit["filings"]
            if f["status"]} if status == 0 else {}


def file_all(desk, courts, references):
    """Who gets no answer asks again. The statuses at the end."""
    asked, accepted, end, told = set(), set(), time.monotonic() + SETTLED_S, {}
    while time.monotonic() < end:
        asked |= {r for r in references if r not in asked and desk.ask("yu", "file", r)[0] == 0}
        told = filings(desk)
        for reference, status in told.items():
            if reference not in accepted and courts.clerk(status["court"], "accept",
                                                          reference)[0] == 0:
                accepted.add(reference)
        if len(told) == len(references) and all("case_number" in s for s in told.values()):
            break
        time.sleep(0.2)
    return told


def main():
    check = Checks()
    print(f"seed {SEED}")
    with Consortium() as chain:
        doors = Doors(chain)
        courts, desk, over = Courts(chain), Desk(chain), threading.Event()
        courts.start("cases")
        courts.start("court")
        desk.set_up()
        if LOANS:
            chain.submit(courts.loans)
        references = approved(desk)
        check("suits to file", len(references) >= (50 if SOAK else 4), len(references))
        followed = next(r for r in references if r != two_people(desk)[0])
        references.remove(followed)
        threading.Thread(target=kill_at_random, args=(chain, courts, over)).start()
        begin = time.monotonic()
        told = file_all(desk, courts, references)
        check("each has a case number", sorted(told) == sorted(references) and all(
            "case_number" in status for status in told.values()), told)
        print(f"{len(told)} suits, {KILLS} kills, {time.monotonic() - begin:.0f} s")
        check("the killing is over", over.wait(SETTLED_S))
        chain.wait_ready()
        numbers = {r: s["case_number"] for r, s in filings(desk).items()}
        cases = courts.cases()
        check("the case system has each once", len(cases) == len(references) and
              {case["number"] for case in cases} == set(numbers.values()), (cases, numbers))
        at_court = {r: json.loads(courts.clerk(s["court"], "show", r)[1])["status"]
                    for r, s in told.items()}
        check("both sides are equal", at_court == filings(desk), (at_court, filings(desk)))
        check_course(desk, courts, followed, check)
        phone, served = check_service(desk, courts, check)
        check_doors(doors, courts.pages_port, served, check)
        check_silence(chain, phone, check)
    check.finish()


if __name__ == "__main__":
    main()
