#!/usr/bin/env python3
"""Claims made from a seed, for two calculations to agree on: `random_claims.py SEED [COUNT]`.

One in ten is spoilt, so mostly refused; the rest are valid. Days and amounts cluster where rules
meet: payments on pay days and due days, 90 and 91 days after them, of just the interest of some
days. Terms are short, so that walking day by day stays quick."""
import json
import re
import sys
from calendar import monthrange
from datetime import date, timedelta
from random import Random
from typing import Any

Json = dict[str, Any]
FIRST_DAY, LAST_DAY = date(1990, 1, 1), date(2099, 12, 31)


def yuan(fen: int) -> str:
    fen = max(1, min(fen, 10**14 - 1))
    return f"{fen // 100}.{fen % 100:02}"


def after(day: date, days: int) -> date:
    return max(FIRST_DAY, min(day + timedelta(days), LAST_DAY))


def some_rate(dice: Random) -> str:
    return dice.choice([
        "3.6", "3.6", "4.35", "7.2", "18", "0", "100",
        f"{dice.randrange(100)}.{dice.randrange(10**4):04}",
        f"{dice.randrange(2, 25)}.{dice.randrange(100):02}"])


def some_principal(dice: Random) -> int:
    return dice.choice([
        dice.randrange(1, 100) * 100_000, 12_000_000, 12_000_000, dice.randrange(1, 10_000),
        dice.randrange(1, 10**9), dice.randrange(1, 10**14)])


def some_schedule(dice: Random, first: date, term: int, principal: int) -> list[Json]:
    count = min(dice.choice([1, 2, 6, 12]), term + 1)
    days = dice.choice([sorted(dice.sample(range(term + 1), count)), range(31, term + 1, 31)])
    share = principal // (len(days) + dice.randrange(2) or 1)
    return [{"due": str(after(first, day)), "principal": yuan(share)} for day in days if share > 0]


def some_rate_steps(dice: Random, first: date) -> list[Json]:
    days = {after(first, dice.randrange(-30, 400)) for _ in range(dice.randint(1, 4))}
    return [{"from": str(day), "annual_rate": some_rate(dice)} for day in sorted(days)]


def some_pay_days(dice: Random, first: date, term: int) -> list[Json]:
    step = dice.choice([28, 30, 31, 91, dice.randint(10, 40)])
    days = {after(first, n) for n in [*range(-dice.randrange(step), term + 40, step), term]}
    return [{"to": str(day), "due": dice.choice([None, str(after(day, dice.choice([0, 2, 45])))])}
            for day in sorted(days)]


def some_costs(dice: Random, first: date) -> list[Json]:
    costs: list[Json] = [{"name": dice.choice(["律师费", "保全费", "公告费\"\\/\t", "费𠮷"]),
              "amount": yuan(dice.choice([dice.randrange(1, 10_000), 800_000])),
              "date": dice.choice([None, str(after(first, dice.randrange(400)))])}
             for _ in range(dice.randint(1, 3))]
    return [{m: v for m, v in cost.items() if v or dice.random() < 0.3} for cost in costs]


def some_note(dice: Random, first: date) -> Json:
    """Without cutoff and payments."""
    term = dice.choice([0, 1, 31, 91, dice.randrange(200), dice.randrange(400)])
    term = min(term, (LAST_DAY - first).days)
    principal = some_principal(dice)
    optional = {
        "penalty_surcharge": (0.3, dice.choice(["0", "30", "50", "100", some_rate(dice)])),
        "penalty_rate": (0.3, some_rate(dice)),
        "day_base": (0.5, dice.choice([360, 365])),
        "posting": (0.6, dice.choice(["monthly", "quarterly", "at_maturity"])),
        "posting_day": (0.6, dice.randint(1, 31)),
        "pay_days": (0.3, some_pay_days(dice, first, term)),
        "months": (0.3, dice.random() < 0.8),
        "rate_steps": (0.3, some_rate_steps(dice, first)),
        "schedule": (0.5, some_schedule(dice, first, term, principal)),
        "accelerated_on": (0.2, str(after(first, dice.randint(0, term)))),
        "bankruptcy_on": (0.1, str(after(first, dice.randrange(500)))),
        "compound_mode": (0.6, dice.choice(["contract_then_penalty", "penalty_always", "none"])),
        "allocation": (0.7, dice.choice(["561", "principal_first", *["principal_first_90"] * 2])),
        "interest_order": (0.4, dice.sample(["interest", "penalty", "compound"], 3)),
        "costs": (0.3, some_costs(dice, first)),
    }
    note: Json = {"principal": yuan(principal), "annual_rate": some_rate(dice),
                  "interest_from": str(first), "maturity": str(after(first, term))}
    note |= {m: value for m, (chance, value) in optional.items() if dice.random() < chance}
    # A surcharge with decimals on a rate of six decimals would be refused as inexact.
    if "." not in note.get("penalty_surcharge", "") and dice.random() < 0.2:
        note["annual_rate"] = f"{dice.randrange(25)}.{dice.randrange(10**6):06}"
    if "penalty_rate" in note:
        note.pop("penalty_surcharge", None)
    return note


def turning_days(note: Json) -> list[date]:
    """Days on which something may happen to the note, in order."""
    days = [note.get(m) for m in ("interest_from", "maturity", "accelerated_on", "bankruptcy_on")]
    days += [step["from"] for step in note.get("rate_steps", ())]
    days += [day for given in note.get("pay_days", ()) for day in given.values()]
    days += [instalment["due"] for instalment in note.get("schedule", ())]
    year, month = map(int, note["interest_from"].split("-")[:2])
    months = [(year + m // 12, m % 12 + 1) for m in range(month - 1, month + 11)]
    posting_days = [date(y, m, min(note.get("posting_day", 20), monthrange(y, m)[1]))
                    for y, m in months if y <= LAST_DAY.year]
    return sorted([after(day, 1) for day in posting_days]
                  + [date.fromisoformat(day) for day in days if day])


def some_payments(dice: Random, notes: list[Json], cutoff: date) -> list[Json]:
    first = min(date.fromisoformat(note["interest_from"]) for note in notes)
    if first == cutoff:
        return []
    payments: list[Json] = []
    for _ in range(dice.choice([1, 2, 4, 12])):
        note = dice.choice(notes)
        days = turning_days(note)
        day = dice.choice([after(first, dice.randrange(400)), *[
            after(dice.choice(days), dice.choice([0, 0, 0, -1, 1, 10]))] * 4, *[
            after(dice.choice(days[:4]), dice.choice([90, 91]))] * 2])
        principal = round(float(note["principal"]) * 100)
        of_a_day = principal * float(note["annual_rate"]) / 36000
        amount = dice.choice([
            round(of_a_day * dice.choice([1, 10, 28, 30, 31, 31, 59, 90, 92])),
            round(of_a_day * dice.randrange(1, 400)), round(principal * dice.random() / 10),
            principal // 12, principal // 2, principal, round(principal * (1 + dice.random() / 5)),
            dice.randrange(1, 1000), 3 * principal])
        payments.append({"date": str(max(first, min(day, after(cutoff, -1)))),
                         "amount": yuan(amount)})
    return payments


def some_claim(dice: Random) -> Json:
    start = dice.choice([
        date(2024, 1, 21), date(2023, 12, 31), date(2024, 2, 29), FIRST_DAY, date(2099, 1, 1),
        date(2019, 1, 1) + timedelta(dice.randrange(3000))])
    length = dice.choice([0, 1, dice.randrange(100), dice.randrange(500), dice.randrange(500)])
    cutoff = after(start, length)
    later = [0, 0, dice.randint(0, length)]
    notes = [some_note(dice, min(cutoff, after(start, dice.choice(later))))
             for _ in range(dice.choice([1, 1, 1, 2, 2, 3, 5]))]
    if dice.random() < 0.3:
        cutoff = max(cutoff, dice.choice(turning_days(dice.choice(notes))))
    for note in notes:
        if dice.random() < 0.6:
            note["payments"] = some_payments(dice, [note], cutoff)
    if len(notes) == 1 and dice.random() < 0.8:
        return notes[0] | {"cutoff": str(cutoff)}

    claim: Json = {"notes": notes}
    for holder in dice.choice([[claim], notes, [claim, notes[-1]]]):
        holder["cutoff"] = str(cutoff)
    if dice.random() < 0.7:
        claim["payments"] = some_payments(dice, notes, cutoff)
    if dice.random() < 0.3:
        claim["costs"] = some_costs(dice, start)
    if dice.random() < 0.15:
        last = max(date.fromisoformat(note["interest_from"]) for note in notes)
        claim["bankruptcy_on"] = str(after(last, dice.randrange(300)))
    return claim


ODD = ["null", "true", "20", "20.0", "1e2", "-0", '""', '"0"', '"0.00"', '"01"', '"1."', '"１"',
       '"100.0001"', '"1234567890123"', '"2023-02-29"', '"1989-12-31"', '"2100-01-01"',
       '"2024-01-21"', '"2024-06-01"', '"561"', '"\\u0000"', '"\\ud800"', '"\\ud842\\udfb7"',
       "[]", "{}", "[null]", "NaN", f'"{"x" * 101}"', "1" * 101]


def spoil(dice: Random, text: str) -> str:
    """Changes one member or its value; with luck the claim remains valid."""
    member = dice.choice(list(re.finditer(r'"(\w+)": ("[^"]*"|\d+|\[\]|(?=[\[{]))', text)))
    name, value = member.groups()
    others = re.findall(r': ("[^"]*"|\d+)', text)
    instead = dice.choice([
        f'"{name}": {dice.choice(ODD)}' + ("" if value else ', "left": '),
        *[f'"{name}": {dice.choice(others)}' + ("" if value else ', "left": ')] * 4,
        f'"{name}": null, "{name}": {value}', f'"{name}/~": {value}',
        f'"notes": {dice.choice(ODD)}, "{name}": {value}', f'"{name}" {value}'])
    return text[:member.start()] + instead + text[member.end():]


def claim_text(seed: int) -> str:
    """One line."""
    dice = Random(seed)
    text = json.dumps(some_claim(dice), ensure_ascii=False)
    for _ in range(dice.choice([0] * 18 + [1, 3])):
        text = spoil(dice, text)
    return text


if __name__ == "__main__":
    first_seed, count = int(sys.argv[1]), int((sys.argv[2:] or ["1"])[0])
    for each in range(first_seed, first_seed + count):
        print(claim_text(each))
