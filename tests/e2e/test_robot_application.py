#!/usr/bin/env python3
"""A later application on a court's site, in Chromium: it is there once although the answer is lost.
`make soak` tries both layouts, each kind, one that the site does not take, a site that takes one
twice, and the flow that reads what became of them."""
import os
import tempfile
from pathlib import Path

from support.browser import need_browser
from support.case_system_events import decide_motion
from support.consortium import Checks, free_ports, remove
from support.robots.legacy_systems import LegacySystems, write_sandbox_loans
from support.waiting import until

from oldsystems.state import State


check = Checks()
SOAK = bool(os.environ.get("GUZHENG_SOAK"))
KINDS = {"amendment": "变更诉讼请求", "evidence": "补充证据", "withdrawal": "申请撤诉",
         "preservation": "申请保全", "appeal": "提起上诉", "enforcement": "申请执行"}
RECEIPT, PDF = "WSLA-1", b"%PDF-1.4\n%%EOF\n"
AT_POST = {"system": "filing", "at": "POST /wsla/later", "times": 1}


def add_case(world):
    """As if a robot had filed it and the clerk had approved it. Its number."""
    State(world.folder / "state", world.app.state.today(), None).put("filing", "1", {
        "id": "1", "user": "91370000YT001", "at": "2026-12-01 10:00:00", "status": "审核通过",
        "receipt": RECEIPT, "number": "", "since": 0, "reviews": [], "fee": None, "files": [],
        "values": {"court": "鲁9902", "cause": "金融借款合同纠纷", "amount": "10"},
        "parties": [{"name": "示例商店"}]})
    return until(lambda: world.internal_state()["filings"][0]["number"])


def hand_in(world, kind, mark, *faults):
    """The robot, and what the site has got meanwhile."""
    paper = world.folder / "申请书.pdf"
    paper.write_bytes(PDF)
    before = len(world.internal_state()["later"])
    world.set_faults_and_settings(*faults, court_step_s=0)
    robot = world.run("court-application", {"收件编号": RECEIPT, "申请": {
        "事项": KINDS[kind], "标记": f"本行编号{mark}。", "申请说明": f"本行编号{mark}。见附件。",
        "申请金额": "1200.50", "材料": {"申请材料": [str(paper)]}}})
    return robot, world.internal_state()["later"][before:]


def answer_is_lost(world):
    robot, there = hand_in(world, "enforcement", "S1-M10", {"do": "drop_answer", **AT_POST})
    check("it is there once, although the answer was lost",
          robot.status == 0 and world.internal_state()["struck"]
          and [(t["serial"], t["kind"], t["amount"], len(t["files"])) for t in there]
          == [(robot.values["申请流水号"], "enforcement", "1200.50", 1)], (there, robot.told[-5:]))


def kind_is_not_taken(world):
    robot, there = hand_in(world, "appeal", "S1-M1")
    check("a kind that the site does not take leads to the counter",
          robot.status == 1 and "窗口" in robot.why and not there, (there, robot.told[-3:]))


def every_kind(world, number):
    for n, kind in enumerate(world.app.filing.lay["later"]["kinds"], 1):
        robot, there = hand_in(world, kind, f"S1-M{n}")
        check(f"{kind} arrives as that", robot.status == 0 and [t["kind"] for t in there] == [kind],
              (there, robot.told[-3:]))
    robot, there = hand_in(world, "evidence", "S1-M11", {"do": "twice", **AT_POST})
    check("a site that has taken one twice is told", len(there) == 2 and robot.status == 1
          and all(t["serial"] in robot.why for t in there), (there, robot.why))
    robot, there = hand_in(world, "evidence", "S1-M12", {"do": "drop", **AT_POST})
    check("one that never arrived is sent again", robot.status == 0 and len(there) == 1,
          (there, robot.told[-3:]))
    decide_motion(world.port, number, "amendment", result="不予准许")
    decide_motion(world.port, number, "preservation")
    robot = world.run("court-application-status", {"收件编号": RECEIPT})
    kinds = {t["serial"]: t["kind"] for t in world.internal_state()["later"]}
    read = {kinds[row["申请流水号"]]: row["申请结果"] for row in robot.values.get("各件申请", [])}
    check("what became of them is read", read.items() >= {
        "amendment": "不予准许", "preservation": "已准许", "evidence": "已入卷",
        "withdrawal": "待处理"}.items(), (read, robot.told[-3:]))


def try_layout(data, layout):
    with LegacySystems(data, layout, free_ports(1)) as world:
        world.set_faults_and_settings(court_step_s=0)
        number = add_case(world)
        answer_is_lost(world)
        if SOAK and layout == 2:
            kind_is_not_taken(world)
        if SOAK:
            every_kind(world, number)
    remove(world.folder)


def main():
    need_browser()
    with tempfile.TemporaryDirectory() as folder:
        data = write_sandbox_loans(Path(folder) / "data", 2)
        for layout in (2, 1) if SOAK else (2,):
            try_layout(data, layout)
    check.finish()


if __name__ == "__main__":
    main()
