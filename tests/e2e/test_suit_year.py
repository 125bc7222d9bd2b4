#!/usr/bin/env python3
"""The suits of a year, each from its default to its money, before a bank, the courts' platform and
a case system whose clocks are set to each day that is played.

Staff of both sides work on the routes of their pages, or with --clicks in Chromium. Officer and
reviewer do what their pages of today tell them. After each round of work these pages must say what
the script's own account says; each evening so must both sides' pages of a suit, the phones, the
reports and the sheet of fees.
"""
import argparse
import contextlib
import os
import signal
import sys
import time
from collections import Counter, defaultdict
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import date
from typing import Any

from support.consortium import Checks, Consortium
from support.loans.scripted_loan import StaffClient
from support.year.borrower import days
from support.year.simulation import SETTLED_S, YEAR, set_simulated_date

from suit_year_checks import (Phones, compare_money, compare_second_suit, compare_statement,
                              compare_suit)
from suit_year_clicks import ClickHands
from suit_year_court import Courts, Today, Trial
from suit_year_hands import RouteHands
from suit_year_loan import DETOURS, SuedLoan
from suit_year_reports import compare_fees, compare_recoveries, compare_reports
from suit_year_staff import REVIEWS, Office, task_of
from suit_year_world import SuitYearSimulation
from year_days import DaysWatch, count_rows

STEP = 14  # days; no period that the bank has to keep begins between two of them
FIRST = date(YEAR, 1, 6)
AFTERMATH = 30  # days that are played after the last default, at most
PHONE_EVERY = 4  # of the loans beyond one of each detour


@dataclass
class Course:
    steps: Any
    waits_for: Any = None  # a day, or what its steps have yielded


def count_known_rows(loans, today):
    """Until staff have entered a settlement's terms, the bank knows no day for payment, and only
    the earliest last day for enforcement."""
    rows = count_rows(loans, today)
    for loan in loans:
        if loan.suits and loan.suit.agreed_days and not loan.debt:
            rows[loan] = [row | {"latest": None} if row["code"] == "enforce" else row
                          for row in rows[loan] if row["code"] != "perform"]
    return rows


class Year:
    def __init__(self, world, loans, hands, check):
        self.world, self.loans, self.check, self.today = world, list(loans), check, None
        self.officer = StaffClient(world.port, world.bank, "yu", "officer")
        self.courts, self.phones = Courts(world, hands), Phones(world)
        reviewer = StaffClient(world.port, world.bank, "feng", "reviewer")
        self.office = Office(self.officer, reviewer, hands, self.start_trial)
        self.watch, self.stirred, self.rounds = DaysWatch(self.officer), set(), 0
        self.todos = self.tasks = None  # the page of today, as it was last read
        self.loans_n = len(loans)
        self.phoned = set(loans[:len(DETOURS)] + loans[::PHONE_EVERY])

    def give_up(self, loan, what, found):
        """After a failure the year goes on without this loan, so that one run shows them all."""
        self.check(f"{self.today} {loan.loan.number} {sorted(loan.detours)}: {what}", False, found)
        print("   ", *(f"{suit.reference} {suit.state}" for suit in loan.suits),
              *(f"{e['event']} {e['on']}" for e in loan.account[-6:]), sep="; ")
        self.loans.remove(loan)
        if not self.loans:
            self.check.finish()

    @contextlib.contextmanager
    def working_on(self, loan):
        try:
            yield
        except (AssertionError, LookupError, StopIteration) as refusal:
            self.give_up(loan, "the pages take what people do", repr(refusal))

    # --- courts and debtors -----------------------------------------------------------------------

    def start(self, loan, steps):
        loan.courses.append(Course(steps))

    def start_trial(self, loan):
        self.start(loan, Trial(self.courts, loan, self.start).course())

    def can_go_on(self, course):
        wait = course.waits_for
        if isinstance(wait, date):
            return wait <= self.today
        return wait is None or (wait.is_true if isinstance(wait, Today) else wait)()

    def go_on(self, loan, course):
        self.stirred.add(loan)
        wait = next(course.steps, StopIteration)
        course.waits_for = self.today + days(wait * STEP) if isinstance(wait, int) else wait
        if wait is StopIteration:
            loan.courses.remove(course)

    def run_courts(self):
        """Until each waits for the bank, or for another day."""
        end = time.monotonic() + SETTLED_S
        while True:
            ready = [(loan, c) for loan in self.loans for c in loan.courses if self.can_go_on(c)]
            for loan, course in ready:
                if loan in self.loans and course in loan.courses:
                    with self.working_on(loan):
                        self.go_on(loan, course)
            late = {loan: c.waits_for.what for loan in self.loans for c in loan.courses
                    if isinstance(c.waits_for, Today)}
            if ready:
                end = time.monotonic() + SETTLED_S
            elif not late or time.monotonic() > end:
                break
            else:
                time.sleep(0.3)
        for loan, what in late.items():
            self.give_up(loan, what, self.officer.send(f"filings/{loan.suit.reference}"))

    # --- comparing --------------------------------------------------------------------------------

    def read_today(self):
        """({loan: its rows}, {loan: its tasks}). The loans to sue are on the list that it links."""
        by_suit = {suit.reference: loan for loan in self.watch.by_handle.values()
                   for suit in loan.suits}
        duties, tasks = defaultdict(list), defaultdict(set)
        reviews = [duty for duty in self.office.reviewer.todo_items() if duty["code"] in REVIEWS]
        for duty in self.officer.todo_items() + reviews:
            if duty["code"] == "sue" and duty["is_waiting"]:
                for row in self.officer.ask("suits")["loans"]:
                    tasks[self.watch.by_handle[row["id"]]].add("sue")
                continue
            loan = self.watch.by_handle.get(duty.get("loan")) or by_suit.get(duty.get("suit"))
            duties[loan].append(duty)
            tasks[loan] |= {task_of(duty)} - {None}
        return duties, tasks

    def compare_today(self, rows):
        self.todos, self.tasks = duties, tasks = self.read_today()
        found = defaultdict(list)
        rows = {loan: rows[loan] for loan in self.loans if loan.handle}
        dated = [duty for loan in self.loans for duty in duties[loan]
                 if duty["code"] != "instalment"]
        for what, handle, *row in self.watch.differences(rows, dated):
            found[self.watch.by_handle[handle]].append((what, *row))
        for loan in self.loans:
            is_told = "refusal" in {duty["code"] for duty in duties[loan]}
            if tasks[loan] != loan.tasks - ({"stopped"} if is_told else set()):
                found[loan].append(("tasks", loan.tasks, tasks[loan]))
            listed = {(d["on"], d["amount"]) for d in duties[loan] if d["code"] == "instalment"}
            coming = loan.debt.coming_instalments(self.today) if loan.debt else set()
            if listed != coming:
                found[loan].append(("instalments", coming, listed))
        return found

    def compare_stirred(self):
        """Those with which somebody has done something, until each agrees."""
        found = {loan: self.compare_suits(loan) for loan in self.loans
                 if loan in self.stirred and loan.suits}
        self.stirred = {loan for loan in found if found[loan]}
        return {loan: found[loan] for loan in self.stirred}

    def compare_suits(self, loan):
        found = [what for suit in loan.suits if suit.state
                 for what in compare_suit(self.officer, self.courts, loan, suit)]
        found = found or compare_money(self.officer, loan, self.today)
        if not found and len(loan.suits) > 1 and loan.suit.state == "accepted":
            found = compare_second_suit(self.officer, self.courts, loan)
        if not found and loan in self.phoned and loan.suit.number:
            found = self.phones.compare(loan, self.today)
        if not found and loan in self.phoned and loan.debt and loan.came_in:
            found = compare_statement(self.officer, loan, self.today)
        return found

    def await_agreement(self, what, compare):
        """News takes a moment from the case system to the bank's pages."""
        end = time.monotonic() + SETTLED_S
        while (found := compare()) and time.monotonic() < end:
            time.sleep(0.4)
        for loan, differences in found.items():
            self.give_up(loan, what, differences)

    def check_sums(self, what, compare):
        """They include every loan, so they cannot agree once the script has given one up."""
        if len(self.loans) < self.loans_n:
            return
        end = time.monotonic() + SETTLED_S
        while (found := compare()) and time.monotonic() < end:
            time.sleep(0.4)
        if found:
            self.check(f"{self.today}: {what}", False, found)
            self.check.finish()

    def check_days_kept(self, rows):
        """The bank has no row that is over, or will be on the next day and was not seen to."""
        for loan in list(self.loans):
            missed = [row for row in rows[loan] if row["who"] == "bank" and row["state"] != "held"
                      and row["code"] != "retrial"  # which the winner does not want
                      and row["last"] and row["last"] < str(self.today + days(STEP))
                      and (row["state"] != "running"
                           or (loan, row["code"], row["last"]) not in self.office.seen)]
            if missed:
                self.give_up(loan, "no last day is missed", missed)

    # --- a day ------------------------------------------------------------------------------------

    def begin_day(self, today):
        self.today = self.office.today = today
        self.world.restart_on_day(today)
        self.office.hands.begin_day(today)
        self.courts.begin_day(today, STEP)
        self.phones.signed_in.clear()
        for loan in self.loans:
            came_in = loan.came_in
            loan.simulate_until(today)
            if loan.debt and loan.came_in != came_in:
                self.stirred.add(loan)
            if not loan.suits and loan.note.maturity < today:
                loan.tasks = {"sue"}
        self.officer.sign_in()
        self.office.reviewer.sign_in()
        lent = [loan for loan in self.loans if loan.loan.start < today]
        self.world.submit_nightly_batch(lent, today)
        self.watch.find_handles([loan for loan in lent if not loan.handle])

    def work(self):
        """One thing for each loan. False: nothing was left to do."""
        def work_on(loan):
            with self.working_on(loan):
                return self.office.work(loan, self.tasks[loan], self.todos[loan]) and loan

        with ThreadPoolExecutor(self.office.hands.at_once) as windows:
            worked = set(filter(None, windows.map(work_on, list(self.loans))))
        self.stirred |= worked
        return worked

    def play(self, today):
        self.begin_day(today)
        while True:
            self.rounds += 1
            self.run_courts()
            rows = count_known_rows(self.loans, today)
            self.await_agreement("the page of today is right", lambda r=rows: self.compare_today(r))
            if not self.work():
                break
        self.await_agreement("both sides and the phones agree", self.compare_stirred)
        self.check_days_kept(rows)
        self.check_sums("the fees are right",
                        lambda: compare_fees(self.office.reviewer, rows, today))
        self.check_sums("the reports are right",
                        lambda: compare_reports(self.office.reviewer, self.loans, today))
        self.check_sums("the cash of each month is right",
                        lambda: compare_recoveries(self.office.reviewer, self.loans, today))
        open_ones = [loan for loan in self.loans if not loan.is_paid or loan.courses]
        print(f"{today}: {len(open_ones)} open, {self.rounds} rounds", flush=True)
        return open_ones

    def check_end(self, total):
        self.stirred = set(self.loans)
        self.await_agreement("both sides and the phones agree", self.compare_stirred)
        duties, tasks = self.read_today()
        self.check(f"{len(self.loans)} of {total} loans are paid, and both sides agree on them",
                   len(self.loans) == total and all(loan.is_paid for loan in self.loans))
        found = compare_reports(self.office.reviewer, self.loans, self.today, with_suits=True)
        self.check("each figure of the reports is right and opens its suits", not found, found)
        found = compare_recoveries(self.office.reviewer, self.loans, self.today, with_events=True)
        self.check("each month's cash is right and opens its receipts", not found, found)
        self.check("nothing is left on the page of today",
                   not any(duties[loan] or tasks[loan] for loan in [None, *self.loans]), duties)


def read_options():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--suits", type=int, default=200, help="loans; some are sued twice")
    parser.add_argument("--spread", type=int, default=350, help="days over which they default")
    parser.add_argument("--seed", type=int, default=int(os.environ.get("GUZHENG_SEED", "1")))
    parser.add_argument("--layout", type=int, choices=[1, 2], help="else by the seed")
    parser.add_argument("--only", choices=DETOURS, action="append", help="loans with this detour")
    parser.add_argument("--loan", type=int, help="only this one, counted from 1")
    parser.add_argument("--clicks", action="store_true")
    return parser.parse_args()


def main():
    options, check, began = read_options(), Checks(), time.monotonic()
    loans = [SuedLoan(n, FIRST + days(n * options.spread // options.suits - 3), options.seed)
             for n in range(1, options.suits + 1) if options.loan in (None, n)]
    loans = [loan for loan in loans if not options.only or loan.detours & set(options.only)]
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    set_simulated_date(FIRST - days(1))
    with Consortium() as chain:
        world = SuitYearSimulation(chain, loans, options.layout or 1 + options.seed % 2)
        with contextlib.closing(ClickHands() if options.clicks else RouteHands()) as hands:
            world.restart_on_day(FIRST - days(1))
            year = Year(world, loans, hands, check)
            for n in range(options.spread // STEP + AFTERMATH):
                if not year.play(FIRST + days(n * STEP)):
                    break
            for later in (2 * STEP, 400):  # the fee is to come back; a freeze would have ended
                year.play(FIRST + days(n * STEP + later))
            year.check_end(len(loans))
        print(f"{sum(len(loan.suits) for loan in loans)} suits, layout {world.layout}, "
              f"{time.monotonic() - began:.0f} s\n"
              f"detours: {dict(Counter(d for loan in year.loans for d in loan.detours))}\n"
              f"staff: {dict(year.office.done)}\nlooks at a phone: {year.phones.looks}")
        if check.failed:
            check.finish()  # which keeps the servers' folder
    check.finish()


if __name__ == "__main__":
    main()
