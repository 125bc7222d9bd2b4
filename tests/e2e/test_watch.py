#!/usr/bin/env python3
"""A bank watches over its own work through three starts: its indicators, messages about alarms
through a real mail server and a webhook, also from a damaged database and a disk that takes
nothing, and the daily reports that it makes up."""
import json
import time
from datetime import datetime

from support.bank.reminding_bank import RemindingBank, set_clock
from support.consortium import Checks, Consortium, count, run
from support.loans.scripted_loan import StaffClient
from support.recovery.backups import make_backup_key, run_for_json
from support.suits.defendant_phone_checks import BankJsonClient
from support.waiting import until

STAFF = [("yu", "officer"), ("ren", "operator"), ("lu", "chief")]
EXPIRES = ("[{what: 保险, until: 2026-10-01}, {what: 许可证, until: 2030-01-01},"
           " {what: 网关证书, certificate: sink.pem}]")
FIRST_START_S = int(datetime.fromisoformat("2026-09-15T10:00+08:00").timestamp())
ROUNDS_S = 0.7  # in which the job would have sent again, several times


def heard(bank, code):
    """Who was told of it, once for each message."""
    texts = [(to.split("@")[0], text) for to, _, text in bank.mail.mails]
    texts += [("chat", text) for text in bank.chat.texts]
    return sorted((who, text) for who, text in texts if f"（{code}" in text)


def hearers(bank, code, wanted):
    until(lambda: len(heard(bank, code)) >= wanted)
    time.sleep(ROUNDS_S)
    return [who for who, _ in heard(bank, code)]


def restart(bank, when):
    bank.chain.stop_all()
    bank.mail.mails.clear()
    bank.chat.texts.clear()
    bank.restart_at(when)


def check_indicators(bank, ren, check):
    def shown():
        return {row["key"]: row for row in ren.ask("alarms")["indicators"]}

    batch, _ = bank.chain.batch(loans=1, now=FIRST_START_S)
    assert count(bank.chain.submit(batch), "accepted") > 0
    for _ in range(20):
        BankJsonClient(bank.port).ask("session", {"user": "yu", "password": "not the password"})
    until(lambda: "publish_seconds" in shown())
    rows = shown()
    check("the page has the indicators of the bank's work", set(rows) >= {
        "publish_seconds", "unpublished_oldest_seconds", "filings_unanswered", "users",
        "suits_year", "http_seconds:bank", "http_errors_ratio:bank", "differences",
        "compared_seconds", "expires_seconds:网关证书"}, rows)
    check("with their values and levels", [
        (rows[key]["says"], rows[key]["level"]) for key in (
            "expires_seconds:保险", "expires_seconds:许可证", "sign_in_failures_total:bank",
            "http_errors_ratio:bank")] == [
        ("剩余 16 天", "red"), ("剩余 1204 天", None), ("20 次", "orange"), ("0.0%", None)], rows)


def check_first_messages(bank, check):
    check("the chief and the chat hear once of what is the chief's",
          hearers(bank, "expiring expires_seconds:保险", 2) == ["chat", "lu"], bank.mail.mails)
    check("and of what is the security administrator's",
          hearers(bank, "sign_ins_fail", 2) == ["chat", "lu"], bank.mail.mails)
    text = heard(bank, "expiring")[1][1]
    check("with a link, and without a name", "https://suits.example/alarms?code=expiring" in text
          and "请负责人办理" in text and "行员" not in text, text)
    status = run("status", "--socket", bank.chain.socket)
    check("status lists what indicators have raised, and ends with 0",
          status.returncode == 0 and "expiring" in status.stdout, status.stdout)


def shift_roles(bank, change):
    """Their rows' sums do not fit then, or fit again."""
    bank.chain.stop_all()
    bank.chain.databases["bank"].sql("UPDATE account SET role = role + ?", change)


def check_damage(bank, check):
    shift_roles(bank, 20)
    restart(bank, "2026-09-15T10:05")
    check("a database whose accounts cannot be read is told to the operator",
          hearers(bank, "store_damaged", 2) == ["chat", "ren"], bank.mail.mails)
    check("a restart repeats nothing", not heard(bank, "expiring"), bank.mail.mails)
    check("a comparison is not yet missed", not heard(bank, "compare_failed"), bank.mail.mails)

    shift_roles(bank, -20)
    bank.chat.refuses = True
    restart(bank, "2026-09-17T10:00")
    marks = next(bank.folder.rglob("alarm-messages.json"))
    until(lambda: len(heard(bank, "store_damaged")) >= 2)
    while not marks.is_dir():  # so that nothing can be written in its place
        marks.unlink(missing_ok=True)
        marks.mkdir(exist_ok=True)
    bank.chat.refuses = False
    check("on a later day all hear again, the chief too, and once although nothing can be kept",
          hearers(bank, "store_damaged", 3) == ["chat", "lu", "ren"]
          and all("尚无人处理" in text for _, text in heard(bank, "store_damaged")),
          (bank.mail.mails, bank.chat.texts))
    check("and two nights without a comparison are missed",
          hearers(bank, "compare_failed compared_seconds", 2) == ["chat", "ren"], bank.mail.mails)


def read_report(chain, record):
    certificate = chain.folder / f"{record['id']}.gzcert"
    run("certificate", "--socket", chain.socket, "--all", "-o", certificate, record["id"])
    original = next((chain.folder / "files").glob(f"{record['id']}*/*"))
    status, said = chain.verify(certificate, original)
    values = said["disclosed"]
    return (status, values["type"], values["about"], values["verdict"]), json.loads(
        original.read_text("utf-8"))


def check_reports(chain, backup, check):
    def published():
        found = run("find", "--socket", chain.socket, "--json", "--from", "2026-09-01", "--to",
                    "2026-09-30", "--kind", "operation.report").stdout.splitlines()
        return [r for r in map(json.loads, found) if r["state"] == "published"]

    until(lambda: len(published()) >= 2)
    reports = [read_report(chain, record) for record in published()]
    check("a start makes up the report of each day", [head for head, _ in reports] == [
        (0, "日报", "2026-09-15", "有告警"), (0, "日报", "2026-09-16", "没有数据")], reports)
    day = reports[0][1]
    check("a day counts what all its processes have seen",
          day["indicators"]["sign_in_failures_total:bank"]["growth"] == 20
          and day["indicators"]["publish_seconds"]["count"] > 0
          and day["indicators"]["users"]["last"] == len(STAFF)
          and day["alarms"]["sign_ins_fail"] == {"raised": 1, "ended": 0}
          and day["standing"]["store_damaged"] == "red"
          and day["master_key_generations"] == {"business": 1, "identity": 1}, day)
    check("and names the last backup with its sum", day["backup"]["sum"] == backup["sum"]
          and backup["file"].endswith(day["backup"]["file"]), (day, backup))


def main():
    check = Checks()
    set_clock("2026-09-15T10:00")
    with Consortium() as chain:
        bank = RemindingBank(chain)
        bank.configure(expires="[{what: 保险, until: 2026-02-30}, {what: 保险}]")
        refused = run("bank", "--config", bank.config)
        check("wrong ends are refused, all at once", refused.returncode != 0 and all(
            words in refused.stderr for words in ("第 1 项", "第 2 项", "重复")), refused.stderr)
        boxes = ", ".join(f"{{account: {name}, address: {name}@bank.example}}" for name, _ in STAFF)
        bank.configure(mail_to=f"[{boxes}]", expires=EXPIRES, daily_report="true",
                       backup_keys=json.dumps([make_backup_key(chain, "safe")]))
        _, ren, _ = (StaffClient(bank.port, bank.config, *row) for row in STAFF)
        bank.restart_at("2026-09-15T10:00")
        ren.sign_in()
        check_indicators(bank, ren, check)
        check_first_messages(bank, check)
        backup = run_for_json("backup", "--socket", chain.socket, "--to", chain.folder / "carried")
        check_damage(bank, check)
        check_reports(chain, backup, check)
        run("reconcile", "--socket", chain.socket)
        ren.sign_in()
        check("a comparison by command counts", until(lambda: any(
            row["key"] == "compared_seconds" and row["says"].endswith(("秒", "分钟"))
            for row in ren.ask("alarms")["indicators"])))
    check.finish()


if __name__ == "__main__":
    main()
