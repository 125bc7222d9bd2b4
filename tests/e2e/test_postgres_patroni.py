#!/usr/bin/env python3
"""Backup and journal beside Patroni: the receiver follows a failover, then the bank and all three
database hosts are lost, and new ones go on from the restored data folder."""
import shutil
import sys

from support import hosts
from support.consortium import SKIPPED, Consortium
from support.evidence_client import open_api
from support.install.database_hosts import PatroniCluster
from support.recovery.journaled_service import RecordPusher, check, make_pdf
from support.recovery.postgres_service import ServiceOnPostgres
from support.waiting import until


class Primary:
    """Stands in for the one server of a ServiceOnPostgres."""

    def __init__(self, servers):
        self.servers, self.n = servers, servers.wait_for_standbys()[0]

    def sql(self, text):
        return self.servers.sql(self.n, text)


def push_some(chain, bank, name):
    caller = RecordPusher(chain, name, bank.acknowledged)
    for number in (f"{name}-{n}" for n in range(20)):
        assert until(lambda number=number: caller.push(number, make_pdf(number)) in (200, 201))


def replace_hosts(servers, data):
    for n in range(3):
        shutil.rmtree(servers.root(n))
        servers.install(n)
    hosts.call("mv", data, servers.root(0) / "var/lib/postgresql/guzheng")  # keeps its owner
    for n in range(3):
        if n > 0:  # An empty host must not be the first to make a cluster.
            config = servers.root(n) / "etc/patroni/config.yml"
            config.write_text(config.read_text() + "tags: {nofailover: true}\n")
        servers.boot_host(n)


def play(servers, chain, bank):
    bank.server = Primary(servers)
    bank.server.sql((servers.made / "database.sql").read_text())
    bank.prepend_to_config(servers.settings)
    bank.configure()
    bank.grant_backup_rights()
    servers.run(0, "patronictl", "-c", "/etc/patroni/config.yml", "edit-config", "--force", "-q",
                "--set", "slots.guzheng_journal.type=physical")
    assert until(lambda: "guzheng_journal" in bank.server.sql("TABLE pg_replication_slots"))
    bank.start_wal_receiver()
    open_api(chain)
    bank.file = bank.back_up("backup", "--config", bank.config)
    push_some(chain, bank, "before")
    servers.kill(bank.server.n)
    push_some(chain, bank, "meanwhile")
    servers.boot_host(bank.server.n)
    bank.server = Primary(servers)
    bank.start_wal_receiver()
    check("the receiver follows the new primary",
          bank.wait_for_journal_status("trailing", "nothing"))
    bank.finish_wal_segment()
    bank.kill_and_delete_bank()
    for n in range(3):
        servers.kill(n)
    bank.run_manual_section("应用主机和数据库都损坏")
    replace_hosts(servers, bank.home / "postgres-data")
    check("the restored host leads", servers.wait_for_standbys()[0] == 0)
    bank.run_manual_section("启动前的步骤")
    bank.check_nothing_lost()


def main():
    if not (shutil.which("patroni") and shutil.which("etcd")):
        print("skipped: needs Patroni and etcd (tools/install-deps.sh campaigns)")
        sys.exit(SKIPPED)
    hosts.enter()
    with hosts.Hosts() as network, PatroniCluster(network) as servers, Consortium() as chain:
        bank = ServiceOnPostgres(chain, "bank", chain.chain / "bank/config.yaml")
        bank.addresses, bank.ports = servers.addresses, [5432]
        try:
            play(servers, chain, bank)
        finally:
            bank.kill_wal_receiver()
    check.finish()


if __name__ == "__main__":
    main()
