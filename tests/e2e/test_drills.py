#!/usr/bin/env python3
"""The four shipped drills, each as an operator runs it; and drills that must fail. Their times are
printed. Whether these meet their targets depends on the machine, and is not asked here."""
import os
import signal
import sys
import tempfile
from pathlib import Path

import yaml

from support.cluster import need_engine
from support.consortium import ROOT, Checks, remove
from support.recovery.drills import (
    drill_process_ids, report_pdf_text, start_drill, wait_for_drill_report)
from support.waiting import until

SHIPPED = ROOT / "data/operation/drills"


def play_shipped(check, name, folder, ledger):
    drill = start_drill(name, folder, "--ledger", ledger)
    said, report = wait_for_drill_report(drill, folder)
    if drill.returncode == 2 and "不允许挂载" in said:
        print(f"skipped {name}: {said}")
        return
    if not check(f"{name}: played to its end", report and report["broken"] is None, said):
        return
    print(said[said.index("演练报告"):said.index("报告：/")], end="")
    check("nothing is lost, all verifies", report["records"]["lost"] == 0
          and report["records"]["acknowledged"] > 0
          and [row["is_met"] for row in report["checks"]] == [True] * 4, report)
    in_time = all(row["is_met"] for row in report["expectations"])
    check("its status is its verdict", drill.returncode == (not in_time)
          and report["passed"] == in_time, drill.returncode)
    check("no process stays", not drill_process_ids(folder))


def play_changed(folder, scenario):
    path = folder.with_suffix(".yaml")
    path.write_text(yaml.safe_dump(scenario | {"name": folder.name}), encoding="utf-8")
    drill = start_drill(path, folder)
    return drill, *wait_for_drill_report(drill, folder)


def without_journal(check, folder):
    """The courts have the fingerprints of what came after the backup, and nobody the records."""
    scenario = yaml.safe_load((SHIPPED / "backup-restored.yaml").read_text())
    steps = scenario["steps"]
    confirmed = next(i for i, step in enumerate(steps) if "--old-is-off" in str(step))
    steps.insert(confirmed + 1, {"expect": {"succeeds": "import --by 演练 --unnoted",
                                            "within": "recover_s", "say": "接续账本"}})
    drill, said, report = play_changed(folder, scenario | {"journal": False})
    lost = report["records"]["lost"]
    check("without a journal records are lost, and the drill says so", drill.returncode == 1
          and report["broken"] is None and 0 < lost < report["records"]["acknowledged"]
          and f"丢失 {lost} 条" in said and f"丢失{lost}条" in report_pdf_text(folder)
          and len((folder / "lost.txt").read_text().split()) == lost
          and not any(row["is_met"] for row in report["checks"][:3]), said)


def broken_off(check, folder):
    drill, said, report = play_changed(folder, {"title": "中断", "targets": {}, "steps": [
        {"load": {"records_per_second": 1}}, {"restore": "bank"}, {"check": ["no_record_lost"]}]})
    check("a step that cannot be done fails the drill, which vouches for no record",
          drill.returncode == 1 and report["records"]["lost"] is None and "演练中断" in said
          and not drill_process_ids(folder), said)


def player_killed(check, folder):
    drill = start_drill("court-away", folder)
    drill.stderr.readline()
    player = Path(f"/proc/{drill.pid}/task/{drill.pid}/children").read_text()
    os.kill(int(player), signal.SIGKILL)
    wait_for_drill_report(drill, folder)
    check("a player that is killed takes its processes along",
          until(lambda: not drill_process_ids(folder)), drill_process_ids(folder))


def main():
    check, folder = Checks(), Path(tempfile.mkdtemp(prefix="guzheng-e2e-"))
    ledger = sys.argv[1] if sys.argv[1:] else "log"
    if ledger == "chain":
        need_engine()
    else:
        without_journal(check, folder / "no-journal")
        broken_off(check, folder / "broken")
        player_killed(check, folder / "killed")
    for path in sorted(SHIPPED.glob("*.yaml")):
        play_shipped(check, path.stem, folder / path.stem, ledger)
    if check.failed:
        print(f"kept for a look: {folder}")
    else:
        remove(folder)
    check.finish()


if __name__ == "__main__":
    main()
