#!/usr/bin/env python3
"""Runs the complete examples of docs/api, as they are printed, against a bank and its courts."""
import json

from support.api_manuals import blocks, prepare_checkout, run_as_printed
from support.consortium import Checks, Consortium
from support.waiting import until


def main():
    check = Checks()
    with Consortium() as consortium:
        folder = prepare_checkout(consortium)

        def follow(what, *steps):
            done = run_as_printed(consortium, "".join(steps))
            check(what, steps and done.returncode == 0, done.stdout + done.stderr)
            return done.stdout

        # The manuals restart the demonstration after these steps.
        admit, *filing = blocks("filing.md", "sh")
        try_mapping, submit = blocks("batch-files.md", "sh")
        (folder / "hkmx.yaml").write_text(blocks("batch-files.md", "yaml")[0], "utf-8")
        follow("filing: the key is admitted", admit)
        follow("batch files: the mapping reads the sample", try_mapping)
        consortium.start_all()
        consortium.start_program("court", "court", consortium.chain / "court-high/platform.yaml")

        follow("batch files: the file is submitted", submit)
        result = (folder / "results/hkmx_20260305_1.csv.result.csv").read_text("utf-8")
        check("batch files: both rows are accepted", "accepted,接收 2\n" in result, result)

        *repayment, _ = blocks("push.md", "sh")  # test_sample_loans.py follows the last
        follow("push: the certificate and the receipt verify", *repayment)
        answer = json.loads((folder / "answer.json").read_text("utf-8"))
        check("push: the record is new", answer.get("result") == "accepted", answer)

        # The platform answers 503 until it trusts its clock.
        empty_dry_run = filing[0] + "call POST /v1/check application/x-ndjson /dev/null"
        until(lambda: run_as_printed(consortium, empty_dry_run), lambda done: done.returncode == 0)
        said = follow("filing: the receipt verifies", *filing)
        check("filing: the dry run passes", '"result":"ready"' in said, said)
    check.finish()


if __name__ == "__main__":
    main()
