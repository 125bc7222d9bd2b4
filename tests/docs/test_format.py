#!/usr/bin/env python3
"""The pages in docs/spec suffice: a verifier made from them agrees with the vectors."""

import json
import pathlib
import unittest

from second_verifier.certificate import Verification, result_of_set
from second_verifier.notes import read_key
from second_verifier.submission import submission_status

VECTORS = pathlib.Path(__file__).resolve().parents[1] / "vectors"


def vector_file(name):
    return (VECTORS / name).read_bytes()


def verification_of(certificate, policy, files=()):
    given = [vector_file(name) for name in files]
    return Verification(vector_file(certificate), vector_file(policy), given)


class SecondVerifierTest(unittest.TestCase):
    def rows_of(self, name):
        rows = json.loads(vector_file(name))
        self.assertTrue(rows)
        return rows

    def test_certificates(self):
        for row in self.rows_of("vectors.json"):
            with self.subTest(row["about"], certificate=row["certificate"]):
                found = verification_of(row["certificate"], row["policy"], row["files"])
                names = row.keys() & {"result", "check", "quorum_time", "proven_time"}
                self.assertEqual(
                    {name: getattr(found, name) for name in names},
                    {name: row[name] for name in names},
                    found.rule,
                )

    def test_a_self_signed_log_is_refused(self):
        """This verifier knows only witnessed logs, and the spec then wants it to refuse."""
        row = next(row for row in self.rows_of("vectors.json") if row["result"] == "valid")
        witnessed = vector_file(row["policy"])
        log = next(line for line in witnessed.splitlines(keepends=True) if line.startswith(b"log "))
        for policy in log, witnessed:
            found = Verification(vector_file(row["certificate"]), policy + b"self A Bank\n")
            self.assertEqual((found.result, found.rule), ("unusable", "a line of a policy"))

    def test_sets(self):
        for row in self.rows_of("sets.json"):
            with self.subTest(row["about"], policy=row["policy"]):
                found = [verification_of(name, row["policy"]) for name in row["certificates"]]
                self.assertEqual(result_of_set(found), row["result"])

    def test_submissions(self):
        for row in self.rows_of("submissions.json"):
            with self.subTest(row["about"], suite=row["suite"]):
                key = read_key(row["submission_vkey"], "submission")
                status = submission_status(bytes.fromhex(row["submission"]), row["origin"], key)
                self.assertEqual(status, row["status"])


if __name__ == "__main__":
    unittest.main()
