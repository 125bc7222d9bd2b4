#!/usr/bin/python3
"""A year of loans, each with its own habits, before a bank, its courts, their platform and a case
system whose clocks are set to each day that is played: `test_year.py [--loans N] [--step DAYS]`.

The script keeps its own account of what happened, and has `guzheng calc deadlines`, which its
vectors prove, count the rows of that. At each step the page of today must show exactly those: none
lost on the way through records, dockets, entries and the board, and none that nags after its end.
"""
import argparse
import contextlib
import json
import os
import signal
import subprocess
import sys
import time
from collections import Counter
from datetime import date, datetime
from pathlib import Path

from consortium import ROOT, Checks, Consortium, count, free_ports
from message_sinks import ChatSink, MailSink, write_secret
from played_loan import PASSWORD, PlayedLoan, Staff, write_news
from served_people import Pages, until
from test_suits import typed
from year_borrower import Borrower, days
from year_court import Case
from year_staff import Office

sys.path.insert(0, str(ROOT / "tools/demo"))
from suit_facts import suit_facts

YEAR = 2026
SETTLED_S = int(os.environ.get("GUZHENG_SETTLED_S", "120"))
# Python cannot sleep under libfaketime, so the sandbox gets the same shift in this way.
SHIFTED_SANDBOX = """import os, runpy, time
time.time = lambda real=time.time, shift=int(os.environ["FAKETIME"]): real() + shift
runpy.run_path("run.py", run_name="__main__")"""
# A year of the full size that has not shown these has proved too little.
MET = {"call", "limitation", "guarantee", "fee", "proof", "hearing", "appeal", "appeal_answer",
       "enforce", "service", "refund"}


def set_clock(day):
    """Of all that is started from now on, as the demonstration does it."""
    wanted = datetime.fromisoformat(f"{day}T09:30+08:00").timestamp()
    os.environ.update(LD_PRELOAD=str(next(Path("/usr/lib").glob("*/faketime/libfaketimeMT.so.1"))),
                      FAKETIME_DONT_FAKE_MONOTONIC="1", FAKETIME_FORCE_MONOTONIC_FIX="0",
                      FAKETIME=f"{int(wanted - time.time()):+}")


def add_lines(path, *lines):
    with open(path, "a", encoding="utf-8") as file:
        file.writelines(f"{line}\n" for line in lines)


def write_settings(path, borrowers):
    """Staff know no more of a guarantee than its record says, and of some loans nothing."""
    known = [b for b in borrowers if not b.lacks_facts]
    settings = suit_facts([b.loan for b in known])
    for borrower, matter in zip(known, settings["matters"], strict=True):
        for guarantor in matter["defendants"][1:]:
            del guarantor["guarantee"]["mode"], guarantor["guarantee"]["months"]
            guarantor["guarantee"].update(borrower.guarantee)
            if borrower.guarantee.get("months") in (None, 0):
                del guarantor["guarantee"]
    path.write_text(json.dumps(settings, ensure_ascii=False), "utf-8")


class World:
    def __init__(self, chain, borrowers):
        self.chain, self.port, self.case_port = chain, free_ports(1), chain.base_port + 6
        self.bank, self.high = chain.chain / "bank/config.yaml", chain.chain / "court-high"
        self.mail, self.chat, self.clerks = MailSink(), ChatSink(), set()
        self.cases = chain.folder / "cases"
        somebody = PlayedLoan(0, date(YEAR - 1, 1, 6), 3)  # the sandbox starts only with a loan
        write_news([somebody], self.cases, somebody.loan.start)
        (self.cases / "behaviour.json").write_text('{"settings": {"court_step_s": 0}}', "utf-8")
        write_settings(self.bank.parent / "suits.json", borrowers)
        write_secret(self.high / "case.key", "ajgl-exchange-2026")
        write_secret(self.bank.parent / "chat.url", self.chat.url("wecom"))
        add_lines(self.high / "platform.yaml",
                  f"case_system_url: http://127.0.0.1:{self.case_port}",
                  f"case_system: {ROOT}/data/court/case-system-2020.json",
                  "case_system_key: case.key")
        add_lines(self.bank, f"pages_port: {self.port}", "suits: suits.json",
                  f"court_url: http://127.0.0.1:{chain.base_port + 5}",
                  "court_base: https://court.example", "court_key: http.pem",
                  "court_read_every: 1s",
                  *(f"court_{use}_keys: ['{(self.high / f'{use}.vkey').read_text().strip()}']"
                    for use in ("http", "receipt")),
                  "pages_url: https://suits.example", "chat_url_file: chat.url", "remind_every: 1s",
                  f"mail_url: smtp://127.0.0.1:{self.mail.port}", "mail_from: gz@bank.example",
                  "mail_to: [{account: yu, address: yu@bank.example},"
                  " {account: feng, address: feng@bank.example}]")

    def begin_day(self, day):
        self.chain.stop_all()
        set_clock(day)
        with open(self.chain.folder / "cases.log", "ab") as log:
            self.chain.children["cases"] = subprocess.Popen(
                [sys.executable, "-c", SHIFTED_SANDBOX, "--port", str(self.case_port), "--data",
                 self.cases, "--state", self.cases / "state", "--layout", "2", "--behaviour",
                 self.cases / "behaviour.json", "--clock", f"{day}T09:30"], stdout=log, stderr=log,
                cwd=ROOT / "sandbox", env={**os.environ, "LD_PRELOAD": ""})
        self.chain.start_all()
        assert until(Pages(self.case_port, "").is_open), self.chain.log("cases")
        self.chain.start_program("court", "court", self.high / "platform.yaml")
        assert until(Pages(self.port, "").is_open), self.chain.log("bank")

    def load_night(self, borrowers, day):
        folder = self.chain.folder / f"news-{day}"
        if write_news(borrowers, folder, day):
            answer = self.chain.submit(folder)
            assert answer and count(answer, "refused") == 0, answer

    def statuses(self):
        said = typed(PASSWORD, "case", "status", "--json", "--user", "yu", "--socket",
                     self.chain.socket)
        return {f["reference"]: f["status"] or {} for suit in json.loads(said.stdout)["suits"]
                for f in suit["filings"]}

    def accept(self, reference):
        """As the clerk of its court."""
        status = until(lambda: self.statuses().get(reference), SETTLED_S)
        assert status, (reference, self.chain.log("bank"))
        clerk = f"clerk-{status['court'][1:]}"
        if clerk not in self.clerks:
            self.clerks.add(clerk)
            typed(PASSWORD, "court", "account", "add", "--config", self.high / "platform.yaml",
                  "--name", clerk, "--person", clerk, "--branch", status["court"],
                  "--role", "clerk", "--by", "test")
        done = typed(PASSWORD, "court", "accept", reference, "--user", clerk, "--socket",
                     self.high / "court.sock")
        assert done.returncode == 0, done.stdout + done.stderr

    def case_number(self, reference):
        return self.statuses()[reference].get("case_number")


def is_for_today(row):
    return row["level"] or (row["who"] == "court" and row["state"] != "running")


def count_rows(borrowers, today):
    """{borrower: his rows}, of the script's own account."""
    lines = (json.dumps({"day": today, "events": b.events(today)}, default=str) for b in borrowers)
    answers = typed("\n".join(lines), "calc", "deadlines", "--json").stdout.splitlines()
    refused = [answer for answer in answers if '"rows"' not in answer]
    assert len(answers) == len(borrowers) and not refused, refused
    return {b: json.loads(answer)["rows"] for b, answer in zip(borrowers, answers, strict=True)}


class Year:
    def __init__(self, world, borrowers, check):
        self.world, self.borrowers, self.check = world, borrowers, check
        self.office = Office(Staff(world.port, world.bank, "yu", "officer"),
                             Staff(world.port, world.bank, "feng", "reviewer"))
        self.officer, self.by_handle = self.office.officer, {}
        self.met, self.listed, self.listings = Counter(), {}, 0

    def find_handles(self):
        for b in self.borrowers:
            query = {"text": b.loan.number}
            found = until(lambda q=query: self.officer.ask("loans/find", q)["loans"], SETTLED_S)
            b.handle = found[0]["id"]
            self.by_handle[b.handle] = b

    def enter_old_suits(self):
        """Every fifth of the old loans was judged long ago, and never enforced."""
        for b in [b for b in self.borrowers if b.is_old][4::5]:
            self.office.go_to_counter(b, b.loan.end + days(30))
            if b.case.fate != "fee forgotten":
                b.case.pay_fee(b.case.filed_on + days(3), is_enforced=False)

    def bring_news(self, today):
        for b in list(self.borrowers):
            with self.working_on(b):
                for letter in [letter for letter in b.letters if "result" in letter]:
                    self.office.take_receipt(b, letter)
                if b.case:
                    b.case.catch_up(today, self.world.case_port, self.officer)

    def differences(self, rows):
        """Between the page of today and the account, and between a loan's own list and it where
        that has changed: this one has the rows without a level too."""
        wanted = {(b.handle, r["code"], r["last"], r["level"]) for b in rows for r in rows[b]
                  if is_for_today(r)}
        shown = {(d["loan"], d["code"], d["on"], d["level"]) for d in self.officer.duties()
                 if not d.get("is_waiting") and self.by_handle[d["loan"]] in rows}
        found = [("lost", *row) for row in wanted - shown]
        found += [("nags", *row) for row in shown - wanted]
        for b in [] if found else rows:
            own = Counter((r["code"], r.get("last"), r.get("latest"), r["state"]) for r in rows[b])
            if own == self.listed.get(b):
                continue
            his = Counter((r["code"], r.get("last"), r.get("latest"), r["state"])
                          for r in self.officer.ask(f"suits/{b.handle}/days")["rows"])
            found += [("not listed", b.handle, *row) for row in own - his]
            found += [("listed", b.handle, *row) for row in his - own]
            if his == own:
                self.listed[b] = own
                self.listings += 1
        return found

    def compare(self, today, when):
        rows, end = count_rows(self.borrowers, today), time.monotonic() + SETTLED_S
        while (found := self.differences(rows)) and time.monotonic() < end:
            time.sleep(0.5)
        shown = [r["code"] for his in rows.values() for r in his if is_for_today(r)]
        self.met.update(shown)
        self.check(f"{today} {when}: {len(shown)} rows, none lost, none nags", not found, found)
        for b in {self.by_handle[row[1]] for row in found}:
            self.give_up(b)

    def give_up(self, b):
        """After a failure the year goes on without this loan, so that one run shows them all."""
        print(b.handle, b.loan.number, b.paying, b.clerk, b.draft,
              *(" ".join(map(str, e.values())) for e in b.events(self.office.today)), sep="\n    ")
        self.borrowers.remove(b)

    @contextlib.contextmanager
    def working_on(self, b):
        try:
            yield
        except AssertionError as refusal:
            self.check("the pages take what staff do", False, refusal)
            self.give_up(b)

    def work(self, today):
        duties = [d for d in self.officer.duties() if d["level"] and not d.get("is_waiting")]
        for duty in duties:
            if (b := self.by_handle[duty["loan"]]) in self.borrowers:
                with self.working_on(b):
                    self.office.do_duty(b, duty)
        for b in self.office.filed:
            self.world.accept(b.draft)
        while self.office.filed:
            b = self.office.filed.pop()
            number = until(lambda b=b: self.world.case_number(b.draft), SETTLED_S)
            assert number, self.world.chain.log("court")
            b.case = Case(b, b.draft, today, number)
            self.office.done["filed on line"] += 1
        self.bring_news(today)

    def play(self, today):
        self.office.today = today
        for b in self.borrowers:
            b.live_until(today)
        self.officer.sign_in()
        self.office.reviewer.sign_in()
        self.world.load_night(self.borrowers, today)
        if not self.by_handle:
            self.find_handles()
            self.enter_old_suits()
        self.bring_news(today)
        self.compare(today, "morning")
        self.work(today)
        self.compare(today, "after work")

    def check_messages(self):
        texts = [text for _, _, text in self.world.mail.mails] + self.world.chat.texts
        told = "\n".join(texts)
        self.check(f"{len(texts)} messages, and no name, number or sum in any", texts
                   and not [s for b in self.by_handle.values() for s in b.secrets() if s in told])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--loans", type=int, default=200)
    parser.add_argument("--step", type=int, default=7, help="days")
    parser.add_argument("--seed", type=int, default=int(os.environ.get("GUZHENG_SEED", "1")))
    options, check, first = parser.parse_args(), Checks(), date(YEAR, 1, 6)
    borrowers = [Borrower(n, YEAR, options.seed) for n in range(1, options.loans + 1)]
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    set_clock(first - days(1))
    with Consortium() as chain:
        world = World(chain, borrowers)
        world.begin_day(first - days(1))
        year = Year(world, borrowers, check)
        for passed in range(0, 366, options.step):
            world.begin_day(first + days(passed))
            year.play(first + days(passed))
        year.check_messages()
        print(f"rows on the page: {dict(year.met)}\nlists of one loan: {year.listings}\n"
              f"staff: {dict(year.office.done)}\n"
              f"events: {dict(Counter(e['event'] for b in borrowers for e in b.account))}")
        if options.loans >= parser.get_default("loans"):
            check("every common kind of row was met", set(year.met) >= MET, MET - set(year.met))
    check.finish()


if __name__ == "__main__":
    main()
