#!/usr/bin/python3
"""While the platform lacks a capability, suits and motions wait with a task and an alarm. The
counter stays open, and the rest leave by themselves after the platform's upgrade."""
from support.bank.case_commands import PASSWORDS
from support.consortium import Checks, Consortium, run
from support.court.court_services import file_and_accept_suits, filing_statuses
from support.court.rules_gateway import RulesGateway
from support.loans.scripted_loan import SCAN
from support.suits import motions
from support.suits.settlements import LoanToSettle, SettlementSetup
from support.waiting import until

check = Checks()
TASK = "court_outdated"


def without_books(rules):
    return {"capabilities": [name for name in rules["capabilities"] if name != "books"]}


def with_later_names(rules):
    return {"capabilities": ["later", 1, *rules["capabilities"]]}


def restart(w):
    """A bank asks for the rules when it starts."""
    w.chain.stop("bank")
    w.chain.start("bank")
    w.chain.wait_ready()
    return [motions.BankStaffClient(w.courts.pages_port, name, PASSWORDS[name])
            for name in ("yu", "feng")]


def filing(w, reference):
    """Its state and its open tasks."""
    listed = {one["reference"]: one for suit in w.desk.ask("yu", "status")[1]["suits"]
              for one in suit["filings"]}
    return listed[reference]["state"], {task["task"] for task in listed[reference]["tasks"]}


def main():
    with Consortium() as chain, RulesGateway(chain.base_port + 5, None) as line:
        w = SettlementSetup(chain, check, line)
        accepted, online, by_hand = (LoanToSettle(w, place).suit for place in range(3))
        file_and_accept_suits(w.desk, w.courts, [accepted])
        line.change = without_books
        restart(w)
        chain.has_alarm(TASK)
        check("the operator is told", TASK in run("status", "--socket", chain.socket).stdout)
        officer, reviewer = restart(w)
        for suit in online, by_hand:
            until(lambda suit=suit: w.desk.ask("yu", "file", suit), lambda said: said[0] == 0)
        motion = motions.draft(officer, accepted, "withdrawal", reason="双方已经达成和解")
        motion = motions.approve(officer, reviewer, motion)
        for reference in online, by_hand, motion["reference"]:
            found = until(lambda reference=reference: filing(w, reference),
                          lambda found: found != ("ready", set()))
            check(f"{reference} waits with a task", found == ("ready", {TASK}), found)
        page = str(officer.must_send(f"filings/{online}"))
        check("the filing's page says why", "须先升级" in page and "改在窗口提交" in page, page)
        until(lambda: [duty for duty in officer.must_send("today?duties=all")["duties"]
                       if duty["code"] == "stuck"])

        officer.must_send(f"suits/{by_hand}/package", {"file_mb": 20})
        said = officer.must_send("hand-ins", {"references": [by_hand], "on": w.date_in_days(0)})
        check("a suit may go to the counter meanwhile", not said["refused"], said)
        motions.act(officer, motion, "counter", on=w.date_in_days(0), proof=SCAN)

        line.change = with_later_names
        chain.has_no_alarm(TASK)
        until(lambda: filing(w, online), lambda found: found[0] == "filed")
        check("after the upgrade the other is filed, and its task has ended",
              TASK not in filing(w, online)[1] and online in filing_statuses(w.desk))
        listed = w.courts.run_as_clerk(filing_statuses(w.desk)[online]["court"], "list")[1]
        check("what went to the counter is not sent too",
              online in listed and by_hand not in listed and filing(w, by_hand)[0] != "ready"
              and filing(w, motion["reference"])[0] == "dropped", listed)
    check.finish()


if __name__ == "__main__":
    main()
