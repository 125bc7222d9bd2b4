#!/usr/bin/python3
"""The audit log reaches a log server through rsyslog, with the manual's configuration."""
import json
import re
import socket
import subprocess
from contextlib import contextmanager

from support.bank.audit_log import add_staff_account, open_sqlite, read_audit_entries
from support.bank.bank_pages import PASSWORD, BankPageClient
from support.consortium import ROOT, Checks, Consortium, free_ports
from support.waiting import until

TYPED = "wang-xiaoming"


@contextmanager
def log_server(folder):
    """Starts rsyslog, and gives the messages that it forwards."""
    manual = (ROOT / "docs/ops/monitoring.md").read_text("utf-8")
    with socket.create_server(("127.0.0.1", 0)) as server:
        rules = re.search(r"```rsyslog(.*?)```", manual, re.S)[1]
        for shown, ours in (("/run/guzheng-audit.sock", folder / "syslog.sock"),
                            ("logs.bank.example", "127.0.0.1"),
                            ('"514"', f'"{server.getsockname()[1]}"')):
            assert shown in rules
            rules = rules.replace(shown, str(ours))
        (folder / "rsyslog.conf").write_text(
            f'global(workDirectory="{folder}")\nmodule(load="imuxsock" SysSock.Use="off"){rules}')
        with subprocess.Popen(["/usr/sbin/rsyslogd", "-n", "-iNONE", "-f",
                               folder / "rsyslog.conf"]) as daemon:
            try:
                server.settimeout(120)
                with server.accept()[0] as link:
                    link.settimeout(120)
                    yield (json.loads(re.fullmatch(r"<86>.* guzheng-audit: (.*)\n", line)[1])
                           for line in link.makefile(encoding="utf-8"))
            finally:
                daemon.terminate()


def read_through(messages, last):
    found = [next(messages)]
    while found[-1]["n"] < last:
        found.append(next(messages))
    return found


def main():
    check = Checks()
    with Consortium() as chain:
        config, port = chain.chain / "bank/config.yaml", free_ports(1)
        database = config.with_name("bank.sqlite")
        with open(config, "a", encoding="utf-8") as file:
            file.write(f"pages_port: {port}\naudit_syslog: {chain.folder}/syslog.sock\n")
        chain.start_all()
        add_staff_account(config, "yu", "于小禾", "officer", "云汀分行", PASSWORD)
        BankPageClient(port, "yu").ask("GET", f"suits/{TYPED}")

        def has_alarm():
            return "audit_unsent" in [alarm["code"] for alarm in chain.status()["alarms"]]

        check("an alarm stands while nobody listens", until(has_alarm))
        stored = until(lambda: read_audit_entries(database), lambda lines: TYPED in str(lines))
        with log_server(chain.folder) as messages:
            sent = read_through(messages, len(stored))
            check("the alarm ends by itself", until(lambda: not has_alarm()))
            chain.stop("bank")
            add_staff_account(config, "cao", "曹文博", "officer", "云汀分行", PASSWORD)
            chain.start("bank")
            sent += read_through(messages, len(read_audit_entries(database)))
            chain.stop("bank")
            with open_sqlite(database) as db:
                lines = db.execute("SELECT id, lower(hex(hash)) FROM audit_line").fetchall()
            check("each line arrives once, across an outage and a restart",
                  [(one["n"], one["hash"]) for one in sent] == sorted(lines), sent)
            check("a message says who did what",
                  ("yu", "查看案件") in [(one.get("by"), one.get("name")) for one in sent], sent)
            check("nothing that a person typed is sent",
                  not re.search(f"{TYPED}|于小禾|'test'", str(sent)), sent)
            position, = config.parent.rglob("audit-syslog")
            position.write_bytes(position.read_bytes()[:8] + bytes(32))
            chain.start("bank")
            check("after a restore, the recent lines are sent again",
                  read_through(messages, len(sent)) == sent)
    check.finish()


if __name__ == "__main__":
    main()
