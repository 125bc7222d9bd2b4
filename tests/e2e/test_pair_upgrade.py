#!/usr/bin/python3
"""A pair is upgraded as upgrade.yml does it. The later version runs its step and then fails to
start, so the lease returns to the earlier one. After a second attempt has served, it does not."""
import socket
from pathlib import Path

from support.cluster import Cluster
from support.consortium import PROGRAM, Checks, free_ports
from support.evidence_client import Api, contract, wait_published
from support.install.two_releases import link_later_program
from support.object_stores import MotoStore
from support.recovery.standby_pairs import ActiveStandbyPair, push_record

from postgres import Postgres

check = Checks()


def record(machine, number):
    return wait_published(Api(machine), push_record(machine, contract(number))[1]["id"])["id"]


def check_upgrade(bank, server, earlier, later):
    def steps():
        return server.sql("SELECT max(version) FROM business.migration", "bank")

    old, new = bank.machines
    old.program, new.program = earlier, later
    first = record(old.start().wait_until_active(), "before")
    before = steps()
    new.start()
    bank.wait_ready()
    with socket.create_server(("127.0.0.1", new.pages_port)):
        old.stop()
        new.wait_for_log_text("taking over")
        old.start()
        status = new.wait_exit()
    check("the later version has taken over, run its step and failed",
          status == 1 and steps() > before and "已被占用" in new.log(), new.log())
    old.wait_until_active()
    check("the earlier one has the lease again, and all records", record(old, "before") == first)
    second = record(old, "between")

    new.start()
    bank.wait_ready()
    old.stop()
    check("the second attempt serves them", record(new.wait_until_active(), "between") == second)
    old.start()
    new.stop()
    check("the earlier version now refuses the database",
          old.wait_exit() == 1 and "更新的 guzheng" in old.log(), old.log())
    check("and leaves the lease to the later one", new.start().wait_until_active().is_active())


def main():
    cluster = Cluster(origin="guzheng/shandong")
    with MotoStore() as store, Postgres(store.folder / "postgres", {"fsync": "off"}) as server:
        bank = ActiveStandbyPair("bank", cluster, {**store.rows, "lease_time": "1h",
                                                   "database_url": server.create_database("bank")})
        bank.add_standby(free_ports(2))
        later = link_later_program(Path(PROGRAM).parent, store.folder, "step")
        with cluster, bank:
            check_upgrade(bank, server, PROGRAM, later)
    check.finish()


if __name__ == "__main__":
    main()
