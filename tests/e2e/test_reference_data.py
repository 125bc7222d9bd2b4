#!/usr/bin/env python3
"""Holidays and LPR quotes are added to a running bank and platform, on 20 December 2027.
The days of 2028, the quotes and all people are invented."""
import hashlib
import json
from decimal import Decimal

from support.bank.case_commands import PASSWORDS, CaseCommands
from support.consortium import Checks, Consortium, free_ports, run
from support.court.court_services import CourtServices, file_and_accept_suits
from support.court.docket_form import enter_step
from support.court.judgment_pdfs import text_to_pdf
from support.loans.scripted_loan import CourtStaffClient, StaffClient
from support.recovery.backups import make_backup_key, restore, run_for_json
from support.suits.motions import BankStaffClient
from support.suits.operative_forms import OfficerForm
from support.waiting import until
from support.year.simulation import append_lines

from add_borrowers import parties

NOTE = "尚未公布"
HOLIDAYS = """\ufeff# 虚构的安排\r
放假 2028-01-01 2028-01-05 元旦\r
上班\u30002028-01-23
放假 2028-01-25 2028-02-01 春节
放假 2028-04-02 2028-04-04 清明节
放假 2028-04-29 2028-05-03 劳动节
放假 2028-05-27 2028-05-29 端午节
放假 2028-10-01 2028-10-08 国庆节、中秋节
"""
QUOTES = "LPR 2026-12-21 7.2 8\n" + "".join(f"LPR 2027-{month:02}-20 7.2% 8%\n"
                                            for month in range(1, 13))
WHOLE = HOLIDAYS + QUOTES
check = Checks()


def load(config, text, *options, encoding="utf-8"):
    file = config.with_name("added.txt")
    file.write_bytes(text.encode(encoding))
    return run("reference", "load", file, "--config", config,
               *(options or ("--by", "su", "--reason", "公告")))


def version_of(text):
    return hashlib.sha256(text.encode()).hexdigest()[:8]


def wait_for_alarms(config, *subjects):
    until(lambda: {one["subject"] for one in
                   run_for_json("alarm", "list", "--config", config)["alarms"]
                   if one["code"] == "reference_data" and one["cause"] != "none"},
          lambda found: found == set(subjects))


def check_refusals(config):
    before = run("reference", "show", "--config", config).stdout
    for right, wrong, line, cause in [
            ("02-01", "02-30", 4, "不存在"), ("02-01", "03-01", 4, "1 至 15 天"),
            ("01-23", "01-24", 3, "周六或周日"), ("01-23", "01-02", 3, "已见于"),
            ("2028-01-23", "2029-01-21", 3, "明年"), ("、中秋节", "", 2, "中秋"),
            (" 春节", "", 4, "请写作"), ("7.2 8", "0.072 0.08", 9, "百分数"),
            ("7.2 8", "8 7.2", 9, "一年期在前"), ("LPR 2027-03", "# ", 13, "2027 年 3 月"),
            ("2027-12-20", "2027-12-21", 21, "今日"),
            ("2026-12-21", "2026-01-20", 9, "更正")]:
        done = load(config, WHOLE.replace(right, wrong))
        check(f"{wrong!r} for {right!r} is refused with line and cause", done.returncode == 1
              and f"第 {line} 行" in done.stderr and cause in done.stderr, done)
    check("another encoding is named", "UTF-8" in load(config, WHOLE, encoding="gb18030").stderr)
    check("what was loaded cannot be left out",
          all("缺少已导入" in load(config, part).stderr for part in (HOLIDAYS, QUOTES)))
    check("a refusal changes nothing", QUOTES in before
          and run("reference", "show", "--config", config).stdout == before)


def check_audit(config, port):
    def audited():
        return [(line["by"], line["reason"], line["item"], line["thing"]) for line in
                auditor.ask("log", {"action": "reference.load"})["lines"]]

    auditor = StaffClient(port, config, "fei", "auditor")
    auditor.sign_in()
    more = WHOLE + "放假 2027-05-08 2027-05-16 临时\n"
    signed = ("--by", "ren", "--reason", "临时通知")
    before, preview = audited(), load(config, more, "--dry-run", *signed).stdout
    check("a preview lists the changes, and makes none",
          preview.startswith("新增 放假 2027-05-08 至 2027-05-16\n检查通过") and audited() == before
          and "临时" not in run("reference", "show", "--config", config).stdout, preview)
    said = [load(config, more, *options)
            for options in (signed[:2], signed[2:], (*signed[:3], " "))]
    check("a load needs its person and its reason",
          all(one.returncode == 1 and "--reason" in one.stderr for one in said)
          and audited() == before, said)
    assert load(config, more, *signed).returncode == 0
    corrected = WHOLE + "更正 LPR 2026-01-20 2.8 3.3\n"
    said = load(config, corrected, *signed).stdout
    changes = ["删除 放假 2027-05-08 至 2027-05-16", "新增 更正 LPR 2026-01-20 2.80% 3.30%"]
    version = version_of(corrected)
    check("a load says what it drops and adds",
          said.splitlines()[:2] == changes and version in said, said)
    check("the audit log has each change with person, reason and version",
          audited()[:2] == [("ren", "临时通知", one, version) for one in changes[::-1]], audited())


def check_data_without_a_load(chain, config, port):
    file = chain.folder / "overdue/suit-facts.json"
    quote = {"on": "2027-12-20", "one_year": "3", "five_years": "3.5"}
    chain.stop("bank")
    usual = file.read_text("utf-8")
    file.write_text(json.dumps({**json.loads(usual), "lpr": [quote]}), "utf-8")
    for done in run("bank", "--config", config), run("check-config", "--offline", config):
        check("quotes in the suit settings are refused, and the command for them is named",
              done.returncode == 1 and "guzheng reference load" in done.stdout + done.stderr, done)
    file.write_text(usual, "utf-8")
    next((chain.chain / "bank").rglob("reference-data.txt")).write_text(HOLIDAYS, "utf-8")
    chain.start("bank")
    chain.wait_ready()
    auditor = StaffClient(port, config, "fen", "auditor")
    auditor.sign_in()

    def audited(action):
        return [(line["item"], line["thing"])
                for line in auditor.ask("log", {"action": action})["lines"]]

    unloaded = [line[1] for line in audited("reference.load") if "没有导入记录" in line[0]]
    check("a file that was edited in place has an audit line, and no loaded one has such a line",
          unloaded == [version_of(HOLIDAYS)], audited("reference.load"))
    assert load(config, WHOLE).returncode == 0


def check_platform(config, judge, case):
    def answer_days():
        return [row["on"] for row in judge.ask("cases")["others"]["rows"]
                if row["next"] == "答辩期届满"]

    for party in judge.ask(f"{case}/defendants")["parties"]:
        enter_step(judge, case, {"code": "served", "party": party["place"]})
    check("only weekends count at first", answer_days() == ["2028-01-04"], judge.ask("cases"))
    wait_for_alarms(config, "holidays")
    check("check-config names the year", "2028 年" in run("check-config", config).stdout)
    assert load(config, HOLIDAYS).returncode == 0
    wait_for_alarms(config)
    check("the platform's cached list follows", answer_days() == ["2028-01-06"], answer_days())
    check("the pages learn the year", judge.ask("session")["holidays_until"] == 2028)


def check_bank(config, port, suit):
    officer, reviewer = (BankStaffClient(port, name, PASSWORDS[name]) for name in ("yu", "feng"))

    def judged():
        return officer.must_send(f"suits/{suit}/judged")

    def appeal_days():
        return [row["on"] for row in officer.must_send("today?duties=all")["duties"]
                if row["code"] == "appeal"]

    def appeal_sentence():
        return next(row["says"] for row in officer.must_send(f"suits/{suit}/days")["rows"]
                    if row["code"] == "appeal")

    def listed_debt():
        return Decimal(reviewer.must_send("reports?from=2027-01-01")["total"]["owed"])

    until(appeal_days, lambda days: days == ["2028-01-04"])
    OfficerForm(officer, suit).submit({
        "not_due": "0", "principal": "10000", "counted_until": "2027-11-13", "days": "10",
        "runs": "按另定的年利率", "periods": "本金 合同 合同 LPR"})
    wait_for_alarms(config, "holidays", "lpr")
    before, listed = judged(), listed_debt()
    check("the page marks the estimate and the uncertain days",
          before["debt"]["is_estimate"] and NOTE in str(before["stages"]), before)
    check("so does the sentence that reviewers read", NOTE in appeal_sentence())
    assert load(config, QUOTES).returncode == 0
    wait_for_alarms(config, "holidays")
    debt = judged()["debt"]
    more = Decimal(debt["owed"]["total"]) - Decimal(before["debt"]["owed"]["total"])
    check("36 days bear 7.2% in place of 3%", more == 42 and "is_estimate" not in debt, debt)
    until(lambda: listed_debt() == listed + more)
    assert load(config, WHOLE).returncode == 0
    until(appeal_days, lambda days: days == ["2028-01-06"])
    check("a known year has no note", NOTE not in appeal_sentence())
    wait_for_alarms(config)


def check_keeping(chain, config, judge):
    made = run_for_json("court", "backup", "--config", config, "--to", chain.folder / "backups")
    done = restore(chain, made["file"], chain.folder / "restored")
    check("a backup has the data", any((chain.folder / "restored").rglob("reference-data.txt")),
          done)
    next(config.parent.rglob("reference-data.txt")).write_text("damaged")
    wait_for_alarms(config, "file")
    check("a damaged file leaves the data in force", judge.ask("session")["holidays_until"] == 2028)
    check("and can be replaced", load(config, HOLIDAYS).returncode == 0)


def main():
    with Consortium() as chain:
        courts, desk, port = CourtServices(chain, 0), CaseCommands(chain), free_ports(1)
        platform = courts.place / "platform.yaml"
        append_lines(platform, f"pages_port: {port}",
                     f"backup_keys: ['{make_backup_key(chain, 'safe')}']")
        courts.start("cases")
        courts.start("court")
        desk.branch = "云汀分行"
        desk.set_up()
        contract = min(row["合同编号"] for row in parties(chain.folder / "overdue"))
        suit = desk.ask("yu", "draft", contract)[1]["drafts"][0]["reference"]
        assert desk.ask("feng", "approve", suit, "--confirm")[0] == 0
        filed, case = file_and_accept_suits(desk, courts, [suit])[suit], f"cases/ccb.sd/{suit}"
        judge = CourtStaffClient(port, platform, "fu", "judge", filed["court"])
        judge.sign_in()
        check_platform(platform, judge, case)
        enter_step(judge, case, {"code": "decision", "result": "judgment", "reason": "代班"},
                   ("判决书.pdf", text_to_pdf("判决")))
        for party in [*judge.ask(f"{case}/defendants")["parties"], {"place": 1}]:
            enter_step(judge, case, {"code": "decision_served", "party": party["place"]})
        check_bank(desk.config, courts.pages_port, suit)
        check_refusals(desk.config)
        check_audit(desk.config, courts.pages_port)
        check_keeping(chain, platform, judge)
        check_data_without_a_load(chain, desk.config, courts.pages_port)
    check.finish()


if __name__ == "__main__":
    main()
