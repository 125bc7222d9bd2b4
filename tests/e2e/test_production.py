#!/usr/bin/env python3
"""The production form, installed from the package by the playbooks, as docs/ops/production.md says.
Usage: test_production.py singles|pairs [SCENE ...]. A scene is a function of SCENES; the named
ones, or else all, follow the installation.

The single machines get interrupted runs and faults that a playbook must report. Keys change, then
a member, and then every machine is lost and restored.
The pairs are changed while a machine is down.
Under a light load they are upgraded, and then the active machines, the active processes, the
databases' primaries, each validator, the journal's hosts and the shared folders are taken away in
turn. The bank and the platform suffer each fault together. In the end the bank loses all but its
journal and its object store. The script prints how long pages and intake were away; that
means something only on an idle machine.

These things differ from a real installation. The clocks are judged by the peers, and the network
storage is a folder of this machine. Debian's packages are installed beforehand. The core system
cannot sign, so init-bank also gets --push. The package has no test clock, so the loan to destroy is
made two days older in the database."""
import contextlib
import ctypes
import functools
import http.client
import json
import re
import shutil
import ssl
import subprocess
import sys
import tempfile
import threading
import time
import urllib.request
from pathlib import Path

from support.consortium import PROGRAM, ROOT, SKIPPED, Checks, free_ports
from support.evidence_client import contract, repayment
from support.install import debian_hosts
from support.install.manual_runner import (
    HOME, PASSWORD, ManualRunner, MockCoreBankingSystem, extract_packaged_manuals)
from support.install.manual_steps import PRODUCTION, read_manual_steps
from support.install.new_consortium import BANK
from support.install.production_site import (
    ADDRESSES, CONTROLS, DATABASES, DEVICE_FILE, MACHINES, NAMES, NET, NODES, PAGES,
    PROGRAM_PACKAGES, PUBLIC, ROLES, SERVER_PACKAGES, ProductionSite, SinglesSite, at_once,
    control_machine_of, install_from_manuals, prepare_from_manuals, run_step_at_once)
from support.install.two_releases import SignedReleases
from support.loans.generated_loans import write_loan_portfolio
from support.object_stores import MotoStore
from support.recovery.database_outage import RetryingClients
from support.sdf_device import plain_keys
from support.waiting import until

BUILD = Path(PROGRAM).resolve().parent
PAUSE_S, TWO_DAYS_MS = 0.5, 2 * 24 * 3600 * 1000
STAFF = {"bank": ("wang", "bank-root.crt"), "court": ("zhong", "court-roots.crt")}
AWAY = {502, 503, 504}
COUNT_REPAYMENTS = "SELECT count(*) FROM business.record WHERE kind = 'loan.repayment'"
RESTORE, DONE = "restore.yml -e old_is_off_by=王敏", "msg: 部署完成"
TIME_ERROR = 5  # of adjtimex: the clock is not synchronised
check = Checks()


def or_away(send):
    """For Callers: a broken connection counts as 503."""
    def sending(number):
        try:
            return send(number)
        except (OSError, http.client.HTTPException):
            return 503, None
    return sending


class Browser:
    """Somebody who signs in once, through the balancer."""

    def __init__(self, site, role):
        user, root = STAFF[role]
        self.context = ssl.create_default_context(cafile=site.tls / root)
        self.name, self.headers = PAGES[role], {"Content-Type": "application/json"}
        answer = self.ask("POST", json.dumps({"user": user, "password": PASSWORD}))
        self.headers["Cookie"] = answer.headers["Set-Cookie"].split(";")[0]

    def ask(self, method, body=None):
        with contextlib.closing(http.client.HTTPConnection(NAMES[self.name], 443, 60)) as link:
            link.connect()
            link.sock = self.context.wrap_socket(link.sock, server_hostname=self.name)
            link.request(method, "/api/session", body, {"Host": self.name, **self.headers})
            return link.getresponse()

    def look(self, _):
        status = self.ask("GET").status
        return status, status == 200


def open_public_page(site, role):
    """The status of the customers' or the defendants' page, through the balancer."""
    name = PUBLIC[role]["domain"]
    context = ssl.create_default_context(cafile=site.tls / STAFF[role][1])
    with contextlib.closing(http.client.HTTPConnection(NAMES[name], 8443, 60)) as link:
        link.connect()
        link.sock = context.wrap_socket(link.sock, server_hostname=name)
        link.request("GET", PUBLIC[role]["page"], headers={"Host": name})
        return link.getresponse().status, None


class CaseSystem:
    """The sandbox's. It accepts a suit twice if it is sent twice, and never answers a new one."""

    def __init__(self, work):
        self.port, folder = free_ports(1), work / "portfolio"
        write_loan_portfolio(folder, 1, "--originals", "none")
        (folder / "behaviour.json").write_text(json.dumps({
            "settings": {"court_step_s": 0},
            "faults": [{"do": "drop_answer", "system": "cases", "at": "POST", "skip": 1}]}))
        with open(work / "cases.log", "wb") as log:
            self.process = subprocess.Popen(
                [sys.executable, ROOT / "sandbox/run.py", "--port", str(self.port), "--layout", "2",
                 "--data", folder, "--behaviour", folder / "behaviour.json"],
                stdout=log, stderr=log)

    def numbers(self):
        with urllib.request.urlopen(f"http://127.0.0.1:{self.port}/_truth") as answer:
            return [case["number"] for case in json.load(answer)["cases"] if case["ref"]]


class Suits:
    """At each fault one suit is on its way to the court, and one to the case system."""

    def __init__(self, site):
        self.site, self.accepted, self.filed = site, [site.values["reference"]], []
        bank = site.active_machine_name("bank")
        said = site.run(bank, "guzheng case draft --all --user yu").stdout
        self.approved = re.findall(r"已起草  (\S+)", said)
        assert len(self.approved) > 5, said
        for reference in self.approved:
            site.must_run(bank, f"guzheng case approve {reference} --confirm --user feng")
        self.filed.append(self.approved.pop())
        self.finish_filing()

    def repeat(self, role, command):
        until(lambda: self.site.run(self.site.active_machine_name(role), command),
              lambda done: done.returncode == 0)

    def accept(self):
        while self.filed:
            self.accepted.append(self.filed.pop())
            self.repeat("court", f"guzheng court accept {self.accepted[-1]} --user zhong")

    def begin_filing(self, bank):
        """Returns when its first document has reached the court."""
        if not self.approved:
            return
        self.filed.append(self.approved.pop())
        log = self.site.hosts[bank].path("/var/log/nginx/guzheng-bank.log")
        before = log.read_text().count(" PUT ")
        officer = threading.Thread(target=self.site.run, daemon=True,
                                   args=[bank, f"guzheng case file {self.filed[-1]} --user yu"])
        officer.start()
        until(lambda: log.read_text().count(" PUT ") > before or not officer.is_alive())

    def finish_filing(self):
        """The officer cannot know how far it came, and files it again."""
        for reference in self.filed:
            until(lambda r=reference: self.site.run(
                self.site.active_machine_name("bank"), f"guzheng case file {r} --user yu;"
                f" echo {PASSWORD} | guzheng case status {r} --user yu").stdout,
                lambda said: "法院已收件" in said)

    def check_once(self, cases):
        self.accept()
        site, bank = self.site, self.site.active_machine_name("bank")
        numbers = [until(lambda r=r: re.search(
            r"（\d+）\S+民初\d+号", site.run(bank, f"guzheng case status {r} --user yu").stdout))[0]
            for r in self.accepted]
        held = site.sql("court", "SELECT count(*) FROM business.filed")
        check(f"the platform has each of the {len(numbers)} suits once", int(held) == len(numbers),
              held)
        check("and so has the case system", sorted(cases.numbers()) == sorted(numbers),
              (cases.numbers(), numbers))


class Campaign:
    def __init__(self, site):
        self.site, self.suits = site, Suits(site)
        self.core = MockCoreBankingSystem(site.tls, NAMES["push.bank.example"])
        self.repayments_before = int(site.sql("bank", COUNT_REPAYMENTS))
        self.doomed, self.spared = (self.record(contract(name, matter=name, fields={
            **contract(name)["fields"], "contract_no": name})) for name in ("HT-1", "HT-2"))
        sends = {"intake": lambda number: self.push(repayment(number, f"HT-{number}")),
                 **{f"{role} pages": Browser(site, role).look for role in ROLES}}
        self.load = {name: RetryingClients(or_away(send), 1, PAUSE_S)
                     for name, send in sends.items()}

    def ask(self, path, item=None):
        with contextlib.closing(self.core.connect()) as link:
            answer = self.core.ask(link, path, item)
        return (answer["refused"][0], None) if "refused" in answer else (200, answer)

    def push(self, item):
        return self.ask("/v1/evidence", item)

    def record(self, item):
        """Returns its ID once it is cosigned."""
        identity = until(lambda: or_away(self.push)(item)[1])["id"]
        until(lambda: or_away(self.ask)(f"/v1/evidence/{identity}")[1],
              lambda found: found and found["state"] == "published")
        return identity

    def destroy_loan(self):
        """While the standby waits."""
        site, bank = self.site, self.site.active_machine_name("bank")
        which = f"WHERE uuid = '{self.doomed}'"
        handle = site.sql("bank", "SELECT handle FROM business.matter WHERE id ="
                          f" (SELECT matter_id FROM business.record {which})")
        (site.work / "order.json").write_text(json.dumps({
            "type": "guzheng/destroy-order/v1", "organisation": BANK, "matter": handle,
            "reason": "保存期限届满", "ground": "个人信息保护法第四十七条",
            "retention_until": "2026-01-01", "no_legal_hold": True, "no_open_grievance": True},
            ensure_ascii=False) + "\n")
        site.copy_to_host(site.work / "order.json", bank, f"{HOME}/order.json")
        for name in "op.a", "op.b":
            site.copy_to_host(site.root_home_path("bank-control", f"{name}.pem"), bank,
                              f"{HOME}/{name}.pem")
            site.must_run(bank, f"guzheng sign-order --suite gm --name {name} --key {name}.pem"
                          " order.json")
        shift = f"UPDATE business.record SET received_ms = received_ms %s {TWO_DAYS_MS} {which}"
        site.sql("bank", shift % "-")
        site.must_run(bank, "guzheng destroy-matter --config bank/config.yaml --order order.json")
        site.sql("bank", shift % "+")

    def check_destroyed(self):
        bank = self.site.active_machine_name("bank")
        doomed, spared = (self.site.run(bank, f"guzheng certificate --all {record}")
                          for record in (self.doomed, self.spared))
        check(f"on {bank} the destroyed loan stays destroyed, and another can be read",
              doomed.returncode != 0 and "销毁" in doomed.stdout and spared.returncode == 0,
              (doomed, spared))

    def prepare_fault(self):
        """Returns the active machines and the primaries, once nothing is missing."""
        site = self.site
        self.suits.finish_filing()
        primaries = [site.primary_database_host(role) for role in ROLES]
        active = [site.active_machine_name(role) for role in ROLES]
        self.suits.accept()
        self.suits.begin_filing(active[0])
        self.began = time.monotonic()
        return active, primaries

    def report(self, fault):
        for callers in self.load.values():
            callers.wait_for_acknowledgements(1)
        print(f"away {fault}:",
              ", ".join(f"{name} {callers.longest_acknowledgement_gap_s(self.began):.1f} s"
                        for name, callers in self.load.items()), flush=True)

    @contextlib.contextmanager
    def without(self, names):
        lost = [self.site.hosts[name] for name in names]
        for host in lost:
            host.disconnect_network()
        for host in lost:
            host.power_off()
        yield
        for host in lost:
            host.boot()

    def upgrade(self, reader):
        site = self.site
        site.distribute_release(site.releases.second)
        reader.run_steps("upgrade.yml")
        active = self.prepare_fault()[0]
        reader.run_steps("恢复")
        self.report("at the handover")
        check("the standbys have taken over",
              all(site.active_machine_name(role) not in active for role in ROLES))
        for name in *NODES, *MACHINES["bank"], *MACHINES["court"]:
            done = site.run(name, "guzheng version", "root")
            check(f"{name} runs the new version",
                  done.returncode == 0 and site.releases.later in done.stdout, done.stdout)

    def lose_machines(self):
        with self.without(self.prepare_fault()[0]):
            self.report("without the active machines (target 30 s)")
        for role in ROLES:
            said = self.site.run(self.site.active_machine_name(role),
                                 f"guzheng alarm list --config {role}/config.yaml").stdout
            check(f"{role}: the takeover has raised an alarm", "unplanned_takeover" in said, said)

    def freeze(self):
        site, frozen = self.site, dict(zip(self.prepare_fault()[0], ROLES, strict=True))
        for name, role in frozen.items():
            site.must_run(name, f"systemctl kill -s STOP guzheng-{role}", "root")
        self.report("with the active processes frozen (target 30 s)")
        for name, role in frozen.items():
            site.must_run(name, f"systemctl kill -s CONT guzheng-{role}", "root")
            check(f"{name} wakes, exits and returns as the standby",
                  site.active_machine_name(role) != name
                  and "has taken over" in site.must_run(name, f"journalctl -u guzheng-{role}",
                                                        "root"))

    def lose_primaries(self):
        active, primaries = self.prepare_fault()
        with self.without(primaries):
            self.report("without the primaries (target 60 s)")
            check("which deposes nobody",
                  [self.site.active_machine_name(role) for role in ROLES] == active)

    def lose_both(self):
        active, primaries = self.prepare_fault()
        with self.without(active + primaries):
            self.report("without the active machines and the primaries (target 60 s)")

    def lose_validator(self, name):
        self.prepare_fault()
        with self.without([name]):
            self.record(repayment(name, f"HT-{name}"))
            print(f"     a record is cosigned after {time.monotonic() - self.began:.1f} s")
            self.report(f"without the validator of {NODES[name]}")
        urls = " ".join(f"http://{ADDRESSES[node]}:19080" for node in NODES)
        until(lambda: self.site.run(name, f"guzheng chain status {urls}"),
              lambda done: done.returncode == 0)

    def lose_journals(self):
        site, folders = self.site, [self.site.network_storage_path(role, f"journal/{role}")
                                    for role in ROLES]
        self.prepare_fault()
        with self.without([f"{role}-journal" for role in ROLES]):
            for folder in folders:
                folder.rename(folder.with_name("away"))
            self.record(repayment("journal", "HT-journal"))
            for role in ROLES:
                check(f"{role}: people sign in without the journal", Browser(site, role).look(0)[1])
            until(lambda: site.run(site.active_machine_name("bank"), "guzheng alarm list").stdout,
                  lambda said: "journal_away" in said)
            self.report("without the journals' hosts and disks")
            for folder in folders:
                folder.with_name("away").rename(folder)

    def lose_shared_folders(self, restore):
        self.prepare_fault()
        for role in ROLES:
            shutil.rmtree(self.site.network_storage_path(role, f"shared/{role}"))
        restore(ROLES)
        self.report("without the shared folders, until the playbooks have restored them")

    def replace_machines(self):
        """The inventory's first machines are lost, so the playbook must rely on the others."""
        site = self.site
        self.prepare_fault()
        for name in "bank", "bank-db1":
            site.replace_host(name)
        code, _, said = site.run_playbook("bank-control", "install.yml")
        check("a new application machine and a new database host join as standbys", code == 0
              and site.active_machine_name("bank") == "bank2"
              and site.primary_database_host("bank") != "bank-db1", said)
        self.report("while an application machine and a database host are replaced")

    def lose_bank(self, restore):
        site = self.site
        position = site.sql("bank", "SELECT pg_current_wal_flush_lsn()")
        until(lambda: site.sql("bank", f"SELECT flush_lsn >= '{position}' FROM pg_stat_replication"
                               " WHERE application_name = 'guzheng_journal'") == "t")
        for name in *MACHINES["bank"], *DATABASES["bank"], "node1":
            site.hosts[name].destroy()
        for part in "shared", "identity":
            shutil.rmtree(site.network_storage_path("bank", f"{part}/bank"))
        for name in *MACHINES["bank"], *DATABASES["bank"], "node1":
            site.add_host(name)
        code, _, said = site.run_playbook("bank-control", "install.yml")
        check("install.yml does not begin anew", code != 0 and "restore.yml" in said, said)
        site.interrupt_playbook("bank-control", RESTORE, "database : Unpack it")
        restore(["bank"])
        self.record(repayment("restored", "HT-restored"))
        check("the restored bank has all acknowledged records", not self.core.missing_records())

    def check_outcome(self):
        site = self.site
        for name, callers in self.load.items():
            check(f"{name}: no refusal, and nobody was signed out",
                  callers.stop() and callers.statuses <= {200, *AWAY}, callers.statuses)
        pushed = self.core.acknowledged = self.load["intake"].acknowledged
        until(self.core.missing_records, lambda lost: not lost)
        stored = int(site.sql("bank", COUNT_REPAYMENTS)) - self.repayments_before
        check(f"all {len(pushed)} acknowledged records are cosigned, and none is doubled",
              stored == len(pushed) + len(NODES) + 1, stored)
        done = site.run(site.active_machine_name("bank"), "guzheng reconcile")
        check("database, originals and chain agree", done.returncode == 0, done.stdout)
        check("no node suspects a stolen key",
              not any(site.path_in_home(name, "node/data/stopped").exists() for name in NODES))


def check_playbook(what, site, control, playbook, words=DONE):
    code, _, said = site.run_playbook(control, playbook)
    check(what, code == 0 and words in said, said)


def check_failure(what, site, control, playbook, *words):
    """Returns the number of changes."""
    code, changes, said = site.run_playbook(control, f"{playbook} -e guzheng_patience=0")
    check(what, code != 0 and DONE not in said and all(word in said for word in words), said)
    return changes


def read_metrics(site, name, port):
    """As the host itself reads them."""
    return site.run(name, f"curl -fsS http://127.0.0.1:{port}/metrics").stdout


def scrape(name, port=19200):
    with urllib.request.urlopen(f"http://{ADDRESSES[name]}:{port}/metrics") as answer:
        return answer.read().decode()


def check_preparation(site):
    control, key = "bank-control", site.root_home_path("bank-control", "tls/calls.bank.example.key")
    site.edit_inventory(control, "node2")  # which does not let the bank in
    changes = check_failure("a wrong address is named", site, control, "install.yml",
                            f"无法连接 {ADDRESSES['node2']}")
    site.edit_inventory(control, "node1")
    aside = key.rename(key.with_name("aside"))
    changes += check_failure("so is a missing TLS key", site, control, "install.yml", key.name)
    aside.rename(key)
    check("before anything is changed", changes == 0, changes)


def repeat_installation(_reader, site, _cases):
    def repeat(control):
        code, changes, said = site.run_playbook(control, "install.yml")
        check(f"{control}: another run changes nothing",
              (code, changes) == (0, 0) and DONE in said, said)

    at_once(repeat, [*CONTROLS][:3])
    for name in sorted({*NODES, *MACHINES["bank"], *MACHINES["court"]} & site.hosts.keys()):
        metrics = scrape(name)
        check(f"{name}: Prometheus reads disk, memory and processor", all(
            f"\nguzheng_{metric}_ratio" in metrics
            for metric in ("disk_free", "memory_used", "cpu_used")), metrics)
        check("nobody else does, and port 80 is closed", "403" in read_metrics(site, name, 19200)
              and "curl: (7)" in read_metrics(site, name, 80))


def interrupt_change(_reader, site, _cases):
    site.edit_inventory("bank-control", node_settings={"metrics_port": 19111})
    site.interrupt_playbook("bank-control", "configure.yml", "Write the settings into")
    check("the interrupted run has written a setting that is not in effect",
          "19111" in site.path_in_home("node1", "node/node.yaml").read_text()
          and "guzheng_" not in read_metrics(site, "node1", 19111))
    check_playbook("it can be repeated", site, "bank-control", "configure.yml")
    check("which restarts the node", "guzheng_block_height" in read_metrics(site, "node1", 19111)
          and "guzheng_block_height" in scrape("node1", 19201))


def break_system(_reader, site, _cases):
    site.must_run("node3", "touch node/data/stopped")
    site.must_run("node3", "systemctl restart guzheng-node", "root")
    check_failure("a node that has stopped cosigning fails the playbook", site, "third-control",
                  "configure.yml", "code=cosign_stopped", "! [红]")
    site.must_run("node3", "rm node/data/stopped")
    site.must_run("node3", "systemctl restart guzheng-node", "root")
    check_playbook("it succeeds once the node cosigns", site, "third-control", "configure.yml")
    if ctypes.CDLL(None).adjtimex(ctypes.create_string_buffer(512)) != TIME_ERROR:
        print("     not tried: an unsynchronised clock, because this machine's is synchronised")
        return
    site.edit_inventory("bank-control", settings={"clock_check": None})
    check_failure("so does an unsynchronised clock", site, "bank-control", "configure.yml",
                  "code=clock_wrong")
    site.edit_inventory("bank-control", settings={"clock_check": "peers"})
    check_playbook("it succeeds once that is put right", site, "bank-control", "configure.yml")


def plain_keys_on(site, role):
    host = site.hosts[site.active_machine_name(role)]
    return set(plain_keys(*map(host.path, [HOME, f"{HOME}-keys", "/mnt/guzheng-identity"])))


def move_into_device(_reader, site, _cases):
    masters = {"master.key", "identity-master.key"}
    check("the bank has no key on its disk, and the platform has", not plain_keys_on(site, "bank")
          and masters < plain_keys_on(site, "court"), plain_keys_on(site, "bank"))
    site.must_run("node2", "systemctl stop guzheng-court", "root")
    site.must_run("node2", f"echo master_device: {DEVICE_FILE} >>court/config.yaml &&"
                  " guzheng make-master --replace --config court/config.yaml --by 何静")
    site.edit_inventory("court-control", device=DEVICE_FILE)
    check_playbook("the platform moves its master keys", site, "court-control", "configure.yml")
    check("and they stay in the device", not masters & plain_keys_on(site, "court"))


@functools.cache
def core_system_of(site):
    """One for all scenes, because a second one would repeat the first one's repayments."""
    return MockCoreBankingSystem(site.tls, ADDRESSES["node1"])


def check_cosigning(site, core, name):
    def status():
        return json.loads(site.must_run(name, "guzheng chain status --json http://127.0.0.1:19080"))

    before = status()["size"]
    core.push_repayments(1)
    until(core.missing_records, lambda lost: not lost)
    seen = until(status, lambda s: s["stopped"] or any(
        m["name"] == NODES[name] and m["size"] > before for m in s["members"]))
    check(f"no record is lost, and {name} cosigns a new one without suspecting a stolen key",
          not seen["stopped"] and seen["proofs"] == 0, seen)
    check("no lent key is left", not site.hosts[name].path("/dev/shm/guzheng-restore.pem").exists())


def carry_proposal(site, voters, words):
    """The first voter proposes, and the others vote once their nodes show the proposal."""
    said = site.must_run(voters[0], f"guzheng gov propose {words} --json --member node")
    number = json.loads(said.splitlines()[-1])["proposal"]
    for name in voters[1:]:
        until(lambda n=name: site.run(n, "guzheng gov status --member node").stdout,
              lambda status: f"提案 {number} " in status)
        said = site.must_run(name, f"guzheng gov vote {number} yes --member node")
    check(f"{words} is carried", "通过，已生效" in said, said)


def read_policy_in_force(site, name):
    done = until(lambda: site.run(name, "guzheng gov policy --member node"),
                 lambda done: done.returncode == 0)
    return json.loads(done.stdout)["versions"][-1]["policy"]


def change_keys(_reader, site, _cases):
    """As docs/ops/chain.md says. The bank takes other keys of its device, and a court new files."""
    core = core_system_of(site)
    device = site.network_storage_path("bank", "device.yaml")
    device.write_text(re.sub(r"^(log|witness): ", r"\g<0>1", device.read_text(), flags=re.M))
    for name, options in (("node1", f"--device {DEVICE_FILE}"),
                          ("node3", "--keys log,witness,submission")):
        old = json.loads(site.path_in_home(name, "node/member.json").read_text())
        check_cosigning(site, core, name)
        site.must_run(name, f"guzheng ledger new-keys --config node/node.yaml {options} >new.json")
        carry_proposal(site, [name, "node2", "node4"], "rekey --new new.json")
        until(lambda n=name, o=old: o["witness"] not in read_policy_in_force(site, n))
        site.must_run(name, "guzheng ledger adopt --node node/node.yaml")
        check_playbook(f"{name} restarts with its new keys, and is backed up", site,
                       control_machine_of(name), "configure.yml")
        check_cosigning(site, core, name)


def change_member(_reader, site, _cases):
    """Another court takes over the fourth one's machines."""
    core, voters = core_system_of(site), [*NODES][:3]
    keys = {json.loads(site.path_in_home(name, "node/member.json").read_text())["witness"]
            for name in voters}
    carry_proposal(site, voters, f"leave {NODES['node4']}")
    core.push_repayments(1)  # a version of the policy needs an entry
    until(core.missing_records, lambda lost: not lost)
    site.replace_host("node4")
    NODES["node4"] = "court.ly"
    site.edit_inventory("fourth-control", name=NODES["node4"])
    check_playbook("a newcomer's node follows the chain", site, "fourth-control", "install.yml")
    site.copy_to_host(site.path_in_home("node4", "node/member.json"), "node1", f"{HOME}/new.json")
    carry_proposal(site, voters, "join --new new.json")
    until(lambda: NODES["node4"] in read_policy_in_force(site, "node4"))
    check_cosigning(site, core, "node4")
    policy = read_policy_in_force(site, "node1")
    check("the others keep their present keys", all(key in policy for key in keys)
          and "court.qt" not in policy, policy)


def check_audit_forwarding(who, site):
    before = site.log_server.count_audit_lines()
    site.must_run("node1", "guzheng reconcile")
    after = until(site.log_server.count_audit_lines, lambda count: count > before)
    check(f"{who} forwards its audit log", after > before, site.log_server.lines[-3:])


def restore_singles(reader, site, _cases):
    def lose(role):
        site.hosts[site.active_machine_name(role)].destroy()
        shutil.rmtree(site.network_storage_path(role, f"identity/{role}"))
        site.add_host(site.active_machine_name(role))

    core = core_system_of(site)
    core.push_repayments(3)
    keys = [plain_keys_on(site, role) for role in ROLES]
    check_audit_forwarding("the bank", site)
    lose("bank")
    site.interrupt_playbook("bank-control", RESTORE, "Confirm that the old machines are off")
    reader.run_step(reader.steps[-1], ["bank-control"])
    check_cosigning(site, core, "node1")
    check_audit_forwarding("the restored bank", site)
    lose("court")
    reader.run_step(reader.steps[-1], ["court-control"])
    check_cosigning(site, core, "node2")
    said = site.run("node2", f"guzheng court show {site.values['reference']} --user zhong").stdout
    check("the restored platform has its case", "鲁9921民初" in said, said)
    at_once(lambda role: check_playbook(f"{role}: a finished restore can be repeated", site,
                                        f"{role}-control", RESTORE), ROLES)
    check("no key has left its device", [plain_keys_on(site, role) for role in ROLES] == keys)
    for _ in range(30):  # blocks, so that there is a snapshot
        core.push_repayments(1)
        until(core.missing_records, lambda lost: not lost)
    site.replace_host("node3")
    check_playbook("a member's node is restored", site, "third-control",
                   f"{RESTORE} -e guzheng_snapshot_above=30")
    check("from a snapshot", "enable = true" in
          site.path_in_home("node3", "node/engine/config/config.toml").read_text())
    check_cosigning(site, core, "node3")
    site.replace_host("node4")
    check_playbook("and so is the last one", site, "fourth-control", RESTORE)
    check_cosigning(site, core, "node4")
    policies = {read_policy_in_force(site, name) for name in NODES}
    check("every restored node gives the policy history", len(policies) == 1, policies)
    site.must_run("node1", "guzheng reconcile && guzheng backup && guzheng backup check")
    site.must_run("node2", "guzheng court backup && guzheng court backup check")


def change_without_machine(_reader, site, _cases):
    control, active = "bank-control", site.active_machine_name("bank")
    other = next(name for name in MACHINES["bank"] if name != active)
    site.edit_inventory(control, settings={"metrics_port": 19112})
    changes = check_failure("one of two running machines is not changed alone", site, control,
                            f"configure.yml --limit {ADDRESSES[active]}", "仍在运行")
    check("and stays as it was", changes == 0, changes)
    site.hosts[other].power_off()
    check_playbook("a setting is changed while the standby is down", site, control, "configure.yml",
                   f"部分完成。{ADDRESSES[other]} ")
    check("and is in effect", "guzheng_pair_active 1" in read_metrics(site, active, 19112))
    check_playbook("--limit works too", site, control, f"configure.yml --limit {ADDRESSES[active]}",
                   "部分完成")
    site.hosts[other].boot()
    check_playbook("the standby catches up when it is back", site, control, "configure.yml")
    check("without a handover", site.active_machine_name("bank") == active
          and "guzheng_pair_standby_ready 1" in read_metrics(site, other, 19112))


def refuse_setting(_reader, site, _cases):
    for role in ROLES:
        keys = [path.name for part in ("shared", "identity")
                for path in site.network_storage_path(role, part).rglob("*master.key")]
        check(f"{role}: each master key has its own mount",
              keys == ["master.key", "identity-master.key"], keys)
    active = site.active_machine_name("bank")
    before = site.path_in_home(active, "bank/config.yaml").read_text()
    site.edit_inventory("bank-control", settings={"files_in_by": "soon"})
    code, _, said = site.run_playbook("bank-control", "configure.yml")
    check("a faulty setting is refused, and changes nothing", code != 0 and "files_in_by" in said
          and site.active_machine_name("bank") == active and all(
              site.path_in_home(name, "bank/config.yaml").read_text() == before
              for name in MACHINES["bank"]), said)
    site.edit_inventory("bank-control", settings={"files_in_by": None})


def suffer_faults(reader, site, cases):
    def restore(roles):
        for step in reader.steps:
            run_step_at_once(reader, step, [f"{role}-control" for role in roles])

    campaign = Campaign(site)
    campaign.upgrade(reader)
    campaign.destroy_loan()
    campaign.lose_machines()
    for role in ROLES:
        until(lambda r=role: or_away(lambda _: open_public_page(site, r))(0)[0] == 200)
    campaign.check_destroyed()
    campaign.freeze()
    campaign.lose_primaries()
    campaign.lose_both()
    for name in NODES:
        campaign.lose_validator(name)
    campaign.lose_journals()
    campaign.lose_shared_folders(restore)
    campaign.replace_machines()
    campaign.suits.finish_filing()
    campaign.suits.check_once(cases)
    campaign.check_outcome()
    campaign.lose_bank(restore)
    campaign.check_destroyed()


SCENES = {"singles": [repeat_installation, interrupt_change, break_system, move_into_device,
                      change_keys, change_member, restore_singles],
          "pairs": [repeat_installation, refuse_setting, change_without_machine, suffer_faults]}


def play(reader, site, store, cases, scenes):
    prepare_from_manuals(reader, site, store)
    check_preparation(site)
    install_from_manuals(reader, site)
    for scene in scenes:
        scene(reader, site, cases)


def main(layout, *names):
    scenes = [scene for scene in SCENES[layout] if scene.__name__ in names or not names]
    assert len(scenes) >= len(names), f"{layout} lacks one of the scenes {names}"
    kind = SinglesSite if layout == "singles" else ProductionSite
    if reason := debian_hosts.why_hosts_cannot_run():
        print("skipped:", reason)
        sys.exit(SKIPPED)
    with contextlib.ExitStack() as stack:
        work = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="guzheng-production-")))
        releases = SignedReleases(BUILD, work)
        if not (BUILD / "bin/cometbft").exists():
            print("skipped: the package has no engine")
            sys.exit(SKIPPED)
        for place in "servers", "programs":
            (BUILD / place).mkdir(exist_ok=True)
        server_image = debian_hosts.build_debian_image(BUILD / "servers", SERVER_PACKAGES)
        image = debian_hosts.build_debian_image(BUILD / "programs",
                                                f"{PROGRAM_PACKAGES}, {releases.depends}")
        network = stack.enter_context(debian_hosts.HostNetwork(image, NET, kind.names))
        store, cases = stack.enter_context(MotoStore()), CaseSystem(work)
        stack.callback(cases.process.kill)
        site = kind(network, server_image, releases, work)
        stack.callback(site.start_nginx_gateway(store.port, cases.port).kill)
        reader = ManualRunner(site, read_manual_steps(extract_packaged_manuals(releases, work),
                                                      PRODUCTION), check)
        play(reader, site, store if layout == "pairs" else None, cases, scenes)
    check.finish()


if __name__ == "__main__":
    main(*sys.argv[1:])
