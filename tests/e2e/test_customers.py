#!/usr/bin/env python3
"""The customers of a pushed loan, an imported loan and an imported case each complain, are warned
of a leak, and go through the exit. All people are invented."""
import json
import sqlite3
from contextlib import closing
from datetime import date, timedelta
from types import SimpleNamespace
from urllib.parse import quote, unquote

from support.bank.sheet_import import SheetImport
from support.bank.staff_forms import progress_entry
from support.consortium import Checks, Consortium, run
from support.destruction import Office, said
from support.documents.self_checking_html import open_embedded_archive
from support.loans.scripted_loan import ScriptedLoan, StaffClient
from support.suits.defendant_phone_checks import DefendantPhone
from support.suits.imported_suits import ImportedSuits
from support.suits.lived_suit import InstalmentLoan, Life
from support.waiting import settle, until
from support.year.simulation import append_lines, set_simulated_date

from check_digits import id_number
from old_cases import as_csv, old_case, table
from old_loans import NUMBERS, old_loans

check = Checks()
TODAY = date(2026, 6, 1)
TOLD, LAST = TODAY + timedelta(46), TODAY + timedelta(77)
ADDED = {name: id_number("379999", "19810304", 701 + n)
         for n, name in enumerate(("苗听雨", "苗听澜", "苗听松"))}
STRANGER = ScriptedLoan(2, date(2026, 5, 6), 12)
UNDECIDED = dict.fromkeys(("裁判日", "生效日", "履行期限届满日"), "")
ENFORCED, PENDING, PAID, NAMELESS, SHARED = ROWS = [
    old_case(n, TODAY, "officer") | {"借款人": name, "内部意见": ""} | cells
    for n, name, cells in (
        (1, "路望川", {"内部意见": "拟查封其车辆"}), (0, "石青禾", UNDECIDED),
        (4, "池映雪", {"本金": "0", "利息": "0", "执行结果": "执行完毕", "执行结束日": "2026.1.5",
                    "查封财产": "", "财产种类": "", "查封到期日": ""}),
        (3, "纪南星", {"借款人证件号码": ""}), (7, "柏景行", {"合同编号": STRANGER.loan.number}))]


def number_of(row):
    return row["借款人证件号码"]


def add_phone(life, number):
    phone = DefendantPhone(SimpleNamespace(config=life.world.bank), life.world.port, number)
    life.people.append(phone)
    return phone


def add_staff(life, role):
    one = StaffClient(life.world.port, life.world.bank, role, role)
    one.sign_in()
    life.people.append(one)
    return one


def loan_id(life, row):
    return life.officer.ask("loans/find", {"text": row["合同编号"]})["loans"][0]["id"]


def case_sheet(rows):
    return {"台账.csv": as_csv(table(rows))}


def import_all(life):
    ImportedSuits.import_sheets(life, old_loans(TODAY), with_scans=False)
    cases = SheetImport(life.officer, case_sheet(ROWS))
    done = cases.carry_out(life.reviewer)
    assert done["imported"] == len(ROWS), cases.draft["preview"]
    life.submit()
    return {row["合同编号"]: quote(f"台账{done['id']}-{line:04d}")
            for line, row in enumerate(ROWS, 4)}


def forget_ledger_customers(life):
    """Leaves the index as the releases did that knew only party records."""
    life.chain.stop_all()
    with closing(sqlite3.connect(life.chain.chain / "bank/bank.sqlite")) as db, db:
        db.execute("DELETE FROM person_loan WHERE matter_id NOT IN"
                   " (SELECT matter_id FROM record WHERE kind = 'loan.party')")
        db.execute("UPDATE person_feed SET after_record = (SELECT max(id) FROM record),"
                   " after_ledger = 0")
    life.go_to(TODAY)


def everything_on(phone):
    loans = [one["id"] for one in phone.ask("consents")["loans"]]
    pages = ("", "/records", "/kept", "/consents", "/data", "/data/json")
    return json.dumps([phone.ask("home"), *(phone.ask(f"settlements/{one}") for one in loans),
                       *(phone.ask(f"loans/{one}{page}") for one in loans for page in pages)],
                      ensure_ascii=False)


def check_phones(life, enforced, suits):
    home = until(lambda: enforced.ask("home"), lambda page: page.get("ledger_loans"))
    check("an imported case's borrower reads his loan, whom to ask, and his case",
          [(one["contract_no"], one["branch"]) for one in home.get("ledger_loans", [])]
          == [(ENFORCED["合同编号"], "青棠支行")]
          and "民初102号" in home["imported_cases"][0]["case_number"], home)
    seen = everything_on(enforced)
    check("and what is kept of him, but no sum, freeze, further column or other party",
          "合同编号和当事人信息" in seen and not any(
              word in seen for word in ("115000", "115,000", "槐安路房产", "车辆", "连知远")), seen)
    pending = add_phone(life, number_of(PENDING))
    until(lambda: pending.ask("home").get("ledger_loans"))

    def serve(name):
        suit = suits[PENDING["合同编号"]]
        life.officer.ask(f"suits/{suit}/days", progress_entry({
            "event": "served", "on": "2026-05-20", "party": name,
            "suit": unquote(suit), "reason": "案卷"}), "proof/1")
        life.submit()

    serve("连知远")
    seen = everything_on(pending)
    check("service on a guarantor tells the borrower nothing of the suit",
          not any(word in seen for word in ("民初", "人民法院", "案件", "台账", "债权")), seen)
    serve("石青禾")
    check("once served, he reads its number", "民初101号" in str(pending.ask("home")))


def check_freeze_numbers(life):
    """The ledger has the number and the days of a freeze in the columns of enforcement."""
    hidden = [old_case(n, TODAY, "officer") | UNDECIDED | cells for n, cells in (
        (21, {"执行案号": "(2024)鲁9902执保21号", "执行立案日": "2024.10.1"}),
        (30, {"案号": "(2024)鲁9902民初131号、(2024)鲁9902执保31号", "申请执行日": "2024.10.1"}))]
    shown = [old_case(n, TODAY, "officer") | UNDECIDED | cells for n, cells in (
        (24, {"执行案号": "(2024)鲁9902执24号"}), (27, {"结案方式": "判决"}),
        (33, {"生效日": "2024.10.1"}), (36, {"裁判日": "2026.5.26", "余额基准日": "2026.5.31"}))]
    cases = SheetImport(life.officer, case_sheet(hidden + shown))
    assert cases.carry_out(life.reviewer)["imported"] == len(hidden + shown), cases.draft
    life.submit()
    for row in hidden + shown:
        phone = add_phone(life, number_of(row))
        until(lambda p=phone: p.ask("home").get("ledger_loans"))
        seen = everything_on(phone)
        check(f"{row['合同编号']} is named only if it is decided or enforced, and not for a freeze",
              any(word in seen for word in ("民初", "执保", "人民法院")) == (row in shown), seen)


def check_added_parties(life):
    """A sheet of defendants comes after the ledger. Its mortgagor is no defendant."""
    lines = [["合同编号", "被告", "身份", "身份证号", "联系电话"]] + [
        [ENFORCED["合同编号"], name, role, ADDED[name], "15430000001"]
        for name, role in zip(ADDED, ("保证人", "共同借款人", "抵押人"), strict=True)]
    SheetImport(life.officer, {"被告.csv": as_csv(lines)}).carry_out(life.reviewer)
    life.submit()
    *sued, owner = (add_phone(life, number) for number in ADDED.values())
    for phone in sued:
        until(lambda p=phone: p.ask("home").get("ledger_loans"))
        seen = everything_on(phone)
        check("a party from a further row reads his case, and nothing of the others",
              ENFORCED["合同编号"] in seen and "民初102号" in seen
              and not any(number in seen for number in ADDED.values() if number != phone.number),
              seen)
    check("one who was only kept as a memo reads nothing",
          ENFORCED["合同编号"] not in everything_on(owner))


def check_other_borrower(life):
    """The ledger's borrower is not the one whose records have the same contract number."""
    life.world.submit_nightly_batch([STRANGER], TODAY)
    settle()
    person = STRANGER.loan.party.person or STRANGER.loan.party
    sued, stranger = add_phone(life, number_of(SHARED)), add_phone(life, person.id_number)
    until(lambda: stranger.ask("consents")["loans"])
    seen = everything_on(sued)
    check("the case's borrower sees none of the other's records", "民初108号" in seen
          and not any(word in seen for word in (person.name, person.id_number, "loan.")), seen)
    seen = everything_on(stranger)
    check("and the other nothing of the case", "民初" not in seen and "柏景行" not in seen, seen)


def check_complaints(protection, phones):
    for name, phone in phones.items():
        loan = until(lambda p=phone: p.ask("consents")["loans"])[0]["contract_no"]
        own = phone.ask("grievances", {"act": "receive", "reason": "催收电话太多", "loan": loan})
        typed = protection.ask("grievances", {"act": "receive", "channel": "branch", "loan": loan,
                                              "reason": "利息有误", "person": phone.number})
        facts = {one["name"]: one["says"]
                 for one in protection.ask(f"grievances/{own['number']}")["facts"]}
        check(f"the handler sees {name} and his loan",
              (facts.get("客户"), facts.get("合同编号")) == (name, loan), facts)
        check("and he sees what staff entered", typed["number"] in str(phone.ask("grievances")))
        for one in (own, typed):
            phone.ask(f"grievances/{one['number']}/events", {"act": "withdraw", "reason": "已解决"})


def check_warnings(chief, operator, phones):
    number = chief.ask("incidents", {"act": "open", "reason": "误发", "leaked": "3"})["number"]
    for name, phone in phones.items():
        before = phone.ask("home").get("has_warning")
        chief.ask(f"incidents/{number}/events",
                  {"act": "warn", "reason": "请留意陌生来电", "person": phone.number})
        check(f"{name} is warned", not before and phone.ask("home").get("has_warning"))
    operator.ask(f"incidents/{number}/events", {"act": "recover", "reason": "已撤回邮件"})
    for rule, kind in (("nfra", "brief"), ("nfra", "full"), ("leak", "brief"), ("nfra", "after"),
                       ("pbc", "after")):
        chief.ask(f"incidents/{number}/events", {"act": "report", "rule": rule, "kind": kind})
    chief.ask(f"incidents/{number}/events",
              {"act": "close", "cause": "地址有误", "untold_reason": "三名客户均已逐一告知"})


def check_destruction(life, office):
    """The retention period is checked last, so it is all that protects a paid case."""
    def refusal(row):
        records = life.officer.ask(f"loans/{loan_id(life, row)}/records")["records"]
        office.write(records[0]["id"])
        assert [office.sign(name).returncode for name in ("op.a", "op.b")] == [0, 0]
        return said(office.destroy(later=False))

    for row, cause in ((PAID, "保存期限未满"), (PENDING, "open_case"), (NAMELESS, "open_case")):
        why = refusal(row)
        check(f"destroying {row['合同编号']} is refused: {cause}", cause in why, why)
    life.chain.stop_all()
    why = said(office.destroy(later=False))
    check("also while the bank is stopped", "open_case" in why, why)
    life.go_to(TODAY)


def add_archive_keys(life):
    safe, *keepers = (run("keygen", "--purpose", "backup", "--name", name, "--out",
                          life.chain.folder / f"{name}.pem").stdout.strip()
                      for name in ("backup", "keeper-1", "keeper-2"))
    append_lines(life.world.bank, f"backup_keys: {json.dumps([safe])}",
                 f"keeper_keys: {json.dumps(keepers)}")


def export(life):
    folder = life.chain.folder
    life.submit()
    done = until(lambda: run("exit", "export", "--folder", folder / "export", "--socket",
                             life.chain.socket), lambda answer: answer.returncode == 0)
    assert done.returncode == 0, done
    done = run("exit", "open", folder / "export/evidence.gzexport", "--key",
               folder / "keeper-1.pem", "--folder", folder / "opened")
    assert done.returncode == 0, done
    return folder / "opened"


def check_notice(life, operator, plan, phones):
    operator.ask(f"{plan}/events", {"act": "sign", "step": "frozen", "proof": "虚构"})
    operator.ask(f"{plan}/events", {"act": "notify", "way": "app"})
    for name, phone in phones.items():
        phone.ask(f"{plan}/events", {"act": "receipt"})
        page = until(lambda p=phone: p.call("GET", "exit/package"), lambda a: a[0] != 503)[1]
        cover = open_embedded_archive(page).read("说明.txt").decode()
        check(f"{name} has the notice and a package", phone.ask("home").get("has_exit_notice")
              and phone.ask("consents")["loans"][0]["contract_no"] in cover, cover)
    check("the imported case's package names whom to ask, and no case",
          "请问青棠支行" in cover and "不再使用您的授权" in cover
          and "民初" not in cover and "台账" not in cover, cover)
    opened = export(life)
    unreached = (opened / "unreached.txt").read_text()
    check("the export lists who is not reached, and nobody who is",
          f"未送达  石青禾  {number_of(PENDING)}" in unreached and "须另行通知  纪南星" in unreached
          and not any(phone.number in unreached for phone in phones.values()), unreached)
    facts = {one["name"]: one["says"] for one in operator.ask(plan)["facts"]}
    check("the page counts the same people, and the loan that has no customer",
          f"未送达 {unreached.count('未送达  ')} 人" in facts["客户"]
          and facts["须另行通知"].startswith("1 笔"), facts)
    check("and names the open cases", facts["未了结案件"].startswith("11 件")
          and "000002（执行中）" in facts["未了结案件"]
          and "000005" not in facts["未了结案件"], facts)


def sums_on(phone):
    return [(one["pay"] or {}).get("amount") for one in phone.ask("home")["loans"]]


def check_end(life, suit, suits, phones):
    for name, phone in phones.items():
        loan = phone.ask("consents")["loans"][0]["id"]
        check(f"{name} reads that the service has ended, and no sum",
              phone.ask("home").get("has_service_ended") and not any(sums_on(phone))
              and phone.ask(f"loans/{loan}/consents").get("has_service_ended"), phone.ask("home"))
        path = f"loans/{loan}/consents"
        refusals = [phone.ask(path, {"act": act, "agreement": "personal_credit"})
                    for act in ("show", "give")]
        check("and can give no authorisation",
              all("不再接受新的授权" in one["detail"] for one in refusals), refusals)
    for one in (suit, suits[ENFORCED["合同编号"]]):
        page = life.officer.ask(f"suits/{one}/judged")
        stop = page["debt"].get("stopped", {})
        check("an unpaid sum is stopped on the day of the signature", "total" not in page["debt"]
              and (stop.get("cause"), stop.get("on")) == ("service_ended", str(LAST)), page["debt"])
    check("the form for a repayment says that the court will not learn of it",
          "法院不会从这里得知" in str(life.officer.ask(f"loans/{life.handle}/records")))
    check("a paid sum is not stopped", "stopped" not in life.debt(suits[PAID["合同编号"]]))
    check("the desks and the public read the day",
          {life.officer.ask(path).get("ended_on") for path in ("business", "about")} == {str(LAST)})


def check_exit(life, chief, operator, suit, suits, phones):
    plan = "exit/" + chief.ask("exit", {"act": "plan", "last_day": str(LAST),
                                        "reason": "虚构"})["number"]
    check_notice(life, operator, plan, phones)
    life.go_to(TOLD)
    operator.ask(f"{plan}/events", {"act": "receipt", "way": "published"})
    life.go_to(LAST)
    tasks = life.tasks()
    check("until the end, the phone has the judged sum", all(sums_on(life.phone)))
    signed = until(lambda: operator.send(f"{plan}/events",
                                         {"act": "sign", "step": "shut", "proof": "虚构"}),
                   lambda answer: answer[0] == 200)
    assert signed[0] == 200, signed
    check("the lists follow at once",
          until(lambda: "service_ended" in str(life.officer.ask("suits"))))
    check("without a new task", life.tasks() <= tasks, life.tasks() - tasks)
    late = SheetImport(life.officer, case_sheet([old_case(9, TODAY, "officer")]))
    late.send("try", confirms=True)
    check("no new case enters", "已终止" in late.draft.get("says", ""), late.draft)
    life.loans = []
    life.go_to(LAST + timedelta(3))
    check_end(life, suit, suits, phones)


def main():
    set_simulated_date(date(2026, 3, 24))
    with Consortium() as chain:
        life, office = Life(chain, InstalmentLoan()), Office(chain, check)
        office.operators()
        suit = life.sue()
        life.register(suit, date(2026, 4, 27))
        life.go_to(date(2026, 4, 27))
        life.decide(suit)
        life.go_to(TODAY)
        suits = import_all(life)
        forget_ledger_customers(life)
        party = life.loan.loan.party
        phones = {(party.person or party).name: life.phone,
                  "岑望舒": add_phone(life, NUMBERS["岑望舒"]),
                  "路望川": add_phone(life, number_of(ENFORCED))}
        check_phones(life, phones["路望川"], suits)
        check_freeze_numbers(life)
        check_added_parties(life)
        check_other_borrower(life)
        chief, operator = add_staff(life, "chief"), add_staff(life, "operator")
        check_complaints(add_staff(life, "protection"), phones)
        check_warnings(chief, operator, phones)
        check_destruction(life, office)
        add_archive_keys(life)
        life.go_to(TODAY)
        check_exit(life, chief, operator, suit, suits, phones)
    check.finish()


if __name__ == "__main__":
    main()
