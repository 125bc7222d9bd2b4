#!/usr/bin/env python3
"""The rows of 登记进展 for many suits, and their entries: for two hundred imported cases, and for
suits that were filed online. Also the reviewer's word on a judgment. All people are invented."""
from concurrent.futures import ThreadPoolExecutor
from datetime import date

from support.bank.case_commands import PASSWORDS
from support.bank.filing_bank import COURTS, FilingBank
from support.bank.ledger_bank import ENFORCED, JUDGED, PENDING, LedgerBank, case
from support.consortium import Checks, Consortium, free_ports
from support.court.judgment_files import make_court_pdf
from support.suits import motions
from support.suits.doubted_judgments import correct_judgment, enter_doubted_judgment
from support.suits.motions import BankStaffClient
from support.waiting import is_listening, settle, until

LIMIT = 200
TODAY = str(date.today())
check = Checks()


class Bank(FilingBank):
    branch = "云汀分行"
    upload, import_cases = LedgerBank.upload, LedgerBank.import_cases

    def __init__(self, chain):
        super().__init__(chain)
        self.port = free_ports(1)
        with open(self.config, "a", encoding="utf-8") as config:
            config.write(f"pages_port: {self.port}\n")
        self.set_up()
        until(lambda: is_listening(self.port))
        self.officer, self.reviewer = self.sign_in("yu"), self.sign_in("feng")

    def sign_in(self, name):
        return BankStaffClient(self.port, name, PASSWORDS[name])

    def rows(self, step, *suits):
        return self.officer.must_send("progress-rows", {"step": step, "references": suits})["rows"]

    def save(self, row, staff=None, files=None, **values):
        """Sends a row as the page does. Returns the status and the answer."""
        body = {"reason": "粘贴的清单", **values, **row["act"]["with"], "act": "enter",
                "if_new": True}
        return (staff or self.officer).send(f"suits/{row['reference']}/days", body, **files or {})

    def entries(self, suit, title):
        return [one for one in self.officer.must_send(f"suits/{suit}/days")["entered"]
                if one["title"] == title and one["state"] == "counts"]


def check_forms(bank, suit):
    steps = bank.officer.must_send("progress-steps")["steps"]
    singles = {act["key"]: act for act in bank.officer.must_send(f"suits/{suit}/days")["acts"]}
    for step in steps:
        if step["key"] in ("attend", "renewed", "released"):
            check(f"{step['name']} says what the suit lacks",
                  "not" in bank.rows(step["key"], suit)[0])
            continue
        asked = [field["key"] for field in singles[step["event"]]["fields"]]
        act = bank.rows(step["key"], suit)[0]["act"]
        given = ("suit", "how") if step["key"] == "suspended" else ("suit",)
        given += () if step.get("is_repeatable") else ("party",)
        check(f"{step['name']} has the fields of the single form",
              [field["key"] for field in act["fields"]]
              == [key for key in asked if key not in given], act)
    sources = {key: next(one for one in singles[key]["fields"] if one["key"] == "reason")
               for key in ("accepted", "hearing")}
    check("a form says that it needs a proof or a source, and a summons needs neither",
          sources["accepted"].get("needed_without") == "proof"
          and "needed_without" not in sources["hearing"], sources)


def check_limit(bank, suits):
    status, said = bank.officer.send("progress-rows",
                                     {"step": "hearing", "references": [*suits, suits[0]]})
    check("one suit too many is refused with the limit", status == 400 and "200" in said["detail"],
          said)
    check("a step that the table lacks is refused",
          bank.officer.send("progress-rows", {"step": "waived", "references": suits[:1]})[0] == 400)
    rows = bank.rows("hearing", *suits)
    check("two hundred rows come in their order", [row["reference"] for row in rows] == suits)
    answers = [bank.save(row, on="2026-12-10", until="2027-02-03", time="9:00") for row in rows]
    check("and all are saved", {status for status, _ in answers} == {200}, answers[:3])
    remarks = {row.get("remark") for row in bank.rows("hearing", suits[0], suits[-2])}
    check("after which the table knows them", remarks == {"已登记：2027-02-03 开庭"}, remarks)


def check_repeats(bank, suit):
    row, = bank.rows("accepted", suit)
    values = {"on": "2024-01-10", "case_no": "（2024）鲁9902民初9001号"}
    before = len(bank.entries(suit, "法院立案"))
    answers = [bank.save(row, **values, reason=source)[1] for source in ("清单", "另一份清单")]
    check("a step that is sent twice is stored once",
          len(bank.entries(suit, "法院立案")) == before + 1
          and answers[1].get("is_repeated") and answers[0]["record"] == answers[1]["record"],
          answers)
    status, said = bank.save(row, files={"proof": make_court_pdf(["受理案件通知书"])}, **values)
    check("a proof that comes late is not dropped silently", status == 409
          and "更正" in said["detail"], said)
    entry = next(one for one in bank.entries(suit, "法院立案")
                 if one["record"] == answers[0]["record"])
    correction = next(act for act in entry["acts"] if act["name"] == "更正")
    bank.officer.must_send(f"suits/{suit}/days", {
        **correction["with"], **values, "act": "enter", "on": "2024-01-11", "reason": "日期有误"})
    said = bank.save(row, **values)[1]
    check("it is corrected singly, and its old values are then new again",
          said.get("record") and "is_repeated" not in said, said)


def check_rooms(bank, suit):
    [row] = bank.rows("hearing", suit)

    def room_after(**values):
        status, said = bank.save(row, **{"on": "2026-12-20", "until": "2027-03-03"} | values)
        assert status == 200, said
        settle()
        return [one.get("room") for one in bank.officer.must_send("hearings")["hearings"]
                if one["suit"] == suit]

    rooms = [room_after(), room_after(room="第三法庭"), room_after(room="第五法庭"),
             room_after(on="2026-12-10", until="2027-02-02", room="第一法庭"),
             room_after(on="2026-12-25", until="2027-04-06")]
    check("a hearing has the room of the newest summons, which may be added or changed",
          rooms == [[None], ["第三法庭"], ["第五法庭"], ["第五法庭"], [None]], rooms)


def check_copies_at_once(bank, suit):
    """Reading the paper takes so long that the copies overlap."""
    row, = bank.rows("decided", suit)
    files = {"proof": make_court_pdf(["送达回证"])}
    tabs = [bank.sign_in("yu") for _ in range(4)]
    with ThreadPoolExecutor(len(tabs)) as pool:
        answers = list(pool.map(lambda tab: bank.save(row, tab, files, on=TODAY)[1], tabs))
    check("of four copies that arrive at once, one is stored",
          len(bank.entries(suit, "法院作出判决")) == 1
          and sum("is_repeated" in one for one in answers) == 3, answers)


def check_service(bank, suit):
    rows = bank.rows("served", suit)
    check("a service has a row for each defendant",
          [row["party"] for row in rows] == ["石青禾", "何芳文"], rows)
    status, said = bank.save(rows[1], on=TODAY)
    check("a service needs its way", status == 400 and "送达方式" in said["detail"], said)
    published = [bank.save(rows[1], on=TODAY, served_by="公告")[1] for _ in range(2)]
    check("a running publication is stored once too", published[1].get("is_repeated"), published)
    remarks = [row.get("remark") for row in bank.rows("served", suit)]
    check("and concerns only its defendant", remarks == [None, f"已登记：{TODAY}"], remarks)
    receipt, = bank.rows("decision_served", suit)
    check("the judgment's receipt is the bank's", receipt["act"]["with"]["party"] == "本行")


def check_early_steps(bank, pending, enforced):
    remarks = [[row.get("remark") for row in bank.rows(step, pending, enforced)]
               for step in ("effective", "enforcement_numbered")]
    check("a step that cannot be due yet is not proposed", remarks == [
        ["尚未登记判决或调解书", "已登记：2024-12-23"], ["尚未申请执行", None]], remarks)
    row, = bank.rows("enforcement_numbered", enforced)
    answers = [bank.save(row, on="2025-01-06", case_no="（2025）鲁9902执7号")[1] for _ in range(2)]
    check("an enforcement's number is stored once", answers[1].get("is_repeated"), answers)


def check_freezes(bank, suit):
    files = {"proof": make_court_pdf(["民事裁定书"])}
    row, = bank.rows("preserved", suit)
    for thing, kind, on, end in (("账户", "存款", "2026-01-20", "2027-01-19"),
                                 ("房屋", "不动产或其他", "2024-06-20", "2027-06-19")):
        assert bank.save(row, files=files, on=on, thing=thing, kind=kind, until=end)[0] == 200
    rows = {row["thing"]: row for row in bank.rows("renewed", suit)}
    check("each standing freeze has a row, and only one that ends soon is proposed",
          {thing: (row["note"], row.get("remark")) for thing, row in rows.items()}
          == {"账户": ("保全至 2027-01-19", None), "房屋": ("保全至 2027-06-19", "尚未临近到期")},
          rows)
    check("a renewal needs its paper", bank.save(rows["房屋"], on="2026-12-28")[0] == 400)
    bank.save(rows["房屋"], files=files, on="2026-12-28")
    ends = {row["thing"]: row["note"] for row in bank.rows("released", suit)}
    check("an imported case's renewal has no end that nobody has stated",
          ends == {"账户": "保全至 2027-01-19", "房屋": "到期日不详"}, ends)
    latest = {row["latest"] for row in bank.officer.must_send(f"suits/{suit}/days")["rows"]
              if row["code"] == "renew"}
    check("it keeps the thing's kind, and so its longest term",
          latest == {"2027-01-19", "2029-12-28"}, latest)


def check_resumption(bank, suit):
    def remarks():
        return [bank.rows(step, suit)[0].get("remark")
                for step in ("suspended", "resumed", "enforcement_numbered")]

    def enter(step, on):
        files = {"proof": make_court_pdf(["执行裁定书"])}
        assert bank.save(bank.rows(step, suit)[0], files=files, on=on)[0] == 200
        return remarks()

    seen = [remarks(), enter("suspended", "2025-06-02"), enter("resumed", "2026-03-02")]
    check("a resumed enforcement may get a new number, and end again", seen == [
        [None, "正在执行", "已登记：2025-01-06"],
        ["已登记：2025-06-02", None, "已登记：2025-01-06"], [None, "正在执行", None]], seen)


def check_confirmed_judgment(bank, suit, row):
    def review(who=bank.reviewer):
        return who.must_send(f"suits/{suit}/judged").get("review")

    def confirm(question):
        return bank.reviewer.send(f"suits/{suit}/days",
                                  question["acts"][0]["with"] | {"act": "verify"})[0]

    def is_asked():
        return "判项尚未复核" in str(bank.reviewer.must_send(path)["notices"])

    enter_doubted_judgment(bank.officer, suit, row)
    motion = motions.draft(bank.officer, suit, "enforcement")
    path = motions.motion_api_path(motions.act(bank.officer, motion, "submit"))
    first = review()
    check("an application asks about an unconfirmed judgment", is_asked())
    check("an officer cannot confirm it",
          "verify" not in [act["key"] for act in review(bank.officer)["acts"]])
    check("and no longer once it is confirmed, without a new draft",
          confirm(first) == 200 and not review() and not is_asked())
    correct_judgment(bank.officer, suit)
    check("a correction is unconfirmed again, and the old page cannot confirm it",
          "复核确认之后有更正" in review()["says"] and is_asked() and confirm(first) == 409)
    correct_judgment(bank.reviewer, suit)
    check("nobody confirms his own entry", confirm(review()) == 403 and is_asked())


def check_judgment_of_other_loan(bank):
    rows = [case(301, JUDGED, 合同编号=contract, 履行期限届满日="2025-01-02")
            for contract in ("AJ-301", "AJ-301B")]
    own, other = bank.import_cases(*rows)
    enter_doubted_judgment(bank.officer, other, rows[1])
    warnings = motions.draft(bank.officer, own, "enforcement")["notices"]
    check("an application also asks about the judgment of its case's other loan",
          [one.split("：")[0] for one in warnings if "判项尚未复核" in one] == ["合同 AJ-301B"],
          warnings)


def check_filed_at_once(bank, suits):
    def file(_):
        return bank.officer.must_send("filings/site", {"references": suits})["refused"]
    with ThreadPoolExecutor(3) as pool:
        refused = [one["why"] for some in pool.map(file, range(3)) for one in some]
    check("who files a suit at the same time as a colleague is told so",
          not any("同一位置" in why for why in refused), refused)


def check_online(bank):
    reported, silent, unfiled, *others = bank.draft_and_approve_all()
    check_filed_at_once(bank, others[:4])
    for suit in reported, silent:
        bank.ask("yu", "file", suit)
        bank.wait_for_filing_state(suit, "filed")
    bank.court.accept_with_document(reported, "受理案件通知书.pdf", b"%PDF-1.4\n")
    bank.wait_for_filing(reported, lambda filing: filing["status"]["state"] == "accepted")
    rows = bank.rows("accepted", reported, silent, unfiled, "NO-SUIT")
    check("what a court has reported is marked, and a suit that is not filed has no form",
          [row.get("remark") or row.get("not") for row in rows]
          == [f"法院已告知：{TODAY}", None, "尚未提交法院", "案件不存在，或属于其他支行"]
          and ["act" in row for row in rows] == [True, True, False, False], rows)
    hearing, = bank.rows("hearing", reported)
    own, *others = sorted(COURTS, key=lambda court: court["name"] != rows[1]["court"])
    said = bank.save(rows[1], on=TODAY, case_no=f"（2026）{others[0]['code']}民初9002号")[1]
    check("the platform's list tells another court's number", others[0]["name"] in str(said), said)
    number = f"（2026）{own['code']}民初9002号"
    answers = [bank.save(rows[1], on=TODAY, case_no=number),
               bank.save(hearing, on=TODAY, until="2027-03-03")]
    listed = until(lambda: bank.officer.must_send("hearings")["hearings"],
                   lambda all_: any(one["suit"] == reported for one in all_))
    check("what it has not reported is entered as for any suit",
          listed and [status for status, _ in answers] == [200, 200]
          and bank.rows("hearing", silent)[0]["case_no"] == number, answers)


def main():
    with Consortium() as chain:
        bank = Bank(chain)
        check_online(bank)
        judged = case(LIMIT, JUDGED, 履行期限届满日="2025-01-02")
        suits = bank.import_cases(
            case(1, PENDING, 保证人="何芳文", 保证方式="连带"), case(2, ENFORCED),
            *(case(n, PENDING) for n in range(3, LIMIT)), judged)
        check_forms(bank, suits[0])
        check_repeats(bank, suits[2])
        check_copies_at_once(bank, suits[3])
        check_rooms(bank, suits[5])
        check_service(bank, suits[0])
        check_early_steps(bank, suits[0], suits[1])
        check_resumption(bank, suits[1])
        check_freezes(bank, suits[4])
        check_limit(bank, suits)
        check_confirmed_judgment(bank, suits[-1], judged)
        check_judgment_of_other_loan(bank)
    check.finish()


if __name__ == "__main__":
    main()
