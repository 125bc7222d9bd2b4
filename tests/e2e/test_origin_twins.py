#!/usr/bin/env python3
"""One judged case comes in as a pushed loan, as an imported loan and as a ledger's row. After the
same corrections, freezes, sales and refunds, the three have the same debt, parties, property, fees,
tasks, search results and application. A fourth has only its ledger's balance, and owes the same.
--seed chooses other lives, and --rounds more of them. All people are invented."""
import argparse
import itertools
import json
import random
import re
from dataclasses import dataclass, field
from datetime import date

from support.bank.monthly_bank import CASES, LOANS, case_row, loan_row
from support.bank.secured_bank import SecuredBank
from support.consortium import Checks, Consortium
from support.court.judgment_files import prefilled_values
from support.loans.claim_examples import NAME, PARTY, ExampleLoan, push_example_loans
from support.loans.guaranteed_loan import GUARANTOR, overdue_loan_records
from support.suits import motions
from support.suits.operative_forms import OfficerForm
from support.suits.settlements import pdf_text
from support.waiting import settle, until
from support.year.simulation import set_simulated_date

from check_digits import id_number
from old_loans import scan

check, serials = Checks(), itertools.count(1)
TODAY, COURT, ADDRESS = date(2027, 3, 10), "云汀市青棠区人民法院", PARTY["address"]
FILED, DECIDED, FINAL, PAY_BY = "2026-03-02", "2026-05-06", "2026-05-26", "2026-06-05"
CAR, FLAT, ACCOUNT = "鲁Z12345号货车", "望江路8号房产", "工资账户"
FEE, INTEREST, RUNS_FROM = "2360", "3000", "2026-05-07"


@dataclass
class Person:
    name: str
    number: str = field(default_factory=lambda: id_number("379999", "19810304", next(serials)))
    phone: str = field(default_factory=lambda: f"1541000{next(serials):04d}")

    def record(self, **fields):
        return {"name": self.name, "id_number": self.number, "phone": self.phone} | fields


class Story:
    """What the twins have in common. The borrower has mortgaged his car, and another her flat."""

    def __init__(self, dice, n):
        self.dice, self.n = dice, n
        self.borrower = Person(NAME, ExampleLoan(n, overdue_loan_records()).who, PARTY["phone"])
        self.surety, self.limited, self.owner = map(Person, ("周建", "连知远", "苗听雨"))
        self.principal, self.limit = dice.randrange(60, 100) * 1000, dice.randrange(20, 50) * 1000
        self.rate = dice.choice(("5.4%", "7.2%"))
        self.is_car_granted = dice.random() < 0.5
        self.flat, self.things = FLAT, [CAR, FLAT]
        self.sought = {text for one in (self.borrower, self.surety, self.limited)
                       for text in (one.name, one.number, one.phone)}
        self.sought |= {self.owner.name, self.owner.number}

    def rows(self, base):
        """The same columns serve a sheet of loans and one of cases."""
        sureties = (self.surety, self.limited)
        parties = {"借款人": NAME, "借款人证件号码": self.borrower.number, "借款人住所": ADDRESS,
                   "借款人电话": self.borrower.phone, "保证方式": "连带"}
        return [base | parties | {
            "保证人": one.name, "保证人证件号码": one.number, "保证人住所": ADDRESS,
            "保证人电话": one.phone,
            "保证最高债权额": str(self.limit) if one is self.limited else "",
            "抵押物": thing, "抵押人": owner.name, "抵押人证件号码": owner.number,
            "抵押人住所": ADDRESS, "抵质押登记": "正式"}
            for one, thing, owner in zip(sureties, self.things, (self.borrower, self.owner),
                                         strict=True)]

    def priority(self, label):
        return "支持" if self.is_car_granted or CAR not in label else "不予支持"


class Twin:
    def __init__(self, bank, story):
        self.bank, self.officer, self.story = bank, bank.officer, story
        self.case_no = f"（2026）鲁9902民初{next(serials)}号"
        self.create()
        self.id = until(lambda: self.officer.must_send("loans/find", {"text": self.no})["loans"]
                        )[0]["id"]
        self.sue()
        self.enter("fee_paid", FILED, fee_kind="一审受理费", sum=FEE)
        self.judge()

    def sue(self):
        self.suit = self.officer.must_send(f"suits/{self.id}/days", {
            "act": "enter", "event": "filed", "on": FILED, "court": COURT},
            proof=scan("收件凭证"))["suit"]
        self.enter("accepted", FILED, case_no=self.case_no)
        self.enter("decided", DECIDED)
        self.enter("effective", FINAL, until=PAY_BY)

    def judge(self):
        s, form = self.story, OfficerForm(self.officer, self.suit)
        orders = {"principal": str(s.principal), "interest": INTEREST, "penalty": "0",
                  "compound": "0", "costs": "0", "fee": FEE, "counted_until": DECIDED, "days": "10",
                  "runs": "按另定的年利率", "periods": f"本金 {RUNS_FROM} 合同 {s.rate}",
                  "other": ""}
        for one in form.fields:
            if one["key"].startswith("priority."):
                orders[one["key"]] = s.priority(one["label"])
        for number, one in enumerate(form.judged["debt"]["asked"]["liable"], 1):
            orders[f"liable.{number}"] = {NAME: "还款", s.owner.name: "以担保财产为限"}.get(
                one["name"], "连带责任")
            if "max" in one:
                orders[f"max.{number}"] = one["max"]
        form.submit(orders)

    # --- what staff do ---

    def enter(self, event, on, **values):
        self.bank.enter_with_proof(self.suit, event, on, **values)

    def edit(self, act, form, **values):
        self.officer.must_send(f"suits/{self.suit}/events",
                               {"act": act, "form": form, "source": "合同原件", **values})

    def facts(self):
        return self.officer.must_send(f"suits/{self.suit}/facts")

    def edit_thing(self, thing, name, **values):
        [act] = [act for sheet in self.facts()["others"] for row in sheet["entries"]
                 if thing in row["value"] for act in row["acts"] if act["name"] == name]
        self.officer.must_send(f"suits/{self.suit}/events", prefilled_values(act) | act["with"] | {
            "act": act["event"], "source": "合同原件"} | values)

    def press(self, thing, name, **values):
        [act] = [one for one in self.bank.things(self.suit)[thing]["acts"] if one["name"] == name]
        body = prefilled_values(act) | act["with"] | {"act": act.get("event", act["key"])} | values
        self.officer.must_send(f"suits/{self.suit}/days", body,
                               **{"proof": scan("裁定书")} if body["act"] == "enter" else {})

    def receive(self, on, amount, source):
        route = f"suits/{self.suit}/judged"
        [asked] = [one for one in self.officer.must_send(route)["receipt"]["fields"]
                   if one["key"] == "source"]
        self.officer.must_send(route, {
            "act": "receipt", "on": on, "amount": str(amount), "payer": "法院划转",
            "source": next(one for one in asked["choices"] if one.startswith(source))})

    # --- what people see ---

    def plain(self, seen):
        """Leaves out the numbers of the loan, its suit and its things."""
        text = re.sub('"id": "[^"]*"', '"id": ""', json.dumps(seen, ensure_ascii=False))
        for own in (self.suit, self.id, self.no, self.case_no):
            text = text.replace(own, "…")
        return json.loads(text)

    def application(self):
        [offer] = [one for one in self.officer.must_send(f"suits/{self.suit}/motions")["offers"]
                   if one["kind"] == "enforcement"]
        answers = {one["key"]: self.story.priority(one["label"])
                   for one in offer["act"]["fields"] if one["key"].startswith("priority.")}
        motion, paper = self.bank.application(self.suit, property="其他存款", **answers)
        motions.act(self.officer, motion, "drop", reason="重新起草")
        return self.plain("".join(pdf_text(paper).split()))

    def look(self, tasks, accounts, found):
        things = self.bank.things(self.suit)
        return self.plain({
            "debt": self.officer.must_send(f"suits/{self.suit}")["owed"],
            "parties": sorted((sheet["title"], sheet["says"], [
                row["value"] for row in sheet["entries"]
                if row["label"] in ("证件号码", "住所地")])
                for sheet in self.facts()["defendants"]),
            "property": {name: row["thing"] for name, row in things.items()},
            "fees": [{key: row[key] for key in ("paid", "borne", "owed", "refunded", "due")}
                     for row in accounts if row["suit"]["reference"] == self.suit],
            "tasks": sorted(one["code"] for one in tasks if one.get("suit") == self.suit),
            "search": {text: [row["found_in"] for row in rows if row["id"] == self.id]
                       for text, rows in found.items()}})


class PushedLoan(Twin):
    def create(self):
        s = self.story
        loan = ExampleLoan(s.n, overdue_loan_records(f"JJ-{s.n}"))
        self.no, terms = loan.no, GUARANTOR | {"guarantee.months": "36"}
        loan.add_party_records(terms | s.surety.record(), s.surety.number)
        loan.add_party_records(terms | s.limited.record(**{"guarantee.max": f"{s.limit}.00"}),
                               s.limited.number)
        for thing, one in zip(s.things, (s.borrower, s.owner), strict=True):
            loan.add_party_records(PARTY | one.record(**{
                "role": "抵押人", "security.object": thing, "security.registered": "正式",
                "occurred_at": GUARANTOR["occurred_at"]}), f"{one.number}{thing}")
        push_example_loans(self.bank.chain.api_port, [loan])


class ImportedLoan(Twin):
    def create(self):
        self.no = f"DK-{self.story.n}"
        self.bank.carry_out(LOANS, self.story.rows(loan_row(
            self.no, 余额基准日="2026-02-28", 本金余额="100000", 欠息="3000", 保证期间="三年")))


class LedgerRow(Twin):
    def cells(self):
        return {}

    def create(self):
        self.no = f"AJ-{next(serials)}"
        self.bank.carry_out(CASES, self.story.rows(case_row(
            0, 合同编号=self.no, 案号=self.case_no, 起诉日=FILED, 立案日=FILED, 结案方式="判决",
            裁判日=DECIDED, 生效日=FINAL, 履行期限届满日=PAY_BY, **self.cells())))

    def sue(self):
        self.suit = self.bank.suit(self.no)


class LedgerBalance(LedgerRow):
    """Nobody enters its orders, so its application asks for the priorities."""

    def cells(self):
        return {"余额基准日": RUNS_FROM, "本金": str(self.story.principal), "利息": INTEREST,
                "加倍利息": "0", "诉讼费": FEE, "年利率": self.story.rate, "复利年利率": "0"}

    def judge(self):
        pass


# --- corrections: each returns what every twin is to do ---

def correct_number(s):
    person, number = s.dice.choice((s.surety, s.limited, s.owner)), Person("").number
    before, person.number = person.number, number
    s.sought.add(number)
    return lambda twin: twin.edit("correct", "fact", party=before, member="id_number", value=number)


def correct_phone(s):
    s.surety.phone = Person("").phone
    s.sought.add(s.surety.phone)
    return lambda twin: twin.edit("correct", "fact", party=s.surety.number, member="phone",
                                  value=s.surety.phone)


def record_borrower_as_mortgagor(s):
    return lambda twin: twin.officer.must_send(f"loans/{twin.id}/events", {
        "act": "add", "what": "loan.party", "role": "抵押人", "name": NAME,
        "id_type": "居民身份证", "id_number": s.borrower.number})


def describe_flat_anew(s):
    s.flat = f"云汀市{FLAT}（权证0088号）"
    return lambda twin: twin.edit_thing(FLAT, "更正", object=s.flat, signed_on="2024-06-09")


def delete_car(s):
    s.things.remove(CAR)
    return lambda twin: twin.edit_thing(CAR, "删除", why="已核对合同", mistake="mistake")


def refund_fee(s):
    amount = str(s.dice.choice((1000, int(FEE))))
    return lambda twin: twin.enter("refunded", "2026-07-01", sum=amount, rest="已退清")


CORRECTIONS = (correct_number, correct_phone, record_borrower_as_mortgagor, describe_flat_anew,
               refund_fee)


def enforce(s):
    price, taken = s.dice.randrange(20, 40) * 1000, s.dice.randrange(1, 9) * 1000

    def steps(twin):
        twin.enter("enforcement", "2026-08-03")
        twin.enter("preserved", "2026-08-10", thing=ACCOUNT, kind="存款", until="2027-08-09")
        twin.press(s.flat, "登记查封、冻结", on="2026-08-10", kind="不动产或其他",
                   until="2029-08-09")
        twin.press(ACCOUNT, "登记扣划", on="2026-09-01")
        twin.receive("2026-09-08", taken, "扣划")
        twin.press(s.flat, "登记挂拍", on="2026-10-09", until="2026-11-10")
        twin.press(s.flat, "登记拍卖结果", outcome="成交", value=str(price))
        twin.press(s.flat, "登记成交裁定", on="2026-11-20", extent="全部")
        twin.receive("2026-12-01", price, "成交")
        twin.enter("enforcement_ended", "2027-01-15", how="没有财产而终结")
    return steps


# --- comparing ---

def without_ledger_gaps(application, story):
    """No sheet has an ethnic group or a mortgagor's telephone, and a ledger brings no papers."""
    gaps = f"汉族，|{story.owner.phone}|(?<=电话)不详|附件：.*此致|第.页，共.页"
    return re.sub(gaps, "", application)


def compare(bank, story, twins, when):
    tasks, accounts = bank.tasks(), bank.officer.must_send("fees/accounts")["accounts"]
    found = {text: bank.officer.must_send("loans/find", {"text": text})["loans"]
             for text in sorted(story.sought)}
    pushed, *others = (twin.look(tasks, accounts, found) for twin in twins)
    for twin, seen in zip(twins[1:], others, strict=True):
        if isinstance(twin, LedgerBalance):
            seen["debt"], pushed["debt"] = seen["debt"]["total"], pushed["debt"]["total"]
        for subject in pushed:
            check(f"{when}: {type(twin).__name__} has the same {subject}",
                  seen[subject] == pushed[subject], (seen[subject], pushed[subject]))
    present = [story.borrower, story.surety, story.limited, story.owner]
    check(f"{when}: the parties' present names and numbers find them, and no former one",
          {text for text, rows in pushed["search"].items() if rows}
          == {text for one in present for text in (one.name, one.number, one.phone)}
          - {story.owner.phone}, pushed["search"])
    papers = [twin.application() for twin in twins]
    for twin, paper in zip(twins[1:3], papers[1:3], strict=True):
        check(f"{when}: {type(twin).__name__} has the same application",
              without_ledger_gaps(paper, story) == without_ledger_gaps(papers[0], story),
              (paper, papers[0]))
    return papers


def check_requests(story, papers):
    granted = {story.flat} | ({CAR} & set(story.things) if story.is_car_granted else set())
    for paper in papers:
        asked = "".join(one for one in re.split("[；。]", paper) if "优先受偿" in one)
        check("priority is asked over the things for which it was granted",
              {thing for thing in (CAR, story.flat) if thing in asked} == granted, paper)
        check("the borrower repays, and the guarantor has his limit",
              f"被申请人{NAME}" in paper and f"{story.limit:,}.00元" in paper, paper)


def live(bank, story):
    twins = [origin(bank, story) for origin in (PushedLoan, ImportedLoan, LedgerRow, LedgerBalance)]
    corrections = [*CORRECTIONS, *[delete_car] * (story.n % 2)]
    for correction in story.dice.sample(corrections, len(corrections)):
        print(correction.__name__)
        do = correction(story)
        for twin in twins:
            do(twin)
        settle()
    check_requests(story, compare(bank, story, twins, "corrected"))
    do = enforce(story)
    for twin in twins:
        do(twin)
    compare(bank, story, twins, "sold")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--rounds", type=int, default=1)
    options = parser.parse_args()
    print(f"seed {options.seed}")
    dice = random.Random(options.seed)
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = SecuredBank(chain)
        for n in range(1, options.rounds + 1):
            live(bank, Story(dice, n))
    check.finish()


if __name__ == "__main__":
    main()
