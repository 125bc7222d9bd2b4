#!/usr/bin/python3
"""Claims made of records against an account that is kept day by day (tools/demo/interest.py): loans
that are paid late, in part, early, with plans made anew, called in, or settled come to the same fen
and the same first day of default. Then single cases that no account tells."""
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


def row(kind, note="1", **values):
    fields = (f"{name.replace('__', '.')}={value}" for name, value in values.items())
    return "|".join([kind, str(note), *fields])


def plan_rows(plan, made, version=1):
    return [row("loan.repayment_plan", plan_version=version, instalment=k, due_date=due,
                principal=yuan(principal), interest=yuan(interest), occurred_at=made)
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
        self.rows = [row("loan.contract", "0", rate=percent(self.rate),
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
    text = "".join(f"cutoff {cutoff}\n" + "\n".join(rows) + "\n--\n" for cutoff, rows in loans)
    out = subprocess.run([os.environ["PRINT_CLAIMS"]], input=text, text=True, capture_output=True,
                         check=True)
    return [json.loads(line) for line in out.stdout.splitlines()]


def fen_of(answer):
    return int(answer["result"]["total"].replace(".", "")) if "result" in answer else 0


def check_lives():
    lives = [Life(seed) for seed in range(LIVES)]
    answers = claims([(life.cutoff, life.rows) for life in lives])
    for seed, (life, answer) in enumerate(zip(lives, answers, strict=True)):
        wanted, got = sum(life.note.due(life.cutoff)), fen_of(answer)
        # After principal was repaid early, a twentieth of a month's interest counts as a change of
        # rates.
        room = 100 + life.fen * life.rate // 240_000_000 if life.is_early else 0
        assert abs(wanted - got) <= room, (seed, wanted, answer, life.rows)
        if got > 100 and not life.is_early:
            assert answer["since"] == str(life.note.overdue_since), (seed, answer, life.rows)


def simple(number, drawn="2025-01-21", end="2025-07-21", amount="60000.00"):
    return row("loan.drawdown", number, note_no=f"J{number}", amount=amount, rate="3.60",
               occurred_at=drawn, term__end=end, repayment_method="利随本清")


def check_cases():
    contract = row("loan.contract", "0", rate="3.60", penalty_rate="5.40", term__end="2025-12-21")
    settled = row("loan.repayment", "1", note_no="J1", occurred_at="2025-07-21", interest="1086.00",
                  principal="60000.00", penalty="0.00", balance="0.00")
    notice = row("loan.notice", "0", notice_kind="宣布提前到期", delivery="已送达",
                 occurred_at="2025-08-21")
    open_notes = [contract, simple(1), simple(2), simple(3, end="2025-12-21"), settled]
    one, called, today, none = claims([
        ("2025-08-31", open_notes), ("2025-08-31", [*open_notes, notice]),
        ("2025-08-31", [*open_notes, row("loan.repayment", "2", note_no="J2", interest="9.00",
                                         occurred_at="2025-08-31", principal="0.00")]),
        ("2025-07-21", open_notes)])
    # 60,000 for 181 days at 0.01 % a day, 41 at 0.015 %, and compound interest on the 1,086.00.
    assert one["result"]["total"] == "61461.68" and one["since"] == "2025-07-21", one
    assert len(one["question"]["notes"]) == 1, "neither the settled note nor the one not due"
    assert [n.get("accelerated_on") for n in called["question"]["notes"]] == [None, "2025-08-21"]
    assert today["error"] == "GZ_MALFORMED" and "明天" in today["why"], today
    assert none["error"] == "GZ_MISSING", none


if __name__ == "__main__":
    check_lives()
    check_cases()
    print(f"ok   {LIVES} lives and their claims agree")
