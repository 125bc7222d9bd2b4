"""What test_suit_year.py holds against its account beside the last days: both sides' pages of each
suit, the papers of a suit that is brought again, and the phones. Each gives what differs."""
import json
import re
import subprocess

from support.bank.case_commands import run_with_stdin
from support.suits.defendant_phone_checks import PASSWORD, BankJsonClient
from support.year.borrower import BORROWER, GUARANTOR

from suit_year_loan import yuan

COURT_STATES = {"received", "supplement_due", "accepted", "returned", "refused", "withdrawn",
                "deemed_withdrawn", "dismissed", "concluded"}
STAGES = {"received": "review", "supplement_due": "supplement", "accepted": "filed",
          "returned": "stopped", "refused": "stopped", "withdrawn": "withdrawn",
          "deemed_withdrawn": "withdrawn", "dismissed": "stopped", "concluded": "concluded"}
# What else a phone may say: by time alone, or while his own days to appeal run.
OTHER_STAGES = {"served": {"waiting"}, "hearing": {"heard"}, "may_appeal": {"past_appeal"},
                "appealed": {"may_appeal"}}


def unequal(**pairs):
    """Each is what the account has, and then what the pages have."""
    return [(what, *values) for what, values in pairs.items()
            if any(value != values[0] for value in values)]


def compare_suit(officer, courts, loan, suit):
    court = courts.filing(loan, suit.reference)
    status, bank = officer.send(f"filings/{suit.reference}")
    if not court or status != 200:
        return [("is not on both sides", suit.reference, bool(court), status)]
    state = [entry["code"] for entry in court["docket"] if entry["code"] in COURT_STATES][-1]
    stage = "fee" if suit.state == "accepted" and not suit.is_fee_paid else STAGES[suit.state]
    fees = [yuan(suit.fee), yuan(suit.fee * suit.is_fee_paid)] if suit.number else [None, None]
    found = unequal(
        state=(suit.state, state), stage=(stage, bank["case"]["stage"]),
        number=(suit.number, court.get("case_number"), bank.get("case_number")),
        claim=(yuan(suit.claim.total), court["amount"], bank["case"]["total"]),
        entries=(len(court["docket"]), len(bank["docket"])),
        fee=(fees, *([(fee or {}).get(key) for key in ("amount", "paid")]
                     for fee in (court.get("fee"), bank.get("payment")))))
    if suit.motions or suit.answered:
        found += compare_motions(officer, courts, loan, suit)
    return found


def compare_motions(officer, courts, loan, suit):
    own = {**{reference: "received" for _, reference in suit.motions},
           **dict.fromkeys(suit.answered, "accepted")}
    bank = {m["reference"]: m for m in officer.ask(f"suits/{suit.reference}/motions")["motions"]}
    found = []
    for reference, state in own.items():
        court = courts.filing(loan, reference)
        states = [e["code"] for e in court.get("docket", []) if e["code"] in COURT_STATES]
        found += unequal(motion=(state, bank[reference]["state"], states and states[-1]),
                         asked=(bank[reference].get("amount"), court.get("amount")))
    return found


def compare_money(officer, loan, today):
    if not loan.debt:
        return []
    debt = officer.ask(f"suits/{loan.suit.reference}/judged")["debt"]
    return unequal(asked=(yuan(loan.suit.claim.total), debt["asked"]["total"]),
                   owed=(yuan(loan.debt.total(today)), debt.get("owed", {}).get("total")),
                   recovered=(yuan(loan.came_in), debt.get("recovered")))


def compare_statement(officer, loan, today):
    """The printed 还款明细 of a loan that has been decided."""
    pdf = officer.ask(f"loans/{loan.handle}/print", {"records": "repayments"})
    text = subprocess.run(["pdftotext", "-layout", "-", "-"], input=pdf, capture_output=True,
                          check=True).stdout.decode().replace(",", "")
    return unequal(**{label: ([yuan(fen)], re.findall(rf"{label} +([\d.]+)", text)) for label, fen
                      in [("回款合计", loan.came_in), ("欠款合计", loan.debt.total(today))]})


def compare_second_suit(officer, courts, loan):
    """The court's complaint has all that staff had added, and names the first suit."""
    first, second = loan.suits
    court = courts.filing(loan, second.reference)
    text = json.dumps([court["complaint"], court["evidence"]], ensure_ascii=False)
    brought = [*loan.added[:3], first.number or "原告曾于"]
    linked = [[suit["reference"] for suit in officer.ask(f"suits/{one.reference}/days")["suits"]]
              for one in loan.suits]
    twins = [check["result"] for check in court["checks"] if check["what"] == "重复起诉"]
    return ([("was not brought along", words) for words in brought if words not in text]
            + unequal(links=([first.reference, second.reference], *linked),
                      duplicate=(["matches"], twins)))


def compare_pay(loan, party, today, home):
    """The line that says what to pay, once a decision is in force or the debt is paid."""
    if not loan.is_paid and not (loan.debt and loan.suit.pay_by):
        return []
    line = None if loan.is_paid else loan.debt.pay_line(today, party)
    return unequal(pay=(line and (line[0], yuan(line[1]), str(line[2])),
                        *(pay and (pay["kind"], pay["amount"], pay["by"])
                          for pay in (one["pay"] for one in home["loans"] + home["suits"]))))


class Phones:
    """Those of the defendants."""

    def __init__(self, world):
        self.world, self.known, self.signed_in, self.looks = world, set(), {}, 0

    def phone(self, number):
        if number not in self.known:
            run_with_stdin(f"{number}\n{PASSWORD}", "account", "add", "--config", self.world.bank,
                           "--role", "borrower", "--by", "test")
            self.known.add(number)
        if number not in self.signed_in:
            self.signed_in[number] = BankJsonClient(self.world.port, "phone")
            self.signed_in[number].start_session(id_number=number, password=PASSWORD)
        return self.signed_in[number]

    def compare(self, loan, today):
        people = {BORROWER: loan.loan.party.person, GUARANTOR: loan.loan.guarantor}
        return [(party, *found) for party in loan.party_names
                for found in self.compare_party(loan, party, people, today)]

    def compare_party(self, loan, party, people, today):
        phone = self.phone(people[party].id_number)
        home = phone.ask("home")
        found = compare_pay(loan, party, today, home)
        shown = {suit["reference"]: suit for suit in home["suits"]}
        pages = {suit.reference: phone.ask(f"suits/{suit.reference}") for suit in loan.suits}
        newest = [suit for suit in loan.suits if party in suit.served][-1:]
        for suit in loan.suits:
            is_served = suit in newest  # that one tells him of the one before it
            found += unequal(knows=(is_served, suit.reference in shown,
                                    pages[suit.reference].get("status") != 404))
            standing = shown.get(suit.reference, {}).get("standing")
            own = suit.stages.get(party)
            if standing and standing["stage"] not in {own, *OTHER_STAGES.get(own, ())}:
                found.append(("stage", own, standing["stage"]))
            if standing and suit.pay_by and loan.debt and not loan.is_paid:
                found += unequal(owed=(yuan(loan.debt.total(today)),
                                       (standing.get("owed") or {}).get("today")))
        text = json.dumps([home, pages], ensure_ascii=False)
        others = [p for other, p in people.items() if p and other != party]
        secrets = [*loan.secret_words, *(words for p in others for words in (p.id_number, p.phone))]
        if not loan.suit.is_frozen:
            secrets.append("在本行的存款")
        self.looks += 1
        return found + [("says", words) for words in secrets if words in text]
