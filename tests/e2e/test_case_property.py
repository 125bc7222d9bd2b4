#!/usr/bin/env python3
"""One list has a case's property, and the application and the tab of all cases read it. All people
are invented."""
import os
from datetime import date
from pathlib import Path

from support.bank.monthly_bank import BORROWER, CASES, LOANS
from support.bank.reconciling_bank import NOVEMBER, OCTOBER, TODAY, case
from support.bank.secured_bank import DUE, SecuredBank, flat, secured_loan
from support.consortium import Checks, Consortium
from support.court.judgment_files import prefilled_values
from support.loans.scripted_loan import StaffClient
from support.suits import motions
from support.suits.settlements import pdf_text
from support.waiting import settle
from support.year.simulation import set_simulated_date

from old_loans import scan

check = Checks()
SUED, ENTERED = "HT-1", "HT-2"
FLAT, SEALED = flat(SUED), "望江路1号住宅"
LORRY, SHARES, ACCOUNT = f"{BORROWER}的货车", f"{BORROWER}持有的股权", "账户6200990011223344556"
AFTER_AUCTIONS = date(2027, 3, 10)
JUDGED = {"申请执行日": ""}


def named_property(paper):
    return "".join(pdf_text(paper).split()).partition("财产线索：")[2].partition("收款账户")[0]


def send(bank, suit, thing, name, **values):
    """Takes the action of that name from the thing's row."""
    [act] = [one for one in bank.things(suit)[thing]["acts"] if one["name"] == name]
    body = prefilled_values(act) | act["with"] | {"act": act.get("event", act["key"])} | values
    proof = {"proof": scan("裁定书")} if body["act"] == "enter" else {}
    return bank.officer.send(f"suits/{suit}/days", body, **proof)


def press(bank, suit, thing, name, **values):
    status, said = send(bank, suit, thing, name, **values)
    assert status == 200, said


def thing(bank, suit, name):
    return bank.things(suit)[name]["thing"]


def listed(bank, query="", staff=None):
    settle()
    return (staff or bank.officer).must_send(f"property?{query}")


def preserve(bank):
    suit = bank.sue(SUED, lead=LORRY)
    motion = motions.draft(bank.officer, suit, "preservation", other=SHARES)
    check("the list has the security, and the leads of the complaint and of a motion",
          list(bank.things(suit)) == [FLAT, LORRY, SHARES], bank.things(suit))
    check("the security has its owner",
          thing(bank, suit, FLAT) | {"id": ""}
          == {"id": "", "name": FLAT, "owners": BORROWER, "security": "抵押物"})
    check("the tab follows a motion at once",
          SHARES in [row["thing"]["name"] for row in listed(bank)["rows"]])
    motions.act(bank.officer, motion, "drop", reason="股权已转让")
    check("a dropped motion leaves no lead", SHARES not in bank.things(suit))
    bank.enter_with_proof(suit, "preserved", TODAY, thing=ACCOUNT, kind="存款", until="2027-11-03")
    bank.enter_with_proof(suit, "preserved", TODAY, thing=SEALED, kind="不动产或其他",
                          until="2029-11-03")
    return suit


def check_joining(bank, suit):
    check("similar names are not joined by a guess", {FLAT, SEALED} <= set(bank.things(suit)))
    status, said = send(bank, suit, SEALED, "合并同一财产",
                        same_as=thing(bank, suit, SEALED)["id"])
    check("a row is not joined with itself", status == 400 and "另一项" in str(said), said)
    for is_last in (False, True):
        press(bank, suit, SEALED, "合并同一财产", same_as=f"{BORROWER}：{FLAT}")
        rows = bank.things(suit)
        check("staff join the sealed house with the mortgaged one",
              SEALED not in rows and rows[FLAT]["also"] == [SEALED]
              and rows[FLAT]["thing"]["freeze"]["until"] == "2029-11-03", rows)
        if not is_last:
            press(bank, suit, FLAT, f"取消合并：{SEALED}", reason="看错了")
            check("and take that back", SEALED in bank.things(suit)
                  and "freeze" not in thing(bank, suit, FLAT))


def check_application(bank, suit):
    bank.win(SUED, suit)
    bank.officer.must_send(f"suits/{suit}/judged",
                           {"act": "lead", "party": BORROWER, "lead": "在云汀纺织厂的工资。"})
    motion, paper = bank.application(suit, property="一批存货")
    if shots := os.environ.get("SHOTS"):
        Path(shots, "application.pdf").write_bytes(paper)
    text = named_property(paper)
    check("the application names the security, the freezes and all leads", text == (
        f"1.{BORROWER}：{FLAT}（合同约定的抵押物，已查封，期限至2029年11月3日）；2.{LORRY}；"
        f"3.{BORROWER}：在云汀纺织厂的工资；4.{ACCOUNT}（已冻结，期限至2027年11月3日）；5.一批存货"),
        text)
    check("the reviewer is not told that there are none", "财产线索" not in str(motion["notices"]))
    press(bank, suit, LORRY, "登记查封、冻结", on=str(DUE), kind="动产")
    status, said = bank.officer.send(motions.motion_api_path(motion),
                                     {"act": "submit", "version": motion["version"]})
    check("a new freeze outdates the draft", status == 409 and "财产" in str(said), said)
    motions.act(bank.officer, motion, "drop", reason="重新起草")
    press(bank, suit, ACCOUNT, "登记解除", on=str(DUE))
    motion, paper = bank.application(suit)
    text = named_property(paper)
    check("an end that nobody has stated is the longest, and a released thing is left out",
          f"{LORRY}（已查封，期限最长至2028年12月15日）" in text and ACCOUNT not in text, text)
    motions.act(bank.officer, motion, "drop", reason="已另行提交")
    bank.enter_with_proof(suit, "enforcement", DUE)


def check_old_cases(bank):
    frozen = {"查封财产": "工资账户", "财产种类": "存款", "查封日": "2026-03-02"}
    bank.carry_out(CASES, [
        case(1, OCTOBER, **JUDGED), case(2, OCTOBER, **JUDGED, 查封财产="一批货"),
        case(3, OCTOBER, **JUDGED, **frozen, 查封到期日="2026-12-01"),
        case(4, OCTOBER, **JUDGED, **frozen, 查封到期日="2027-03-01"),
        case(4, OCTOBER, **JUDGED, 合同编号="AJ-4B", 查封财产="厂房", 财产种类="不动产",
             查封日="2026-03-02", 查封到期日="2029-03-01")])
    texts = [named_property(bank.application(bank.suit(f"AJ-{n}"))[1]) for n in range(1, 5)]
    check("an old case says 暂无 only without property, and names that of all its loans", texts == [
        "暂无，请贵院依法查询", "一批货（已查封、冻结，到期日不详）",
        "工资账户（原冻结期限已届满）",
        "1.工资账户（已冻结，期限至2027年3月1日）；2.厂房（已查封，期限至2029年3月1日）"], texts)


def check_tab(bank):
    page = listed(bank)
    days = [row["thing"].get("freeze", {}).get("until") for row in page["rows"]]
    check("the tab has the standing freezes by their end days, and then the rest",
          days[:6] == ["2027-03-01", "2028-12-15", "2029-03-01", "2029-11-03", None, "2026-12-01"]
          and page["counts"] == {"all": 8, "frozen": 5, "lapsed": 1, "unfrozen": 3, "auction": 0},
          (days, page["counts"]))
    check("a selection has only its rows", len(listed(bank, "show=lapsed")["rows"]) == 1)
    check("a wrong selection or page is refused", all(
        bank.officer.send(f"property?{query}")[0] == 400 for query in ("show=x", "page=0")))
    far, chief = (StaffClient(bank.port, bank.config, *who)
                  for who in (("far", "officer", "别处支行"), ("head", "chief")))
    for person in (far, chief):
        person.sign_in()
    check("another sub-branch sees none of it", far.ask("property")["counts"]["all"] == 0)
    names = [row["thing"]["name"] for row in chief.ask("property")["rows"]]
    check("who works on no case sees no card number",
          len(names) == 8 and ACCOUNT not in names and ACCOUNT in str(page), names)
    check("nor does the export have it",
          [row["thing"]["name"] for row in listed(bank, "rows=all")["rows"]] == names)


def check_pages(bank):
    bank.carry_out(CASES, [
        case(n, OCTOBER, 查封财产="；".join(f"车位{n}-{k}" for k in range(10)))
        for n in range(11, 21)])
    pages = [listed(bank, f"page={n}")["rows"] for n in (1, 2, 3)]
    paged, whole = ([row for row in rows if "账户" not in row["thing"]["name"]]
                    for rows in (pages[0] + pages[1], listed(bank, "rows=all")["rows"]))
    check("the pages together are the export",
          [len(rows) for rows in pages] == [100, 8, 0] and paged == whole)


def check_repaid_suit(bank):
    loan = bank.loan_id(ENTERED)
    suit = bank.officer.must_send(f"suits/{loan}/days", {
        "act": "enter", "event": "filed", "on": str(TODAY), "court": "云汀市青棠区人民法院"},
        proof=scan("收件凭证"))["suit"]

    def tasks():
        return [one["code"] for one in bank.tasks() if one.get("suit") == suit]

    check("an entered suit that the court has not registered has that task", "accept" in tasks(),
          tasks())
    bank.carry_out(LOANS, [secured_loan(ENTERED, "0", "0", NOVEMBER)])
    page = bank.officer.must_send(f"suits/{suit}/days?next=todo")
    check("once it is repaid, its task is to withdraw",
          "changed" in tasks() and "accept" not in tasks()
          and "请撤回起诉" in str(page["asks"][page["next"]["ask"]]), (tasks(), page["asks"]))


def awaits_money(bank, suit):
    return "款项尚未登记" in str(bank.officer.must_send(f"suits/{suit}/days")["asks"])


def check_auction(bank, suit):
    def step():
        return thing(bank, suit, FLAT)["auction"]

    def asks():
        return str(bank.officer.must_send(f"suits/{suit}/days")["asks"])

    press(bank, suit, FLAT, "登记价值", value="90,000")
    check("the flat has a value", thing(bank, suit, FLAT)["value"] == "90000.00")
    press(bank, suit, FLAT, "登记评估", on="2026-12-16")
    check("and is appraised", step()["step"] == "已评估")
    press(bank, suit, FLAT, "登记挂拍", on="2026-12-20", until="2027-01-25")
    check("and listed with a day", step() == {"step": "已挂拍", "on": "2027-01-25"}, step())
    check("no outcome comes after today",
          send(bank, suit, FLAT, "登记拍卖结果", outcome="流拍", on="2027-03-11")[0] == 400)
    check("its result is asked for", "结果尚未登记" in asks(), asks())
    press(bank, suit, FLAT, "登记拍卖结果", outcome="流拍")
    check("until it ends unsold", step()["step"] == "流拍" and "尚未登记" not in asks(), step())
    press(bank, suit, FLAT, "登记挂拍", on="2027-01-25", until="2027-02-20")
    check("a second listing of that day stands", step()["step"] == "已挂拍", step())
    press(bank, suit, FLAT, "登记拍卖结果", outcome="成交", value="72000")
    check("a sale asks for its ruling, and leaves the freeze",
          step() == {"step": "已成交，待裁定", "on": "2027-02-20"} and "裁定尚未登记" in asks()
          and thing(bank, suit, FLAT)["freeze"]["state"] == "stands", step())
    press(bank, suit, FLAT, "登记成交裁定", on="2027-02-26", extent="全部")
    sold = thing(bank, suit, FLAT)
    check("the ruling releases it, and the money is awaited", awaits_money(bank, suit)
          and (sold["is_gone"], sold["price"], sold["freeze"]["state"])
          == (True, "72000.00", "released"), sold)


def check_proceeds(bank, suit):
    def receive(on, amount, source=None):
        route = f"suits/{suit}/judged"
        [asked] = [one for one in bank.officer.must_send(route)["receipt"]["fields"]
                   if one["key"] == "source"]
        chosen = [one for one in asked["choices"] if source and one.startswith(source)]
        return bank.officer.send(route, {"act": "receipt", "on": on, "amount": amount,
                                         "payer": "法院划转", "source": "".join(chosen)})

    def cash():
        return [thing(bank, suit, name).get("cash") for name in (FLAT, ACCOUNT)]

    press(bank, suit, ACCOUNT, "登记扣划", on="2027-02-22")
    status, said = receive("2027-03-01", "100")
    check("a court's payment must name its source", status == 400 and "款项来源" in str(said), said)
    receive("2027-03-01", "100", "其他")
    check("other money counts for no thing", cash() == [None, None])
    receive("2027-03-02", "2000", "扣划")
    receive("2027-03-03", "70000", "成交")
    receive("2027-03-04", "500", "成交")
    check("a source takes several payments, and none is awaited any more",
          cash() == ["70500.00", "2000.00"] and not awaits_money(bank, suit), cash())
    press(bank, suit, LORRY, "登记以物抵债", on="2027-03-05", extent="全部")
    [act] = [act for stage in bank.officer.must_send(f"suits/{suit}/judged")["stages"]
             for item in stage["items"] for act in item.get("acts", []) if act["key"] == "in_kind"]
    bank.officer.must_send(f"suits/{suit}/judged", act["with"] | {
        "act": "transfer", "on": "2027-03-05", "amount": "8000"})
    lorry = thing(bank, suit, LORRY)
    check("a thing that is taken in payment brings no cash",
          (lorry["auction"]["step"], lorry["in_kind"], lorry.get("cash"), lorry["freeze"]["state"])
          == ("以物抵债", "8000.00", None, "released"), lorry)
    in_tab = [row["thing"] for n in (1, 2) for row in listed(bank, f"page={n}")["rows"]
              if row["suit"]["reference"] == suit]
    check("the tab has the same rows as the case",
          sorted(in_tab, key=str) == sorted((row["thing"] for row in bank.things(suit).values()),
                                            key=str), in_tab)


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = SecuredBank(chain)
        bank.import_loans([SUED, ENTERED])
        suit = preserve(bank)
        check_joining(bank, suit)
        bank.go_to(DUE)
        check_application(bank, suit)
        check_old_cases(bank)
        check_tab(bank)
        check_pages(bank)
        check_repaid_suit(bank)
        bank.go_to(AFTER_AUCTIONS)
        check_auction(bank, suit)
        check_proceeds(bank, suit)
    check.finish()


if __name__ == "__main__":
    main()
