#!/usr/bin/env python3
"""A bank and a platform under load, on the three hosts of deploy/postgres: the primary's host is
killed, the next one goes silent, a standby is lost, then both, and the primary is changed by plan.
Nothing acknowledged is lost or doubled, and no process of ours is started again."""
import shutil
import sys
import time

from support import hosts
from support.consortium import SKIPPED, Checks, run
from support.install.database_hosts import PatroniCluster
from support.recovery.database_outage import (
    DatabaseOutageSetup, RetryingClients, check_no_filing_lost, check_no_record_lost)
from support.waiting import until

PROMISED_S = 60
STALE_S = 15
check = Checks()


class Campaign:
    def __init__(self, servers, chain):
        self.servers, self.chain = servers, chain
        self.pushers, self.filers = RetryingClients(chain.push_repayment, 16,
                                                    0.1), RetryingClients(chain.file_suit, 2, 0.5)
        self.readers = RetryingClients(lambda _: (200, chain.are_staff_sessions_alive()), 1, 0.2)

    def wait_for_standbys(self):
        roles = self.servers.wait_for_standbys()
        assert self.pushers.wait_for_acknowledgements(
            200) and self.filers.wait_for_acknowledgements(3)
        return roles

    def check_back(self, what, since, primary):
        def is_there():
            now = self.chain.status()["database"]
            return (now["state"], now["primary"]) == ("well", f"{address}:5432")

        def published():
            return (self.chain.status()["records"] or {}).get("published", 0)

        address = self.servers.addresses[primary]
        check(f"{what}: status names {address}", until(is_there), self.chain.status())
        doors = {"intake": self.pushers, "filing": self.filers, "pages": self.readers}
        assert all(callers.wait_for_acknowledgements(3) for callers in doors.values())
        gaps = {name: round(callers.longest_acknowledgement_gap_s(since), 1)
                for name, callers in doors.items()}
        check(f"{what}: seconds without an answer {gaps}", max(gaps.values()) < PROMISED_S)
        acknowledged = len(self.pushers.acknowledged)
        check(f"{what}: publishing goes on", until(lambda: published() >= acknowledged))

    def lose_primary(self, what, lose, bring_back):
        primary, standby, _ = self.wait_for_standbys()
        since = time.monotonic()
        lose(primary)
        is_told = until(lambda: self.chain.count_services_with_alarm("database_away") == 2)
        check(f"{what}: both have the alarm after {time.monotonic() - since:.1f} s", is_told)
        self.check_back(what, since, standby)
        since = time.monotonic()
        bring_back(primary)
        roles = self.servers.wait_for_standbys()
        check(f"{what}: it follows again after {time.monotonic() - since:.1f} s",
              primary in roles[1:], roles)

    def bring_back_stale(self, n):
        """Its Patroni reaches the others, while its own etcd still calls it the leader."""
        self.servers.hosts.part([n], (2380, 2380))
        self.servers.set_network_link(n, "up")
        time.sleep(STALE_S)
        self.servers.hosts.heal()

    def lose_standby(self):
        primary, standby, _ = self.wait_for_standbys()
        since = time.monotonic()
        self.servers.set_network_link(standby, "down")
        self.check_back("standby silent", since, primary)
        self.servers.set_network_link(standby, "up")

    def wait_given_up(self, primary):
        """Until no standby is connected, and Patroni has had some rounds to act on that. It may
        leave a lost standby's name in synchronous_standby_names, so that setting does not tell."""
        connected = "SELECT count(*) FROM pg_stat_replication WHERE application_name ~ '^db'"
        until(lambda: self.servers.sql(primary, connected) == "0")
        now = time.time()
        until(lambda: self.servers.query_patroni(primary, "primary"),
              lambda said: said and said["dcs_last_seen"] > now + 10)

    def lose_both_standbys(self):
        """Only replication is cut, so that etcd lets the primary stay what it is."""
        primary, *standbys = self.wait_for_standbys()
        self.servers.hosts.part(standbys, (5432, 5432))
        check("without a standby both have the alarm",
              until(lambda: self.chain.count_services_with_alarm("database_waits") == 2))
        before = len(self.pushers.acknowledged)
        self.wait_given_up(primary)
        check("and nothing is acknowledged, also once Patroni has given them up",
              len(self.pushers.acknowledged) == before
              and self.servers.sql(primary, "SHOW synchronous_standby_names") != "")
        self.servers.hosts.heal()

    def switch_over(self):
        primary, standby, _ = self.wait_for_standbys()
        since = time.monotonic()
        self.servers.run(primary, "patronictl", "-c", "/etc/patroni/config.yml", "switchover",
                         "--force", "--candidate", f"db{standby + 1}")
        self.check_back("switchover", since, standby)

    def check_end(self):
        chain, servers = self.chain, self.servers
        self.wait_for_standbys()
        self.readers.stop()
        check_no_filing_lost(check, chain, self.filers)
        check_no_record_lost(check, chain, self.pushers)
        counting = "SELECT count(*) FROM business.record WHERE kind = 'loan.repayment'"
        check("each host has each record once", until(lambda: {
            int(servers.sql(n, counting, "guzheng")) for n in range(3)
        } == {len(self.pushers.acknowledged)}))
        compared = run("reconcile", "--socket", chain.socket)
        check("database, vault, log and courts agree", compared.returncode == 0, compared)
        check("no alarm is left", until(lambda: not chain.count_services_with_alarm("database_.*")))
        check("nothing else has complained", not chain.non_database_log_errors(),
              chain.non_database_log_errors())
        check("the processes of the beginning stop when asked", set(chain.stop_all()) == {0})


def main():
    if missing := [name for name in ("patroni", "etcd") if not shutil.which(name)]:
        print(f"skipped: not installed: {', '.join(missing)}. "
              "Run `tools/install-deps.sh campaigns` as root, as `make campaigns` does.")
        sys.exit(SKIPPED)
    hosts.enter()
    with hosts.Hosts() as network, PatroniCluster(
            network) as servers, DatabaseOutageSetup() as chain:
        making = (servers.made / "database.sql").read_text()
        # A court has hosts of its own. Here it shares the bank's, so that each fault meets both.
        servers.sql(servers.wait_for_standbys()[0], making + making.replace("guzheng", "court"))
        chain.configure("bank", servers.settings)
        chain.configure("court", servers.settings.replace("guzheng@", "court@")
                        .replace("/guzheng?", "/court?"))
        chain.start_services()
        campaign = Campaign(servers, chain)
        campaign.lose_primary("primary killed", servers.kill, servers.boot_host)
        for bring_back in (lambda n: servers.set_network_link(n, "up"), campaign.bring_back_stale):
            campaign.lose_primary("primary silent", lambda n: servers.set_network_link(n, "down"),
                                  bring_back)
        campaign.lose_standby()
        campaign.lose_both_standbys()
        campaign.switch_over()
        campaign.check_end()
    check.finish()


if __name__ == "__main__":
    main()
