#!/usr/bin/env python3
"""The home page with fifty freezes that have no end day, and the report's setting, in a browser.
All people are invented."""
from datetime import date, timedelta
from itertools import product
from types import SimpleNamespace

from support.bank.case_commands import PASSWORDS
from support.bank.ledger_bank import ENFORCED, PENDING, LedgerBank, case
from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium
from support.year.simulation import set_simulated_date

check = Checks()
TODAY = date(2026, 11, 16)
NAMES = ["".join(parts)
         for parts in product("孔严曹许沈邵田杨温路", ("桂国", "英春", "立芳", "文海", "晓梅"))]
NEAR = [("工资账户", TODAY.replace(year=2025) + timedelta(left))
        for left in (21, 4, 9, 15, 28, 30)]
FAR = [(("槐安路房产", "货运车辆", "工资账户")[n % 3], TODAY - timedelta(84 + n))
       for n in range(44)]


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = LedgerBank(chain)
        bank.import_cases(
            case(99, PENDING, 借款人="纪南星", 裁判日="2026-11-10", 余额基准日="2026-11-13"),
            *(case(n, ENFORCED, 借款人=name, 查封财产=asset, 查封日=str(on))
              for n, (name, (asset, on)) in enumerate(zip(NAMES, NEAR + FAR, strict=True), 1)))
        world = SimpleNamespace(environment={
            "BANK": f"http://127.0.0.1:{bank.port}", "PASSWORD": PASSWORDS["yu"],
            "REVIEWER_PASSWORD": PASSWORDS["feng"]})
        check("only the freezes that end soon are red",
              run_browser_test(world, "fifty_freezes", []))
    check.finish()


if __name__ == "__main__":
    main()
