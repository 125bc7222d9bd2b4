"""A bank that sends mail and chat messages, with a clock that the test sets."""
import os
import time
from datetime import datetime

from support.consortium import free_ports, run
from support.services.message_sinks import (
    CHAT_SECRET, MAIL_PASSWORD, MockChatServer, MockMailServer, make_tls_context, write_secret_file)
from support.waiting import is_listening, until

# This wait spans several runs of the reminder job, so a duplicate message would arrive in it.
ROUNDS_S = 1
STAFF = [("yu", "officer", "云汀分行"), ("feng", "reviewer", "云汀分行"),
         ("cao", "officer", "别处支行")]


def set_clock(china_time):
    wanted = datetime.fromisoformat(china_time + "+08:00").timestamp()
    os.environ["GUZHENG_TEST_CLOCK_OFFSET_S"] = str(int(wanted - time.time()))


class RemindingBank:
    def __init__(self, chain):
        self.chain, self.folder, self.port = chain, chain.chain / "bank", free_ports(1)
        self.config = self.folder / "config.yaml"
        self.plain = self.config.read_text("utf-8")
        tls = make_tls_context(self.folder)
        self.mail, self.chat = MockMailServer(tls), MockChatServer(tls)
        for name, text in [("mail", MAIL_PASSWORD), ("sign", CHAT_SECRET), ("wrong", "other"),
                           ("open", MAIL_PASSWORD),
                           *((k, self.chat.url(k)) for k in ("wecom", "dingtalk", "feishu"))]:
            write_secret_file(self.folder / name, text)
        (self.folder / "open").chmod(0o644)

    def configure(self, **changes):
        boxes = ", ".join(f"{{account: {n}, address: {n}@bank.example}}" for n, *_ in STAFF)
        rows = {"pages_port": self.port, "pages_url": "https://suits.example/",
                "mail_url": f"smtp://127.0.0.1:{self.mail.port}", "mail_from": "gz@bank.example",
                "mail_user": "guzheng", "mail_password_file": "mail", "mail_to": f"[{boxes}]",
                "chat_url_file": "wecom", "message_roots": "sink.pem", "remind_every": "200ms",
                **changes}
        self.config.write_text(self.plain + "".join(f"{name}: {value}\n" for name, value
                                                    in rows.items() if value), "utf-8")

    def send_test_message(self, **changes):
        """Changes the settings and runs `guzheng try-message`. Returns (exit status, output)."""
        self.configure(**changes)
        done = run("try-message", "--config", self.config)
        return done.returncode, done.stdout + done.stderr

    def restart_at(self, when):
        self.chain.stop_all()
        set_clock(when)
        self.chain.start_all()
        until(lambda: is_listening(self.port))

    def corrupt_stored_loan(self, handle):
        """Corrupts a loan, so that neither its sub-branch nor its deadlines can be determined."""
        self.chain.stop_all()
        sql = self.chain.databases["bank"].sql
        (loan,), = sql("SELECT id FROM matter WHERE handle = ?", handle)
        sql("UPDATE record SET received_ms = 1 WHERE matter_id = ? AND kind = ?", loan,
            "loan.contract")
        sql("DELETE FROM loan_branch WHERE matter_id = ?", loan)
        sql("UPDATE kept_life SET has_failed = 1 WHERE loan_id = ?", loan)

    def received_messages(self):
        """Returns the messages received, except alarms, which test_watch.py checks."""
        got = [(to.split("@")[0], text) for to, _, text in self.mail.mails]
        got += [("chat", text) for text in self.chat.texts]
        return [(who, text) for who, text in got if not text.startswith("固证告警")]

    def collect_messages(self, count):
        """Waits for `count` mail or chat messages, and briefly for any extra ones. Empties the mock
        servers and returns {recipient: text}."""
        until(lambda: len(self.received_messages()) >= count)
        time.sleep(ROUNDS_S)
        got = self.received_messages()
        self.mail.mails.clear()
        self.chat.texts.clear()
        return dict(got) if len(dict(got)) == len(got) else {"twice": got}
