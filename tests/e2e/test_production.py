#!/usr/bin/python3
"""The layout of docs/ops/production.md on eleven hosts in network namespaces. Under a light load,
the active machines, the database's primary and each validator are taken away in turn. To save
processor time, the bank and the platform share one Patroni cluster and fail together."""
import http.client
import json
import shutil
import signal
import subprocess
import sys
import time
from contextlib import ExitStack
from types import SimpleNamespace

from support import hosts
from support.cluster import Cluster, need_engine
from support.consortium import SKIPPED, Checks, free_ports, run
from support.court_client import BASE, COURT, PDF, Filer, ndjson, signed, suit
from support.court_desk import CaseSystem, Desk, behave
from support.database_hosts import DatabaseHosts
from support.evidence_client import Api, repayment, wait_published
from support.local_socket import read_status
from support.object_stores import Moto, set_rows
from support.outage_load import Callers, check_filed, check_pushed
from support.pairs import DoomedLoan, Pair, push
from support.played_loan import CourtStaff, Staff
from support.waiting import until

FIRST_VALIDATOR, FIRST_MACHINE, HOSTS = 3, 7, 11
LOOPBACK, BALANCER = "127.0.0.1", f"{hosts.NET}.254"
TAKEOVER_S, WITH_DATABASE_S = 30, 60
BALANCING = """proxy_connect_timeout 1s; proxy_read_timeout 4s;
    proxy_next_upstream error timeout http_502 non_idempotent;"""
check = Checks()


def set_link(host, state):
    hosts.call("ip", "link", "set", f"host{host}", state)


def ask(port, method, path, body, headers):
    """(status, JSON of a success). A gateway that finds no process counts as 503."""
    connection = http.client.HTTPConnection(LOOPBACK, port, timeout=60)
    connection.request(method, path, body, headers)
    with connection.getresponse() as answer:
        status = 503 if answer.status in (502, 504) else answer.status
        return status, json.load(answer) if status < 300 else {}


class Site:
    def __init__(self, stack):
        self.stack, enter = stack, stack.enter_context
        self.network = network = enter(hosts.Hosts(HOSTS))
        self.servers, self.store = enter(DatabaseHosts(network)), enter(Moto())
        self.cluster = Cluster(hosts=SimpleNamespace(
            addresses=network.addresses[FIRST_VALIDATOR:FIRST_MACHINE],
            inside=lambda n: network.inside(FIRST_VALIDATOR + n)))
        self.pairs = self.bank, self.court = [
            Pair(role, self.cluster, self.store.rows | self.create_database(role))
            for role in ("bank", "court")]
        self.loan, self.api_port = DoomedLoan(self.bank), self.bank.first.api_port
        enter(self.cluster)
        self.set_up_court()
        for pair in self.pairs:
            enter(pair).add_standby(pair.first.api_port)
        self.connect_machines()
        self.loan.record_earlier(self.cluster)
        for pair in self.pairs:
            pair.first.start().wait_active()
            pair.machines[1].start()
        bank, court = self.bank.first, self.court.first
        self.desk = Desk(self.platform)
        self.people = [Staff(bank.pages_port, bank.config, "ren", "operator"),
                       CourtStaff(court.pages_port, court.config, "li", "clerk", COURT)]
        for person in self.people:
            person.sign_in()
        until(lambda: self.filer().put(PDF)[0] < 300)

    def create_database(self, name):
        script = (self.servers.made / "database.sql").read_text()
        self.servers.sql(self.servers.wait_whole()[0], script.replace(" guzheng", f" {name}"))
        text = self.servers.settings.replace("guzheng@", f"{name}@").replace("guzheng?", f"{name}?")
        return dict(line.split(": ") for line in text.splitlines() if not line.startswith("#"))

    def set_up_court(self):
        court = self.court.first
        set_rows(court.config, base_url=BASE)
        (court.folder / "platform.yaml").symlink_to("config.yaml")
        self.platform = SimpleNamespace(base_port=free_ports(7), folder=self.cluster.folder,
                                        place=court.folder, children={})
        self.cases = CaseSystem(self.platform, 2)
        self.stack.callback(self.platform.children["cases"].kill)
        behave(self.platform, court_step_s=0)

    def start_gateway(self, name, inside, routes):
        """routes: (address, port, the addresses that it forwards to at the same port)"""
        folder, text = self.cluster.folder, ""
        for address, port, targets in routes:
            servers = "".join(f"server {target}:{port} fail_timeout=2s;" for target in targets)
            text += f"""upstream to{port} {{ {servers} }}
                server {{ listen {address}:{port}; {BALANCING if len(targets) > 1 else ""}
                    location / {{ proxy_pass http://to{port}; }} }}"""
        config = folder / f"{name}.conf"
        config.write_text(f"""daemon off; master_process off; pid {folder}/{name}.pid; events {{}}
            error_log {folder}/gateways.log;
            http {{ access_log off; proxy_http_version 1.1; proxy_set_header Host $http_host;
                client_body_temp_path {folder}; proxy_max_temp_file_size 0; {text} }}""")
        self.stack.callback(subprocess.Popen([*inside, "nginx", "-e", "stderr", "-c", config]).kill)
        until((folder / f"{name}.pid").exists)

    def connect_machines(self):
        services, addresses = [self.store.port, self.cases.port], self.network.addresses
        balanced = [(BALANCER, port, [LOOPBACK]) for port in services]
        for n, pair in enumerate(self.pairs):
            ports = [pair.first.api_port, pair.first.pages_port]
            for host, machine in enumerate(pair.machines, FIRST_MACHINE + 2 * n):
                machine.host, machine.inside = host, self.network.inside(host)
                self.start_gateway(f"gateway{host}", machine.inside,
                                   [(addresses[host], port, [LOOPBACK]) for port in ports]
                                   + [(LOOPBACK, port, [BALANCER]) for port in services])
            balanced += [(LOOPBACK, port, [addresses[m.host] for m in pair.machines])
                         for port in ports]
        self.start_gateway("balancer", [], balanced)

    def status(self):
        return read_status(self.bank.active().socket)

    def filer(self):
        return Filer(self.court.first.api_port, self.court.filer_key)

    def push(self, number):
        status, body = ask(self.api_port, "POST", "/v1/evidence",
                           json.dumps(repayment(number, f"HT-{number}")),
                           {"Content-Type": "application/json"})
        return status, body.get("id")

    def file(self, number):
        request = "POST", "/v1/filings", ndjson(suit(number))
        status, body = ask(self.court.first.api_port, *request,
                           signed(self.court.filer_key, *request, "application/x-ndjson"))
        return status, body.get("results", [{}])[0].get("status", {}).get("receipt")


def page_reader(person):
    return lambda _: ask(person.port, "GET", "/api/session", None, person.headers)


class Campaign:
    def __init__(self, site):
        self.site, self.accepted = site, []
        self.load = {"intake": Callers(site.push, 1, 0.5), "filing": Callers(site.file, 1, 1),
                     "bank pages": Callers(page_reader(site.people[0]), 1, 0.5),
                     "court pages": Callers(page_reader(site.people[1]), 1, 0.5)}

    def begin_fault(self):
        """A suit is on its way to the case system. Returns the active machines."""
        site = self.site
        for pair in site.pairs:
            pair.wait_ready()
        self.load["filing"].go_on(0)
        self.accepted.append(list(self.load["filing"].acknowledged)[-1])
        site.platform.place = site.court.active().folder
        assert isinstance(site.desk.act("clerk", "accept", self.accepted[-1]), dict)
        self.began = time.monotonic()
        return [pair.active() for pair in site.pairs]

    def measure(self, fault, limit_s):
        for callers in self.load.values():
            callers.go_on(1)
        gaps = {name: callers.longest_gap_s(self.began) for name, callers in self.load.items()}
        times = ", ".join(f"{name} {gap:.1f} s" for name, gap in gaps.items())
        check(f"{fault}: {times}", max(gaps.values()) < limit_s, f"the limit is {limit_s} s")

    def lose_hosts(self, fault, limit_s, *, machines, primary):
        servers = self.site.servers
        lost_servers = servers.wait_whole()[:1] if primary else []
        active = self.begin_fault()
        lost = active if machines else []
        links = [*lost_servers, *(machine.host for machine in lost)]
        for host in links:
            set_link(host, "down")
        for machine in lost:
            machine.kill()
        for server in lost_servers:
            servers.kill(server)
        self.measure(fault, limit_s)
        if not machines:
            check("which deposes nobody", all(machine.is_active() for machine in active))
        for host in links:
            set_link(host, "up")
        for server in lost_servers:
            servers.boot(server)
        for machine in lost:
            machine.start()

    def freeze(self):
        frozen = self.begin_fault()
        for machine in frozen:
            machine.process.send_signal(signal.SIGSTOP)
        self.measure("the active processes freeze", TAKEOVER_S)
        for machine in frozen:
            machine.process.send_signal(signal.SIGCONT)
            check(f"the {machine.role} wakes and exits",
                  machine.wait_exit() == 1 and "has taken over" in machine.log(), machine.log())
            machine.start()

    def hand_over(self):
        old = self.begin_fault()
        for machine in old:
            machine.stop()
            machine.start()
        self.measure("handover", TAKEOVER_S)
        check("the restarted processes stand by", not any(m.is_active() for m in old))

    def lose_validator(self, validator):
        began, name = time.monotonic(), validator.member.name
        validator.kill()
        wait_published(Api(self.site), push(self.site, repayment(name, "HT-2"))[1]["id"])
        print(f"     without {name}, a record is fixed after {time.monotonic() - began:.1f} s")
        height = max(status["height"] for v in self.site.cluster.all if (status := v.status()))
        validator.start()
        until(validator.status, lambda status: status and status["height"] >= height)

    def check_outcome(self):
        site, pushers = self.site, self.load["intake"]
        check("nobody was signed out", all(
            self.load[name].stop() and self.load[name].statuses <= {200, 503}
            for name in ("bank pages", "court pages")))
        check_pushed(check, site, pushers)
        check_filed(check, site, self.load["filing"])
        stored = site.servers.sql(site.servers.wait_whole()[0], "SELECT count(*) FROM"
                                  " business.record WHERE kind = 'loan.repayment'", "bank")
        check("no record is doubled",
              int(stored) == len(pushers.acknowledged) + len(site.cluster.all), stored)
        numbers = [until(lambda r=r: site.filer().get(f"/v1/filings/{r}")[2].get("case_number"))
                   for r in self.accepted]
        cases = [case["number"] for case in site.cases.truth() if case["ref"]]
        check("each accepted suit is one case", sorted(cases) == sorted(numbers), cases)
        done = run("reconcile", "--socket", site.bank.active().socket)
        check("database, originals and chain agree", done.returncode == 0, done)
        check("no node suspects a stolen key", not list(site.cluster.chain.glob("*/data/stopped")))


def main():
    if not all(map(shutil.which, ("patroni", "etcd", "nginx"))):
        print("skipped: needs Patroni, etcd and nginx (tools/install-deps.sh campaigns)")
        sys.exit(SKIPPED)
    need_engine()  # nothing can be installed from inside the namespace
    Moto.install()
    hosts.enter()
    with ExitStack() as stack:
        site = Site(stack)
        campaign = Campaign(site)
        site.loan.destroy_on(site.bank.first)
        campaign.lose_hosts("the active machines die", TAKEOVER_S, machines=True, primary=False)
        check("the destroyed loan stays destroyed", site.loan.is_destroyed_on(site.bank.active()))
        campaign.lose_hosts("the primary dies", WITH_DATABASE_S, machines=False, primary=True)
        campaign.freeze()
        campaign.hand_over()
        campaign.lose_hosts("both die", WITH_DATABASE_S, machines=True, primary=True)
        for validator in site.cluster.all:
            campaign.lose_validator(validator)
        campaign.check_outcome()
    check.finish()


if __name__ == "__main__":
    main()
