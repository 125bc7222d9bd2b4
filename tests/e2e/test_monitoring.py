#!/usr/bin/env python3
"""A bank's pair, a court platform and the chain's nodes are monitored: the platform sends messages
about its alarms, and every query of the Grafana dashboard gets data from a real Prometheus."""
import itertools
import json
import math
import re
import subprocess
from contextlib import ExitStack

from support.cluster import Cluster
from support.consortium import PROGRAM, ROOT, Checks, free_ports, run
from support.court.court_client import COURT, SigningKey
from support.evidence_client import repayment
from support.loans.scripted_loan import CourtStaffClient, StaffClient
from support.object_stores import MotoStore, set_rows
from support.recovery.standby_pairs import ActiveStandbyPair, must_run_guzheng, push_record
from support.services.message_sinks import (
    MAIL_PASSWORD, MockChatServer, MockMailServer, make_tls_context, write_secret_file)
from support.services.prometheus import PrometheusServer, manual_code_block
from support.waiting import is_listening, until

from postgres import Postgres

DASHBOARD = json.loads((ROOT / "deploy/grafana/guzheng.json").read_text("utf-8"))
STAFF = {"ren": ("operator", "法院受理"), "an": ("security", "法院受理"),
         "guan": ("supervisor", COURT), "li": ("clerk", COURT)}
check = Checks()


def mailboxes(*names):
    return json.dumps([{"account": name, "address": f"{name}@court.example"} for name in names])


class Court:
    """The platform on a single machine, with a mail server and a chat."""

    def __init__(self, cluster):
        self.home, self.process = cluster.folder / "platform", None
        self.folder, self.log = self.home / "court", cluster.folder / "platform.log"
        self.config, self.pages_port = self.folder / "config.yaml", free_ports(1)
        self.home.mkdir()
        must_run_guzheng("init-court", "--node", cluster.all[1].member.folder, "--folder",
                         self.home, "--clock-check", "peers", "--filer",
                         SigningKey(self.home / "filer.pem", "ccb.sd").vkey, "--platform",
                         f"http://127.0.0.1:{free_ports(1)}", "--court",
                         f"{COURT}=云汀市青棠区人民法院")
        (self.folder / "data").mkdir()  # for the accounts, which precede the first start
        tls = make_tls_context(self.folder)
        self.mail, self.chat = MockMailServer(tls), MockChatServer(tls)
        write_secret_file(self.folder / "mail.password", MAIL_PASSWORD)
        write_secret_file(self.folder / "chat.url", self.chat.url("wecom"))
        key = must_run_guzheng("keygen", "--purpose", "backup", "--name", "backup", "--out",
                               self.home / "backup.pem").strip()
        set_rows(self.config, pages_port=self.pages_port, backup_keys=[key],
                 mail_url=f"smtp://127.0.0.1:{self.mail.port}", mail_from="gz@court.example",
                 mail_user="guzheng", mail_password_file="mail.password",
                 mail_to=mailboxes(*STAFF), chat_url_file="chat.url", message_roots="sink.pem",
                 remind_every="200ms")

    def start(self):
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen([PROGRAM, "court", "--config", self.config],
                                            stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        until(lambda: is_listening(self.pages_port) or self.process.poll() is not None)
        assert self.process.poll() is None, self.log.read_text()

    def stop(self):
        if self.process:
            self.process.terminate()
            self.process.wait()

    def mails_about(self, code):
        return [(to.split("@")[0], text) for to, _, text in self.mail.mails if code in text]


def check_settings(court):
    def run_manual():
        return [subprocess.run([PROGRAM, *line.split()[1:]], cwd=court.home, capture_output=True,
                               text=True, check=False)
                for line in manual_code_block("sh", "try-message").splitlines()]

    (court.folder / "chat.url").chmod(0o644)
    for done in *run_manual(), run("court", "--config", court.config):
        check(f"{done.args[1]} refuses a secret that others can read",
              done.returncode == 1 and "chmod 600" in done.stdout + done.stderr, done)
    (court.folder / "chat.url").chmod(0o600)
    checked, tried = run_manual()
    check("check-config has checked the messages", "消息的设置" in checked.stdout, checked)
    check("try-message reaches all but the clerk, who gets no alarms",
          tried.stdout.count("已发出") == 4 and "li：发送失败。该角色不接收告警" in tried.stdout
          and len(court.mail.mails) == 3 and "受理平台" in court.chat.texts[0], tried)


def check_backup(court):
    shelf, restored = court.home / "backups", court.home / "restored"
    must_run_guzheng("backup", "--config", court.config, "--to", shelf)
    must_run_guzheng("restore", shelf, "--folder", restored, "--key", court.home / "backup.pem",
                     "--without-journal")
    check("the files for messages come back from a backup", all(
        (restored / name).read_bytes() == (court.folder / name).read_bytes()
        for name in ("mail.password", "chat.url", "sink.pem")))
    check("the restore leaves the file that holds suits back",
          (restored / "data/parts/restored").exists())


def check_messages(court):
    """A node is down. The test's root certificate expires within 30 days, which is red."""
    def told(code):
        return [name for name, _ in court.mails_about(code)]

    text = until(lambda: court.mails_about("court_away"))[0][1]
    check("the operator is told first, with commands instead of a link", told("court_away")
          == ["ren"] and "guzheng alarm note" in text and "http" not in text, court.mail.mails)
    check("so is the chat", until(lambda: any("court_away" in t for t in court.chat.texts)))
    check("the chief's alarm goes to the security administrator",
          until(lambda: told("expiring")) == ["an"], court.mail.mails)
    court.stop()
    path, = court.folder.rglob("alarm-messages.json")
    state = json.loads(path.read_text())
    for mark in state["alarms"].values():
        mark["since"] -= 16 * 60
    path.write_text(json.dumps(state))
    court.start()
    until(lambda: "guan" in told("expiring"))
    check("after 15 minutes without a note, the supervisor is told",
          "尚无人处理。请安全管理员、审判管理办理" in court.mails_about("expiring")[-1][1]
          and "ren" not in told("expiring") and "li" not in told(""), court.mail.mails)


def check_dashboard(prometheus, bank, people):
    def lacks_data(expression):
        expression = expression.replace("$job", prometheus.job).replace("$__rate_interval", "10m")
        return not any(math.isfinite(value) for _, value in prometheus.query(expression))

    def work_and_look():
        """A rate needs requests and records between two scrapes."""
        if any("publish_seconds" in q for q in waiting):
            push_record(bank, repayment(f"event-{next(numbers)}", "HT-1"))
        for person in people:
            person.ask("session")
        waiting[:] = filter(lacks_data, waiting)
        return waiting

    for person in people:
        person.sign_in()
    panels = [panel for panel in DASHBOARD["panels"] if panel["type"] != "row"]
    waiting, numbers = [t["expr"] for panel in panels for t in panel["targets"]], itertools.count()
    until(work_and_look, lambda left: not left)
    check(f"the queries of all {len(panels)} panels return data", len(panels) > 20)
    metric, label = re.fullmatch(r"label_values\((\w+), (\w+)\)",
                                 DASHBOARD["templating"]["list"][1]["query"]).groups()
    check("the dashboard finds the job",
          {labels[label] for labels, _ in prometheus.query(metric)} == {prometheus.job})
    shares = until(lambda: prometheus.query('{__name__=~"guzheng_(cpu|memory)_used_ratio"}'),
                   lambda found: len({(s["__name__"], s["role"]) for s, _ in found}) == 6)
    check("bank, platform and nodes measure this machine", all(0 <= v <= 1 for _, v in shares))
    check("the rules report the stopped node through nginx", until(lambda: prometheus.query(
        'ALERTS{alertname="GuzhengProcessGone",role="node"}')))


def main():
    cluster = Cluster(origin="guzheng/shandong")
    with ExitStack() as stack:
        store = stack.enter_context(MotoStore())
        server = stack.enter_context(Postgres(store.folder / "postgres", {"fsync": "off"}))
        bank = ActiveStandbyPair("bank", cluster, {**store.rows, "lease_time": "1h",
                                                   "database_url": server.create_database("bank")})
        bank.add_standby(free_ports(2))
        court = Court(cluster)
        configs = {"bank": [machine.config for machine in bank.machines], "court": [court.config],
                   "node": [running.member.folder / "node.yaml" for running in cluster.all]}
        ports = {role: [free_ports(1) for _ in paths] for role, paths in configs.items()}
        for role, paths in configs.items():
            for path, port in zip(paths, ports[role], strict=True):
                set_rows(path, metrics_port=port)
        for part in cluster, bank:
            stack.enter_context(part)
        stack.callback(court.stop)
        prometheus = stack.enter_context(PrometheusServer(cluster.folder / "prometheus", ports))
        bank.first.start().wait_until_active()
        bank.machines[1].start()
        officer = StaffClient(bank.first.pages_port, bank.first.config, "yu", "officer")
        staff = {name: CourtStaffClient(court.pages_port, court.config, name, *post)
                 for name, post in STAFF.items()}
        check_settings(court)
        court.start()
        check_backup(court)
        cluster.all[3].kill()
        check_messages(court)
        check_dashboard(prometheus, bank.first, [officer, staff["li"]])
    check.finish()


if __name__ == "__main__":
    main()
