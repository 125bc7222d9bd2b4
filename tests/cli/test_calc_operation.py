#!/usr/bin/env python3
"""guzheng calc operation: the vectors, malformed events and refused lines."""
import json
import subprocess
import sys
import unittest
from pathlib import Path

PROGRAM, FOLDER = sys.argv[1], Path(sys.argv[2])
HEADING, *VECTORS = map(json.loads, (FOLDER / "operation.jsonl").read_bytes().splitlines())


def ask(*lines):
    done = subprocess.run([PROGRAM, "calc", "operation", "--json"], timeout=100, check=False,
                          input="\n".join(map(json.dumps, lines)), capture_output=True,
                          encoding="utf-8")
    return done.returncode, [json.loads(line) for line in done.stdout.splitlines()]


class Operation(unittest.TestCase):
    maxDiff = None

    def test_every_vector(self):
        status, answers = ask(HEADING, *(vector | {"steps": None} for vector in VECTORS))
        self.assertEqual((status, len(answers)), (0, 150))
        for vector, got in zip(VECTORS, answers, strict=True):
            with self.subTest(vector["about"]):
                self.assertEqual(got["steps"], vector["steps"])

    def test_every_member_of_every_event_is_checked(self):
        events = {(vector["machine"], event["event"]): event for vector in VECTORS
                  for event, step in zip(vector["events"], vector["steps"], strict=True)
                  if "refused" not in step}
        lines = [{"machine": machine, "events": [event | {name: wrong}]}
                 for (machine, _), event in events.items() for name in [*event, "colour"]
                 for wrong in (None, -1, "", [{}])]
        self.assertEqual(len(events), 33)
        for line, got in zip(lines, ask(*lines)[1], strict=True):
            self.assertEqual(got["steps"], [{"refused": "form"}], line)

    def test_a_refused_line_names_its_cause(self):
        status, answers = ask([], {"machine": "loan"}, {"machine": "exit"})
        self.assertEqual((status, [answer["errors"][0]["code"] for answer in answers]),
                         (1, ["json", "enum", "type"]))


unittest.main(argv=sys.argv[:1])
