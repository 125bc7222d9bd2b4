"""The lives of test_disorder.py that draw a route to court. Staff hand the suit in, and enter what
the court does. The twin goes through the platform, and rule 12 compares the two. The borrower pays
a part while the suit is pending, and the officer may then try to draft it again."""
from dataclasses import replace

from support.year.borrower import BANK, days

from disorder_appeals import number_of
from disorder_imports import ImportHands
from disorder_lives import (DECIDED, EFFECTIVE, MEDIATED, PAY_BY, RIGHT, SERVED, START, Life, noise,
                            step)
from suit_facts import COURTS
from suit_year_court import CODES, FEE_DAYS
from suit_year_loan import half_fee, yuan
from suit_year_staff import REASON

ROUTES_FROM = 4001  # the number of the first of these lives
# At the counter staff use the plain entry, and elsewhere 登记已提交.
PLATFORM, COUNTER, ONLINE_SERVICE = "platform", "counter", "online_service"
ROUTES_COVERING = [{COUNTER, "guarantor", "drafted again"},
                   {ONLINE_SERVICE, "guarantor", "reported late", "entered twice"}]
OF_ROUTES = ["guarantor", "drafted again", "reported late", "entered twice"]
PAID_SHARE = 4  # a quarter of the principal


class RoutedLife(Life):
    rules = (12, 14)

    def draw_story(self, rng):
        place = self.number - ROUTES_FROM
        if place < len(ROUTES_COVERING):
            return "routes", ROUTES_COVERING[place]
        return "routes", {rng.choice([PLATFORM, COUNTER, ONLINE_SERVICE]),
                          *(one for one in OF_ROUTES if rng.random() < 0.5)}

    @property
    def route(self):
        by_hand = self.disorders & {COUNTER, ONLINE_SERVICE}
        return by_hand.pop() if by_hand and not self.is_twin else PLATFORM

    @property
    def is_at_court(self):
        return self.route == PLATFORM

    def tell_story(self, parties, _rng):
        paid = step("pay", SERVED, "1")
        return [step("file", START), step("fee_paid", START),
                *(step("served", SERVED, party) for party in parties),
                replace(paid, arrives=MEDIATED) if "reported late" in self.disorders else paid,
                *[noise("draft_again", MEDIATED)] * ("drafted again" in self.disorders),
                step("decided", DECIDED),
                *(step("decision_served", DECIDED, party) for party in [BANK, *parties]),
                step("type_claim", DECIDED, RIGHT), step("effective", EFFECTIVE, until=PAY_BY)]

    def amount_of(self, _payment):
        return self.note.principal // PAID_SHARE

    @property
    def is_counted(self):
        return bool(self.news("type_claim"))

    @property
    def is_stopped(self):
        return False


def make_routed_lives(numbers, seed):
    lives, twins = [RoutedLife(number, seed) for number in numbers], {}
    for life in lives:
        if life.plot not in twins:
            twins[life.plot] = RoutedLife(life.number, seed, is_twin=True)
        life.twin = twins[life.plot]
    return lives


class RouteChoosingHands(ImportHands):
    def file(self, life, one):
        if life.is_at_court:
            yield from super().file(life, one)
            return
        self.office.sue(life)
        self.office.approve(life)
        life.suit.claim = life.claim_of(one.on)
        self.officer.ask(f"suits/{life.suit.reference}/archive", {"act": "archive"})
        if "entered twice" in life.disorders:
            self.hand_in(life, one)
            self.take_back(life, replace(one, about="hand_in"))
        self.hand_in(life, one)
        code = CODES[COURTS[life.loan.sub_branch]].removeprefix("鲁99")
        self.enter(life, one, "accepted", case_no=number_of(life, f"{code}民初"), way="simple")
        self.enter(life, one, "fee_due", until=str(one.on + days(FEE_DAYS)))

    def hand_in(self, life, one):
        if life.route == COUNTER:
            return self.enter(life, one, "filed")
        said = self.officer.ask("hand-ins", {"references": [life.suit.reference],
                                             "on": str(one.on), "way": life.route})
        assert said["filed"], said
        return None

    def tell(self, life, one, event, **says):
        if life.is_at_court:
            yield from super().tell(life, one, event, **says)
            return
        party = {"party": life.party_names.get(one.about, "bank")} if one.about else {}
        self.enter(life, one, event, **party, **{key: str(value) for key, value in says.items()})

    def draft_again(self, life, _one):
        """Whatever the bank answers, the court keeps the complaint that it has."""
        yield lambda: not self.officer.ask(f"suits/{life.suit.reference}/draft",
                                           {"decisions": {}}).get("waits")

    def type_claim(self, life, _one):
        """The judgment grants the claim, so the officer leaves its sums as the form has them."""
        yield lambda: "judgment" in str(self.office.judged(life)["stages"])
        self.office.press_judged(life, "judgment", fee=yuan(half_fee(life.suit.claim.total)),
                                 reason=REASON)
