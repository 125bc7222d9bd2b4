#!/usr/bin/env python3
"""The claim of an overdue loan, calculated a second time: day by day, as section 4 of the page on
the calculation tells it, so that the program in C has somebody to agree with.

    second_claim.py < CLAIM          one claim; the answer has all but the free `detail`
    second_claim.py --lines          a claim a line in, an answer a line out
    second_claim.py --vectors FILE   compares with published examples

Money is in fen, rates are in 10⁻¹⁰ per cent, and nothing is rounded but where `half_up` stands."""
import json
import sys
from calendar import monthrange
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import date, timedelta
from fractions import Fraction
from typing import Any

from second_claim_input import (
    PER_CENT,
    Claim,
    Cost,
    Payment,
    RefusedError,
    Terms,
    read_claim,
    read_fee,
)

Json = dict[str, Any]
DAY = timedelta(days=1)
KINDS = {"interest": "期内利息", "penalty": "罚息", "compound": "复利"}
PAID_ON = {"overdue": "principal", "not_due": "principal", "accrued": "interest"}


def half_up(exact: Fraction) -> int:
    return (2 * exact.numerator + exact.denominator) // (2 * exact.denominator)


@dataclass
class Part:
    start: date
    end: date
    base: int
    rate: int


@dataclass
class Days:
    """A sum over days of base × rate, and the parts in which it is shown."""
    day_base: int
    sum: int = 0
    parts: list[Part] = field(default_factory=list)
    month: int = 0  # the days of a period that counts as one month

    def add(self, day: date, base: int, rate: int) -> None:
        if base == 0 or rate == 0:
            return
        self.sum += base * rate
        last = self.parts[-1] if self.parts else None
        if last and (last.end, last.base, last.rate) == (day, base, rate):
            last.end = day + DAY
        else:
            self.parts.append(Part(day, day + DAY, base, rate))

    def rounded(self) -> int:
        return half_up(Fraction(self.sum, 100 * PER_CENT * self.day_base))


@dataclass
class Item:
    """The posted interest of one period."""
    pay_day: date
    due: date
    unpaid: int
    compound: Days


class Note:
    def __init__(self, terms: Terms) -> None:
        self.terms = terms
        bankruptcy = terms.bankruptcy_on or date.max
        self.due = min(terms.maturity, terms.accelerated_on or date.max, bankruptcy)
        self.end = min(terms.cutoff, bankruptcy)
        self.principal_paid = 0
        self.dues = {given.to: given.due for given in terms.pay_days}
        self.period = self.period_from(terms.interest_from)
        self.paid_ahead = 0
        self.items: list[Item] = []
        self.compound_paid = 0
        self.open_penalty = Days(terms.day_base)
        self.penalty_due = 0
        self.posted: list[Days] = []     # every period
        self.penalties: list[Days] = []  # every stretch between payments
        self.excess = 0                  # over 24 %
        self.principal_days = 0

    # Rates and days

    def contract_rate(self, day: date) -> int:
        rate = self.terms.annual_rate
        for step in self.terms.rate_steps:
            if step.start <= day:
                rate = step.annual_rate
        return rate

    def penalty_rate(self, day: date) -> int:
        if self.terms.penalty_rate is not None:
            return self.terms.penalty_rate
        surcharged = self.contract_rate(day) * (100 * PER_CENT + self.terms.penalty_surcharge)
        assert surcharged % (100 * PER_CENT) == 0
        return surcharged // (100 * PER_CENT)

    def compound_rate(self, day: date) -> int:
        if self.terms.compound_mode == "none":
            return 0
        if self.terms.compound_mode == "contract_then_penalty" and day < self.due:
            return self.contract_rate(day)
        return self.penalty_rate(day)

    def is_pay_day(self, day: date) -> bool:
        last = min(self.due, self.end)
        return self.terms.interest_from < day <= last and (
            day == last or (day in self.dues if self.dues else self.is_posting_day(day - DAY)))

    def period_from(self, first: date) -> Days:
        days = next((n for n in range(1, 32) if self.is_pay_day(first + n * DAY)), 0)
        is_month = self.terms.months and days >= 28
        return Days(12 * days, month=days) if is_month else Days(self.terms.day_base)

    def is_posting_day(self, day: date) -> bool:
        months = {"monthly": range(1, 13), "quarterly": (3, 6, 9, 12), "at_maturity": ()}
        return day.month in months[self.terms.posting] and day.day == min(
            self.terms.posting_day, monthrange(day.year, day.month)[1])

    # Principal

    def left(self) -> int:
        return self.terms.principal - self.principal_paid

    def overdue(self, day: date) -> int:
        fallen_due = self.terms.principal if day >= self.due else sum(
            instalment.principal for instalment in self.terms.schedule if instalment.due <= day)
        return max(0, fallen_due - self.principal_paid)

    def not_due(self, day: date) -> int:
        return self.left() - self.overdue(day)

    # What a day does

    def post(self, day: date) -> None:
        unpaid = self.period.rounded() - self.paid_ahead
        self.items.append(Item(day, self.dues.get(day) or day, unpaid, Days(self.terms.day_base)))
        self.posted.append(self.period)
        self.period = self.period_from(day)
        self.paid_ahead = 0

    def bear(self, day: date) -> None:
        contract, penalty, compound = (
            self.contract_rate(day), self.penalty_rate(day), self.compound_rate(day))
        self.period.add(day, self.not_due(day), contract)
        self.open_penalty.add(day, self.overdue(day), penalty)
        bearing = [item for item in self.items if item.due <= day]
        for item in bearing:
            item.compound.add(day, item.unpaid, compound)
        if self.left() > 0:
            borne = (self.not_due(day) * contract + self.overdue(day) * penalty
                     + sum(item.unpaid for item in bearing) * compound)
            self.excess += max(0, borne - self.left() * 24 * PER_CENT)
            self.principal_days += self.left()

    def round_penalty(self) -> None:
        self.penalty_due += self.open_penalty.rounded()
        self.penalties.append(self.open_penalty)
        self.open_penalty = Days(self.terms.day_base)

    # What is owed

    def interest_due(self) -> int:
        return sum(item.unpaid for item in self.items)

    def compound_due(self) -> int:
        return sum(item.compound.rounded() for item in self.items) - self.compound_paid

    def interest_group(self) -> int:
        return self.interest_due() + self.penalty_due + self.compound_due()

    def cut(self) -> int:
        excess = Fraction(self.excess, 100 * PER_CENT * self.terms.day_base)
        return min(half_up(excess), self.interest_group())

    # Payments

    def pots(self, day: date) -> tuple[list[str], list[str]]:
        """The pots of the first and of the second pass, in their order."""
        group = list(self.terms.interest_order)
        if self.terms.allocation == "principal_first":
            return ["overdue", "costs", *group], ["not_due", "accrued"]
        if self.terms.allocation == "principal_first_90" and any(
                (day - due).days > 90 for due in self.unpaid_since()):
            return ["costs", "overdue", *group], ["not_due", "accrued"]
        return ["costs", *group, "overdue"], ["accrued", "not_due"]

    def unpaid_since(self) -> Iterator[date]:
        """May also return days that are still to come."""
        yield from (item.pay_day for item in self.items if item.unpaid > 0)
        fallen_due = 0
        for instalment in self.terms.schedule:
            fallen_due += instalment.principal
            if instalment.due < self.due and fallen_due > self.principal_paid:
                yield instalment.due
                return
        if self.left() > 0:
            yield self.due

    def take(self, pot: str, day: date, money: int) -> int:
        """Pays up to `money` into a pot other than the costs. Returns what it took."""
        match pot:
            case "interest":
                return sum(take_interest(self.items, money))
            case "penalty":
                taken = min(money, self.penalty_due)
                self.penalty_due -= taken
            case "compound":
                taken = min(money, self.compound_due())
                self.compound_paid += taken
            case "accrued":
                taken = min(money, self.period.rounded() - self.paid_ahead)
                self.paid_ahead += taken
            case _:
                taken = min(money, self.overdue(day) if pot == "overdue" else self.not_due(day))
                self.principal_paid += taken
        return taken


def take_interest(items: list[Item], money: int) -> Iterator[int]:
    for item in items:
        taken = min(money, item.unpaid)
        item.unpaid -= taken
        money -= taken
        yield taken


class Walk:
    """Every day of a claim from the first note's first to the cutoff."""

    def __init__(self, claim: Claim) -> None:
        self.notes = [Note(terms) for terms in claim.notes]
        self.cutoff = claim.notes[0].cutoff
        self.costs: list[Cost] = [*claim.costs, *(c for note in claim.notes for c in note.costs)]
        self.cost_unpaid = [cost.amount for cost in self.costs]
        self.undated_cost_arose = min(note.due for note in self.notes)
        self.overpaid = 0
        self.taken: list[Json] = []  # the steps of the payments
        self.is_undated_cost_paid = False

        day = min(note.interest_from for note in claim.notes)
        while day < self.cutoff:
            self.post(day)
            self.pay(day, claim.payments, self.by_turn(day))
            for note in self.notes:
                self.pay(day, note.terms.payments, [note])
            for note in self.notes:
                if note.terms.interest_from <= day < note.end:
                    note.bear(day)
            day += DAY
        self.post(self.cutoff)
        for note in self.notes:
            note.round_penalty()

    def post(self, day: date) -> None:
        for note in self.notes:
            if note.is_pay_day(day):
                note.post(day)

    def by_turn(self, day: date) -> list[Note]:
        return sorted((note for note in self.notes if note.terms.interest_from <= day),
                      key=lambda note: (-note.penalty_rate(day), note.due))

    def pay(self, day: date, payments: tuple[Payment, ...], notes: list[Note]) -> None:
        for payment in payments:
            if payment.date == day:
                self.pay_one(payment, notes)

    def pay_one(self, payment: Payment, notes: list[Note]) -> None:
        money = payment.amount
        splits = [dict.fromkeys(("costs", "interest", "penalty", "compound", "principal"), 0)
                  for _ in self.notes]
        second_pass = []
        for note in notes:
            if money > 0:
                note.round_penalty()
                first, second = note.pots(payment.date)
                second_pass.append((note, second))
                money -= self.fill(first, note, payment.date, money, splits)
        for note, second in second_pass:
            money -= self.fill(second, note, payment.date, money, splits)
        self.overpaid += money
        self.taken += [
            {"kind": "payment", "note": number, "date": str(payment.date),
             "amount": yuan(-sum(split.values())),
             "split": {pot: yuan(amount) for pot, amount in split.items()}}
            for number, split in enumerate(splits, 1) if any(split.values())]

    def fill(self, pots: list[str], note: Note, day: date, money: int,
             splits: list[dict[str, int]]) -> int:
        """Returns how much of the money the pots took."""
        split = splits[self.notes.index(note)]
        left = money
        for pot in pots:
            taken = (self.take_costs(day, left) if pot == "costs" else note.take(pot, day, left))
            split[PAID_ON.get(pot, pot)] += taken
            left -= taken
        return money - left

    def take_costs(self, day: date, money: int) -> int:
        left = money
        for i, cost in enumerate(self.costs):
            if (cost.date or self.undated_cost_arose) <= day:
                taken = min(left, self.cost_unpaid[i])
                self.cost_unpaid[i] -= taken
                left -= taken
                self.is_undated_cost_paid |= taken > 0 and cost.date is None
        return money - left


# The answer

def yuan(fen: int) -> str:
    return f"{'-' if fen < 0 else ''}{abs(fen) // 100}.{abs(fen) % 100:02}"


def rate_text(rate: int) -> str:
    return f"{rate // PER_CENT}.{rate % PER_CENT:010}".rstrip("0").rstrip(".")


def printed_term(part: Json, days: Days) -> str:
    share = "1" if part["days"] == days.month else f"{part['days']}/{days.month}"
    time = f"12×{share}个月" if days.month else f"{days.day_base}×{part['days']}天"
    whole, fen = part["base"].split(".")
    return f"{int(whole):,}.{fen}元×{part['rate']}%÷{time}"


def days_step(kind: str, number: int, days: Days, months: bool) -> Json:
    parts = [{"from": str(part.start), "to": str(part.end), "days": (part.end - part.start).days,
              "base": yuan(part.base), "rate": rate_text(part.rate)} for part in days.parts]
    terms = (f"{p['base']}元×{p['rate']}%÷{days.day_base}×{p['days']}天" for p in parts)
    printed = f"{KINDS[kind]} = {' + '.join(printed_term(p, days) for p in parts)}"
    return {"kind": kind, "note": number, "from": parts[0]["from"], "to": parts[-1]["to"],
            "days": sum((part.end - part.start).days for part in days.parts),
            "amount": yuan(days.rounded()), "parts": parts,
            "formula": f"{KINDS[kind]} = {' + '.join(terms)}",
            **({"printed_formula": printed} if months else {})}


def steps(walk: Walk) -> Iterator[Json]:
    for number, note in enumerate(walk.notes, 1):
        yield {"kind": "principal", "note": number, "amount": yuan(note.terms.principal)}
        compounds = [item.compound for item in note.items]
        for kind, sums in zip(KINDS, (note.posted, note.penalties, compounds), strict=True):
            yield from (days_step(kind, number, days, note.terms.months)
                        for days in sums if days.rounded() > 0)
    for cost in walk.costs:
        yield {"kind": "cost", "name": cost.name, "amount": yuan(cost.amount)}
    yield from walk.taken


def note_answer(note: Note) -> Json:
    cutoff = note.terms.cutoff
    is_bearing = cutoff == note.end and cutoff != note.terms.bankruptcy_on
    return {
        "principal": yuan(note.left()),
        "interest": yuan(note.interest_due()),
        "penalty": yuan(note.penalty_due),
        "compound": yuan(note.compound_due()),
        "overdue": yuan(note.overdue(cutoff)),
        "penalty_rate": rate_text(note.penalty_rate(cutoff) if is_bearing else 0),
        "compound_rate": rate_text(note.compound_rate(cutoff) if is_bearing else 0),
    }


def is_not_due(note: Note) -> bool:
    cutoff = note.terms.cutoff
    return note.due >= cutoff and (
        cutoff == note.terms.interest_from or note.not_due(cutoff - DAY) > 0)


def is_surcharge_high(note: Note) -> bool:
    if note.terms.penalty_rate is None:
        return note.terms.penalty_surcharge > 50 * PER_CENT
    return 2 * note.terms.penalty_rate > 3 * note.contract_rate(note.due)


def warnings(walk: Walk, claim: Claim) -> Iterator[str]:
    if any(note.cut() > 0 for note in walk.notes):
        yield "over_24"
    if any(is_not_due(note) for note in walk.notes):
        yield "not_due"
    if walk.overpaid > 0:
        yield "overpaid"
    payments = [*claim.payments, *(p for note in claim.notes for p in note.payments)]
    if any(note.bankruptcy_on and payment.date >= note.bankruptcy_on
           for note in claim.notes for payment in payments):
        yield "after_bankruptcy"
    if any(is_surcharge_high(note) for note in walk.notes):
        yield "surcharge_high"
    if walk.is_undated_cost_paid:
        yield "undated_cost_paid"


def calculate(claim: Claim) -> Json:
    walk = Walk(claim)
    notes = walk.notes
    principal = sum(note.left() for note in notes)
    costs = sum(walk.cost_unpaid)
    group = sum(note.interest_group() for note in notes)
    cut = sum(note.cut() for note in notes)

    accrued = sum(days.rounded() for note in notes for days in (
        *note.posted, *note.penalties, *(item.compound for item in note.items)))
    principal_years = sum(
        (Fraction(note.principal_days, note.terms.day_base) for note in notes), Fraction())
    average_cut = min(group, max(0, accrued - half_up(principal_years * 24 / 100)))
    return {
        "principal": yuan(principal),
        "interest": yuan(sum(note.interest_due() for note in notes)),
        "penalty": yuan(sum(note.penalty_due for note in notes)),
        "compound": yuan(sum(note.compound_due() for note in notes)),
        "costs": yuan(costs),
        "total": yuan(principal + group + costs),
        "effective_rate": yuan(half_up(accrued / principal_years * 10000))
        if principal_years else "0.00",
        "limit_24": {"cut": yuan(cut), "supportable": yuan(group - cut),
                     "by_average": yuan(group - average_cut)},
        "overpaid": yuan(walk.overpaid),
        "notes": [note_answer(note) for note in notes],
        "warnings": [{"code": code} for code in warnings(walk, claim)],
        "steps": list(steps(walk)),
    }


# Section 7: up to each limit in yuan, so many tenths of a per cent.
FEE_BANDS = [(10_000, 0), (100_000, 25), (200_000, 20), (500_000, 15), (1_000_000, 10),
             (2_000_000, 9), (5_000_000, 8), (10_000_000, 7), (20_000_000, 6), (10**12, 5)]


def calculate_fee(amount: int) -> Json:
    fee, floor = Fraction(50_00), 0
    for limit, per_mille in FEE_BANDS:
        fee += Fraction(max(0, min(amount, limit * 100) - floor) * per_mille, 1000)
        floor = limit * 100
    return {"full": yuan(half_up(fee)), "half": yuan(half_up(fee / 2))}


def answer(text: bytes, is_fee: bool = False) -> Json:
    try:
        return calculate_fee(read_fee(text)) if is_fee else calculate(read_claim(text))
    except RefusedError as refused:
        return {"errors": [{"pointer": pointer, "code": code}
                           for pointer, code in sorted(refused.defects)]}


def error_codes(errors: list[Json]) -> set[tuple[str, str]]:
    return {(error["pointer"], error["code"]) for error in errors}


def compare_with_vectors(path: str) -> int:
    """An example may leave members of the answer out."""
    failed = 0
    with open(path, encoding="utf-8") as lines:
        for vector in map(json.loads, lines):
            text = vector["raw"] if "raw" in vector else json.dumps(vector["input"])
            result = answer(text.encode(), vector["about"].startswith("fee"))
            if "error" in vector:
                is_same = error_codes(result.get("errors", [])) == error_codes(vector["error"])
            else:
                is_same = all(result.get(k) == v for k, v in vector["output"].items())
            if not is_same:
                failed += 1
                print("FAIL", vector["about"], json.dumps(result, ensure_ascii=False), sep="\n  ")
    return failed


def main(arguments: list[str]) -> int:
    if arguments[:1] == ["--vectors"]:
        return min(1, compare_with_vectors(arguments[1]))
    if arguments == ["--lines"]:
        for line in sys.stdin.buffer:
            print(json.dumps(answer(line.rstrip(b"\n")), ensure_ascii=False), flush=True)
        return 0
    result = answer(sys.stdin.buffer.read())
    print(json.dumps(result, ensure_ascii=False))
    return int("errors" in result)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
