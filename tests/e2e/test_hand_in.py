#!/usr/bin/env python3
"""A suit that staff take to court themselves is at court like one that went online, in the version
that they handed in. If GUZHENG_PREVIOUS names a release that knows no such filings, the script also
runs that release on the same database."""
import io
import json
import os
import urllib.request
import zipfile
from datetime import datetime, timedelta, timezone
from decimal import Decimal

from support import consortium
from support.bank.case_commands import PASSWORDS
from support.bank.filing_bank import COURTS, FilingBank, open_task_names
from support.bank.staff_forms import progress_entry
from support.consortium import Checks, Consortium, free_ports
from support.court.judgment_files import make_court_pdf
from support.suits import motions
from support.suits.settlements import pdf_text
from support.waiting import is_listening, until

from suit_year_loan import half_fee, yuan

SCAN = make_court_pdf(["收件凭证"])
PREVIOUS = os.environ.get("GUZHENG_PREVIOUS")


def today(days=0):
    return (datetime.now(timezone(timedelta(hours=8))) + timedelta(days)).date().isoformat()


def grouped(amount):
    whole, fen = amount.split(".")
    return f"{int(whole):,}.{fen}"


class Bank(FilingBank):
    """Its platform serves none of its courts."""
    branch = "云汀分行"

    def __init__(self, chain, check):
        super().__init__(chain, [{**COURTS[0], "name": "示范县人民法院"}])
        self.check, self.port = check, free_ports(1)
        with open(self.config, "a", encoding="utf-8") as config:
            config.write(f"pages_port: {self.port}\n")
        self.set_up()
        self.sign_in()

    def sign_in(self):
        until(lambda: is_listening(self.port))
        self.yu, self.feng = (motions.BankStaffClient(self.port, name, PASSWORDS[name])
                              for name in ("yu", "feng"))

    def restart(self, program=consortium.PROGRAM, *statements):
        self.chain.stop("bank")
        for statement in statements:
            self.chain.databases["bank"].sql(statement)
        own, consortium.PROGRAM = consortium.PROGRAM, program
        self.chain.start("bank")
        consortium.PROGRAM = own
        self.chain.wait_ready()
        self.sign_in()

    def hand_in(self, *suits, **answers):
        """Returns the reasons of the refusals."""
        said = self.yu.must_send("hand-ins", {"references": [one.reference for one in suits],
                                              "on": today(), **answers})
        return [one["why"] for one in said["refused"]]


class Suit:
    def __init__(self, w, reference):
        self.w, self.reference, self.path = w, reference, f"suits/{reference}"
        first = self.page()
        self.contract, self.total = first["contract_no"], first["total"]
        self.note = first["suit"]["notes"][0]["no"]

    def page(self):
        return self.w.yu.must_send(self.path)

    def buttons(self):
        return {act["name"]: act for act in self.page().get("now", {}).get("acts", [])}

    def complaint(self):
        """The text of the complaint in a download, or None."""
        archive = self.w.yu.must_send(f"{self.path}/archive", {"act": "archive"})
        with zipfile.ZipFile(io.BytesIO(archive)) as z:
            return next((pdf_text(z.read(name)) for name in z.namelist() if "起诉状" in name), None)

    def package(self):
        """The text of the complaint in the package for filing, or else the refusal."""
        status, said = self.w.yu.send(f"{self.path}/package", {"file_mb": 20})
        if status != 200:
            return said["detail"]
        with zipfile.ZipFile(io.BytesIO(said)) as z:
            return next(pdf_text(z.read(name)) for name in z.namelist() if "01_起诉状" in name)

    def draft(self):
        return until(lambda: self.w.ask("yu", "draft", self.contract)[1]["drafts"][0],
                     lambda row: not row.get("waits"))

    def redraft(self):
        assert (row := self.draft())["outcome"] == "drafted", row
        assert (said := self.w.ask("feng", "approve", self.reference, "--confirm"))[0] == 0, said

    def pay(self, interest, days=-1, **parts):
        item = {"event_number": f"HK-{self.contract}-{interest}", "source": "core",
                "kind": "loan.repayment", "matter": self.contract, "fields": {
                    "contract_no": self.contract, "note_no": self.note, "interest": interest,
                    "occurred_at": f"{today(days)} 00:00:00", "principal": "0.00",
                    "penalty": "0.00", **parts}}
        urllib.request.urlopen(urllib.request.Request(
            f"http://127.0.0.1:{self.w.chain.api_port}/v1/evidence", json.dumps(item).encode(),
            {"Content-Type": "application/json"}), timeout=60).close()

    def enter(self, event, **more):
        return self.w.yu.must_send(f"{self.path}/days", progress_entry({
            "event": event, "on": today(), "suit": self.reference, **more}),
            proof=SCAN)["record"]

    def take_back(self, title):
        [entry] = [one for one in self.w.yu.must_send(f"{self.path}/days")["entered"]
                   if one["title"] == title and one["acts"]]
        [act] = [one for one in entry["acts"] if one["key"] == "take_back"]
        self.w.yu.must_send(f"{self.path}/days",
                            {"act": "take_back", **act["with"], "reason": "登记有误"})

    def tasks(self):
        filing = self.w.filings().get(self.reference)
        return filing and open_task_names(filing)

    def todos(self):
        rows = self.w.yu.must_send("today?duties=all&rows=1000&open=all&loans=1000")["duties"]
        return {row["code"] for row in rows if self.reference in str(row)}

    def offer(self, kind):
        return next(one for one in self.w.yu.must_send(f"{self.path}/motions")["offers"]
                    if one["kind"] == kind)

    def is_held(self):
        return bool(self.w.chain.databases["bank"].sql(
            "SELECT 1 FROM hold WHERE reason LIKE ? AND coalesce(removed_ms, 0) = 0",
            f"%{self.reference}%"))


def check_repaid_after_the_counter(w, s):
    """With the entry that every release has."""
    check = w.check
    s.enter("filed")
    s.enter("accepted", case_no="（2027）示0101民初1号")
    [filing] = w.ask("yu", "status", s.reference)[1]["suits"][0]["filings"]
    check("its status has the entered number",
          filing["status"]["case_number"] == "（2027）示0101民初1号", filing)
    [notice] = [act for act in w.yu.must_send(f"{s.path}/days")["acts"] if act["key"] == "fee_due"]
    [offers] = [field["offers"] for field in notice["fields"] if "offers" in field]
    check("a fee notice is offered the halved fee for the complaint's total",
          offers[1]["value"] == yuan(half_fee(int(Decimal(s.total) * 100))), offers)
    owed = s.page()["suit"]["result"]["notes"][0]
    first = {part: owed[part] for part in ("interest", "penalty", "compound")}
    s.pay(days=0, principal=str(Decimal("58371.01") - sum(map(Decimal, first.values()))), **first)
    check("a repayment raises the task of an online suit", until(lambda: s.tasks() == {"changed"})
          and until(lambda: "changed" in s.todos()), s.todos())
    check("the page offers the motion, and no new draft",
          list(s.buttons()) == ["起草变更诉讼请求申请书", "查看法院办理情况"], s.buttons())
    row = s.draft()
    check("nor does the command draft", "法院已收到本案" in row["why"] and s.page()["version"] == 1,
          row)
    for act in ("return", "drop"):
        said = w.ask("feng", act, s.reference, "--reason", "有还款")
        check(f"a reviewer cannot {act} it", said[0] == 1 and "法院已收到本案" in said[1], said)
    check("the download has the complaint that was handed in",
          grouped(s.total) in s.complaint() and grouped(s.total) in s.package())
    motion = motions.approve(w.yu, w.feng, motions.draft(w.yu, s.reference, "amendment"))
    text = pdf_text(w.yu.must_send(f"{motions.motion_api_path(motion)}/papers/1"))
    check("the motion starts from its claim", grouped(s.total) in text
          and motion["figures"][0]["before"] == f"{grouped(s.total)}元"
          and Decimal(motion["amount"]) < Decimal(s.total) - 58_000, motion)
    motions.act(w.yu, motion, "counter", on=today(), proof=SCAN)
    check("and ends the task at the counter", until(lambda: not s.tasks()))
    s.enter("decided")
    row = s.draft()
    check("a judged suit gets no second version",
          "审结" in row["why"] and s.page()["version"] == 1, row)


def check_transfer(w, s):
    other, number = "澜屿县人民法院", "（2027）鲁9921民初5号"
    s.enter("accepted", case_no=number, court=other)
    motion = motions.draft(w.yu, s.reference, "withdrawal", reason="双方已经达成和解")
    text = pdf_text(w.yu.must_send(f"{motions.motion_api_path(motion)}/papers/1"))
    w.check("the page and a motion name the new court, and the complaint the first",
            s.page()["court"] == other and other in text and number[-7:] in text
            and other not in s.complaint(), (s.page()["court"], text))


def check_outdated_version(w, s):
    check = w.check
    buttons = until(s.buttons, lambda found: "提交法院" not in found)
    check("without a platform, the buttons are to download and to enter",
          list(buttons)[:2] == ["下载立案材料", "登记已提交"] and buttons["登记已提交"].get("not"),
          buttons)
    check("what was never downloaded was not handed in", "请先下载" in str(w.hand_in(s)))
    s.package()
    s.pay("50.00")
    check("an outdated download can be entered", until(
        lambda: list(s.buttons())[:2] == ["登记已提交", "重新起草"]), s.buttons())
    s.redraft()
    later = s.page()["total"]
    s.complaint()
    [version] = [one for one in s.buttons()["登记已提交"]["fields"] if one["key"] == "version"]
    check("of two versions, none is preselected", "known" not in version
          and grouped(s.total) in version["choices"][1], version)
    for what, answers, words in (
            ("none", {}, "提交的版本"), ("another", {"version": 3}, "提交的版本"),
            ("a day before its draft", {"version": 1, "on": today(-1)}, "起草日"),
            ("tomorrow", {"version": 1, "on": today(1)}, "法院收件日")):
        check(f"naming {what} is refused", words in str(said := w.hand_in(s, **answers)), said)
    for attempt in ("first", "second"):
        said = w.hand_in(s, version=1, way="人民法院在线服务")
        assert not said, said
        page = s.page()
        check(f"the suit is the named version, the {attempt} time", (page["version"], page["total"])
              == (1, s.total) and grouped(s.total) in s.complaint() and s.is_held(), page)
        check("and the earlier repayment is a task", s.tasks() == {"changed"}, s.tasks())
        check("a second click changes nothing", "无需重复" in str(w.hand_in(s, version=2)))
        s.take_back("已在窗口起诉")
        page = s.page()
        check("taking it back brings the later draft back", (page["version"], page["total"])
              == (2, later) and s.tasks() is None and not s.is_held()
              and "下载立案材料" in s.buttons(), page["version"])


def check_unnamed_version(w, s):
    """Both of its versions were downloaded."""
    s.enter("filed")
    check_page_asks(w, s)
    assert not (said := w.hand_in(s, version=1)), said
    w.check("the answer fixes the version", s.page()["total"] == s.total
            and s.tasks() == {"changed"} and "act" in s.offer("amendment"), s.offer("amendment"))


def check_page_asks(w, s):
    page = until(s.page, lambda page: page.get("is_later_draft"))
    w.check("the page says that the filed version is unknown",
            "无法确定" in page["now"]["title"] and page["is_later_draft"], page["now"])
    w.check("no download or motion passes a draft off as it",
            s.complaint() is None and "无法确定" in s.package()
            and "act" not in s.offer("amendment"))
    w.check("a repayment that the court may not know is a task all the same",
            until(lambda: s.tasks() == {"changed"}, seconds=30)
            and until(lambda: "changed" in s.todos(), seconds=30), s.todos())


def check_unreviewed_draft(w, s):
    """Earlier releases noted no downloads, so the approved version has none."""
    s.pay("30.00")
    until(lambda: s.page().get("changes"))
    assert s.draft()["outcome"] == "drafted"
    s.enter("filed")
    check_page_asks(w, s)
    assert not (said := w.hand_in(s, version=1)), said
    w.check("a draft that awaited review gives way to the approved one",
            s.page()["total"] == s.total)


def check_supplement(w, s):
    check = w.check
    s.enter("supplement_due", until=today(7))
    s.redraft()
    check("a suit that the court gives back is drafted again, under a new number",
          s.page()["version"] == 3 and s.page()["is_later_draft"])
    s.pay("60.00")
    check("an outdated supplement is not packed", "重新起草" in s.package())
    s.redraft()
    total = s.page()["total"]
    check("the download is now the supplement",
          total != s.total and grouped(total) in s.complaint())
    assert not (said := w.hand_in(s, version=4)), said
    check("once that is handed in, it is fixed", "now" not in s.page() and not s.tasks()
          and s.draft()["outcome"] == "stopped", s.page().get("now"))
    s.take_back("已提交补正材料")
    check("unless the entry is taken back", "登记已提交" in s.buttons(), s.buttons())
    s.enter("returned")
    said = w.ask("feng", "drop", s.reference, "--reason", "法院退回")
    check("a returned suit makes way for a new one",
          said[0] == 0 and s.draft()["reference"] != s.reference, said)


def check_many(w, first, second, third, never):
    for s in (first, second, third):
        s.complaint()
    said = w.hand_in(first, never, second)
    w.check("one refusal holds up no other suit", len(said) == 1 and never.tasks() is None
            and first.tasks() == second.tasks() == set(), said)
    said = w.ask("yu", "handed-in", third.reference, "--on", today(), "--way", "邮寄")
    w.check("the command enters it too", said[0] == 0 and third.page()["is_at_counter"], said)
    status = w.ask("yu", "status", third.reference)[1]["suits"][0]["filings"][0]["status"]
    w.check("its status has the released lists, and nothing in the court's name", status == {
        "reference": third.reference, "kind": "first_instance", "evidence": [], "docket": [],
        "is_entered_by_hand": True}, status)
    said = w.ask("yu", "file", first.reference)
    w.check("it is not filed a second time online", said[0] == 1 and "重复" in said[1], said)


def check_never_sent(w, suits, program):
    """A full reading of the court's list marks as lost whatever the court should have."""
    database = w.chain.databases["bank"]
    w.restart(program, "UPDATE court_feed SET whole_ms = 0")
    assert until(lambda: database.sql("SELECT 1 FROM court_feed WHERE whole_ms > 0"))
    w.check("it is neither sent nor reported as lost",
            not w.court.lines and all(s.tasks() == set() for s in suits), w.filings())


def check_lost_rows(w, s):
    w.restart(consortium.PROGRAM, *(f"DELETE FROM {table}" for table in (
        "suit_hand_in", "suit_version", "filing_task", "site_filing", "filing")))
    s.pay("10.00")
    w.check("a suit that has only its entry is put at court",
            until(lambda: s.tasks() == {"changed"}))


def check_previous_release(w, handed_in, kept, lost):
    check_never_sent(w, handed_in, PREVIOUS)
    for s, drafts in (kept, 1), (lost, 2):
        s.enter("filed")
        s.pay("20.00")
        until(lambda s=s: s.page().get("changes"))
        for _ in range(drafts):
            s.redraft()
    handed_in[0].take_back("已在窗口起诉")
    w.restart()
    w.check("a redrafted counter suit gets its filed version back",
            until(lambda: kept.page()["total"] == kept.total and kept.tasks() == {"changed"}))
    check_page_asks(w, lost)
    w.check("an entry that was taken back there is undone",
            until(lambda: handed_in[0].tasks() is None))


def main():
    check = Checks()
    with Consortium() as chain:
        w = Bank(chain, check)
        suits = [Suit(w, reference) for reference in w.draft_and_approve_all()]
        suits.sort(key=lambda s: -float(s.total))
        check_repaid_after_the_counter(w, suits[0])
        check_outdated_version(w, suits[1])
        check_unnamed_version(w, suits[1])
        check_supplement(w, suits[1])
        check_unreviewed_draft(w, suits[8])
        check_transfer(w, suits[8])
        check_many(w, *suits[4:8])
        check_never_sent(w, suits[4:7], consortium.PROGRAM)
        if PREVIOUS:
            check_previous_release(w, suits[5:7], *suits[2:4])
        check_lost_rows(w, suits[4])
        w.court.close()
    check.finish()


if __name__ == "__main__":
    main()
