#!/usr/bin/env python3
"""Messages about last days, through a real mail server and a webhook: the trial, what is refused,
and three starts of a bank in which two guarantors' periods run out."""
import re
from datetime import date

from support.bank.reminding_bank import STAFF, RemindingBank, set_clock
from support.consortium import Checks, Consortium, count, free_ports
from support.loans.scripted_loan import ScriptedLoan, StaffClient, export_new_events
from support.services.message_sinks import CHAT_SECRET, CHAT_TOKEN, MAIL_PASSWORD, MockMailServer
from support.waiting import until

SECRETS = [MAIL_PASSWORD, CHAT_TOKEN, CHAT_SECRET]


def check_trials(bank, check):
    said = bank.send_test_message()
    check("the trial reaches each mailbox and the chat", said[0] == 0 and len(bank.chat.texts) == 1
          and [m[1] for m in bank.mail.mails] == ["固证：测试消息"] * 3, (said, bank.mail.mails))
    no_mail = {"mail_url": "", "mail_to": ""}
    for kind in ("dingtalk", "feishu"):
        said = bank.send_test_message(**no_mail, chat_kind=kind, chat_url_file=kind,
                                      chat_secret_file="sign")
        check(f"{kind} takes its body and signature", said[0] == 0, said)
    relay = MockMailServer()
    at_relay = {"mail_url": f"smtp://127.0.0.1:{relay.port}"}
    bank.mail.refused = {"feng@bank.example"}
    for words, changes in [
            ("feng：发送失败。邮件服务器拒收该邮件 (SMTP 550)", {}),
            ("登录被拒绝", {"mail_password_file": "wrong"}),
            ("证书不可信", {"message_roots": ""}),
            ("不提供 STARTTLS", at_relay),
            ("未正常响应", {"mail_url": f"smtp://127.0.0.1:{free_ports(1)}"}),
            ("登录名不存在", {"mail_to": "[{account: li, address: li@bank.example}]"}),
            ("错误码 93000", {**no_mail, "chat_kind": "feishu", "chat_url_file": "feishu",
                           "chat_secret_file": "wrong"}),
            ("chmod 600", {"mail_password_file": "open"}),
            ("填写文件路径", {"chat_url_file": bank.chat.url("wecom")}),
            ("mail_from 须是", {"mail_from": '"a@b.example\\r\\nBcc: c"'}),
            ("不带用户名和密码", {"mail_url": f"smtp://a:{MAIL_PASSWORD}@127.0.0.1:{relay.port}"}),
            ("pages_url", {"pages_url": ""}),
            ("remind_from 须为", {"remind_from": "'24:00'"}),
            ("未设置消息提醒", {**no_mail, "chat_url_file": ""})]:
        status, text = bank.send_test_message(**changes)
        check(f"the trial says: {words}",
              status == 1 and words in text and not any(s in text for s in SECRETS), text)
    check("no password goes in the clear", relay.sign_ins == 0 and not relay.mails)
    said = bank.send_test_message(**at_relay, mail_user="", mail_password_file="")
    check("a relay on this machine needs neither", said[0] == 0 and len(relay.mails) == 3, said)
    bank.mail.refused = set()
    bank.mail.mails.clear()
    bank.chat.texts.clear()


def check_days(bank, yu, check):
    """Of three guarantors' periods one ends on Wednesday, one in October, one in years."""
    terms = [(date(2025, 12, 16), 6), (date(2026, 1, 13), 6), (date(2026, 1, 5), 36)]
    loans = [ScriptedLoan(n, signed, 3, {"mode": "joint", "months": months})
             for n, (signed, months) in enumerate(terms)]
    export_new_events(loans, bank.folder / "news", date(2026, 9, 15))
    bank.configure()
    bank.restart_at("2026-09-15T07:00")
    assert count(bank.chain.submit(bank.folder / "news"), "refused") == 0
    yu.sign_in()
    until(lambda: sum(d["code"] == "guarantee" for d in yu.todo_items()) == 2)
    check("nobody is told before nine", bank.collect_messages(0) == {})

    bank.chat.refuses = True
    bank.restart_at("2026-09-15T09:00")
    until(lambda: len(re.findall("reminders not sent.*93000", bank.chain.log("bank"))) >= 2)
    check("a refusal inside a 200 is an alarm",
          re.search(r"alarm.*not sent.*93000", bank.chain.log("bank")), bank.chain.log("bank"))
    bank.chat.busy_code = lambda _: 45009
    until(lambda: re.search("alarm reminders not sent.*45009", bank.chain.log("bank")))
    bank.chat.refuses, bank.chat.busy_code = False, lambda _: None
    told = bank.collect_messages(2)
    check("one digest to who drafts and reaches the loans, and one to the chat",
          set(told) == {"yu", "chat"} and told["yu"] == told["chat"], told)
    links = re.findall(r"：保证期间，(\S+?)（.*\nhttps://suits.example/loans/(.*)\?right=guarantee",
                       told["yu"])
    shown = {d["on"]: d["loan"] for d in fresh_duties(yu) if d["code"] == "guarantee"}
    check("with day and link of each", links == [("2026年9月16日", shown["2026-09-16"]),
                                                 ("2026年10月13日", shown["2026-10-13"])], told)
    check("without names, numbers or sums",
          not [s for loan in loans for s in loan.personal_data() if s in told["yu"]])

    bank.restart_at("2026-09-15T10:00")
    told = bank.collect_messages(1)
    check("after a restart only the reviewer is told, and only of the red one",
          set(told) == {"feng"} and "1 项期限" in told["feng"] and "9月16日" in told["feng"], told)
    yu.ask("today/seen", {"duties": "all", "keys": [d["key"] for d in fresh_duties(yu)]})
    bank.restart_at("2026-09-16T09:30")
    check("after a look the next morning is quiet", bank.collect_messages(0) == {})
    bank.corrupt_stored_loan(shown["2026-10-13"])
    once = iter([45033])
    bank.chat.busy_code = lambda text: not text.startswith("固证告警") and next(once, None)
    bank.restart_at("2026-09-16T14:00")
    told = bank.collect_messages(4)
    said = [line for line in (bank.chain.folder / "bank.log").read_text("utf-8").splitlines()
            if "45033" in line]
    check("a chat that is busy once raises no alarm", len(said) == 1 and "alarm" not in said[0],
          said)
    check("what ends today is told in the afternoon all the same",
          {who for who, text in told.items() if "9月16日（今日到期）" in text}
          == {"yu", "feng", "chat"} and "2 项须今日办理" in told["yu"], told)
    check("a loan that cannot be counted is told to all, and with no day",
          len(told) == 4 and all("无法计算期限（请于今日" in text for text in told.values()), told)
    log = (bank.chain.folder / "bank.log").read_text("utf-8")
    check("the log has no secret", not any(s in log for s in SECRETS))


def fresh_duties(yu):
    yu.sign_in()
    return yu.todo_items()


def main():
    check = Checks()
    set_clock("2026-09-15T06:00")
    with Consortium() as chain:
        bank = RemindingBank(chain)
        chain.start_all()
        yu, *_ = [StaffClient(bank.port, bank.config, *row) for row in STAFF]
        check_trials(bank, check)
        check_days(bank, yu, check)
    check.finish()


if __name__ == "__main__":
    main()
