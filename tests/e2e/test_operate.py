#!/usr/bin/env python3
"""The manuals in docs/ops, as the package has them, played on empty hosts: every command of their
`console` blocks as it is written, with the exit status and the lines that the page promises.
`Person` does what a page asks of a person in words, and nothing else happens on the hosts.
TRANSCRIPT=FILE keeps all that was printed.

Two things differ from a real installation. The clocks are judged by the peers, since this kernel
may not be synchronised. The second machine's disk is a folder that outlives the bank's host.
The core system here cannot sign, so init-bank also gets --push, as the page says for that case."""
import shutil
import sys
import tempfile
import threading
import time
from pathlib import Path

from support.consortium import PROGRAM, ROOT, SKIPPED, Checks
from support.install import debian_hosts
from support.install.manual_runner import (
    HOME, PASSWORD, PATIENCE_S, PUSH_HOST, SITES, ManualRunner, MockCoreBankingSystem,
    SimulatedOperator, extract_packaged_manuals)
from support.install.manual_steps import WITNESSED, read_manual_steps, read_markdown_pages
from support.install.new_consortium import CASE_KEY
from support.install.two_releases import SignedReleases, command_output

BUILD = Path(PROGRAM).resolve().parent
NET = "10.1.0"
ADDRESSES = {"bank": f"{NET}.2", "court": f"{NET}.3", "court2": f"{NET}.4", "court3": f"{NET}.5"}
COURTS = {"court": "court.sd", "court2": "court.yt", "court3": "court.qt"}
GROUPS = {"all": list(ADDRESSES), "courts": list(COURTS)}
PUSHERS, PUSHED_BEFORE_LOSS = 4, 3000
RESTORE_MINUTES_MAX = 15
CHAT = """import http.server, os
class Group(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b'{"errcode": 0}')
server = http.server.HTTPServer(("127.0.0.1", 8900), Group)
if os.fork() == 0:
    server.serve_forever()
"""


class Person(SimulatedOperator):
    """What the page asks for in words."""

    def __init__(self, network, releases, work):
        super().__init__(releases, work, GROUPS)
        self.network = network
        for name in ADDRESSES:
            (work / f"far-{name}").mkdir()
            self.get_machine(name)

    def get_machine(self, name):
        far = {"/mnt/guzheng-journal": self.work / f"far-{name}"} if name in SITES.values() else {}
        self.hosts[name] = self.network.add(name, ADDRESSES[name], far)
        self.copy_to_host(self.releases.first, name, "/opt/guzheng-release", "root")

    def start_case_system(self):
        """The sandbox stands for the courts' own, on the court's loopback."""
        (self.work / "case-system.key").write_text(CASE_KEY + "\n")
        self.copy_to_host(self.work / "case-system.key", "court", f"{HOME}/case-system.key")
        command_output(ROOT / "tools/demo/make-batch.py", "--now", int(time.time()), "--loans", 1,
                       self.work / "batch")
        # The case stops at its number. A judgment would raise the alarm for an appeal's deadline.
        (self.work / "batch/behaviour.json").write_text('{"settings": {"court_step_s": 0}}')
        self.copy_to_host(self.work / "batch", "court", "/opt/batch", "root")
        self.hosts["court"].run("setsid -f python3 /usr/share/guzheng/sandbox/run.py --port 8800 "
                                "--layout 2 --data /opt/batch >/var/log/cases.log 2>&1 </dev/null")

    def send_descriptions(self):
        for host, name in COURTS.items():
            self.copy_to_host(self.path_in_home(host, f"witness/{name}.json"), "bank",
                              f"{HOME}/{name}.json")

    def share(self, folder):
        for host in COURTS:
            self.copy_to_host(self.path_in_home("bank", folder), host, f"{HOME}/{folder}")

    def prepare_gateways(self):
        for name, host in self.hosts.items():
            for config in host.path(HOME).glob("*/config.yaml"):
                config.write_text(config.read_text().replace("clock_check: kernel",
                                                             "clock_check: peers"))
            if name in SITES.values():
                self.install_tls_files(name)

    def take_examples(self):
        """The mapping of repayments stays the one that init-mapping drafted."""
        for example in self.path_in_home("bank", "bank/example-mappings").glob("*.yaml"):
            if example.name != "demo-repayment.yaml":
                self.copy_to_host(example, "bank", f"{HOME}/bank/mappings/{example.name}")

    def take_keys(self):
        for name, host in self.hosts.items():
            shutil.copytree(host.path("/dev/shm/keys"), self.work / f"keys-{name}")

    def bring_keys(self, name, *keys):
        for key in keys:
            self.copy_to_host(self.work / f"keys-{name}/{key}.pem", name,
                              f"/dev/shm/keys/{key}.pem")
        self.hosts[name].run("chown guzheng: /dev/shm/keys")

    def open_chat(self):
        """It takes every message; a gateway on the bank's own machine needs no TLS."""
        (self.work / "chat.py").write_text(CHAT)
        self.copy_to_host(self.work / "chat.py", "bank", "/opt/chat.py", "root")
        self.hosts["bank"].run("python3 /opt/chat.py >/var/log/chat.log 2>&1 </dev/null")


def reach_case_number(reader, person):
    person.start_case_system()
    reader.run_steps("init-chain --witnessed")
    person.send_descriptions()
    reader.run_steps("--join")
    person.share("shared")
    reader.run_steps("配置网关")
    person.prepare_gateways()
    reader.run_steps("init-mapping")
    person.copy_sample_exports_to_bank()
    reader.run_steps("启动服务")
    person.take_examples()
    person.fill_in_suit_settings(person.path_in_home("bank", "bank/suits.json"))
    reader.run_steps("rm -r /dev/shm/keys")
    person.take_keys()
    reader.run_steps("past/")
    person.copy_loans_to_bank()
    reader.run_steps("处理告警")


def replace_host(reader, person, name):
    person.hosts[name].destroy()
    person.get_machine(name)
    for step in reader.installing:
        reader.run_step(step, [name])
    person.install_tls_files(name)
    person.bring_keys(name, "backup", "keeper1")


def restore_court(reader, person):
    kept = person.work / "witness-backups"
    shutil.copytree(person.hosts["court"].path("/var/backups/guzheng"), kept)
    replace_host(reader, person, "court")
    person.copy_to_host(kept, "court", "/var/backups/guzheng")
    reader.run_steps("更换主密钥")


def restore_bank(reader, person, core, check):
    pushers = [threading.Thread(target=core.push_until_disconnected, daemon=True)
               for _ in range(PUSHERS)]
    for pusher in pushers:
        pusher.start()
    while len(core.acknowledged) < PUSHED_BEFORE_LOSS and all(p.is_alive() for p in pushers):
        time.sleep(0.01)
    check("the disk is lost under load", all(pusher.is_alive() for pusher in pushers))
    begun = time.monotonic()
    replace_host(reader, person, "bank")
    person.open_chat()
    reader.run_steps("guzheng reconcile")
    for pusher in pushers:
        pusher.join()
    count = len(core.acknowledged)
    core.push_repayments(1)
    minutes = (time.monotonic() - begun) / 60
    check(f"it records again {minutes:.1f} minutes after the loss", minutes < RESTORE_MINUTES_MAX)
    reader.run_steps("--folder witness")
    check_records(core, check, f"all {count} acknowledged records are there again")
    said = person.hosts["bank"].run("guzheng case status --user yu", "guzheng", PASSWORD + "\n")
    check("and so are the account and the suit", "民初" in said.stdout, said)


def check_records(core, check, what):
    end = time.monotonic() + PATIENCE_S
    while (lost := core.missing_records()) and time.monotonic() < end:
        time.sleep(1)
    check(what, not lost, (len(lost), lost[:3]))


def check_certificates(person, core, check):
    """Of the first and the last record, under the policy that a court publishes."""
    link = core.connect()
    for number in min(core.acknowledged), max(core.acknowledged):
        link.request("GET", f"/v1/evidence/{core.acknowledged[number]['id']}/certificate",
                     headers=PUSH_HOST)
        person.hosts["court2"].path("/tmp/one.gzcert").write_bytes(link.getresponse().read())
        said = person.hosts["court2"].run(f"guzheng verify --policy {HOME}/witness/policy "
                                          "/tmp/one.gzcert")
        check("a certificate is valid at a court", said.returncode == 0, said.stdout)


def change_keys_and_versions(reader, person, core, check):
    reader.run_steps("systemctl stop guzheng-witness")
    person.share("shared2")
    reader.run_steps("升级")
    core.push_repayments(10)
    check_records(core, check, "under new keys old and new records are cosigned")
    check_certificates(person, core, check)
    reader.run_steps("apt-get update")
    for name in ADDRESSES:
        person.copy_to_host(person.releases.second, name, "/opt/guzheng-release", "root")
    reader.run_steps("回退")
    since_upgrade = core.push_repayments(10)
    check_records(core, check, "the newer version has every record")
    reader.run_steps("bank.newer")
    person.bring_keys("bank", "backup")
    reader.run_steps()
    link = core.connect()
    for number in since_upgrade:
        core.push_repayment(link, number)
    check_records(core, check, "the older version has them too, with those that were sent again")
    check_certificates(person, core, check)


def play_manual(network, releases, work):
    check, person = Checks(), Person(network, releases, work)
    pages = extract_packaged_manuals(releases, work)
    reader = ManualRunner(person, read_manual_steps(pages, WITNESSED), check)
    core, begun = MockCoreBankingSystem(person.tls, ADDRESSES["bank"]), time.monotonic()
    reader.run_steps("初始化")
    check("the pages are the installed ones",
          read_markdown_pages(person.hosts["bank"].path("/usr/share/doc/guzheng/ops")) == pages)
    reach_case_number(reader, person)
    print(f"     from empty hosts to the case number: {time.monotonic() - begun:.0f} s")
    reader.run_steps("try-message")
    person.open_chat()
    person.hosts["bank"].run("umask 077; echo http://127.0.0.1:8900/send >bank/chat.url", "guzheng")
    reader.run_steps("恢复银行主机")
    restore_bank(reader, person, core, check)
    restore_court(reader, person)
    change_keys_and_versions(reader, person, core, check)
    check.finish()


def main():
    if reason := debian_hosts.why_hosts_cannot_run():
        print("skipped:", reason)
        sys.exit(SKIPPED)
    with tempfile.TemporaryDirectory(prefix="guzheng-operate-") as work:
        releases = SignedReleases(BUILD, Path(work))
        image = debian_hosts.build_debian_image(BUILD, releases.depends)
        names = {site: ADDRESSES[host] for site, host in SITES.items()}
        with debian_hosts.HostNetwork(image, NET, names) as network:
            play_manual(network, releases, Path(work))


if __name__ == "__main__":
    main()
