#!/usr/bin/env python3
"""Ordinary events in a bank that once gave a wrong claim without a word, each worked by hand.
Unless said otherwise 100,000 are lent at 3.6 %, which is 10.00 a day and 15.00 once overdue, with
interest on the 21st; the day is 22 December 2026."""
import json
import os
import subprocess
import unittest
from datetime import date
from itertools import pairwise
from typing import Any

Json = dict[str, Any]
Row = tuple[str, int, int]  # due day, principal and interest in fen
LENT, DRAWN_ON, DAY = 10_000_000, "2025-12-25", "2026-12-22"


def monthly(day: int, year: int = 2026) -> list[str]:
    return [f"{year}-{month:02}-{day:02}" for month in range(1, 13)]


def yuan(fen: int) -> str:
    return f"{fen // 100}.{fen % 100:02}"


def plan_of(days: list[str], end: str, rate: int = 360, each: int = 0, left: int = LENT
            ) -> list[Row]:
    """From the first of the days on. The rate is in hundredths of a per cent."""
    rows = []
    for before, due in pairwise([*(day for day in days if day < end), end]):
        period = (date.fromisoformat(due) - date.fromisoformat(before)).days
        rows.append((due, left if due == end else each,
                     (left * rate * period + 1_800_000) // 3_600_000))
        left -= each
    return rows


class Loan:
    def __init__(self, end: str, begin: str = DRAWN_ON, **terms: str) -> None:
        self.records: list[Json] = []
        terms = {"amount": yuan(LENT), "rate": "3.6", "penalty_rate": "5.4", "term.start": begin,
                 "term.end": end, "day_base": "360", "compound_rule": "计收",
                 "repayment_method": "按月付息到期还本"} | terms
        self.party = self.add("loan.party", begin, name="林晓蓝", role="小微企业主")
        self.add("loan.contract", begin, **terms)
        self.add("loan.drawdown", begin, **terms, note_no="JJ-1")

    def add(self, kind: str, day: str, **fields: str) -> Json:
        self.records.append({"event": f"E{len(self.records)}", "source": "core", "kind": kind,
                             "fields": {"occurred_at": day, **fields}})
        return self.records[-1]

    def plan(self, rows: list[Row], made: str = DRAWN_ON) -> list[Row]:
        for due, principal, interest in rows:
            self.add("loan.repayment_plan", made, note_no="JJ-1", instalment=due, due_date=due,
                     principal=yuan(principal), interest=yuan(interest))
        return rows

    def pay(self, *rows: Row, **more: str) -> None:
        for day, principal, interest in rows:
            self.add("loan.repayment", day, **{"note_no": "JJ-1", "principal": yuan(principal),
                                               "interest": yuan(interest), "penalty": "0"} | more)

    def ask(self, day: str = DAY, suit: Json | None = None) -> Json:
        done = subprocess.run([os.environ["GUZHENG"], "calc", "loan", "--json"], check=True,
                              input=json.dumps({"day": day, "records": self.records, "suit": suit}),
                              capture_output=True, encoding="utf-8")
        answer: Json = json.loads(done.stdout)
        return answer | {"day": day}


def unpaid_at_the_end(end: str = "2026-09-15") -> Loan:
    loan = Loan(end)
    loan.pay(*loan.plan(plan_of([DRAWN_ON, *monthly(21)], end))[:-1])
    return loan


def codes(answer: Json) -> list[str]:
    return [finding["code"] for finding in answer["findings"]]


def sums(answer: Json) -> list[str]:
    return [answer["result"][part] for part in ("principal", "interest", "penalty", "compound")]


class Events(unittest.TestCase):
    def test_repaid_in_full_after_the_draft(self) -> None:
        loan = unpaid_at_the_end()
        suit = loan.ask("2026-12-15")
        loan.pay(("2026-12-15", LENT, 25_000), penalty="1365.00", compound="3.41", balance="0")
        self.assertEqual(loan.ask(suit=suit)["since"], ["settled", "paid"])

    def test_a_called_loan_is_paid_off_between_two_pay_days(self) -> None:
        """The books call what it bore since the call penalty interest."""
        for penalty, found in (("285.00", ["settled"]), ("0", ["only_interest"])):
            loan = Loan("2026-11-23")
            rows = loan.plan(plan_of([DRAWN_ON, *monthly(21)], "2026-11-23"))
            loan.pay(*rows[:3])
            loan.add("loan.notice", "2026-05-22", notice_kind="宣布提前到期", delivery="已签收")
            loan.pay(("2026-06-10", LENT, rows[3][2] + rows[4][2] + 1000), penalty=penalty)
            self.assertEqual([code for code in codes(loan.ask())
                              if code in ("settled", "only_interest")], found)

    def test_a_name_is_corrected_after_the_draft(self) -> None:
        loan = unpaid_at_the_end()
        suit = loan.ask()
        loan.add("evidence.correction", DAY, corrects=loan.party["event"], field="name",
                 value="林晓岚")
        self.assertEqual(loan.ask(suit=suit)["since"], ["party"])

    def test_another_spelling_or_source_is_the_same_note(self) -> None:
        for number, found in (("jj-1", []), ("ＪＪ－１", []), ("JJ-01", ["number"])):
            loan = unpaid_at_the_end()
            loan.pay(("2026-10-15", 4_000_000, 25_000), note_no=number, penalty="450.00",
                     compound="1.13", balance="60000.00")
            loan.records[-1]["source"] = "counter"
            answer = loan.ask()
            self.assertEqual((sums(answer), codes(answer)),
                             (["60000.00", "0.00", "612.00", "0.00"], found))

    def test_one_transaction_counts_once(self) -> None:
        loan = unpaid_at_the_end()
        loan.pay(*[("2026-11-20", 0, 25_000)] * 2, penalty="150.00", transaction_no="HX4711")
        answer = loan.ask()  # 98 days' penalty interest less 150.00
        self.assertEqual((sums(answer), codes(answer)),
                         (["100000.00", "0.00", "1320.00", "2.48"], ["same_payment"]))

    def test_an_extended_loan_is_not_due(self) -> None:
        loan = unpaid_at_the_end()
        loan.pay(("2026-09-15", 0, 25_000))
        loan.plan(plan_of(["2026-09-15", *monthly(21)[9:], *monthly(21, 2027)], "2027-03-15"),
                  "2026-09-14")
        answer = loan.ask()
        self.assertEqual((sums(answer)[2], codes(answer)), ("0.00", ["not_due", "extended"]))

    def test_a_new_rate_is_never_guessed(self) -> None:
        begin, end = "2025-01-10", "2026-12-10"
        loan = Loan(end, begin, rate="4.35", penalty_rate="6.525", rate_type="LPR 加点")
        old = loan.plan(plan_of([begin, *monthly(21, 2025), *monthly(21)], end, 435), begin)
        new = loan.plan(plan_of(["2025-12-21", *monthly(21)], end, 375), "2026-01-02")
        loan.pay(*old[:12], *new[:7])
        self.assertIn("rate", codes(loan.ask()))
        loan.add("loan.rate", DAY, rate="3.75", **{"from": "2025-12-21"})
        answer = loan.ask()  # 12 days at 5.625 %
        self.assertEqual((sums(answer)[2], codes(answer)), ("187.50", []))

    def test_interest_is_due_on_the_days_of_the_plan(self) -> None:
        loan = Loan("2026-11-25")
        loan.pay(*loan.plan(plan_of([DRAWN_ON, *monthly(10)], "2026-11-25"))[:7])
        answer = loan.ask()
        self.assertEqual([day["to"] for day in answer["claim"]["notes"][0]["pay_days"]],
                         monthly(10)[7:11])

    def test_interest_once_a_year(self) -> None:
        loan = Loan("2026-11-25", "2024-12-21", repayment_method="按年付息到期还本")
        loan.pay(loan.plan(plan_of(["2024-12-21", "2025-12-21"], "2026-11-25"), "2024-12-21")[0])
        answer = loan.ask()  # 339 days' interest, overdue for 27
        self.assertEqual((sums(answer), answer["notes"][0]["box"]),
                         (["100000.00", "3390.00", "405.00", "13.73"], "按年计息、到期一次性还本"))

    def test_a_fen_begins_no_default(self) -> None:
        loan = Loan("2026-12-21", amount="120000.00", repayment_method="等额本金")
        rows = loan.plan(plan_of([DRAWN_ON, *monthly(21)], "2026-12-21", 360, 10**6, 12 * 10**6))
        loan.pay(rows[0], (rows[1][0], 999_999, rows[1][2]), *rows[2:7])
        answer = loan.ask()
        self.assertEqual((answer["notes"][0]["overdue_since"], sums(answer)[0]),
                         ("2026-08-21", "50000.01"))

    def test_nobody_is_in_default_on_a_rest_day(self) -> None:
        answer = unpaid_at_the_end("2026-10-03").ask()
        self.assertEqual((answer["notes"][0]["overdue_since"], sums(answer), codes(answer)),
                         ("2026-10-08", ["100000.00", "170.00", "1125.00", "1.91"], ["rest_day"]))


if __name__ == "__main__":
    unittest.main()
