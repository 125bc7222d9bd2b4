#!/usr/bin/env python3
"""The bank's safeguards hold against its own staff: an incident's stop, the masking of further
columns, and the marks on the compliance page. All people are invented."""
import json
from datetime import date, datetime
from urllib.parse import quote, unquote

from support.bank.filing_bank import FilingBank
from support.bank.sheet_import import SheetImport
from support.bank.staff_forms import progress_entry
from support.consortium import Checks, Consortium, free_ports, run
from support.loans.scripted_loan import StaffClient
from support.waiting import until
from support.year.simulation import append_lines, set_simulated_date

from add_borrowers import parties
from case_revisions import ROW
from old_cases import as_csv

TODAY = date(2026, 9, 28)
STOPPED = "new_business_stopped"
CONTRACT = "6222020200112233446"  # It has the form and the check digit of a card.
WHOLE = {"配偶身份证号": "379999198704120115", "配偶手机": "154 1000 0007",
         "扣款卡号": "6200990011223344556", "原编号": f"原 {CONTRACT}",
         "借据号": "6200990011223344556", "备注": "其兄电话15410000008，待联系",
         "借据号及卡号": "6200990011223344556", "亲属": "父15410000031；母15499990031"}
MASKED = WHOLE | {"配偶身份证号": "3****************5", "配偶手机": "154****0007",
                  "扣款卡号": "620099*********4556", "备注": "其兄电话154****0008，待联系",
                  "借据号及卡号": "620099*********4556", "亲属": "父154****0031；母154****0031"}
FREEZE = {"查封财产": "工资卡6200990011223341", "财产种类": "存款", "查封日": "2026-06-26",
          "查封到期日": "2027-06-25"}
check = Checks()


class Bank:
    def __init__(self, chain):
        self.chain, self.desk, self.port = chain, FilingBank(chain), free_ports(1)
        append_lines(self.desk.config, f"pages_port: {self.port}")
        self.desk.branch = "云汀分行"
        self.desk.set_up(int(datetime.fromisoformat(f"{TODAY}T09:00+08:00").timestamp()))
        self.staff = {}

    def __getitem__(self, role):
        """Opens the role's account when it is first needed."""
        if role not in self.staff:
            self.staff[role] = StaffClient(self.port, self.desk.config, role, role)
            self.staff[role].sign_in()
        return self.staff[role]

    def restart_on(self, day):
        self.chain.stop_all()
        set_simulated_date(day)
        self.chain.start_all()
        for client in self.staff.values():
            client.sign_in()

    def begin(self, role, name, **answers):
        return f"{name}/{self[role].ask(name, {'reason': '虚构的情况', **answers})['number']}"

    def act(self, role, path, act):
        self[role].ask(f"{path}/events", {"act": act, "reason": "已核实"})

    def withdraw(self, path):
        self.act("chief", path, "ask_withdrawal")
        self.act("protection", path, "withdraw")

    def promise(self, key):
        return next(row for row in self["officer"].ask("compliance")["promises"]
                    if row["key"] == key)


def check_missing_roles(bank):
    def advice(path):
        return [row["says"] for row in bank["officer"].ask(path)["facts"]
                if row["name"] == "缺少岗位"]

    complaint = bank.begin("officer", "grievances", act="receive", channel="letter",
                           received_on="2026-07-01")
    incident = bank.begin("officer", "incidents", act="open", leaked="1")
    check("a step that no account may take names the role to open",
          advice(complaint) == ["尚无账号可以答复投诉：请在“人员与权限”中开设负责人或消保岗账号"]
          and "运维岗或负责人" in advice(incident)[0], (advice(complaint), advice(incident)))
    bank["chief"].ask(complaint)
    check("and only until it is opened",
          not advice(complaint) and len(advice(incident)) == 1, advice(incident))
    return complaint, incident


def check_late_complaint(bank, complaint):
    bank.withdraw(complaint)
    row = bank.promise("grievances")
    check("a complaint that ended late and unanswered takes the green mark away",
          row["state"] == "broken" and "1 件投诉未按期办理" in row["result"], row)


def check_accused(bank):
    """Returns the complaint, which is answered late."""
    complaint = bank.begin("officer", "grievances", act="receive", channel="letter",
                           received_on="2026-07-01", against="officer")
    note = {"act": "add", "whose": "staff", "reason": "内部意见"}
    other = bank.begin("officer", "grievances", act="receive", channel="letter")
    answer = bank["officer"].send(f"{other}/events", note | {"against": "protection chief"})
    check("an officer cannot name the handlers as accused, and has no field for it",
          answer[0] == 403 and "'against'" not in str(bank["officer"].ask(other)["acts"]), answer)
    bank["officer"].ask(f"{other}/events", note)
    bank["protection"].ask(f"{other}/events", note | {"against": "officer"})
    bank.withdraw(other)
    bank["protection"].ask(f"{complaint}/events",
                           {"act": "assign", "to": "protection", "against": "officer"})
    bank["protection"].ask(f"{complaint}/events", {
        "act": "answer", "outcome": "not_taken", "way": "unreachable", "reason": "已核实",
        "loss": "否"})
    return complaint


def check_overdue_work(bank, answered):
    claim = bank.begin("officer", "compensations", act="claim", loss="5000")
    check("a claim within its days leaves the mark",
          bank.promise("compensation")["state"] != "broken")
    bank.restart_on(date(2026, 11, 2))
    for key, item in (("incidents", "事件"), ("compensation", "补偿")):
        row = bank.promise(key)
        check(f"overdue work takes the mark from {key}",
              (row["state"], row["result"]) == ("broken", f"1 件未办结的{item}超过了期限"), row)
    bank.withdraw(claim)
    check("also once it is done", bank.promise("compensation")["state"] == "broken")
    until(lambda: bank["chief"].ask(answered)["state"] == "已办结")
    row = bank.promise("grievances")
    check("a late answer still counts when the complaint is closed",
          "2 件投诉未按期办理" in row["result"], row)


def check_drills(bank):
    def record(name, day, is_passed, **figures):
        report = bank.chain.folder / "report.json"
        report.write_text(json.dumps({
            "type": "guzheng/drill/v1", "name": name, "passed": is_passed,
            "ended_at": f"2026-09-{day}T09:00:00+08:00", **figures}))
        return run("drill", "record", report, "--socket", bank.chain.socket)

    for figures in ({"records": {"lost": 500}}, {"checks": [{"is_met": True}, {"is_met": False}]},
                    {"expectations": [{"is_met": False}]}, {"broken": "进程退出"}, {"lost": 500},
                    {"records": {"lost": 500.0}}, {"records": {"lost": "500"}}):
        answer = record("exit", 20, True, **figures)
        check(f"a pass is refused with {figures}",
              answer.returncode != 0 and "却载明" in answer.stderr
              and bank.promise("exit")["state"] == "unproven", answer)
    record("backup-restored", 20, False)
    record("exit", 21, True, records={"lost": 0}, checks=[{"is_met": True}], broken=None)
    record("backup-restored", 10, False)
    record("backup-restored", 15, True)
    row = bank.promise("drills")
    check("neither another drill nor an older report hides a failed drill",
          (row["state"], row["result"]) == ("broken", "演练 backup-restored：未通过")
          and bank.promise("exit")["state"] == "held", row)
    record("backup-restored", 22, True)
    check("its next pass does", bank.promise("drills")["state"] == "operator")


def check_fund_without_floor(bank):
    bank["treasurer"].ask("compensations/fund/events",
                          {"act": "fill", "amount": "0.01", "source": "bank", "voucher": "FK-1"})
    row = bank.promise("compensation")
    check("a fund without a floor is left to the bank",
          row["state"] == "operator" and "alarm" not in row, row)


def check_stop(bank, incident):
    """Returns a suit that the stop holds back."""
    officer, desk = bank["officer"], bank.desk
    contracts = dict.fromkeys(row["合同编号"] for row in parties(bank.chain.folder / "overdue"))
    held, handed_in, frozen = suits = [desk.ask("yu", "draft", one)[1]["drafts"][0]["reference"]
                                       for one in list(contracts)[:3]]
    for suit in suits:
        assert desk.ask("feng", "approve", suit, "--confirm")[0] == 0

    def download(suit):
        return officer.send(f"suits/{suit}/package", {"file_mb": 20})

    assert download(handed_in)[0] == 200
    bank.act("chief", incident, "stop_new")
    for route, answer in (
            ("its package", download(held)), ("the command", desk.ask("yu", "file", held)),
            ("a batch", officer.send("filings/site", {"references": [held], "batch": "一"}))):
        check(f"an incident's stop holds back a first filing by {route}", STOPPED in str(answer),
              str(answer)[:300])
    check("with 503, and nothing is queued", download(held)[0] == 503
          and bank.chain.databases["bank"].sql("SELECT count(*) FROM filing") == [(0,)])
    entered = officer.ask("hand-ins", {"references": [handed_in], "on": str(TODAY)})
    check("what was handed in can be entered and downloaded",
          entered["filed"] and download(handed_in)[0] == 200, entered)
    officer.ask(f"suits/{officer.ask(f'suits/{frozen}')['id']}/days", progress_entry({
        "event": "preserved", "on": "2026-09-25", "thing": "工资账户",
        "kind": "存款"}), "proof/1")
    answer = download(frozen)
    check("a freeze before the suit exempts the loan", STOPPED not in str(answer), answer)
    bank.act("operator", incident, "resume_new")
    check("the filing goes on after the stop", download(held)[0] == 200)
    bank.act("chief", incident, "stop_new")
    return held


def check_masked_asset(bank, suit):
    """Returns the export's cells of the freeze."""
    masked = "工资卡620099******3341"
    cells = bank["officer"].ask(f"memos?cases={suit}")["cases"][unquote(suit)]
    check("an export masks a card in an asset's name", cells["查封财产"] == masked, cells)
    loan = bank["officer"].ask("loans/find", {"text": CONTRACT})["loans"][0]["id"]
    records = [f"loans/{loan}/records/{one['id']}"
               for one in bank["officer"].ask(f"loans/{loan}/records")["records"]]
    for paths in ([f"suits/{suit}/days"], [f"suits/{suit}/days?next=todo"],
                  [f"suits/{suit}/timeline"], records):
        for role in ("protection", "chief", "officer"):
            pages = str([bank[role].ask(path) for path in paths])
            check(f"only an officer reads it whole: {role}, {paths[0]}",
                  (FREEZE["查封财产"] in pages, masked in pages)
                  == (role == "officer", role != "officer"), pages[:300])
    return {label: cells[label] for label in FREEZE}


def check_masking(bank):
    officer = bank["officer"]

    def upload(cells):
        row = ROW | {"合同号": CONTRACT} | cells
        return SheetImport(officer, {"台账.csv": as_csv([list(row), list(row.values())])})

    def import_case(cells):
        sheet = upload(cells)
        sheet.preview()
        return quote(f"台账{sheet.carry_out(bank['reviewer'])['id']}-0002")

    def cells_of(memos):
        return {memo["label"]: memo["text"] for memo in memos if memo.get("label") in WHOLE}

    def listed(role):
        return cells_of(bank[role].ask("memos")["loans"][0]["memos"])

    def searches(role, cells):
        text = bank[role].ask("memos/texts")["loans"][0]["text"]
        return all(cell in text for cell in cells.values())

    suit = import_case(WHOLE | FREEZE)
    officer.ask(f"suits/{suit}/memos", {"act": "add", "text": "改打 15410000009"})
    check("an officer reads and searches the numbers",
          searches("officer", WHOLE)
          and WHOLE["配偶身份证号"] in str(officer.ask(f"suits/{suit}/timeline")))
    exported = listed("officer")
    check("an export masks them, but not the loan's own", exported == MASKED, exported)
    for role in ("protection", "chief"):
        pages = str([bank[role].ask(f"suits/{suit}/{page}") for page in ("memos", "timeline")])
        check(f"{role} gets them masked on every page", listed(role) == MASKED
              and searches(role, MASKED) and not searches(role, WHOLE)
              and pages.count("154****0009") == 2 and WHOLE["配偶身份证号"] not in pages
              and "15410000" not in pages, pages)
    freeze = check_masked_asset(bank, suit)
    again = freeze | {label if label == "备注" else f"导入的{label}": text
                      for label, text in exported.items()}
    item = upload(again).preview()["items"][0]
    check("importing the export changes nothing", item["verdict"] == "equal", item)
    item = upload(again | {"导入的亲属": "母154****0031"}).preview()["items"][0]
    check("a mask that stands for two numbers is a conflict",
          "无法区分" in str(item["changes"]) and len(item["changes"]) == 1, item)
    import_case(again | {"导入的亲属": "母154****0031", "查封到期日": "2027-06-20"}
                | {"备注": "其兄电话154****0008，已停机", "导入的配偶手机": "15410000001"})
    edited = WHOLE | {"备注": "其兄电话15410000008，已停机", "配偶手机": "15410000001"}
    stored = cells_of(reversed(officer.ask(f"suits/{suit}/memos")["memos"]))
    check("an edited cell keeps its masked number, and a new number replaces the old",
          stored == edited, stored)
    cells = officer.ask(f"memos?cases={suit}")["cases"][unquote(suit)]
    check("a masked asset is corrected, keeps its number and is not frozen twice",
          cells["查封到期日"] == "2027-06-20"
          and "3341" in (days := str(officer.ask(f"suits/{suit}/days")))
          and "*3341" not in days, cells)


def check_later_days(bank, held):
    append_lines(bank.desk.config, "fund_least: 1")
    bank.restart_on(date(2027, 9, 27))
    check("the late complaint counts for twelve months",
          bank.promise("grievances")["state"] == "broken")
    check("the stop still holds the suit back",
          bank["officer"].send(f"suits/{held}/package", {"file_mb": 20})[0] == 503)
    until(lambda: "alarm" in bank.promise("compensation"))
    bank["treasurer"].ask("compensations/fund/events",
                          {"act": "fill", "amount": "1", "source": "bank", "voucher": "FK-2"})
    rows = bank["officer"].ask(f"suits/{held}/days")["rows"]
    bank.restart_on(max(date(2027, 11, 5), date.fromisoformat(
        min(row["last"] for row in rows if row["code"] == "limitation"))))
    check("and no longer", bank.promise("grievances")["state"] != "broken")
    check("a fund above its floor is met", bank.promise("compensation")["state"] == "held")
    answer = bank["officer"].send(f"suits/{held}/package", {"file_mb": 20})
    check("the stop spares a suit whose limitation period is about to end",
          STOPPED not in str(answer)
          and bank["officer"].ask("business")["new_business"] == "stopped", answer)
    answer = bank.desk.ask("yu", "file", held)
    check("and lets it be filed", answer[0] == 0
          and [one["reference"] for one in answer[1]["suits"][0]["filings"]] == [held], answer)


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = Bank(chain)
        complaint, incident = check_missing_roles(bank)
        check_late_complaint(bank, complaint)
        check_drills(bank)
        check_fund_without_floor(bank)
        check_masking(bank)
        held = check_stop(bank, incident)
        check_overdue_work(bank, check_accused(bank))
        check_later_days(bank, held)
        bank.desk.court.close()
    check.finish()


if __name__ == "__main__":
    main()
