#!/usr/bin/python3
"""The first hour of a bank alone, in a browser: from an empty folder to an enforcement application,
with no edited file and no restart. GUZHENG names the program, such as /usr/bin/guzheng.

Not yet in a suite: the loan is still pushed, where the hour uploads a workbook and scans."""
import json
import os
import sys
import tempfile
from pathlib import Path
from types import SimpleNamespace

from desk_sentences import plain_loan
from support.alone import FIRST_SETTINGS, PASSWORD, Alone
from support.bank.staff_ui import run_browser_test
from support.clock import WITH_FAKETIME
from support.consortium import free_ports
from support.court.judgment_files import make_court_pdf

JUDGMENT = [
    "云汀市青棠区人民法院", "民事判决书", "（2027）鲁9902民初7号", "判决如下：",
    "一、限被告{borrower}于本判决生效后三日内归还原告本金100000元及利息2200元；",
    "二、驳回原告的其他诉讼请求。", "案件受理费1172元，由被告{borrower}负担。",
    "如不服本判决，可以上诉。"]


def write_papers(place):
    loan = plain_loan()
    contract = next(item["fields"] for item in loan.items if item["kind"] == "loan.contract")
    for name in "lender", "template_id", "template_version", "sub_branch":
        del contract[name]
    (place / "loan.ndjson").write_text("".join(json.dumps(item) + "\n" for item in loan.items))
    borrower = next(item["fields"]["name"] for item in loan.items if item["kind"] == "loan.party")
    (place / "judgment.pdf").write_bytes(
        make_court_pdf([line.format(borrower=borrower) for line in JUDGMENT]))
    (place / "notice.pdf").write_bytes(make_court_pdf(["生效证明"]))
    return borrower


def open_push_port(bank):
    """Goes once the loan is imported on the page."""
    port = free_ports(1)
    bank.start()
    bank.stop()
    with bank.config.open("a") as config:
        config.write(f"api_port: {port}\n")
    return f"http://127.0.0.1:{port}"


def main():
    with tempfile.TemporaryDirectory() as name, Alone(name) as bank:
        place = Path(name)
        push = open_push_port(bank)
        # The script lets the court's weeks pass by writing to this file.
        (place / "clock").write_text("+0")
        bank.start({**os.environ, "LD_PRELOAD": WITH_FAKETIME, "FAKETIME_CACHE_DURATION": "1",
                    "FAKETIME_TIMESTAMP_FILE": str(place / "clock"),
                    "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0"})
        world = SimpleNamespace(environment={
            "BANK": f"http://127.0.0.1:{bank.port}", "FOLDER": name, "PUSH": push,
            "ONE_TIME": json.dumps(bank.one_time), "PASSWORD": PASSWORD,
            "SETTINGS": json.dumps(FIRST_SETTINGS), "BORROWER": write_papers(place)})
        is_good = run_browser_test(world, "first_hour", sys.argv[1:])
        if not is_good:
            print(bank.log.read_text()[-3000:])
    sys.exit(0 if is_good else 1)


if __name__ == "__main__":
    main()
