#!/usr/bin/env python3
"""guzheng start: a bank alone from an empty folder. Its refusals and interruptions, its first
accounts, the steps on 待办事项, and a restore with nothing but a download and one recovery key."""
import hashlib
import json
import os
import re
import shutil
import signal
import socket
import ssl
import subprocess
import tempfile
import time
from contextlib import closing
from pathlib import Path

from support.alone import (BANK, OFFICER, PASSWORD, REVIEWER, Alone, duties, hand_over_keys,
                           save_first_settings)
from support.bank.audit_log import read_audit_entries
from support.bank.case_commands import run_with_stdin
from support.consortium import PROGRAM, Checks, run
from support.page_client import PageClient
from support.waiting import until


def contents(folder):
    return {path: path.is_file() and path.read_bytes() for path in folder.rglob("*")}


def check_refused(check, arguments, *words, status=1):
    done = run(*arguments)
    check(f"refused: {words[0]}", done.returncode == status and not done.stdout
          and all(word in done.stderr for word in words), done)


def check_first_start_is_refused(check, bank):
    start = bank.command()
    check_refused(check, ["start", "--folder", bank.folder], "还没有银行", "--bank")
    check_refused(check, ["start", "--folder", bank.folder, "--bank", "甲\nself 乙"], "全称",
                  status=2)
    check_refused(check, [*start, "--pages", "http://10.1.0.2:80"], "https", status=2)
    check_refused(check, [*start, "--backups", bank.folder.with_name("unmounted")], "请先挂载")
    for port in bank.port, bank.port - 1:
        with socket.create_server(("127.0.0.1", port)):
            check_refused(check, start, f"端口 {port} 已被其他程序占用", "--port")
    check("no refusal has left a file", not bank.folder.exists())
    bank.folder.mkdir()
    for name, cause in ("台账.xlsx", "已有其他文件"), ("config.yaml", "不是 guzheng start 建立的"):
        (bank.folder / name).write_text("somebody's own")
        before = contents(bank.folder)
        check_refused(check, start, cause, "另选空目录")
        check("a foreign folder stays as it is", contents(bank.folder) == before)
    shutil.rmtree(bank.folder)


def check_interruptions(check, bank):
    for writes in 0, 7, 25:
        full = subprocess.run([PROGRAM, *bank.command()], capture_output=True, check=False,
                              env={**os.environ, "GUZHENG_TEST_FAULT": f"write:{writes}:ENOSPC"})
        check(f"a disk that is full after {writes} writes leaves nothing",
              full.returncode == 1 and not bank.folder.exists(), full)
    with subprocess.Popen([PROGRAM, *bank.command()], stdout=subprocess.DEVNULL,
                          stderr=subprocess.DEVNULL) as killed:
        while not (bank.folder / "log.pem").exists() and killed.poll() is None:
            time.sleep(0.001)
        killed.kill()


def check_first_accounts(check, bank):
    said = bank.start()
    check("after a kill it starts, and says where, how from other desks, and which key to keep",
          all(word in said for word in (f"http://127.0.0.1:{bank.port}/", "--pages", "恢复密钥")),
          said)
    check_refused(check, bank.command(), "已在运行", f"http://127.0.0.1:{bank.port}/")
    stranger = PageClient(bank.port)
    status, answer = stranger.call("POST", "session",
                                   {"user": OFFICER, "password": bank.one_time[OFFICER]})
    check("a one-time password opens no session", status == 409, answer)
    first = dict(bank.one_time)
    officer = bank.sign_in(OFFICER)
    session = officer.call("GET", "session")[1]
    check("the settings page recommends timestamps",
          officer.call("GET", "settings")[1]["needs_timestamps"])
    check("the officer works for the whole bank",
          (session["role"], session["place"]) == ("officer", BANK), session)
    check("Ctrl-C stops it", bank.stop(signal.SIGINT) == 0)
    check_refused(check, ["start", "--folder", bank.folder, "--bank", "澜屿银行"], f"已有“{BANK}”")
    with socket.create_server(("127.0.0.1", bank.port)):
        check_refused(check, bank.command(), "已被其他程序占用", "pages_port")
    bank.start()
    check("only the unused password is renewed", list(bank.one_time) == [REVIEWER], bank.one_time)
    for user, password in first.items():
        status, _ = stranger.call("POST", "session", {"user": user, "password": password,
                                                      "new_password": PASSWORD + " again"})
        check(f"the earlier password of {user} is void", status == 403, status)
    kept = bank.log.read_bytes() + b"".join(filter(None, contents(bank.folder).values()))
    check("no password is in the log or in a file", not any(
        password.encode() in kept for password in (*first.values(), *bank.one_time.values())))


def check_customer_pages(check, bank):
    def redirect():
        with closing(PageClient(bank.port).connect()) as link:
            link.request("GET", "/phone/loans/x")
            answer = link.getresponse()
            return answer.status, answer.getheader("Location")

    def is_told():
        return "customer_port" in run("status", "--socket", bank.socket).stdout

    def restart(text):
        bank.stop()
        bank.config.write_text(text, "utf-8")
        bank.start()

    own = bank.port + 4
    check("customers have a port of their own, to which the staff's redirects",
          redirect() == (302, f"http://127.0.0.1:{own}/phone/loans/x") and not is_told()
          and PageClient(own, "phone").call("GET", "home")[0] == 401, redirect())
    without = re.sub(r"(?m)^customer_.*\n", "", bank.config.read_text("utf-8"))
    restart(f"{without}customer_port: 0\n")
    check("without it there is no /phone, and status says so",
          redirect() == (404, None) and is_told(), redirect())
    restart(without)
    check("a bank that was made without one gets it at its next start", redirect()[0] == 302)
    bank.stop()
    with socket.create_server(("127.0.0.1", own)):
        check_refused(check, bank.command(), "已被其他程序占用", "customer_port")
    bank.start()


def check_colleague(check, bank, officer, reviewer):
    invitation = {"act": "invite", "person": "孙敏", "number": "1007", "role": "经办", "unit": BANK}
    check("the reviewer requests no account",
          reviewer.call("POST", "accounts", invitation)[0] == 403)
    status, answer = officer.call("POST", "accounts", invitation)
    check("the officer requests an account", status == 200, answer)
    approval = {"act": "allow", "seen": 2**62}
    check("and cannot approve it", officer.call("POST", "accounts/1007/events", approval)[0] == 403)
    status, answer = reviewer.call("POST", "accounts/1007/events", approval)
    check("the reviewer does", status == 200 and len(answer["invitations"]) == 1, answer)
    check("neither has an administrator's other rights",
          {client.call("GET", path)[0] for client in (officer, reviewer)
           for path in ("callers", "log")} == {403})
    subprocess.run([PROGRAM, "account", "add", "--config", bank.config, "--name", "qian",
                    "--person", "钱进", "--branch", BANK, "--role", "officer", "--by", "test"],
                   input=PASSWORD + "\n", text=True, capture_output=True, check=True)
    other = bank.sign_in("qian")
    check("another officer stands in for nobody",
          {other.call(*route)[0] for route in (("GET", "accounts"), ("POST", "backup"),
                                               ("GET", "backup/file"))} == {403})


def check_forgotten_password(check, bank):
    """Follows docs/ops/start.md."""
    done = run_with_stdin(PASSWORD + " anew", "account", "password", "--config", bank.config,
                          "--name", "qian", "--by", "王敏")
    status, _ = PageClient(bank.port).call("POST", "session",
                                           {"user": "qian", "password": PASSWORD + " anew"})
    check("a forgotten password is replaced while the bank runs", status == 200, done)


def open_steps(client):
    return [step["key"] for step in client.call("GET", "first-steps")[1]["steps"]]


def check_steps(check, bank, officer, place):
    empty = until(lambda: officer.call("GET", "first-steps")[1], lambda page: "backup" in page)
    check("an empty bank has every step, although it has backed itself up", open_steps(officer)
          == ["settings", "import", "backup", "recovery_keys"] and not empty["may_back_up"], empty)
    check("it has no invented record", not list_records(bank))
    save_first_settings(bank.sign_in(REVIEWER))
    check("the settings end their step", open_steps(officer)[0] == "import")
    bank.submit_first_loan()
    until(lambda: "import" not in open_steps(officer))
    time.sleep(1)  # A backup's time is kept in whole seconds.
    elsewhere = run("backup", "--socket", bank.socket, "--to", place / "elsewhere")
    check("a backup in another folder ends no step",
          elsewhere.returncode == 0 and "backup" in open_steps(officer), elsewhere)
    status, answer = officer.call("POST", "backup")
    page = officer.call("GET", "first-steps")[1]
    check("the officer's backup ends that step", status == 200
          and open_steps(officer) == ["recovery_keys"], (answer, page))
    check("page and status say that it lies on the data's disk", page["backup"]["is_on_data_disk"]
          and page["backup"]["folder"] == str((bank.folder / "backups").resolve())
          and "同一块磁盘" in run("status", "--socket", bank.socket).stdout, page)
    hand_over_keys(bank.config, place / "safe")
    check("with the keys handed over, no step is left", open_steps(officer) == [])
    status = run("status", "--socket", bank.socket)
    check("a healthy bank alone has no alarm", status.returncode == 0
          and officer.call("GET", "alarms")[1]["title"] == "暂无告警", status)
    checked = run("check-config", "--offline", bank.config)
    check("and no defect in its configuration", checked.returncode == 0, checked)


def check_download(check, bank, officer, place):
    check("home asks for a copy", duties(officer) == {"copy": "warn"}, duties(officer))
    answers = [officer.send_request("GET", "backup/file") for _ in range(2)]
    newest = max(bank.folder.glob("backups/*.gzbackup"))
    check("the download is the newest backup", answers[0].body == newest.read_bytes()
          and newest.name in answers[0].headers["Content-Disposition"], answers[0].headers)
    (place / "download.gzbackup").write_bytes(answers[0].body)
    until(lambda: not duties(officer))
    logged = [one["by"] for one in read_audit_entries(bank.folder / "bank.sqlite")
              if one.get("route") == "GET /api/backup/file" and one["by"] == OFFICER]
    check("the audit log has each download", len(logged) == 2, logged)
    check("the group may copy the whole folder", all(
        path.stat().st_mode & 0o040 for path in (newest.parent, *newest.parent.iterdir())))
    checked = run("backup", "check", "--socket", bank.socket, place / "download.gzbackup")
    check("the one file is usable", checked.stdout.startswith("备份可用"), checked)


def list_records(bank):
    found = run("find", "--socket", bank.socket, "--json", "--from", "2000-01-01", "--to",
                "2099-01-01").stdout
    return sorted(json.loads(line)["id"] for line in found.splitlines())


def check_unconfirmed_copy(check, bank):
    bank.start()
    status = until(lambda: run("status", "--socket", bank.socket).stdout,
                   lambda said: "--old-is-off" in said)
    said = status + str(bank.sign_in(OFFICER).call("GET", "publishing")[1])
    check("a copy that waits speaks of no chain and no court", "已暂停存证" in said
          and not any(word in said for word in ("上链", "链上", "共签")), said)
    bank.stop()


def check_restore(check, bank, place):
    """Follows docs/ops/backup-restore.md."""
    records, copy, key = list_records(bank), place / "copy", place / "safe/recovery-2.pem"
    bank.stop(signal.SIGKILL)
    shutil.copytree(bank.folder / "backups", copy)
    shutil.rmtree(bank.folder)
    check_refused(check, [*bank.command(), "--backups", copy], "已有一家银行的备份")
    restore = ["restore", place / "download.gzbackup", "--key", key]
    check_refused(check, restore, "--by", "--folder", status=2)
    done = run(*restore, "--folder", bank.folder)
    check("one file and one key bring back the master keys too", "主密钥已取回" in done.stdout
          and "keepers" not in done.stdout and not list(bank.folder.glob("*.sealed")), done)
    (bank.folder / "master.key").rename(place / "master.key")
    check_refused(check, bank.command(), "master.key 不存在")
    (place / "master.key").rename(bank.folder / "master.key")
    check_unconfirmed_copy(check, bank)
    done = run("restore", "--old-is-off", bank.folder, "--by", "王敏")
    check("the copy is confirmed", done.returncode == 0, done)
    said = bank.start()
    check("the same command starts the restored bank, with no new password",
          not bank.one_time and "恢复密钥" not in said, said)
    check("it has every record", records and list_records(bank) == records)
    officer = bank.sign_in(OFFICER)
    # That backup predates the hand-over.
    until(lambda: open_steps(officer) == ["recovery_keys"])
    proved = run("backup", "check", "--socket", bank.socket)
    check("it backs itself up again, and every original opens", proved.returncode == 0, proved)
    status = run("status", "--socket", bank.socket)
    check("and is healthy", status.returncode == 0, status)


def check_restore_with_journal(check, bank, place):
    """No court has the log's entries since the backup, and the journal has only the database."""
    journal, copy, key = place / "journal", place / "second-copy", place / "safe/recovery-2.pem"
    bank.stop()
    journal.mkdir()
    with bank.config.open("a") as config:
        config.write(f"journal_folder: {journal}\n")
    earlier = set(bank.folder.glob("backups/*.gzbackup"))
    bank.start()
    until(lambda: set(bank.folder.glob("backups/*.gzbackup")) - earlier)
    for part in 2, 3:  # The second one brings the log's answer for the first into the journal.
        bank.submit_batch(part)
    log = (bank.folder / "log/chain/submissions").read_bytes()
    bank.stop(signal.SIGKILL)
    shutil.copytree(bank.folder / "backups", copy)
    shutil.rmtree(bank.folder)
    for step in (["restore", copy, "--folder", bank.folder, "--key", key, "--journal", journal],
                 ["keepers", "recover", "--config", bank.config, "--key", key, "--from", copy],
                 ["restore", "--old-is-off", bank.folder, "--by", "王敏"]):
        done = run(*step)
        check(f"{step[0]} works with a journal", done.returncode == 0, done)
    check("the backup lacks the end of the log",
          (bank.folder / "log/chain/submissions").stat().st_size < len(log))
    bank.start()
    bank.submit_batch(4)
    check("the log is the same again, and goes on",
          (bank.folder / "log/chain/submissions").read_bytes().startswith(log)
          and "sent again" in bank.log.read_text())
    compared = run("reconcile", "--socket", bank.socket)
    check("the database agrees with it", compared.returncode == 0, compared)
    backed_up = run("backup", "--socket", bank.socket)
    check("and it can be backed up", backed_up.returncode == 0, backed_up)


def check_gateway(check, bank, place):
    """Without the package, the gateway's files stay in the bank's folder."""
    gateway, pages = bank.folder / "gateway", ["--pages", "https://10.1.0.2"]
    bank.stop()
    said = bank.start(options=pages)
    root = (gateway / "10.1.0.2.root.crt").read_text()
    check("a later start takes the address, and names the root's thumbprint",
          hashlib.sha1(ssl.PEM_cert_to_DER_cert(root)).hexdigest() in said
          and "\npages_url: https://10.1.0.2\n" in bank.config.read_text(), said)
    bank.stop()
    bank.start(options=pages)
    check("the next one keeps the certificate", root in (gateway / "nginx.conf").read_text())
    bank.stop()
    chain, key = place / "own.crt", place / "own.key"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=own",
                    "-days", "5", "-addext", "subjectAltName=IP:10.1.0.2", "-out", chain,
                    "-keyout", key], check=True, capture_output=True)
    expired = place / "expired.crt"
    subprocess.run(["openssl", "x509", "-in", chain, "-key", key, "-days", "-1", "-out", expired],
                   check=True, capture_output=True)
    before, own = contents(bank.folder), ["--certificate", chain, "--certificate-key", key]
    for options, cause in ((["--pages", "https://10.1.0.3", *own], "SAN"),
                           ([*pages, *own[:3], gateway / "10.1.0.2.key"], "不是一对"),
                           ([*pages, *own[:3], chain], "私钥不是 PEM"),
                           ([*pages, "--certificate", expired, *own[2:]], "证书已过期"),
                           (["--pages", f"https://10.1.0.2:{bank.port}"], "另选端口")):
        check_refused(check, [*bank.command(), *options], cause)
    check("no refusal has changed a file", contents(bank.folder) == before)
    said = bank.start(options=[*pages, *own])
    status = until(lambda: run("status", "--socket", bank.socket).stdout,
                   lambda status: "expiring" in status)
    check("a certificate with five days left raises the alarm", "工作台的证书" in status, status)
    check("the bank's own certificate replaces it, and needs no trusting", "root.crt" not in said
          and (gateway / "10.1.0.2.crt").read_text() == chain.read_text()
          and (gateway / "10.1.0.2.key").stat().st_mode & 0o077 == 0, said)


def check_newer_backup_is_named(check, place):
    shelf, key = place / "shelf", place / "first-key.pem"
    shelf.mkdir()
    (place / "other").mkdir()
    with Alone(place / "other") as bank:
        bank.start(options=["--backups", shelf])
        until(lambda: list(shelf.glob("*.gzbackup")))
        assert run("backup", "--socket", bank.socket).returncode == 0
        bank.stop()
        shutil.copy(bank.folder / "recovery-keys/recovery-1.pem", key)
        shutil.rmtree(bank.folder)
        older, *_, newest = sorted(shelf.glob("*.gzbackup"))
        said = [run("restore", path, "--key", key, "--folder", place / path.stem).stdout
                for path in (older, newest)]
    check("a restore names the newer backup that it can see", str(newest) in said[0]
          and "更新的备份" in said[0] and "已恢复" in said[1] and "更新的备份" not in said[1], said)


def check_named_people(check, bank, place):
    bank.stop()
    (place / "safe").rename(bank.folder / "recovery-keys")
    bank.config.write_text(bank.config.read_text().replace("stand_ins:", "#stand_ins:"))
    bank.start()
    check("keys on the server are a step also without stand-ins",
          open_steps(bank.sign_in(OFFICER)) == ["recovery_keys"])
    bank.stop()
    bank.config.write_text(bank.config.read_text().replace("#stand_ins:", "stand_ins:"))
    with bank.config.open("a") as config:
        config.write("people: named\n")
    bank.start()
    check("real-name management ends the standing in",
          bank.sign_in(REVIEWER).call("GET", "accounts")[0] == 403)


def main():
    check = Checks()
    with tempfile.TemporaryDirectory() as name, Alone(name) as bank:
        check_first_start_is_refused(check, bank)
        check_interruptions(check, bank)
        check_first_accounts(check, bank)
        check_customer_pages(check, bank)
        officer, reviewer = bank.sign_in(OFFICER), bank.sign_in(REVIEWER)
        check_colleague(check, bank, officer, reviewer)
        check_forgotten_password(check, bank)
        check_steps(check, bank, officer, Path(name))
        check_download(check, bank, officer, Path(name))
        check_restore(check, bank, Path(name))
        check_restore_with_journal(check, bank, Path(name))
        check_gateway(check, bank, Path(name))
        check_named_people(check, bank, Path(name))
        check_newer_backup_is_named(check, Path(name))
    check.finish()


if __name__ == "__main__":
    main()
