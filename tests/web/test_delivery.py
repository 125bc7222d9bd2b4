#!/usr/bin/env python3
"""An officer drops a court's deliveries on the table of 登记进展, and pays the fees. All people are
invented."""
from datetime import date
from types import SimpleNamespace

from support.bank.case_commands import PASSWORDS
from support.bank.ledger_bank import PENDING, LedgerBank, case
from support.bank.staff_ui import run_browser_test
from support.consortium import Checks, Consortium
from support.documents import court_notices as notices
from support.year.simulation import set_simulated_date

check = Checks()
FILED = PENDING | {"起诉日": "2026-12-01", "立案日": "", "案号": "", "起诉金额": "100000"}
DEFENDANTS = ["唐雨", "邵峰", "李娜", "李娜", "吴桐"]


def number(n):
    return f"（2026）鲁9902民初{800 + n}号"


def write_delivery(folder):
    """The fifth case's notice is a scan, and the sixth delivery belongs to no ticked case."""
    folder.mkdir()
    for n, name in [*enumerate(DEFENDANTS[:4], 1), (6, "唐雨晴")]:
        papers = notices.first_delivery(number(n), [name])
        (folder / f"文书{n}.zip").write_bytes(notices.gbk_zip(papers))
    (folder / "文书1副本.zip").write_bytes((folder / "文书1.zip").read_bytes())
    (folder / "损坏.zip").write_bytes((folder / "文书1.zip").read_bytes()[:900])
    (folder / "合并.pdf").write_bytes(notices.merged(
        notices.acceptance_notice(number(6), ["唐雨晴"]),
        notices.acceptance_notice(number(7), ["吴桐"])))
    (folder / "扫描件.pdf").write_bytes(notices.scan())


def main():
    set_simulated_date(date(2026, 12, 30))
    with Consortium() as chain:
        bank = LedgerBank(chain)
        suits = bank.import_cases(
            *(case(n, FILED, 借款人=name) for n, name in enumerate(DEFENDANTS, 1)))
        write_delivery(chain.folder / "delivery")
        world = SimpleNamespace(environment={
            "BANK": f"http://127.0.0.1:{bank.port}", "FOLDER": str(chain.folder),
            "PASSWORD": PASSWORDS["yu"]})
        if check("the papers find their rows", run_browser_test(world, "delivery", [])):
            for n, suit in enumerate(suits, 1):
                entries = bank.officer.must_send(f"suits/{suit}/days")["entered"]
                check(f"case {n} has its own number, with its paper",
                      any(number(n) in one["says"] and "scan" in one for one in entries), entries)
    check.finish()


if __name__ == "__main__":
    main()
