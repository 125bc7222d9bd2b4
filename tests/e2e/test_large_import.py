#!/usr/bin/env python3
"""One file may hold a whole bank. All people are invented."""
import tempfile
from pathlib import Path

from support.alone import OFFICER, REVIEWER, Alone, save_first_settings
from support.bank.sheet_import import SheetImport
from support.consortium import Checks
from support.documents.upload_samples import OPENS, all_upload_samples

from old_cases import as_csv
from old_loans import as_zip

check = Checks()
CASES_MAX = 100_000


def ledger_of(cases, remark=""):
    return {"台账.csv": as_csv([
        ["合同编号", "借款人", "法院", "案号", "备注"],
        *([f"AJ-{n}", "石青禾", "云汀市青棠区人民法院", f"（2025）鲁9902民初{n + 1}号", remark]
          for n in range(cases))])}


def check_limits(officer):
    full = ledger_of(CASES_MAX, "已电话催收" * 15)
    draft = SheetImport(officer, full).draft
    check("a ledger of 100,000 cases and over 20 MB is read",
          draft["state"] == "ready" and len(full["台账.csv"]) > 20 << 20, draft.get("says"))
    draft = SheetImport(officer, ledger_of(CASES_MAX + 1)).draft
    check("one case more is refused with the limit",
          draft["state"] == "failed" and "超过 100,000 行" in draft["says"], draft.get("says"))
    draft = SheetImport(officer, {"台账.csv": b"a" * (65 << 20)}).draft
    check("so are too many bytes", "超过 64 MB" in draft.get("says", ""), draft.get("says"))


def check_mixed_scans(officer, folder):
    """Several threads check the scans. No loan is known, so the preview lists every one."""
    samples = all_upload_samples(folder)
    faults = {fault for _, fault, _ in samples}
    files = {f"{copy}/{name}": content for copy in "甲乙丙" for name, _, content in samples}
    expected = {f"{copy}/{name}": fault for copy in "甲乙丙" for name, fault, _ in samples}
    draft = SheetImport(officer, {}, {"影像.zip": as_zip(files)}).draft
    said = {scan["name"]: scan["cause"] if scan["cause"] in faults else OPENS
            for scan in draft["preview"]["unused_scans"]}
    check("each damaged scan of a ZIP is named with its own fault, and no sound one",
          said == expected, set(said.items()) ^ set(expected.items()))


def main():
    with tempfile.TemporaryDirectory() as place, Alone(place) as bank:
        bank.start()
        officer, reviewer = bank.sign_in(OFFICER), bank.sign_in(REVIEWER)
        save_first_settings(reviewer)
        check_limits(officer)
        check_mixed_scans(officer, Path(place))
    check.finish()


if __name__ == "__main__":
    main()
