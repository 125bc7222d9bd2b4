#!/usr/bin/env python3
"""`guzheng drill` with the shortest scenario: a missed target fails it, its report reaches a bank,
what cannot be played is refused, and no process stays. The shipped drills are in test_drills.py."""
import json
import signal

from support.consortium import Checks, Consortium, run
from support.recovery.drills import (
    drill_process_ids, report_pdf_text, start_drill, wait_for_drill_report)
from support.waiting import until

SHORT = """
name: short
title: 重启 <银行>
targets: {never_s: 0, ample_s: 600}
steps:
  - load: {records_per_second: 5}
  - clock: 银行终止
  - kill: [bank]
  - start: [bank]
  - expect: {records: accepted, within: never_s, say: 立即受理}
  - expect: {records: published, within: ample_s, say: 重新固证}
  - check: [no_record_lost, receipts_kept, certificates_verify]
"""


def write_scenario(folder, text):
    path = folder / "own.yaml"
    path.write_text(text, encoding="utf-8")
    return path


def refusals(check, folder):
    new = folder / "refused"
    for what, text, words in (
            ("every defect of a scenario", SHORT.replace("kill:", "burn:").replace(
                "within: never_s", "within: soon_s"), ("第 3 步", "第 5 步的目标 soon_s")),
            ("a shipped name", SHORT.replace("name: short", "name: disk-full"), ("另取名称",))):
        done = run("drill", "run", write_scenario(folder, text), "--folder", new)
        check(f"refused: {what}", done.returncode == 2 and not new.exists()
              and all(word in done.stderr for word in words), done)
    done = run("drill", "run", "court-away", "--folder", folder)
    check("refused: a folder in use", done.returncode == 2 and "非空" in done.stderr, done)
    done = run("drill", "run", "court-away", "--folder", new, "--socket", folder / "none.sock")
    check("refused at once: no bank there", done.returncode == 4 and not new.exists(), done)


def passed_at(chain):
    listed = run("drill", "list", "--json", "--socket", chain.socket).stdout
    return {row["name"]: row["passed_at"] for row in json.loads(listed)["drills"]}


def missed_and_recorded(check, chain):
    folder = chain.folder / "short"
    drill = start_drill(write_scenario(chain.folder, SHORT), folder, "--by", "周宁、王敏",
                        "--socket", chain.socket)
    said, report = wait_for_drill_report(drill, folder)
    check("a missed target fails the drill", drill.returncode == 1 and not report["passed"]
          and [row["is_met"] for row in report["expectations"]] == [False, True]
          and "! 未达到  立即受理" in said, said)
    check("every receipt is kept and checked", report["records"]["lost"] == 0
          and report["records"]["acknowledged"] == len(list(folder.glob("receipts/*"))) > 1
          and [row["is_met"] for row in report["checks"]] == [True] * 3, report)
    text = report_pdf_text(folder)
    check("the PDF says so", all(w in text for w in ("重启<银行>", "未通过", "周宁、王敏")), text)
    check("no process stays", not drill_process_ids(folder))
    found = run("find", "--socket", chain.socket, "--file", folder / "report.json")
    check("the bank has that file, and nothing else", "报告已登记" in said
          and found.returncode == 0 and chain.status()["records"]["total"] == 1, (said, found))
    again = run("drill", "record", folder / "report.json", "--socket", chain.socket)
    check("once", again.returncode == 1 and "该报告已登记" in again.stderr, again)

    shipped = [row["name"] for row in json.loads(run("drill", "list", "--json").stdout)]
    check("the bank counts the shipped drills and the rehearsal of the exit",
          passed_at(chain) == dict.fromkeys([*shipped, "exit"]))
    brought = chain.folder / "brought.json"
    brought.write_text(json.dumps(report | {"name": "disk-full", "passed": True,
                                            "expectations": []}))
    run("drill", "record", brought, "--socket", chain.socket)
    check("and knows when one was passed",
          passed_at(chain)["disk-full"][:19] == report["ended_at"][:19], passed_at(chain))


def interrupted(check, folder):
    drill = start_drill("court-away", folder)
    drill.stderr.readline()
    running = drill_process_ids(folder)
    drill.send_signal(signal.SIGINT)
    said, report = wait_for_drill_report(drill, folder)
    check("Ctrl-C ends all of it", len(running) >= 5 and drill.returncode == 130 and report is None
          and not drill_process_ids(folder), (running, said))


def main():
    check = Checks()
    with Consortium() as chain:
        chain.start_all()
        refusals(check, chain.folder)
        until(lambda: chain.status()["clock_is_trusted"])
        missed_and_recorded(check, chain)
        interrupted(check, chain.folder / "interrupted")
    check.finish()


if __name__ == "__main__":
    main()
