#!/usr/bin/env python3
"""Agreements, consents and requests about personal data through the pages of staff and the phone,
with invented loans. The clock is put forward to let a consent expire and to destroy a loan."""
import json
import subprocess
from datetime import UTC, date, datetime, timedelta
from itertools import count

from support.bank.case_commands import CaseCommands
from support.consortium import Checks, Consortium, free_ports
from support.destruction import Office, order
from support.evidence_client import Api
from support.loans.scripted_loan import StaffClient
from support.suits.defendant_phone_checks import DefendantPhone
from support.waiting import until
from support.year.simulation import append_lines, set_simulated_date

from add_borrowers import parties
from agreements import PERSONAL_CREDIT

CREDIT = "personal_credit"
WISH = "我的电话换了 <b>Canary-Wish</b>"
check = Checks()


def refuses(what, answer, status, words=""):
    check(what, answer[0] == status and words in answer[1]["detail"], answer)


def items_of(staff, path):
    return [item for group in staff.ask(path)["groups"] for item in group["items"]]


def text_of(pdf):
    done = subprocess.run(["pdftotext", "-", "-"], input=pdf, capture_output=True, check=True)
    return "".join(done.stdout.decode().split())


class PrivacySetup:
    def __init__(self, chain):
        self.chain, self.office, self.numbers = chain, Office(chain, check), count()
        desk, port = CaseCommands(chain), free_ports(1)
        self.office.operators()
        append_lines(desk.config, f"pages_port: {port}")
        desk.set_up()
        self.officer, self.protection, self.chief = (StaffClient(port, desk.config, role, role)
                                                     for role in ("officer", "protection", "chief"))
        self.far = StaffClient(port, desk.config, "far", "officer", "别处支行")
        for person in (self.officer, self.protection, self.chief, self.far):
            person.sign_in()
        self.today = date.fromisoformat(self.officer.ask("session")["today"])
        rows = list(parties(chain.folder / "overdue"))
        self.contract = next(row["合同编号"] for row in rows if row["当事人类型"] == "保证人")
        rows.sort(key=lambda row: row["合同编号"] != self.contract)
        self.phone, self.guarantor, self.stranger = (
            DefendantPhone(desk, port, row["证件号码"]) for row in rows[:3])
        self.id = until(lambda: self.guarantor.ask("consents")["loans"])[0]["id"]
        self.path, self.data = f"loans/{self.id}/consents", f"loans/{self.id}/data"

    def day(self, ahead):
        return str(self.today + timedelta(ahead))

    def act(self, act, **body):
        return self.phone.call("POST", self.path, {"act": act, "agreement": CREDIT, **body})

    def credit(self):
        return next(one for one in self.phone.ask(self.path)["authorisations"]
                    if one["key"] == CREDIT)

    def in_force(self):
        return {name: self.credit()["current"][name] for name in ("version", "sm3")}

    def push(self, kind, phone, **fields):
        """Returns the refusal of a record of this moment, or an empty text."""
        status, _, said = Api(self.chain).post({
            "event_number": f"E{next(self.numbers)}", "source": "core", "kind": kind,
            "matter": self.contract,
            "fields": {"contract_no": self.contract, "subject.name": "张三",
                       "subject.id_number": phone.number,
                       "occurred_at": datetime.now(UTC).isoformat(timespec="milliseconds"),
                       **fields}})
        return "" if status < 300 else str(said)

    def inquire(self, purpose="贷后管理", phone=None):
        return self.push("credit.personal_inquiry", phone or self.phone, query_purpose=purpose,
                         inquiry_no=f"Q{next(self.numbers)}")

    def write(self, key="0", act="write", **changes):
        return self.protection.send(f"agreements/{key}/events", {
            "act": act, "agreement": CREDIT, "from": self.day(-9), **PERSONAL_CREDIT.text,
            **changes})

    def publication(self):
        draft = items_of(self.chief, "agreements")[0]
        return f"agreements/{draft['key']}/events", {"act": "publish", **draft["acts"][0]["with"]}

    def restart_in(self, days):
        self.chain.stop_all()
        set_simulated_date(self.day(days))
        self.chain.start_all()
        self.protection.sign_in()
        self.phone.sign_in()


def check_texts(w):
    refuses("a text needs a purpose that intake knows",
            w.write(needed="营销", free=""), 400, "贷后管理")
    w.write(body="草稿")
    check("a draft is not shown",
          "current" not in w.credit() and "text" not in w.credit()["grants"][0])
    path, seen = w.publication()
    refuses("the writer does not publish", w.protection.send(path, seen), 403)
    w.chief.ask(path, {**seen, "act": "return", "objection": "缺少条款"})
    draft = items_of(w.protection, "agreements")[0]
    check("the writer reads the objection", "缺少条款" in str(draft["facts"]), draft)
    w.write(draft["key"], "edit")
    refuses("only the text that was read is published", w.chief.send(path, seen), 409, "已修改")
    path, seen = w.publication()
    w.chief.ask(path, seen)
    refuses("a published version stays", w.protection.send(path, {"act": "discard"}), 409)
    refuses("and keeps its number", w.write(), 409, "版本号")
    w.act("show", **w.in_force())
    for version, ahead in (("2026.2", 0), ("2026.3", 30)):
        w.write(version=version, body=f"第一条\n新的条款{version}", **{"from": w.day(ahead)})
        w.chief.ask(*w.publication())
    grant = w.credit()["grants"][0]
    check("the agreed version is shown in full, beside the one in force",
          grant["text"]["body"] == PERSONAL_CREDIT.text["body"]
          and grant["text"]["sm3"] == grant["sm3"] and w.in_force()["version"] == "2026.2", grant)
    refuses("a superseded text cannot be agreed to",
            w.act("give", items=["授信审批"]), 409, "重新阅读")


def check_phone(w):
    for phone, more in ((w.phone, {}), (w.phone, {"valid_from": w.day(5)}), (w.guarantor, {})):
        assert not w.push("consent.grant", phone, consent_no=f"S{next(w.numbers)}", version="1",
                          agreement="个人征信授权", purposes="贷后管理", **more)
    check("an inquiry is recorded under the consent", not w.inquire())
    refuses("effects come first", w.act("withdraw"), 409, "影响")
    check("they name the inquiry", "个人征信" in w.act("foresee")[1]["effects"][0]["says"])
    done = w.act("withdraw")
    check("all grants end, also one that has not begun", w.credit()["state"] == "withdrawn", done)
    check("intake refuses the next inquiry", "已经撤回" in w.inquire())
    check("the guarantor's consent stays", not w.inquire(phone=w.guarantor))
    refuses("the contract is not withdrawn",
            w.act("foresee", agreement="contract"), 409, "不是授权")
    w.act("show", **w.in_force())
    refuses("nothing is ticked for the person", w.act("give", items=[]), 400, "必选")
    done = w.act("give", items=["授信审批", "贷后管理"])
    check("a new consent allows inquiries again", not w.inquire(), done)
    refuses("a second tap records nothing", w.act("give", items=["授信审批"]), 409)
    original = f"loans/{w.id}/records/{w.credit()['grants'][0]['record']}/files/1"
    pdf = until(lambda: w.phone.call("GET", original), lambda answer: answer[0] == 200)[1]
    check("its record holds the text", "新的条款2026.2" in text_of(pdf))
    for path in (w.path, w.data, f"{w.data}/json", f"{w.data}/pdf"):
        refuses("another customer finds nothing", w.stranger.call("GET", path), 404)


def check_renewals(w):
    def renew(items, **more):
        w.act("show", **w.in_force())
        before = len(w.credit()["grants"])
        assert w.act("give", items=items, **more)[0] == 200
        return len(w.credit()["grants"]) - before
    check("an unchanged renewal records nothing", renew(["贷后管理", "授信审批"]) == 0)
    limited = {"until": w.day(9)}
    check("other purposes or another last day are recorded, once", [
        renew(["授信审批"]), renew(["授信审批"], **limited), renew(["授信审批"], **limited),
        renew(["授信审批", "贷后管理"], **limited)] == [1, 1, 0, 1])


def check_counter(w):
    refuses("another sub-branch finds nothing", w.far.send(w.path), 404)
    person, path = w.officer.ask(w.path)["people"][0], f"{w.path}/1"
    check("the officer sees a masked name", person["name"].startswith("*"), person)
    body = {"party": person["party"], "agreement": CREDIT}
    w.officer.ask(path, {**body, "act": "show", **w.in_force()})
    giving = {**body, "act": "give", "items": ["授信审批"], "until": w.day(10)}
    refuses("the counter needs the signed paper", w.officer.send(path, giving), 400, "扫描件")
    w.officer.ask(path, giving, "scan/1")
    check("a narrower consent replaces the earlier one", w.inquire() and not w.inquire("授信审批"))


def check_requests(w):
    for what in ("correct", "erase", "credit"):
        assert w.act("ask", what=what, text=WISH)[0] == 200
    refuses("one request of a kind at a time",
            w.act("ask", what="erase", text="又"), 409, "正在办理")
    listed = {item["says"]: item for item in items_of(w.protection, "consents")}
    asked = date.fromisoformat(w.phone.ask(w.data)["requests"][0]["on"])
    check("a credit dispute has 20 days", listed["征信异议"]["due"] == str(asked + timedelta(20)))
    check("others do not read it",
          WISH in str(listed) and not items_of(w.far, "consents")
          and WISH not in str(w.officer.ask("consents"))
          and not w.guarantor.ask(w.data)["requests"])
    check("it is on the to-do list",
          "答复个人信息请求" in str(w.protection.ask("business")))
    correct, erase = (f"consents/{listed[name]['key']}/events" for name in ("更正信息", "删除信息"))
    done = {"outcome": "done", "ground": "已办理", "field": "phone", "value": "15430009999"}
    refuses("no erasure is promised too early", w.protection.send(erase, done), 409, "保存期限")
    refuses("a refusal needs a ground", w.protection.send(erase, {"outcome": "refused"}), 400)
    w.protection.ask(erase, {"outcome": "refused", "ground": "保存期限未满"})
    wrong = w.protection.send(correct, {**done, "value": "没有"})
    check("a wrong value answers nothing", wrong[0] in (400, 409), wrong)
    w.protection.ask(correct, done)
    refuses("a request is answered once", w.protection.send(correct, done), 409, "已答复")
    answers = [one.get("answer", {}).get("text") for one in w.phone.ask(w.data)["requests"]]
    check("the customer reads the answers", answers == [None, "保存期限未满", "已办理"], answers)
    w.act("ask", what="correct", text="民族有误")
    key = next(item["key"] for item in items_of(w.protection, "consents")
               if item["says"] == "更正信息")
    w.protection.ask(f"consents/{key}/events", {**done, "field": "note", "value": "民族为回族"})
    check("requests are stored encrypted", not any(
        b"Canary-Wish" in path.read_bytes() for path in w.chain.databases["bank"].files()
        if path.is_file()))


def check_data(w):
    drafted = w.officer.ask("drafts", {"loans": [w.id]})["drafts"][0]
    check("the loan can still be sued", drafted.get("reference"), drafted)
    w.officer.ask(f"suits/{w.id}")
    data = until(lambda: w.phone.ask(w.data), lambda now: "贷后管理" in str(now["looks"]))
    told = str([data["looks"], [kind["name"] for kind in data["kept"]]])
    check("looks name unit and role, but no person and no suit",
          "云汀分行" in told and "经办" in told and "行员" not in told and "诉" not in told, told)
    copy = until(lambda: w.phone.ask(f"{w.data}/json"),
                 lambda now: all("certificate" in record for record in now["records"]))
    party = next(record for record in copy["records"] if record["kind"] == "loan.party")
    check("the copy has the corrected value", "15430009999" in str(party["fields"]), party)
    (w.chain.folder / "own.gzcert").write_text(party["certificate"], "utf-8")
    verified = w.chain.verify(w.chain.folder / "own.gzcert")
    check("its certificate verifies", verified[0] == 0, verified)
    for text in (json.dumps(copy), text_of(w.phone.call("GET", f"{w.data}/pdf")[1])):
        check("a copy is of one person", w.phone.number in text and w.guarantor.number not in text)
    text = text_of(w.protection.ask(f"{w.path}/2/copy"))
    check("also at the counter", w.guarantor.number in text and w.phone.number not in text
          and "15430009999" not in text)
    return party["id"]


def check_stored_only(w):
    now = f"{w.day(31 * 366 - 1)}T09:00:00+08:00"

    def inquire(phone):
        return w.push("credit.personal_inquiry", phone, query_purpose="贷后管理", occurred_at=now,
                      inquiry_no=f"Q{next(w.numbers)}")
    assert not w.push("consent.grant", w.phone, consent_no="LAST", version="1", occurred_at=now,
                      agreement="个人征信授权", purposes="贷后管理")
    check("a refused erasure stops nothing while the loan is unpaid", not inquire(w.phone))
    repaid = Api(w.chain).post({
        "event_number": "repaid", "source": "core", "kind": "loan.repayment", "matter": w.contract,
        "fields": {"contract_no": w.contract, "note_no": "1", "occurred_at": now,
                   "principal": "9000000.00", "interest": "0.00", "penalty": "0.00"}})
    check("afterwards that person's data is only stored",
          "只作保存" in inquire(w.phone) and not inquire(w.guarantor), repaid)
    w.officer.sign_in()
    refuses("and the loan is not exported", w.officer.send("exports", {
        "contracts": w.contract, "kind": "存证证书", "reason": "监管检查"}), 409, "只作保存")


def check_years_later(w, record):
    w.restart_in(31 * 366)
    check("a consent expires, and a later text comes into force",
          (w.credit()["state"], w.in_force()["version"]) == ("over", "2026.3"))
    check("an open request is overdue", items_of(w.protection, "consents")[0]["tone"] == "bad")
    check_stored_only(w)
    w.restart_in(62 * 366)
    done = order(w.office, record)
    check("requests are destroyed with their loan", done.returncode == 0
          and not items_of(w.protection, "consents")
          and "答复个人信息请求" not in str(w.protection.ask("business")), done)


def main():
    with Consortium() as chain:
        w = PrivacySetup(chain)
        for part in (check_texts, check_phone, check_renewals, check_counter, check_requests):
            part(w)
        check_years_later(w, check_data(w))
    check.finish()


if __name__ == "__main__":
    main()
