#!/usr/bin/env python3
"""`guzheng drill run load` at a tiny size. Whether its times meet their targets depends on the
machine, and is not asked here."""
import sqlite3
import tempfile
from contextlib import closing
from pathlib import Path

from support.consortium import Checks, run
from support.recovery.drills import (
    drill_process_ids, report_pdf_text, start_drill, wait_for_drill_report)

check = Checks()
with tempfile.TemporaryDirectory() as place:
    folder = Path(place, "压力 测试")
    for name, rate, sentence in (("load", "0", "1 至 1000"), ("court-away", "5", "不使用 --rate")):
        done = run("drill", "run", name, "--folder", folder, "--rate", rate)
        check(f"{name} refuses --rate {rate} before it creates anything",
              done.returncode == 2 and sentence in done.stderr and not folder.exists(), done)
    drill = start_drill("load", folder, "--rate=10", "--seconds=3", "--users=5", "--loans=1")
    said, report = wait_for_drill_report(drill, folder)
    assert report and report["broken"] is None, said
    check("every kind of operation was timed as often as asked",
          [row["count"] for row in report["expectations"]] == [30, 3, 5, 1, 1], said)
    check("all were served, and all records verify", report["records"]["acknowledged"] == 33
          and [row["is_met"] for row in report["checks"]] == [True] * 4, said)
    with closing(sqlite3.connect(folder / "consortium/court-high/platform/court.sqlite")) as court:
        kinds = court.execute("SELECT kind FROM record").fetchall()
    check("the court has recorded its receipt", ("court.receipt",) in kinds, kinds)
    in_time = all(row["took_s"] <= row["target_s"] for row in report["expectations"])
    check("the exit status follows from the times", drill.returncode == (not in_time), said)
    check("the report names the size", "压力测试报告：每秒10条记录" in report_pdf_text(folder))
    check("no process stays", not drill_process_ids(folder))
check.finish()
