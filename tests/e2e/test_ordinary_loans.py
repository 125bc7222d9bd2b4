#!/usr/bin/env python3
"""Thirty overdue loans of the kinds that a bank brings go from their records to their case numbers.
Each has a repayment method and some traits. A trait says what stops the first draft, what staff do
about it, and what the papers must and must not say. All people are invented."""
import base64
import json
import re
import subprocess
from datetime import date
from decimal import ROUND_HALF_UP, Decimal

from support.bank.case_commands import PASSWORDS, CaseCommands
from support.consortium import PROGRAM, ROOT, Checks, Consortium, free_ports
from support.court.court_services import CourtServices, filing_statuses
from support.court.docket_form import enter_step
from support.court.judgment_pdfs import docx_paragraphs, text_to_pdf
from support.documents.minimal_files import pdf
from support.loans.claim_examples import (NAME, PARTY, BankWithoutLoans, ExampleLoan,
                                          push_example_loans)
from support.loans.scripted_loan import CourtStaffClient
from support.suits.lived_suit import JUDGE
from support.suits.motions import BankStaffClient
from support.waiting import settle, until
from support.year.simulation import append_lines

from check_digits import id_number
from loans import add_months
from suit_facts import COURTS

check = Checks()
LOANS = """
principal
instalments
interest
principal holidays
instalments early
interest early
principal early returned
principal low
instalments low early
interest long
instalments long early
principal mortgage
instalments mortgage early
interest mortgage reserved
principal guarantee
instalments guarantee early
principal guarantee reserved early
instalments mortgage guarantee
principal mortgage guarantee reserved low early
principal joint
instalments joint early
interest joint mortgage guarantee long
principal estate mortgage guarantee early
instalments joint dead early
principal joint widow early
instalments joint widow mortgage low misfiled
principal joint unsued guarantee early misfiled
interest early clauseless
instalments joint dead guarantee low holidays early
principal joint widow mortgage guarantee long early
""".strip().splitlines()
METHODS = {"principal": "等额本金", "instalments": "等额本息", "interest": "按月付息到期还本"}
LENT, DIED = date(2026, 1, 3), "2026-06-10"
SPOUSE, CHILD, SURETY, HOUSE = "孙立峰", "孙晓舟", "周建", "望海街1号房屋"
# A stop of the first draft, by the trait that causes it.
STOPS = {"early": "not_due", "low": "penalty_low", "mortgage": "security", "guarantee": "security"}


def in_fen(amount):
    return amount.quantize(Decimal("0.01"), ROUND_HALF_UP)


def make_plan(method, amount, rate, months):
    """Returns (day, principal, interest) for each month."""
    monthly, left, plan = rate / 1200, amount, []
    payment = in_fen(amount * monthly / (1 - (1 + monthly) ** -months))
    for n in range(1, months + 1):
        interest = in_fen(left * monthly)
        principal = left if n == months else {
            "principal": in_fen(amount / months), "instalments": payment - interest,
            "interest": Decimal("0.00")}[method]
        plan.append((add_months(LENT, n), principal, interest))
        left -= principal
    return plan


class Loan(ExampleLoan):
    """Only its first instalment is paid. `early`: it runs for two years, and no notice has arrived.
    `dead`: the co-borrower has died, and a child inherits. `widow`: the first borrower has died,
    and the co-borrower inherits. `estate`: the only borrower has died, and the house's other owner
    inherits. `reserved`: its securities stay undescribed. `misfiled`: the contract's file lacks the
    co-borrower."""

    def __init__(self, n, line):
        self.n, self.line, self.traits = n, line, set(line.split())
        method, amount = line.split()[0], Decimal("275000.00") + 1000 * n
        self.rate, self.penalty = ("7.1775", "10.76625") if self.has("long") else ("12", "18")
        self.plan = make_plan(method, amount, Decimal(self.rate), 24 if self.has("early") else 6)
        self.principal = amount - self.plan[0][1]
        super().__init__(n, [
            {"event": f"E{k}", "source": "core", "kind": f"loan.{kind}",
             "fields": {"occurred_at": f"{LENT} 10:00:00", **fields}}
            for k, (kind, fields) in enumerate(self.list_records(METHODS[method], amount))])
        self.numbers = {name: id_number("379999", born, n) for name, born in
                        ((SPOUSE, "19720506"), (CHILD, "19980708"), (SURETY, "19650910"))}
        if self.has("joint"):
            self.add_party(SPOUSE, "共同借款人")
        if self.has("estate"):
            self.add_party(SPOUSE, "抵押人")
        self.owners = f"{NAME}、{SPOUSE}" if self.traits & {"joint", "estate"} else NAME
        contract = next(item for item in self.items if item["kind"] == "loan.contract")
        contract["fields"] = {name: value for name, value in contract["fields"].items() if value}
        if self.has("misfiled"):
            file = text_to_pdf(f"合同编号：{self.no}。借款人：{NAME}。借款人应当按期足额还本付息。")
            contract["files"][0]["content_base64"] = base64.b64encode(file).decode()

    def has(self, *traits):
        return self.traits.issuperset(traits)

    def list_records(self, method, amount):
        note = {"note_no": f"JJ-{self.n}"}
        terms = {"amount": str(amount), "rate": self.rate, "term.end": str(self.plan[-1][0])}
        securities = [word for trait, word in (("mortgage", "抵押"), ("guarantee", "保证"))
                      if self.has(trait)]
        yield "contract", {
            **terms, "term.start": str(LENT), "repayment_method": method, "day_base": "360",
            "penalty_rate": "0.8" if self.has("low") else self.penalty, "compound_rule": "计收",
            "rest_days": "" if self.has("holidays") else "不顺延",
            "guarantee": "+".join(securities) or "信用",
            "clause.acceleration": "" if self.has("clauseless") else "第六条",
            "template_id": "OLD" if self.has("clauseless") else "XWDK-QYZ"}
        yield "drawdown", {**note, **terms}
        for k, (day, principal, interest) in enumerate(self.plan, 1):
            row = {**note, "principal": str(principal), "interest": str(interest)}
            yield "repayment_plan", {**row, "instalment": str(k), "due_date": str(day)}
            if k == 1:
                yield "repayment", {**row, "penalty": "0.00", "occurred_at": f"{day} 10:00:00"}
        if self.has("returned"):
            yield "notice", {**note, "notice_kind": "宣布提前到期", "delivery": "未送达",
                             "amount": str(self.principal), "occurred_at": "2026-09-01 10:00:00"}

    def add_party(self, name, role, **more):
        self.add_party_records({**PARTY, "name": name, "role": role, **more,
                                "id_number": self.numbers[name], "occurred_at": f"{LENT} 10:00:00"},
                               f"{self.no}-{self.numbers[name]}")


class Bank(CaseCommands):
    branch = "云汀分行"

    def write_loans(self, folder, now):
        """Adds an older contract text, of which nobody has entered a clause on acceleration."""
        BankWithoutLoans.write_loans(self, folder, now)
        path = folder / "suit-facts.json"
        settings = json.loads(path.read_text("utf-8"))
        old = json.loads(json.dumps(settings["texts"][0])) | {"template_id": "OLD"}
        del old["contract"]["clauses"]["acceleration"]
        settings["texts"].append(old)
        path.write_text(json.dumps(settings), "utf-8")


class World:
    def __init__(self, chain):
        self.chain, self.courts, self.desk = chain, CourtServices(chain, 0), Bank(chain)
        platform, port = self.courts.place / "platform.yaml", free_ports(1)
        append_lines(platform, f"pages_port: {port}")
        self.courts.start("cases")
        self.courts.start("court")
        self.desk.set_up()
        self.officer, self.reviewer = (
            BankStaffClient(self.courts.pages_port, name, PASSWORDS[name]).must_send
            for name in ("yu", "feng"))
        policy = json.loads((ROOT / "data/court/policy-1.json").read_text("utf-8"))
        court = next(one["code"] for one in policy["courts"] if one["name"] == COURTS["青棠支行"])
        self.clerk, self.judge = (CourtStaffClient(port, platform, role, role, court, person=person)
                                  for role, person in (("clerk", None), ("judge", JUDGE)))
        self.clerk.sign_in()
        self.judge.sign_in()

    def push(self, loans):
        expected = sum(len(loan.items) + len(loan.records) for loan in loans)
        push_example_loans(self.chain.api_port, loans)
        assert sum(len(loan.records) for loan in loans) == expected, "a record was refused"
        settle()

    def edit(self, loan, act, form, **values):
        files = {"file": pdf(f"{loan.no} {values}".encode().hex())}
        return self.officer(f"suits/{loan.id}/events",
                            {"act": act, "form": form, "source": "合同原件", **values},
                            **(files if form in ("slot", "thing") else {}))

    def draft(self, loans, **decisions):
        body = {"loans": [loan.id for loan in loans], "decisions": decisions}
        return {row["id"]: row for row in self.officer("drafts", body)["drafts"]}


def list_codes(findings, level):
    return {f["code"] for f in findings if f["level"] == level}


def check_first_screening(w, loans):
    rows = {row["contract_no"]: row for row in w.desk.ask("yu", "list")[1]["loans"]}
    for loan in loans:
        loan.id = w.officer("loans/find", {"text": loan.no})["loans"][0]["id"]
    stopped = [loan for loan in loans if loan.traits & set(STOPS)]
    check("exactly the loans that need a person's word are stopped",
          {no for no, row in rows.items() if row["stops"]} == {loan.no for loan in stopped}, rows)
    drafts = w.draft(stopped)
    for loan in stopped:
        row = drafts[loan.id]
        check(f"{loan.line}: no draft yet", row["outcome"] == "stopped"
              and list_codes(row["findings"], "停止")
              == {code for trait, code in STOPS.items() if loan.has(trait)}, row)


def set_surcharge(w):
    form = next(form["act"] for place in w.reviewer("settings")["places"] for form in place["forms"]
                if form["key"] == "penalty" and "XWDK-QYZ" in json.dumps(form["act"]["with"]))
    values = {one["key"]: one.get("known", "") for one in form["fields"]} | form["with"]
    w.reviewer("settings", values | {"act": "penalty", "terms/penalty_surcharge": "50",
                                     "reason": "按合同文本"})


def complete(w, loan):
    """Enters what an officer finds in the loan's folder."""
    if loan.has("mortgage") and not loan.has("reserved"):
        w.edit(loan, "correct", "thing", owner=NAME, kind="抵押", object=HOUSE, signed_on=str(LENT),
               registered="正式登记", co_owners=loan.owners)
    if loan.has("unsued"):
        w.edit(loan, "waive", "unsued", party=loan.numbers[SPOUSE], why="另行协商")
    if loan.traits & {"dead", "widow", "estate"}:
        party, heir = (loan.numbers[SPOUSE], CHILD) if loan.has("dead") else (loan.who, SPOUSE)
        w.edit(loan, "correct", "successor", party=party, cause="死亡", on=DIED, kind="个人",
               name=heir, number=loan.numbers[heir], address=PARTY["address"], phone=PARTY["phone"])
        for kind in ("succession", "identity") if loan.has("dead") else ("succession",):
            w.edit(loan, "attach", "slot", kind=kind, about=heir, on=DIED)


def draft_all(w, loans):
    set_surcharge(w)
    for loan in loans:
        if loan.has("guarantee") and not loan.has("reserved"):
            loan.add_party(SURETY, "保证人",
                           **{"guarantee.mode": "连带责任保证", "guarantee.months": "36"})
    w.push([loan for loan in loans if loan.items])
    for loan in loans:
        complete(w, loan)
    settle()
    drafts = w.draft([loan for loan in loans if not loan.has("reserved")], not_due="通知无法送达")
    drafts |= w.draft([loan for loan in loans if loan.has("reserved")], not_due="通知无法送达",
                      security="担保合同尚未找到")
    for loan in loans:
        row = drafts[loan.id]
        assert row["outcome"] == "drafted" and not list_codes(row["findings"], "停止"), row
        loan.reference = row["reference"]


# --- what the papers say ---

def expect_of_parties(loan):
    """Yields (whether the papers must say it, a phrase). They must not say the others."""
    signers = f"{NAME}、{SPOUSE}" if loan.has("joint") else NAME
    debtors = (SPOUSE if loan.has("widow") else NAME if loan.has("unsued") or not loan.has("joint")
               else f"{NAME}、{CHILD}（在所得{SPOUSE}遗产实际价值范围内）共同" if loan.has("dead")
               else f"{signers}共同")
    if loan.has("estate"):
        debtors = f"{SPOUSE}在所得{NAME}遗产实际价值范围内"
    yield True, f"，{signers}与原告签订"
    yield True, f"判令被告{debtors}偿还原告借款本金{loan.principal:,}元"
    yield loan.has("widow"), f"{SPOUSE}同时作为{NAME}的继承人，在所得遗产实际价值范围内"
    yield loan.has("dead"), f"{SPOUSE}已于2026年6月10日死亡，{CHILD}系其继承人"
    yield loan.has("unsued"), f"原告保留对{SPOUSE}的权利"


def expect_of_securities(loan):
    is_reserved = loan.has("reserved")
    yield loan.has("mortgage") and not is_reserved, f"就{loan.owners}提供抵押的{HOUSE}折价"
    yield (loan.has("guarantee") and not is_reserved,
           f"判令被告{SURETY}对上述第1项、第2项债务承担连带")
    yield loan.has("mortgage", "reserved"), "上述债务另有抵押担保"
    yield loan.has("guarantee", "reserved"), "上述债务另有保证担保"
    yield is_reserved or loan.has("unsued"), "本案暂不主张，不构成放弃"
    yield not loan.has("mortgage"), "担保物：无"
    for denial in ("担保人：无", "|担保|无|"):
        yield not loan.has("mortgage") and not loan.has("guarantee"), denial


def expect_of_interest(loan, today):
    not_due = sum(principal for day, principal, _ in loan.plan if day >= today)
    overdue = loan.principal - not_due
    yield loan.has("early"), f"以本起诉状宣布尚未到期的借款本金{not_due:,}元提前到期"
    yield loan.has("early"), f"之日前按年利率{loan.rate}%计算的利息"
    yield loan.has("early"), f"起按年利率{loan.penalty}%计算的罚息"
    yield loan.has("early") and not loan.has("clauseless"), "原告依据合同第六条"
    yield overdue > 0, f"本金{overdue:,}元为基数、按年利率{loan.penalty}%计算的罚息"
    yield not loan.has("early"), "以尚欠本金"
    yield loan.has("early") and not loan.has("estate"), "送达借款人之日"
    yield loan.has("early", "estate"), "送达借款人的债务承担人之日"
    yield not loan.has("early"), "借款于2026年7月3日到期"
    yield not loan.has("early"), "|提前到期|未主张|"
    yield loan.has("holidays"), "因休息日或宽限期顺延至2026年5月6日"
    yield True, "%÷12×1个月"
    for wrong in ("0.8%", "10.7663", "通知于", "÷336", "÷372", "合同不详"):
        yield False, wrong


WARNINGS = {"early": "declares_due", "low": "penalty_set", "holidays": "plan_interest",
            "clauseless": "acceleration_clause", "misfiled": "contract_text"}


def review(w, loan):
    page = w.reviewer(f"suits/{loan.reference}")
    text = "".join(subprocess.run([PROGRAM, "papers", paper], input=json.dumps(page["suit"]),
                                  text=True, check=True, capture_output=True).stdout
                   for paper in ("complaint", "elements", "interest"))
    today = date.fromisoformat(page["suit"]["claim"]["cutoff"])
    wrong = [("lacks" if is_due else "says", phrase) for is_due, phrase in
             (*expect_of_parties(loan), *expect_of_securities(loan),
              *expect_of_interest(loan, today)) if (phrase in text) != is_due]
    check(f"{loan.line}: the papers", not wrong, wrong)
    told = {f["code"] for f in page["findings"]} & {*WARNINGS.values(), "surcharge"}
    check(f"{loan.line}: the reviewer's warnings",
          told == {code for trait, code in WARNINGS.items() if loan.has(trait)}, page["findings"])
    w.reviewer(f"suits/{loan.reference}/review",
               {"act": "approve", "version": page["version"], "confirm": True})


# --- at court ---

def file_all(w, loans):
    answer = w.officer("filings/site", {"references": [loan.reference for loan in loans]})
    assert not answer["refused"], answer
    for loan in loans:
        filing = f"filings/ccb.sd/{loan.reference}"
        page = until(lambda path=filing: w.clerk.send(path), lambda got: got[0] == 200)[1]
        rows = {row["what"]: row["result"] for row in page["checks"]}
        check(f"{loan.line}: the court's own calculation agrees",
              rows["本金"] == rows["期内利息"] == "matches", rows)
        check(f"{loan.line}: the clerk is warned only of a borrower's death",
              [what for what, result in rows.items() if result == "differs"]
              == ["借款人是否列为被告"] * (loan.has("widow") or loan.has("estate")), rows)
        check(f"{loan.line}: only a penalty rate that a record proves earns a mark",
              (rows["罚息"] == "matches") != loan.has("low"), rows)
        w.clerk.ask(f"{filing}/acts", {"act": "accept"})
    settle()
    numbers = until(lambda: {status.get("case_number")
                             for status in filing_statuses(w.desk).values()},
                    lambda found: None not in found)
    check("the bank knows thirty case numbers", len(numbers) == 30, numbers)


def read_judgment(w, loan, served):
    """Serves one defendant only, and has the judge find everything as claimed."""
    case = f"cases/ccb.sd/{loan.reference}"
    place = next(one["place"] for one in w.clerk.ask(case)["parties"] if one["name"] == served)
    for step in ({"code": "assigned", "judge": JUDGE}, {"code": "fee_paid"},
                 {"code": "served", "party": place, "way": "post"}):
        enter_step(w.clerk, case, step)
    page = w.judge.ask(f"{case}/contest")
    term = next(one for one in page["issues"] if one["key"] == "topic-3")
    if not check(f"{loan.line}: service on {served} makes the loan due",
                 term.get("proposal") == "proved", term["remark"]):
        return
    found = [(one["key"], "proved") for one in page["issues"] if one["is_open"]]
    found += [(one["key"], one["claimed"]) for one in page["liabilities"]]
    for key, result in found:
        w.judge.ask(f"{case}/findings", {"act": "save", "issue": key, "result": result})
    text = "".join(docx_paragraphs(w.judge.ask(f"{case}/judgment.docx")))
    check(f"{loan.line}: the judge's draft says whom the complaint reached, and at what rate",
          re.search(f"起诉状副本于[0-9年月]+日送达(被告)?{served}。", text)
          and f"按年利率{loan.penalty}%" in text.partition("判决如下")[2], text)
    check(f"{loan.line}: it passes over no claim against a borrower as an heir",
          ("同时作为继承人或债务承担人承担责任的问题，【请补充】" in text) == loan.has("widow"),
          text)


def main():
    with Consortium() as chain:
        w, loans = World(chain), [Loan(n, line) for n, line in enumerate(LOANS, 101)]
        w.push(loans)
        check_first_screening(w, loans)
        draft_all(w, loans)
        for loan in loans:
            review(w, loan)
        file_all(w, loans)
        for loan in (next(loan for loan in loans if loan.has("estate")), loans[-1]):
            read_judgment(w, loan, SPOUSE)
    check.finish()


if __name__ == "__main__":
    main()
