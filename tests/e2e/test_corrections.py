#!/usr/bin/env python3
"""A correction counts everywhere: in the paper that the court has, in the lists and on the phone.
A draft that records have overtaken is neither approved nor filed; of one that the court has, staff
are told both values; a supplement brings what the court asked for."""
import json
from datetime import datetime, timedelta
from decimal import Decimal

from support.bank.case_commands import run_with_stdin
from support.bank.filing_bank import open_task_names
from support.bank.suit_corrections import (
    BankWithWebUi, DraftedSuit, documents_by_slot, filed_pdf_text)
from support.consortium import Checks, Consortium, count, run
from support.court.mock_court import CHINA
from support.page_client import PageClient
from support.robots.fake_robot import FakeRobot
from support.vouchers import CORRECTION, records, text_of, voucher, write
from support.waiting import until

PHONE_PASSWORD = "a borrower's long password"
OTHER_NUMBER = "379999198704120115"


class Phone(PageClient):
    ask = PageClient.call

    def __init__(self, desk, number):
        added = run_with_stdin(f"{number}\n{PHONE_PASSWORD}", "account", "add",
                               "--config", desk.config, "--role", "borrower", "--by", "test")
        assert added.returncode == 0, added.stderr
        super().__init__(desk.port, "phone")
        self.start_session(id_number=number, password=PHONE_PASSWORD)

    def loans(self):
        return self.ask("GET", "home")[1]["loans"]


def changes(shown):
    return [(c["before"], c["after"]) for c in shown.get("changes", [])]


def check_overtaken_draft(desk, check, suit):
    """By a file; the contract's record alone is corrected, and the party's had said the same."""
    old = suit.borrower["phone"]
    waiting = desk.todo_counts("feng")["approve"]
    now = f"{datetime.now(CHINA):%Y-%m-%d %H:%M:%S}"
    taken = desk.chain.submit(write(desk.chain.folder / "phone", "correction_1.txt", CORRECTION, [
        f"F1|{suit.number}|{suit.event_number('loan.contract')}|手机号|15400000001|空号|{now}"]),
                              False)
    assert count(taken, "accepted") == 1, taken
    status, said = suit.approve()
    check("a draft with the old telephone is not approved: from what to what, and what to do",
          status == 1 and all(word in said for word in (old, "15400000001", "重新起草")), said)
    status, said = desk.pages["feng"].ask("POST", f"suits/{suit.reference}/review",
                                          {"act": "approve", "version": 1, "confirm": True})
    check("nor on its page", status == 409 and "15400000001" in said["detail"], said)
    check("never says 「待您复核」: a draft whose telephone was corrected",
          until(lambda: desk.todo_counts("feng")["approve"] == waiting - 1)
          and desk.todo_counts("yu")["redraft"] == 1)


def check_overtaken_approval(desk, check, suit):
    suit.redraft()
    assert suit.approve()[0] == 0
    check("a new draft has the corrected value, and waits to be handed in",
          "复核通过，待提交" in suit.filing_page()["case"]["says"] and not changes(suit.show()),
          suit.filing_page())
    suit.correct_field(suit.event_number("loan.party"), "name", "林晓岚")
    for way in ([], ["--site"]):
        status, said = desk.ask("yu", "file", suit.reference, *way)
        check(f"an approved one with the old name is not filed {way}",
              status == 1 and suit.borrower["name"] in said and "林晓岚" in said, said)
    _, answer = desk.pages["yu"].ask("POST", "filings/site", {"references": [suit.reference]})
    check("nor in a batch", not answer["filed"] and "林晓岚" in answer["refused"][0]["why"], answer)
    status, said = desk.ask("yu", "check", suit.reference)
    check("never says 「法院可以收件」: a name that was corrected since the draft",
          status == 1 and "林晓岚" in said and not desk.court.lines, said)
    case, page = suit.filing_page(), desk.get_page(f"suits/{suit.reference}")
    check("never says 「复核通过，待提交」: a name that was corrected since the approval",
          "复核通过，待提交" not in json.dumps(case, ensure_ascii=False) and not case["acts"]
          and until(lambda: "hand_in" not in desk.todo_counts("yu")) and page["refused"]["file"]
          and changes(page) == [(suit.borrower["name"], "林晓岚")], (case, page["refused"]))
    check("the lists know him by the corrected name",
          until(lambda: suit.row_in_suit_list().get("is_changed"))
          and suit.row_in_suit_list()["borrower"] == suit.filing_page()["case"]["borrower"]
          == "林晓岚", suit.row_in_suit_list())


def check_following(desk, check, suit):
    """The suit is approved, and its name was corrected since."""
    mark, whole = desk.poll_changes("filings")
    listed = {"news": {"approved": whole["cases"][0]["news"]["approved"]},
              "progress": {"code": "ready", "label": "待提交", "tone": "info"},
              "officer": "yu", "officer_id": whole["cases"][0]["officer_id"]}
    check("a page that has all is told nothing",
          whole["cases"] == [suit.filing_page()["case"] | listed]
          and "gone" not in whole and desk.poll_changes("filings", mark)[1] is None
          and until(lambda: desk.poll_changes("today", desk.poll_changes("today")[0])[1] is None),
          whole)
    check("with another's mark, or with none that is one, it gets all",
          desk.poll_changes("filings", mark,
                            "feng")[1] == desk.poll_changes("filings", mark + "x")[1] == whole)
    today = desk.poll_changes("today")[0]
    suit.redraft()
    check("a suit that was drafted anew has gone from the list, and today is another",
          [desk.poll_changes("filings", mark)[1][m]
           for m in ("cases", "gone")] == [[], [suit.reference]]
          and until(lambda: desk.poll_changes("today", today)[1]))


def check_filled_in(desk, check, suit):
    contract, party = suit.event_number("loan.contract"), suit.event_number("loan.party")
    assert "bp" not in suit.text["contract"]
    first = suit.correct_field(contract, "加点（基点）", "57")
    second = suit.correct_field(first, "value", "67")
    suit.correct_field(second, "rate_bp", "75")
    suit.correct_field(suit.event_number("loan.drawdown"), "payee.name", "林晓岚")
    phone = suit.correct_field(party, "phone", "15400000002")
    for what, offer, word in (
            ("a value that the field behind it would not take", (phone, "value", "空号"), "手机号"),
            ("another field in its place", (phone, "field", "address"), "另行登记"),
            ("another loan", (party, "合同编号", "X-1"), "重新登记"),
            ("what robots bring, at a party", (party, "工作单位", "某公司"), "起诉信息采集")):
        refusal = suit.try_correct_field(*offer)[1]
        check(f"refused, with what to do: {what}", word in refusal, refusal)
    answers = desk.chain.folder / "answers.json"
    answers.write_text(json.dumps({"contract": {"bp": "1"}, "defendants": [
        {"id_number": suit.borrower["id_number"], "phone": "15499999999"}]}), encoding="utf-8")
    text = suit.redraft("--answers", answers)  # at once: the courts have yet to sign
    check("a field that the record lacked is filled in, by the last of three corrections; "
          "they go before what staff answer",
          (text["contract"]["bp"], text["defendants"][0]["phone"]) == ("75", "15400000002"), text)
    _, line = suit.file()
    complaint = filed_pdf_text(desk, documents_by_slot(line)["complaint"])
    check("the paper that the court has says the corrected values, and not the old ones",
          "林晓岚" in complaint and "15400000002" in complaint
          and suit.borrower["phone"] not in complaint, complaint)
    note = filed_pdf_text(desk, next(e for e in line["evidence"] if "借据" in e["name"]))
    corrections = [r["id"] for r in records(desk.chain, "--contract", suit.number)
                   if r["kind"] == "evidence.correction"]
    check("its loan note says that it was corrected, and by which records",
          "林晓岚（已更正" in note and sum(number in note for number in corrections) >= 5, note)


def check_at_court(desk, check, suit):
    party = suit.event_number("loan.party")
    suit.correct_field(party, "phone", "15400000003")
    filing = desk.wait_for_filing(suit.reference, open_task_names)
    check("of a suit that the court has, staff get a task with both values", open_task_names(filing)
          == {"changed"} and changes(filing["tasks"][0]) == [("15400000002", "15400000003")]
          and changes(suit.filing_page()) and desk.todo_counts("yu")["changed"] == 1, filing)
    check("the filing stays as it is", filing["state"] == "filed"
          and len(desk.court.lines[suit.reference]) == 1)


def check_supplement(desk, check, suit):
    reasons = [{"pointer": pointer, "code": code, "detail": detail, "hinders": "acceptance"}
               for pointer, code, detail in (
                   ("/participants", "defendant_unclear", "请补充被告的联系电话"),
                   ("/documents", "service_address_missing", "请补交送达地址确认书"),
                   ("/elements/jurisdiction_clause", "jurisdiction_unclear", "请写明管辖条款"))]
    with desk.court.lock:
        desk.court.set_filing_state(suit.reference, "supplement_due", supplement={
            "due_by": f"{datetime.now(CHINA) + timedelta(days=7):%Y-%m-%d}", "reasons": reasons})
        desk.court.statuses[suit.reference]["docket"][-1]["text"] = "被告电话打不通"
    desk.wait_for_filing(suit.reference, lambda f: "supplement_due" in open_task_names(f))
    check("the clerk's own words stand on both pages", "被告电话打不通"
          == suit.filing_page()["clerk_says"] == desk.get_page(
              f"suits/{suit.reference}")["clerk_says"])
    status, said = desk.ask("yu", "file", suit.reference)
    check("no supplement is made of the old papers", status == 1 and "15400000003" in said, said)
    suit.redraft()
    answers = [a["answer"] for a in suit.filing_page()["answers"]]
    check("never says 「本项有新内容」: the same paper again, and a clause as it was",
          answers == ["new", "same", "none"], answers)
    answer, line = suit.file("-B1")
    check("the supplement has the corrected complaint, and the paper that was asked for",
          "15400000003" in filed_pdf_text(desk, documents_by_slot(line)["complaint"])
          and "service_address" in documents_by_slot(line)
          and "authority" not in documents_by_slot(line)
          and [a["answer"] for a in answer["answers"]] == answers, line)
    check("which settles both tasks", not open_task_names(
        desk.wait_for_filing(suit.reference, lambda f: not open_task_names(f))))


def check_task_ends(desk, check, suit):
    party = suit.event_number("loan.party")
    suit.correct_field(party, "phone", "15400000004")
    desk.wait_for_filing(suit.reference, open_task_names)
    for user, reason in (("yu", ["--reason", "已电话告知法院"]), ("feng", [])):
        assert desk.ask(user, "done", suit.reference, "--task", "changed", *reason)[0] == 0
    suit.correct_field(party, "address", "山东省云汀市青棠区新街1号")
    task = desk.wait_for_filing(suit.reference, open_task_names)["tasks"][0]
    check("what was seen to is not told again", [after for _, after in changes(task)]
          == ["山东省云汀市青棠区新街1号"], task)
    suit.correct_field(party, "address", changes(task)[0][0])
    check("a task ends where its change is undone", not open_task_names(
        desk.wait_for_filing(suit.reference, lambda f: not open_task_names(f))))


def check_phone(desk, check, suit):
    """The guarantor was recorded with another's number; the settings know him by that."""
    guarantor = suit.text["defendants"][1]
    wrong, right = Phone(desk, guarantor["id_number"]), Phone(desk, OTHER_NUMBER)
    assert until(wrong.loans) and not right.loans()
    suit.correct_field(suit.event_number("loan.party", 1), "证件号码", OTHER_NUMBER)
    suit.correct_field(suit.event_number("loan.party"), "name", "云汀市更正商贸有限公司")
    check("the phone shows the loan to whose number it is, with the corrected name",
          until(lambda: [loan["debtor"] for loan in right.loans()]
                == ["云汀市更正商贸有限公司"]) and not wrong.loans(), right.loans())
    defendants = suit.redraft()["defendants"]
    check("what the settings say of him stays his", len(defendants) == 2
          and defendants[1] == {**guarantor, "id_number": OTHER_NUMBER}, defendants)


def check_repayment(desk, check, suit):
    """It names a note that is not there, until that is corrected."""
    note, result = suit.text["notes"][0]["no"], suit.text["result"]
    assert suit.approve()[0] == 0
    stray = suit.push_repayment("JJ-X", interest="100.00", balance=result["principal"])
    status, said = desk.ask("yu", "file", suit.reference)
    check("a repayment that finds no note stops the filing", status == 1 and "JJ-X" in said, said)
    suit.correct_field(stray, "借据编号", note)
    status, said = desk.ask("yu", "file", suit.reference)
    check("a repayment since the draft stops the filing, with both sums",
          status == 1 and f"{Decimal(result['total']):,}元" in said and "累计还款" in said, said)
    less = Decimal(result["total"]) - Decimal(suit.redraft()["result"]["total"])
    out = desk.chain.folder / "repayments.pdf"
    voucher(desk.chain, "repayments", out, "--contract", suit.number)
    check("claim and voucher have it under the corrected note", 100 <= less < 101
          and "原登记JJ-X" in text_of(out), (less, text_of(out)))


def check_held(desk, check, suit):
    """A busy court has taken nothing yet."""
    desk.court.faults = ["busy"] * 100
    assert suit.approve()[0] == 0 and desk.ask("yu", "file", suit.reference)[0] == 0
    suit.correct_field(suit.event_number("loan.party"), "phone", "15400000005")
    filing = desk.wait_for_filing_state(suit.reference, "held")
    desk.court.faults = []
    check("papers that have not left yet are held", open_task_names(filing) == {"defects"}
          and suit.reference not in desk.court.lines, filing)
    suit.redraft()
    check("and newer ones go in their place", "15400000005" in json.dumps(suit.file()[1]))


def check_site(desk, check, suit):
    """Of a court without an interface; no robot is at work."""
    def file():
        return desk.ask("yu", "file", suit.reference, "--site")

    def redraft():
        suit.redraft("--answers", answers)
        assert suit.approve()[0] == 0

    answers = desk.chain.folder / "answers.json"
    answers.write_text(json.dumps({"court": "云汀市望海区人民法院"}), encoding="utf-8")
    permitted = run("robot", "permission", "法院立案网站", "--by", "test", "--document", "1号",
                    "--hours", "00:00-24:00", "--every-day", "--rate", 10,
                    "--socket", desk.chain.socket)
    assert permitted.returncode == 0, permitted.stderr
    redraft()
    suit.correct_field(suit.event_number("loan.party"), "phone", "15400000006")
    status, said = file()
    check("no robot is given the old telephone", status == 1 and "15400000006" in said, said)
    redraft()
    assert file()[0] == 0
    suit.correct_field(suit.event_number("loan.party"), "phone", "15400000007")
    filing = desk.wait_for_filing_state(suit.reference, "held")
    check("a task that no robot has begun is taken back", open_task_names(filing) == {"defects"},
          filing)
    redraft()
    check("and given anew", file()[0] == 0 and desk.filings()[suit.reference]["state"] == "sent")


def check_robot(desk, check, suit):
    """It has the task that check_site has given, and has come to the last button."""
    robot = FakeRobot(desk.chain.socket, None, None, None)
    robot.call("account", system="法院立案网站", name="lian", by="test",
               values={"地址": "http://127.0.0.1:1/", "用户": "lian", "密码": "Lian@2026"})
    task = robot.call("lease", browser="1", version="played")["task"]
    robot.lease = task["lease"]

    def refusal():
        return robot.call("beat", task=task["id"], steps=[], submits=True).get("refusal")
    check("a robot may submit what is up to date", not refusal())
    suit.correct_field(suit.event_number("loan.party"), "phone", "15400000008")
    said = refusal()
    check("and not what was overtaken while it typed", said and "154" not in said, said)
    robot.call("end", task=task["id"], outcome="stopped", why=said, steps=[], saved={"begun": {}})
    filing = desk.wait_for_filing(suit.reference, lambda f: open_task_names(f) == {"defects"})
    check("which is held then", (filing["state"], open_task_names(filing)) == ("held", {"defects"}),
          filing)


def check_settled(check, suit):
    for note, owed in zip(suit.text["notes"], suit.text["result"]["notes"], strict=True):
        parts = {part: owed[part] for part in ("principal", "interest", "penalty", "compound")}
        suit.push_repayment(note["no"], balance="0.00", **parts)
    status, said = suit.approve()
    check("who has paid everything is not sued", status == 1 and "“0.00元”" in said
          and "放弃起诉" in said and suit.show()["state"] == "dropped", said)


def check_harmless_record(check, suit):
    suit.correct_field(suit.event_number("loan.party"), "name", suit.borrower.get("name")
                       or suit.borrower["operator"]["name"])
    status, shown = suit.approve()
    check("a correction that changes nothing stops nothing", status == 0 and not changes(shown),
          shown)


def check_expiry(desk, check, suit):
    def expiry():
        return next(s["expiry"] for s in desk.get_page("suits")["suits"]
                    if s["reference"] == suit.reference)
    guarantor, before = suit.text["defendants"][1]["name"], expiry()
    suit.push_record("loan.notice", {"notice_no": "1", "notice_kind": "催收函", "channel": "信函",
                                     "delivery": "已签收", "party.name": guarantor})
    check("the right that ends first is the guarantor's period, until a letter has reached him",
          before.get("guarantor") == guarantor and until(lambda: "guarantor" not in expiry())
          and expiry()["on"] >= before["on"], (before, expiry()))


def main():
    check = Checks()
    with Consortium() as chain:
        desk = BankWithWebUi(chain)
        drafts = desk.ask("yu", "draft", "--all")[1]["drafts"]
        assert until(lambda: len(desk.get_page("suits")["suits"]) == len(drafts))
        suits = [DraftedSuit(desk, d["reference"]) for d in drafts]
        owner = next(s for s in suits
                     if s.borrower["kind"] == "person" and "bp" not in s.text["contract"])
        firm = next(s for s in suits if len(s.text["defendants"]) == 2)
        paying, paid, untouched, waiting, on_site = [s for s in suits if s not in (owner, firm)][:5]
        check_overtaken_draft(desk, check, owner)
        check_overtaken_approval(desk, check, owner)
        check_following(desk, check, owner)
        check_filled_in(desk, check, owner)
        check_at_court(desk, check, owner)
        check_supplement(desk, check, owner)
        check_task_ends(desk, check, owner)
        check_expiry(desk, check, firm)
        check_phone(desk, check, firm)
        check_repayment(desk, check, paying)
        check_held(desk, check, waiting)
        check_site(desk, check, on_site)
        check_robot(desk, check, on_site)
        check_settled(check, paid)
        check_harmless_record(check, untouched)
        desk.court.close()
    check.finish()


if __name__ == "__main__":
    main()
