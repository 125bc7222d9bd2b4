#!/usr/bin/env python3
"""Suits change hands at a bank, and its staff file is checked against the known sub-branches. All
people are invented."""
import io
import zipfile

from support.bank.case_commands import run_with_stdin
from support.bank.staff_ui import PASSWORD, StaffUiSetup
from support.consortium import Checks, Consortium
from support.http_api.list_export import export_list_to_excel, list_export_body
from support.named_accounts import NamedAccounts
from support.page_client import PageClient
from support.waiting import until

HOUSE = "云汀分行"
PEOPLE = {"yu": "于雅静", "cao": "曹文博", "sun": "孙丽", "he": "何平"}
check = Checks()


def expect(what, answer, status, words=""):
    check(what, answer[0] == status and words in str(answer[1]), answer)


def case(world, user, *words):
    done = run_with_stdin(PASSWORD, "case", *words, "--user", user, "--socket", world.chain.socket)
    assert done.returncode == 0, done.stderr


def sign_in(house, user):
    client = PageClient(house.port)
    client.start_session(user=user, password=PASSWORD)
    return client


def suits(who):
    return {row["reference"]: row for row in who.call("GET", "suits")[1]["suits"]}


def owners(who):
    return {row.get("owner") for row in who.call("GET", "today?duties=all")[1]["duties"]
            if row["code"] == "hand_in"}


def choice_of(act, user):
    return next((one for one in act["fields"][0]["choices"] if one.startswith(PEOPLE[user])), None)


def hand(who, references, user, reason="分工调整"):
    status, form = who.call("POST", "handovers/form", {"suits": references})
    if status != 200:
        return status, form
    return who.call("POST", "handovers", {"suits": references, "reason": reason,
                                          "to": choice_of(form, user) or user})


def act_of(viewer, user, key):
    return next(act for act in viewer.accounts()[user]["acts"] if act["key"] == key)


def check_handing(house, approved):
    yu, feng, cao = (sign_in(house, user) for user in ("yu", "feng", "cao"))
    rows = until(lambda: suits(feng), lambda found: len(found) == 9)
    far = next(key for key, row in rows.items() if row["sub_branch"] != "澜屿支行")
    expect("another sub-branch cannot take a suit", hand(cao, [far], "sun"), 404)
    expect("nor be given one", hand(feng, [far], "cao"), 400, "接手人")
    expect("an officer cannot take a colleague's", hand(house.sun, [far], "sun"), 403, "于雅静")
    expect("a reason is needed", hand(yu, [far], "sun", " "), 400, "移交原因")
    expect("one unknown suit stops all", hand(feng, [far, "NO-SUIT"], "sun"), 404)
    check("nothing has moved", {row["officer"] for row in suits(feng).values()} == {"于雅静"})
    form = next(form["act"] for place in feng.call("GET", "settings")[1]["places"]
                for form in place["forms"] if form["key"] == "service")
    feng.call("POST", "settings", {
        **{one["key"]: one.get("known", "") for one in form["fields"]}, **form["with"],
        "act": "service", "plaintiff/service/receiver": "于雅静", "reason": "分工"})
    expect("all move at once, but she is still the addressee", hand(yu, list(rows), "sun"), 200,
           "9 件案件已移交给孙丽。于雅静仍是代理人或法院文书的收件人")
    check("the list keeps the drafter beside the officer",
          {(row["drafted_by"], row["officer"]) for row in suits(feng).values()}
          == {("于雅静", "孙丽")})
    check("the tasks follow", owners(feng) == {"孙丽"}, owners(feng))
    check("so does the list of filings",
          {row["officer"] for row in feng.call("GET", "filings")[1]["cases"]} == {"孙丽"})
    page = house.sun.call("GET", f"suits/{approved}")[1]
    check("the approval stands, and the successor may file and drop", page["officer"] == "孙丽"
          and page["state"] == "approved" and page["refused"]["file"] == ""
          and page["refused"]["drop"] == "", page["refused"])
    check("the history says who and why", any(
        (event["what"], event.get("by")) == ("案件由于雅静移交给孙丽：分工调整", "于雅静")
        for event in page["history"]), page["history"])
    check("the former officer may not drop it",
          yu.call("GET", f"suits/{approved}")[1]["refused"]["drop"] != "")
    listed = cao.call("GET", "officers")[1]["officers"]
    check("a sub-branch counts only its own suits",
          sum(one["open"] for one in listed) == len(suits(cao)) < 9, listed)
    return feng, next(key for key in rows if key != approved)


def check_moving_and_leaving(house, feng, drafted):
    sec, ops = house.sec, house.ops
    assert sec.change_account("sun", "move", role="复核", unit=HOUSE)[0] == 200
    check("the approver of a move is asked for a successor",
          "9 件未结案件调岗后无权办理" in act_of(ops, "sun", "allow")["says"])
    expect("who may be named later", ops.change_account("sun", "allow"), 200,
           "9 件未结案件尚未移交")
    refused = house.sun.sign_in().call("GET", f"suits/{drafted}")[1]["refused"]
    check("nobody reviews a suit of which she is the officer", "本人经办" in refused["approve"]
          and drafted not in str(house.sun.call("GET", "reviews")[1]), refused)
    check("the tasks wait for a successor", owners(feng) == {None}, owners(feng))
    expect("the security administrator names one", sec.change_account(
        "sun", "hand_over", successor=choice_of(act_of(sec, "sun", "hand_over"), "he")),
        200, "9 件")
    form = act_of(sec, "he", "leave")
    check("the form for leaving counts the suits, and offers who can take them all",
          "9 件未结案件" in form["says"] and choice_of(form, "cao") is None, form)
    expect("a wrong successor stops the leaving",
           sec.change_account("he", "leave", successor="cao"), 400)
    expect("the suits go with it",
           sec.change_account("he", "leave", successor=choice_of(form, "yu")), 200,
           "9 件案件已移交给于雅静")
    check("and so do the tasks", owners(feng) == {"于雅静"}, owners(feng))
    lines = house.aud.call("POST", "log", {"thing": drafted, "group": "案件办理"})[1]["lines"]
    acts = [line["act_label"] for line in lines if "移交" in line["act_label"]]
    check("the suit's audit lines name each hand-over",
          acts == ["离职注销并移交案件", "移交案件", "移交案件"], lines)
    story = [event["what"] for event in sec.accounts()["he"]["story"]]
    check("the register has each person's own history, oldest first",
          story[-1] == "离职注销" and story.count("申请开立账号") == 1, story)


def upload(house, content):
    if isinstance(content, str):
        content = f"工号,姓名,角色,机构\r\n{content}\r\n".encode("gbk")
    return house.sec.call_with_one_time_code("POST", "accounts", {"act": "import"},
                                             {"file/1": ("file", content)})


def export(house):
    """Saves the register with the columns that an import reads, and one that it ignores."""
    names = ["分组", "状态", "工号", "姓名", "登录名", "角色", "机构", "培训有效期"]
    rows = [["", one["state"], one["staff"]["number"], one["title"], one["key"],
             one["staff"]["role"], one["staff"]["unit"], one["staff"].get("trained_until", "")]
            for one in house.sec.accounts().values()]
    columns = [{"name": name, "type": "date" if name == "培训有效期" else "text"} for name in names]
    return export_list_to_excel(house.sec,
                                list_export_body([], rows, columns=columns, title="人员清单")).body


def check_staff_file(house):
    units = act_of(house.sec, "sun", "move")["fields"][1]["choices"]
    check("a form offers the known units", {HOUSE, "青棠支行", "澜屿支行"} < set(units), units)
    for number, unit in enumerate(("青堂支行", "云汀分行青棠支行", "青棠"), 91):
        expect(f"{unit} is taken", upload(house, f"{number},甲,经办,{unit}"), 200, "申请开立 1 人")
        check("with the nearest name for its approver",
              "最接近的是“青棠支行”" in house.ops.accounts()[str(number)]["staff"]["unit_warning"])
    expect("a new sub-branch is possible", upload(
        house, "2,乙,经办,青松支行（新设）\r\n,,,\r\n3,丙,复核,青松支行"), 200, "申请开立 2 人")
    check("and its approver is warned",
          "最接近的是“青棠支行”" in house.ops.accounts()["3"]["staff"]["unit_warning"])
    expect("in a form too", house.sec.change_account("sun", "move", role="复核", unit=units[-1],
                                                     new_unit="白露支行"), 200, "“白露支行”未见于")
    assert upload(house, "007147,何雨晴,经办,青棠支行")[0] == 200
    expect("lost zeros open no second account", upload(house, "7147,何雨晴,经办,青棠支行"), 200,
           "申请开立 0 人")
    expect("who has left is named", upload(house, f"H1,何平,经办,{HOUSE}"), 200, "何平已离职")
    expect("an account that outlives its owner's leaving is named", upload(
        house, "工号,姓名,角色,机构,状态\n7147,何雨晴,经办,青棠支行,离职\n".encode()), 200,
        "账号尚未注销")
    expect("other columns are named", upload(
        house, "姓名,手机号,工号,角色,机构\n丁,13800000000,4,经办,青棠支行\n".encode()), 200,
        "已忽略的列：手机号")
    template = house.sec.call("GET", "accounts/template")[1]
    with zipfile.ZipFile(io.BytesIO(template)) as book:
        check("the template has its name, an example and the roles",
              'name="人员名单"' in book.read("xl/workbook.xml").decode() and all(
                  words in book.read("xl/worksheets/sheet1.xml").decode()
                  for words in ("张三（示例）", "经办、复核")))
    expect("the exported list changes nothing", upload(house, export(house)), 200,
           "申请开立 0 人，更新培训 0 人")
    expect("4,000 are asked for", upload(house, "\r\n".join(
        f"{50000 + n},职员{n},经办,青棠支行" for n in range(4000))), 200, "申请开立 4000 人")


def main():
    with Consortium() as chain:
        world = StaffUiSetup(chain)
        world.start()
        case(world, "yu", "draft", "--all")
        port = int(world.environment["BANK"].rpartition(":")[2])
        reader = PageClient(port)
        reader.start_session(user="feng", password=PASSWORD)
        approved = min(until(lambda: suits(reader), lambda found: len(found) == 9))
        case(world, "feng", "approve", approved, "--confirm")
        house = NamedAccounts(world.bank, database=chain.databases["bank"])
        house.sign_in_administrators(port)
        house.sun = house.add_staff("sun", "officer", HOUSE, person="孙丽")
        house.add_staff("he", "officer", HOUSE, person="何平", number="H1")
        check_moving_and_leaving(house, *check_handing(house, approved))
        check_staff_file(house)
    check.finish()


main()
