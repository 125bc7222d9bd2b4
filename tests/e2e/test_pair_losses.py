#!/usr/bin/env python3
"""A bank's pair and a platform's pair lose the journal's disk, the shared folder, the machines, the
database, and everything. They come back by the commands in docs/ops/backup-restore.md."""
import fcntl
import re
import shutil
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

from support.cluster import Cluster
from support.consortium import ROOT, free_ports, run
from support.court.court_client import BASE, COURT, PDF, FilingClient, build_filing
from support.destruction import order, said
from support.evidence_client import Api, contract, wait_published
from support.loans.scripted_loan import CourtStaffClient, StaffClient
from support.local_socket import read_status
from support.object_stores import MotoStore, set_rows
from support.recovery.journaled_service import check
from support.recovery.postgres_service import ServiceOnPostgres
from support.recovery.standby_pairs import (
    ActiveStandbyPair, LoanPastRetention, must_run_guzheng, push_record)
from support.waiting import until

import postgres

LONG, SHORT = "1h", "2s"
MANUAL = (ROOT / "docs/ops/backup-restore.md").read_text("utf-8")
STEPS = MANUAL.split("\n## 恢复主备\n")[1].split("\n## ")[0]
PAIR_ROWS = "shared_folder|master_key|identity_master_key|submitted|database"
REFUSE_NEW_KEYS = (
    "CREATE FUNCTION business.refuse() RETURNS trigger LANGUAGE plpgsql"
    " AS 'BEGIN RAISE check_violation; END'; CREATE TRIGGER refuse BEFORE UPDATE OF wrapped_key"
    " ON business.matter EXECUTE FUNCTION business.refuse()")


def kept_contract(name):
    """A contract of another loan than the one that is destroyed."""
    item = contract(name, matter="HT-2")
    item["fields"]["contract_no"] = "HT-2"
    return item


class Site:
    """A pair with its database, its journal, and what it has acknowledged."""

    def __init__(self, pair):
        self.pair, self.role, self.a = pair, pair.role, pair.first
        self.house = ServiceOnPostgres(SimpleNamespace(folder=pair.root), pair.role, self.a.config)
        self.kept, self.rows = {}, {}

    def set_up(self, cluster, loan):
        house = self.house
        self.rows = dict(re.findall(rf'^({PAIR_ROWS}): "?([^"\n]*)', self.a.config.read_text(),
                                    re.MULTILINE))
        self.pair.add_standby(free_ports(2))
        house.grant_backup_rights()
        house.start_wal_receiver()
        subprocess.run([postgres.program("pg_basebackup"), "-D", house.spare.data, "-R", "-N", "-c",
                        "fast", "-d", house.server.url(role="postgres")], check=True)
        house.spare.start()
        self.wait_for_standby("walreceiver")
        if loan:
            loan.record_two_days_ago(cluster)
        self.a.start().wait_until_active()
        words = ["backup"] if self.role == "bank" else ["court", "backup"]
        house.file = house.back_up(*words, "--config", self.a.config)
        number, link = house.server.sql("SELECT number, encode(link, 'hex')"
                                        " FROM business.journal_position", self.role).split("|")
        state = Path(self.rows["database"] + ".journal-state/state").read_bytes()
        check("the database, and so the WAL, does not reveal the journal file's id",
              int.from_bytes(state[:8], sys.byteorder) == int(number) and state[8:24].hex() != link)

    def wait_for_standby(self, name):
        self.house.server.sql(f"ALTER SYSTEM SET synchronous_standby_names = '{name}';"
                              "SELECT pg_reload_conf()")
        until(lambda: bool(name) == ("1" in self.house.server.sql(
            "SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'sync'")))

    def write(self, machine, name):
        """Pushes a contract or files a suit, with an original. Returns what identifies it."""
        if self.role == "bank":
            found = push_record(machine, kept_contract(name))[1]["id"]
            wait_published(Api(machine), found)
        else:
            filer = FilingClient(machine.api_port, self.pair.filer_key)
            until(lambda: filer.put(PDF)[0] < 300)
            filed = until(lambda: filer.post(build_filing(name))[0], lambda answer: answer != 503)
            found = filed["status"]["receipt"]
        return self.kept.setdefault(name, found) == found

    def has_all(self, machine):
        """A repeated request finds what was acknowledged, and would otherwise get a new ID."""
        return all(self.write(machine, name) for name in list(self.kept))

    def command(self, word, *more):
        """Runs the manual's command that begins with this word."""
        line, = re.findall(rf"app\$ guzheng ({word} .*)", STEPS)
        names = {"F": self.a.config, "B": self.a.folder, "J": self.house.far,
                 "BACKUPS": self.house.shelf, "KEY": self.house.key_path("backup"),
                 "KEEPER": self.house.key_path("k1")}
        words = re.sub(r"\$([A-Z]+)", lambda name: str(names[name[1]]), line).split()
        return run(*words, *more, *(self.house.flags if word in ("keepers", "originals") else []))

    def kill_machines(self):
        for machine in self.pair.machines:
            machine.kill()

    def lose_database(self):
        until(lambda: self.house.server.sql(
            "SELECT flush_lsn >= pg_current_wal_flush_lsn() FROM pg_stat_replication"
            " WHERE replay_lsn IS NULL") == "t")
        self.kill_machines()
        self.house.kill_wal_receiver()
        self.house.spare.kill()

    def lose_shared_folder(self):
        self.kill_machines()
        shutil.rmtree(self.pair.shared)
        (self.pair.shared / "node/sent").mkdir(parents=True)
        for row in "master_key", "identity_master_key":
            Path(self.rows[row]).parent.mkdir(exist_ok=True)
            Path(self.rows[row]).unlink(missing_ok=True)

    def restore_and_start(self, what, is_restored):
        for missing in "both keys", "the identity key", "no key":
            if missing == "the identity key":
                Path(self.rows["identity_master_key"]).unlink()
            done = [self.command("keepers"), self.command("originals")]
            check(f"{self.role}, {what}: keys and originals are taken over, lacking {missing}",
                  all(d.returncode == 0 and "unclaimed" not in said(d) for d in done), done)
        if self.role == "bank":
            done = self.command("restore --old-is-off")
            check("only a restored bank asks whether the old one is off",
                  done.returncode == 0 and ("王敏" in done.stdout) == is_restored, said(done))
        self.a.start(lease_time=SHORT).wait_until_active()
        check(f"{self.role}, {what}: nothing is lost, and it takes new work",
              self.has_all(self.a) and self.write(self.a, f"N{len(self.kept)}"))


def causes(machine):
    return set(re.findall(r"alarms begins .*code=(\w+)", machine.log()))


def check_disk_away(site, loan):
    a, b = site.pair.machines
    person = (StaffClient(a.pages_port, a.config, "ren", "operator") if site.role == "bank"
              else CourtStaffClient(a.pages_port, a.config, "li", "clerk", COURT))
    site.write(a, "A1")
    b.start()
    away = site.house.far.rename(site.pair.root / "away")
    check(f"{site.role}: a missing journal raises its own alarm",
          until(lambda: "journal_away" in causes(a)) and "disk_refused" not in causes(a))
    person.sign_in()
    site.write(a, "A2")
    a.stop()
    check("the standby takes over without it", site.write(b.wait_until_active(), "A3"))
    if site.role == "bank":
        check_limits(site, b, loan)
    escrow = (away / "master-keys.sealed").read_bytes()
    away.rename(site.house.far)
    check("when the disk returns, the keys are sealed as at every start",
          until(lambda: (site.house.far / "master-keys.sealed").read_bytes() != escrow))
    must_run_guzheng("journal", "try", "--config", b.config, *site.house.flags)


def check_limits(site, machine, loan):
    status = run("status", "--socket", machine.socket).stdout
    check("the status says how far a restore would reach",
          "照常受理" in status and "只能保证恢复到" in status and "不丢失记录" not in status,
          status)
    done = order(loan.destruction_operators(machine), loan.record)
    check("a destruction is refused", done.returncode == 1 and "备份流水" in said(done), done)
    site.wait_for_standby("")
    check("without a synchronous standby nothing is acknowledged",
          until(lambda: "disk_refused" in causes(machine))
          and Api(machine).post(contract("refused"))[0] == 503)
    site.wait_for_standby("walreceiver")


def check_disk_hangs(site):
    """The journal's thread blocks on its lock as it would on a hard NFS mount."""
    b = site.pair.wait_for_active_machine()
    until(lambda: read_status(b.socket)["journal"]["loses"] == "nothing")
    with open(site.rows["database"] + ".journal-state/state", "rb") as state:
        fcntl.flock(state, fcntl.LOCK_EX)
        until(lambda: "无响应" in (read_status(b.socket)["journal"]["trouble"] or ""))
        check("a hanging disk holds up no request", Api(b).post(kept_contract("H1"))[0] == 201
              and read_status(b.socket)["journal"]["is_skipped"])
        check("nor the end of the process", b.stop() == 0)


def check_destruction(site, loan):
    """An order is stored, but the database refuses the new keys. Then the disk goes away."""
    a, far, away = site.a, site.house.far, site.pair.root / "away"
    escrow = far / "master-keys.sealed"
    old = escrow.read_bytes()
    site.house.server.sql(REFUSE_NEW_KEYS, "bank")
    a.start(lease_time=SHORT).wait_until_active()
    done = order(loan.destruction_operators(a), loan.record)
    assert site.house.server.sql("SELECT count(*) FROM business.erasure", "bank") == "1", done
    a.stop()
    site.house.server.sql("DROP FUNCTION business.refuse CASCADE", "bank")
    far.rename(away)
    a.start().wait_until_active()
    check("a start without the disk postpones a pending destruction",
          "code=destroy_unfinished" in a.log() and not loan.is_destroyed_on(a))
    a.stop()
    away.rename(far)
    check("the next start with it finishes the destruction",
          loan.is_destroyed_on(a.start().wait_until_active())
          and b"generation 2 " in escrow.read_bytes())
    (far / "old").write_bytes(old)
    (far / "old").rename(escrow)
    check("an escrow file that comes back with the destroyed keys is replaced",
          until(lambda: b"generation 2 " in escrow.read_bytes()))
    site.house.file = site.house.back_up("backup", "--config", a.config)
    a.stop()
    current = escrow.read_bytes()
    escrow.write_bytes(current.replace(b"generation 2 ", b"generation 3 "))
    far.rename(away)
    a.start().wait_until_active()
    away.rename(far)
    check("a process whose database turns out to predate a destruction ends",
          a.wait_exit() == 1 and "backup_void" in a.log(), a.log())
    escrow.write_bytes(current)


def check_shared_folder_lost(site):
    site.lose_shared_folder()
    if site.role == "bank":
        (site.pair.shared / "handed-in/waiting/files").mkdir(parents=True)
        (site.pair.shared / "handed-in/waiting/1").write_text("an upload")
    site.a.start(lease_time=SHORT).wait_exit()
    check(f"{site.role}: a start without the master keys names the shared folder",
          "共享目录" in site.a.log() and "journal_ahead" not in site.a.log(), site.a.log())
    site.restore_and_start("shared folder lost", is_restored=False)


def restore_folder(site):
    shutil.rmtree(site.a.folder)
    site.a.folder.with_suffix(".restored").rename(site.a.folder)
    set_rows(site.a.config, **site.rows)


def restore_database(site, restored):
    check(f"{site.role}: the backup still restores", restored.returncode == 0, said(restored))
    site.house.server.kill()
    shutil.rmtree(site.house.server.data)
    (site.a.folder.with_suffix(".restored") / "postgres-data").rename(site.house.server.data)
    site.house.server.settings["synchronous_standby_names"] = ""
    site.house.server.start()


def restore(site, restored):
    restore_database(site, restored)
    restore_folder(site)


def check_machines_lost(site):
    done = site.command(r"restore \$BACKUPS", "--files-only")
    check("the files alone are restored", done.returncode == 0, said(done))
    restore_folder(site)
    site.restore_and_start("machines lost", is_restored=True)


def check_database_lost(site):
    site.lose_database()
    folder = site.a.folder.with_suffix(".restored")
    restore_database(site, site.house.restore(site.house.file, folder, "--without-journal"))
    shutil.rmtree(folder)
    site.a.start().wait_exit()
    check("an old database is refused although the shared folder is current",
          "数据库是较旧的副本" in site.a.log(), site.a.log())
    restore_database(site, site.command(r"restore \$BACKUPS"))
    shutil.rmtree(folder)
    site.house.start_wal_receiver()
    site.restore_and_start("database lost", is_restored=False)


def check_everything_lost(site):
    house, (a, b) = site.house, site.pair.machines
    site.lose_database()
    site.lose_shared_folder()
    if site.role == "bank":
        restore(site, house.restore(house.file, a.folder.with_suffix(".restored")))
        done = run("journal", "try", "--config", a.config)
        check("a database that was restored without the journal is still refused",
              "数据库是较旧的副本" in said(done), said(done))
        site.lose_shared_folder()
    restore(site, site.command(r"restore \$BACKUPS"))
    site.restore_and_start("everything lost", is_restored=True)
    check("a waiting upload is back in the shared folder",
          site.role != "bank" or (site.pair.shared / "handed-in/waiting/1").exists())
    shutil.rmtree(b.folder)
    shutil.copytree(a.folder, b.folder, ignore=shutil.ignore_patterns(
        "log", "mirror", "vault", "identity", "*.sock", "database-engine*"))
    site.pair.machines[1] = b = type(b)(site.role, b.folder, b.api_port)
    b.start(lease_time=LONG)
    a.stop()
    check("a new standby takes over", site.has_all(b.wait_until_active()))
    check("the node has not taken its key for stolen",
          not (site.pair.node.folder / "data/stopped").exists())
    b.stop()


def main():
    cluster = Cluster(origin="guzheng/shandong")
    with MotoStore() as store:
        bank, court = (Site(ActiveStandbyPair(role, cluster, {**store.rows, "lease_time": LONG}))
                       for role in ("bank", "court"))
        set_rows(court.a.config, base_url=BASE)
        loan = LoanPastRetention(bank.pair)
        with cluster:
            for site in bank, court:
                with site.house, site.pair:
                    site.set_up(cluster, loan if site is bank else None)
                    check_disk_away(site, loan)
                    if site is bank:
                        check_disk_hangs(site)
                        check_destruction(site, loan)
                        check_machines_lost(site)
                    check_shared_folder_lost(site)
                    if site is court:
                        check_database_lost(site)
                    check_everything_lost(site)
    check.finish()


if __name__ == "__main__":
    main()
