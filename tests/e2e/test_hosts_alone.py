#!/usr/bin/env python3
"""docs/ops/start.md on hosts of their own. A bank is installed on one, and used from a second. The
first is destroyed, and a third is restored from one download and one recovery key."""
import ctypes
import hashlib
import http.client
import os
import re
import shutil
import ssl
import sys
import tempfile
import time
from pathlib import Path

from support.alone import (
    BANK, OFFICER, PASSWORD, REVIEWER, duties, one_time_passwords, save_first_settings)
from support.bank.sheet_import import SheetImport
from support.consortium import SKIPPED, Checks
from support.install import debian_hosts
from support.install.debian_package import BUILD, make_package
from support.install.two_releases import command_output
from support.page_client import ANSWER_S, PageClient
from support.waiting import until

from old_cases import as_csv

NET = "10.1.0"
FIRST, DESK, SPARE = (f"{NET}.{n}" for n in (2, 3, 4))
HOME = "/var/lib/guzheng/bank"
SHEET = [["合同编号", "借款人", "案号"], ["HT-1", "石青禾", "（2024）鲁9902民初9号"]]
check = Checks()


class Browser(PageClient):
    """It trusts nothing but the bank's root."""

    def __init__(self, address, root, user, one_time=None):
        super().__init__(443)
        self.address, self.trust = address, ssl.create_default_context(cadata=root)
        self.trust.verify_flags |= ssl.VERIFY_X509_STRICT
        until(self.is_answered)
        secrets = {"password": one_time, "new_password": PASSWORD} if one_time else {
            "password": PASSWORD}
        answer = self.call("POST", "session", {"user": user, **secrets})
        assert answer[0] == 200, answer

    def connect(self):
        return http.client.HTTPSConnection(self.address, context=self.trust, timeout=ANSWER_S)

    def is_answered(self):
        link = self.connect()
        link.request("GET", "/api/session")
        return link.getresponse().status == 401

    def contracts(self):
        return [one["contract_no"] for one in self.call("GET", "suits")[1].get("suits", [])]


def must_run(host, command):
    done = host.run(command)
    assert done.returncode == 0, done
    return done.stdout


def install(host, package):
    shutil.copy(package, host.path("/root"))
    must_run(host, f"apt-get install -y --no-install-recommends /root/{package.name}")


def move_to(host):
    """From now on, this process's connections come from that host."""
    os.open("/proc/self/ns/net", os.O_RDONLY)  # The hosts' bridge would go with its last user.
    with open(f"/proc/{host.pid}/ns/net", "rb") as network:
        assert ctypes.CDLL(None).setns(network.fileno(), debian_hosts.CLONE_NEWNET) == 0


def fetch_root(desk, address, said):
    """Does what the command has told a PC's user."""
    root = until(lambda: desk.run(f"curl -fsk https://{address}/root.crt").stdout,
                 lambda text: "CERTIFICATE" in text)
    return root if hashlib.sha1(ssl.PEM_cert_to_DER_cert(root)).hexdigest() in said else None


def open_to_colleagues(first, desk):
    passwords = one_time_passwords(must_run(first, f"guzheng start --bank {BANK}"))
    first.path("/etc/nginx/conf.d/broken.conf").write_text("nonsense;")
    done = first.run(f"guzheng start --pages https://{FIRST}")
    check("what nginx refuses is taken back", done.returncode == 1 and "网关未作改动" in done.stdout
          and not first.path("/etc/nginx/conf.d/guzheng-pages.conf").exists(), done)
    first.path("/etc/nginx/conf.d/broken.conf").unlink()
    must_run(first, "systemctl start nginx && systemd-run --unit other python3 -m http.server 443")
    until(lambda: first.run("curl -s http://127.0.0.1:443/").returncode == 0)
    done = first.run(f"guzheng start --pages https://{FIRST}")
    check("a port that another program holds is named",
          done.returncode == 1 and "443" in done.stdout and "网关未作改动" in done.stdout, done)
    must_run(first, "systemctl stop other nginx && mv /usr/sbin/nginx /root")
    done = first.run(f"guzheng start --pages https://{FIRST}")
    check("without nginx the bank starts, and says what is left",
          done.returncode == 0 and "apt install nginx" in done.stdout, done)
    must_run(first, "mv /root/nginx /usr/sbin")
    said = must_run(first, f"guzheng start --pages https://{FIRST}")
    root = until(lambda: fetch_root(desk, FIRST, said))
    officer, reviewer = (Browser(FIRST, root, user, passwords[user])
                         for user in (OFFICER, REVIEWER))
    plain = desk.run(f"curl -s http://{FIRST}:18401/api/session http://{FIRST}/api/session "
                     f"http://{FIRST}:443/api/session").stdout
    check("nothing is offered unencrypted", "signed_out" not in plain, plain)
    moved = desk.run(f"curl -si http://{FIRST}/").stdout
    check("the plain address leads to the pages", f"Location: https://{FIRST}" in moved, moved)
    check("the cookie is for TLS only",
          "Secure" in officer.send_request("POST", "session/end").headers["Set-Cookie"])
    return Browser(FIRST, root, OFFICER), reviewer


def import_and_download(officer, reviewer):
    save_first_settings(reviewer)
    SheetImport(officer, {"台账.csv": as_csv(SHEET)}).carry_out(reviewer)
    until(lambda: officer.contracts() == ["HT-1"])
    time.sleep(1)  # A backup's time is kept in whole seconds.
    check("the officer backs up", officer.call("POST", "backup")[0] == 200
          and "copy" in duties(officer), duties(officer))
    return officer.call("GET", "backup/file")[1]


def restore(spare, desk, download, key):
    for name, content in ("bank.gzbackup", download), ("key.pem", key):
        spare.path(f"/root/{name}").write_bytes(content)
        spare.path(f"/root/{name}").chmod(0o600)
    command = "guzheng restore bank.gzbackup --key key.pem"
    done = spare.run(f"{command} --folder bank")
    check("root's trial in its own home is told the way, and takes no master key",
          done.returncode == 0 and "去掉 --folder" in done.stdout
          and not spare.path("/var/lib/guzheng-keys/bank").exists(), done)
    said = must_run(spare, f"{command} --by 王敏")
    check("one command restores and starts", re.search("已恢复到.*正在启动服务", said, re.S), said)
    check("it does not overwrite a bank",
          "本机已有银行" in spare.run(f"{command} --by 王敏").stdout)
    check("nothing belongs to root",
          not must_run(spare, "find /var/lib/guzheng /var/lib/guzheng-keys -user root"))
    said = must_run(spare, f"guzheng start --pages https://{SPARE}")
    officer = Browser(SPARE, until(lambda: fetch_root(desk, SPARE, said)), OFFICER)
    check("the officer has her password and her case", until(officer.contracts) == ["HT-1"])
    until(lambda: "备份可用" in spare.run("runuser -u guzheng -- guzheng backup check").stdout)
    status = spare.run("runuser -u guzheng -- guzheng status")
    check("the bank records and backs up again",
          status.returncode == 0 and "backup_failed" not in duties(officer), status)


def main():
    if reason := debian_hosts.why_hosts_cannot_run():
        print("skipped:", reason)
        sys.exit(SKIPPED)
    with tempfile.TemporaryDirectory(prefix="guzheng-alone-") as work:
        package = make_package(Path(work))
        image = debian_hosts.build_debian_image(
            BUILD, command_output("dpkg-deb", "--field", package, "Depends"))
        with debian_hosts.HostNetwork(image, NET, {}) as network:
            first, desk, spare = (network.add(*host) for host in (
                ("first", FIRST), ("desk", DESK), ("spare", SPARE)))
            move_to(desk)
            install(first, package)
            download = import_and_download(*open_to_colleagues(first, desk))
            key = first.path(f"{HOME}/recovery-keys/recovery-2.pem").read_bytes()
            first.destroy()
            install(spare, package)
            restore(spare, desk, download, key)
    check.finish()


if __name__ == "__main__":
    main()
