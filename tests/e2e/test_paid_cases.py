#!/usr/bin/env python3
"""Cases that an earlier release had as paid stay paid after an upgrade, with the figures that it
reported, until they get a new payment or reversal. Their debts follow the loan prime rate, and a
correction of that rate stands for any change in the calculation. All people are invented.

`test_paid_cases.py FILE`, with that release as GUZHENG, writes the stored bank anew."""
import json
import sys
import tarfile
import tempfile
from decimal import Decimal

from support.alone import OFFICER, PASSWORD, REVIEWER, Alone, save_first_settings
from support.bank.sheet_import import SheetImport, ask
from support.consortium import ROOT, Checks, run
from support.documents.minimal_files import pdf
from support.suits.motions import BankStaffClient
from support.waiting import until

from check_digits import id_number
from old_cases import as_csv

check = Checks()
STORED, STORED_PORT = ROOT / "tests/released/1e58f789/bank.tar.xz", 31020
TODAY = "2027-01-05"
# The number of each loan's case. The last two loans share theirs, and its money.
CASES = {"KEPT": 1, "PAYS": 2, "REVERSED": 3, "OPEN": 4, "FIRST": 5, "SECOND": 5}
RECEIPTS = "reports/recoveries/events?from=2026-01-01&rows=all&figure=cash"


def case_row(no):
    return {"合同编号": no, "案号": f"（2026）鲁9902民初{CASES[no]}号", "借款人": "岑望舒",
            "借款人证件号码": id_number("379999", "19700517", 1), "借款人住所": "青棠区槐安路1号",
            "法院": "云汀市青棠区人民法院", "起诉日": "2026-01-05", "立案日": "2026-01-09",
            "裁判日": "2026-03-02", "生效日": "2026-03-23", "履行期限届满日": "2026-04-02",
            "申请执行日": "2026-04-20", "余额基准日": "2026-07-31", "本金": "100000",
            "利息": "3000", "年利率": "3", "此后的加倍利息": "照计"}


def find_suits(staff):
    rows = until(lambda: ask(staff, "suits")["suits"], lambda rows: len(rows) == len(CASES))
    return {row["contract_no"]: row["reference"] for row in rows}


def receive(officer, suit, day, amount):
    return ask(officer, f"suits/{suit}/judged",
               {"act": "receipt", "on": day, "amount": str(amount), "payer": "法院划转"})["record"]


def owed(staff, suit):
    return Decimal(ask(staff, f"suits/{suit}")["owed"]["total"])


def reported_receipts(staff, suits):
    rows = ask(staff, RECEIPTS)["rows"]
    return {no: sorted(([row["on"], row["figures"]] for row in rows if suit in str(row)),
                       key=lambda row: row[0]) for no, suit in suits.items()}


def write_stored_bank(path):
    with tempfile.TemporaryDirectory() as place, Alone(place) as bank:
        bank.port = STORED_PORT
        bank.start()
        officer, reviewer = bank.sign_in(OFFICER), bank.sign_in(REVIEWER)
        save_first_settings(reviewer)
        rows = [case_row(no) for no in CASES]
        sheet = as_csv([list(rows[0]), *(row.values() for row in rows)])
        SheetImport(officer, {"台账.csv": sheet}).carry_out(reviewer)
        suits = find_suits(officer)
        for suit in suits.values():
            record = ask(officer, f"suits/{suit}/judged", {
                "act": "balance", "on": "2026-08-31", "principal": "100000", "interest": "3000",
                "penalty": "0", "costs": "0", "fee": "0", "runs": "按另定的利率", "delay": "照计",
                "rate_text": "LPR加50个基点", "compound_rate": "不计", "reason": "见判决"},
                {"proof/1": ("判决.pdf", pdf(suit))})["record"]
            ask(reviewer, f"suits/{suit}/judged", {"act": "approve_balance", "record": record})
        payoffs = {}
        for no in "KEPT", "PAYS", "REVERSED", "OPEN", "FIRST":
            receive(officer, suits[no], "2026-11-10", 40000)
            rest = sum(owed(officer, suits[one]) for one in CASES if CASES[one] == CASES[no])
            payoffs[no] = receive(officer, suits[no], TODAY, rest - (100 if no == "OPEN" else 0))
        until(lambda: all(one[-1:] and one[-1][0] == TODAY
                          for one in reported_receipts(reviewer, suits).values()))
        (bank.folder / "before.json").write_text(json.dumps(
            {"payoffs": payoffs, "receipts": reported_receipts(reviewer, suits)}))
        bank.stop()
        with tarfile.open(path, "w:xz") as stored:
            stored.add(bank.folder, "bank",
                       filter=lambda one: None if "backups/" in one.name else one)


def unpack(bank):
    with tarfile.open(STORED) as stored:
        stored.extractall(bank.folder.parent)
    for path in (bank.config, bank.folder / "setup.json"):
        text = path.read_text().replace(str(STORED_PORT), str(bank.port))
        path.write_text(text.replace(f"port: {STORED_PORT - 1}", f"port: {bank.port - 1}"))
    return json.loads((bank.folder / "before.json").read_text())


def raise_prime_rate(bank):
    path = bank.folder.with_name("reference.txt")
    path.write_text("更正 LPR 2026-09-20 9.0 9.5\n")
    done = run("reference", "load", path, "--config", bank.config, "--by", REVIEWER,
               "--reason", "对照公告")
    assert done.returncode == 0, done


def check_cases(officer, reviewer, before):
    suits = find_suits(officer)

    def changed():
        if any(job["done"] < job["of"] for job in ask(officer, "today").get("jobs", [])):
            return None
        now = reported_receipts(reviewer, suits)
        return {no for no in CASES if now[no] != before["receipts"][no]}

    def unpaid():
        return {no for no, suit in suits.items() if owed(officer, suit) > 0}

    check("an open debt follows the new calculation",
          until(lambda: owed(officer, suits["OPEN"]) > 500))
    check("the paid cases stay paid", unpaid() == {"OPEN"}, unpaid())
    check("and keep their figures in the report", until(changed) == {"OPEN"}, changed())
    receive(officer, suits["PAYS"], TODAY, 1)
    for no in "REVERSED", "FIRST":
        ask(officer, f"suits/{suits[no]}/judged",
            {"act": "take_back", "record": before["payoffs"][no], "reason": "退票"})
    others = {*CASES} - {"KEPT"}
    check("a new payment or a reversal, also on the case's other loan, ends that",
          unpaid() == others, unpaid())
    check("and the report follows", until(lambda: changed() == others), changed())
    now = reported_receipts(reviewer, suits)
    check("also for an earlier month", now["PAYS"][0] == now["REVERSED"][0] == now["OPEN"][0], now)


def main():
    if sys.argv[1:]:
        write_stored_bank(sys.argv[1])
        return
    with tempfile.TemporaryDirectory() as place, Alone(place) as bank:
        before = unpack(bank)
        bank.start()
        raise_prime_rate(bank)
        check_cases(*(BankStaffClient(bank.port, user, PASSWORD) for user in (OFFICER, REVIEWER)),
                    before)
    check.finish()


if __name__ == "__main__":
    main()
