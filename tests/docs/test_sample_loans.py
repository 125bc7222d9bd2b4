#!/usr/bin/env python3
"""The three loans of docs/api/push.md are pushed as printed, and reach a judge without anything
being typed. So do some variants of them. All people are invented."""
import base64
import copy
import json

from support.api_manuals import blocks, prepare_checkout, run_as_printed
from support.bank.case_commands import CaseCommands
from support.case_system_events import report_case_event
from support.consortium import ROOT, Checks, Consortium, free_ports, is_cosigned
from support.court.court_services import CourtServices, file_and_accept_suits
from support.evidence_client import Api, batch, lines
from support.loans.scripted_loan import CourtStaffClient, StaffClient
from support.waiting import settle, until

from suit_facts import suit_facts

SAMPLES = ROOT / "clients/samples/loans"
COMPANY, TRADER, MORTGAGE = (f"HT-2026-010{n}" for n in (1, 2, 3))
SCANNED, CORRECTED, SOLD, ROUNDED = (f"HT-2026-020{n}" for n in (1, 2, 3, 4))
OWNER, OPERATOR_NUMBER = "程立川", "379999198509030421"


class Desk(CaseCommands):
    def write_loans(self, folder, _):
        """The demonstration's settings, without any answer about a loan."""
        folder.mkdir()
        (folder / "suit-facts.json").write_text(json.dumps(suit_facts([])), "utf-8")


def variant(name, contract_no):
    text = (SAMPLES / f"{name}.json").read_text("utf-8")
    items = json.loads(text.replace(json.loads(text)[0]["matter"][2:], contract_no[2:]))
    for file in (file for item in items for file in item.get("files", [])):
        file["content_base64"] = base64.b64encode((SAMPLES / "scan.pdf").read_bytes()).decode()
    return items


def last(items, kind):
    return next(item for item in reversed(items) if item["kind"] == kind)


def add(items, kind, fields, **members):
    party = last(items, "loan.party")
    known = {name: party["fields"][name] for name in ("contract_no", "occurred_at")}
    items.append({"kind": kind, "source": "core", "matter": party["matter"],
                  "event_number": f"{party['matter']}-{len(items) + 1}", "fields": known | fields,
                  **members})


def push(api, items):
    answers = batch(api, lines(*items))[1]
    assert all(answer.get("result") == "accepted" for answer in answers), answers


def push_variants(api):
    """SCANNED: the co-borrower's card is a paper of its own. CORRECTED: he was recorded as a
    guarantor. SOLD: the shop has a new operator. ROUNDED: the books are one fen lower."""
    scanned, corrected = variant("company", SCANNED), variant("company", CORRECTED)
    owner = last(scanned, "loan.party")
    add(scanned, "loan.paper",
        {"paper": "身份证件", "subject.number": owner["fields"]["id_number"]},
        files=owner.pop("files"))
    owner = last(corrected, "loan.party")
    owner["fields"]["role"] = "保证人"
    target = owner["event_number"]
    add(corrected, "evidence.correction",
        {"corrects": target, "field": "role", "value": "共同借款人", "reason": "录入有误"},
        corrects=target)
    sold, rounded = variant("trader", SOLD), variant("trader", ROUNDED)
    shop = copy.deepcopy(last(sold, "loan.party"))
    add(sold, "loan.party", shop["fields"] | {"person.name": "顾知远"}, files=shop["files"])
    last(rounded, "loan.balance")["fields"]["balance"] = "99999.99"
    push(api, [*scanned, *corrected, *sold, *rounded])


def check_drafts(check, officer, drafts):
    for number in COMPANY, TRADER, MORTGAGE:
        check(f"{number} is drafted without a question or a reminder",
              drafts[number]["outcome"] == "drafted" and not drafts[number]["findings"],
              drafts[number])
    page = officer.ask(f"suits/{drafts[TRADER]['reference']}")
    sources = officer.ask(f"suits/{drafts[TRADER]['reference']}/papers")["sources"]
    source = sources.get("/defendants/0/operator/id_number", {})
    check("the operator's number is the contract's",
          page["suit"]["defendants"][0]["operator"]["id_number"] == OPERATOR_NUMBER
          and source.get("record") == "借款合同", source)
    check("equal balances are not called rounded", "is_rounding" not in page["balances"][0])
    check("a shop's new operator does not get the signer's number",
          "经营者身份证号码" in [one.get("lacks") for one in drafts[SOLD]["findings"]],
          drafts[SOLD])
    [balance] = officer.ask(f"suits/{drafts[ROUNDED]['reference']}")["balances"]
    check("one fen is a difference in rounding", balance.get("is_rounding"), balance)


def check_court(check, courts, desk, desk_port, suits):
    statuses = file_and_accept_suits(desk, courts, list(suits.values()))
    check("the court registers every suit", len(statuses) == len(suits), statuses)
    judge = CourtStaffClient(desk_port, courts.place / "platform.yaml", "judge", "judge",
                             statuses[suits[COMPANY]]["court"])
    judge.sign_in()

    def owners_liability(number):
        issues = judge.ask(f"cases/ccb.sd/{suits[number]}/contest")["liabilities"]
        return next(one for one in issues if OWNER in one["name"])

    for number in COMPANY, SCANNED:
        found = owners_liability(number)
        check(f"{number}: the judge is told that the owner borrowed too",
              not found["is_open"] and "共同借款人" in found["remark"], found)
    found = owners_liability(CORRECTED)
    check("a role that the bank corrected is left to the judge",
          found["is_open"] and "未能核实" in found["remark"], found)
    return statuses


def check_paid_loan(check, courts, officer, statuses, suits):
    """The books lag behind a payment. Then the loan is paid, and both suits are withdrawn."""
    def ended():
        return {item["suit"] for item in officer.todo_items() if item["code"] == "stopped"}

    def says_that_books_lag():
        path = f"suits/{suits[TRADER]}"
        return ["账面未见全部回款" in str(page)
                for page in (officer.ask(path)["owed"], officer.ask(f"{path}/timeline")["summary"])]

    def repay(day, total):
        add(items, "loan.repayment", {**note, "occurred_at": f"{day}T09:00:00+08:00",
                                      "principal": "0.00", "interest": "0.00", "penalty": "0.00",
                                      "unsplit": total})
        push(api, items[-1:])

    api, items = Api(courts.chain), variant("trader", TRADER)
    note = {"note_no": last(items, "loan.balance")["fields"]["note_no"]}
    repay("2026-07-10", "30000.00")
    add(items, "loan.balance", last(items, "loan.balance")["fields"]
        | {"occurred_at": "2026-07-31T23:59:00+08:00"})
    push(api, items[-1:])
    check("books that lack a payment are named", until(says_that_books_lag, all))
    for number in TRADER, MORTGAGE:
        report_case_event(courts.case_port, statuses[suits[number]]["case_number"], "按撤诉处理",
                          paper=True)
    settle()
    check("a withdrawal asks to check the periods",
          until(ended, lambda found: found == {suits[TRADER], suits[MORTGAGE]}))
    repay("2026-08-10", "72000.00")
    check("but not once the loan is paid", until(ended, lambda found: found == {suits[MORTGAGE]}))
    check("and its books no longer matter", not any(says_that_books_lag()))


def main():
    check = Checks()
    with Consortium() as chain:
        courts, desk = CourtServices(chain), Desk(chain)
        desk_port = free_ports(1)
        with open(courts.place / "platform.yaml", "a", encoding="utf-8") as config:
            config.write(f"pages_port: {desk_port}\n")
        courts.start("cases")
        courts.start("court")
        desk.set_up()
        prepare_checkout(chain)
        until(lambda: chain.status()["clock_is_trusted"])
        done = run_as_printed(chain, blocks("push.md", "sh")[-1])
        results = [json.loads(line).get("result") for line in done.stdout.splitlines()]
        check("every record is accepted", set(results) == {"accepted"}, done)
        push_variants(Api(chain))
        until(lambda: is_cosigned(chain.status()))
        officer = StaffClient(courts.pages_port, desk.config, "officer", "officer")
        officer.sign_in()
        until(lambda: len(desk.ask("yu", "list")[1]["loans"]) == 7)
        drafts = {one["contract_no"]: one for one in desk.ask("yu", "draft", "--all")[1]["drafts"]}
        check_drafts(check, officer, drafts)
        suits = {number: drafts[number]["reference"]
                 for number in (COMPANY, TRADER, MORTGAGE, SCANNED, CORRECTED)}
        for reference in suits.values():
            assert desk.ask("feng", "approve", reference, "--confirm")[0] == 0
        statuses = check_court(check, courts, desk, desk_port, suits)
        check_paid_loan(check, courts, officer, statuses, suits)
    check.finish()


if __name__ == "__main__":
    main()
