"""A bank, its courts, their platform and a case system, restarted with their clocks set to each day
that a test simulates."""
import json
import os
import subprocess
import sys
import time
from datetime import date, datetime

from support.clock import SCRIPT_CLOCK, WITH_FAKETIME
from support.consortium import ROOT, count, free_ports
from support.loans.scripted_loan import ScriptedLoan, export_new_events
from support.services.message_sinks import write_secret_file
from support.waiting import is_listening, until

from suit_facts import suit_facts

YEAR = 2026
SETTLED_S = int(os.environ.get("GUZHENG_SETTLED_S", "120"))
# The case system's mapping file for each layout number of the sandbox.
MAPPINGS = {1: "case-system-2012.json", 2: "case-system-2020.json"}
# Python cannot sleep under libfaketime, so this script shifts the sandbox's clock instead.
SHIFTED_SANDBOX = """import os, runpy, time
time.time = lambda real=time.time, shift=int(os.environ["FAKETIME"]): real() + shift
runpy.run_path("run.py", run_name="__main__")"""


def set_simulated_date(day):
    """Sets the clock of all processes started from now on, as the demonstration does."""
    wanted = datetime.fromisoformat(f"{day}T09:30+08:00").timestamp()
    os.environ.update(LD_PRELOAD=WITH_FAKETIME,
                      FAKETIME_DONT_FAKE_MONOTONIC="1", FAKETIME_FORCE_MONOTONIC_FIX="0",
                      FAKETIME=f"{int(wanted - time.time()):+}")


def simulated_unix_time():
    """Returns the simulated Unix time that newly started programs see."""
    return int(time.time()) + int(os.environ.get("FAKETIME", "0"))


def append_lines(path, *lines):
    with open(path, "a", encoding="utf-8") as file:
        file.writelines(f"{line}\n" for line in lines)


def write_litigation_settings(path, borrowers):
    """Writes the litigation settings that staff would enter for these borrowers' loans. A guarantee
    gets only the terms that its records state. Borrowers with `lacks_facts` are left out."""
    known = [b for b in borrowers if not b.lacks_facts]
    settings = suit_facts([b.loan for b in known])
    for borrower, matter in zip(known, settings["matters"], strict=True):
        for guarantor in matter["defendants"][1:]:
            del guarantor["guarantee"]["mode"], guarantor["guarantee"]["months"]
            guarantor["guarantee"].update(borrower.guarantee)
            if borrower.guarantee.get("months") in (None, 0):
                del guarantor["guarantee"]
    path.write_text(json.dumps(settings, ensure_ascii=False), "utf-8")


class YearSimulation:
    def __init__(self, chain, borrowers, layout=2):
        self.chain, self.port, self.case_port = chain, free_ports(1), chain.base_port + 6
        self.bank, self.high = chain.chain / "bank/config.yaml", chain.chain / "court-high"
        self.cases, self.layout = chain.folder / "cases", layout
        somebody = ScriptedLoan(0, date(YEAR - 1, 1, 6), 3)  # the sandbox needs at least one loan
        export_new_events([somebody], self.cases, somebody.loan.start)
        (self.cases / "behaviour.json").write_text('{"settings": {"court_step_s": 0}}', "utf-8")
        write_litigation_settings(self.bank.parent / "suits.json", borrowers)
        write_secret_file(self.high / "case.key", "ajgl-exchange-2026")
        append_lines(self.high / "platform.yaml",
                     f"case_system_url: http://127.0.0.1:{self.case_port}",
                     f"case_system: {ROOT}/data/court/{MAPPINGS[layout]}",
                     "case_system_key: case.key")
        append_lines(self.bank, f"pages_port: {self.port}", "suits: suits.json",
                     f"court_url: http://127.0.0.1:{chain.base_port + 5}",
                     "court_base: https://court.example", "court_key: http.pem",
                     "court_read_every: 1s",
                     *(f"court_{use}_keys: ['{(self.high / f'{use}.vkey').read_text().strip()}']"
                       for use in ("http", "receipt")))

    def restart_on_day(self, day):
        self.chain.stop_all()
        set_simulated_date(day)
        with open(self.chain.folder / "cases.log", "ab") as log:
            self.chain.children["cases"] = subprocess.Popen(
                [sys.executable, "-c", SHIFTED_SANDBOX, "--port", str(self.case_port), "--data",
                 self.cases, "--state", self.cases / "state", "--layout", str(self.layout),
                 "--behaviour", self.cases / "behaviour.json", "--clock", f"{day}T09:30"],
                stdout=log, stderr=log, cwd=ROOT / "sandbox", env={**os.environ, **SCRIPT_CLOCK})
        assert until(lambda: is_listening(self.case_port)), self.chain.log("cases")
        # A bank that finds no platform tries again only after this short simulated day.
        self.chain.start_program("court", "court", self.high / "platform.yaml")
        assert until(lambda: is_listening(self.chain.base_port + 5)), self.chain.log("court")
        self.chain.start_all()
        assert until(lambda: is_listening(self.port)), self.chain.log("bank")

    def submit_nightly_batch(self, borrowers, day):
        """Submits the loans' new events to the bank as the nightly batch."""
        folder = self.chain.folder / f"news-{day}"
        if export_new_events(borrowers, folder, day):
            answer = self.chain.submit(folder)
            assert answer and count(answer, "refused") == 0, answer
