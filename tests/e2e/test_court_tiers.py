#!/usr/bin/env python3
"""One suit of a sub-branch goes to another court, and each tier gives a case number. All people are
invented."""
from datetime import date

from support.bank.gated_bank import balances, correct_court
from support.bank.monthly_bank import LOANS, MonthlyBank, scans_of
from support.consortium import Checks, Consortium
from support.court.court_services import file_and_accept_suits
from support.year.simulation import set_simulated_date

check = Checks()
COURTS = {"鲁9902": "云汀市青棠区人民法院", "鲁99": "云汀市中级人民法院",
          "鲁": "演示省高级人民法院"}


def main():
    set_simulated_date(date(2026, 12, 30))
    with Consortium() as chain:
        bank, contracts = MonthlyBank(chain, has_court=True), ["HT-1", "HT-2", "HT-3"]
        bank.courts.start("cases")
        bank.carry_out(LOANS, balances("2026-11-30", contracts, "青棠支行"), scans_of(contracts))
        suits = [bank.draft(one)["reference"] for one in contracts]
        for suit in suits:
            bank.approve(suit)
        check("a court needs its full name",
              correct_court(bank.officer, suits[1], "中院")[0] == 400)
        for suit, court in list(zip(suits, COURTS.values(), strict=True))[1:]:
            assert (said := correct_court(bank.officer, suit, court))[0] == 200, said
        refusals = [bank.download(suit) for suit in suits]
        check("only the corrected suits need a new draft",
              [one and "受诉法院" in one for one in refusals] == [None, True, True], refusals)
        for contract in contracts[1:]:
            bank.approve(bank.draft(contract)["reference"])
        statuses = file_and_accept_suits(bank, bank.courts, suits)
        numbers = [statuses[suit]["case_number"] for suit in suits]
        check("each tier gives its number",
              all(f"）{code}民初" in number
                  for code, number in zip(COURTS, numbers, strict=True)), numbers)
        said = correct_court(bank.officer, suits[0], COURTS["鲁99"])
        check("a suit that a court has stays there", said[0] == 409, said)
    check.finish()


if __name__ == "__main__":
    main()
