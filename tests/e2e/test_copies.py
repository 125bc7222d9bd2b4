#!/usr/bin/env python3
"""Two copies of one bank. The one that has gone on is cosigned by the courts; the one that comes
back appends nothing until a person has confirmed that the other is off. Neither a crash nor a move
to another folder asks anybody."""
import json
import shutil
import socket
import threading
import urllib.request

from support.bank.bank_copy import BankCopy
from support.consortium import (COURTS, Checks, Consortium, free_ports,
                                run, verify)
from support.waiting import until


class Moved:
    """The bank's address, which leads to another machine now."""

    def __init__(self, port, to):
        self.to = to
        self.server = socket.create_server(("127.0.0.1", port))
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        while True:
            try:
                near, _ = self.server.accept()
            except OSError:
                return
            far = socket.create_connection(("127.0.0.1", self.to))
            for one, other in ((near, far), (far, near)):
                threading.Thread(target=self.carry, args=(one, other), daemon=True).start()

    @staticmethod
    def carry(one, other):
        try:
            while piece := one.recv(65536):
                other.sendall(piece)
            other.shutdown(socket.SHUT_WR)
        except OSError:
            pass

    def close(self):
        self.server.shutdown(socket.SHUT_RDWR)
        self.server.close()


def is_published(status):
    records = status["records"]
    return records["total"] > 0 and records["published"] == records["total"]


def waits(status):
    return status["comeback"] is not None


def goes_on(check, what, bank, part):
    check(f"{what}: a batch is accepted", bank.submit_new_batch(part, wait=False),
          bank.log()[-500:])
    status = bank.wait_for_status(is_published)
    check(f"{what}: the courts cosign it, and nobody is asked",
          is_published(status) and not waits(status), status)


def courts_are_fine(check, chain, when):
    """None has seen two histories."""
    for name in COURTS:
        stopped = list((chain.chain / name).rglob("stopped"))
        evidence = list((chain.chain / name).rglob("evidence/*"))
        check(f"{when}: {name} has no proof against the log", not stopped and not evidence,
              (stopped, evidence))


def nothing_is_asked(check, chain, first):
    """Killed while records are on their way; started again; moved to another folder while it is
    off."""
    first.start()
    goes_on(check, "the bank", first, 1)
    for part in (2, 3):
        first.submit_new_batch(part, wait=False)
        first.kill()
        first.start()
        goes_on(check, f"killed and started again ({part})", first, part + 10)
    first.stop()
    first.start()
    goes_on(check, "started again", first, 4)
    said = confirm(first.folder), confirm(first.folder, "--if-needed")
    check("a confirmation before any restore is noticed fails, except with --if-needed",
          said == ((1, True), (0, True)), said)
    first.stop()
    moved = chain.chain / "moved"
    shutil.copytree(first.folder, moved, ignore=shutil.ignore_patterns("*.sock"))
    second = BankCopy(chain, moved)
    second.start()
    goes_on(check, "moved with its log while it was off", second, 5)
    return second


def confirm(folder, *options):
    done = run("restore", "--old-is-off", folder, *options)
    return done.returncode, "无待确认事项" in done.stderr


def refusals(check, chain):
    for what, folder, words in (
            ("no folder", chain.chain / "none", "目录不存在"),
            ("no bank's folder", chain.chain, "缺少 config.yaml"),
            ("a court's folder", chain.chain / "court-high", "不是银行进程的配置")):
        done = run("restore", "--old-is-off", folder)
        check(f"{what} is refused", done.returncode == 1 and words in done.stderr, done.stderr)
    check("without a folder the usage is said", run("restore").returncode == 2)


def appends_nothing(check, old, other):
    """The old folder beside the bank that has gone on."""
    old.start()
    status = old.wait_for_status(lambda s: waits(s) and s["publishing"] == "stopped")
    check("a copy that comes back waits for a person",
          status["comeback"]["folder"] == str(old.folder), status)
    said = run("status", "--socket", old.socket)
    check("its status says so", said.returncode == 1 and "! 本行数据由旧副本恢复" in said.stdout and
          f"--old-is-off {old.folder}" in said.stdout, said.stdout)
    check("so does its log", "no other copy of it runs" in old.log(), old.log()[-800:])
    size = status["log"]["size"]
    check("intake goes on", old.submit_new_batch(6, wait=False))
    wire = urllib.request.urlopen(other.url + "/submission/ccb.sd/1", timeout=20).read()
    check("what others send is put off", old.post_submission(wire) == 503)
    check("the other one answers it", other.post_submission(wire) == 200)
    goes_on(check, "the one that has gone on", other, 7)
    status = old.wait_for_status(lambda s: s["records"]["outbox"] > 0)
    check("the copy has appended nothing", status["log"]["size"] == size and waits(status), status)
    found = run("find", "--socket", old.socket, "--json", "--from", "2020-01-01", "--to",
                "2099-12-31").stdout.splitlines()
    one = next(record for record in map(json.loads, found) if record["state"] == "received")
    done = run("certificate", "--socket", old.socket, "--all", "-o", old.folder / "x.gzcert",
               one["id"])
    check("who wants a certificate is told why there is none", done.returncode == 1 and
          "由旧副本恢复" in done.stderr, done.stderr)


def imported_meanwhile(check, old, other):
    done = run("import", "--socket", old.socket, "--by", "王敏", "--unnoted")
    check("an import is done as ever, and says what is missing", done.returncode == 0 and
          "已导入" in done.stdout and "--old-is-off" in done.stderr, done.stdout + done.stderr)
    goes_on(check, "the other one, after that", other, 8)
    old.stop()
    old.start()
    check("neither import nor restart is a confirmation",
          waits(old.wait_for_status(lambda s: s["publishing"] == "stopped")))


def confirmed(check, chain, old, other):
    """The old machine is off, and its address leads to the copy."""
    other.stop()
    moved = Moved(chain.base_port, int(old.url.rsplit(":", 1)[1]))
    done = run("restore", "--old-is-off", old.folder, "--by", "王敏")
    check("a person confirms", done.returncode == 0 and "王敏" in done.stdout, done.stderr)
    # The bank wanted an import before, too. It compares again once it has seen the confirmation.
    until(lambda: "says a person: going on" in old.log())
    status = old.wait_for_status(lambda s: s["wants_import"])
    check("what the other one has appended since is to be imported", status["wants_import"] and
          not waits(status), status)
    done = run("import", "--socket", old.socket, "--by", "王敏", "--unnoted")
    check("it is, and nothing else is missing", done.returncode == 0 and done.stderr == "",
          done.stderr)
    status = old.wait_for_status(is_published)
    check("what waited is published", is_published(status), status)
    goes_on(check, "the copy", old, 9)
    log = run("hold", "log", "--config", old.folder / "config.yaml").stdout
    check("the audit has it", "确认无其他副本在运行" in log and "王敏" in log, log)
    check("saying it twice succeeds, and changes nothing", confirm(old.folder) == (0, False)
          and run("hold", "log", "--config", old.folder / "config.yaml").stdout == log)
    folder = chain.folder / "certificates"
    run("certificate", "--socket", old.socket, "--all", "--every", "-o", folder)
    status, report = verify(chain.policy, folder)
    check("certificates are valid", status == 0, report)
    old.stop()
    moved.close()


def started_together(check, chain, one):
    """Copied while it was off, and both are started: neither is older, until the first appends."""
    one.stop()
    twin = chain.chain / "twin"
    shutil.copytree(one.folder, twin, ignore=shutil.ignore_patterns("*.sock"))
    other = BankCopy(chain, twin, free_ports(2))
    one.start()
    other.start()
    status = other.wait_for_status(lambda s: s["publishing"] == "running")
    check("a twin asks nobody at its start", not waits(status), status)
    goes_on(check, "the first one to append", one, 21)
    status = other.wait_for_status(lambda s: waits(s) and s["publishing"] == "stopped")
    check("the twin notices it, and waits for a person", waits(status) and
          status["publishing"] == "stopped", status)
    check("its intake goes on", other.submit_new_batch(22, wait=False))
    goes_on(check, "the first one, beside that", one, 23)
    other.stop()


def another_asks_again(check, other):
    """The one that was off is older now. Whoever confirms while it does not run is heard too."""
    other.start()
    check("another copy asks again", waits(other.wait_for_status(waits)))
    other.stop()
    done = run("restore", "--old-is-off", other.folder)
    check("confirmed while it is off", done.returncode == 0, done.stderr)
    other.start()
    status = other.wait_for_status(lambda s: s["wants_import"])
    check("it asks no more", status["wants_import"] and not waits(status), status)
    run("import", "--socket", other.socket, "--by", "王敏", "--unnoted")
    goes_on(check, "that copy", other, 20)
    other.stop()
    check("a stopped bank may be an old copy, whatever was confirmed before",
          confirm(other.folder) == (1, True))
    other.start()


def main():
    check = Checks()
    with Consortium() as chain:
        for name in COURTS:
            chain.start(name)
        first = BankCopy(chain, chain.chain / "bank")
        second = nothing_is_asked(check, chain, first)
        refusals(check, chain)
        old = BankCopy(chain, first.folder, free_ports(2))
        try:
            appends_nothing(check, old, second)
            imported_meanwhile(check, old, second)
            courts_are_fine(check, chain, "two copies side by side")
            confirmed(check, chain, old, second)
            another_asks_again(check, second)
            started_together(check, chain, second)
            courts_are_fine(check, chain, "in the end")
        finally:
            for bank in (old, second):
                if bank.process and bank.process.poll() is None:
                    bank.kill()
        if check.failed:
            raise SystemExit(1)
    check.finish()


if __name__ == "__main__":
    main()
