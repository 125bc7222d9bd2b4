#!/usr/bin/env python3
"""What becomes of what robots bring, for many loans: conflicts between the old systems (sandbox/)
and the records come out as planted, no other loan is stopped, a person may decide about one, and
all of it is on the chain. Robots in a browser are the matter of test_robot_suit.py."""
import json
import subprocess
import sys
import time
from argparse import Namespace

from support.bank.bank_pages import BankPageClient
from support.consortium import ROOT, Checks, Consortium, count, free_ports, run
from support.evidence_client import Api
from support.robots.bank_with_robots import (
    PASSWORDS, SYSTEMS, BankWithRobots, check_planted_conflicts, expected_conflict_outcomes,
    skip_without_ocr_engine)
from support.robots.fake_robot import FakeRobot
from support.robots.legacy_systems import write_sandbox_loans
from support.vouchers import records
from support.waiting import until

from oldsystems.app import App


LOANS = 100
GATHER_S = 900
SCREEN_S = 60


class Truth:
    """The old systems without their pages."""

    def __init__(self, folder, data):
        self.folder = folder
        self.app = App(Namespace(data=data, planted=ROOT / "sandbox/planted.json",
                                 state=folder / "state", seed=1, clock=None, behaviour=None,
                                 layout="1", port=1))
        self.ledger, self.archive, self.customer = self.app.systems[:3]


def check_record(bank, check, number):
    """The file of the record opens, and has the data and the pages' pictures in it."""
    record = bank.collected_records(number)[0]["id"]
    folder = bank.chain.folder / "certificate"
    folder.mkdir()
    made = run("certificate", "--socket", bank.chain.socket, "--all", "-o", folder / "c.gzcert",
               record)
    listed = "".join(subprocess.run(["pdfdetach", "-list", pdf], capture_output=True, text=True,
                                    check=True).stdout for pdf in folder.rglob("*.pdf"))
    check("the record's file holds the data and the pictures", "001-data.json" in listed
          and "picture" in listed, (made.stderr, list(folder.rglob("*")), listed))


def check_page(bank, check, truth, port):
    number = next(p["contract_no"]
                  for p in expected_conflict_outcomes(truth)[0] if p["field"] == "phone")
    record = bank.collected_records(number)[0]
    pages = BankPageClient(port, password=PASSWORDS["yu"])
    answer = until(lambda: pages.ask("GET", f"loans/{record['matter']}/collected"),
                   lambda got: got[0] == 200, seconds=SCREEN_S)
    page = answer[1]
    stops = [c["code"] for c in page["conflicts"] if c["level"] == "停止"]
    check("it tells the record, facts with their pictures, and the conflict",
          page["state"] == "done" and page["record"] == record["id"]
          and any(f["source"]["picture"] for f in page["facts"])
          and stops == ["conflict_phone"], page)
    check("nothing else lies below a loan",
          pages.send_request("GET", f"loans/{record['matter']}/other",
                             is_unknown=True).status == 404)


def check_decision(bank, check, truth):
    planted, wanted = expected_conflict_outcomes(truth)
    number = next(p["contract_no"] for p in planted if p["field"] == "phone")
    assert wanted[number] == "stop"
    draft = bank.draft_suits(number, "--decide", "conflict_phone=已电话核实")[number]
    findings = {f["code"]: f for f in draft["findings"]}
    check("a person decides about a conflict with a reason", draft["outcome"] == "drafted"
          and findings["conflict_phone"]["decision"] == "已电话核实", draft)
    closed = next(p["contract_no"] for p in planted if p["here"] == "已注销")
    draft = bank.draft_suits(closed, "--decide", "conflict_closed=继续")[closed]
    check("but nobody sues who is not there any more", draft["outcome"] == "stopped", draft)


def correct(bank, number, target, field, value):
    """What was refused."""
    status, _, answer = Api(bank.chain).post({
        "event_number": f"C-{time.time_ns()}", "source": target["source"], "matter": number,
        "kind": "evidence.correction", "fields": {
            "contract_no": number, "corrects": target["event_number"], "field": field,
            "value": value, "reason": "已核实", "occurred_at": "2026-01-05T09:00:00+08:00"}})
    return "" if status < 300 else json.dumps(answer, ensure_ascii=False)


def check_corrections(bank, check, truth, drafts):
    def defendants(number):
        shown = bank.ask("case", "yu", "show", drafts[number]["reference"], "--json")[1]
        return json.loads(shown)["suit"]["defendants"]

    wanted = expected_conflict_outcomes(truth)[1]
    number = next(n for n, d in drafts.items() if "reference" in d and wanted.get(n) != "stop"
                  and "name" in defendants(n)[0])
    first, collection = defendants(number)[0], bank.collected_records(number)[0]
    is_person = first["kind"] == "person"
    label, member = ("工作单位", "employer") if is_person else ("注册地", "registered")
    whose = first.get("credit_code") or first["id_number"]
    party = next(r for r in records(bank.chain, "--contract", number) if r["kind"] == "loan.party")
    for field, word in (("电话", "当事人记录"), ("无名氏的工作单位", "姓名的工作单位")):
        refusal = correct(bank, number, collection, field, "某处")
        check(f"{field} of what robots brought is refused, and the answer tells how",
              word in refusal, refusal)
    refusals = [correct(bank, number, collection, f"{whose}的{label}", "云汀市新处"),
                correct(bank, number, party, "手机号", "15400000001")]
    draft = bank.draft_suits(number)[number]
    levels = {f["code"]: f["level"] for f in draft["findings"]}
    check("a dead telephone that old systems still have is a notice, and no stop",
          draft["outcome"] == "drafted" and levels["conflict_phone"] == "提醒", (refusals, draft))
    borrower = defendants(number)[0]
    check("the suit has both corrections", (borrower[member], borrower["phone"])
          == ("云汀市新处", "15400000001"), borrower)


def main():
    skip_without_ocr_engine()
    check = Checks()
    with Consortium() as chain:
        data = write_sandbox_loans(chain.folder / "data", LOANS)
        truth = Truth(chain.folder, data)
        port = free_ports(1)
        bank = BankWithRobots(chain, truth, port)
        chain.start_all()
        assert count(chain.submit(data), "refused") == 0
        nobody = chain.folder / "account.yaml"
        nobody.touch(0o600)
        nobody.write_text("地址: '-'\n", "utf-8")
        bank.register_robot_accounts(dict.fromkeys(SYSTEMS, nobody))
        numbers = sorted(n for n, loan in truth.ledger.loans.items() if loan["days"] > 0)
        status, said, why = bank.ask("robot", "yu", "collect", *numbers)
        check("robots take the list of contract numbers", status == 0, said + why)
        robot = FakeRobot(chain.socket, truth.ledger, truth.archive, truth.customer)
        check("three tasks a loan", robot.run_all_tasks() == 3 * len(numbers))
        until(lambda: all(bank.are_robot_records_published(n) for n in numbers), seconds=GATHER_S)
        check("one record a loan", all(len(bank.collected_records(n)) == 1 for n in numbers))
        drafts = bank.draft_suits(*numbers)
        check_planted_conflicts(truth, check, drafts)
        check_record(bank, check, numbers[0])
        check_page(bank, check, truth, port)
        check_decision(bank, check, truth)
        check_corrections(bank, check, truth, drafts)
        if check.failed:
            print(chain.log("bank"), file=sys.stderr)
    check.finish()


if __name__ == "__main__":
    main()
