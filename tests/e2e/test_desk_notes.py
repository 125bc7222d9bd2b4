#!/usr/bin/env python3
"""An officer keeps his own columns, reminders and payments up to date. All people are invented."""
from concurrent.futures import ThreadPoolExecutor
from datetime import date
from decimal import Decimal
from types import SimpleNamespace

from support.bank.case_commands import PASSWORDS
from support.bank.ledger_bank import ENFORCED, JUDGED, PENDING, LedgerBank, case
from support.bank.sheet_import import SheetImport
from support.bank.staff_forms import progress_entry
from support.consortium import ROOT, Checks, Consortium, is_cosigned
from support.evidence_client import Api, contract
from support.suits.defendant_phone_checks import DefendantPhone
from support.suits.motions import BankStaffClient, draft, motion_api_path
from support.waiting import settle, until
from support.year.simulation import set_simulated_date

from old_loans import NAMES, NUMBERS, as_workbook

check = Checks()
SCAN = (ROOT / "tests/support/loans/scan.png").read_bytes()
LOAN = {"合同编号": "HT-1", "借据编号": "JJ-1", "借款人": "岑望舒",
        "借款人证件号码": NUMBERS["岑望舒"], "经办支行": "青棠支行", "合同签订日": "2025-06-09",
        "放款金额": "100000", "合同金额": "100000", "合同起始日": "2025-06-10",
        "合同到期日": "2026-06-10", "放款日": "2025-06-10", "到期日": "2026-06-10",
        "年利率": "3.6%", "罚息上浮幅度": "50%", "还款方式": "利随本清", "是否计收复利": "不计收",
        "余额基准日": "2026-09-30", "本金余额": "100000", "欠息": "3650", "欠罚息": "1695",
        "五级分类": "次级"}


def timeline(bank, suit):
    return bank.officer.must_send(f"suits/{suit}/timeline")


def columns(bank, suit):
    return {one["name"]: one for one in timeline(bank, suit)["summary"]["loan"] if "memo" in one}


def values(bank, suit):
    return {name: one["says"] for name, one in columns(bank, suit).items()}


def edit(bank, suit, name, text, memo=None):
    return bank.officer.send(f"suits/{suit}/memos", {
        "act": "edit", "memo": str(memo or columns(bank, suit)[name]["memo"]), "text": text})


def owed(bank, suit):
    """The page and the list count from different histories, and must agree."""
    sums = {bank.officer.must_send(f"suits/{suit}")["owed"].get("total"),
            bank.listed(suit)["owed"].get("total")}
    return sums.pop() if len(sums) == 1 else sums


def import_loan(bank, row):
    sheet = SheetImport(bank.officer, {"贷款.xlsx": as_workbook({"贷款": [row]})})
    sheet.preview()
    sheet.carry_out(bank.reviewer)
    settle()
    return bank.officer.must_send("loans/find", {"text": row["合同编号"]})["loans"][0]["id"]


def sue_at_counter(bank, loan, party):
    bank.officer.must_send(f"suits/{loan}/days", progress_entry({
        "event": "filed", "on": "2026-11-02", "parties": party}), proof=SCAN)
    return bank.officer.must_send(f"suits/{loan}/days")["suits"][0]["reference"]


def push_loan(bank, number, name, last_day):
    def push(kind, files=(), **fields):
        status, _, answer = Api(bank.chain).post({
            "event_number": f"{number}-{kind}", "source": "demo", "kind": kind, "matter": number,
            "fields": {"contract_no": number} | fields, "files": list(files)})
        assert status < 300, answer

    terms = {"amount": "100000.00", "rate": "3.6", "term.end": last_day,
             "occurred_at": "2025-06-10T10:00:00+08:00", "repayment_method": "利随本清"}
    push("loan.contract", contract(number)["files"], **terms, **{
        "borrower.kind": "小微企业主", "borrower.name": name, "borrower.id_type": "居民身份证",
        "borrower.phone": "13800000000",
        "borrower.id_number": NUMBERS[name], "penalty_rate": "5.4", "term.start": "2025-06-10",
        "lender": "云汀分行", "sub_branch": "青棠支行"})
    push("loan.party", role="小微企业主", name=name, id_type="居民身份证", id_number=NUMBERS[name],
         occurred_at=terms["occurred_at"])
    push("loan.drawdown", **terms, note_no=number, **{"payee.account": "6222020200112233446"})
    push("loan.repayment_plan", note_no=number, plan_version="1", instalment="1",
         due_date=last_day, principal="100000.00", interest="3650.00",
         occurred_at=terms["occurred_at"])
    settle()
    return bank.officer.must_send("loans/find", {"text": number})["loans"][0]["id"]


def check_columns(bank):
    row = case(1, ENFORCED, 执行法官="王芳", 联系="13912345678", 代理律所="云汀正则")
    [suit] = bank.import_cases(row)
    first = columns(bank, suit)["执行法官"]["memo"]
    edit(bank, suit, "执行法官", "李明")
    check("a page that shows the old value overwrites nobody",
          edit(bank, suit, "执行法官", "赵强", first)[0] == 409)
    for name, text in (("执行法官", "周敏"), ("联系", "已停机"), ("代理律所", "")):
        edit(bank, suit, name, text)
    added = {"act": "add_column", "label": "书记员", "text": "小何"}
    said = [bank.officer.send(f"suits/{suit}/memos", one)[0] for one in (
        added, added, added | {"label": "13912345678"}, added | {"label": ""})]
    edited = {"执行法官": "周敏", "联系": "已停机", "书记员": "小何"}
    check("columns are edited, cleared and added once, and keep their places",
          said == [200, 409, 400, 400] and list(values(bank, suit).items()) == list(edited.items()),
          (said, values(bank, suit)))
    history = [(one["says"], one["by"], "is_routine" in one)
               for one in timeline(bank, suit)["rows"] if one["what"] == "执行法官"]
    check("the old values stay in the timeline", history == [
        ("周敏（原为：李明）", "yu", False), ("李明（原为：王芳）", "yu", False),
        ("王芳", "台账", True)], history)
    [listed] = bank.officer.must_send("memos")["loans"]
    check("the list has only the values in force",
          {one["label"]: one["text"] for one in listed["memos"]} == edited, listed)
    for cells in ({}, {"执行法官": "李明", "联系": "139****5678"}):
        [item] = bank.upload([row | cells]).preview()["items"]
        check(f"a file from before the edit changes nothing: {cells}",
              item["verdict"] == "equal", item)
    bank.import_cases(row | {"执行法官": "孙伟", "书记员": "小吴"})
    check("a new value does",
          values(bank, suit) == edited | {"执行法官": "孙伟", "书记员": "小吴"}
          and "周敏（原为" in str(timeline(bank, suit)), values(bank, suit))
    bank.import_cases(row)
    check("and the ledger may then go back", values(bank, suit)["执行法官"] == "王芳")
    edit(bank, suit, "执行法官", "李明")
    followed = row | {"执行法官": "李明"}
    [item] = bank.upload([followed | {"案件编号": suit}]).preview()["items"]
    check("an export that has the edit changes nothing", item["verdict"] == "equal", item)
    bank.import_cases(followed)
    [item] = bank.upload([followed]).preview()["items"]
    check("a ledger follows an edit once", item["verdict"] == "equal", item)
    bank.import_cases(row)
    check("and is heard if it then goes back", values(bank, suit)["执行法官"] == "王芳")


def check_columns_of_loan(bank, loan):
    edit(bank, loan, "五级分类", "可疑")
    import_loan(bank, LOAN | {"产品": "惠农贷"})
    check("a sheet of loans leaves an edit too",
          values(bank, loan) == {"五级分类": "可疑", "产品": "惠农贷"}, values(bank, loan))


def reminders(who):
    return sorted((row["who"], row["on"], row["stake"])
                  for row in who.must_send("today?order=kind")["duties"] if row["code"] == "memo")


def remind(who, suit, day):
    return who.send(f"suits/{suit}/memos", {"act": "add", "text": "答应还款", "due_on": day})


def check_reminders(bank, unsued):
    names = ["孔桂国", "严英春", "曹立芳", "许秀玉"]
    suits = bank.import_cases(*(case(11 + n, ENFORCED, 借款人=name)
                                for n, name in enumerate(names)))
    steps = bank.officer.must_send("today/steps")["steps"]
    check("a day that is past or none is refused",
          [remind(bank.officer, suits[0], day)[0] for day in ("2026-11-15", "周五")] == [400, 400])
    remind(bank.reviewer, suits[0], "2026-11-20")
    check("a memo is no task before its day", not reminders(bank.officer))
    for suit in suits:
        remind(bank.officer, suit, "2026-11-16")
    check("on its day each is a line of its own", reminders(bank.officer)
          == sorted((name, "2026-11-16", "today") for name in names), reminders(bank.officer))
    check("and no case's next step", "备注" not in str(bank.officer.must_send("today/steps"))
          and suits[0] in steps)
    for suit, act in zip(suits, ("done", "done", "done", "delete"), strict=True):
        memo = str(bank.officer.must_send(f"suits/{suit}/memos")["memos"][0]["id"])
        said = [bank.officer.send(f"suits/{suit}/memos", {"act": act, "memo": memo})[0]
                for _ in range(2)]
        check(f"{act} works once", said == [200, 409], said)
    check("the lines are gone", not reminders(bank.officer), reminders(bank.officer))
    remind(bank.reviewer, unsued, "2026-11-17")
    bank.restart_on(date(2026, 11, 23))
    late = ("孔桂国", "2026-11-20", "today")
    check("a late one stays, with the case's officer", reminders(bank.officer) == [late])
    check("and with its author if there is no suit",
          reminders(bank.reviewer) == [("未起诉的贷款", "2026-11-17", "today")],
          reminders(bank.reviewer))
    form = bank.reviewer.must_send("handovers/form", {"suits": suits[:1]})
    xue = next(one for field in form["fields"] for one in field.get("choices", [])
               if "xue" in one)
    bank.reviewer.must_send("handovers", {"suits": suits[:1], "reason": "分工调整", "to": xue})
    check("it follows a reassigned case", not reminders(bank.officer)
          and reminders(BankStaffClient(bank.port, "xue", PASSWORDS["xue"])) == [late])


def receive(bank, suit, payer, amount, on="2026-11-10", **more):
    return bank.officer.must_send(f"suits/{suit}/judged", {
        "act": "receipt", "on": on, "amount": amount, "payer": payer} | more)["record"]


def offer(bank, suit, record, name="更正"):
    """Returns the request that the row's form sends if only its reason is filled in."""
    act = next(one for one in timeline(bank, suit)["payment_acts"][record] if one["name"] == name)
    return ({one["key"]: one.get("known", "") for one in act["fields"]} | act["with"]
            | {"act": act["key"], "reason": "对照凭证"})


def change(bank, suit, record, name="更正", **typed):
    return bank.officer.send(f"suits/{suit}/judged", offer(bank, suit, record, name) | typed)


def payments(bank, suit):
    return [(row["on"], row["amount"], row["says"]) for row in timeline(bank, suit)["rows"]
            if row["kind"] == "money"]


def cash(bank):
    settle()
    report = bank.reviewer.must_send("reports/recoveries?from=2026-11-01&to=2026-11-23")
    return Decimal(report["total"].get("all_cash", 0))


def check_repayments(bank):
    [suit] = bank.import_cases(case(21, PENDING))
    before, paid = cash(bank), receive(bank, suit, "石青禾", "20000")
    stale = offer(bank, suit, paid)
    check("a reviewer corrects no repayment, as he enters none",
          bank.reviewer.send(f"suits/{suit}/judged", stale | {"amount": "1"})[0] == 409
          and not bank.reviewer.must_send(f"suits/{suit}/timeline")["payment_acts"])
    said = change(bank, suit, paid, amount="2,000", on="2026-11-11")
    check("the debt and the report follow a corrected repayment", owed(bank, suit) == "101000.00"
          and cash(bank) - before == 2000 and payments(bank, suit)[0][0] == "2026-11-11", said)
    check("an outdated form is refused",
          bank.officer.send(f"suits/{suit}/judged", stale | {"on": "2026-11-12"})[0] == 409)
    other = receive(bank, suit, "石青禾", "500")
    for typed, status in (({}, 409), ({"amount": "0"}, 400), ({"on": "2026-11-24"}, 400),
                          ({"on": "2023-11-10"}, 400), ({"amount": "1", "reason": ""}, 400),
                          ({"amount": "2000", "on": "2026-11-11"}, 409)):
        check(f"the correction {typed} is refused", change(bank, suit, other, **typed)[0] == status)
    said = change(bank, suit, other, amount="500000")
    check("a correction beyond the debt is warned of", "多于欠款" in said[1]["says"], said)
    said = change(bank, suit, other, amount="500")
    check("and no other", "多于欠款" not in said[1]["says"], said)
    said = change(bank, suit, paid, "撤销")
    check("one that is taken back is gone", owed(bank, suit) == "102500.00"
          and cash(bank) - before == 500 and list(timeline(bank, suit)["payment_acts"]) == [other]
          and len(payments(bank, suit)) == 1, said)
    early = receive(bank, suit, "石青禾", "700", on="2025-11-10")
    change(bank, suit, early, on="2026-11-10")
    check("a day before the ledger's balance can be corrected too", owed(bank, suit) == "101800.00")


def check_transfers(bank):
    [suit] = bank.import_cases(case(22, ENFORCED))
    before = cash(bank)
    paid = receive(bank, suit, "法院划转", "50000", seized_on="2026-11-05", voucher_no="HX1")
    stale = offer(bank, suit, paid) | {"amount": "5000"}
    check("a transfer's checks apply", change(bank, suit, paid, on="2026-11-04")[0] == 400)
    with ThreadPoolExecutor() as pool:
        said = sorted(pool.map(lambda who: who.send(f"suits/{suit}/judged", stale),
                               (bank.officer, bank.reviewer)), key=lambda one: one[0])
    check("two people correct a transfer once", [one[0] for one in said] == [200, 409]
          and owed(bank, suit) == "98000.00" and cash(bank) - before == 5000, said)
    said = change(bank, suit, said[0][1]["record"], seized_on="")
    check("its seizure alone can be", said[0] == 200 and "利息计至" not in str(
        [stage["items"] for stage in timeline(bank, suit)["judged"]]), said)
    for way in ("以物抵债", "对方直接付的费用"):
        record = bank.officer.must_send(f"suits/{suit}/judged", {
            "act": "transfer", "on": "2026-11-12", "amount": "9000", "way": way})["record"]
        change(bank, suit, record, amount="900")
    check("other money keeps its kind",
          owed(bank, suit) == "96200.00" and cash(bank) - before == 5900, payments(bank, suit))


def check_repeated_numbers(bank):
    [suit] = bank.import_cases(case(25, ENFORCED))
    for number, payer in enumerate(("石青禾", "法院划转")):
        first = receive(bank, suit, payer, f"70{number}", voucher_no=f"V{number}")
        second = receive(bank, suit, payer, "70", on="2026-11-02", voucher_no=f"V{number}")
        said = [change(bank, suit, second, amount=f"70{number}")[0],
                change(bank, suit, first, on="2026-11-11")[0]]
        check(f"{payer}: a correction repeats no number and sum but its own",
              said == [409, 200], said)


def check_application(bank):
    [suit] = bank.import_cases(case(26, JUDGED, 履行期限届满日="2024-12-27", 借款人="岑望舒",
                                    借款人证件号码=NUMBERS["岑望舒"], 借款人住所="云汀市青棠路1号"))
    paid = receive(bank, suit, "岑望舒", "30000")
    path = motion_api_path(draft(bank.officer, suit, "enforcement"))
    change(bank, suit, receive(bank, suit, "岑望舒", "9000"), "撤销")
    check("an application stays current if a later repayment is taken back",
          not bank.officer.must_send(path).get("outdated"), bank.officer.must_send(path))
    change(bank, suit, paid, amount="3000")
    check("but not if one that it deducts is corrected",
          bank.officer.must_send(path).get("outdated"))


def check_confirmed_balance(bank):
    suits = bank.import_cases(case(23, ENFORCED), case(24, ENFORCED))
    for suit, payer in zip(suits, ("石青禾", "法院划转"), strict=True):
        paid = receive(bank, suit, payer, "5000")
        balance = bank.officer.must_send(f"suits/{suit}/judged", {
            "act": "balance", "on": "2026-11-15", "principal": "98000", "runs": "不再计息",
            "delay": "不计", "reason": "对账"}, proof=SCAN)["record"]
        bank.reviewer.must_send(f"suits/{suit}/judged",
                                {"act": "approve_balance", "record": balance})
        before = owed(bank, suit)
        change(bank, suit, paid, amount="500")
        debt = bank.officer.must_send(f"suits/{suit}")["owed"]
        check(f"a balance that allowed for {payer}'s wrong sum needs its reviewer again",
              before == "98000.00" and debt["stopped"]["cause"] == "deduction_unstated", debt)


def check_repayments_under_contract(bank, loan, name):
    """A corrected repayment must equal one that was typed rightly."""
    suit = sue_at_counter(bank, loan, name)
    phone = DefendantPhone(SimpleNamespace(config=bank.config), bank.port, NUMBERS[name])
    until(lambda: phone.ask("home").get("loans"))

    def state():
        total = owed(bank, suit)
        until(lambda: is_cosigned(bank.chain.status()))
        return total, payments(bank, suit), phone.ask(f"loans/{loan}")["payments"]

    unpaid = state()
    right = receive(bank, suit, name, "8000")
    expected = state()
    change(bank, suit, right, "撤销")
    check(f"{name}: page and phone forget a repayment that is taken back",
          state() == unpaid != expected and len(expected[2]) == 1, (state(), unpaid))
    check(f"{name}: it is not the last repayment either",
          "最近一次还款" not in str(bank.officer.must_send(f"suits/{suit}")["history"]))
    said = change(bank, suit, receive(bank, suit, name, "80000", on="2026-11-03"),
                  amount="8000", on="2026-11-10")
    check(f"{name}: a corrected one is split anew", state() == expected, (said, state(), expected))
    check(f"{name}: and is the last one", {"at": "2026-11-10", "what": "最近一次还款", "tone": ""}
          in bank.officer.must_send(f"suits/{suit}")["history"])
    now, later = (bank.officer.must_send(f"suits/{suit}/debt?on={day}")
                  for day in ("2026-11-23", "2026-12-03"))
    ten_days = Decimal(now["principal"]) * Decimal("0.054") / 36
    check(f"{name}: the debt of a later day has its interest", now["total"] == expected[0]
          and later["on"] == "2026-12-03" and "is_estimate" not in later
          and abs(Decimal(later["total"]) - Decimal(now["total"]) - ten_days) < 10, (now, later))


def check_later_debt(bank):
    [suit] = bank.import_cases(case(31, ENFORCED, 年利率="3.6"))
    later = bank.officer.must_send(f"suits/{suit}/debt?on=2026-12-03")
    check("an imported case's debt runs on by 10.00 a day",
          Decimal(later["total"]) - Decimal(owed(bank, suit)) == 100, later)
    check("a past, distant or missing day is refused", all(
        bank.officer.send(f"suits/{suit}/debt{query}")[0] == 400
        for query in ("?on=2026-11-22", "?on=2028-01-01", "?on=x", "")))


def check_rows(bank):
    undated = {"起诉日": "", "申请执行日": "", "执行案号": "(2025)鲁9902执41号"}
    dated, vague, frozen = bank.import_cases(
        case(41, ENFORCED, **undated, 执行立案日="2025-01-06", 查封财产="冻结", 财产种类="存款",
             查封日="2026-10-10"),
        case(42, ENFORCED, **undated | {"执行案号": "(2025)鲁9902执42号", "立案日": ""}),
        case(43, PENDING, 执行案号="(2024)鲁9902执保43号", 执行立案日="2024-01-10"))

    def shown(suit):
        return [(row["what"], row.get("says")) for row in timeline(bank, suit)["rows"]
                if row["kind"] == "event" and not row.get("is_routine")]

    empty = {"已在窗口起诉", "已申请执行"}
    check("an undated step is folded only beside its dated number",
          not empty & set(dict(shown(dated))) and empty <= set(dict(shown(vague))),
          (shown(dated), shown(vague)))
    lacks = ["申请执行日" in bank.listed(suit).get("lacks", []) for suit in (dated, vague)]
    check("and nobody is asked for a folded day", lacks == [False, True], bank.listed(vague))
    check("the court's late service is called unentered",
          "送达未登记。" in str(bank.officer.must_send("today?open=all")["duties"]))
    check("a freeze's row names it once", dict(shown(dated)).get("冻结") == "", shown(dated))
    check("a freeze's number is no enforcement", "执行" not in str(shown(frozen))
          and values(bank, frozen).get("执行立案日") == "2024-01-10", shown(frozen))


def check_days_of_freezes(bank):
    rows = [case(n, PENDING, 执行案号=f"(2024)鲁9902{word}{n}号", 执行立案日="2024-01-10")
            for n, word in ((44, "执保"), (45, "财保"))]
    suits = bank.import_cases(*rows)

    def steps():
        return [{row["what"] for row in timeline(bank, suit)["rows"] if row["kind"] == "event"}
                for suit in suits]

    check("neither number of a freeze is an enforcement", "执行" not in str(steps()), steps())
    judged = [row | {"裁判日": "2026-10-20"} for row in rows]
    bank.import_cases(*judged)
    check("nor when a later file adds the judgment",
          all("判决" in str(one) and "执行" not in str(one) for one in steps()), steps())
    check("and the earlier file is still taken",
          [item["verdict"] for item in bank.upload(rows).preview()["items"]] == ["equal"] * 2)
    bank.import_cases(*(row | {"申请执行日": "2026-11-20"} for row in judged))
    check("an application after the judgment is one", all("已申请执行" in one for one in steps()))


def main():
    set_simulated_date(date(2026, 11, 16))
    with Consortium() as chain:
        bank = LedgerBank(chain)
        check_columns(bank)
        imported = import_loan(bank, LOAN)
        check_columns_of_loan(bank, imported)
        check_reminders(bank, push_loan(bank, "TS-1", NAMES[-1], "2027-06-10"))
        check_repayments(bank)
        check_transfers(bank)
        check_repeated_numbers(bank)
        check_application(bank)
        check_confirmed_balance(bank)
        check_later_debt(bank)
        check_rows(bank)
        check_days_of_freezes(bank)
        check_repayments_under_contract(bank, imported, "岑望舒")
        check_repayments_under_contract(bank, push_loan(bank, "TS-2", NAMES[-2], "2026-06-10"),
                                        NAMES[-2])
    check.finish()


if __name__ == "__main__":
    main()
