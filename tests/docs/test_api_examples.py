#!/usr/bin/env python3
"""Runs the complete examples of docs/api, as they are printed, against a bank and its courts."""
import json
import subprocess
from pathlib import Path

from markdown_it import MarkdownIt

from support.consortium import PROGRAM, ROOT, Checks, Consortium
from support.waiting import PATIENCE_S, until

DEMO_PUSH_PORT, DEMO_COURT_PORT = "18084", "18085"


def blocks(page, language):
    tokens = MarkdownIt().parse((ROOT / "docs/api" / page).read_text("utf-8"))
    return [token.content for token in tokens if token.type == "fence" and token.info == language]


def prepare_checkout(consortium):
    """A folder that looks like a source tree after `make run`."""
    folder = consortium.folder / "checkout"
    for name, target in {"build/guzheng": Path(PROGRAM), "var/demo": consortium.chain}.items():
        (folder / name).parent.mkdir(parents=True)
        (folder / name).symlink_to(target.resolve())
    return folder


def main():
    check = Checks()
    with Consortium() as consortium:
        folder, court_port = prepare_checkout(consortium), consortium.base_port + 5

        def shell(script):
            script = script.replace(DEMO_PUSH_PORT, str(consortium.api_port))
            script = script.replace(DEMO_COURT_PORT, str(court_port))
            return subprocess.run(["bash", "-ec", script], cwd=folder, capture_output=True,
                                  encoding="utf-8", timeout=PATIENCE_S, check=False)

        def follow(what, *steps):
            done = shell("".join(steps))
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

        follow("push: the certificate and the receipt verify", *blocks("push.md", "sh"))
        answer = json.loads((folder / "answer.json").read_text("utf-8"))
        check("push: the record is new", answer.get("result") == "accepted", answer)

        # The platform answers 503 until it trusts its clock.
        empty_dry_run = filing[0] + "call POST /v1/check application/x-ndjson /dev/null"
        until(lambda: shell(empty_dry_run), lambda done: done.returncode == 0)
        said = follow("filing: the receipt verifies", *filing)
        check("filing: the dry run passes", '"result":"ready"' in said, said)
    check.finish()


if __name__ == "__main__":
    main()
