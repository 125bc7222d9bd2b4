#!/usr/bin/env python3
"""settle() outlasts the timers between bank, platform and case system, and work of any length."""
import os
import subprocess
import sys
import time

from support.bank.case_commands import CaseCommands
from support.consortium import Checks
from support.court.court_client import CourtPlatform
from support.court.court_commands import (
    CourtCommands, SandboxCaseSystem, configure_case_system, connect_bank_to_platform)
from support.waiting import IDLE_STEPS_MS, settle

# It sleeps in both ways of the sandbox, starts a child that computes, and then writes its file.
LATE_WORKER = """import pathlib, select, subprocess, sys, time
time.sleep(1)
select.select([], [], [], 4)
subprocess.run([sys.executable, "-c", "import time\\nwhile time.process_time() < 0.5: pass"])
pathlib.Path(sys.argv[1]).touch()"""
check = Checks()


def check_clock(folder):
    early, late = folder / "early", folder / "late"
    early.touch()
    written, before = early.stat().st_mtime_ns, time.time()
    with subprocess.Popen([sys.executable, "-c", LATE_WORKER, late]):
        settle()
        check("it waits for a timer, and for the work that follows", late.exists())
    check("the clock has skipped", time.time() - before >= sum(IDLE_STEPS_MS) / 1000)
    check("a file keeps its time", early.stat().st_mtime_ns == written)
    check("a later file has the skipped time", before + 5 <= late.stat().st_mtime <= time.time())


def check_suit(chain):
    """No step waits on a condition, and the jobs are late at random."""
    os.environ["GUZHENG_TEST_JOB_DELAY_MS"] = "1000"
    bank = CaseCommands(chain)
    connect_bank_to_platform(chain, bank)
    SandboxCaseSystem(chain, 2)
    configure_case_system(chain, court_step_s=0)
    chain.start("court")
    bank.set_up()
    loan = bank.ask("yu", "list")[1]["loans"][0]["contract_no"]
    suit = bank.ask("yu", "draft", loan)[1]["drafts"][0]["reference"]
    assert bank.ask("feng", "approve", suit, "--confirm")[0] == 0
    assert bank.ask("yu", "file", suit)[0] == 0
    status = bank.filings()[suit]["status"]
    check("the court has a suit as soon as it is filed", status["state"] == "received", status)
    CourtCommands(chain, status["court"]).act("clerk", "accept", suit)
    status = bank.filings()[suit]["status"]
    check("the bank has the case number as soon as the clerk accepts", "case_number" in status,
          status)


with CourtPlatform() as platform:
    check_clock(platform.folder)
    check_suit(platform)
check.finish()
