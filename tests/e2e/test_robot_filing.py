#!/usr/bin/env python3
"""Approved suits are filed on a court's site that only has pages, by two robots that are killed
with their browsers at random instants, while the site forgets, hangs, fails and signs people out.
Each is there once, and its status comes back; what a clerk asks for is handed in behind it. This
script plays the person who reads the captchas. `make soak` files fifty suits, else three."""
import json
import re
import shutil
import subprocess
import sys
import threading
import time
from datetime import date

from support.bank.case_commands import OVERDUE, CaseCommands
from support.browser import need_browser
from support.consortium import ROOT, Checks, Consortium, count
from support.robots.filing_site import (
    DAYS, LOANS_A_SUIT, SEED, SUITS, CourtFilingSite, RobotProcesses, answer_captchas,
    draft_and_approve_suits, filings_by_reference, list_robot_tasks, register_site_accounts,
    run_robot_command, set_site_permission)

import loan_life
import make_portfolio
from suit_facts import suit_facts

SETTLED_S = 180 * SUITS + 300


class SigningDesk(CaseCommands):
    """Its contracts bear electronic signatures."""

    def write_loans(self, folder, now):
        signer = self.chain.folder / "signer"
        subprocess.run([ROOT / "tools/demo/make_overdue.py", "--now", str(now), "--signer", signer,
                        folder], check=True, capture_output=True)
        shutil.copy(signer / "root.pem", self.chain.chain / "bank/roots")


def add_loans(desk, folder):
    """More loans in default than the demonstration has, with what staff know of them."""
    loans, make_loan = [], loan_life.make_loan

    def keep_loan(*about):
        loans.append(make_loan(*about))
        return loans[-1]
    loan_life.make_loan = keep_loan
    sys.argv = ["make_portfolio", "--loans", str(LOANS_A_SUIT * SUITS), "--start",
                str(date.today() - DAYS), "--now", str(int(time.time())), "--fresh", "0",
                str(folder)]
    make_portfolio.main()
    settings = desk.chain.folder / "overdue/suit-facts.json"
    facts = json.loads(settings.read_text(encoding="utf-8"))
    facts["matters"] += suit_facts(loans)["matters"]
    settings.write_text(json.dumps(facts, ensure_ascii=False), encoding="utf-8")


def check_before(desk, check, references):
    first = references[0]
    status, said = desk.ask("yu", "file", first, "--site")
    check("nothing goes there without the court's permission", status == 1 and "书面许可" in said,
          said)
    paper = ["--document", "云汀中法〔2026〕12号", "--every-day"]
    elsewhen = "12:00-12:01" if time.gmtime().tm_hour > 12 else "02:00-02:01"  # in Beijing
    set_site_permission(desk, *paper, "--hours", elsewhen, "--rate", "5000")
    status, said = desk.ask("feng", "file", first, "--site")
    check("nor by who approves", status == 1 and "officer" in said, said)
    status, said = desk.ask("yu", "file", first, "--site")
    check("out of hours a task waits, and says so", status == 0
          and "许可时段" in list_robot_tasks(desk)[0]["why"], (said, list_robot_tasks(desk)))
    set_site_permission(desk)
    check("also once the permission has ended", "书面许可" in list_robot_tasks(desk)[0]["why"],
          list_robot_tasks(desk))
    set_site_permission(desk, *paper, "--hours", "00:00-24:00", "--rate", "5000")
    for reference in references:
        for _ in range(2):  # whoever asks twice changes nothing
            status, said = desk.ask("yu", "file", reference, "--site")
            assert status == 0, said
    tasks = list_robot_tasks(desk)
    check("a robot has one task for each", len(tasks) == len(references), tasks)


def mend(desk, reference):
    """What the clerk asks for: drafted anew, approved, and handed in on the site."""
    _, suit = desk.ask("yu", "show", reference)
    for user, order in (("yu", ["draft", suit["contract_no"], "--reply", "材料无误"]),
                        ("feng", ["approve", reference, "--confirm"]),
                        ("yu", ["file", reference, "--site"])):
        status, said = desk.ask(user, *order)
        assert status == 0, said


def wait_filed(desk, check, references):
    end, mended = time.monotonic() + SETTLED_S, []
    while time.monotonic() < end:
        known = filings_by_reference(desk)
        for reference in references:
            status = known[reference]["status"] or {}
            if status.get("state") == "supplement_due" and reference not in mended:
                asked = status["supplement"]
                check("what the clerk asks for is a task, with its day",
                      asked["due_by"] and "不清晰" in asked["reasons"][0]["detail"]
                      and known[reference]["tasks"][0]["task"] == "supplement_due",
                      known[reference])
                mended.append(reference)
                mend(desk, reference)
        if all((known[r]["status"] or {}).get("state") == "accepted" for r in references):
            break
        for task in list_robot_tasks(desk):
            if task["state"] == "stopped":  # a person looks at it and lets it go on
                print(f"     stopped: {task['flow']}:{task['line']} {task['why']}", flush=True)
                run_robot_command(desk, "again", str(task["id"]))
        time.sleep(3)
    check("one was mended", len(mended) == 1, mended)


def check_after(desk, check, site, references):
    truth, known, texts = site.internal_state(), filings_by_reference(
        desk), site.submitted_document_texts()
    there = {f["receipt"]: f for f in truth["filings"]}
    check("none is there twice", not truth["double_filings"] and len(there) == len(references),
          truth["double_filings"] or list(there))
    lost = []
    for reference in references:
        status = known[reference]["status"] or {}
        filed = there.get(status.get("site", {}).get("receipt"))
        _, suit = desk.ask("yu", "show", reference)
        if not filed or filed["contracts"] != [suit["contract_no"]] or \
                filed["amount"] != suit["suit"]["result"]["total"]:
            lost.append((reference, status, filed))
        elif set(re.findall(r"LS\d{16}", texts[filed["receipt"]])) != {suit["contract_no"]}:
            lost.append((reference, "papers of another suit"))
    check("none is lost, and each is what was approved", not lost, lost)
    accepted = [known[r]["status"] for r in references if known[r]["status"]]
    check("case number and fee have come back", len(accepted) == len(references) and all(
        s["state"] == "accepted" and there[s["site"]["receipt"]]["number"] == s["case_number"]
        and s["fee"]["payment_code"] and s["fee"]["due_by"] for s in accepted), accepted)
    first = references[0]
    check("to pay it is a task", [t["task"] for t in known[first]["tasks"]] == ["fee"],
          known[first]["tasks"])
    status, _ = desk.ask("yu", "done", first, "--task", "fee")
    fee = filings_by_reference(desk)[first]
    check("until somebody has paid it", status == 0 and not fee["tasks"]
          and fee["status"]["fee"]["paid"] == fee["status"]["fee"]["amount"], fee)
    status, said = desk.ask("yu", "done", references[1], "--task", "withdrawn")
    ruled = filings_by_reference(desk)[references[1]]["status"]
    check("a withdrawal that the court has granted is entered by staff", status == 0
          and ruled["state"] == "withdrawn" and ruled["docket"][-1]["code"] == "withdrawn",
          (said, ruled))


def check_signed(desk, check, site, references):
    received = {path.read_bytes() for path in (site.state / "uploads").iterdir()}
    numbers = [desk.ask("yu", "show", reference)[1]["contract_no"] for reference in references]
    signed = [path for number in numbers
              for path in (desk.chain.folder / "overdue").glob(f"*/files/{number}*.pdf")
              if b"/ByteRange" in path.read_bytes()]
    changed = [path.name for path in signed if path.read_bytes() not in received]
    check(f"{len(signed)} signed contracts have arrived byte for byte", signed and not changed,
          changed)


def file_with_robots(desk, check, site, references):
    over, robots = threading.Event(), RobotProcesses(desk.chain.folder, desk.chain.socket)
    helpers = [threading.Thread(target=answer_captchas, args=(desk, site, over)),
               threading.Thread(target=robots.restart_robots_at_random, args=(over,))]
    for name in ("r1", "r2"):
        robots.start(name)
    for helper in helpers:
        helper.start()
    try:
        wait_filed(desk, check, references)
    finally:
        over.set()
        for helper in helpers:
            helper.join()
        for name in list(robots.running):
            robots.kill(name)


def main():
    need_browser()
    check = Checks()
    print(f"     GUZHENG_SEED={SEED}", flush=True)
    with Consortium() as chain:
        desk, data = SigningDesk(chain), chain.folder / "portfolio"
        with open(desk.config, "a", encoding="utf-8") as config:
            config.write("site_read_every: 5s\n")
        desk.set_up()
        add_loans(desk, data)
        if SUITS > OVERDUE:
            chain.stop("bank")
            chain.start_all()  # it knows the facts of all loans now
            assert count(chain.submit(data), "refused") == 0
        site = CourtFilingSite(chain.folder, data)
        chain.children["site"] = site.process
        register_site_accounts(desk, site)
        references = draft_and_approve_suits(desk)
        check("there are enough suits", len(references) == SUITS, references)
        check_before(desk, check, references)
        begun = time.monotonic()
        file_with_robots(desk, check, site, references)
        print(f"     {SUITS} suits in {time.monotonic() - begun:.0f} s, faults: "
              f"{[f['do'] for f in site.internal_state()['struck']]}", flush=True)
        check_after(desk, check, site, references)
        check_signed(desk, check, site, references)
    check.finish()


if __name__ == "__main__":
    main()
