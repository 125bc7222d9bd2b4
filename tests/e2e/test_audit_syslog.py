#!/usr/bin/env python3
"""The audit log reaches a log server through rsyslog, with the configuration of the role and the
manual, also if rsyslog is killed or stopped while the log server is away."""
import json
import re
import shlex
import signal
import socket
import subprocess
from contextlib import contextmanager

import jinja2
import yaml

from support.bank.audit_log import add_staff_account, open_sqlite, read_audit_entries
from support.bank.bank_pages import PASSWORD, BankPageClient
from support.consortium import ROOT, Checks, Consortium, free_ports
from support.waiting import until

TYPED = "wang-xiaoming"
ROLE = ROOT / "deploy/ansible/roles/service"


def render(server, port, socket_path, options=""):
    return jinja2.Template((ROLE / "templates/rsyslog.conf.j2").read_text("utf-8")).render(
        guzheng_log_server=server, guzheng_log_port=port, service_audit_socket=socket_path,
        guzheng_log_options=options)


def role_installs(folder, options):
    """Whether the role's template task would put the file with these options in its place."""
    path = folder / "offered.conf"
    path.write_text(render("127.0.0.1", 514, folder / "syslog.sock", options))
    tasks = yaml.safe_load((ROLE / "tasks/rsyslog.yml").read_text("utf-8"))
    task = next(filter(None, (task.get("ansible.builtin.template") for task in tasks)))
    return subprocess.run(shlex.split(task["validate"] % path), check=False).returncode == 0


def write_rules(folder, port):
    """Fills in the role's template, which must agree with the manual."""
    manual = (ROOT / "docs/ops/monitoring.md").read_text("utf-8")
    shown = re.search(r"```rsyslog(.*?)```", manual, re.S)[1]
    installed = render("logs.bank.example", 514, "/run/guzheng-audit.sock")
    assert re.sub(r"#.*|\s", "", installed) == re.sub(r"\s", "", shown)
    (folder / "rsyslog.conf").write_text(
        f'global(workDirectory="{folder}")\nmodule(load="imuxsock" SysSock.Use="off")\n'
        + render("127.0.0.1", port, folder / "syslog.sock"))


@contextmanager
def running_rsyslog(folder, ending=signal.SIGKILL):
    with subprocess.Popen(["/usr/sbin/rsyslogd", "-n", "-iNONE", "-f",
                           folder / "rsyslog.conf"]) as daemon:
        try:
            yield
        finally:
            daemon.send_signal(ending)


@contextmanager
def log_server(folder, port):
    """Starts rsyslog, and gives the messages that it forwards."""
    with socket.create_server(("127.0.0.1", port)) as server, running_rsyslog(folder):
        server.settimeout(120)
        with server.accept()[0] as link:
            link.settimeout(120)
            yield (json.loads(re.fullmatch(r"<86>.* guzheng-audit: (.*)\n", line)[1])
                   for line in link.makefile(encoding="utf-8"))


def is_queued_on_disk(folder, number):
    """rsyslog counts a line in the file .qi after it has written the line."""
    state = folder / "guzheng.qi"
    return state.exists() and f"+iQueueSize:2:{len(str(number))}:{number}:" in state.read_text()


def read_through(messages, last, earlier=()):
    """A stopped rsyslog queues the lines at hand anew, which changes their order."""
    found = list(earlier)
    while not {one["n"] for one in found} >= set(range(1, last + 1)):
        found.append(next(messages))
    return sorted(found, key=lambda one: one["n"])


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
        check("the role does not install options that rsyslog does not know",
              role_installs(chain.folder, "") and not role_installs(chain.folder, 'tls="on"'))
        log_port = free_ports(1)
        write_rules(chain.folder, log_port)
        with running_rsyslog(chain.folder):
            check("the alarm ends by itself", until(lambda: not has_alarm()))
            until(lambda: is_queued_on_disk(chain.folder, len(read_audit_entries(database))))
        with running_rsyslog(chain.folder, signal.SIGTERM):
            add_staff_account(config, "he", "何雨", "officer", "云汀分行", PASSWORD)
            until(lambda: is_queued_on_disk(chain.folder, len(read_audit_entries(database))))
        with log_server(chain.folder, log_port) as messages:
            sent = read_through(messages, len(stored))
            chain.stop("bank")
            add_staff_account(config, "cao", "曹文博", "officer", "云汀分行", PASSWORD)
            chain.start("bank")
            sent = read_through(messages, len(read_audit_entries(database)), sent)
            chain.stop("bank")
            with open_sqlite(database) as db:
                lines = db.execute("SELECT id, lower(hex(hash)) FROM audit_line").fetchall()
            check("each line arrives once, across outages, a kill, a stop and a restart",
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
