#!/usr/bin/env python3
"""What a bank sees of robots that cannot work now: a task waits with the reason, and is done later.
Then what courts decide on their site: 审核不通过 and 不予立案 arrive at the suit, with the clerk's
words, as a task for people."""

import sys
import threading

from support.bank.case_commands import CaseCommands
from support.consortium import Checks, Consortium, free_ports
from support.disks import SmallDisk
from support.robots.filing_site import (
    answer_captchas, filings_by_reference, list_robot_tasks, register_site_accounts,
    set_site_permission, start_robot)
from support.robots.legacy_systems import LegacySystems, write_sandbox_loans
from support.waiting import until

DOWN = {"do": "maintenance", "system": "filing"}
SECONDS = 300
ANSWERS = {  # state of the filing: what the clerk does, and says
    "returned": {"do": "return", "say": "经查相同当事人就同一事实已提交申请"},
    "refused": {"do": "refuse", "say": "不符合起诉条件，裁定书另行送达"},
}
check = Checks()


def prepare_suits(desk, world):
    """As many approved ones as there are answers, handed to robots."""
    register_site_accounts(desk, world)
    set_site_permission(desk, "--document", "云汀中法〔2026〕12号", "--every-day", "--hours",
                        "00:00-24:00", "--rate", "5000")  # fmt: skip
    _, answer = desk.ask("yu", "draft", "--all")
    references = sorted(d["reference"] for d in answer["drafts"] if d["outcome"] == "drafted")
    for reference in references[: len(ANSWERS)]:
        for user, *order in (("feng", "approve", "--confirm"), ("yu", "file", "--site")):
            status, said = desk.ask(user, *order, reference)
            assert status == 0, said
    return references[: len(ANSWERS)]


def let_time_pass(desk):
    """What waits for its minutes is due."""
    desk.chain.databases["bank"].sql("UPDATE robot_task SET not_before_ms = 0")


def wait_put_off(desk, about, reason):
    def are_put_off(tasks):
        return all(t["state"] == "waiting" and reason in (t["why"] or "") for t in tasks)

    tasks = until(lambda: list_robot_tasks(desk), are_put_off, seconds=SECONDS)
    check(f"{about}: tasks wait, and say for what", are_put_off(tasks), tasks)


def robots_wait(desk, world, disk):
    world.set_faults_and_settings(DOWN)
    if disk.is_there:
        disk.fill()
        start_robot(desk, disk.folder / "robot")
        wait_put_off(desk, "a full disk at the robot", "磁盘空间不足")
        disk.free()
        let_time_pass(desk)
    else:
        start_robot(desk, desk.chain.folder / "robot")
    wait_put_off(desk, "a site in maintenance", "正在维护")
    check("nothing was filed there", not world.internal_state()["filings"])


def answers_arrive(desk, world, references):
    world.set_faults_and_settings(*({**a, "system": "filing", "at": "clerk", "times": 1}
                                    for a in ANSWERS.values()))
    let_time_pass(desk)

    def states():
        known = filings_by_reference(desk)
        return {(known[r]["status"] or {}).get("state"): known[r] for r in references}

    found = until(states, lambda found: set(found) == set(ANSWERS), seconds=SECONDS)
    check("each answer of the court arrives", set(found) == set(ANSWERS), found)
    for state, answer in ANSWERS.items():
        filing = found.get(state) or {"tasks": [], "status": {"docket": [{}]}}
        check(
            f"{state}: with the clerk's words, as a task",
            filing["status"]["docket"][-1].get("text") == answer["say"]
            and [t["task"] for t in filing["tasks"]] == [state],
            filing,
        )
    return found


def sue_anew(desk, reference):
    """What a court has sent back is over there; the loan is free for another suit."""
    _, suit = desk.ask("yu", "show", reference)
    status, said = desk.ask("yu", "file", reference, "--site")
    check("what was returned is not filed again", status == 1 and "重新起草" in said, said)
    status, said = desk.ask("feng", "drop", reference, "--reason", "法院退回")
    check("it can be given up", status == 0, said)
    _, answer = desk.ask("yu", "draft", suit["contract_no"])
    draft = answer["drafts"][0]
    check(
        "and the loan is drafted anew",
        draft["outcome"] == "drafted" and draft["reference"] != reference,
        draft,
    )


def main():
    with Consortium() as chain:
        desk = CaseCommands(chain)
        with open(desk.config, "a", encoding="utf-8") as config:
            config.write("site_read_every: 5s\n")
        desk.set_up()
        over = threading.Event()
        with (LegacySystems(write_sandbox_loans(chain.folder / "data", 1), "1",
                            free_ports(1)) as world, SmallDisk(chain.folder / "small") as disk,):
            references = prepare_suits(desk, world)
            person = threading.Thread(target=answer_captchas, args=(desk, world, over))
            person.start()
            try:
                robots_wait(desk, world, disk)
                found = answers_arrive(desk, world, references)
                sue_anew(desk, found["returned"]["reference"])
            finally:
                over.set()
                person.join()
            chain.stop("robot")
        if check.failed:
            print(chain.log("robot"), file=sys.stderr)
    check.finish()


if __name__ == "__main__":
    main()
