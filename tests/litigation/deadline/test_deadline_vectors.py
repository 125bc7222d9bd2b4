#!/usr/bin/env python3
"""guzheng calc deadlines: the vectors, what it refuses, and questions at its limits."""
import json
import subprocess
import sys
import unittest
from datetime import date, timedelta
from pathlib import Path

PROGRAM = sys.argv[1]
LINES = (Path(sys.argv[2]) / "deadlines.jsonl").read_bytes().splitlines()
VECTORS = [json.loads(line) for line in LINES]
DAY = "2026-12-22"


def ask_lines(*questions):
    text = "\n".join(q if isinstance(q, str) else json.dumps(q, separators=(",", ":"))
                     for q in questions)
    done = subprocess.run([PROGRAM, "calc", "deadlines", "--json"], input=text, timeout=100,
                          capture_output=True, encoding="utf-8", check=False)
    return done.returncode, [json.loads(line) for line in done.stdout.split("\n")[:-1]]


def ask_events(events):
    return ask_lines({"day": DAY, "events": events})[1][0]


def defects_of(answer):
    return sorted((e["pointer"], e["code"]) for e in answer["errors"])


def make_event(kind, after=0, /, **members):
    return {"event": kind, "on": str(date(2024, 1, 1) + timedelta(after)), **members}


class Vectors(unittest.TestCase):
    maxDiff = None

    def test_every_vector(self):
        status, answers = ask_lines(*(vector["input"] for vector in VECTORS))
        self.assertEqual((status, len(answers)), (1, 180))
        for vector, got in zip(VECTORS, answers, strict=True):
            with self.subTest(vector["about"]):
                if "errors" in vector["output"]:
                    self.assertEqual(defects_of(got), defects_of(vector["output"]))
                else:
                    self.assertEqual(got, vector["output"])

    def test_years_that_are_not_used_rest_on_weekends_alone(self):
        question = {"day": DAY, "events": [
            {"event": "filed", "on": "2026-09-24", "suit": "S", "parties": ["A"]}]}
        status, answers = ask_lines(question, "", question | {"years": [2025, 1]})
        self.assertEqual(status, 0)
        self.assertEqual([(a["rows"][0]["last"], a["rows"][0]["provisional"]) for a in answers],
                         [("2026-10-08", False), ("2026-10-01", True)])


class Refusals(unittest.TestCase):
    def test_a_line_that_is_no_question(self):
        status, answers = ask_lines("{", "[]", '{"day":"2026-12-22","events":[],"events":[]}',
                                    {"day": DAY, "events": {}, "years": [2026, "2027"]},
                                    {"day": DAY, "events": []})
        self.assertEqual((status, answers.pop()), (1, {"rows": []}))
        self.assertEqual([defects_of(a) for a in answers],
                         [[("", "json")], [("", "type")], [("/events", "duplicate_member")],
                          [("/events", "type"), ("/years/1", "type")]])

    def test_each_member_of_an_event(self):
        hearing = {"suit": "S", "until": DAY}
        for event, wanted in [
                (make_event("missed", note="借" * 65), [("note", "length")]),
                (make_event("in_force", suit="S"), [("event", "enum")]),
                (make_event(7, note=7), [("event", "type")]),
                (make_event("released", thing="T", suit="S"), [("suit", "unknown_member")]),
                (make_event("served", suit="S", party="bank"), [("party", "enum")]),
                (make_event("demand"), [("sure", "required")]),
                (make_event("decided", suit="S", days=-1), [("days", "enum")]),
                (make_event("hearing", time="24:00", **hearing), [("time", "time")]),
                (make_event("hearing", time=900, **hearing), [("time", "type")]),
                (make_event("filed", suit="S", parties=["bank", None, ""], notes=["N"] * 101),
                 [("notes", "length"), ("parties/0", "enum"), ("parties/1", "type"),
                  ("parties/2", "length")])]:
            with self.subTest(event):
                self.assertEqual(defects_of(ask_events([event])),
                                 [("/events/0/" + member, code) for member, code in wanted])
        self.assertIn("rows", ask_events([make_event("missed", note="借" * 64)]))


class Limits(unittest.TestCase):
    def test_ten_thousand_events_and_one_more(self):
        events = [make_event("missed", note=f"N{i}") for i in range(40)]
        events += [make_event("guarantee", party=f"G{i}", mode="joint") for i in range(20)]
        events += [make_event("demand", 1, party=f"G{i}", sure=True) for i in range(20)]
        events += [make_event("filed", 9, suit=f"S{i}", parties=["B"]) for i in range(920)]
        events += [make_event("paid", i % 1000) for i in range(9000)]
        self.assertEqual(len(ask_events(events)["rows"]), 40 + 40 * 20 + 920)
        self.assertEqual(defects_of(ask_events([*events, events[0]])), [("/events", "length")])

    def test_millions_of_rows_are_refused(self):
        events = [make_event("missed", note=f"N{i}") for i in range(5000)]
        events += [make_event("guarantee", party=f"G{i}") for i in range(5000)]
        self.assertEqual(defects_of(ask_events(events)), [("/events", "length")])


unittest.main(argv=sys.argv[:1])
