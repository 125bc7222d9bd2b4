#!/usr/bin/env python3
"""Active and standby: handover, takeover and fencing. A standby that must not take over has a lease
time of an hour, so a slow machine changes nothing."""
import json
import os
import re
import shutil
import signal
import socket
from contextlib import closing
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler
from socketserver import UnixStreamServer
from threading import Thread
from types import SimpleNamespace

import psycopg2

from support.cluster import Cluster
from support.consortium import Checks, free_ports, run
from support.court.court_client import BASE, COURT, PDF, FilingClient, build_filing
from support.evidence_client import Api, repayment, wait_published
from support.loans.scripted_loan import CourtStaffClient, StaffClient
from support.local_socket import read_status
from support.named_accounts import PASSWORD, NamedAccounts
from support.object_stores import MotoStore, set_rows
from support.page_client import PageClient
from support.recovery.standby_pairs import (
    ActiveStandbyPair, LoanPastRetention, must_run_guzheng, push_record)
from support.sdf_device import SIMULATOR
from support.services.message_sinks import MockChatServer, write_secret_file
from support.waiting import is_listening, until

from postgres import Postgres
from sdf_device import Device

LONG, SHORT = "1h", "2s"
WRITER_LOCK = 1197098050
check = Checks()


def is_signed_in(person, machine):
    person.port = machine.pages_port
    return person.send("session")[0] == 200


def alarms(machine):
    return {alarm["code"] for alarm in read_status(machine.socket)["alarms"]}


def takeovers(machine):
    return [alarm["subject"] for alarm in read_status(machine.socket)["alarms"]
            if alarm["code"] == "unplanned_takeover"]


def check_standby_answers(b):
    until(lambda: b.pair_metrics()["standby_ready"])
    check("the standby serves its role", b.pair_metrics()
          == {"active": 0, "epoch": 2, "takeovers_total": 0, "standby_ready": 1, "served": 0})
    done, as_json = (run("status", "--socket", b.socket, *more) for more in ([], ["--json"]))
    check("status says that it is the standby, with the exit code for no service",
          done.returncode == as_json.returncode == 4 and "本机是备机" in done.stdout
          and json.loads(as_json.stdout)["pair"]["role"] == "standby", (done, as_json))
    for command in ["backup"], ["log", "check"], ["alarm", "list"]:
        done, silent = (run(*command, "--socket", path) for path in (b.socket, "/nowhere"))
        check(f"so does {command[0]}", done.returncode == silent.returncode != 2
              and "本机是备机" in done.stderr, (done, silent))
    with socket.create_server(("127.0.0.1", b.pages_port)):
        found = json.loads(run("check-config", "--json", b.config).stdout)["defects"]
    check("check-config finds a port that the standby would need",
          [f["row"] for f in found if "占用" in f["cause"]] == ["pages_port"], found)
    check_wait_meets_standby(b)


def check_wait_meets_standby(b):
    """A machine accepts a batch, and has restarted as the standby when the command asks again."""
    class Restarted(BaseHTTPRequestHandler):
        def answer(self, value):
            self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n" + json.dumps(value).encode())

        def do_POST(self):
            self.rfile.read(int(self.headers["Content-Length"]))
            self.answer({"files": [{}]})

        def do_GET(self):
            self.answer(read_status(b.socket))

    with UnixStreamServer(f"{b.socket}.2", Restarted) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        done = run("submit", "--wait", "--json", "--socket", server.server_address, b.config)
        server.shutdown()
    check("submit --wait does not take a standby's status for publication",
          done.returncode != 0 and "备机" in done.stderr, done)


def check_refusals(machine, shared):
    wrong = machine.config.with_name("wrong.yaml")
    shutil.copy(machine.config, wrong)
    set_rows(wrong, master_key="master.key", object_store_url=None)
    for done in run("bank", "--config", wrong), run("check-config", wrong):
        said = done.stdout + done.stderr
        check("settings that would not survive a takeover are refused", done.returncode == 1
              and "须位于 shared_folder" in said and "须同时配置 object_store_url" in said, done)
    usual = machine.config.read_text()
    for key, words in (("identity-master.key", "须位于两台机器共同挂载的目录"),
                       ("unmounted/identity-master.key", "所在的目录无法访问")):
        wrong.write_text(usual)
        set_rows(wrong, identity_master_key=key)
        done = run("bank", "--config", wrong)
        check(f"the identity key cannot be {key}", done.returncode == 1 and words in done.stderr)
    set_rows(wrong, identity_master_key=shared / "identity-master.key")
    together, apart = (run("check-config", "--offline", path) for path in (wrong, machine.config))
    check("two keys in one folder get a reminder", together.returncode == apart.returncode == 0
          and "同一目录" in together.stdout and "同一目录" not in apart.stdout, (together, apart))


def check_files(pair):
    a, odd = pair.first, pair.first.config.with_name("odd.yaml")
    listed = must_run_guzheng("pair", "--config", a.config, "--files").splitlines()
    names = {os.path.basename(path) for path in listed}
    check(f"the {pair.role}'s files are its settings, without data or shared keys",
          {"config.yaml", "genesis.json", "submission.pem"} <= names
          and not names & {"master.key", "submitted", "vault", "log", "data", "in"}
          and len(set(listed)) == len(listed)
          and all(path == os.path.abspath(path) and os.path.exists(path) for path in listed),
          listed)
    shutil.copy(a.config, odd)
    set_rows(odd, lease_time="soon", shared_folder=None)
    check("also on a single machine, with a faulty value and a relative path",
          must_run_guzheng("pair", "--config", os.path.relpath(odd), "--files").splitlines()
          == [str(odd), *listed[1:]])
    set_rows(odd, genesis=None)
    check("but not with a faulty path", run("pair", "--config", odd, "--files").returncode == 1)


def check_handover(bank, person, loan):
    a, b = bank.machines
    a.start().wait_until_active()
    check("one machine alone is not ready", bank.status().returncode == 1)
    check("a standby stops when asked", b.start().stop() == 0)
    b.start()
    bank.wait_ready()
    check("each machine knows its role",
          (a.read_pair_status()["role"], b.read_pair_status()["role"])
          == ("active", "standby") and b.read_pair_status()["is_ready"], b.read_pair_status())
    check("the standby's ports are closed", not any(map(is_listening, (b.api_port, b.pages_port))))
    check_standby_answers(b)
    scraper = HTTPConnection("127.0.0.1", b.metrics_port, timeout=30)
    b.pair_metrics(scraper)
    person.sign_in()
    kept = push_record(a, repayment("kept", "HT-2"))[1]["id"]
    check("the active process stops when asked", a.stop() == 0)
    b.wait_until_active()
    check("a stopped machine has no role, and the handover was planned",
          a.read_pair_status()["role"] == "none"
          and a.read_pair_status()["last_takeover"]["is_planned"], a.read_pair_status())
    check("the metrics port stays open, and a handover raises no alarm", not takeovers(b)
          and b.pair_metrics(scraper)
          == {"active": 1, "epoch": 3, "takeovers_total": 0, "standby_ready": 0, "served": 1})
    check("staff stay signed in after a handover", is_signed_in(person, b))
    check("a repeated request finds its record",
          push_record(b, repayment("kept", "HT-2"))[1]["id"] == kept)
    a.start()
    loan.destroy_keys_on(b)
    b.stop()
    check("a loan destroyed while the standby waited stays destroyed",
          loan.is_destroyed_on(a.wait_until_active()))


def hand_over(active, standby):
    active.stop()
    return standby.wait_until_active()


def check_protections(bank):
    """Only A's file is made stricter, and B has been waiting since before."""
    def lift_hold():
        return run("hold", "remove", "--config", b.config, "--hold", 1, "--reason", "r",
                   "--by", "x")

    a, b = bank.machines
    usual = b.config.read_text()
    b.config.write_text(re.sub(r"operators:\n(  - .*\n)+", "", usual))
    b.start(sandbox="true", calls_gateway_header='""')
    set_rows(a.config, api_port=0, seal_required="true", staff_passwords="directory")
    hand_over(a, b)
    check("a takeover does not open a port that the other machine has closed",
          not is_listening(b.api_port))
    check("nor drop another protection", set(re.findall(r"stricter setting.*=(\w+)", b.log()))
          == {"api_port", "sandbox", "seal_required", "calls_gateway_header", "staff_passwords"},
          b.log())
    check("a missing directory does not bring back local passwords", "directory_away" in alarms(b))
    check("a hold still needs an operator's key", "不在配置的经办人" in lift_hold().stderr)
    b.config.write_text(usual)
    a.start(api_port=a.api_port, seal_required=None, staff_passwords=None)
    check("a running standby is not forgotten",
          run("pair", "--config", b.config, "--forget-other").returncode == 1)
    hand_over(b, a)
    check("a protection ends when both files have dropped it",
          is_listening(a.api_port) and "stricter" not in a.log(), a.log())


def check_named_mode(pair, server, issuer):
    """`people begin` runs on one machine while the other is waiting."""
    first = pair.wait_for_active_machine()
    second = next(machine for machine in pair.machines if machine is not first)
    second.start(lease_time=LONG)
    house = NamedAccounts(first.config, court=pair.role == "court", database=SimpleNamespace(
        sql=lambda text: server.sql(f"SET search_path = business; {text}", pair.role)))
    set_rows(first.config, people=None)  # so that only the database knows
    hand_over(first, second)
    page = PageClient(second.pages_port, pair.role)
    check(f"the {pair.role}'s standby asks for the second factor",
          page.call("POST", "session", {"user": "sec", "password": PASSWORD})[0] == 403)
    check("and for a person at its commands",
          "sign-in" in run(*house.command[:-3], "backup", "--socket", second.socket).stderr)
    house.sign_in_administrators(second.pages_port)
    check("a production entry is not marked as a test",
          house.invite_and_decode_qr("x").endswith(issuer))


def check_revoked_filer(court):
    """A has ended the bank's key and is then lost for good."""
    def upload():
        return until(lambda: FilingClient(b.api_port,
                                          court.filer_key).put(PDF)[0], lambda s: s != 503)

    a, b = court.machines
    usual = a.config.read_text()
    a.config.write_text(re.sub(r"filers:.*\n( +.*\n)*", "", usual))
    a.start().stop()
    b.stop()
    b.start().wait_until_active()
    check("a key that one machine has revoked is refused by the other", upload() in (401, 403))
    must_run_guzheng("pair", "--config", b.config, "--forget-other")
    b.stop()
    b.start().wait_until_active()
    check("until that machine is given up", upload() < 300)
    a.config.write_text(usual)


def check_fence(a, server):
    """Its next renewal is minutes away, so only a transaction can notice the new epoch."""
    push_record(a, repayment("before", "HT-2"))
    server.sql("UPDATE pair.lease SET epoch = epoch + 1, active = NULL", "bank")
    try:
        status = push_record(a, repayment("fenced", "HT-2"))[0]
    except OSError:
        status = None
    check("a process with an old epoch exits instead of writing",
          status is None and a.wait_exit() == 1 and "has taken over" in a.log(), a.log())
    a.start().wait_until_active()
    check("and has stored nothing", push_record(a, repayment("fenced", "HT-2"))[0] == 201)


def check_frozen(bank, server, person, chat):
    a, b = bank.machines
    caller, item = Api(a), repayment("frozen", "HT-2")
    with closing(psycopg2.connect(server.url("bank"))) as db:
        db.cursor().execute("SELECT pg_advisory_lock(%s)", [WRITER_LOCK])
        caller.connection.request("POST", "/v1/evidence", json.dumps(item),
                                  {"Content-Type": "application/json"})
        until(lambda: "advisory" in server.sql("SELECT locktype FROM pg_locks WHERE NOT granted"))
        a.process.send_signal(signal.SIGSTOP)
        os.waitid(os.P_PID, a.process.pid, os.WSTOPPED)  # until then its writer could still commit
    b.start(lease_time=SHORT).wait_until_active()
    status, answer = push_record(b, item)
    check("the standby replaces a process that froze with the writer's lock", status == 201, answer)
    wait_published(Api(b), answer["id"])
    check("the takeover is sent as a message",
          until(lambda: any("unplanned_takeover" in text for text in chat.texts)))
    done = run("status", "--socket", b.socket)
    lines = r"主机 .*（本机）.*\n备机 .*\n切换 .*故障，由.*code=unplanned_takeover"
    check("status shows it, and both machines",
          done.returncode == 1 and re.search(lines, done.stdout, re.S), done)
    person.port = b.pages_port
    shown = person.send("alarms")[1]["pair"]
    check("so does the alarms page", shown["takeovers"] == 1 and shown["active"]["is_this_machine"]
          and not shown["last_takeover"]["is_planned"], shown)
    check("a missing standby raises an alarm", until(lambda: "standby_away" in alarms(b)))
    a.kill()
    a.start()
    check("so do different settings", until(lambda: "standby_differs" in alarms(b)))
    a.stop()


def check_clone(bank, server):
    """No two folders of one disk have the same inode, so the lease is made to say so."""
    a, active = bank.first.start(), server.sql("SELECT active FROM pair.lease", "bank")
    until(lambda: server.sql("UPDATE pair.lease SET active = standby WHERE standby IS NOT NULL"
                             " RETURNING 'cloned'", "bank"), lambda said: "cloned" in said)
    check("a standby that cannot be told from the active machine gives up",
          a.wait_exit() == 1 and "请修改主机名" in a.log(), a.log())
    server.sql(f"UPDATE pair.lease SET active = '{active}'", "bank")


def check_other_folder(bank):
    a, usual = bank.first, bank.first.config.read_text()
    copy = shutil.copytree(bank.shared, bank.root / "copy")
    a.config.write_text(usual.replace(str(bank.shared), str(copy)))
    check("a standby with a copy of the shared folder gives up",
          a.start().wait_exit() == 1 and "请检查挂载" in a.log(), a.log())
    a.config.write_text(usual)


def check_identity_folder(bank):
    a, b, usual = bank.first, bank.wait_for_active_machine(), bank.first.config.read_text()
    copy = shutil.copytree(bank.identity, bank.root / "identity-copy")
    a.config.write_text(usual.replace(str(bank.identity), str(copy)))
    check("a standby with a copy of the identity key gives up",
          a.start().wait_exit() == 1 and "identity_master_key 所在的目录" in a.log(), a.log())
    a.config.write_text(usual)
    away = bank.identity.rename(bank.root / "identity-away")
    until(lambda: "identity_key_away" in alarms(b))
    check("the active process names the lost folder and goes on serving",
          "identity_master_key" in b.log() and push_record(b, repayment("away", "HT-2"))[0] == 201)
    away.rename(bank.identity)


def check_identity_folder_hangs(pair):
    b = pair.wait_for_active_machine()
    beat, pipe = pair.identity / "identity-master.key.heartbeat", pair.identity / "pipe"
    os.mkfifo(pipe)  # Opening it blocks, as on a hard NFS mount whose server is gone.
    pipe.rename(beat)
    check("a hanging folder raises the alarm too", until(lambda: "identity_key_away" in alarms(b)))
    beat.rename(pipe)
    with open(pipe, "rb"):
        pipe.unlink()


def check_node(bank, cluster):
    b = bank.wait_for_active_machine()
    sent, away = bank.shared / "node/sent", bank.root / "unmounted"
    node, config = cluster.all[0], bank.node.folder / "node.yaml"
    node.stop()
    set_rows(config, submitted=away / "submitted")
    node.start()
    push_record(b, repayment("unmounted", "HT-2"))
    until(lambda: "not cosigned" in (cluster.folder / f"{bank.node.short}-node.log").read_text())
    away.symlink_to(sent)
    until(lambda: run("reconcile", "--socket", b.socket), lambda done: done.returncode == 0)
    check("the node knows both machines' submissions, and waits for a missing mount",
          not (bank.node.folder / "data/stopped").exists())


def check_backup(bank, server):
    server.sql("ALTER ROLE guzheng REPLICATION; DROP DATABASE court WITH (FORCE)")
    (bank.shared / "handed-in/waiting").write_text("an upload")
    (bank.root / "added.txt").write_text("上班 2026-03-07\n", "utf-8")
    for machine in bank.machines:  # also the one that is not active
        must_run_guzheng("reference", "load", bank.root / "added.txt", "--config", machine.config,
                         "--by", "su", "--reason", "公告")
    shelf, restored = bank.root / "backups", bank.root / "restored"
    must_run_guzheng("backup", "--config", bank.wait_for_active_machine().config, "--to", shelf)
    must_run_guzheng("restore", shelf, "--folder", restored, "--key", bank.root / "backup.pem",
                     "--journal", bank.root / "journal", "--files-only")
    check("a backup restores one machine, with the shared uploads",
          "shared_folder" not in (restored / "config.yaml").read_text()
          and (restored / "handed-in/waiting").exists())
    check("and the reference data, which both machines share",
          all((folder / "reference-data.txt").exists() for folder in (bank.shared, restored)))


def check_platform(court):
    def file_suit(machine):
        filer = FilingClient(machine.api_port, court.filer_key)
        return until(
            lambda: filer.post(build_filing("A1"))[0], lambda r: r != 503)["status"]["receipt"]

    a, b = court.machines
    a.start().wait_until_active()
    clerk = CourtStaffClient(a.pages_port, a.config, "li", "clerk", COURT)
    clerk.sign_in()
    until(lambda: FilingClient(a.api_port, court.filer_key).put(PDF)[0] < 300)
    receipt = file_suit(a)
    a.kill()
    b.start(lease_time=SHORT).wait_until_active()
    check("after a crash the platform's standby has the suit once, and the clerk's session",
          file_suit(b) == receipt and is_signed_in(clerk, b))


def check_takeover_alarms(court):
    b = court.wait_for_active_machine()
    b.kill()
    b.start().wait_until_active()
    done = run("status", "--socket", b.socket)
    check("a machine that replaces its own crashed process raises a second alarm",
          len(takeovers(b)) == 2 == b.pair_metrics()["takeovers_total"]
          and done.returncode == 1 and "重启后自行接管" in done.stdout, done)
    first, second = takeovers(b)
    must_run_guzheng("alarm", "note", "unplanned_takeover", "--config", b.config, "--subject",
                     first, "--by", "王敏", "--text", "已更换内存")
    b.stop()
    (court.shared / "alarms.json").write_text("[]")  # as a release without this alarm leaves it
    check("only a note ends it", takeovers(b.start().wait_until_active()) == [second])


def check_device(pair):
    """Both machines are stopped. They move their master keys into a device."""
    a, b = pair.machines
    device = Device(SIMULATOR, pair.root / "device")
    a.start(lease_time=SHORT).wait_until_active().stop()
    for machine in a, b:
        set_rows(machine.config, master_device=device.file, lease_time=LONG)
    must_run_guzheng("make-master", "--replace", "--config", a.config, "--by", "王敏")
    a.start().wait_until_active()
    b.start()
    until(lambda: b.read_pair_status()["standby"])
    with device.having("seed", "other keys"):
        until(lambda: "device_down" in alarms(a) & alarms(b))
        set_rows(b.config, lease_time=SHORT)  # by which the command judges the heartbeat
        until(lambda: not b.read_pair_status()["standby"]["is_alive"])
        a.stop()
        until(lambda: "主机未运行" in run("status", "--socket", b.socket).stdout)
        check("a standby that cannot unwrap the keys waits", "taking over" not in b.log())
    check("it takes over once it can", b.wait_until_active().stop() == 0)


def main():
    cluster = Cluster(origin="guzheng/shandong")
    with MotoStore() as store, Postgres(store.folder / "postgres", {"fsync": "off"}) as server:
        bank, court = (ActiveStandbyPair(role, cluster,
                                         {**store.rows, "lease_time": LONG,
                                          "database_url": server.create_database(role)})
                       for role in ("bank", "court"))
        key = must_run_guzheng("keygen", "--purpose", "backup", "--name", "backup", "--out",
                               bank.root / "backup.pem").strip()
        (bank.root / "journal").mkdir()
        set_rows(bank.first.config, journal_folder=bank.root / "journal", backup_keys=[key])
        chat = MockChatServer()
        write_secret_file(bank.first.folder / "chat.url", chat.url("wecom"))
        set_rows(bank.first.config, chat_url_file="chat.url", pages_url="https://suits.example")
        set_rows(court.first.config, base_url=BASE)
        loan = LoanPastRetention(bank)
        for pair in bank, court:
            check_files(pair)
            pair.add_standby(free_ports(2))
        with cluster, bank, court:
            check_refusals(bank.first, bank.shared)
            loan.record_two_days_ago(cluster)
            person = StaffClient(bank.first.pages_port, bank.first.config, "ren", "operator")
            check_handover(bank, person, loan)
            check_protections(bank)
            check_fence(bank.first, server)
            check_frozen(bank, server, person, chat)
            check_clone(bank, server)
            check_other_folder(bank)
            check_identity_folder(bank)
            check_platform(court)
            check_takeover_alarms(court)
            check_identity_folder_hangs(court)
            check_revoked_filer(court)
            check_named_mode(court, server, "=固证 court.sd 法院")
            court.wait_for_active_machine().stop()
            check_device(court)
            check_node(bank, cluster)
            check_backup(bank, server)
            check_named_mode(bank, server, "=固证 ccb.sd 银行")
    check.finish()


if __name__ == "__main__":
    main()
