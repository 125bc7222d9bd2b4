#!/usr/bin/env python3
"""Claims made of records against an account that is kept day by day (tools/demo/interest.py): loans
that are paid late, in part, early, with plans made anew, called in, or settled come to the same fen
and the same first day of default."""
import json
import os
import random
import subprocess
import sys
from datetime import date, timedelta
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[3] / "tools/demo"))
from interest import BULLET, EQUAL_INSTALMENT, EQUAL_PRINCIPAL, Note, make_plan
from loans import add_months, due_days, percent, yuan

LIVES = 1500
SEED = int(os.environ.get("SEED", "1"))


def row(kind, **values):
    fields = {name.replace("__", "."): str(value) for name, value in values.items()}
    return {"source": "core", "kind": kind, "fields": fields}


def plan_rows(plan, made, version=1):
    return [row("loan.repayment_plan", note_no="J", plan_version=version, instalment=k,
                due_date=due, principal=yuan(principal), interest=yuan(interest),
                occurred_at=made)
            for k, (due, principal, interest) in enumerate(plan, 1)]


class Life:
    def __init__(self, seed):
        self.rng = rng = random.Random(f"{SEED}/{seed}")
        self.method = rng.choice([BULLET, EQUAL_INSTALMENT, EQUAL_PRINCIPAL])
        self.fen = rng.choice([12_000_000, 50_000_000, 3_712_345])
        self.rate = 10 * rng.randint(3000, 5000)
        start = date(2025, 1, 1) + timedelta(rng.randrange(90))
        self.end = add_months(start, rng.choice([3, 6, 12]))
        self.dues = due_days(start, self.end)
        plan = make_plan(self.method, self.fen, self.rate, 360, start, self.dues)
        self.note = Note(self.fen, self.rate, self.rate * 3 // 2, 360, start, self.end,
                         [(due, principal) for due, principal, _ in plan])
        self.version, self.is_early = 1, False
        self.rows = [row("loan.contract", rate=percent(self.rate), amount=yuan(self.fen),
                         occurred_at=start, term__start=start, rest_days="不顺延", day_base=360,
                         penalty_rate=percent(self.rate * 3 // 2), term__end=self.end),
                     row("loan.drawdown", note_no="J", amount=yuan(self.fen), occurred_at=start,
                         rate=percent(self.rate), term__end=self.end, repayment_method=self.method),
                     *plan_rows(plan, start)]
        self.cutoff = self.end + timedelta(rng.randint(1, 90))
        for day, what in sorted(self.events()):
            if day < self.cutoff:
                self.happen(day, what)

    def events(self):
        """[(day, what)]; from the stop on nothing is paid regularly."""
        rng, stop = self.rng, self.rng.randrange(len(self.dues))
        for k, due in enumerate(self.dues):
            late = due + timedelta(rng.randint(1, 45))
            if k < stop:
                yield from rng.choice([[(due, "due")]] * 6 + [[(late, "due")]] * 3
                                      + [[(due, "half"), (late, "due")]])
            elif rng.random() < .2:
                yield late, "part"
            if rng.random() < .1:
                yield late, rng.choice(["early", "anew"])
        if rng.random() < .5:
            yield self.dues[stop] + timedelta(40), "call in"

    def happen(self, day, what):
        note, due = self.note, sum(self.note.due(day))
        later = note.not_due(day)
        if what == "call in":
            if day < note.maturity:
                note.accelerate(day)
                self.rows.append(row("loan.notice", note_no="J", notice_kind="宣布提前到期",
                                     delivery="已送达", occurred_at=day))
            return
        if what == "anew" and (due or note.maturity != self.end or day > add_months(self.end, -1)):
            return
        fen = min(due + sum(later), {"due": due, "half": due // 2, "part": self.fen // 50}.get(
            what, due + later[0] + later[1] // 5))
        if fen == 0:
            return
        self.is_early = self.is_early or fen > due
        interest, penalty, compound, principal = note.pay(day, fen)
        self.rows.append(row(
            "loan.repayment", note_no="J", occurred_at=day, interest=yuan(interest),
            principal=yuan(principal), penalty=yuan(penalty), compound=yuan(compound),
            balance=yuan(note.principal)))
        if what == "anew" and note.principal:
            plan = make_plan(self.method, note.principal, self.rate, 360, day,
                             due_days(day, self.end))
            note.schedule = [(day, note.repaid)] + [(due, part) for due, part, _ in plan]
            self.version += 1
            self.rows += plan_rows(plan, day, self.version)


def claims(loans):
    """[(cutoff, rows)] → answers"""
    text = "\n".join(json.dumps({"day": str(cutoff), "records": [
        record | {"event": str(n)} for n, record in enumerate(rows)]}) for cutoff, rows in loans)
    out = subprocess.run([os.environ["GUZHENG"], "calc", "loan", "--json"], input=text, text=True,
                         capture_output=True, check=True)
    return [json.loads(line) for line in out.stdout.splitlines()]


def fen_of(answer):
    return int(answer["result"]["total"].replace(".", "")) if answer["result"] else 0


def check_lives():
    lives = [Life(seed) for seed in range(LIVES)]
    answers = claims([(life.cutoff, life.rows) for life in lives])
    for seed, (life, answer) in enumerate(zip(lives, answers, strict=True)):
        wanted, got = sum(life.note.due(life.cutoff)), fen_of(answer)
        room = 100 if life.is_early else 0  # less than a yuan that was paid ahead is not counted
        assert abs(wanted - got) <= room, (seed, wanted, answer, life.rows)
        if got:
            assert answer["notes"][0]["overdue_since"] == str(life.note.overdue_since), (
                seed, answer, life.rows)


if __name__ == "__main__":
    check_lives()
    print(f"ok   {LIVES} lives and their claims agree")
