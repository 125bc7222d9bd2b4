"""A bank or platform on its own PostgreSQL server, with a journal and a WAL receiver. It is set up
by the commands in docs/ops/postgres.md, docs/ops/postgres-backup.md and the receiver's unit."""
import os
import re
import shutil
import subprocess

from support.consortium import ROOT, free_ports, run
from support.destruction import said
from support.evidence_client import open_api
from support.recovery.journaled_service import (
    LARGE, JournaledService, RecordPusher, bank_returns_original, check, make_pdf)
from support.waiting import until

import postgres

PAGES = "".join((ROOT / "docs/ops" / name).read_text(encoding="utf-8")
                for name in ("postgres.md", "postgres-backup.md"))
UNIT = (ROOT / "deploy/postgres/guzheng-wal.service").read_text()
PASSWORD = "a:pass word"

class ServiceOnPostgres(JournaledService):
    """A bank or court process on its own PostgreSQL server. Its database URL lists a spare server
    first, which runs only if a test starts it."""

    def __init__(self, chain, name, config):
        super().__init__(chain, name, config)
        self.home, self.wal = config.parent, self.far / "wal"
        port = free_ports(2)
        self.addresses, self.ports = ["127.0.0.1"] * 2, [port, port + 1]
        self.spare, self.server = (
            postgres.Postgres(chain.folder / f"{name}-{port}", port=port) for port in self.ports)
        self.receiver, self.file, self.acknowledged = None, None, {}

    def __enter__(self):
        self.server.start()
        self.server.create_database(self.name)
        self.server.sql(f"ALTER ROLE guzheng PASSWORD '{PASSWORD}'")
        (self.home / "password").touch(0o600)
        (self.home / "password").write_text(PASSWORD + "\n")
        hosts = ",".join(f"127.0.0.1:{port}" for port in self.ports)
        self.prepend_to_config(f"database_url: postgresql://guzheng@{hosts}/{self.name}\n"
                               "database_password_file: password\n")
        self.configure()
        return self

    def __exit__(self, *_):
        self.kill_wal_receiver()
        self.server.kill()
        self.spare.kill()

    def prepend_to_config(self, text):
        self.config.write_text(text + self.config.read_text())

    def run_manual_section(self, heading):
        """Runs the commands in the manuals' section with this heading."""
        _, rest = re.split(rf"\n##+ {heading}\n", PAGES)
        section = rest.split("\n#")[0]
        statements = re.findall(r"^ *sql> (.*)", section, re.MULTILINE)
        commands = re.findall(r"^ *bank\$ guzheng (.*)", section, re.MULTILINE)
        assert statements or commands, f"{heading} has no command"
        names = {"B": self.home, "J": self.far, "FILE": self.file,
                 "KEY": self.key_path("backup"), "KEEPER": self.key_path("k1")}
        for line in statements:
            self.server.sql(line)
        for line in commands:
            done = run(*re.sub(r"\$([A-Z]+)", lambda name: str(names[name[1]]), line).split())
            if not check(line, done.returncode == 0, said(done)):
                check.finish()

    def grant_backup_rights(self):
        self.run_manual_section("备份权限")
        self.server.sql(f"ALTER ROLE guzheng_wal PASSWORD '{PASSWORD}'")

    def start_wal_receiver(self, journal=None):
        """Starts or restarts the WAL receiver as its systemd unit would."""
        self.kill_wal_receiver()
        fixed, = re.findall(r"^Environment=(.*)", UNIT, re.MULTILINE)
        environment = {**dict(pair.split("=") for pair in fixed.split()),
                       "PATH": f"{postgres.program('pg_receivewal').parent}:{os.defpath}",
                       "PGHOST": ",".join(self.addresses), "PGPORT": ",".join(map(str, self.ports)),
                       "PGUSER": "guzheng_wal", "PGPASSWORD": PASSWORD,
                       "JOURNAL": str(journal or self.far)}
        command, = re.findall(r"^ExecStart=(.*)", UNIT, re.MULTILINE)
        words = [word.replace("/usr/local/bin", str(ROOT / "deploy/postgres"))
                 for word in command.split()]
        until(lambda: not self.is_wal_streaming())
        with open(self.chain.folder / "receiver.log", "ab") as log:
            self.receiver = subprocess.Popen(words, env=environment, stderr=log)
        assert until(self.is_wal_streaming), self.chain.log("receiver")

    def is_wal_streaming(self):
        """Whether the journal's WAL receiver is streaming from the database server."""
        return self.server.sql("SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'"
                               " AND application_name = 'guzheng_journal'") != "0"

    def kill_wal_receiver(self):
        if self.receiver:
            self.receiver.kill()
            self.receiver.wait()

    def wait_for_journal_status(self, receiver_state, expected_loss):
        """Waits until the bank's status reports this state of the WAL receiver, and `expected_loss`
        in the backup journal's field `loses`."""
        def has_expected_status():
            journal = (self.chain.status() or {}).get("journal")
            return journal and (journal["rows"]["receiver"],
                                journal["loses"]) == (receiver_state, expected_loss)
        return until(has_expected_status)

    def finish_wal_segment(self):
        """Pushes a record, ends the current WAL segment, and returns its file in the journal."""
        number = f"S{len(self.acknowledged)}"
        caller = RecordPusher(self.chain, number, self.acknowledged)
        assert until(lambda: caller.push(number, make_pdf(number)) in (200, 201))
        ended = self.wal / self.server.sql("SELECT pg_walfile_name(pg_switch_wal())")
        assert until(ended.exists)
        return ended

    def fail_while_pushing(self, record_count, *failures):
        """Pushes records from four threads. After `record_count` are acknowledged, calls each
        function in `failures` while the threads are still pushing."""
        name, wanted = f"L{len(self.acknowledged)}", len(self.acknowledged) + record_count
        callers = [RecordPusher(self.chain, f"{name}.{i}", self.acknowledged) for i in range(4)]
        assert until(lambda: callers[0].push(name, make_pdf(name, LARGE)) == 201)
        for caller in callers:
            caller.start()
        check("callers are served", until(lambda: len(self.acknowledged) > wanted))
        for fail in failures:
            fail()
        for caller in callers:
            caller.join()

    def destroy_database_server(self):
        self.server.kill()
        self.kill_wal_receiver()
        shutil.rmtree(self.server.data)

    def kill_and_delete_bank(self):
        self.chain.kill("bank")
        shutil.rmtree(self.home)

    def start_restored_server(self, folder):
        (folder / "postgres-data").rename(self.server.data)
        self.server.start()
        self.start_wal_receiver()

    def check_nothing_lost(self):
        """Starts the bank, checks that nothing is lost, stops it, and returns fsck's output."""
        chain, api = self.chain, open_api(self.chain)
        lost = [one for one in self.acknowledged if api.get(f"/v1/evidence/{one}")[0] != 200]
        check(f"{len(self.acknowledged)} acknowledged records are there", not lost, lost[:3])
        check("all is published, and the chain has nothing beyond it", until(
            lambda: (records := chain.status()["records"])["published"] == records["total"])
            and not chain.status()["wants_import"], chain.status())
        originals = [pair for pair in self.acknowledged.items() if pair[1]]
        check(f"{len(originals)} originals are handed out as they were pushed",
              all(bank_returns_original(chain, *pair) for pair in originals))
        for certificate in chain.folder.glob("*.gzcert"):
            certificate.unlink()
        shutil.rmtree(chain.folder / "files")
        chain.stop("bank")
        state = run("fsck", "--config", self.config)
        check("fsck is clean", state.returncode == 0 and "损坏 0 条" in state.stdout, said(state))
        return state.stdout

    def check_restore_refused(self, description, message_part, *options):
        target = self.chain.folder / "refused"
        done = self.restore(self.file, target, *options)
        check(f"{description}: refused, nothing left", done.returncode == 1 and not target.exists()
              and message_part in said(done), said(done))
        shutil.rmtree(target, ignore_errors=True)
