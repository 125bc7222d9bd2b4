#!/usr/bin/env python3
"""The officer adopts a judgment for the whole claim on the page 批量采用判项. The suit is that of
support/suits/mortgage_suit.py."""
from datetime import timedelta
from types import SimpleNamespace

from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium
from support.loans.scripted_loan import PASSWORD
from support.suits.mortgage_suit import FILED, HEARD, MortgageSuit
from support.waiting import until
from support.year.simulation import set_simulated_date

check = Checks()


def main():
    set_simulated_date(FILED - timedelta(1))
    with Consortium() as chain:
        life = MortgageSuit(chain)
        life.serve_complaint()
        life.enter_judgment(life.hear()).submit(only_typed=True)
        life.serve_judgment()
        until(lambda: life.officer.ask(f"suits/{life.suit}/judged").get("full_win"))
        until(lambda: "part_due" in life.tasks())
        environment = {"BANK": f"http://127.0.0.1:{life.world.port}", "PASSWORD": PASSWORD,
                       "TODAY": str(HEARD)}
        assert run_browser_test(SimpleNamespace(environment=environment), "full_wins", [])
        life.officer.sign_in()
        stage = life.officer.ask(f"suits/{life.suit}/judged")["stages"][-1]
        check("the entry has the court's values, and keeps the judge's mark",
              (stage["state"], stage["check_label"]) == ("全部支持", "与文书主文一致"), stage)
    check.finish()


if __name__ == "__main__":
    main()
