#!/usr/bin/env python3
"""A bank whose PostgreSQL is behind proxies that fail or stall, a pooler, or hosts that refuse."""
import json
import os
import socket
import subprocess
import time

from support.consortium import ROOT, Checks, Consortium, run
from support.destruction import said
from support.evidence_client import repayment
from support.large import post
from support.object_stores import set_rows
from support.recovery.backups import make_backup_key
from support.services.postgres_proxies import (
    HANGS_UP, OPEN_GAUSS, PLAIN, REFUSES_LOGIN, FaultyPostgresProxy, TransactionPooler)
from support.waiting import until

import postgres

SEND_LIMIT_MS, STALL_S = 500, 2
# PostgreSQL 15 has no transaction_timeout, so the proxy renames it to a setting of equal length
# that any version takes. Tables cannot be made until the session has set that to 0.
STAND_IN = "guzheng.txn_timeout"
DEMAND_NO_TIMEOUT = f"""
    ALTER ROLE guzheng SET {STAND_IN} = '30ms';
    CREATE FUNCTION public.demand() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN
        ASSERT current_setting('{STAND_IN}') = '0'; END $$;
    CREATE EVENT TRIGGER demand ON ddl_command_start WHEN TAG IN ('CREATE TABLE')
        EXECUTE FUNCTION public.demand()"""
check = Checks()


class Bank:
    def __init__(self, chain, server):
        self.chain, self.server, self.config = chain, server, chain.chain / "bank/config.yaml"

    def name_hosts(self, *fronts, more=""):
        hosts = ",".join(front.host for front in fronts)
        set_rows(self.config, database_url=f"postgresql://guzheng@{hosts}/bank?{PLAIN}{more}")

    def run(self, *words):
        return run(*words, "--config", self.config)

    def push(self, number):
        return post(self.chain, [("item", json.dumps(repayment(number)).encode())])[0]


def check_transaction_timeout(bank):
    proxy = FaultyPostgresProxy(bank.server)
    proxy.meddle = lambda _, sent: sent.replace(b"transaction_timeout", STAND_IN.encode())
    bank.server.sql(DEMAND_NO_TIMEOUT, "bank")
    bank.name_hosts(proxy)
    done = bank.run("database", "move", "--to", "postgres")
    check("a role's transaction_timeout does not hold for a move", done.returncode == 0, done)
    bank.server.sql("DROP DATABASE bank WITH (FORCE)")
    bank.server.create_database("bank")
    (bank.config.parent / "database-engine").unlink(missing_ok=True)


def check_stall(bank):
    proxy, seen = FaultyPostgresProxy(bank.server), set()

    def stall(client, sent):
        if b"SET tcp_user_timeout = 0" in sent:
            seen.add("lifted")
        if "copy" in seen and "stalled" not in seen:
            seen.add("stalled")
            time.sleep(STALL_S)
            client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 20)
        if b"COPY" in sent and b"record " in sent.replace(b'"', b"") and b"STDIN" in sent:
            seen.add("copy")
            client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1)
        return sent

    proxy.meddle = stall
    bank.name_hosts(proxy, more=f"&tcp_user_timeout={SEND_LIMIT_MS}")
    done = bank.run("database", "move", "--to", "postgres")
    check("a move outlasts a server that reads nothing for a while",
          done.returncode == 0 and "stalled" in seen, (done, seen))
    check("and the server is told to wait for us likewise", "lifted" in seen)
    if done.returncode != 0:
        bank.name_hosts(FaultyPostgresProxy(bank.server))
        bank.run("database", "move", "--to", "postgres")


def check_first_hosts(bank):
    good = FaultyPostgresProxy(bank.server)
    bad = [FaultyPostgresProxy(bank.server, answer)
           for answer in (HANGS_UP, REFUSES_LOGIN, OPEN_GAUSS)]
    kinds = ("hangs up", "refuses the login", "is of another make")
    for front, what in zip(bad, kinds, strict=True):
        bank.name_hosts(front, good)
        done = run("check-config", bank.config)
        check(f"the primary is found behind a host that {what}", done.returncode == 0, done)
    bank.name_hosts(*bad[:2])
    words = said(bank.run("bank"))
    check("without a primary each host's cause is given",
          f"{bad[0].host} server closed" in words and f"{bad[1].host} FATAL" in words, words)
    bank.name_hosts(bad[2])
    done = run("check-config", bank.config)
    check("openGauss is a defect and not an outage",
          done.returncode == 1 and "不支持 openGauss" in said(done), done)


def check_pooler(bank):
    pooler = TransactionPooler(bank.server)
    bank.name_hosts(pooler)
    done = run("check-config", bank.config)
    check("check-config finds a pooler in transaction mode",
          done.returncode == 1 and "事务级连接池" in said(done), done)
    done = bank.run("bank")
    check("and the start names it", done.returncode == 1 and "事务级连接池" in said(done), done)
    pooler.session.close()


def check_failover(bank):
    first, second = FaultyPostgresProxy(bank.server), FaultyPostgresProxy(bank.server)
    bank.name_hosts(first, second)
    bank.chain.start_all()
    first.cut_connections(HANGS_UP)
    until(lambda: bank.push("A") in (200, 201))
    check("a running bank goes on at the next host",
          bank.chain.status()["database"]["primary"] == second.host, bank.chain.status())
    done = run("backup", "--socket", bank.chain.socket, "--to", bank.chain.folder / "shelf")
    check("and is backed up from there", done.returncode == 0, done)
    check_receiver(bank, first, second)
    first.answer = None
    second.cut_connections(None)
    until(lambda: bank.push("B") in (200, 201))
    check("after a lost connection the last primary is tried first",
          bank.chain.status()["database"]["primary"] == second.host, bank.chain.status())


def check_receiver(bank, *fronts):
    environment = {"PATH": f"{postgres.program('pg_receivewal').parent}:{os.defpath}",
                   "PGHOST": ",".join("127.0.0.1" for _ in fronts), "PGUSER": "guzheng",
                   "PGPORT": ",".join(str(front.port) for front in fronts), "PGAPPNAME": "wal",
                   "PGSSLMODE": "disable", "PGGSSENCMODE": "disable", "JOURNAL": bank.chain.folder}
    with subprocess.Popen(["sh", ROOT / "deploy/postgres/guzheng-wal.sh"], env=environment) as wal:
        until(lambda: wal.poll() is not None or bank.server.sql(
            "SELECT 1 FROM pg_stat_replication WHERE application_name = 'wal'"
            " AND state = 'streaming'"))
        check("the WAL receiver passes over the failed host too", wal.poll() is None)
        wal.kill()


def main():
    with Consortium() as chain, postgres.Postgres(chain.folder / "postgres-server") as server:
        bank = Bank(chain, server)
        server.create_database("bank")
        server.sql("ALTER ROLE guzheng REPLICATION")
        set_rows(bank.config, backup_keys=f'["{make_backup_key(chain, "safe")}"]')
        chain.start_all()
        chain.submit(chain.batch(loans=5)[0])
        chain.stop("bank")
        check_transaction_timeout(bank)
        check_stall(bank)
        check_first_hosts(bank)
        check_pooler(bank)
        check_failover(bank)
    check.finish()


if __name__ == "__main__":
    main()
