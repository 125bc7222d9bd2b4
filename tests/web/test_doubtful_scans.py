#!/usr/bin/env python3
"""An officer drops loans' folders on the import page, and assigns the scans whose names do not tell
what they are."""
import tempfile
from datetime import date
from pathlib import Path
from types import SimpleNamespace

from support.alone import PASSWORD, Alone
from support.bank.scanning_bank import ScanningBank
from support.bank.staff_ui import run_browser_test
from support.consortium import Checks

from old_loans import old_loans, scan

check = Checks()
FILES = ("XD-101/借款合同.pdf", "XD-101/账卡.pdf", "XD-101/律师意见.pdf", "XD-102/借款合同.pdf",
         "XD-102/账卡.pdf", "XD-102/老板证照.pdf", "XD-102/股东会决议.pdf",
         "待起诉/XD-102/借据.pdf")


def main():
    with tempfile.TemporaryDirectory() as folder, Alone(folder) as alone:
        for name in FILES:
            (Path(folder) / name).parent.mkdir(parents=True, exist_ok=True)
            (Path(folder) / name).write_bytes(scan(Path(name).stem, name))
        alone.start()
        bank = ScanningBank(alone)
        bank.carry_out(bank.upload(old_loans(date.today())["不良清单"][:2], {}))
        world = SimpleNamespace(environment={"BANK": f"http://127.0.0.1:{alone.port}",
                                             "FOLDER": folder, "PASSWORD": PASSWORD})
        check("the scans are assigned and reviewed", run_browser_test(world, "doubtful_scans", []))
    check.finish()


if __name__ == "__main__":
    main()
