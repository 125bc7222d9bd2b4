#!/usr/bin/env python3
"""An imported case holds securities, priorities, limits and several roles of one person, from its
sheet or from its page, and its parties find it. All people are invented."""
from datetime import date

from support.bank.ledger_bank import JUDGED, LedgerBank, case
from support.consortium import Checks, Consortium
from support.court.judgment_files import prefilled_values
from support.suits import motions
from support.suits.operative_forms import OfficerForm
from support.suits.settlements import pdf_text
from support.waiting import settle
from support.year.simulation import set_simulated_date

from check_digits import id_number

check = Checks()
TODAY, HOME = date(2026, 11, 4), "云汀市望江路11号"
BORROWER, OWNER, SURETY = "石青禾", "苗听雨", "连知远"
NUMBER, OWNERS_NUMBER, SURETYS_NUMBER = (id_number("379999", "19810304", n) for n in (1, 2, 3))
CAR, FLAT, DEPOSIT = "鲁Z12345号货车", "望江路8号房产", "定期存单"
DUE = JUDGED | {"履行期限届满日": "2024-12-27", "结案方式": "判决"}
ORDERS = {"principal": "100000", "interest": "3000", "penalty": "0", "compound": "0", "costs": "0",
          "fee": "0", "runs": "不再计息", "days": "4", "other": ""}


def facts(bank, suit):
    return bank.officer.must_send(f"suits/{suit}/facts")


def loan_of(bank, suit):
    return bank.officer.must_send(f"suits/{suit}")["id"]


def roles(bank, suit):
    return {one["title"]: one["says"].split("，")[0] for one in facts(bank, suit)["defendants"]}


def securities(bank, suit):
    return next(one for one in facts(bank, suit)["others"] if one["title"] == "担保物")


def press(bank, suit, act, **values):
    return bank.officer.must_send(f"suits/{suit}/events", prefilled_values(act) | act["with"] | {
        "act": act["event"], "source": "合同原件"} | values)


def delete(bank, suit, thing):
    act = next(act for row in securities(bank, suit)["entries"] if thing in row["value"]
               for act in row["acts"] if act["name"] == "删除")
    press(bank, suit, act, why="已核对合同", mistake="mistake")


def questions(bank, suit):
    [offer] = [one for one in bank.officer.must_send(f"suits/{suit}/motions")["offers"]
               if one["kind"] == "enforcement"]
    return {one["label"]: one["key"] for one in offer["act"]["fields"]}


def application(bank, suit, **answers):
    motion = motions.draft(bank.officer, suit, "enforcement", **answers)
    paper = bank.officer.must_send(f"{motions.motion_api_path(motion)}/papers/1")
    motions.act(bank.officer, motion, "drop", reason="重新起草")
    return "".join(pdf_text(paper).split())


def priorities(text):
    return "".join(one for one in text.replace("；", "。").split("。") if "优先受偿" in one)


def previewed(bank, *rows):
    [item] = bank.upload(list(rows)).preview()["items"]
    return item


def check_sheet(bank):
    row = case(1, DUE, 借款人证件号码=NUMBER, 借款人住所=HOME, 抵押物=CAR, 抵押人=BORROWER,
               保证人=SURETY, 保证方式="连带", 保证最高债权额="30000", 抵押物价值="50万")
    flat = {"合同编号": "AJ-1", "抵押物": FLAT, "抵押人": OWNER, "抵押人证件号码": OWNERS_NUMBER}
    [suit] = bank.import_cases(row, flat)
    check("the borrower who mortgages stays the borrower", roles(bank, suit) == {
        BORROWER: "借款人", SURETY: "保证人", OWNER: "担保物所有人"}, roles(bank, suit))
    asked = questions(bank, suit)
    text = application(bank, suit, **{asked[f"{CAR}的优先受偿权"]: "不予支持",
                                      asked[f"{FLAT}的优先受偿权"]: "支持"})
    check("the application asks about each thing, and follows the answers",
          FLAT in priorities(text) and CAR not in priorities(text), text)
    check("the guarantor has his limit, and the mortgagor owes nothing himself",
          "30,000.00元" in text and f"{OWNER}对上述债务仅以{FLAT}" in text and "50万" not in text,
          text)
    check("the same rows change nothing", previewed(bank, row, flat)["verdict"] == "equal")
    item = previewed(bank, row | {"抵质押登记": "正式", "保证最高债权额": "40000",
                                  "质押物": DEPOSIT})
    check("a later row corrects terms and adds things",
          {one["label"] for one in item["changes"]}
          == {f"保证最高债权额（{SURETY}）", f"抵质押登记（{CAR}）", "质押物"}, item)
    check("it says what it lacks", "所有人不详" in str(item) and "仍予保留" in str(item), item)
    item = previewed(bank, case(9, DUE, 抵押物=f"{CAR}；{FLAT}", 抵押人=f"{BORROWER}、{OWNER}"))
    check("two things and two owners are not paired by a guess", "每行写一件" in str(item), item)
    return suit


def check_maximum_mortgage(bank):
    [suit] = bank.import_cases(case(41, DUE, 抵押物=FLAT, 抵押人=OWNER, 抵质押最高债权额="54321"))
    [key] = [key for label, key in questions(bank, suit).items() if FLAT in label]
    text = application(bank, suit, **{key: "支持"})
    check("a mortgagor answers within his maximum, also without 判项",
          "最高额54,321.00元" in text, text)


def conflicts(item):
    return [one["after"] for one in item["changes"] if one.get("conflict")]


def check_later_owners(bank):
    row = case(10, DUE, 抵押物=FLAT, 抵押人=BORROWER)
    [suit] = bank.import_cases(row)
    other = row | {"抵押人": OWNER, "备注": "已核对"}
    item = previewed(bank, other)
    bank.import_cases(other)
    check("another owner in the first one's place is a conflict, and no defendant",
          OWNER in conflicts(item) and list(roles(bank, suit)) == [BORROWER], item)
    both = row | {"抵押人": f"{BORROWER}、{OWNER}"}
    bank.import_cases(both)
    [flat] = securities(bank, suit)["entries"]
    check("a further owner is added, once",
          f"{BORROWER}、{OWNER}" in flat["value"] and OWNER in roles(bank, suit)
          and previewed(bank, both)["verdict"] == "equal", flat)
    delete(bank, suit, FLAT)
    item = previewed(bank, row | {"抵押人": f"{BORROWER}、{OWNER}、{SURETY}"})
    check("nobody is sued for a thing that staff have deleted",
          item["verdict"] == "conflict" and set(conflicts(item)) == {SURETY}, item)


def check_words_for_owners(bank):
    words = ("本人", "借款人", "同上", "无")
    suits = bank.import_cases(*(case(11 + n, DUE, 抵押物=FLAT, 抵押人=word)
                                for n, word in enumerate(words)))
    seen = [(list(roles(bank, suit)), BORROWER in securities(bank, suit)["entries"][0]["value"])
            for suit in suits]
    check("本人 is the borrower, and no such word is a person",
          seen == [([BORROWER], word != "无") for word in words], seen)
    items = bank.upload([case(15, DUE, 抵押物=FLAT, 抵押人="本人", 借款人=f"{BORROWER}、{OWNER}"),
                         case(16, DUE, 抵押物=FLAT, 抵押人="保证人")]).preview()["items"]
    check("a word that may mean several people is refused",
          [one["verdict"] for one in items] == ["wrong", "wrong"], items)


def check_words_in_loans(bank):
    loan = {"合同编号": "DK-1", "借款人": BORROWER, "借款人证件号码": NUMBER,
            "放款金额": "90000", "放款日": "2025-04-15", "到期日": "2026-04-14", "年利率": "7.2%",
            "还款方式": "利随本清", "余额基准日": "2026-10-31", "本金余额": "64000", "欠息": "2150",
            "经办支行": "青棠支行", "抵押物": FLAT}
    named, own, unclear = (previewed(bank, loan | {"抵押人": word})
                            for word in (BORROWER, "本人", "保证人"))
    check("a sheet of loans reads such words alike",
          named == own and (own["verdict"], unclear["verdict"]) == ("new", "wrong"),
          (named, own, unclear))


def check_named_priorities(bank):
    rows = [case(2, DUE, 抵押物=CAR, 抵押人=BORROWER),
            {"合同编号": "AJ-2", "抵押物": FLAT, "抵押人": BORROWER}]
    [suit] = bank.import_cases(*rows)
    add = securities(bank, suit)["acts"][0]
    for owner_share in ("5000", "9000"):  # Things of one description are stored by their position.
        press(bank, suit, add, owner=BORROWER, kind="质押", object=DEPOSIT, registered="不详",
              max=owner_share)
    OfficerForm(bank.officer, suit).submit(ORDERS | {
        "liable.1": "还款", "priority.1": "不予支持", "priority.2": "支持", "priority.3": "支持",
        "priority.4": "不予支持"})
    delete(bank, suit, CAR)
    asked = priorities(application(bank, suit))
    check("deleting the first thing moves no priority",
          FLAT in asked and asked.count(DEPOSIT) == 1, asked)
    delete(bank, suit, "5000")
    asked = priorities(application(bank, suit))
    check("a stored position counts the things as they stood",
          FLAT in asked and DEPOSIT not in asked, asked)
    check("the sheet does not bring a deleted thing back",
          previewed(bank, *rows)["verdict"] == "equal")
    bank.officer.must_send(f"loans/{loan_of(bank, suit)}/events", {
        "act": "add", "what": "loan.party", "role": "抵押人", "name": BORROWER,
        "id_type": "居民身份证", "id_number": NUMBER})
    text = application(bank, suit)
    check("a record that gives him a number and a second role leaves him liable",
          roles(bank, suit) == {BORROWER: "借款人"} and f"被申请人{BORROWER}" in text
          and "本金100,000.00元" in text and NUMBER in text, text)


def check_page(bank):
    row = case(3, DUE, 借款人证件号码=NUMBER, 借款人住所=HOME)
    [suit] = bank.import_cases(row)
    loan = loan_of(bank, suit)
    bank.officer.must_send(f"loans/{loan}/events", {
        "act": "add", "what": "loan.party", "role": "抵押人", "name": BORROWER,
        "id_type": "居民身份证", "id_number": NUMBER})
    people = bank.officer.must_send(f"loans/{loan}/records")["people"]
    text = application(bank, suit)
    check("roles add up, and an empty field erases nothing",
          sorted(one["role"] for one in people) == ["借款人", "抵押人"] and HOME in text
          and f"被申请人{BORROWER}" in text, (people, text))
    press(bank, suit, facts(bank, suit)["others"][0]["acts"][0], role="抵押人或出质人", kind="个人",
          name=OWNER, number=OWNERS_NUMBER, address=HOME, why="台账漏记")
    press(bank, suit, securities(bank, suit)["acts"][0], owner=OWNER, kind="抵押", object=FLAT,
          registered="不详")
    text = application(bank, suit, **{questions(bank, suit)[f"{FLAT}的优先受偿权"]: "支持"})
    check("staff add a mortgagor and her flat without its day",
          FLAT in priorities(text) and OWNERS_NUMBER in text, text)
    item = previewed(bank, row | {"抵押物": "望江路住宅一套", "抵押人": OWNER})
    check("a sheet's other words for it make no second thing", "写法不同" in str(item), item)


def check_unclear_role(bank):
    upload = bank.upload([case(4, DUE, 担保人=OWNER)])
    [column] = [one for one in upload.columns() if one["heading"] == "担保人"]
    check("担保人 needs a confirmed role", column["needs_confirmation"] and column["doubt"], column)
    upload.assign("担保人", "mortgagors")
    upload.preview()
    suit = f"台账{upload.carry_out(bank.reviewer)['id']}-0002"
    check("and may be the mortgagors", roles(bank, suit)[OWNER] == "担保物所有人",
          roles(bank, suit))


def check_settlement(bank):
    [suit] = bank.import_cases(case(5, DUE, 结案方式="调解", 裁判日="2024-12-23", 违约金="5000"))
    route, draft = f"suits/{suit}/motions", {"act": "draft", "kind": "enforcement"}
    said = [bank.officer.send(route, draft | answer)
            for answer in ({}, {"all_due": "尚有未到期的"})]
    check("a settlement's balance is enforced only if all of it is due",
          [status for status, _ in said] == [400, 409] and "登记判项" in str(said[1]), said)
    text = application(bank, suit, all_due="已全部到期")
    check("违约金 is no cost", "违约金5,000.00元" in text and "费用5,000.00" not in text, text)
    row = case(6, DUE, 其他费用="5000")
    [suit] = bank.import_cases(row)
    row["违约金"] = row.pop("其他费用")
    bank.import_cases(row)
    check("what an earlier import took for costs is not owed twice",
          bank.listed(suit)["owed"]["total"] == "108000.00", bank.listed(suit))


def check_damages_among_costs(bank):
    [suit] = bank.import_cases(case(17, DUE, 其他费用="5000"))
    month = {"合同编号": "AJ-17", "借款人": BORROWER, "余额基准日": "2026-11-03",
             "本金余额": "100000", "欠息": "3000"}

    def upload(**cells):
        sheet = bank.upload([month | cells])
        sheet.set_kind(sheet.survey["sheets"][0]["name"], "balances")
        return sheet

    for damages in ("0", "5200"):
        preview = upload(违约金=damages).preview()
        check(f"违约金 {damages} asks what the earlier costs were, and says how to answer",
              "5000.00 元可能含违约金" in str(preview) and "加一列“其他费用”" in str(preview),
              preview)
    upload(违约金="0", 其他费用="0").carry_out(bank.reviewer)
    check("the paid 违约金 is owed no more", bank.listed(suit)["owed"]["total"] == "103000.00",
          bank.listed(suit))


def check_shared_case(bank):
    secured = case(8, DUE, 抵押物=FLAT, 抵押人=BORROWER, 申请执行日="2024-12-30")
    suits = bank.import_cases(secured, secured | {"合同编号": "AJ-8B", "抵押物": "", "抵押人": ""})
    bank.officer.must_send(f"suits/{suits[0]}/judged", {
        "act": "receipt", "on": str(TODAY), "amount": "50000", "payer": "法院划转"})
    owed = [bank.listed(suit)["owed"]["total"] for suit in suits]
    check("a shared case pays its unsecured loan first", owed == ["103000.00", "53000.00"], owed)


def find(bank, text):
    return bank.officer.must_send("loans/find", {"text": text})


def check_search(bank):
    [suit] = bank.import_cases(case(7, DUE, 保证人="柏景行", 保证人证件号码=SURETYS_NUMBER,
                                    保证人电话="15410000077", 保证方式="连带"))
    [row] = find(bank, "15410000077")["loans"]
    shown = bank.officer.must_send("reveal", row["reveal"] | {"reason": "联系客户"})
    check("a guarantor's telephone finds the case, and can be revealed",
          row["found_in"] == "保证人柏景行，电话 154****0077" and shown == {"text": "15410000077"},
          row)
    bank.officer.must_send(f"suits/{suit}/events", {
        "act": "waive", "form": "unsued", "party": SURETYS_NUMBER, "why": "已核对合同",
        "mistake": "mistake"})
    check("who was entered by mistake finds nothing", not find(bank, SURETYS_NUMBER)["loans"])


def check_corrected_borrower(bank):
    row = case(18, DUE, 借款人="闻书遥")
    [suit] = bank.import_cases(row)
    bank.officer.must_send(f"suits/{suit}/events", {
        "act": "correct", "form": "fact", "source": "合同原件", "party": "闻书遥", "member": "name",
        "value": "温舒窈"})
    found = [[one["borrower"] for one in find(bank, name)["loans"]]
             for name in ("闻书遥", "温舒窈")]
    check("only the borrower's corrected name finds the case", found == [[], ["温舒窈"]], found)
    check("the list has it too", bank.listed(suit)["borrower"] == "温舒窈", bank.listed(suit))
    check("a sheet with either name changes nothing",
          [previewed(bank, one)["verdict"] for one in (row, row | {"借款人": "温舒窈"})]
          == ["equal", "equal"])


def check_stored_cases(bank):
    """Leaves the index as the upgrade does, with more cases than a few batches hold."""
    bank.import_cases(*(case(n, DUE) for n in range(100, 140)))
    bank.chain.stop_all()
    database = bank.chain.databases["bank"]
    database.sql("DELETE FROM loan_key")
    database.sql("UPDATE label_feed SET after_edit = 0, ledgers_until = after_record")
    bank.restart_on(TODAY)
    answers = [find(bank, SURETY)]
    settle()
    answers.append(find(bank, SURETY))
    check("an answer has the stored case, or says that it is incomplete",
          all(one["loans"] or one["is_behind"] for one in answers) and not answers[1]["is_behind"],
          answers)


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = LedgerBank(chain)
        for part in (check_sheet, check_later_owners, check_words_for_owners, check_words_in_loans,
                     check_named_priorities, check_page, check_unclear_role, check_settlement,
                     check_damages_among_costs, check_shared_case, check_search,
                     check_corrected_borrower, check_maximum_mortgage, check_stored_cases):
            part(bank)
    check.finish()


if __name__ == "__main__":
    main()
