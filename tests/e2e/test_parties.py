#!/usr/bin/env python3
"""After any edits of its parties, a loan's phones, letters, papers and pages agree with a model:
for a pushed loan with a drafted suit, an imported loan with an entered one, and an imported case.
--seed chooses other edits, and --rounds more loans. All people are invented."""
import argparse
import itertools
import json
import random
import re
from dataclasses import dataclass, field
from datetime import date
from types import SimpleNamespace

from support.bank.monthly_bank import CASES, LOANS, MonthlyBank, case_row, loan_row
from support.bank.staff_forms import progress_entry
from support.consortium import Checks, Consortium
from support.loans.claim_examples import NAME, ExampleLoan, push_example_loans
from support.loans.guaranteed_loan import GUARANTOR, overdue_loan_records
from support.suits import motions
from support.suits.defendant_phone_checks import DefendantPhone
from support.suits.operative_forms import OfficerForm
from support.suits.settlements import pdf_text
from support.waiting import settle, until
from support.year.simulation import set_simulated_date

from check_digits import id_number
from old_loans import scan

check, serials = Checks(), itertools.count(1)
TODAY, COURT, ADDRESS = date(2026, 6, 15), "云汀市青棠区人民法院", "云汀市望江路21号"
GUARANTORS, LATECOMER = ("周建", "连知远", "苗听雨"), "柏景行"
BALANCE = {"余额基准日": "2026-05-31"}
SUED, UNSUED, STRUCK = "sued", "unsued", "struck"


def new_number():
    return id_number("379999", "19810304", next(serials))


@dataclass
class Person:
    name: str
    number: str = field(default_factory=new_number)
    former_numbers: list = field(default_factory=list)
    state: str = SUED


class Loan:
    """The model of a loan. `defendants` are those whom its suit listed when it was filed."""
    is_imported_case = has_complaint_at_court = False

    def __init__(self, bank, n):
        self.bank, self.n, self.story = bank, n, []
        self.people = [Person(NAME), *map(Person, GUARANTORS)]
        self.borrower, *self.guarantors = self.people
        self.defendants, self.phones = list(self.people), {}
        self.create()
        self.id = until(lambda: bank.officer.must_send("loans/find", {"text": self.no})["loans"]
                        )[0]["id"]

    def party_cells(self):
        return {"借款人": NAME, "借款人证件号码": self.borrower.number, "借款人住所": ADDRESS,
                "保证人": "、".join(GUARANTORS), "保证方式": "连带",
                "保证人证件号码": "、".join(one.number for one in self.guarantors),
                "保证人住所": "；".join([ADDRESS] * len(GUARANTORS))}

    def check(self, what, is_true, seen):
        check(f"{self.no}: {what}", is_true, (self.story, seen))

    def names(self, *states):
        return {one.name for one in self.people if one.state in states}

    # --- what staff do ---

    def edit(self, act, form, **values):
        self.story.append((form, *values.values()))
        self.bank.officer.must_send(f"suits/{self.id}/events",
                                    {"act": act, "form": form, "source": "合同原件", **values})

    def set_state(self, person, state):
        if person.state != SUED:
            self.edit("correct", "sued", party=person.number)
        if state != SUED:
            self.edit("waive", "unsued", party=person.number, why="已核对合同",
                      mistake="mistake" if state == STRUCK else "")
        person.state = state

    def correct_number(self, person):
        self.set_state(person, SUED)
        number = new_number()
        self.edit("correct", "fact", party=person.number, member="id_number", value=number)
        person.former_numbers.append(person.number)
        person.number = number
        settle()

    def add_guarantor(self):
        person = Person(LATECOMER)
        self.edit("correct", "defendant", role="保证人", kind="个人", name=person.name,
                  number=person.number, address=ADDRESS, why="漏记")
        self.people.append(person)
        if self.is_imported_case:
            self.defendants.append(person)

    def deal_states(self, dice):
        """Every state occurs, and chance says for whom."""
        for person, state in zip(dice.sample(self.guarantors, 3), (SUED, UNSUED, STRUCK),
                                 strict=True):
            self.set_state(person, state)

    def edit_at_random(self, dice):
        for _ in range(3):
            person = dice.choice(self.people)
            if person is self.borrower or dice.random() < 0.4:
                self.correct_number(person)
            else:
                self.set_state(person, dice.choice((SUED, UNSUED, STRUCK)))

    def enter(self, event, on, **values):
        return self.bank.officer.must_send(f"suits/{self.id}/days", progress_entry(
            {"event": event, "on": on, "suit": self.suit, **values}), proof=scan(event, self.no))

    def win(self):
        self.enter("accepted", "2026-06-15", case_no=f"（2026）鲁9902民初{self.n}号")
        self.enter("decided", "2026-06-15")

    def enter_judgment(self, liable):
        form = OfficerForm(self.bank.officer, self.suit)
        orders = {"principal": "90000", "interest": "0", "penalty": "0", "compound": "0",
                  "costs": "0", "fee": "0", "runs": "不再计息", "days": "10"}
        for number, one in enumerate(form.judged["debt"]["asked"]["liable"], 1):
            orders[f"liable.{number}"] = ("还款" if one["name"] == NAME else
                                          "连带责任" if one["name"] in liable else "不承担责任")
        form.submit(orders)
        self.story.append(("judgment", sorted(liable)))

    # --- what people see ---

    def seen_by(self, number):
        if number not in self.phones:
            self.phones[number] = DefendantPhone(SimpleNamespace(config=self.bank.config),
                                                 self.bank.port, number)
        phone = self.phones[number]
        phone.sign_in()
        home = phone.ask("home")
        pages = [page for page in ("", "/records", "/consents", "/data", "/data/json")
                 if phone.call("GET", f"loans/{self.id}{page}")[0] == 200]
        return {"home": [row for rows in ("loans", "ledger_loans") for row in home.get(rows, [])],
                "cases": home["suits"] + home.get("imported_cases", []),
                "consents": phone.ask("consents")["loans"], "pages": pages}

    def check_phones(self):
        settle()
        for person in self.people:
            seen = self.seen_by(person.number)
            if person.state == STRUCK:
                self.check("who is struck out sees nothing", not any(seen.values()), seen)
            else:
                self.check(f"a party who is {person.state} sees the loan",
                           seen["home"] and seen["consents"], (person, seen))
            for number in person.former_numbers:
                seen = self.seen_by(number)
                self.check("a former number's holder sees nothing", not any(seen.values()), seen)

    def check_names(self, what, text, expected):
        found = {one.name for one in self.people if one.name in text}
        self.check(f"{what} names exactly {sorted(expected)}", found == expected, found)
        self.check("and no former number", not any(
            number in text for one in self.people for number in one.former_numbers), text)

    def check_pages(self):
        officer = self.bank.officer
        people = officer.must_send(f"loans/{self.id}/records")["people"]
        self.check_names("the loan's page", str(people), self.names(SUED, UNSUED))
        for person in self.guarantors:
            found = {number for number in (person.number, *person.former_numbers)
                     if officer.must_send("loans/find", {"text": number})["loans"]}
            self.check("only a party's present number finds the loan",
                       found == ({person.number} if person.state != STRUCK else set()), found)
        if self.has_complaint_at_court:
            return
        rows = officer.must_send(f"suits/{self.id}/days")["rows"]
        self.check("no deadline is watched for who is struck out",
                   not any(name in str(rows) for name in self.names(STRUCK)), rows)

    def check_letters(self):
        officer = self.bank.officer
        said = officer.must_send("notices/write", {"loans": [self.id], "kind": "guarantor"})
        text = str([said["skipped"], *(officer.must_send(f"notices/{one['number']}")["rows"]
                                       for one in said["letters"])])
        self.check("letters go to the guarantors who are left",
                   {one.name for one in self.people[1:] if one.name in text}
                   == self.names(SUED, UNSUED) - {NAME}, text)
        letter = said["letters"][0]
        person = next(one for one in self.people if one.name == letter["to"])
        before = person.state
        self.set_state(person, STRUCK)
        page = officer.must_send(f"notices/{letter['number']}")
        self.check("an unsent letter is outdated once its addressee is struck out",
                   page.get("outdated"), page)
        self.set_state(person, before)

    def current_defendants(self):
        """A ledger only presumes who was sued, so staff's word outweighs it."""
        return {one.name for one in self.defendants
                if one.state == SUED or (one.state == UNSUED and not self.is_imported_case)}

    def check_motion(self, kind, expected, **answers):
        officer = self.bank.officer
        motion = motions.draft(officer, self.suit, kind, **answers)
        text = pdf_text(officer.must_send(f"{motions.motion_api_path(motion)}/papers/1"))
        self.check("nobody in it is struck out",
                   not any(name in text for name in self.names(STRUCK)), text)
        # The case's title has every defendant, also one whom the judgment has freed.
        self.check_names(f"the {kind}", re.sub("申请人与.*?纠纷一案", "", text), expected)
        self.check("with each one's present number",
                   all(one.number in text for one in self.people if one.name in expected), text)
        motions.act(officer, motion, "drop", reason="重新起草")

    def check_application(self, liable):
        """Returns those whom the judgment makes liable, after staff have corrected it."""
        if doubtful := liable & self.names(STRUCK):
            offers = self.bank.officer.must_send(f"suits/{self.suit}/motions")["offers"]
            offer = next(one for one in offers if one["kind"] == "enforcement")
            self.check("a judgment against who is struck out stops the application",
                       "act" not in offer and "录入有误" in str(offer), offer)
            liable -= doubtful
            self.enter_judgment(liable)
        self.check_motion("enforcement", liable)
        return liable


class PushedLoan(Loan):
    def create(self):
        loan = ExampleLoan(self.n, overdue_loan_records(f"JJ-{self.n}"))
        self.no, self.borrower.number = loan.no, loan.who
        for one in self.guarantors:
            loan.add_party_records(GUARANTOR | {"name": one.name, "id_number": one.number,
                                                "guarantee.months": "36"}, one.number)
        push_example_loans(self.bank.chain.api_port, [loan])

    def file(self):
        bank = self.bank
        self.suit = bank.draft(self.no)["reference"]
        self.check_names("the complaint", json.dumps(
            bank.officer.must_send(f"suits/{self.suit}")["suit"], ensure_ascii=False),
            self.names(SUED, UNSUED))
        self.defendants = [one for one in self.people if one.state == SUED]
        bank.approve(self.suit)
        refusal = bank.download(self.suit) or bank.hand_in(self.suit, TODAY)
        assert refusal is None, refusal
        self.has_complaint_at_court = True


class ImportedLoan(Loan):
    def create(self):
        self.no = f"DK-{self.n}"
        self.bank.carry_out(LOANS, [loan_row(self.no) | self.party_cells() | BALANCE | {
            "本金余额": "100000", "欠息": "3000", "保证期间": "三年"}])

    def file(self):
        self.suit = ""
        self.defendants = [one for one in self.people if one.state != STRUCK]
        self.suit = self.enter("filed", str(TODAY), court=COURT)["suit"]


class ImportedCase(Loan):
    is_imported_case = True

    def create(self):
        self.row = case_row(self.n) | self.party_cells() | BALANCE | {
            "裁判日": "2025-12-02", "生效日": "2025-12-23", "履行期限届满日": "2026-01-05",
            "本金": "100000", "利息": "3000", "年利率": "0", "此后的加倍利息": "不计"}
        self.no = self.row["合同编号"]
        self.bank.carry_out(CASES, [self.row])

    def file(self):
        self.suit = next(row["reference"] for row in self.bank.officer.must_send("suits")["suits"]
                         if row["contract_no"] == self.no)
        self.bank.carry_out(CASES, [self.row | {"余额基准日": "2026-06-10"}])
        self.check_motion("enforcement", self.current_defendants())

    def win(self):
        self.check_motion("enforcement", self.current_defendants())


def sue(loan, dice):
    loan.deal_states(dice)
    loan.check_phones()
    loan.check_pages()
    loan.file()
    loan.add_guarantor()
    loan.correct_number(loan.borrower)
    loan.edit_at_random(dice)
    loan.check_phones()
    loan.check_letters()
    loan.check_motion("preservation", loan.current_defendants(), other="一处房产", amount="90000")
    loan.win()


def enforce(loan, dice):
    if not loan.is_imported_case:
        loan.enter("effective", "2026-07-10", until="2026-07-20")
    surety = loan.defendants[1]
    loan.set_state(surety, SUED)
    sued = sorted(loan.current_defendants() - {NAME, surety.name})
    liable = {NAME, surety.name, *(name for name in sued if dice.random() < 0.6)}
    loan.enter_judgment(liable)
    loan.correct_number(surety)
    liable = loan.check_application(liable)
    loan.edit_at_random(dice)
    liable = loan.check_application(liable)
    loan.deal_states(dice)
    loan.set_state(surety, STRUCK)
    loan.check_application(liable)
    loan.check_phones()
    loan.check_pages()


def check_stored_edits(bank, loans):
    """Leaves the index as the releases did that read no edits."""
    bank.chain.stop_all()
    bank.chain.databases["bank"].sql("DELETE FROM person_loan")
    bank.chain.databases["bank"].sql("UPDATE person_feed SET after_edit = 0")
    bank.chain.start_all()
    bank.sign_in()
    for loan in loans:
        loan.check_phones()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--rounds", type=int, default=1)
    options = parser.parse_args()
    print(f"seed {options.seed}")
    dice = random.Random(options.seed)
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = MonthlyBank(chain)
        origins = (PushedLoan, ImportedLoan, ImportedCase) * options.rounds
        loans = [origin(bank, n) for n, origin in enumerate(origins, 1)]
        for loan in loans:
            sue(loan, dice)
        bank.go_to(date(2026, 8, 3))
        for loan in loans:
            enforce(loan, dice)
        check_stored_edits(bank, loans)
    check.finish()


if __name__ == "__main__":
    main()
