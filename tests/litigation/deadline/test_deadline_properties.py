#!/usr/bin/env python3
"""What holds for the last days of every loan, tried with lives that are mixed from the events of
the vectors. A failure names its seed; a third argument is the first seed to try."""
import json
import random
import subprocess
import sys
import unittest
from datetime import date, timedelta
from pathlib import Path

LINES = (Path(sys.argv[2]) / "deadlines.jsonl").read_bytes().splitlines()
KNOWN = [v["input"]["events"] for v in map(json.loads, LINES) if "rows" in v["output"]]
FIRST = int(sys.argv[3]) if len(sys.argv) > 3 else 1
SEEDS = range(FIRST, FIRST + 600)
NEVER = "9999"
RENEWED = ("limitation", "enforce")


def draw_day(rng):
    return str(date(2024, 1, 1) + timedelta(rng.randrange(6 * 365)))


def make_life(rng):
    events = [e if rng.random() < 0.9 else e | {"on": draw_day(rng)}
              for life in rng.sample(KNOWN, 3) for e in life if rng.random() < 0.8]
    return {"day": draw_day(rng), "events": [e for e in events if e["event"] != "waived"]}


def count_rows(lives):
    done = subprocess.run([sys.argv[1], "calc", "deadlines", "--json"], capture_output=True,
                          input="\n".join(map(json.dumps, lives)), encoding="utf-8", check=True)
    return [json.loads(line)["rows"] for line in done.stdout.split("\n")[:-1]]


def days_by_key(rows, codes):
    return {(r["code"], r["note"], r["party"], r["suit"] if r["code"] == "enforce" else None):
            (r["last"] or NEVER, r["latest"] or NEVER) for r in rows if r["code"] in codes}


class Properties(unittest.TestCase):
    def compare_lives(self, change):
        """(seed, rows, rows after change(rng, life) has given other events)"""
        rngs = [random.Random(seed) for seed in SEEDS]
        lives = [make_life(rng) for rng in rngs]
        changed = [life | {"events": change(rng, life)}
                   for rng, life in zip(rngs, lives, strict=True)]
        return zip(SEEDS, count_rows(lives), count_rows(changed), strict=True)

    def test_what_lies_ahead_changes_nothing(self):
        for seed, before, after in self.compare_lives(
                lambda _, life: [e for e in life["events"] if e["on"] <= life["day"]]):
            self.assertEqual(before, after, seed)

    def test_it_does_not_matter_when_a_day_was_recorded(self):
        for seed, before, after in self.compare_lives(
                lambda _, life: sorted(life["events"], key=lambda e: e["on"], reverse=True)):
            self.assertEqual(before, after, seed)

    def test_a_letter_without_receipt_moves_the_later_day_alone(self):
        moved = 0
        for seed, before, after in self.compare_lives(lambda rng, life: [
                *life["events"], {"event": "demand", "on": draw_day(rng), "sure": False}]):
            old, new = days_by_key(before, RENEWED), days_by_key(after, RENEWED)
            self.assertEqual(old.keys(), new.keys(), seed)
            for key, (last, latest) in old.items():
                self.assertTrue(new[key][0] == last and new[key][1] >= latest, (seed, key))
                moved += new[key][1] > latest
        self.assertGreater(moved, len(SEEDS) // 20)

    def test_a_payment_shortens_no_right_and_saves_no_guarantee(self):
        for seed, before, after in self.compare_lives(
                lambda rng, life: [*life["events"], {"event": "paid", "on": draw_day(rng)}]):
            old, new = days_by_key(before, RENEWED), days_by_key(after, RENEWED)
            for key, (last, latest) in old.items():
                self.assertTrue(new[key][0] >= last and new[key][1] >= latest, (seed, key))
            self.assertEqual(days_by_key(before, ["guarantee"]), days_by_key(after, ["guarantee"]),
                             seed)

    def test_a_waiver_takes_its_own_rows_and_no_other(self):
        for seed, before, after in self.compare_lives(lambda _, life: [
                *life["events"], {"event": "waived", "on": life["day"], "code": "accept"}]):
            # Records are kept from the last event on, whichever it is.
            self.assertEqual([r for r in before if r["code"] not in ("accept", "keep")],
                             [r for r in after if r["code"] != "keep"], seed)

    def test_no_day_takes_a_note_in_default_off_the_list(self):
        for seed, _, after in self.compare_lives(lambda _, life: [
                *(e for e in life["events"] if e["event"] != "filed"),
                {"event": "missed", "on": "1999-01-01", "note": "own"}]):
            self.assertIn(("limitation", "own"), [(r["code"], r["note"]) for r in after], seed)


unittest.main(argv=sys.argv[:1])
