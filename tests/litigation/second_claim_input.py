"""The input of a claim, read and refused as the page on the calculation says (sections 1, 2, 6).

`read_claim` and `read_fee` return what was asked for, or raise `RefusedError` with every defect."""
import datetime
import json
import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from itertools import pairwise
from typing import Any

PER_CENT = 10**10  # rates are whole numbers of 10⁻¹⁰ per cent: even a penalty rate is exact
Defects = set[tuple[str, str]]  # pointer, code
Day = datetime.date  # `date` is a member's name, too
Reader = Callable[[Any, str, Defects], Any]


class RefusedError(Exception):
    def __init__(self, defects: Defects) -> None:
        super().__init__()
        self.defects = defects


@dataclass(frozen=True)
class Payment:
    date: Day
    amount: int


@dataclass(frozen=True)
class Cost:
    name: str
    amount: int
    date: Day | None = None


@dataclass(frozen=True)
class RateStep:
    start: Day
    annual_rate: int


@dataclass(frozen=True)
class PayDay:
    to: Day
    due: Day | None = None


@dataclass(frozen=True)
class Instalment:
    due: Day
    principal: int


@dataclass(frozen=True)
class Terms:
    """One note. Money is in fen."""
    principal: int
    annual_rate: int
    interest_from: Day
    maturity: Day
    cutoff: Day
    penalty_surcharge: int = 50 * PER_CENT
    penalty_rate: int | None = None
    day_base: int = 360
    posting: str = "monthly"
    posting_day: int = 20
    pay_days: tuple[PayDay, ...] = ()
    months: bool = False
    rate_steps: tuple[RateStep, ...] = ()
    schedule: tuple[Instalment, ...] = ()
    accelerated_on: Day | None = None
    bankruptcy_on: Day | None = None
    compound_mode: str = "contract_then_penalty"
    allocation: str = "561"
    interest_order: tuple[str, ...] = ("interest", "penalty", "compound")
    payments: tuple[Payment, ...] = ()
    costs: tuple[Cost, ...] = ()


@dataclass(frozen=True)
class Claim:
    """`payments` and `costs` are those beside the notes."""
    notes: tuple[Terms, ...]
    payments: tuple[Payment, ...] = ()
    costs: tuple[Cost, ...] = ()


class Members(list[tuple[str, Any]]):
    """A JSON object as it is written, so that a member given twice can be seen."""


# JSON

def parse(text: bytes) -> Any:
    try:
        if len(text) > 1 << 20:
            raise ValueError
        value = json.loads(text.decode(), object_pairs_hook=Members, parse_constant=no_number,
                           parse_int=lambda n: int(short(n)), parse_float=lambda n: float(short(n)))
        check_strings(value, 0)
    except (ValueError, RecursionError):
        raise RefusedError({("", "json")}) from None
    return value


def no_number(name: str) -> None:
    raise ValueError(name)  # NaN and Infinity, which Python knows and JSON does not


def short(number: str) -> str:
    if len(number) > 100:
        raise ValueError
    return number


def check_strings(value: Any, depth: int) -> None:
    """Also checks the depth."""
    if isinstance(value, str):
        if re.search("[\0\ud800-\udfff]", value):
            raise ValueError
    elif isinstance(value, list):  # an object too, as a list of pairs
        if depth == 100:
            raise ValueError
        for entry in value:
            if isinstance(value, Members):
                check_strings(entry[0], depth + 1)
                check_strings(entry[1], depth + 1)
            else:
                check_strings(entry, depth + 1)


# The form: a reader adds what is wrong with a value to the defects, and returns what it means.

def text_of(read: Callable[[str], Any]) -> Reader:
    def reader(value: Any, pointer: str, defects: Defects) -> Any:
        if not isinstance(value, str):
            defects.add((pointer, "type"))
            return None
        result = read(value)
        if isinstance(result, Defect):
            defects.add((pointer, result.code))
        return result
    return reader


@dataclass(frozen=True)
class Defect:
    code: str


def money(text: str) -> int | Defect:
    if not re.fullmatch(r"(0|[1-9][0-9]{0,11})(\.[0-9]{1,2})?", text):
        return Defect("money")
    yuan, _, places = text.partition(".")
    return int(yuan) * 100 + int(places.ljust(2, "0")) or Defect("positive")


def rate(text: str) -> int | Defect:
    if not re.fullmatch(r"(0|[1-9][0-9]{0,2})(\.[0-9]{1,6})?", text):
        return Defect("rate")
    whole, _, places = text.partition(".")
    result = int(whole) * PER_CENT + int(places.ljust(10, "0"))
    return result if result <= 100 * PER_CENT else Defect("rate")


def day(text: str) -> Day | Defect:
    try:
        if re.fullmatch(r"(199[0-9]|20[0-9]{2})-[0-9]{2}-[0-9]{2}", text):
            return Day.fromisoformat(text)
    except ValueError:  # no such day
        pass
    return Defect("date")


def name(text: str) -> str | Defect:
    return text if 1 <= len(text) <= 100 else Defect("length")


def one_of(*allowed: str) -> Reader:
    return text_of(lambda text: text if text in allowed else Defect("enum"))


def whole_number(*allowed: int) -> Reader:
    def reader(value: Any, pointer: str, defects: Defects) -> Any:
        if type(value) is not int:  # True is an int too
            defects.add((pointer, "type"))
        elif value not in allowed:
            defects.add((pointer, "enum"))
        return value
    return reader


def truth(value: Any, pointer: str, defects: Defects) -> Any:
    if not isinstance(value, bool):
        defects.add((pointer, "type"))
    return value


def interest_order(value: Any, pointer: str, defects: Defects) -> Any:
    if type(value) is not list or not all(isinstance(entry, str) for entry in value):
        defects.add((pointer, "type"))
        return None
    if sorted(value) != ["compound", "interest", "penalty"]:
        defects.add((pointer, "enum"))
    return tuple(value)


def list_of(entry: Reader, at_least: int, at_most: int) -> Reader:
    def reader(value: Any, pointer: str, defects: Defects) -> Any:
        if type(value) is not list:
            defects.add((pointer, "type"))
            return None
        if not at_least <= len(value) <= at_most:
            defects.add((pointer, "length"))
            return None
        return tuple(entry(v, f"{pointer}/{i}", defects) for i, v in enumerate(value))
    return reader


def object_of(readers: dict[str, Reader], required: set[str],
              make: Callable[..., Any] = dict) -> Reader:
    """`make` is called with the members that are given, if no defect was found so far."""
    def reader(value: Any, pointer: str, defects: Defects) -> Any:
        if not isinstance(value, Members):
            defects.add((pointer, "type"))
            return None
        found = {}
        for member, inner in value:
            at = pointer + "/" + member.replace("~", "~0").replace("/", "~1")
            if is_twice(value, member):
                defects.add((at, "duplicate_member"))
            elif member not in readers:
                defects.add((at, "unknown_member"))
            elif inner is not None:
                found[member] = readers[member](inner, at, defects)
        defects |= {(f"{pointer}/{m}", "required") for m in required if not is_given(value, m)}
        return make(**found) if not defects else None
    return reader


def is_twice(value: Members, member: str) -> bool:
    return [name for name, _ in value].count(member) > 1


def is_given(value: Members, member: str) -> bool:
    return is_twice(value, member) or any(v is not None for name, v in value if name == member)


PAYMENT = object_of({"date": text_of(day), "amount": text_of(money)}, {"date", "amount"}, Payment)
COST = object_of({"name": text_of(name), "amount": text_of(money), "date": text_of(day)},
                 {"name", "amount"}, Cost)
RATE_STEP = object_of({"from": text_of(day), "annual_rate": text_of(rate)}, {"from", "annual_rate"},
                      lambda **step: RateStep(step["from"], step["annual_rate"]))
PAY_DAY = object_of({"to": text_of(day), "due": text_of(day)}, {"to"}, PayDay)
INSTALMENT = object_of({"due": text_of(day), "principal": text_of(money)}, {"due", "principal"},
                       Instalment)
BESIDE_NOTES: dict[str, Reader] = {
    "payments": list_of(PAYMENT, 0, 1000),
    "costs": list_of(COST, 0, 100),
    "cutoff": text_of(day),
    "bankruptcy_on": text_of(day),
}
NOTE: dict[str, Reader] = BESIDE_NOTES | {
    "principal": text_of(money),
    "annual_rate": text_of(rate),
    "interest_from": text_of(day),
    "maturity": text_of(day),
    "penalty_surcharge": text_of(rate),
    "penalty_rate": text_of(rate),
    "day_base": whole_number(360, 365),
    "posting": one_of("monthly", "quarterly", "at_maturity"),
    "posting_day": whole_number(*range(1, 32)),
    "pay_days": list_of(PAY_DAY, 0, 400),
    "months": truth,
    "rate_steps": list_of(RATE_STEP, 0, 400),
    "schedule": list_of(INSTALMENT, 0, 400),
    "accelerated_on": text_of(day),
    "compound_mode": one_of("contract_then_penalty", "penalty_always", "none"),
    "allocation": one_of("561", "principal_first", "principal_first_90"),
    "interest_order": interest_order,
}
REQUIRED = {"principal", "annual_rate", "interest_from", "maturity"}


def read_claim(text: bytes) -> Claim:
    value = parse(text)
    defects: Defects = set()
    has_notes = isinstance(value, Members) and is_given(value, "notes")
    if has_notes:
        required = REQUIRED if is_given(value, "cutoff") else REQUIRED | {"cutoff"}
        notes = list_of(object_of(NOTE, required), 1, 100)
        whole = object_of(BESIDE_NOTES | {"notes": notes}, set())(value, "", defects)
    else:
        # A `notes` that gets here is null.
        whole = object_of(NOTE | {"notes": NOTE["cutoff"]}, REQUIRED | {"cutoff"})(
            value, "", defects)
    if not defects:
        defects |= set(wrong_relations(whole) if has_notes else wrong_in_note(whole, "", {}))
    if defects:
        raise RefusedError(defects)
    if not has_notes:
        return Claim((Terms(**whole),))
    shared = {m: whole[m] for m in ("cutoff", "bankruptcy_on") if m in whole}
    return Claim(tuple(Terms(**shared | note) for note in whole["notes"]),
                 whole.get("payments", ()), whole.get("costs", ()))


# The relations, each for itself.

def wrong_relations(whole: dict[str, Any]) -> Iterator[tuple[str, str]]:
    notes = whole["notes"]
    cutoff = whole.get("cutoff") or notes[0]["cutoff"]
    for i, note in enumerate(notes):
        yield from wrong_in_note(note, f"/notes/{i}", whole)
        if note.get("cutoff", cutoff) != cutoff:
            yield f"/notes/{i}/cutoff", "conflict"
    for member in ("cutoff", "bankruptcy_on"):
        if member in whole and any(whole[member] < note["interest_from"]
                                   for note in notes if member not in note):
            yield f"/{member}", "order"
    first = min(note["interest_from"] for note in notes)
    yield from wrong_payments(whole, "", first, cutoff)


def wrong_in_note(note: dict[str, Any], at: str, beside: dict[str, Any]
                  ) -> Iterator[tuple[str, str]]:
    first, maturity = note["interest_from"], note["maturity"]
    if maturity < first:
        yield f"{at}/maturity", "order"
    if "accelerated_on" in note and not first <= note["accelerated_on"] <= maturity:
        yield f"{at}/accelerated_on", "order"
    for member in ("cutoff", "bankruptcy_on"):
        if member in note and note[member] < first:
            yield f"{at}/{member}", "order"
    for i, (before, step) in enumerate(pairwise(note.get("rate_steps", ())), 1):
        if step.start <= before.start:
            yield f"{at}/rate_steps/{i}/from", "order"
    yield from wrong_pay_days(note.get("pay_days", ()), at)
    yield from wrong_schedule(note, at)
    if "penalty_surcharge" in note and "penalty_rate" in note:
        yield f"{at}/penalty_rate", "conflict"
    yield from wrong_payments(note, at, first, note.get("cutoff") or beside["cutoff"])


def wrong_pay_days(days: tuple[PayDay, ...], at: str) -> Iterator[tuple[str, str]]:
    for i, given in enumerate(days):
        if i > 0 and given.to <= days[i - 1].to:
            yield f"{at}/pay_days/{i}/to", "order"
        if given.due and given.due < given.to:
            yield f"{at}/pay_days/{i}/due", "order"


def wrong_schedule(note: dict[str, Any], at: str) -> Iterator[tuple[str, str]]:
    first, maturity = note["interest_from"], note["maturity"]
    schedule = note.get("schedule", ())
    for i, instalment in enumerate(schedule):
        if not first <= instalment.due <= maturity or (
                i > 0 and instalment.due <= schedule[i - 1].due):
            yield f"{at}/schedule/{i}/due", "order"
    if sum(instalment.principal for instalment in schedule) > note["principal"]:
        yield f"{at}/schedule", "sum"


def wrong_payments(holder: dict[str, Any], at: str, first: Day, cutoff: Day
                   ) -> Iterator[tuple[str, str]]:
    for i, payment in enumerate(holder.get("payments", ())):
        if not first <= payment.date < cutoff:
            yield f"{at}/payments/{i}/date", "order"


def read_fee(text: bytes) -> int:
    defects: Defects = set()
    fee = object_of({"amount": text_of(money)}, {"amount"})(parse(text), "", defects)
    if defects:
        raise RefusedError(defects)
    amount: int = fee["amount"]
    return amount
