#!/usr/bin/env python3
"""The things of two cases in a browser: a house from its valuation to its proceeds, and a case with
two loans, two accounts of one name, a waiting freeze and a buyer who defaults. All people are
invented."""
import tempfile
from datetime import date
from pathlib import Path
from types import SimpleNamespace

from support.bank.case_commands import PASSWORDS
from support.bank.ledger_bank import ENFORCED, LedgerBank, case
from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium
from support.documents import court_notices as notices
from support.waiting import settle
from support.year.simulation import set_simulated_date

check = Checks()
TODAY = date(2027, 1, 11)
HOUSE = {"借款人": "温秋实", "余额基准日": "2026-03-31", "本金": "400000", "利息": "0",
         "加倍利息": "0", "此后的加倍利息": "照计", "查封财产": "望江路8号房产",
         "查封日": "2024-01-25", "查封到期日": "2027-01-24"}
SHARED = {"保证人": "邵峰", "保证方式": "连带", "余额基准日": "2026-03-31"}


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain, tempfile.TemporaryDirectory() as folder:
        bank = LedgerBank(chain)
        shared = case(2, ENFORCED | SHARED)
        Path(folder, "保全.pdf").write_bytes(notices.freeze_ruling(shared["案号"], ["石青禾"]))
        suits = bank.import_cases(case(1, ENFORCED | HOUSE), shared,
                                  shared | {"合同编号": "AJ-2B", "本金": "50000"})
        world = SimpleNamespace(environment={
            "BANK": f"http://127.0.0.1:{bank.port}", "PASSWORD": PASSWORDS["yu"], "FOLDER": folder,
            "SUITS": " ".join(suits), "NUMBER": shared["案号"]})
        check("the pages follow each thing", run_browser_test(world, "case_things", []))
        settle()
        rows = bank.officer.must_send("property?rows=all")["rows"]
        names = sorted(row["thing"]["name"] for row in rows)
        check("the export has each thing once",
              names == ["临街商铺", "定期存款", "工资账户", "工资账户", "望江路8号房产"], names)
    check.finish()


if __name__ == "__main__":
    main()
