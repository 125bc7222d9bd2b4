#!/usr/bin/env python3
"""guzheng calc people: the vectors, malformed events, refused lines and the limits."""
import copy
import json
import subprocess
import sys
import unittest
from pathlib import Path

PROGRAM = sys.argv[1]
HEADING, *VECTORS = map(json.loads, (Path(sys.argv[2]) / "people.jsonl").read_bytes().splitlines())
SEQUENCES = [vector for vector in VECTORS if "events" in vector]
RESULTS = ("steps", "answer")


def ask(*lines):
    text = "\n".join(line if isinstance(line, str) else json.dumps(
        {name: value for name, value in line.items() if name not in RESULTS}) for line in lines)
    done = subprocess.run([PROGRAM, "calc", "people", "--json"], input=text, timeout=100,
                          capture_output=True, encoding="utf-8", check=False)
    return done.returncode, [json.loads(line) for line in done.stdout.splitlines()]


def party_event(name, role, **members):
    return {"event": name, "at": "2026-03-05T09:00:00+08:00", "by": "q-han", "role": role,
            "reason": "测试", **members}


def accepted_events():
    """The first accepted event of each kind, as (vector, index)."""
    found = {}
    for vector in SEQUENCES:
        for index, (event, step) in enumerate(zip(vector["events"], vector["steps"], strict=True)):
            if "refused" not in step:
                found.setdefault((vector["machine"], event["event"]), (vector, index))
    return found.values()


class People(unittest.TestCase):
    maxDiff = None

    def test_every_vector(self):
        status, answers = ask(HEADING, *VECTORS)
        self.assertEqual((status, len(answers)), (0, len(VECTORS)))
        for vector, got in zip(VECTORS, answers, strict=True):
            with self.subTest(vector["about"]):
                self.assertEqual(got, {name: vector[name] for name in RESULTS if name in vector})

    def test_a_refused_event_changes_nothing(self):
        lines = [vector | {"events": [event for event, step in zip(
            vector["events"], vector["steps"], strict=True) if "refused" not in step]}
            for vector in SEQUENCES]
        for vector, got in zip(SEQUENCES, ask(HEADING, *lines)[1], strict=True):
            self.assertEqual(got["steps"], [s for s in vector["steps"] if "refused" not in s])

    def test_every_member_of_every_event_is_checked(self):
        lines, wanted = [], []
        for vector, index in accepted_events():
            event = vector["events"][index]
            changes = [({name: wrong}, "form") for name in event for wrong in (None, -1, "", [{}])]
            changes += [({"colour": "red"}, "form"), ({"at": "2026-03-05T01:00:00Z"}, "form")]
            if (vector["machine"], event["event"]) != ("account", "accept"):  # open to anybody
                changes.append(({"role": "visitor"}, "role"))
            for change, code in changes:
                line = copy.deepcopy(vector)
                line["events"][index:] = [event | change]
                lines.append(line)
                wanted.append({"refused": code})
        self.assertEqual(len(accepted_events()), 50)
        for line, got, refusal in zip(lines, ask(HEADING, *lines)[1], wanted, strict=True):
            self.assertEqual(got["steps"][-1], refusal, line["events"][-1])

    def test_the_vectors_of_permissions_and_groups(self):
        lines = (Path(sys.argv[2]) / "permissions.jsonl").read_bytes().splitlines()
        vectors = [json.loads(line) for line in lines]
        status, answers = ask(HEADING, *vectors)
        self.assertEqual((status, len(answers)), (0, 104))
        for vector, got in zip(vectors, answers, strict=True):
            self.assertEqual(got, {"answer": vector["answer"]}, vector["about"])

    def test_a_defendant_has_at_most_500_papers(self):
        events = [party_event("serve", "timer", on="2026-03-05")]
        events += [party_event("hand_in", "party", sm3=f"{i:064x}") for i in range(501)]
        *_, last, refused = ask({"machine": "party", "events": events})[1][0]["steps"]
        self.assertEqual((last["papers"][-1], refused), ("500 evidence", {"refused": "limit"}))

    def test_a_refused_line_names_its_cause_and_the_next_is_answered(self):
        status, answers = ask("{", "[]", {"machine": "loan"}, {"machine": "party"},
                              {"machine": "entry", "events": [], "parties": [7]},
                              {"machine": "sealed", "key": "00" * 32, "id": "75004bdc", "file": ""},
                              {"machine": "party", "events": [], "about": "x" * (1 << 20)},
                              {"machine": "party", "events": [7]})
        self.assertEqual((status, answers.pop()), (1, {"steps": [{"refused": "form"}]}))
        self.assertEqual([answer["errors"][0]["code"] for answer in answers],
                         ["json", "json", "enum", "type", "type", "type", "length"])


unittest.main(argv=sys.argv[:1])
