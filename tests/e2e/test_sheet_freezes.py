#!/usr/bin/env python3
"""Which freeze a sheet's cell is about, and what papers say of the result. All people are
invented."""
from datetime import date
from urllib.parse import quote

from support.bank.ledger_bank import ENFORCED, JUDGED, LedgerBank, case
from support.bank.staff_forms import progress_entry
from support.consortium import Checks, Consortium
from support.suits import motions
from support.suits.settlements import pdf_text
from support.year.simulation import set_simulated_date

from old_loans import scan

check = Checks()
TODAY = date(2027, 1, 11)
ACCOUNTS = {"查封财产": "工资账户；工资账户", "查封日": "2026-02-01；2026-12-05",
            "查封到期日": "2027-01-31；2027-12-04"}
UNPAID = JUDGED | {"履行期限届满日": "2024-12-27", "保证人": "邵峰", "保证方式": "连带"}


def ends(bank, *suits):
    return sorted(row.get("latest", "轮候") for suit in suits
                  for row in bank.officer.must_send(f"suits/{suit}/days")["rows"]
                  if row["code"] == "renew")


def things(bank, suit):
    return [row["thing"] for row in bank.officer.must_send(f"suits/{suit}/timeline")["property"]]


def verdicts(bank, *rows):
    return [item["verdict"] for item in bank.upload(list(rows)).preview()["items"]]


def paper(bank, suit, kind, **answers):
    motion = motions.draft(bank.officer, suit, kind, **answers)
    pdf = bank.officer.must_send(f"{motions.motion_api_path(motion)}/papers/1")
    return "".join(pdf_text(pdf).split())


def check_namesakes(bank, row, suit):
    check("two cells of one name are two things with two reminders",
          (len(things(bank, suit)), ends(bank, suit)) == (2, ["2027-01-31", "2027-12-04"]))
    turned = row | {"查封日": "2026-12-05；2026-02-01", "查封到期日": "2027-12-04；2027-01-31"}
    check("their order does not matter", verdicts(bank, turned) == ["equal"])
    bank.import_cases(turned | {"查封日": "2026-12-05；2027-01-08",
                                "查封到期日": "2027-12-04；2028-01-07"})
    check("the one cell that remains renews the one freeze that remains",
          (len(things(bank, suit)), ends(bank, suit)) == (2, ["2027-12-04", "2028-01-07"]))
    check("and the old sheet changes nothing", verdicts(bank, row) == ["equal"])
    bank.import_cases(row | {"查封财产": "工资账户", "查封日": "2027-01-04",
                             "查封到期日": "2028-01-03"})
    check("a cell that may mean either moves no reminder",
          ends(bank, suit) == ["2027-12-04", "2028-01-03", "2028-01-07"], ends(bank, suit))


def check_entry_of_staff(bank, row, suit):
    record = bank.officer.must_send(f"suits/{suit}/days", progress_entry({
        "event": "preserved", "on": "2026-02-01", "suit": suit, "thing": "工资账户",
        "kind": "存款", "until": "2027-01-31"}), proof=scan("裁定书"))["record"]
    later = row | {"查封财产": "工资账户", "查封日": "2026-12-05", "查封到期日": "2027-12-04"}
    bank.import_cases(later)
    check("a sheet does not renew what staff have entered",
          ends(bank, suit) == ["2027-01-31", "2027-12-04"], ends(bank, suit))
    bank.officer.must_send(f"suits/{suit}/days",
                           {"act": "take_back", "record": record, "reason": "登记有误"})
    check("nor does it bring back what they have revoked",
          verdicts(bank, row | ACCOUNTS) == ["conflict"])


def check_two_loans(bank, rows, suits):
    found = [(one["name"], one.get("owners")) for one in things(bank, suits[1])]
    owned = [("工资账户", "石青禾"), ("工资账户", "邵峰"), ("望江路8号房产", "石青禾")]
    check("rows that differ only in the loan make one list, with the owners",
          (sorted(found), ends(bank, *suits)) == (owned, ["2027-12-04", "2027-12-04", "轮候"]),
          (found, ends(bank, *suits)))
    text = paper(bank, suits[1], "enforcement").partition("财产线索：")[2].partition("收款账户")[0]
    check("the application names each once, and the waiting freeze as such",
          text.count("工资账户（已冻结，期限至2027年12月4日）") == 2
          and text.count("望江路8号房产（已轮候查封）") == 1, text)
    offer = next(one for one in bank.officer.must_send(f"suits/{suits[0]}/motions")["offers"]
                 if one["kind"] == "preservation")
    keys = [field["key"] for field in offer["act"]["fields"] if field["key"].startswith("renew")]
    text = paper(bank, suits[0], "preservation", amount="1000", **dict.fromkeys(keys, "续行"))
    check("a renewal tells the accounts apart, and gives a waiting freeze no end",
          "邵峰：工资账户，保全期限至" in text and "望江路8号房产（轮候）" in text
          and text.count("保全期限至") == 2, text)
    bank.import_cases(*(row | {"查封到期日": "2027-12-04；2027-12-03；2026-02-28"} for row in rows))
    check("a correction in both rows leaves one end",
          ends(bank, *suits) == ["2027-12-03", "2027-12-04", "轮候"], ends(bank, *suits))
    cells = bank.officer.must_send(f"memos?cases={quote(','.join(suits))}")["cases"]
    exported = [{name: text for name, text in cells[suit].items() if name in rows[0]}
                for suit in suits]
    check("the export has the freezes once, and can be imported again",
          "是" in exported[0]["轮候"] and "邵峰" in exported[0]["所有人"]
          and "查封财产" not in exported[1]
          and verdicts(bank, rows[0] | exported[0]) == ["equal"], exported)


def main():
    set_simulated_date(TODAY)
    shared = case(3, UNPAID, 查封财产="工资账户；工资账户；望江路8号房产",
                  所有人="石青禾；邵峰；石青禾", 轮候="否；否；是",
                  查封日="2026-12-05；2026-12-05；2023-03-01",
                  查封到期日="2027-12-04；2027-12-04；2026-02-28")
    rows = [case(1, ENFORCED | ACCOUNTS), case(2, ENFORCED), shared, shared | {"合同编号": "AJ-3B"},
            case(4, ENFORCED, 查封财产="望江路9号房产（轮候查封）", 查封日="2023-03-01"),
            case(5, ENFORCED, 查封财产="货车；轿车；叉车", 所有人="石青禾；邵峰")]
    with Consortium() as chain:
        bank = LedgerBank(chain)
        suits = bank.import_cases(*rows)
        check_namesakes(bank, rows[0], suits[0])
        check_entry_of_staff(bank, rows[1], suits[1])
        check_two_loans(bank, rows[2:4], suits[2:4])
        check("a name may tell that its freeze waits", ends(bank, suits[4]) == ["轮候"])
        check("owners that match no thing are given to none",
              [one.get("owners") for one in things(bank, suits[5])] == [None] * 3)
    check.finish()


if __name__ == "__main__":
    main()
