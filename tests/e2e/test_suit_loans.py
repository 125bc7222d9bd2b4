#!/usr/bin/env python3
"""Loans as a portfolio brings them, from the records to the suit: forty drawdowns, a name that few
fonts have, text that looks like markup, a shop without a name of its own, a borrower who also gave
the security, one who never repaid anything, a name and an amount that were corrected, a contract
that was changed after its signature, more notes than can be reckoned, one with the habits of
several systems."""
import json
import re
import subprocess
from concurrent.futures import ThreadPoolExecutor
from datetime import date, timedelta
from decimal import Decimal

from support.bank.case_commands import CaseCommands
from support.consortium import PROGRAM, Checks, Consortium, count, run
from support.signed_pdf import stream, update

import make_overdue as overdue
from batch_files import EVERY, Batch
from electronic_signature import Signer
from loan_life import ACCELERATION, LETTER, draw
from signing import name_party
from suit_facts import suit_facts


overdue.PART = 19  # numbers and people that the demonstration does not have
MARKUP = "<b>=SUM(A1)</b>&amp;{contract.no}"
ADDRESS = "山东省云汀市青棠区" + "望海街迎宾路口" * 20 + "1号" + MARKUP


class Loan(overdue.Life):
    """Its party is changed before anything is signed."""

    def __init__(self, story, number, days, change=lambda party: None):
        make_party = overdue.make_party

        def changed(*about):
            party = make_party(*about)
            change(party)
            return party
        overdue.make_party = changed
        try:
            super().__init__(story, number, days)
        finally:
            overdue.make_party = make_party

    def default(self, days):
        self.notify(days[3], LETTER)
        self.notify(days[4], ACCELERATION)
        return self


def correct(loan, kind, field, value):
    event = next(e for e in loan.diary.events if e.kind == kind)
    loan.diary.add("evidence.correction", loan.diary.end - timedelta(minutes=1), {
        "corrects": event.number, "field": field, "value": value, "reason": "录入有误"})


def add_invoice(loan):
    contract = next(e for e in loan.diary.events if e.kind == "loan.contract")
    loan.diary.add("evidence.note", loan.diary.end - timedelta(minutes=1), {
        "about": contract.number, "reason": "补充说明", "note": "律师费发票",
        "file/1": contract.values["file/1"]})


def rename(party):
    party.person.name, party.person.address = "䶮𠮷·买买提", ADDRESS


def take_name_away(party):
    party.enterprise.name = party.person.name


def make_habits(days):
    """Its contract is silent on rest days. One repayment came twice under another spelling of the
    note's number, one was taken back, the rate fell, the guarantor is bankrupt. An agreement has
    made the surcharge 40 %."""
    life = Loan(overdue.STORIES[0], 8, days)
    life.pay(days[1])
    paid = life.diary.events[-1].values
    contract = next(e for e in life.diary.events if e.kind == "loan.contract").values
    contract["rest_days"] = ""
    life.diary.add("loan.contract", life.morning(days[1]), {
        name: value for name, value in contract.items() if name != "occurred_at"}
        | {"penalty_rate": "5.39"})
    paid["note_no"] = "jj-0" + life.note_number[2:]
    life.diary.add("loan.repayment", life.morning(days[1]), {**paid})
    life.diary.add("loan.repayment", life.morning(days[2]), {**paid, "transaction_no": "HX-1"})
    life.diary.add("loan.repayment", life.morning(days[2]),
                   {**paid, "transaction_no": "HX-2", "reverses": "hx 1", "balance": ""})
    life.diary.add("loan.rate", life.morning(days[3]), {"rate": "3.50", "from": str(days[3])})
    life.default(days)
    life.diary.add("loan.status", life.at, {"status": "破产受理",
                                            "party.name": life.loan.guarantor.name})
    return life


def make_loans(days):
    owner, trader = overdue.STORIES[2], overdue.STORIES[1]
    many = Loan(owner, 1, days, rename)
    many.default(days)
    shop = Loan(trader, 2, days, take_name_away).default(days)
    add_invoice(shop)
    security = Loan(owner, 3, days)
    name_party(security.diary, security.at, "抵押人", security.loan.party.name,
               security.loan.party.person)
    security.pay(days[1])
    security.default(days)
    correct(security, "loan.party", "name", "更正后")
    wrong = Loan(owner, 4, days)
    wrong.pay(days[1])
    wrong.default(days)
    correct(wrong, "loan.repayment", "balance", "900000.00")
    lower = Loan(owner, 10, days)
    lower.pay(days[1])
    lower.default(days)
    correct(lower, "loan.repayment", "balance", "1.00")
    early = Loan(owner, 5, days)
    early.notify(days[3], LETTER)
    changed = Loan(owner, 6, days).default(days)
    large = Loan(owner, 7, days).default(days)
    stolen = Loan(owner, 9, days).default(days)
    face = next(e for e in stolen.diary.events if e.kind == "identity.check")
    face.values.update(result="不通过", liveness="不通过")
    return {"many": many, "shop": shop, "security": security, "wrong": wrong, "early": early,
            "changed": changed, "large": large, "habits": make_habits(days), "stolen": stolen,
            "lower": lower}


def change_contract(life, folder, signer):
    """Signed, then its first page has another text."""
    contract = next(e for e in life.diary.events if e.kind == "loan.contract").values["file/1"]
    path = folder / "files" / contract.name
    if not path.exists():
        return
    signer.sign(path, contract.signed_at)
    pdf = path.read_bytes()
    text = int(re.search(rb"/Contents (\d+) 0 R", pdf)[1])
    path.write_bytes(update(pdf, {text: stream(b"0 0 99 99 re f")}))


def add_drawdowns(life, n):
    """n small ones in the place of the one: each with its plan, all called in by one notice."""
    events = life.diary.events
    events[:] = [e for e in events if e.kind not in ("loan.drawdown", "loan.repayment_plan")]
    for k in range(1, n + 1):
        draw(life.rng, life.loan, life.diary, k, life.story.amount_fen // n,
             life.loan.signed + timedelta(seconds=60 + k))
    for e in events:
        if e.kind == "loan.notice":
            e.values["note_no"] = ""


def write(loans, days, folder):
    for day in days:
        batch = Batch(folder / day.isoformat(), f"{day:%Y%m%d}_19", EVERY)
        for event in [e for life in loans for e in life.diary.events if e.at.date() == day]:
            batch.add(event)
        if batch.write()[0] > 0:
            yield folder / day.isoformat()


def draft(desk, life, *more):
    _, answer = desk.ask("yu", "draft", life.loan.number, *more)
    drafted = answer["drafts"][0]
    shown = desk.ask("yu", "show", drafted["reference"])[1] if "reference" in drafted else None
    return drafted, shown


def check_people(desk, check, loans):
    drafted, shown = draft(desk, loans["many"])
    check("forty drawdowns are one suit", shown and len(shown["suit"]["notes"]) == 40
          and not [f for f in shown["findings"] if f["level"] == "停止"], drafted)
    defendant = shown["suit"]["defendants"][0]
    check("rare characters and markup stay as they are", defendant["name"] == "䶮𠮷·买买提"
          and defendant["address"] == ADDRESS, defendant)
    drafted, shown = draft(desk, loans["shop"])
    defendant = shown["suit"]["defendants"][0] if shown else {}
    check("a shop without a name is sued in its operator's", drafted["outcome"] == "drafted"
          and "name" not in defendant and not [f for f in shown["findings"]
                                               if f["level"] == "停止"], (drafted, shown))
    drafted, shown = draft(desk, loans["security"], "--decide", "security=抵押物另案处理")
    defendants = shown["suit"]["defendants"] if shown else []
    check("who also gave the security stays the borrower, by his right name",
          [(d["role"], d["name"]) for d in defendants] == [("borrower", "更正后")], drafted)


def check_not_due(desk, check, life):
    _, listed = desk.ask("yu", "list")
    row = next(r for r in listed["loans"] if r["contract_no"] == life.loan.number)
    drafted, _ = draft(desk, life)
    check("principal that is not due stops a suit before anything is recorded",
          row["stops"] == 1 and drafted["outcome"] == "stopped" and "reference" not in drafted
          and [f["code"] for f in drafted["findings"]] == ["not_due"], (row, drafted))


def check_decision(desk, check, life):
    drafted, _ = draft(desk, life)
    codes = [f["code"] for f in drafted["findings"]]
    check("another balance than the bank's stops the suit", codes == ["balance"], drafted)
    drafted, shown = draft(desk, life, "--decide", "balance=已与核心系统对账")
    decided = [f.get("decision") for f in shown["findings"]] if shown else None
    check("a person's decision is shown to the reviewer", decided
          and "已与核心系统对账" in decided, (drafted, shown))
    table = subprocess.run([PROGRAM, "papers", "interest"], input=json.dumps(shown["suit"]),
                           capture_output=True, encoding="utf-8", check=False).stdout
    check("and with the bank's own figure to the court",
          "记载尚欠本金900,000.00元；与本表相差" in table
          and "原因：已与核心系统对账" in table, table)
    status, said = desk.ask("feng", "approve", drafted["reference"])
    check("who must confirm it", status == 1 and "confirm" in said, said)


def check_repaid_principal(desk, check, life):
    drafted, _ = draft(desk, life, "--decide", "balance=已与核心系统对账")
    check("no reason claims principal that the books show as repaid",
          drafted["outcome"] == "stopped"
          and [(f["code"], f["can_decide"]) for f in drafted["findings"]] == [("balance", False)],
          drafted)


def check_habits(desk, check, life, days):
    drafted, _ = draft(desk, life)
    check("what several systems have sent is put right, and a bankrupt guarantor stops the suit",
          [f["code"] for f in drafted["findings"]]
          == ["party_bankrupt", "number", "supplement", "reversed", "same_payment"], drafted)
    answers = desk.chain.folder / "without.json"
    answers.write_text(json.dumps({"defendants": [
        {"id_number": life.loan.guarantor.id_number, "sued": False, "why": "已申报债权"}]}),
        encoding="utf-8")
    drafted, shown = draft(desk, life, "--answers", answers)
    suit, paid = shown["suit"], next(e for e in life.diary.events if e.kind == "loan.repayment")
    asked = suit["claim"]["notes"][0]
    check("without him it is drafted, with the one repayment that counts",
          len(suit["defendants"]) == 1 and "停止" not in [f["level"] for f in shown["findings"]]
          and suit["notes"][0]["paid"]["interest"] == paid.values["interest"], (drafted, shown))
    check("the agreement is evidence beside the contract, which the complaint names",
          [e.get("about") for e in suit["evidence"] if e["kind"] == "contract"]
          == [None, "补充协议"]
          and (suit["contract"]["signed_on"], asked["penalty_surcharge"]) == (str(days[0]), "40"),
          suit)
    check("at the rates that were recorded, and by the lender's terms",
          asked["rate_steps"] == [{"from": str(days[3]), "annual_rate": "3.5"}]
          and suit["overdue_since"] == str(days[2])
          and all(day["due"] == day["to"] for day in asked["pay_days"]), suit)


def check_signature(desk, check, life):
    """Nobody sues unaware upon a contract that is not what was signed."""
    _, listed = desk.ask("yu", "list")
    row = next(r for r in listed["loans"] if r["contract_no"] == life.loan.number)
    drafted, _ = draft(desk, life)
    found = drafted["findings"]
    check("a contract that was changed after its signature stops the suit", row["stops"] == 1
          and [f["code"] for f in found] == ["signature"] and "第 1 页" in found[0]["words"],
          (row, drafted))
    drafted, shown = draft(desk, life, "--decide", "signature=已与纸质合同核对")
    status, said = desk.ask("feng", "approve", drafted["reference"])
    check("the reviewer sees why it goes on, and confirms it", status == 1 and "confirm" in said
          and "已与纸质合同核对" in [f.get("decision") for f in shown["findings"]], (said, shown))


def check_costs(desk, check, life):
    """An invoice is proved by the note that has it."""
    found = run("find", "--socket", desk.chain.socket, "--contract", life.loan.number, "--json")
    note = next(r["id"] for r in map(json.loads, found.stdout.splitlines())
                if r["kind"] == "evidence.note")
    answers = desk.chain.folder / "answers.json"
    costs = [{"name": "律师费", "amount": "3000.00"}]
    for evidence, stops in (([], ["costs"]), ([{"kind": "cost", "id": note}], [])):
        answers.write_text(json.dumps({"costs": costs, "evidence": evidence}), encoding="utf-8")
        drafted, shown = draft(desk, life, "--answers", answers)
        check(f"costs with {len(evidence)} invoices", shown
              and [f["code"] for f in shown["findings"] if f["level"] == "停止"] == stops
              and shown["suit"]["result"]["costs"] == "3000.00", drafted)
    answers.write_text('{"result": {"total": "1.00"}}', encoding="utf-8")
    drafted, _ = draft(desk, life, "--answers", answers)
    check("what is reckoned cannot be answered", drafted["outcome"] == "stopped", drafted)


def add_counter(chain):
    """A second system that sends repayments, under a source of its own."""
    mappings = chain.chain / "bank/mappings"
    text = (mappings / "demo-repayment.yaml").read_text(encoding="utf-8")
    text = text.replace("file: repayment", "file: counter").replace("source: demo", "source: desk")
    (mappings / "counter.yaml").write_text(text, encoding="utf-8")


def check_other_source(desk, check, life):
    """A hundred yuan were repaid at the counter, whose system types the number otherwise."""
    def total():
        drafted, shown = draft(desk, life)
        assert shown, drafted
        return Decimal(shown["suit"]["result"]["total"])

    before, path = total(), desk.chain.folder / "counter_1.txt"
    path.write_text(
        "事件编号|合同编号|借据编号|还款时间|还本金额|还息金额|罚息金额|余额|复利金额|还款渠道|付款账号|"
        f"核心交易流水号\nG1|{life.loan.number.lower()}|{life.note_number}|"
        f"{date.today() - timedelta(days=1)} 10:00:00|0.00|100.00|0.00|||柜面||\n",
        encoding="gb18030")
    accepted = count(desk.chain.submit(path), "accepted")
    less = before - total()
    check("what another source has sent is not claimed again",
          accepted == 1 and 100 <= less < 101, less)


def check_too_large(desk, check, life):
    status, listed = desk.ask("yu", "list")
    stopped = [row for row in listed["loans"] if row["stops"]
               and row["contract_no"] == life.loan.number] if status == 0 else []
    check("a loan that is too large is listed with its reason, and the others as ever",
          stopped and "借据超过200笔" in stopped[0]["findings"][0]["words"]
          and stopped[0]["borrower"] and listed["suits"] and len(listed["loans"]) > 1, listed)
    drafted, _ = draft(desk, life)
    check("and is not drafted", [f["code"] for f in drafted["findings"]] == ["too_large"], drafted)


def check_stolen_name(desk, check, life):
    drafted, _ = draft(desk, life)
    check("a failed face check at signing stops the suit", drafted["outcome"] == "stopped"
          and [f["code"] for f in drafted["findings"]] == ["identity_failed"], drafted)
    drafted, shown = draft(desk, life, "--decide", "identity_failed=已当面核实")
    status, said = desk.ask("feng", "approve", drafted["reference"])
    annexes = [item["annex"] for item in shown["suit"].get("annexes", [])]
    check("with a reason the failed check is filed, and the reviewer has to confirm",
          status == 1 and "confirm" in said
          and {"failed_check", "original", "consent"} == set(annexes), (said, annexes))


def check_two_at_once(desk, check, life):
    """What the first one drafts is not replaced unseen by the second."""
    with ThreadPoolExecutor(2) as pool:
        answers = list(pool.map(lambda user: desk.ask(user, "draft", life.loan.number)[1],
                                ["yu", "xue"]))
    outcomes = sorted(a["drafts"][0]["outcome"] for a in answers)
    shown = desk.ask("yu", "show", answers[0]["drafts"][0]["reference"])[1]
    check("of two drafts at once one stays, or one follows the other",
          (outcomes, shown["version"]) in ((["drafted", "failed"], 1), (["drafted"] * 2, 2)),
          (answers, shown["version"]))


def main():
    check = Checks()
    with Consortium() as chain:
        desk = CaseCommands(chain)
        days = overdue.shared_days(date.today())
        loans = make_loans(days)
        add_drawdowns(loans["many"], 40)
        add_drawdowns(loans["large"], 201)
        loans["large"].diary.events[:] = [e for e in loans["large"].diary.events
                                          if e.kind != "loan.repayment_plan"]
        desk.set_up()
        facts = suit_facts([life.loan for life in loans.values()])
        for branch in facts["branches"]:
            branch["terms"] = {"rest_days": "不顺延"}
        (chain.folder / "overdue/suit-facts.json").write_text(json.dumps(facts), encoding="utf-8")
        add_counter(chain)
        chain.stop("bank")
        chain.start_all()
        signer = Signer(chain.folder / "signer")
        for folder in write(loans.values(), days, chain.folder / "loans"):
            change_contract(loans["changed"], folder, signer)
            answer = chain.submit(folder)
            assert count(answer, "refused") == 0, answer
        check_two_at_once(desk, check, loans["many"])
        check_people(desk, check, loans)
        check_not_due(desk, check, loans["early"])
        check_decision(desk, check, loans["wrong"])
        check_repaid_principal(desk, check, loans["lower"])
        check_habits(desk, check, loans["habits"], days)
        check_costs(desk, check, loans["shop"])
        check_other_source(desk, check, loans["shop"])
        check_signature(desk, check, loans["changed"])
        check_stolen_name(desk, check, loans["stolen"])
        check_too_large(desk, check, loans["large"])
    check.finish()


if __name__ == "__main__":
    main()
