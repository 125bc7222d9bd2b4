#!/usr/bin/env python3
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
import sys
import time
from collections import Counter
from datetime import date

from support.bank.case_commands import run_with_stdin
from support.consortium import Checks, Consortium
from support.loans.scripted_loan import PASSWORD, StaffClient
from support.services.message_sinks import MockChatServer, MockMailServer, write_secret_file
from support.waiting import until
from support.year.borrower import SimulatedBorrower, days
from support.year.court_case import SimulatedCase
from support.year.simulation import (
    SETTLED_S, YEAR, YearSimulation, append_lines, set_simulated_date)

from year_days import DaysWatch, count_rows, is_for_today
from year_staff import Office


# A year of the full size that has not shown these has proved too little.
MET = {"call", "limitation", "guarantee", "fee", "proof", "hearing", "appeal", "appeal_answer",
       "enforce", "service", "refund"}


class RemindedWorld(YearSimulation):
    """With mail and chat, and clerks who work by commands."""

    def __init__(self, chain, borrowers):
        super().__init__(chain, borrowers)
        self.mail, self.chat, self.clerks = MockMailServer(), MockChatServer(), set()
        write_secret_file(self.bank.parent / "chat.url", self.chat.url("wecom"))
        append_lines(self.bank, "pages_url: https://suits.example", "chat_url_file: chat.url",
                     "remind_every: 1s", f"mail_url: smtp://127.0.0.1:{self.mail.port}",
                     "mail_from: gz@bank.example",
                     "mail_to: [{account: yu, address: yu@bank.example},"
                     " {account: feng, address: feng@bank.example}]")

    def statuses(self):
        said = run_with_stdin(PASSWORD, "case", "status", "--json", "--user", "yu", "--socket",
                              self.chain.socket)
        return {f["reference"]: f["status"] or {} for suit in json.loads(said.stdout)["suits"]
                for f in suit["filings"]}

    def accept(self, reference):
        """As the clerk of its court."""
        status = until(lambda: self.statuses().get(reference), seconds=SETTLED_S)
        assert status, (reference, self.chain.log("bank"))
        clerk = f"clerk-{status['court'][1:]}"
        if clerk not in self.clerks:
            self.clerks.add(clerk)
            run_with_stdin(PASSWORD, "court", "account", "add",
                           "--config", self.high / "platform.yaml",
                           "--name", clerk, "--person", clerk, "--branch", status["court"],
                           "--role", "clerk", "--by", "test")
        done = run_with_stdin(PASSWORD, "court", "accept", reference, "--user", clerk, "--socket",
                              self.high / "court.sock")
        assert done.returncode == 0, done.stdout + done.stderr

    def case_number(self, reference):
        return self.statuses()[reference].get("case_number")


class Year:
    def __init__(self, world, borrowers, check):
        self.world, self.borrowers, self.check = world, borrowers, check
        self.office = Office(StaffClient(world.port, world.bank, "yu", "officer"),
                             StaffClient(world.port, world.bank, "feng", "reviewer"))
        self.officer, self.met = self.office.officer, Counter()
        self.watch = DaysWatch(self.officer)
        self.by_handle = self.watch.by_handle

    def enter_old_suits(self):
        """Every fifth of the old loans was judged long ago, and never enforced."""
        for b in [b for b in self.borrowers if b.is_old][4::5]:
            self.office.go_to_counter(b, b.loan.end + days(30))
            if b.case.fate != "fee forgotten":
                b.case.pay_fee_and_schedule_steps(b.case.filed_on + days(3), is_enforced=False)

    def bring_news(self, today):
        for b in list(self.borrowers):
            with self.working_on(b):
                for letter in [letter for letter in b.letters if "result" in letter]:
                    self.office.take_receipt(b, letter)
                if b.case:
                    b.case.report_due_steps(today, self.world.case_port, self.officer)

    def compare(self, today, when):
        rows, end = count_rows(self.borrowers, today), time.monotonic() + SETTLED_S
        while ((found := self.watch.differences(rows, self.officer.todo_items()))
               and time.monotonic() < end):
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
        duties = [d for d in self.officer.todo_items() if d["level"] and not d.get("is_waiting")]
        for duty in duties:
            if (b := self.by_handle[duty["loan"]]) in self.borrowers:
                with self.working_on(b):
                    self.office.do_duty(b, duty)
        for b in self.office.filed:
            self.world.accept(b.draft)
        while self.office.filed:
            b = self.office.filed.pop()
            number = until(lambda b=b: self.world.case_number(b.draft), seconds=SETTLED_S)
            assert number, self.world.chain.log("court")
            b.case = SimulatedCase(b, b.draft, today, number)
            self.office.done["filed on line"] += 1
        self.bring_news(today)

    def play(self, today):
        self.office.today = today
        for b in self.borrowers:
            b.simulate_until(today)
        self.officer.sign_in()
        self.office.reviewer.sign_in()
        self.world.submit_nightly_batch(self.borrowers, today)
        if not self.by_handle:
            self.watch.find_handles(self.borrowers)
            self.enter_old_suits()
        self.bring_news(today)
        self.compare(today, "morning")
        self.work(today)
        self.compare(today, "after work")

    def check_messages(self):
        texts = [text for _, _, text in self.world.mail.mails] + self.world.chat.texts
        told = "\n".join(texts)
        self.check(f"{len(texts)} messages, and no name, number or sum in any", texts
                   and not [s for b in self.by_handle.values()
                            for s in b.personal_data() if s in told])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--loans", type=int, default=200)
    parser.add_argument("--step", type=int, default=7, help="days")
    parser.add_argument("--seed", type=int, default=int(os.environ.get("GUZHENG_SEED", "1")))
    options, check, first = parser.parse_args(), Checks(), date(YEAR, 1, 6)
    borrowers = [SimulatedBorrower(n, YEAR, options.seed) for n in range(1, options.loans + 1)]
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    set_simulated_date(first - days(1))
    with Consortium() as chain:
        world = RemindedWorld(chain, borrowers)
        world.restart_on_day(first - days(1))
        year = Year(world, borrowers, check)
        for passed in range(0, 366, options.step):
            world.restart_on_day(first + days(passed))
            year.play(first + days(passed))
        year.check_messages()
        print(f"rows on the page: {dict(year.met)}\nlists of one loan: {year.watch.listings}\n"
              f"staff: {dict(year.office.done)}\n"
              f"events: {dict(Counter(e['event'] for b in borrowers for e in b.account))}")
        if options.loans >= parser.get_default("loans"):
            check("every common kind of row was met", set(year.met) >= MET, MET - set(year.met))
    check.finish()


if __name__ == "__main__":
    main()
