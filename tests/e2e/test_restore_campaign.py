#!/usr/bin/env python3
"""Bank and courts' platform come back from copies of a day and of ten minutes, each alone and both
together, killed in the middle of filing and ruling. Afterwards both agree, what one side had is
there again, and no suit has two case numbers. One round; each side and age with GUZHENG_SOAK."""
import json
import os
import random
import shutil
import subprocess
import sys
import threading
import time

from support.bank.case_commands import CaseCommands, run_with_stdin
from support.clock import SCRIPT_CLOCK, WITH_FAKETIME
from support.consortium import COURTS, ROOT, Checks, Consortium, run
from support.court.court_client import PDF
from support.court.court_services import PASSWORD, CourtServices, filing_statuses
from support.waiting import until

SOAK = bool(os.environ.get("GUZHENG_SOAK"))
SEED = int(os.environ.get("GUZHENG_SEED", "20261222"))
DAY_S, MINUTES_S, SETTLED_S = 86400, 600, 120
ROUNDS = [(sides, age) for age in (DAY_S, MINUTES_S) for sides in (["bank"], ["court"],
                                                                   ["bank", "court"])]


def set_clock(back_s):
    """Of all that starts from now on."""
    os.environ.update({"LD_PRELOAD": WITH_FAKETIME, "FAKETIME": f"{-back_s:+d}",
                       "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0",
                       "ASAN_OPTIONS": "verify_asan_link_order=0"})


# libfaketime makes Python's sleep fail, so the case system has its clock set back this way.
SHIFTED = """import runpy, sys, time
real, back = time.time, int(sys.argv.pop(1))
time.time = lambda: real() - back
sys.argv.pop(0)
sys.path.insert(0, sys.argv[0].rpartition('/')[0])
runpy.run_path(sys.argv[0], run_name='__main__')"""


class CasesBack(CourtServices):
    """Whose case system goes by the clock of the others."""

    def start(self, name):
        if name != "cases":
            super().start(name)
            return
        environment = os.environ | SCRIPT_CLOCK
        with open(self.chain.folder / "cases.log", "ab") as log:
            self.chain.children["cases"] = subprocess.Popen(
                [sys.executable, "-c", SHIFTED, str(-int(os.environ["FAKETIME"])),
                 str(ROOT / "sandbox/run.py"), "--port", str(self.case_port), "--data",
                 str(self.loans), "--layout", "2", "--behaviour",
                 str(self.loans / "behaviour.json")], env=environment, stdout=log, stderr=log)


class RestoreSetup:
    """Bank, courts, platform and case system, with people who work at all of them."""

    def __init__(self, chain):
        self.chain, self.courts, self.desk = chain, CasesBack(chain, 0), CaseCommands(chain)
        self.folders = {"bank": chain.chain / "bank", "court": self.courts.place / "platform"}
        self.judges = set()

    def start(self):
        for name in COURTS:
            self.chain.start(name)
        for name in ("cases", "court"):
            self.courts.start(name)
        self.chain.start("bank")
        self.chain.wait_ready()

    def set_clock(self, back_s):
        self.chain.stop_all()
        set_clock(back_s)
        self.start()

    def copy(self, name):
        """As an administrator copies: all is stopped, and goes on."""
        self.chain.stop_all()
        for side, folder in self.folders.items():
            shutil.copytree(folder, self.chain.folder / name / side,
                            ignore=shutil.ignore_patterns("*.sock"))
            self.chain.databases[side].save(name)
        self.start()

    def restore_and_start(self, sides, name):
        for side in sides:
            shutil.rmtree(self.folders[side])
            shutil.copytree(self.chain.folder / name / side, self.folders[side])
            self.chain.databases[side].restore(name)
        self.judges.clear()  # whose accounts came later than the copy

    def until(self, is_so):
        """The statuses by reference, as soon as they are so."""
        return until(lambda: filing_statuses(self.desk), is_so, seconds=SETTLED_S)

    def file(self, contract):
        _, answer = self.desk.ask("yu", "draft", contract)
        reference = answer["drafts"][0]["reference"]
        assert self.desk.ask("feng", "approve", reference, "--confirm")[0] == 0, answer
        assert self.desk.ask("yu", "file", reference)[0] == 0
        self.until(lambda told: reference in told)
        return reference

    def register(self, contract):
        """A suit with its case number."""
        reference = self.file(contract)
        court = filing_statuses(self.desk)[reference]["court"]
        assert self.courts.run_as_clerk(court, "accept", reference)[0] == 0
        told = self.until(lambda told: "case_number" in told[reference])
        assert "case_number" in told[reference], told[reference]
        return reference

    def judge(self, court, *arguments):
        name = f"judge-{court[1:]}"
        if name not in self.judges:
            run_with_stdin(PASSWORD, "court", "account", "add", "--config",
                           self.courts.place / "platform.yaml", "--name", name, "--person", name,
                           "--branch", court, "--role", "judge", "--by", "test")
            self.judges.add(name)
        done = run_with_stdin(PASSWORD, "court", *arguments, "--user", name, "--socket",
                              self.courts.place / "court.sock")
        return done.returncode, done.stdout

    def told_and_lost(self, court):
        """Filings of this court whose filer was told more than it knows."""
        _, said = self.judge(court, "list", "told")
        return [filing["reference"] for filing in json.loads(said)]

    def end(self, reference):
        """A judge ends the suit with a ruling."""
        ruling = self.chain.folder / "ruling.pdf"
        ruling.write_bytes(PDF)
        court = filing_statuses(self.desk)[reference]["court"]
        status, said = self.judge(court, "deem-withdrawn", reference, "--ruling", ruling)
        assert status == 0, said
        self.until(lambda told: told[reference]["state"] == "deemed_withdrawn")

    def at_court(self, told):
        """Statuses as the court has them; None where it has none."""
        found = {}
        for reference, status in told.items():
            done, said = self.courts.run_as_clerk(status["court"], "show", reference)
            found[reference] = json.loads(said)["status"] if done == 0 else None
        return found


def live(world, contracts):
    """A day of suits, copied twice: what the bank had been told at its end."""
    first = [world.register(contract) for contract in contracts[:2]]
    world.copy("day")
    world.set_clock(MINUTES_S)
    world.end(first[0])
    first.append(world.register(contracts[2]))
    world.copy("minutes")
    world.set_clock(0)
    world.end(first[1])
    first.append(world.register(contracts[3]))
    return filing_statuses(world.desk)


def kill_while_filing(world, contracts, rng):
    """Suits on their way, and a power cut."""
    references = []
    for contract in contracts:
        _, answer = world.desk.ask("yu", "draft", contract)
        references.append(answer["drafts"][0]["reference"])
        world.desk.ask("feng", "approve", references[-1], "--confirm")

    def file_them():
        for reference in references:
            world.desk.ask("yu", "file", reference)
    filing = threading.Thread(target=file_them)
    filing.start()
    time.sleep(rng.uniform(0.1, 2.0))
    for name in list(world.chain.children):
        if name != "cases":
            world.chain.kill(name)
    filing.join()


def pass_day(world):
    """The bank reads the court's whole list once a day."""
    world.chain.databases["bank"].sql("UPDATE court_feed SET whole_ms = whole_ms - 172800000")


def repair(world, sides):
    """What the administrators of both sides do once it runs again."""
    said = []
    if "bank" in sides:
        said.append(run("restore", "--old-is-off", world.folders["bank"]))
        said.append(run("import", "--socket", world.chain.socket, "--by", "feng", "--unnoted"))
    if "court" in sides:
        said.append(run("import", "--socket", world.courts.place / "court.sock", "--by", "lin"))
    return "\n".join(done.stdout + done.stderr for done in said)


def hand_in_again(world):
    """Staff hand in what the court has lost, clerks and judges enter what it had told."""
    def repair():
        _, answer = world.desk.ask("yu", "status")
        lost = [(suit["reference"], filing) for suit in answer["suits"] for filing in
                suit["filings"] if any(t["task"] == "vanished" for t in filing["tasks"])]
        told = filing_statuses(world.desk)
        for suit in {suit for suit, _ in lost}:
            world.desk.ask("yu", "file", suit)
        waiting = [r for court in {s["court"] for s in told.values()}
                   for r in world.told_and_lost(court)]
        for reference in waiting:
            world.courts.run_as_clerk(told[reference]["court"], "enter", reference)
            world.judge(told[reference]["court"], "enter", reference)
        return not lost and not waiting and world.at_court(told) == filing_statuses(world.desk)

    until(repair, seconds=SETTLED_S)


def what_counts(status):
    """Of a filing after a restore: entries that a person has entered again bear another time."""
    return {name: status.get(name) for name in ("state", "case_number", "receipt", "received_at",
                                                "court")}


def check_round(check, sides, age, rng):
    name = "day" if age == DAY_S else "minutes"
    print(f"--- {' and '.join(sides)} from a copy of {name}", flush=True)
    with Consortium() as chain:
        set_clock(DAY_S)
        world = RestoreSetup(chain)
        world.courts.start("cases")
        world.courts.start("court")
        world.desk.set_up(int(time.time()) - DAY_S)
        contracts = sorted(loan["contract_no"] for loan in world.desk.ask("yu", "list")[1]["loans"])
        before = live(world, contracts)
        kept = {r for r in before if "bank" not in sides or "court" not in sides}
        kill_while_filing(world, contracts[4:6], rng)
        world.restore_and_start(sides, name)
        pass_day(world)
        world.start()
        said = repair(world, sides)
        hand_in_again(world)
        after = filing_statuses(world.desk)
        check("what one side had is there again", all(
            r in after and what_counts(after[r]) == what_counts(before[r]) for r in kept),
            (said, {r: what_counts(s) for r, s in before.items()},
             {r: what_counts(s) for r, s in after.items()}))
        at_court = world.at_court(after)
        check("both sides agree", after.keys() >= kept and at_court == after, (at_court, after))
        numbers = [case["number"] for case in world.courts.cases() if case["number"]]
        known = [s["case_number"] for s in after.values() if "case_number" in s]
        check("no suit has two case numbers", len(set(known)) == len(known)
              and set(known) <= set(numbers)
              and (not kept or len(numbers) == len(known)), (numbers, known))
        if not kept:
            lost = chain.status()["lost"]
            check("what both have lost is told, and since when", lost["items"] > 0
                  and lost["since_ms"] > 0, lost)
        if check.failed:
            print(chain.log("bank"), chain.log("court"), file=sys.stderr)


def main():
    check, rng = Checks(), random.Random(SEED)
    print(f"seed {SEED}")
    for sides, age in ROUNDS if SOAK else [(["court"], MINUTES_S)]:
        check_round(check, sides, age, rng)
    check.finish()


if __name__ == "__main__":
    main()
