#!/usr/bin/env python3
"""Clerk, judge and defendant read the check of a loan's records in Chromium, and the judge adopts a
later repayment. All people are invented."""
import os
from types import SimpleNamespace

from support.bank.staff_ui import run_browser_test
from support.clock import SCRIPT_CLOCK
from support.consortium import Checks
from support.court.court_commands import PASSWORD
from support.court.dishonest_bank import BORROWER, DishonestBank, complaint_elements, example_loan
from support.waiting import until

check = Checks()


def main():
    with DishonestBank() as world:
        log = world.start_evidence_log()
        loans = {name: example_loan(log, f"HT-{name}")
                 for name in ("clean", "omitting", "later", "reversing")}
        world.start_court()
        # The third loan gets no tallies, as if it had defaulted before the bank's upgrade.
        world.simulate_default_period([loans["clean"], loans["omitting"], loans["reversing"]],
                                      [loans["omitting"]])
        for fields in ({"transaction_no": "T1"}, {"reverses": "T1"}):
            loans["reversing"].add_repayment("40000.00", channel="柜面", **fields,
                                             occurred_at="2026-08-10T08:00:00+08:00")
        for reference, loan in loans.items():
            world.file_suit(reference, loan, elements=complaint_elements(loan))
            loan.add_tally()
            answer = world.deliver_loan_records(reference, loan.entries)
            assert answer[0] == 200, answer
        number = world.case_number("later")
        world.add_docket_entry("clerk", "later", "served", party=2)
        world.add_docket_entry("clerk", "later", "hearing", on="2026-11-20", time="09:00",
                               room="第一法庭")
        world.advance_to_day("10-09")
        until(lambda: world.plaintiff.get("/v1/filings")[0] == 200)
        loans["later"].add_repayment("10781.59", "3697.50", "5437.50", compound="83.41")
        loans["later"].add_tally()
        answer = world.deliver_loan_records("later", loans["later"].entries)
        assert answer[0] == 200, answer
        environment = {
            "COURT": f"http://127.0.0.1:{world.desk_port}", "PASSWORD": PASSWORD.strip(),
            "PARTY": f"{world.page.url}#t={world.page.get_sign_in_ticket(number, BORROWER)}"}
        os.environ.update(SCRIPT_CLOCK)  # Node does not start under libfaketime.
        check("the pages",
              run_browser_test(SimpleNamespace(environment=environment), "records", []))
    check.finish()


if __name__ == "__main__":
    main()
