#!/usr/bin/env python3
"""A running bank tallies its loans in default until the court decides, and nobody else can.
tests/app/loan/test_loan_tally.c checks the schedule day by day."""
from datetime import datetime, timedelta

from support.bank.reminding_bank import set_clock
from support.bank.suit_corrections import BankWithWebUi, DraftedSuit
from support.consortium import Checks, Consortium, count, run
from support.court.mock_court import CHINA
from support.evidence_client import Api
from support.vouchers import records, write
from support.waiting import until

TALLY, TODAY = "loan.tally", datetime.now(CHINA).date()
MAPPING = """kind: loan.tally
file: tally
source: guzheng
charset: gb18030
spreadsheet: true
event_number: 事件编号
matter: contract_no
columns:
  合同编号: contract_no
  清点时间: occurred_at
"""
check = Checks()


def go_to(desk, days):
    desk.chain.stop_all()
    set_clock(f"{TODAY + timedelta(days=days)}T09:00")
    desk.chain.start_all()
    desk.sign_in_staff()


def tallies(suit):
    found = records(suit.desk.chain, "--contract", suit.number)
    return [r for r in found if r["kind"] == TALLY]


def wait_tallies(suit, n):
    return until(lambda: tallies(suit),
                 lambda found: len(found) >= n and found[-1]["state"] == "published")


def check_certificate(chain, suit, tally):
    path = chain.folder / "tally.gzcert"
    run("certificate", "--socket", chain.socket, "--all", "-o", path, tally["id"])
    status, report = chain.verify(path)
    check("a tally's certificate is valid, and discloses its three fields",
          status == 0 and all(word in str(report) for word in (suit.number, "'matters'", TALLY)),
          report)


def check_refusals(desk, suit, tally):
    at = datetime.now(CHINA).isoformat(timespec="seconds")
    item = {"event_number": "T-1", "source": "guzheng", "kind": TALLY, "matter": suit.number,
            "fields": {"contract_no": suit.number, "occurred_at": at}}
    status, _, answer = Api(desk.chain).post(item)
    check("a pushed tally is refused", status >= 400 and "只能由本系统" in str(answer), answer)
    folder = write(desk.chain.folder / "tallies", "tally_20260101_1.txt",
                   "事件编号|合同编号|清点时间", [f"T-2|{suit.number}|{at}"])
    answer = desk.chain.submit(folder)
    check("so is one in a batch file",
          count(answer, "refused") == 1 and count(answer, "accepted") == 0, answer)
    change = {"field": "matters", "value": "无", "reason": "录入有误"}
    status, _, answer = Api(desk.chain).post({
        **item, "kind": "evidence.correction",
        "fields": {**item["fields"], **change, "corrects": tally["event_number"]}})
    check("a pushed correction is refused", status >= 400 and "不能更正" in str(answer), answer)
    status, answer = desk.pages["yu"].ask("POST", "intake/records", {
        "key": "K-1", "kind": "evidence.correction", "about": tally["id"], "fields": change})
    check("so is one by hand", status == 409 and "不能更正" in str(answer), answer)


def main():
    with Consortium() as chain:
        (chain.chain / "bank/mappings/tally.yaml").write_text(MAPPING, "utf-8")
        set_clock(f"{TODAY}T09:00")
        desk = BankWithWebUi(chain)
        drafts = desk.ask("yu", "draft", "--all")[1]["drafts"]
        drafted, pending, decided = (DraftedSuit(desk, d["reference"]) for d in drafts[:3])
        for suit in (pending, decided):
            suit.file()
            desk.court.set_filing_state(suit.reference, "accepted",
                                        case_number="（2026）鲁9902民初1号")
        check("loans that arrived today have no tally yet", not tallies(drafted))
        shown = len(desk.get_page(f"loans/{drafted.records[0]['matter']}/records")["records"])

        go_to(desk, 1)
        first = [wait_tallies(suit, 1) for suit in (drafted, pending, decided)]
        check("the next morning gives each loan one", [len(f) for f in first] == [1, 1, 1], first)
        check("the loan's page lists the same records", len(
            desk.get_page(f"loans/{drafted.records[0]['matter']}/records")["records"]) == shown)
        approved = drafted.approve()
        check("a tally outdates no draft", approved[0] == 0, approved)
        check_certificate(chain, drafted, first[0][0])
        check_refusals(desk, drafted, first[0][0])

        desk.court.set_filing_state(decided.reference, "concluded")
        go_to(desk, 1)
        desk.wait_for_filing(
            decided.reference, lambda filing: filing["status"]["state"] == "concluded")
        check("a restart repeats none", len(tallies(drafted)) == 1)

        go_to(desk, 8)
        check("a week later, loans with a draft or a pending suit get the next",
              [len(wait_tallies(suit, 2)) for suit in (drafted, pending)] == [2, 2])
        until(lambda: not chain.databases["bank"].sql(
            "SELECT 1 FROM tally_plan WHERE due_day <> 0 AND tallies < 2"))
        check("a decided suit's loan gets none", len(tallies(decided)) == 1)
        desk.court.close()
    check.finish()


if __name__ == "__main__":
    main()
