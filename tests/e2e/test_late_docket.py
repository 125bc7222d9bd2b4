#!/usr/bin/env python3
"""The courts' case system is silent for seven weeks, and then tells everything: of one suit in its
order, of another backwards and each step twice. The bank counts the same last days for both, from
the steps' own days. A third suit still waits for its hearing, which was moved."""
import os
import subprocess
import sys
from datetime import date, timedelta

from support.bank.case_commands import CaseCommands
from support.case_system_events import report_case_event
from support.clock import SCRIPT_CLOCK
from support.consortium import ROOT, Checks, Consortium
from support.court.court_services import CourtServices, draft_and_approve_all, file_and_accept_suits
from support.suits.suit_progress import RIGHTS, SuitDeadlineChecker
from support.waiting import is_listening, until
from support.year.simulation import SHIFTED_SANDBOX, set_simulated_date

check = Checks()
SILENT_DAYS = 49
BANK = "plaintiff"


class LateSuit(SuitDeadlineChecker):
    def __init__(self, desk, courts, reference, first):
        super().__init__(desk, courts, reference, check)
        self.number, self.first = self.status()["case_number"], first
        self.names = self.case(self.number)["names"]

    def day(self, n):
        return f"{self.first + timedelta(days=n)}"

    def before_trial(self, hearings):
        return [("缴费", 2, {}), ("分案", 3, {"judge": "钟衡"}),
                *(("送达", 5, {"who": name}) for name in self.names["defendant"]),
                ("保全", 7, {"thing": 1, "kind": "存款", "until": self.day(370)}),
                *(("开庭", 8 + n, {"hearing": f"{self.day(day)} 09:00", "room": f"第{n + 1}法庭"})
                  for n, day in enumerate(hearings))]

    def judged(self):
        return [*self.before_trial([25, 30]), ("举证期限", 8, {"until": self.day(23)}),
                ("裁判", 40, {"kind": "民事判决书", "days": 10}),
                ("裁判送达", 41, {"who": self.names[BANK][0]}),
                *(("裁判送达", 43, {"who": name}) for name in self.names["defendant"])]

    def hear(self, steps):
        for what, n, says in [*steps, ("答辩", 9, {"who": self.names["defendant"][0]})]:
            report_case_event(self.courts.case_port, self.number, what, on=self.day(n), **says)
        self.wait_for_docket_entry("defence")

    def todos(self):
        return {code: (row.get("from"), row.get("last"), row["state"])
                for code, row in self.deadlines().items() if code not in RIGHTS}


def go_to_day(chain, courts, day):
    chain.stop_all()
    set_simulated_date(day)
    (courts.loans / "behaviour.json").write_text('{"settings": {"court_step_s": 0}}', "utf-8")
    with open(chain.folder / "cases.log", "ab") as log:
        chain.children["cases"] = subprocess.Popen(
            [sys.executable, "-c", SHIFTED_SANDBOX, "--port",
             str(courts.case_port), "--data", courts.loans, "--layout", "2", "--behaviour",
             courts.loans / "behaviour.json"], stdout=log, stderr=log, cwd=ROOT / "sandbox",
            env=os.environ | SCRIPT_CLOCK)
    chain.start_all()
    courts.start("court")
    assert until(lambda: is_listening(courts.case_port)), chain.log("cases")


def check_judged(plain, muddled):
    plain.hear(plain.judged())
    muddled.hear([step for step in reversed(muddled.judged()) for _ in range(2)])
    duties = plain.todos()
    check("after the judgment the appeal and the freeze are left, and no hearing that is over",
          set(duties) == {"appeal", "renew"}, duties)
    check("the appeal counts from the day of service, not from the day on which it was told",
          duties["appeal"][0] == plain.day(41)
          and plain.day(56) <= duties["appeal"][1], duties)
    check("backwards and twice gives the same days", muddled.todos() == duties,
          (muddled.todos(), duties))
    codes = [entry["code"] for entry in muddled.status()["docket"]]
    check("and each step once", [codes.count(code) for code in ("fee_paid", "decision", "hearing")]
          == [1, 1, 1], codes)


def check_waiting(suit):
    suit.hear([("送达", 4, {"who": "查无此人"}), ("解除保全", 20, {"thing": 9}),
               *reversed(suit.before_trial([55, 62]))])
    rows = suit.deadlines()
    check("the hearing is the one that was set last", rows["hearing"]["last"] == suit.day(62), rows)
    check("the release of an unknown thing ends no freeze",
          rows["renew"]["latest"] == suit.day(370), rows)
    asks = suit.staff.ask(f"suits/{suit.reference}/days")["asks"]
    check("staff are told of a service on somebody unknown",
          any("无法识别" in ask["says"] for ask in asks), asks)


def main():
    with Consortium() as chain:
        courts, desk = CourtServices(chain), CaseCommands(chain)
        courts.start("cases")
        courts.start("court")
        desk.set_up()
        references = draft_and_approve_all(desk)[:3]
        told = file_and_accept_suits(desk, courts, references).values()
        first = date.fromisoformat(max(status["docket"][-1]["at"] for status in told)[:10])
        go_to_day(chain, courts, first + timedelta(days=SILENT_DAYS))
        plain, muddled, waiting = (LateSuit(desk, courts, r, first) for r in references)
        check_judged(plain, muddled)
        check_waiting(waiting)
    check.finish()


if __name__ == "__main__":
    main()
