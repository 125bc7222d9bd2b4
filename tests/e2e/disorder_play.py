"""Plays the lives of test_disorder.py day by day, and reads their pages after each step."""
import contextlib
import time
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from math import inf

from support.consortium import Checks
from support.loans.scripted_loan import StaffClient
from support.waiting import until
from support.year.simulation import SETTLED_S

from disorder_intakes import IntakeHands
from disorder_lives import END, START, with_twins
from disorder_pages import Lists, Reader, Visitors
from disorder_rules import (NOTHING_TO_ASK, Fault, faults_beside_twin, faults_of, remember_tasks,
                            total_cash)
from suit_year_checks import Phones
from suit_year_court import Courts
from suit_year_hands import RouteHands
from suit_year_staff import Office
from year_days import DaysWatch

ROLES = ["officer", "reviewer", "chief", "treasurer"]
AT_ONCE = 8  # lives that take a step, since each draft waits for the courts to sign its exhibits
READERS = 3  # so that the script and the servers work at the same time
KNOWN_KIND_S = 1  # of patience with a kind of fault that has failed the run already


class Play:
    def __init__(self, world, party_page, lives, patience_s):
        self.world, self.patience_s, self.check = world, patience_s, Checks()
        self.everybody = with_twins(lives)
        self.lives = list(self.everybody)  # without those that could not go on
        self.staff = {role: StaffClient(world.port, world.bank, role, role) for role in ROLES}
        hands = RouteHands()
        self.courts, self.phones = Courts(world, hands), Phones(world)
        self.office = Office(self.staff["officer"], self.staff["reviewer"], hands, lambda _: None)
        self.visitors = Visitors(party_page)
        self.hands = IntakeHands(world, self.office, self.courts, self.phones, self.visitors,
                                 self.staff)
        self.reader = Reader(self.staff, self.courts, self.phones, self.visitors)
        self.facts = {}  # of the lives that have not changed since they were read
        self.kinds, self.readings = defaultdict(list), 0  # {kind of fault: lives}

    # --- failures ---------------------------------------------------------------------------------

    def report(self, life, faults):
        """Each kind once for a life."""
        faults = {fault.kind: fault for fault in faults if fault.kind not in life.memory.reported}
        for kind, fault in faults.items():
            self.check(f"rule {fault.rule}, {life} on {life.today}, {fault.page}: {fault.what}",
                       False, f"seen {fault.seen}, right {fault.right}")
            life.memory.reported.add(kind)
            self.kinds[kind].append(life.number)
        if faults:
            print(f"     replay: --seed {life.seed} --life {life.number}; steps:",
                  "; ".join(map(str, life.told)), flush=True)

    @contextlib.contextmanager
    def working_on(self, life, what):
        try:
            yield
        except (AssertionError, LookupError, ValueError) as refusal:
            self.report(life, [Fault(0, what, "cannot be done", f"{refusal!r:.1500}", None)])
            self.lives.remove(life)

    # --- steps ------------------------------------------------------------------------------------

    def take_steps(self, lives):
        """The next step of each. All act first, and then all wait."""
        steps = {life: life.steps[len(life.told)] for life in lives}
        courses = {life: self.hands.take(life, step) for life, step in steps.items()}
        waits = dict.fromkeys(lives, bool)
        self.forget(lives)

        def go_on(life):
            wait = waits.pop(life)
            with self.working_on(life, steps[life].act):
                if wait is not bool:
                    until(wait, seconds=SETTLED_S)
                if wait := next(courses[life], None):
                    waits[life] = wait

        with ThreadPoolExecutor(AT_ONCE) as pool:
            while waits:
                list(pool.map(go_on, list(waits)))

    # --- reading ----------------------------------------------------------------------------------

    def forget(self, lives):
        for life in lives:
            self.facts.pop(life, None)

    def look(self, lives, *, is_evening):
        """{life: (facts, faults)}. Only the last evening writes letters that may be written."""
        def read(life):
            with self.working_on(life, "reading"):
                self.facts[life] = self.reader.read(
                    life, lists, with_letters=life.state in NOTHING_TO_ASK
                    or (is_evening and life.today == END))

        lists = Lists(self.staff)
        unread = [life for life in lives if life in self.lives and life not in self.facts]
        with ThreadPoolExecutor(READERS) as pool:
            list(pool.map(read, unread))
        self.readings += len(unread)
        found = {life: (self.facts[life], faults_of(life, self.facts[life]))
                 for life in lives if life in self.lives}
        for life, (facts, faults) in found.items():
            if is_evening and life.twin in found:
                faults.extend(faults_beside_twin(life, facts, found[life.twin][0]))
        if found and len(self.lives) == len(self.everybody):
            next(iter(found.values()))[1].extend(total_cash(self.lives, lists))
        return found

    def inspect(self, lives, *, is_evening=False):
        """The news has arrived, but lists follow a moment later. So a life with a new fault is read
        again, and the fault counts only in a reading that begins after the patience has ended."""
        began, results, open_ones = time.monotonic(), {}, list(lives)

        def may_pass(life, fault, waited_s):
            patience_s = min(self.patience_s, KNOWN_KIND_S if fault.kind in self.kinds else inf)
            return fault.kind not in life.memory.reported and waited_s < patience_s

        def look_again():
            waited_s = time.monotonic() - began
            found = self.look(open_ones, is_evening=is_evening)
            results.update(found)
            doubted = [life for life, (_, faults) in found.items()
                       if any(may_pass(life, fault, waited_s) for fault in faults)]
            open_ones[:] = with_twins(doubted) if is_evening else doubted
            self.forget(open_ones)
            return not open_ones

        for pause_s in (0.2 * 2 ** n for n in range(12)) if lives else ():
            if look_again():
                break
            time.sleep(min(pause_s, 3))  # longer than `until` pauses, since a reading is costly
        for life, (facts, faults) in results.items():
            self.report(life, faults)
            remember_tasks(life, facts)
            life.memory.reading = (life.today, len(life.told), facts)

    # --- a day ------------------------------------------------------------------------------------

    def begin_day(self, today):
        self.world.restart_on_day(today)
        until(lambda: self.world.chain.status()["clock_is_trusted"])
        self.office.today = today
        self.courts.begin_day(today, 1)
        self.facts.clear()
        self.phones.signed_in.clear()
        self.visitors.begin_day()
        for person in self.staff.values():
            person.sign_in()
        if today == START:
            self.world.submit_nightly_batch(self.lives, today)
        self.hands.take_in_loans(self.lives, today)
        if today == START:
            DaysWatch(self.staff["officer"]).find_handles(self.lives)
        for life in self.lives:
            for role in ("clerk", "judge") if life.steps[0].act == "file" else ():
                self.courts.person(life, role)  # here, because threads take the steps

    def play(self, today):
        self.begin_day(today)
        touched = set()
        for life in self.lives:
            before, life.today = life.state, today
            if life.state != before or today == START:
                touched.add(life)
        self.inspect([life for life in self.lives if life in touched and not life.is_twin])
        while ready := [life for life in self.lives if any(
                step.arrives == today for step in life.steps[len(life.told):][:1])]:
            self.take_steps(ready)
            touched.update(ready)
            self.inspect([life for life in ready if not life.is_twin])
        if today == END:  # the last evening reads the letters too
            self.forget([life for life in self.lives if life.state not in NOTHING_TO_ASK])
        self.inspect(with_twins(life for life in self.lives if not life.is_twin
                                and life.has_all_news and (life in touched or today == END)),
                     is_evening=True)
        print(f"{today}: {len(touched)} loans, {self.readings} readings so far", flush=True)

    def finish(self):
        for (rule, page, what), numbers in sorted(self.kinds.items()):
            print(f"rule {rule}, {page}: {what}; lives {sorted(set(numbers))[:8]}")
        twins = sum(life.is_twin for life in self.everybody)
        self.check(f"{len(self.everybody) - twins} lives and their {twins} twins keep the rules",
                   not self.kinds, f"{len(self.kinds)} kinds of faults")
        if self.kinds:
            self.check.finish()  # which keeps the servers' folder
