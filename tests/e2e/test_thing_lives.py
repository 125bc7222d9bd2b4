#!/usr/bin/env python3
"""Draws the true lives of a case's things, and enters them as staff do: on either loan, late,
twice and wrongly, from the thing's row, by name and from a batch. All people are invented.

    test_thing_lives.py [FIRST_SEED [CASES]]"""
import random
import sys
from collections import Counter
from dataclasses import dataclass, field
from datetime import date, timedelta

from support.bank.monthly_bank import CASES
from support.bank.reconciling_bank import TODAY, ReconcilingBank, case
from support.consortium import Checks, Consortium
from support.court.judgment_files import prefilled_values
from support.waiting import settle
from support.year.simulation import set_simulated_date

from old_loans import scan

check = Checks()
KINDS = {"工资账户": "存款", "商铺": "不动产或其他"}
PROOF = scan("裁定书")


@dataclass(eq=False)
class Freeze:
    until: date
    is_waiting: bool
    has_ended: bool = False
    id: str | None = None


@dataclass(eq=False)
class Thing:
    name: str
    freezes: list = field(default_factory=list)
    cash: int = 0
    is_gone: bool = False
    id: str | None = None


@dataclass(eq=False)
class Fact:
    enter: object
    after: list  # the facts that it names, which staff must have entered


class Case:
    def __init__(self, bank, seed):
        self.bank, self.seed, self.random = bank, seed, random.Random(seed)
        self.suits = [bank.suit(f"AJ-{seed}{letter}") for letter in ("", "B")]
        self.facts, self.payments, self.days = [], {}, set()
        names = ["工资账户", "工资账户", "商铺", "商铺"]
        self.things = [Thing(name) for name in self.random.sample(names, 3)]
        for thing in self.things:
            self.draw(thing)

    # --- the truth ---

    def day(self, earliest):
        """No two acts of a case share a day, so a day finds its act among the choices."""
        day = earliest + timedelta(self.random.randint(1, 12))
        while day in self.days:
            day += timedelta(1)
        self.days.add(day)
        return day

    def fact(self, enter, *values, after=()):
        self.facts.append(Fact(lambda: enter(*values), list(after)))
        return self.facts[-1]

    def draw(self, thing):
        frozen = [self.draw_freeze(thing) for _ in range(self.random.choice((1, 1, 2)))]
        day = self.day(date(2026, 6, 1))
        if thing.name == "工资账户":
            seized = self.fact(self.press, thing, "登记扣划", {"on": day}, after=frozen)
            self.draw_payments(thing, f"扣划 {day}", day, seized)
            return
        while not thing.is_gone and day < date(2026, 8, 20) and self.random.random() < 0.8:
            day = self.draw_sale(thing, day, frozen)

    def draw_freeze(self, thing):
        on, is_waiting = self.day(date(2026, 1, 5)), self.random.random() < 0.3
        freeze = Freeze(on + timedelta(self.random.randint(330, 364)), is_waiting)
        thing.freezes.append(freeze)
        terms = [(on, freeze.until)]
        if self.random.random() < 0.5:
            renewed = self.day(on + timedelta(60))
            freeze.until = renewed + timedelta(self.random.randint(330, 364))
            terms = [(on, renewed + timedelta(5)), (renewed, freeze.until)]
        facts = [self.fact(self.freeze, thing, freeze, *term, is_waiting) for term in terms]
        if is_waiting and self.random.random() < 0.5:
            freeze.is_waiting = False
            facts.append(self.fact(self.on_freeze, "property", "freeze_first", thing, freeze,
                                   self.day(date(2026, 5, 1)), after=facts))
        if self.random.random() < 0.2:
            freeze.has_ended = True
            self.fact(self.on_freeze, "enter", "released", thing, freeze,
                      self.day(date(2026, 5, 15)), after=facts)
        return facts[-1]

    def draw_sale(self, thing, day, frozen):
        listed = self.day(day)
        auction = self.day(listed + timedelta(10))
        steps = [self.fact(self.press, thing, "登记挂拍", {"on": listed, "until": auction},
                           after=frozen)] if self.random.random() < 0.6 else []
        outcome = self.random.choice(("流拍", "default", "部分", "全部", "全部"))
        sold = self.fact(self.press, thing, "登记拍卖结果",
                         {"on": auction, "outcome": "流拍" if outcome == "流拍" else "成交"},
                         after=frozen)
        day = self.day(auction)
        if outcome == "default":
            self.fact(self.on_sale, thing, "解除成交", auction, {"on": day}, after=[sold])
        elif outcome != "流拍":
            thing.is_gone = outcome == "全部"
            # The row of a thing that is gone offers no further step.
            earlier = [*self.facts] if thing.is_gone else [sold, *steps]
            self.fact(self.rule, thing, auction, day, outcome, after=earlier)
            self.draw_payments(thing, f"成交 {auction}", day, sold)
            for freeze in thing.freezes:
                freeze.has_ended |= thing.is_gone
        return day

    def draw_payments(self, thing, source, day, after):
        for _ in range(self.random.randint(1, 2)):
            amount = self.random.randint(100, 9000)
            thing.cash += amount
            self.fact(self.pay, source, day, self.day(day), amount, after=[after])

    # --- what staff do ---

    def suit(self):
        return self.random.choice(self.suits)

    def rows(self, suit=None):
        return self.bank.officer.must_send(f"suits/{suit or self.suit()}/timeline")["property"]

    def send(self, suit, body):
        body = {key: str(value) if isinstance(value, date) else value
                for key, value in body.items() if value is not None}
        proof = {"proof": PROOF} if body["act"] == "enter" else {}
        return self.bank.officer.send(f"suits/{suit}/days", body, **proof)

    def enter(self, suit, body):
        status, said = self.send(suit, body)
        assert status == 200, f"seed {self.seed}: a true fact is refused: {body}: {said}"
        if self.random.random() < 0.3:
            other = self.suit()
            status, again = self.send(other, body | {"suit": other})
            assert status == 409 or again.get("is_repeated"), \
                f"seed {self.seed}: entered twice: {body}: {again}"
        return said

    def freeze(self, thing, freeze, on, until, is_waiting):
        suit = self.suit()
        body = {"act": "enter", "event": "preserved", "suit": suit, "on": on, "until": until,
                "thing": thing.name, "kind": KINDS[thing.name],
                "rank": "轮候" if is_waiting else None}
        has_namesake = any(one.id and one.name == thing.name for one in self.things)
        if has_namesake:
            status, said = self.send(suit, body)
            assert status == 409 and "同名财产" in str(said), \
                f"seed {self.seed}: a namesake is joined without a question: {said}"
            body |= {"pick": freeze.id or thing.id or "new", "token": f"{self.seed}/{on}"}
        if self.random.random() < 0.5:
            body["if_new"] = True
        self.enter(suit, body)
        self.learn_identifiers(thing, freeze)
        if self.random.random() < 0.3:
            wrong = self.enter(suit, {"act": "enter", "event": "released", "on": TODAY,
                                      "pick": freeze.id, "thing": thing.name})
            self.bank.officer.must_send(f"suits/{suit}/days", {
                "act": "take_back", "record": wrong["record"], "reason": "看错了"})

    def learn_identifiers(self, thing, freeze):
        known = {one.id for own in self.things for one in (own, *own.freezes)}
        for row in (one["thing"] for one in self.rows()):
            for shown in row.get("freezes", []):
                if shown["id"] not in known:
                    thing.id, freeze.id = row["id"], shown["id"]
        thing.id = thing.id or thing.name

    def on_freeze(self, act, event, thing, freeze, on):
        self.enter(self.suit(), {"act": act, "event": event, "pick": freeze.id, "on": on,
                                 "thing": thing.name})

    def act_of_row(self, suit, thing, is_wanted):
        [row] = [one for one in self.rows(suit) if one["thing"].get("id", thing.name) == thing.id]
        [act] = [one for one in row["acts"] if is_wanted(one)]
        return act, prefilled_values(act) | act["with"] | {"act": act["event"]}

    def press(self, thing, name, values):
        suit = self.suit()
        self.enter(suit, self.act_of_row(suit, thing, lambda act: act["name"] == name)[1] | values)

    def act_on_sale(self, suit, thing, name, sold_on):
        return self.act_of_row(suit, thing, lambda act: act["name"] in (name, f"{name}：{sold_on}"))

    def on_sale(self, thing, name, sold_on, values):
        suit = self.suit()
        self.enter(suit, self.act_on_sale(suit, thing, name, sold_on)[1] | values)

    def rule(self, thing, sold_on, on, extent):
        suit = self.suit()
        act, body = self.act_on_sale(suit, thing, "登记成交裁定", sold_on)
        ends = {one["key"]: "解除" for one in act["fields"] if one["key"].startswith("ends_")}
        self.enter(suit, body | ends | {"on": on, "extent": extent})

    def pay(self, source, day, on, amount):
        suit = self.suit()
        route = f"suits/{suit}/judged"
        [asked] = [one for one in self.bank.officer.must_send(route)["receipt"]["fields"]
                   if one["key"] == "source"]
        [label] = [one for one in asked["choices"] if one.startswith(source)]
        assert not asked["optional"] and "known" not in asked, asked
        said = self.bank.officer.must_send(route, {
            "act": "receipt", "on": str(on), "amount": str(amount), "payer": "法院划转",
            "source": label})
        self.payments[said["record"]] = str(day)

    def enter_all(self):
        waiting = list(self.facts)
        while waiting:
            fact = self.random.choice([one for one in waiting
                                       if not any(other in waiting for other in one.after)])
            fact.enter()
            waiting.remove(fact)

    # --- what the program must then know ---

    def judge(self, listed):
        pages = [self.bank.officer.must_send(f"suits/{suit}/days") for suit in self.suits]
        ends = Counter(row.get("latest") for page in pages for row in page["rows"]
                       if row["code"] == "renew")
        check(f"seed {self.seed}: each freeze that stands has one reminder, and no other has",
              ends == Counter(None if one.is_waiting else str(one.until) for thing in self.things
                              for one in thing.freezes if not one.has_ended), ends)
        asks = [ask["title"] for page in pages for ask in page["asks"]]
        check(f"seed {self.seed}: nothing is doubted or awaited", not asks, asks)
        truth = {one.id: (f"{one.cash}.00" if one.cash else None, one.is_gone)
                 for one in self.things}
        in_tab = [row for row in listed if row["suit"]["reference"] in self.suits]
        for rows in (*map(self.rows, self.suits), in_tab):
            shown = [row["thing"] for row in rows]
            check(f"seed {self.seed}: each list has each thing once, with its money",
                  len(shown) == len(truth) and truth == {
                      one["id"]: (one.get("cash"), "is_gone" in one) for one in shown}, shown)
        days = {one["record"]: one.get("seized_on") for suit in self.suits for one in
                self.bank.officer.must_send(f"suits/{suit}/judged")["debt"]["came_in"]}
        check(f"seed {self.seed}: each payment has its source's day", days == self.payments,
              (days, self.payments))


def main():
    first, count = [int(one) for one in sys.argv[1:]] + [1, 4][len(sys.argv) - 1:]
    seeds = range(first, first + count)
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = ReconcilingBank(chain)
        bank.carry_out(CASES, [case(seed, "2025-12-31", 合同编号=f"AJ-{seed}{letter}")
                               for seed in seeds for letter in ("", "B")])
        cases = [Case(bank, seed) for seed in seeds]
        for one in cases:
            one.enter_all()
        settle()
        listed = bank.officer.must_send("property?rows=all")["rows"]
        for one in cases:
            one.judge(listed)
    check.finish()


if __name__ == "__main__":
    main()
