"""The lives of test_disorder.py: what happens to a loan, when each piece of news arrives, and the
script's own account of what follows from the news so far. Nothing in the account is read from the
bank but references, numbers and the court's fee."""
import copy
import random
from dataclasses import dataclass, field, replace
from datetime import date, timedelta

from support.year.borrower import BANK, BORROWER, GUARANTOR, days

from loans import add_months
from parties import make_guarantor
from signing import SENSITIVE, grant, name_party, recognise_card
from suit_year_court import PAYING_DAYS
from suit_year_loan import JudgedDebt, SettledDebt, SuedLoan, working_day_from

MATURITY = date(2025, 12, 22)
# All lives share these days, because each day costs a restart.
DAYS = [date(2026, month, day) for month, day in
        [(1, 12), (1, 20), (1, 22), (2, 24), (2, 26), (3, 20), (4, 20), (4, 22)]]
START, SERVED, MEDIATED, DECIDED, _, EFFECTIVE, ENFORCED, END = DAYS
PARTS, FIRST_INSTALMENT = 3, DAYS[1]
INSTALMENT_DAYS = [working_day_from(add_months(FIRST_INSTALMENT, n)) for n in range(PARTS)]
PAY_BY = EFFECTIVE + days(PAYING_DAYS)
ANSWER_DAYS = APPEAL_DAYS = 15
RULING_APPEAL_DAYS, PUBLICATION_DAYS = 10, 30
# The versions of an operative part, and the fen that each adds to the penalty interest.
RIGHT, MISCOUNTED, MISTYPED, CORRECTED = "right", "miscounted", "mistyped", "corrected"
SLIPS = {RIGHT: 0, MISCOUNTED: 50_000, MISTYPED: 30_000, CORRECTED: 27_000}
NAMESAKE = "namesake"  # a second guarantor, who has the name of the first
UNDOING = {"reverse", "strike", "take_back"}
TWINS_FROM = 10_000


@dataclass(frozen=True)
class Step:
    """A fact of the day `on`, which somebody reports on the day `arrives`."""
    act: str  # a method of disorder_hands.Hands
    on: date
    arrives: date
    about: object = None  # a party, or the number of an instalment
    until: date | None = None
    is_noise: bool = False  # the life that is told in order does not have it

    def __str__(self):
        words = [self.act, self.about, self.on != self.arrives and f"of {self.on}",
                 self.until and f"until {self.until}"]
        return f"{self.arrives} " + " ".join(str(word) for word in words if word)


def step(act, on, about=None, **more):
    return Step(act, on, on, about, **more)


def noise(act, arrives, about=None, on=None, **more):
    return Step(act, on or arrives, arrives, about, is_noise=True, **more)


def day_after(day, n=1):
    return DAYS[min(DAYS.index(day) + n, len(DAYS) - 1)]


# --- what happens ---------------------------------------------------------------------------------

# The first lives are these, so that a short run has every kind of disorder. Later ones draw theirs.
COVERING = [
    ("plan", {"reported late", "twice", "guarantor"}),
    ("plan", {"discount", "overtaken", "bounced early", "guarantor"}),
    ("plan", {"paid late"}),
    ("plan", {"bounced"}),
    ("plan in a suit", {"discount", "reported late", "fee confirmed late", "struck", "published"}),
    ("judgment", {"voucher", "other days by hand", "preferred", "money late", "difference",
                  "twice", "guarantor", "ruling served late", "decision overtaken",
                  "published in vain"}),
    ("judgment", {"ended by hand", "money late", "service late", "other service by hand",
                  "difference withdrawn", "as data", "by the case system", "part late",
                  "typed before", "part replaced"}),
    ("judgment", {"effect late", "same days by hand", "decision overtaken", "guarantor",
                  "verified", "as data", "ruling served late", "part struck", "typed after"}),
    ("namesakes", {"notice by name"}),
    ("mediation", {"guarantor", "discount", "backs out"}),
]
OF_PLANS = ["guarantor", "discount", "reported late", "twice", "overtaken", "bounced early",
            ("paid late", "bounced")]
OF_SUITS = [("voucher", "fee confirmed late"), ("service late", "ruling served late"),
            ("struck", "other service by hand")]
OF_JUDGMENTS = ["guarantor", "twice", "decision overtaken", "effect late", "money late",
                "ended by hand", ("other days by hand", "same days by hand"), "preferred",
                ("difference", "difference withdrawn"), "verified"]
OF_PARTS = ["by the case system", "fee direct", "part late", "part replaced", "part struck",
            "typed before", "typed after"]
OF_MEDIATIONS = ["guarantor", "discount", "reported late", "twice", "bounced early",
                 ("paid late", "bounced"), ("backs out", "issued again", "by hand", "part late"),
                 "part struck", "signature late"]
# Of a tuple, a life has one at most.
DISORDERS = {"plan": OF_PLANS, "plan in a suit": [*OF_PLANS, *OF_SUITS, "published in vain"],
             "judgment": OF_SUITS + OF_JUDGMENTS, "namesakes": ["notice by name"],
             "mediation": OF_SUITS + OF_MEDIATIONS}
WEIGHTS = {"plan": 8, "plan in a suit": 2, "judgment": 7, "namesakes": 1, "mediation": 3}


def draw_kind(number, rng):
    if number <= len(COVERING):
        return COVERING[number - 1]

    def draw(disorders):
        return {rng.choice(one) if isinstance(one, tuple) else one
                for one in disorders if rng.random() < 0.45}

    [story] = rng.choices(list(WEIGHTS), list(WEIGHTS.values()))
    disorders = draw(DISORDERS[story])
    if story == "judgment" and rng.random() < 0.6:
        disorders |= {"as data", *draw(OF_PARTS)}
    return story, disorders


def plan_steps(disorders, rng, punctual=0):
    """A payment is named by its instalment; "3b" is a payment of the third that bounces. The first
    `punctual` instalments are paid and reported on their days."""
    paid = [step("pay", day, str(n)) for n, day in enumerate(INSTALMENT_DAYS, 1)]
    more = []
    if "paid late" in disorders:
        n = rng.randrange(punctual, PARTS - 1)
        paid[n] = step("pay", day_after(paid[n].on), paid[n].about)
    if "reported late" in disorders:
        n = rng.randrange(punctual, PARTS)
        paid[n] = replace(paid[n], arrives=day_after(paid[n].on))
    if "overtaken" in disorders:  # by the record of the second payment
        paid[0] = replace(paid[0], arrives=day_after(paid[1].arrives))
    if "twice" in disorders:
        one = rng.choice(paid)
        more.append(replace(one, arrives=day_after(one.arrives, rng.randrange(2)), is_noise=True))
    if "bounced early" in disorders:
        pair = [noise("pay", DAYS[4], "3a"), noise("reverse", DAYS[4], "3a")]
        more += rng.sample(pair, 2)  # the reversal may overtake its payment
    if "bounced" in disorders:
        last = paid.pop()
        more = [one for one in more if one.about != last.about]
        more += [replace(last, about="3b", is_noise=True), noise("reverse", ENFORCED, "3b")]
    return [step("agree_plan", START), *paid, *more]


def suit_steps(parties, disorders):
    steps = [step("file", START)]
    if disorders & {"voucher", "fee confirmed late"}:
        steps.append(step("voucher", START))
    steps.append(Step("fee_paid", START, SERVED if "fee confirmed late" in disorders else START))
    if "struck" in disorders:
        steps += [noise("serve_wrongly", START, BORROWER), noise("strike", START, BORROWER)]
    if "other service by hand" in disorders:
        steps += [noise("enter_served", SERVED, BORROWER, on=SERVED - days(5))]
    arrives = day_after(SERVED) if "service late" in disorders else SERVED
    if "published in vain" in disorders:  # He turns up, and is served before the period ends.
        steps.append(noise("report_publication", START, BORROWER))
    if "published" in disorders:
        steps += [step("publish", START, BORROWER),
                  Step("served", START + days(PUBLICATION_DAYS), DECIDED, BORROWER)]
    steps += [Step("served", SERVED, arrives, party) for party in parties
              if party != BORROWER or "published" not in disorders]
    if "other service by hand" in disorders:
        steps.append(noise("take_back", day_after(SERVED), "enter_served"))
    if "ruling served late" in disorders:
        steps += [step("challenge", SERVED, BORROWER), step("reject_challenge", SERVED),
                  Step("ruling_served", SERVED, day_after(SERVED), BORROWER)]
    return steps


def part_steps(disorders):
    """A judgment's operative part goes from the judge to the officer."""
    arrives = ENFORCED if "part late" in disorders else DECIDED
    later = max(arrives, day_after(DECIDED))
    steps = [noise("type_part", DECIDED, MISTYPED)] * ("typed before" in disorders)
    if "part replaced" in disorders:
        steps += [noise("confirm_part", arrives, MISCOUNTED), noise("accept_part", arrives)]
    steps += [Step("confirm_part", DECIDED, arrives, RIGHT), Step("accept_part", DECIDED, arrives)]
    if "part struck" in disorders:
        steps += [noise("confirm_part", later, MISCOUNTED), noise("accept_part", later),
                  noise("strike_part", later), noise("accept_part", later)]
    if "typed after" in disorders:
        steps += [noise("type_part", later, MISTYPED), noise("type_part", later, RIGHT)]
    return steps


def mediation_steps(parties, disorders):
    """The plan becomes a 调解书 after its first instalment. The last defendant may back out."""
    last, signers = parties[-1], [BANK, *parties]
    steps = [step("request", SERVED), *(step("consent", MEDIATED, party) for party in parties)]
    if "issued again" in disorders:
        steps += [noise("issue", MEDIATED), noise("accept_part", MEDIATED),
                  noise("back_out", MEDIATED, last), noise("strike_decision", MEDIATED),
                  noise("consent", MEDIATED, last)]
    if "by hand" in disorders:
        steps += [step("mediated", MEDIATED), step("type_terms", MEDIATED, RIGHT)]
    elif "part late" in disorders:
        steps += [step("mediated", MEDIATED), Step("confirm_part", MEDIATED, DECIDED, RIGHT),
                  Step("accept_part", MEDIATED, DECIDED)]
    else:
        steps += [step("issue", MEDIATED), step("accept_part", MEDIATED)]
    if "backs out" in disorders:
        steps += [noise("back_out", MEDIATED, last), noise("consent", MEDIATED, last)]
    arrives = DECIDED if "signature late" in disorders else MEDIATED
    steps += [step("decision_served", MEDIATED, party) for party in signers[:-1]]
    steps += [Step("decision_served", MEDIATED, arrives, last),
              Step("effective", MEDIATED, arrives)]
    if "part struck" in disorders and "by hand" not in disorders:
        steps += [noise("strike_part", DAYS[4]), noise("confirm_part", DAYS[4], RIGHT)]
    return steps


def judgment_steps(parties, disorders, rng):
    served = [step("decision_served", DECIDED, party) for party in [BANK, *parties]]
    steps = [step("hear", DECIDED)] * ("as data" in disorders)
    if "decision overtaken" in disorders:  # by the news of its service on the last party
        steps.append(served.pop())
    steps += [step("decided", DECIDED), *served]
    steps += part_steps(disorders) if "as data" in disorders else [
        step("accept_judgment", DECIDED, RIGHT)]
    effective = Step("effective", EFFECTIVE, ENFORCED if "effect late" in disorders else EFFECTIVE,
                     until=PAY_BY)
    if "other days by hand" in disorders:
        steps.append(noise("enter_effective", EFFECTIVE, on=EFFECTIVE - days(8),
                           until=EFFECTIVE - days(4)))
    if "same days by hand" in disorders:
        steps.append(noise("enter_effective", EFFECTIVE, until=PAY_BY))
    steps.append(effective)
    if {"other days by hand", "preferred"} <= disorders:
        steps.append(noise("prefer", effective.arrives))
    if "twice" in disorders:
        steps.append(replace(rng.choice([effective, served[-1]]), arrives=ENFORCED, is_noise=True))
    if "other days by hand" in disorders:
        steps.append(noise("take_back", ENFORCED, "enter_effective"))
    return [*steps, step("enforcement", ENFORCED),
            Step("transfer", ENFORCED, END if "money late" in disorders else ENFORCED),
            step("enter_ended" if "ended by hand" in disorders else "ended", ENFORCED),
            *money_reviews(disorders)]


def money_reviews(disorders):
    """A reviewer confirms a difference only while money is missing. Later money overtakes it."""
    steps = []
    if "money late" in disorders and disorders & {"difference", "difference withdrawn"}:
        steps.append(noise("confirm_difference", ENFORCED))
        if "difference withdrawn" in disorders:
            steps.append(noise("take_back", ENFORCED, "confirm_difference"))
    return steps + [step("verify", END)] * ("verified" in disorders)


def namesake_steps(disorders):
    by_name = [step("notice_by_name", START)] * ("notice by name" in disorders)
    return [*by_name, step("hand_letter", SERVED, NAMESAKE)]


def tell_life(story, parties, disorders, rng):
    if story == "namesakes":
        return namesake_steps(disorders)
    steps = [] if story == "plan" else suit_steps(parties, disorders)
    if story == "mediation":
        return steps + plan_steps(disorders, rng, 1) + mediation_steps(parties, disorders)
    return steps + (judgment_steps(parties, disorders, rng) if story == "judgment"
                    else plan_steps(disorders, rng))


def in_order(steps):
    """The same facts, each reported once and on its day, and a judgment before its service."""
    facts = [replace(one, arrives=min(day for day in DAYS if day >= one.on))
             for one in steps if not one.is_noise]
    return sorted(facts, key=lambda one: (
        one.on, one.on != DECIDED or one.act not in ("hear", "decided")))


# --- a life and its account -----------------------------------------------------------------------

@dataclass
class Plan:
    """Terms, and what follows from them. A 调解书 has terms of the same kind."""
    instalments: list  # (day, fen)

    @property
    def total(self):
        return sum(fen for _, fen in self.instalments)

    def first_missed(self, payments, today):
        """The script's clock is past the hour by which the night's files are in."""
        due = 0
        for day, fen in self.instalments:
            due += fen
            if day < today and sum(paid for on, paid in payments if on <= day) < due:
                return day
        return None

    def state(self, payments, today):
        if self.first_missed(payments, today):
            return "broken"
        return "kept" if sum(paid for _, paid in payments) >= self.total else "running"

    def next_payment(self, payments):
        left = -sum(paid for _, paid in payments)
        for day, fen in self.instalments:
            left += fen
            if left > 0:
                return day, left
        return None


class MediatedDebt(SettledDebt):
    """Under a 调解书 with the terms of a plan. A missed instalment makes all due."""

    def __init__(self, plan, principal, payments, today):
        principal = min(principal, plan.total)
        self.pots = {"fee": 0, "interest": plan.total - principal, "principal": principal,
                     "delay": 0}
        self.plan, self.day, self.paid, self.has_penalty = plan.instalments, START, 0, False
        self.all_due_after = plan.first_missed(payments, today) or date.max
        for day, fen in payments:
            self.pay(day, fen)


@dataclass
class Parts:
    """The versions of a decision's operative part, as the steps so far have left them."""
    confirmed: list = field(default_factory=list)  # by the judge and not struck, the newest last
    entered: str | None = None  # by the officer
    seen: str | None = None  # the court's, when he did that
    is_outdated: bool = False  # the court has a correcting ruling that its part does not cover
    has_own_ruling: bool = False  # the officer has entered one, and nobody has answered it

    @property
    def at_court(self):
        return self.confirmed[-1] if self.confirmed else None

    def take(self, one):
        if one.act in ("confirm_part", "issue"):
            self.confirmed.append(one.about or RIGHT)
            self.is_outdated = False
        elif one.act in ("correct", "miscorrect", "strike_correction"):
            self.is_outdated = one.act != "strike_correction"
            self.has_own_ruling &= one.act != "correct"
        elif one.act in ("enter_correction", "check_correction"):
            self.has_own_ruling = one.act == "enter_correction"
        elif one.act == "strike_part":
            self.confirmed.pop()
        elif one.act == "strike_decision":
            self.confirmed, self.entered, self.seen = [], None, None
        elif one.act in ("accept_part", "accept_judgment", "type_part", "type_terms"):
            self.entered, self.seen = one.about or self.at_court, self.at_court

    @property
    def is_due(self):
        """A part that was typed before the court's came needs no second look if the two agree."""
        if self.seen is None:
            return self.entered is None or self.at_court not in (None, self.entered)
        return self.seen != self.at_court

    @property
    def is_disputed(self):
        return self.at_court is not None and self.seen == self.at_court != self.entered


@dataclass
class Memory:
    """What the rules keep from one reading of a life's pages to the next."""
    tasks: set = field(default_factory=set)
    raised: dict = field(default_factory=dict)  # {reason: the tasks that came with it}
    reported: set = field(default_factory=set)  # kinds of faults
    reading: tuple = (None, 0, None)  # the last one: its day, the steps told by then, its facts


class Life(SuedLoan):
    """A loan that is overdue on the first day. A twin lives the same life in order."""

    twin = None
    is_appealed = False  # and neither decided nor withdrawn
    is_at_court = True  # its suit is on the courts' platform
    unreported_principal = 0  # repaid according to a ledger, and so not under the suit
    cash_before_import = 0  # which the case page shows, but no report counts for the suit
    cash_in_doubt = 0  # which may have been reported twice, and so counts once
    is_on_books = False  # its claim starts from a balance, whose interest is rounded already
    rules = (*range(1, 12), 14)  # those that its account can check
    matures_on = MATURITY

    def __init__(self, number, seed, *, is_twin=False):
        self.number, self.seed, self.is_twin = number, seed, is_twin
        rng = random.Random(f"disorder/{seed}/{number}")
        self.story, self.disorders = self.draw_story(rng)
        parties = [BORROWER, *[GUARANTOR] * ("guarantor" in self.disorders)]
        steps = self.tell_story(parties, rng)
        self.steps = in_order(steps) if is_twin else sorted(steps, key=lambda one: one.arrives)
        # Lives with the same plot get the same terms, so that one twin serves them all.
        self.plot = str([seed, self.story, parties,
                         sorted(self.disorders & {"discount", "by the case system", "fee direct"}),
                         sorted(map(str, in_order(steps)))])
        super().__init__(number + TWINS_FROM * is_twin, self.matures_on, seed)
        self.detours = set()
        self.people = {BORROWER: self.loan.party.person}
        if self.loan.guarantor:
            self.people[GUARANTOR] = self.loan.guarantor
        if self.story == "namesakes":
            self.add_namesake()
        self.simulate_until(START)
        self.told, self.today, self.memory = [], START, Memory()
        self.papers = {}  # {paper: (its principal, that of the newest balance when it was drafted)}
        self.plan = self.agree_plan() if "plan" in self.story or self.is_mediation else None

    @property
    def is_mediation(self):
        return self.story == "mediation"

    @property
    def last_day_to_pay(self):
        """Its code in `last_days`. Under a 调解书, "perform" is the day of the next instalment."""
        return "finish" if self.is_mediation else "perform"

    def draw_story(self, rng):
        return draw_kind(self.number, rng)

    def tell_story(self, parties, rng):
        return tell_life(self.story, parties, self.disorders, rng)

    def choose_months(self, _number):
        return random.Random(f"months/{self.plot}").choice([6, 12])

    def choose_amount_and_method(self, _rng):
        return super().choose_amount_and_method(random.Random(f"terms/{self.plot}"))

    def choose_guarantee(self, _number):
        if self.story == "namesakes":
            return {"mode": "joint", "months": 6}
        return {"mode": "joint", "months": 36} if "guarantor" in self.disorders else None

    def add_namesake(self):
        """His period is longer, which tells the two apart in the list of deadlines."""
        first = self.loan.guarantor
        other = make_guarantor(self.rng, 5 * TWINS_FROM + self.number + TWINS_FROM * self.is_twin)
        other = replace(other, name=first.name, address=first.address + "乙")
        self.people[NAMESAKE] = other
        grant(self.rng, self.loan, self.diary, SENSITIVE, self.loan.signed - timedelta(minutes=20),
              other)
        recognise_card(self.rng, self.diary, other, f"{self.loan.number}-namesake-id",
                       self.loan.signed)
        name_party(self.diary, self.loan.signed, "保证人", other.name, other)
        self.diary.events[-1].values.update({"guarantee.mode": "连带责任保证",
                                             "guarantee.months": "9"})

    def agree_plan(self):
        total = self.contract_debt(START, [])
        if "discount" in self.disorders:
            total = total * 4 // 5
        share, odd = divmod(total, PARTS)
        return Plan(list(zip(INSTALMENT_DAYS, [*[share] * (PARTS - 1), share + odd], strict=True)))

    def __str__(self):
        told = "in order" if self.is_twin else ", ".join(sorted(self.disorders))
        return f"life {self.number} ({self.story}; {told})"

    # --- the news so far --------------------------------------------------------------------------

    def news(self, act, about=None):
        """The step that has reported this and was not undone; else None."""
        undone = {one.about for one in self.told if one.act == "take_back"}
        if any(one.act == "strike" for one in self.told):
            undone.add("serve_wrongly")
        return next((one for one in self.told if one.act == act and act not in undone
                     and about in (None, one.about)), None)

    def by_court(self, act, about=None):
        """What the docket has, rightly or not."""
        if act == "ruling_served" and about != BORROWER:
            return self.news("reject_challenge")
        return self.news(act, about) or (act == "served" and self.news("serve_wrongly", about))

    def governing(self, act, about=None):
        """Staff's entry counts while the court has reported nothing, or if a reviewer says so."""
        court, staff = self.by_court(act, about), self.news(f"enter_{act}", about)
        return (staff or court) if act == "effective" and self.news("prefer") else (court or staff)

    def differs(self, act, about=None):
        counts, staff = self.governing(act, about), self.news(f"enter_{act}", about)
        return staff and (counts.on, counts.until) != (staff.on, staff.until)

    @property
    def is_entered_during_publication(self):
        """The court counts the borrower as served when the publication ends, and staff earlier."""
        return self.news("report_publication", BORROWER) and self.news("enter_served", BORROWER)

    def last_of(self, *acts):
        return next((one.act for one in reversed(self.told) if one.act in acts), None)

    @property
    def is_backed_out(self):
        return self.last_of("consent", "back_out") == "back_out"

    @property
    def is_decided(self):
        """A 调解书 that was struck, or that a party has backed out of, decides nothing."""
        return not self.is_backed_out and self.last_of(
            "decided", "decision_served", "mediated", "issue", "strike_decision") not in (
                None, "strike_decision")

    @property
    def parts(self):
        parts = Parts()
        for one in self.told:
            parts.take(one)
        return parts

    @property
    def is_counted(self):
        """Whether the bank counts the debt by a decision."""
        return self.is_decided and self.parts.entered is not None

    @property
    def has_remark(self):
        """A slip has the reason of the judge or of the officer, which the reviewer reads."""
        parts = self.parts
        return parts.seen == parts.at_court and parts.entered in (MISCOUNTED, MISTYPED)

    @property
    def needs_answer(self):
        """The sum is stopped for more than the court's newer data, which have their own task."""
        parts = self.parts
        return self.is_counted and (parts.is_outdated or parts.has_own_ruling)

    @property
    def is_stopped(self):
        return self.needs_answer or (self.is_counted and self.parts.is_due)

    @property
    def has_all_news(self):
        """Of what has happened until today. Nothing wrong is waiting to be undone."""
        ahead = self.steps[len(self.told):]
        return not any((one.act in UNDOING and self.is_wrong_so_far(one))
                       or (one.on <= self.today and not one.is_noise) for one in ahead)

    def is_wrong_so_far(self, undoing):
        return (self.news("pay", undoing.about) if undoing.act == "reverse"
                else self.news("serve_wrongly" if undoing.act == "strike" else undoing.about))

    # --- money ------------------------------------------------------------------------------------

    def amount_of(self, payment):
        return self.plan.instalments[int(payment[0]) - 1][1]

    def payments_in(self, steps):
        """[(day, fen)] by the day of payment. A reversed payment never happened."""
        undone = {one.about for one in steps if one.act == "reverse"}
        paid = {one.about: one.on for one in steps if one.act == "pay" and one.about not in undone}
        return sorted((day, self.amount_of(name)) for name, day in paid.items())

    @property
    def payments(self):
        return self.payments_in(self.told)

    @property
    def has_gap(self):
        """A record has overtaken an earlier one, so it rests on books that the bank lacks."""
        newest = max((one.on for one in self.told if one.act in ("pay", "reverse")), default=START)
        return any(one.act == "pay" and one.on <= newest and not self.news("pay", one.about)
                   for one in self.steps)

    def books(self, payments):
        """The core system's account after these payments."""
        note = copy.deepcopy(self.note)
        for day, fen in payments:
            note.pay(day, fen)
        return note

    def contract_debt(self, day, payments):
        return sum(self.books(payments).due(day))

    @property
    def owed_fee(self):
        """Unless the judge orders otherwise, the defendants pay the fee to the court."""
        is_direct = "as data" not in self.disorders or "fee direct" in self.disorders
        return self.suit.halved_fee * is_direct

    def judged_debt(self, day):
        effective = self.governing("effective")
        suit = replace(self.suit, pay_by=effective.until if effective else None,
                       halved_fee=self.owed_fee)
        return JudgedDebt(self.note, suit).total(day) + SLIPS[self.parts.entered]

    @property
    def ordered_sum(self):
        """By the operative part that the court has now, without the fee. None: it has none."""
        if not self.parts.at_court or not self.is_decided:
            return None
        return (self.plan or self.suit.claim).total + SLIPS[self.parts.at_court]

    @property
    def cash(self):
        transferred = self.judged_debt(ENFORCED) if self.news("transfer") else 0
        return transferred + sum(fen for _, fen in self.payments) - self.cash_in_doubt

    @property
    def state(self):
        """overdue; running, kept or broken under a plan; decided, judged, stopped, awaiting or
        paid."""
        if self.is_stopped:
            return "stopped"
        if self.news("transfer") or self.news("confirm_difference"):
            return "paid"
        if self.governing("ended"):
            return "awaiting"
        if self.is_decided and not self.is_mediation:
            return "judged" if self.is_counted else "decided"
        return self.plan.state(self.payments, self.today) if self.news("agree_plan") else "overdue"

    @property
    def debts(self):
        """The sums in fen that a page may give as today's debt. None: the news does not say."""
        state, paid = self.state, self.payments
        if state == "stopped":
            return None
        if state in ("paid", "kept"):
            return {0}
        if state == "awaiting":  # interest may end with the enforcement
            return {self.judged_debt(ENFORCED), self.judged_debt(self.today)}
        if state == "judged":  # once nobody can appeal, a page may count from its own day of effect
            is_known = self.governing("effective") or self.today < EFFECTIVE
            return {self.judged_debt(self.today)} if is_known else None
        if self.is_counted and (state == "running" or self.governing("effective")):
            debt = MediatedDebt(self.plan, self.note.principal, paid, self.today)
            return {debt.total(self.today)}
        if self.is_decided or self.has_gap:
            return None
        rest = {self.plan.total - self.cash} if state == "running" else set()
        return {self.contract_debt(self.today, paid)} | rest

    # --- days and tasks ---------------------------------------------------------------------------

    def deadline_rows(self, party, source):
        """{code: day} of a defendant. source: `governing` for the bank, or `by_court`."""
        found = {}
        if not self.is_decided and self.state != "kept":
            if served := source("served", party):
                found["answer"] = working_day_from(served.on + days(ANSWER_DAYS))
            if served := source("ruling_served", party):
                found["jurisdiction_appeal"] = working_day_from(
                    served.on + days(RULING_APPEAL_DAYS))
        if self.is_mediation:
            is_at_court = source == self.by_court
            if self.ordered_sum if is_at_court else self.is_counted:
                missed = not is_at_court and self.plan.first_missed(self.payments, self.today)
                found["finish"] = missed or self.plan.instalments[-1][0]
            if source("effective") and (due := self.next_instalment(is_at_court)):
                found["perform"] = due[0]
        elif effective := source("effective"):
            found["perform"] = effective.until
        elif (served := source("decision_served", party)) and self.news("decided"):
            found["appeal"] = working_day_from(served.on + days(APPEAL_DAYS))
        return found

    def next_instalment(self, is_at_court):
        """(day, fen) under a 调解书. The court sees no payments, so it goes by the calendar."""
        if is_at_court:
            return self.ordered_sum and next(
                (one for one in self.plan.instalments if one[0] >= self.today), None)
        return self.is_counted and self.state == "running" and self.plan.next_payment(self.payments)

    @property
    def named_tasks(self):
        """{(role, code): whether that person must have this task now}"""
        parts, is_decided = self.parts, self.is_decided
        is_entered = is_decided and (self.is_mediation or self.news("decided"))
        return {("officer", "part_due"): is_decided and parts.is_due,
                ("reviewer", "part_review"): is_decided and (parts.is_disputed or self.has_remark),
                ("officer", "sum_stopped"): self.needs_answer,
                ("officer", "settlement_declined"): self.is_backed_out,
                ("officer", "settlement_kept"): self.state == "kept",
                ("judge", "operative"): is_entered and not parts.at_court
                and not self.news("enforcement")}

    @property
    def reasons(self):
        """All else that needs a person now."""
        state = self.state
        return {reason for reason, holds in {
            "a broken plan": state == "broken",
            "a remainder to waive": state == "kept",
            "money that has not arrived": state == "awaiting",
            "a debt settled by hand": state == "paid" and self.news("transfer")
            and not self.news("verify"),
            "two days of service": self.differs("served", BORROWER)
            or self.is_entered_during_publication,
            "two days of effect": self.differs("effective"),
            "a name that fits two parties": self.news("notice_by_name"),
        }.items() if holds}


def make_lives(numbers, seed):
    lives, twins = [Life(number, seed) for number in numbers], {}
    for life in lives:
        if life.plot not in twins:
            twins[life.plot] = Life(life.number, seed, is_twin=True)
        life.twin = twins[life.plot]
    return lives


def with_twins(lives):
    return list(dict.fromkeys(one for life in lives for one in (life, life.twin) if one))
