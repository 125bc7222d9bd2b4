#!/usr/bin/env python3
"""A bank works behind a real PgBouncer with its default settings. Many readers leave room for
commands, and a session that the pooler keeps after its client is gone blocks no writes for long."""
import contextlib
import os
import socket
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from support.consortium import PROGRAM, Checks, free_ports, run
from support.evidence_client import Api, repayment
from support.local_socket import read_status
from support.recovery.database_outage import DatabaseOutageSetup, http_request
from support.services.message_sinks import write_secret_file
from support.services.postgres_proxies import PLAIN, FaultyPostgresProxy
from support.waiting import is_listening, until

from postgres import throw_away

PGBOUNCER = "/usr/sbin/pgbouncer"
PASSWORD, READERS, CONNECTIONS = "a password for this test", 80, 11
SESSIONS = "FROM pg_stat_activity WHERE datname = 'bank' AND usename = 'guzheng'"
check = Checks()


@contextlib.contextmanager
def pgbouncer(server):
    """Yields its port. Only addresses and the login are configured."""
    port, settings, users = free_ports(1), server.folder / "pgbouncer.ini", server.folder / "users"
    server.create_database("bank")
    server.sql(f"ALTER ROLE guzheng PASSWORD '{PASSWORD}'")
    users.write_text(f'"guzheng" "{PASSWORD}"\n')
    settings.write_text(f"[databases]\nbank = host=127.0.0.1 port={server.settings['port']}\n"
                        f"[pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = {port}\n"
                        f"unix_socket_dir =\nauth_file = {users}\n")
    for file in settings, users:
        file.chmod(0o644)
    command = ["setpriv", "--pdeathsig=KILL"]
    if os.geteuid() == 0:  # PgBouncer refuses to run as root.
        command += [f"--reuid={server.account.pw_uid}", f"--regid={server.account.pw_gid}",
                    "--clear-groups"]
    with subprocess.Popen([*command, PGBOUNCER, "--quiet", settings]) as pooler:
        try:
            until(lambda: is_listening(port))
            yield port
        finally:
            pooler.kill()


class NetworkToPooler(FaultyPostgresProxy):
    """Can lose the client's side of a connection, so that the pooler never hears of it."""

    def __init__(self, server, pooler_port):
        super().__init__(server)
        self.pooler_port, self.meddle, self.delay_s = pooler_port, self.forward, 0
        self.text, self.senders, self.before_cut = None, set(), None
        self.was_cut = threading.Event()

    def connect_upstream(self):
        upstream = socket.create_connection(("127.0.0.1", self.pooler_port))
        upstream.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        return upstream

    def cut_commit_after(self, text, before_cut=lambda: None):
        self.was_cut.clear()
        self.text, self.before_cut = text.encode(), before_cut

    def forward(self, client, sent):
        time.sleep(self.delay_s)
        if self.text and self.text in sent:
            self.senders.add(client)
        if client in self.senders and b"COMMIT\0" in sent:
            self.text, self.senders = None, set()
            self.before_cut()
            client.shutdown(socket.SHUT_RDWR)
            self.was_cut.set()
            threading.Event().wait()
        return sent


def check_readers(chain, server, network):
    record = until(lambda: chain.push_repayment("FIRST")[1])

    def read(number):
        if number % 2:
            return http_request(chain.api_port, f"/v1/evidence/{record}")[0] == 200
        return read_status(chain.socket)["records"]["total"] > 0

    network.delay_s = 0.05
    with ThreadPoolExecutor(READERS) as threads:
        check("every reader is answered", all(list(threads.map(read, range(2 * READERS)))))
    network.delay_s = 0
    held = int(server.sql(f"SELECT count(*) {SESSIONS} AND pid IN (SELECT pid FROM pg_locks)"))
    check(f"the bank has reached its {CONNECTIONS} connections, and no more",
          held == CONNECTIONS, held)
    listed = run("account", "list", "--config", chain.configs["bank"])
    check("a command finds room", "ren" in listed.stdout, listed)
    checked = run("check-config", chain.configs["bank"])
    check("so does check-config", "synchronous_standby_names" in checked.stdout, checked)


def check_own_session(chain, server, network):
    network.cut_commit_after("CUT-OFF")
    begun = time.monotonic()
    status = Api(chain).post(repayment("CUT-OFF"), Idempotency_Key='"CUT-OFF"')[0]
    check("a push whose commit is cut off is told to come again",
          network.was_cut.is_set() and status == 503, status)
    until(lambda: chain.push_repayment("CUT-OFF")[1])
    check("the bank ends its own session at once", time.monotonic() - begun < 30)
    check("and stores the record once", server.sql(
        "SELECT count(*) FROM business.record WHERE kind = 'loan.repayment'", "bank") == "2")


def check_dead_command(chain, server, network):
    def has_alarm():
        return chain.count_services_with_alarm("database_locked") == 1

    with subprocess.Popen([PROGRAM, "account", "add", "--config", chain.configs["bank"], "--name",
                           "ghost", "--person", "某人", "--branch", "云汀分行", "--by", "test",
                           "--role", "operator"], stdin=subprocess.PIPE, text=True) as command:
        network.cut_commit_after("ghost", command.kill)
        command.communicate(PASSWORD + "\n")
    assert network.was_cut.wait(30)
    holder = server.sql(f"SELECT pid {SESSIONS} AND state = 'idle in transaction'")
    check("a push fails on the lock of a dead command", chain.push_repayment("LATER")[0] == 503)
    until(has_alarm)
    time.sleep(15)  # longer than any write waits
    status = run("status", "--socket", chain.socket)
    check("the red alarm stays, and status names the lock and its holder",
          has_alarm() and status.returncode == 1 and "database_locked" in status.stdout
          and f"pid={holder} state=idle in transaction" in status.stdout, status)
    check("no standby is blamed", chain.count_services_with_alarm("database_waits") == 0)
    check("pages still read", chain.are_staff_sessions_alive())
    check("the server ends that session within a minute",
          until(lambda: chain.push_repayment("LATER")[1], seconds=60))
    check("and the alarm ends", until(lambda: not has_alarm()))


def main():
    if not os.access(PGBOUNCER, os.X_OK):
        print("skipped: needs PgBouncer (tools/install-deps.sh postgres)")
        sys.exit(77)
    with (throw_away({"fsync": "off"}, free_ports(1)) as server, pgbouncer(server) as port,
          DatabaseOutageSetup() as chain):
        network = NetworkToPooler(server, port)
        write_secret_file(chain.folder / "password", PASSWORD)
        chain.configure("bank", f"database_url: postgresql://guzheng@{network.host}/bank?{PLAIN}\n"
                                f"database_password_file: {chain.folder}/password\n")
        chain.start_services()
        check_readers(chain, server, network)
        check_own_session(chain, server, network)
        check_dead_command(chain, server, network)
        check("all stop when asked", set(chain.stop_all()) == {0})
    check.finish()


if __name__ == "__main__":
    main()
