#!/usr/bin/env python3
"""The model bank's core system (model_bank_core.py) books payments note by note, and a court's
money beside what staff enter. The records arrive in a seeded order, and staff answer whenever they
look. The debts, the count of payments and the report's cash must equal the model's. One suit goes
to a real court, whose judge finds on each payment once. All people are invented."""
import argparse
import copy
import random
from datetime import date
from decimal import Decimal
from types import SimpleNamespace

from model_bank_core import FROM_COURT, CoreLoan, debt_after_transfer
from support.consortium import Checks, Consortium
from support.loans.claim_examples import push_example_loans
from support.suits import motions
from support.suits.imported_suits import ImportedSuits
from support.suits.operative_forms import OfficerForm
from support.suits.settlements import pdf_text
from support.waiting import settle, until
from support.year.simulation import set_simulated_date

from loans import yuan

check = Checks()
FILED, HEARD, EFFECTIVE = date(2026, 6, 1), date(2026, 6, 24), date(2026, 7, 10)
TRANSFERRED, COUNTED = date(2026, 7, 27), date(2026, 8, 10)
# How the bank learns of a court's money: staff type it without or with the booking's number, or the
# core system names the channel.
WAYS = ("typed", "channel", "numbered")
ROUNDING = 10


def fen(text):
    return int(Decimal(text) * 100)


class Case:
    def __init__(self, bank, loan):
        self.bank, self.loan, self.ask = bank, loan, bank.officer.ask
        self.suit = bank.draft({"协议号": loan.no})
        self.way, self.transfer, self.surplus, self.debt, self.answers_n = "", None, 0, 0, 0

    def push(self, items=None):
        sender = self.loan if items is None else SimpleNamespace(items=items, records=[])
        expected = len(sender.records) + len(sender.items)
        push_example_loans(self.bank.chain.api_port, [sender])
        return len(sender.records) == expected

    def enter(self, event, on, **more):
        self.ask(f"suits/{self.suit}/days", {"act": "enter", "event": event, "on": str(on),
                                             "suit": self.suit, "reason": "法院告知", **more},
                 "proof/1")

    def file_on_paper(self):
        self.bank.reviewer.ask(f"suits/{self.suit}/review",
                               {"act": "approve", "version": 1, "confirm": True})
        self.enter("filed", FILED)
        self.enter("accepted", FILED, case_no=f"（2026）鲁9902民初{self.loan.no[-3:]}号")

    def decide(self):
        self.enter("decided", HEARD, days="10")
        return OfficerForm(self.bank.officer, self.suit)

    def judged(self):
        return self.ask(f"suits/{self.suit}/judged")

    def acts(self, *keys):
        return [act for stage in self.judged()["stages"] for item in stage["items"]
                for act in item["acts"] if act["key"] in keys]

    def money_rows(self):
        return [row for row in self.ask(f"suits/{self.suit}/timeline")["rows"]
                if row["kind"] == "money"]

    def tasks(self, code):
        settle()
        return [one for one in self.bank.officer.todo_items()
                if one["code"] == code and self.suit in str(one)]

    @property
    def sent(self):
        return self.transfer.amount + self.surplus

    def type_transfer(self):
        self.ask(f"suits/{self.suit}/judged", {
            "act": "transfer", "on": str(TRANSFERRED), "amount": yuan(self.sent), "way": FROM_COURT,
            "voucher_no": self.transfer.number if self.way == "numbered" else ""})

    def answer(self):
        """The officer knows what the court has sent, even if only one part is booked so far."""
        for _ in self.loan.payments:
            acts = self.acts("same", "court_money")
            if not acts:
                return
            act = acts[0]
            self.answers_n += 1
            typed = {"on": str(TRANSFERRED), "amount": yuan(self.sent)}
            self.ask(f"suits/{self.suit}/judged",
                     act["with"] | ({"act": "same"} if act["key"] == "same" else
                                    typed | {"act": "transfer"}))


# --- the debts, the payments and the cash ---------------------------------------------------------

def live_july(case, rng):
    loan = case.loan
    loan.close_month(date(2026, 6, 30))
    loan.pay(date(2026, 7, 3), rng, **{"party.name": loan.party.person.name})
    loan.pay(date(2026, 7, 3), rng, reversed_notes=[rng.choice(list(loan.books))])
    loan.pay(date(2026, 7, 15), rng, reversed_notes=list(loan.books))
    notes = copy.deepcopy(list(loan.books.values()))
    case.transfer = loan.pay(TRANSFERRED, rng,
                             **{"channel": FROM_COURT} if case.way == "channel" else {})
    case.surplus = rng.randrange(100_00, 3000_00)
    case.debt = debt_after_transfer(notes, case.sent, TRANSFERRED, COUNTED)
    loan.close_month(date(2026, 7, 31))


def deliver_in_any_order(case, rng, *, answers_early):
    items, case.loan.items = case.loan.items, []
    steps = [lambda item=item: check(f"{case.way}: the record is accepted", case.push([item]), item)
             for item in items]
    if case.way != "channel":
        steps.append(case.type_transfer)
    rng.shuffle(steps)
    for n, step in enumerate(steps):
        step()
        if answers_early and n % 4 == 3:
            case.answer()


def check_report(bank, cases, when):
    settle()
    unanswered = [one for one in cases if not one.answers_n]
    july = [payment for one in cases for payment in one.loan.payments
            if payment.day > HEARD and payment.parts]
    cash = sum(payment.amount for payment in july) + sum(
        one.surplus for one in cases if one.way != "channel" or one.answers_n)
    in_doubt = sum(one.transfer.amount for one in unanswered if one.way == "typed")
    total = until(lambda: bank.reviewer.ask("reports/recoveries?from=2026-07-01"),
                  lambda report: report["left"] == 0)["total"]
    check(f"{when}: the report counts each yuan once", fen(total["all_cash"]) == cash,
          (total, cash))
    check(f"{when}: and each payment", total["receipts"] == len(july), (total, len(july)))
    check(f"{when}: and says how much is in doubt", fen(total.get("in_doubt", "0")) == in_doubt,
          (total, in_doubt))
    check(f"{when}: nothing is overpaid", "excess" not in total, total)


def check_case(case):
    name, debt, rows = f"{case.loan.no} {case.way}", case.judged()["debt"], case.money_rows()
    check(f"{name}: staff answer once at most", case.answers_n == (case.way != "numbered"),
          case.answers_n)
    check(f"{name}: the debt is the model's", "owed" in debt and abs(
        fen(debt["owed"]["total"]) - fen(debt["owed"]["delay"]) - case.debt) <= ROUNDING,
          (debt.get("owed", debt), case.debt))
    payments = sorted((str(one.day), case.sent if one is case.transfer else one.amount)
                      for one in case.loan.payments if one.parts)
    check(f"{name}: each payment has one row",
          sorted((row["on"], fen(row["amount"])) for row in rows) == payments, (rows, payments))
    first = case.loan.payments[1]
    check(f"{name}: with its payer and its parts", any(
        fen(row["amount"]) == first.amount and first.fields["party.name"] in row["says"] and
        all(note in row.get("parts", "") for note in first.parts) for row in rows), rows)


def check_application(case):
    motion = motions.draft(SimpleNamespace(must_send=case.ask), case.suit, "enforcement")
    text = "".join(pdf_text(case.ask(f"{motions.motion_api_path(motion)}/papers/1")).split())
    check("the application names each payment once", all(
        f"{one.amount / 100:,.2f}元（其中借据" in text for one in case.loan.payments[:2]), text)


def check_lost_booking(case):
    paid = case.transfer
    for note, split in paid.parts.items():
        case.loan.book(note, split, COUNTED, transaction_no="HXC", reverses=paid.number)
    case.push()
    check("a confirmed transfer whose booking is reversed stops the sum",
          "所依据的入账已被冲正" in str(case.judged()), case.judged()["debt"])


def check_model(bank, cases, rng):
    for n, case in enumerate(cases):
        case.way = WAYS[n % len(WAYS)]
        case.enter("effective", EFFECTIVE)
        live_july(case, rng)
        deliver_in_any_order(case, rng, answers_early=n >= len(WAYS))
    typed, booked = cases[:2]
    check_report(bank, cases, "unanswered")
    check("a transfer and a smaller booking ask one question", len(typed.acts("same")) == 1)
    check("and the case has recovered the larger", fen(typed.judged()["debt"]["recovered"]) == sum(
        one.amount for one in typed.loan.payments) + typed.surplus, typed.judged()["debt"])
    check("a court's booked money has a task", booked.tasks("court_money"))
    for case in cases:
        case.answer()
    check_report(bank, cases, "answered")
    check("which ends with the answer", not booked.tasks("court_money"))
    for case in cases:
        check_case(case)
    check_application(typed)
    check_lost_booking(booked)


# --- a payment that the judgment has deducted -----------------------------------------------------

def check_deducted(case, rng):
    paid = case.loan.pay(date(2026, 6, 10), rng)
    case.push()
    form, named = case.decide(), f"2026年6月10日 {paid.amount / 100:,.2f} 元"
    typed = {"principal": yuan(sum(note.principal for note in case.loan.books.values()))}
    question = form.deduction(form.filled(typed))
    check("the question about deductions names the payment once",
          named in question["says"] and question["says"].count("6月10日") == 1, question)
    form.submit(typed | {"not_due": "0", "deduction": "只扣除了上列还款"})
    check("one answer places all its parts",
          [row.get("place") for row in case.money_rows()] == ["判项已扣除"], case.money_rows())
    for note, split in paid.parts.items():
        case.loan.book(note, split, HEARD, transaction_no="HXC", reverses=paid.number)
    case.push()
    acts = case.acts("close_line")
    check("its reversal stops the sum once", len(acts) == 1 and named in str(case.judged()), acts)
    case.ask(f"suits/{case.suit}/judged", acts[0]["with"] | {"act": "close_line", "reason": "退票"})
    check("and one answer ends that", not case.acts("close_line"))


# --- the judge ------------------------------------------------------------------------------------

def keys_of(row):
    return [part["key"] for part in row.get("parts", [row])]


def check_judge(bank, case, rng):
    loan, suit = case.loan, case.suit
    kept, refused = (loan.pay(date(2026, 6, 10), rng) for _ in range(2))
    loan.pay(date(2026, 6, 12), rng, reversed_notes=list(loan.books))
    case.push()
    settle()
    rows = until(lambda: bank.contest(suit)["recorded_repayments"],
                 lambda rows: len(rows) >= 3 and rows[-1]["kind"] == "uncounted")
    check("the judge sees each payment once, with its parts", len(rows) == 3 and all(
        [part["note"] for part in row["parts"]] == list(loan.books) for row in rows), rows)
    records = bank.contest(suit)["records"]
    check("as do both parties", "起诉后还款2笔" in records["summary"] and [
        fen(row["amount"]) for row in records["repayments"]] == [kept.amount, refused.amount],
          records)
    check("the bank has a task to bring the voucher", until(lambda: case.tasks("reversal_shown")))
    new = bank.officer.ask(f"suits/{suit}")["new_records"]
    check("its own page lists each new payment once",
          [fen(one["amount"]) for one in new if "amount" in one] == [kept.amount, refused.amount],
          new)
    if len(rows) != 3:
        return
    page = bank.find(suit, "adopt", keys=keys_of(rows[0])[:1])
    check("a finding about one part holds for that part alone",
          [row["ruling"] for row in page["recorded_repayments"]] == ["adopted"] + ["open"] * 3)
    bank.find(suit, "adopt", keys=keys_of(rows[0]) + keys_of(rows[1]))
    bank.find(suit, "decline", keys=keys_of(rows[2]), text="该款已退回付款人")
    for issue in bank.contest(suit)["issues"]:
        if issue["is_open"]:
            bank.find(suit, "save", issue=issue["key"], result="proved", text="已核对原件")
    bank.hear(suit)
    draft = bank.judgment(suit)
    check("the draft has one paragraph on the reversed payment",
          draft.count("该款已退回付款人") == 1 and f"{kept.amount / 100:,.2f}元，其中借据" in draft,
          draft)
    bank.decide(suit)
    part = bank.judge.ask(f"cases/ccb.sd/{suit}")["operative"]["confirmed"]
    check("the orders list two payments of one day as two", sorted(
        fen(one["amount"]) for one in part["repayments"]) == sorted((kept.amount, refused.amount)),
          part)
    check("and the bank finds both in its books", "owed" in case.judged()["debt"] and
          [row.get("place") for row in case.money_rows()] == ["判项已扣除"] * 2, case.money_rows())
    check("the judgment ends the task", not case.tasks("reversal_shown"))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--loans", type=int, default=6)
    options = parser.parse_args()
    print(f"seed {options.seed}")
    rng = random.Random(options.seed)
    set_simulated_date(FILED)
    with Consortium() as chain:
        bank = ImportedSuits(chain, FILED)
        loans = [CoreLoan(2 * n + 1) for n in range(options.loans + 2)]  # without mortgages
        push_example_loans(chain.api_port, loans)
        settle()
        at_court, deducted, *cases = [Case(bank, loan) for loan in loans]
        history = str(bank.officer.ask(f"suits/{at_court.suit}")["history"])
        check("one note's balance is not called the loan's", "剩余本金" not in history, history)
        bank.file(at_court.suit)
        bank.register(at_court.suit, HEARD)
        for case in deducted, *cases:
            case.file_on_paper()

        bank.go_to(HEARD)
        check_judge(bank, at_court, rng)
        check_deducted(deducted, rng)
        for case in cases:
            case.loan.pay(date(2026, 6, 10), rng)
            case.push()
            case.decide().submit()

        bank.go_to(COUNTED)
        check_model(bank, cases, rng)
    check.finish()


if __name__ == "__main__":
    main()
