#!/usr/bin/env python3
"""A court's site as sites really are: with old scripts, in GBK, with lists that fill each other,
and with a draft that a robot has left there. GUZHENG_SOAK=1: the other layout and habits too.
Numbers as arguments choose among the cases."""

import json
import sqlite3
import sys
import tempfile
from contextlib import closing
from pathlib import Path

from support.consortium import Checks, free_ports
from support.robots.legacy_systems import (
    LegacySystems, filing_form_values, has_rare_characters, write_sandbox_loans)
from support.robots.sandbox_loans import SOAK, overdue_loans, sandbox_records

check = Checks()
PROTOTYPE = Path("/usr/share/javascript/prototype/prototype.js")  # of libjs-prototype


def received(world, filing):
    return sorted(
        (file["name"], (world.folder / f"state/uploads/{file['id']}.pdf").read_bytes())
        for file in filing["files"]
    )


def given(suit):
    paths = [Path(path) for paths in suit["材料"].values() for path in paths]
    return sorted((path.name, path.read_bytes()) for path in paths)


def make_suit(world):
    everybody = [p for loan in world.ledger.loans.values() for p in loan["parties"]]
    people = [p for p in everybody if not has_rare_characters(p["name"])][:2]
    suit = filing_form_values(overdue_loans(world)[0] | {"parties": people},
                              world.folder / "papers")
    suit["代理人姓名"] = "苏镕堃"  # GBK has them, GB 2312 has not
    return suit


def run_robot(world, suit, command="run", folder="robot"):
    world.set_faults_and_settings(notice_seconds=0, scan_s=0, clerk_s=600)
    options = ["--folder", world.folder / folder]
    return world.run("court-filing", {"申请": suit}, *options, command=command)


def plant_drafts(world, draft, count):
    """Drafts that a person has begun with the same account, the same people and the same amount."""
    others = [draft | {"id": f"9{n:05d}abcdef", "at": f"2099-01-0{n + 1}"} for n in range(count)]
    with closing(sqlite3.connect(world.folder / "state/state.db")) as db, db:
        for other in others:
            db.execute(
                "insert into records values ('draft', ?, ?)",
                [other["id"], json.dumps(other)],
            )
    return others


def a_draft_is_finished(world, what):
    suit = make_suit(world)
    tried = run_robot(world, suit, "dry-run")
    left = sandbox_records(world, "draft")
    check(f"{what}: a draft is left", tried.status == 0 and len(left) == 1, tried.told[-5:])
    others = plant_drafts(world, left[0], 3)

    suit["被告"][0]["被告电话"] = "15400000099"
    suit["诉讼请求"] = "判令被告偿还借款。"
    del suit["负责人职务"]
    Path(suit["材料"]["起诉状"][0]).write_bytes(b"%PDF-1.4\n% drafted anew\n%%EOF\n")
    robot = run_robot(world, suit)
    filings = sandbox_records(world, "filing")
    check(f"{what}: filed once", robot.status == 0 and len(filings) == 1, robot.told[-8:])
    check(f"{what}: no other draft is touched or made", sandbox_records(world, "draft") == others)
    for filing in filings:
        values = filing["values"]
        check(f"{what}: it is the draft that was left", filing["draft"] == left[0]["id"])
        check(f"{what}: at the court that it names", values["court"] == "鲁9902", values)
        check(
            f"{what}: with the values of now, each character as it was given",
            [values[key] for key in ("claims", "head_post", "agent_name")]
            == [suit["诉讼请求"], "", suit["代理人姓名"]],
            values,
        )
        check(
            f"{what}: each defendant once",
            [(p["name"], p["phone"]) for p in filing["parties"]]
            == [(p["被告名称"], p["被告电话"]) for p in suit["被告"]],
            filing["parties"],
        )
        check(f"{what}: each file once", received(world, filing) == given(suit), filing["files"])


def a_robot_that_broke_off_goes_on(world, what):
    suit = make_suit(world)
    world.set_faults_and_settings(
        {"do": "error", "system": "filing", "at": "POST /wsla/party/", "skip": 1, "times": 1},
        {"do": "logout", "system": "filing", "at": "/apply/", "skip": 14, "times": 1},
        notice_seconds=0,
    )
    robot = world.run("court-filing", {"申请": suit})
    truth = world.internal_state()
    check(
        f"{what}: one draft, one filing",
        robot.status == 0
        and len(truth["struck"]) == 2
        and truth["drafts"] == 0
        and [(f["defendants"], f["files"]) for f in truth["filings"]] == [(suit["被告名单"], 5)],
        (truth["struck"], truth["drafts"], truth["filings"], robot.told[-8:]),
    )


def a_site_without_a_box_takes_it_anew(world, what):
    suit = make_suit(world)
    run_robot(world, suit, "dry-run")
    robot = run_robot(world, suit)
    check(f"{what}: filed", robot.status == 0 and len(sandbox_records(world, "filing")) == 1,
          robot.told)


def a_lacking_character_is_told(world, what):
    robot = run_robot(world, make_suit(world) | {"代理人姓名": "苏䶮"})
    check(
        f"{what}: told, and not sent",
        robot.status == 1
        and "“䶮”这个字" in robot.why
        and not any("agent_name" in draft["values"] for draft in sandbox_records(world, "draft")),
        robot.why,
    )


def too_few_places_are_told(world, what):
    suit = make_suit(world)
    suit["材料"]["证据材料"] += suit["材料"]["主体材料"] + suit["材料"]["委托材料"]
    robot = run_robot(world, suit)
    check(
        f"{what}: told, and not filed",
        robot.status == 1
        and "（证据材料）网站未接收全部文件" in robot.why
        and not sandbox_records(world, "filing"),
        robot.told[-5:],
    )


def main():
    old = {"own_scripts": True, "gbk": True}
    library = {"own_scripts": str(PROTOTYPE) if PROTOTYPE.exists() else True}
    cases = [(a_draft_is_finished, "1", old | {"court_lists": "reload", "drafts": "apart"})]
    if SOAK:
        cases += [
            (a_draft_is_finished, "2", library | {"court_lists": "script"}),
            (a_robot_that_broke_off_goes_on, "1", {"court_lists": "script"}),
            (a_robot_that_broke_off_goes_on, "2", {}),
            (a_site_without_a_box_takes_it_anew, "1", {"drafts": "none"}),
            (a_lacking_character_is_told, "1", {"gbk": True}),
            (too_few_places_are_told, "1", {"few_files": 1}),
            (too_few_places_are_told, "2", {"few_files": 2}),
        ]
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        data = write_sandbox_loans(Path(folder) / "data", 12)
        for number, (case, layout, habits) in enumerate(cases):
            if sys.argv[1:] and str(number) not in sys.argv[1:]:
                continue
            with LegacySystems(data, layout, free_ports(1), habits=habits) as world:
                case(world, f"layout {layout} with {', '.join(habits) or 'no habit'}")
    check.finish()


if __name__ == "__main__":
    main()
