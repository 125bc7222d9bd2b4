#!/usr/bin/env python3
"""Mail servers that offer several ways to sign in or answer slowly, and chat services that are
busy, as `guzheng try-message` meets them."""
import asyncio
import hmac

from aiosmtpd.smtp import AuthResult

from support.bank.reminding_bank import RemindingBank
from support.consortium import Checks, Consortium
from support.loans.scripted_loan import StaffClient
from support.services.adjustable_clock import AdjustableClock
from support.services.message_sinks import MAIL_PASSWORD, MockMailServer, make_tls_context

check = Checks()


class OfficeServer(MockMailServer):
    """Announces the mechanisms in `offers`. It takes CRAM-MD5 only where that is all it offers."""
    offers, slow_at, clock = "LOGIN", None, None

    async def handle_EHLO(self, _server, session, _envelope, name, lines):  # noqa: N802
        session.host_name = name
        return [f"250-AUTH {self.offers}" if "AUTH" in line else line for line in lines]

    def authenticate(self, _server, _session, _envelope, _mechanism, given):
        self.sign_ins += 1
        return AuthResult(success=given.password == MAIL_PASSWORD.encode(), handled=False)

    async def auth_CRAM__MD5(self, server, _arguments):  # noqa: N802
        answer = await server.challenge_auth(b"<1@sink>")
        wanted = hmac.new(MAIL_PASSWORD.encode(), b"<1@sink>", "md5").hexdigest()
        return AuthResult(success=self.offers == "CRAM-MD5" and answer.endswith(wanted.encode()),
                          handled=False)

    async def handle_RCPT(self, *arguments):  # noqa: N802
        if self.slow_at == "recipient":
            self.clock.advance(60)
            await asyncio.Event().wait()
        return await super().handle_RCPT(*arguments)

    async def handle_DATA(self, *arguments):  # noqa: N802
        if self.slow_at == "data":
            self.clock.advance(9 * 60)
        return await super().handle_DATA(*arguments)


def check_mechanisms(bank, server, rows):
    for offers, user in [("GSSAPI NTLM LOGIN", "guzheng@bank.example"),
                         ("GSSAPI NTLM LOGIN", r"BANK\guzheng"), ("CRAM-MD5 LOGIN", "guzheng"),
                         ("DIGEST-MD5 PLAIN", "guzheng"), ("CRAM-MD5", "guzheng")]:
        server.offers, server.mails = offers, []
        said = bank.send_test_message(**rows, mail_user=user)
        check(f"{user} signs in where {offers} is offered",
              said[0] == 0 and len(server.mails) == 1, said)
    server.offers = "GSSAPI"
    said = bank.send_test_message(**rows, mail_user="guzheng@bank.example")
    check("without a usable mechanism the advice names those needed", "LOGIN" in said[1], said)
    server.offers, server.sign_ins = "PLAIN LOGIN", 0
    said = bank.send_test_message(**rows, mail_password_file="wrong")
    check("a wrong password is tried once", "登录被拒绝" in said[1] and server.sign_ins == 1, said)


def check_patience(bank, server, rows):
    bank.configure(**rows)
    server.clock, server.slow_at = AdjustableClock(bank.folder), "data"
    done = server.clock.run("try-message", "--config", bank.config)
    check("a mail that is confirmed after nine minutes is sent", done.returncode == 0, done)
    server.slow_at = "recipient"
    done = server.clock.run("try-message", "--config", bank.config)
    check("a server that is silent before the data is given up within a minute",
          done.returncode == 1 and "未正常响应" in done.stdout, done)


def check_rates(bank):
    for kind, code in [("feishu", 11232), ("dingtalk", 130101), ("wecom", 45009)]:
        bank.chat.busy_code = lambda _, code=code: code
        said = bank.send_test_message(mail_url="", mail_to="", chat_kind=kind, chat_url_file=kind,
                                      chat_secret_file="" if kind == "wecom" else "sign")
        check(f"{kind}'s rate limit is not blamed on the settings",
              said[0] == 1 and "限流" in said[1] and "核对" not in said[1], said)


def main():
    with Consortium() as chain:
        bank = RemindingBank(chain)
        chain.start("bank")
        chain.wait_ready()
        StaffClient(bank.port, bank.config, "yu", "officer")
        chain.stop("bank")
        check_rates(bank)
        server = OfficeServer(make_tls_context(bank.folder))
        rows = {"mail_url": f"smtp://127.0.0.1:{server.port}", "chat_url_file": "",
                "mail_to": "[{account: yu, address: yu@bank.example}]"}
        check_mechanisms(bank, server, rows)
        check_patience(bank, server, rows)
    check.finish()


if __name__ == "__main__":
    main()
