#!/usr/bin/env python3
"""Two suits went to a court's site by robot, and so do their motions, from the draft to the court's
word: a withdrawal whose answer is lost, one that is refused, an appeal that ends the last day and
brings it back when it is refused. LAYOUT=2 is a site that takes no appeal."""
import json
import os
import threading

from support.bank.case_commands import PASSWORDS, CaseCommands
from support.bank.staff_forms import progress_entry
from support.browser import need_browser
from support.case_system_events import decide_motion
from support.consortium import Checks, Consortium, free_ports
from support.court.judgment_files import make_court_pdf
from support.robots import filing_site
from support.robots.filing_site import (
    CourtFilingSite, RobotProcesses, answer_captchas, draft_and_approve_suits, filings_by_reference,
    register_site_accounts, set_site_permission)
from support.robots.legacy_systems import write_sandbox_loans
from support.suits import motions
from support.waiting import is_listening, until

LAYOUT = filing_site.LAYOUT = os.environ.get("LAYOUT", "1")
filing_site.SUITS = 2

check = Checks()
ROBOT_S = motions.WAIT_S = 600
PROOF = make_court_pdf(["送达回证"])
LOST = {"do": "drop_answer", "system": "filing", "at": "POST /wsla/later", "times": 1}


class RobotMotionSetup:
    def __init__(self, chain):
        self.chain, self.desk, port = chain, CaseCommands(chain), free_ports(1)
        with open(self.desk.config, "a", encoding="utf-8") as config:
            config.write(f"site_read_every: 5s\npages_port: {port}\n")
        self.desk.branch = "云汀分行"
        self.desk.set_up()
        self.site = CourtFilingSite(chain.folder,
                                    write_sandbox_loans(chain.folder / "portfolio", 2))
        chain.children["site"] = self.site.process
        (chain.folder / "behaviour.json").write_text(json.dumps({
            "settings": {"clerk_s": 1, "supplement_every": 0, "filing_hours": "00:00-23:59",
                         "notice_seconds": 1, "scan_s": 0.2, "court_step_s": 0},
            "faults": [LOST]}), encoding="utf-8")
        register_site_accounts(self.desk, self.site)
        set_site_permission(self.desk, "--document", "云汀中法〔2026〕12号", "--every-day",
                            "--hours", "00:00-24:00", "--rate", "5000")
        until(lambda: is_listening(port))
        self.yu, self.feng = (motions.BankStaffClient(port, name, PASSWORDS[name])
                              for name in ("yu", "feng"))

    def status(self, suit):
        return filings_by_reference(self.desk)[suit]["status"] or {}

    def file_suits(self):
        suits = draft_and_approve_suits(self.desk)
        for suit in suits:
            assert self.desk.ask("yu", "file", suit, "--site")[0] == 0
        assert until(lambda: all("fee" in self.status(suit) for suit in suits), seconds=2 * ROBOT_S)
        return suits

    def rule(self, motion, result):
        decide_motion(self.site.port, self.status(motion["suit"])["case_number"], motion["kind"],
                      result=result)
        return motions.wait(self.yu, motion, lambda m: m["state"] != "received")

    def enter(self, suit, event, **texts):
        day = self.status(suit)["docket"][-1]["at"][:10]
        self.yu.must_send(f"suits/{suit}/days", progress_entry({
            "event": event, "on": day, "suit": suit, **texts}), proof=PROOF)

    def has_row(self, suit, code):
        return any(row["code"] == code and row["who"] != "party"
                   for row in self.yu.must_send(f"suits/{suit}/days")["rows"])


def check_withdrawal(w, suit):
    motion = motions.file(w.yu, w.feng, suit, "withdrawal", reason="settled")
    there = w.site.internal_state()["later"]
    check("it is on the site once, although the answer was lost", motion["state"] == "received"
          and [(t["kind"], len(t["files"])) for t in there] == [("withdrawal", 1)]
          and w.site.internal_state()["struck"], (motion, there))
    check("the site has the paper that was approved",
          (w.site.state / f"uploads/{there[0]['files'][0]['id']}.pdf").read_bytes()
          == w.yu.must_send(f"{motions.motion_api_path(motion)}/papers/1"))
    check("refused, the suit goes on", w.rule(motion, "不予准许")["state"] == "refused"
          and w.status(suit)["state"] == "accepted", w.status(suit))
    motion = motions.file(w.yu, w.feng, suit, "withdrawal", reason="paid")
    check("the next one is handed in too; granted, it ends the suit",
          w.rule(motion, "准许")["state"] == "accepted"
          and len(w.site.internal_state()["later"]) == 2
          and w.status(suit)["state"] == "withdrawn", w.status(suit))


def check_appeal(w, suit):
    w.enter(suit, "decided")
    w.enter(suit, "decision_served", party="bank")
    check("the judgment brings the day for an appeal", until(lambda: w.has_row(suit, "appeal")))
    draft = motions.draft(w.yu, suit, "appeal", request="改判支持全部罚息", reason="原判认定有误",
                          above="云汀市中级人民法院", amount="1200.00")
    motion = motions.wait(w.yu, motions.approve(w.yu, w.feng, draft),
                          lambda m: m["state"] != "sending")
    if LAYOUT == "2":
        check("a site that takes none leads to the counter, and the day stays",
              motion["state"] == "untaken"
              and "窗口" in json.dumps(motion["defects"], ensure_ascii=False)
              and "counter" in [act["key"] for act in motion["acts"]] and w.has_row(suit, "appeal"),
              motion)
        return
    check("the site's receipt ends it", motion["state"] == "received"
          and w.site.internal_state()["later"][-1]["amount"] == "1200.00"
          and until(lambda: not w.has_row(suit, "appeal")), motion)
    check("an appeal that the court refuses brings it back",
          w.rule(motion, "不予准许")["state"] == "refused"
          and until(lambda: w.has_row(suit, "appeal")), w.status(suit))


def main():
    need_browser()
    with Consortium() as chain:
        w, over = RobotMotionSetup(chain), threading.Event()
        robots = RobotProcesses(chain.folder, chain.socket)
        reader = threading.Thread(target=answer_captchas, args=(w.desk, w.site, over))
        robots.start("r1")
        reader.start()
        try:
            first, second = w.file_suits()
            check_withdrawal(w, first)
            check_appeal(w, second)
        finally:
            over.set()
            reader.join()
            robots.kill("r1")
    check.finish()


if __name__ == "__main__":
    main()
