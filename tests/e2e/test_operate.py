#!/usr/bin/python3
"""The manuals in docs/ops, as the package has them, played on empty hosts: every command of their
`console` blocks as it is written, with the exit status and the lines that the page promises.
`Person` does what a page asks of a person in words, and nothing else happens on the hosts.
TRANSCRIPT=FILE keeps all that was printed.

Two things differ from a real installation. The clocks are judged by the peers, since this kernel
may not be synchronised. The second machine's disk is a folder that outlives the bank's host.
The core system here cannot sign, so init-bank also gets --push, as the page says for that case."""
import http.client
import itertools
import json
import os
import re
import shutil
import ssl
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

from support import debian_hosts
from support.consortium import PROGRAM, ROOT, SKIPPED, Checks
from support.fixtures import write_overdue
from support.manual import read_manual, read_pages
from support.new_consortium import BANK, CASE_KEY, fill_in
from support.two_releases import Releases, output_of

BUILD = Path(PROGRAM).resolve().parent
NET, HOME = "10.1.0", "/var/lib/guzheng"
ADDRESSES = {"bank": f"{NET}.2", "court": f"{NET}.3", "court2": f"{NET}.4", "court3": f"{NET}.5"}
COURTS = {"court": "court.sd", "court2": "court.yt", "court3": "court.qt"}
GROUPS = {"all": list(ADDRESSES), "courts": list(COURTS)}
SITES = {"suits.bank.example": "bank", "push.bank.example": "bank", "calls.bank.example": "bank",
         "filing.court.example": "court", "desk.court.example": "court"}
PUSH_HOST = {"Host": "push.bank.example"}
PASSWORD = "a password that is long enough"
# These only look, so a person asks again until the process has come that far.
ASKED_AGAIN = re.compile(r"guzheng (status|alarm list|case status|court (list|show)|check-config"
                         r"|(court )?backup check|version)|curl|cat /|journalctl")
PATIENCE_S = 180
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


class Core:
    """The core system: it pushes repayments through the bank's gateway, and keeps the answers."""

    def __init__(self, tls):
        self.context = ssl.create_default_context(cafile=tls / "bank-root.crt")
        self.context.load_cert_chain(tls / "core.crt", tls / "core.key")
        self.numbers, self.acknowledged = itertools.count(1), {}

    def connect(self):
        link = http.client.HTTPConnection(ADDRESSES["bank"], 443, timeout=30)
        link.connect()
        link.sock = self.context.wrap_socket(link.sock, server_hostname="push.bank.example")
        return link

    @staticmethod
    def ask(link, path, item=None):
        link.request("POST" if item else "GET", path, item and json.dumps(item),
                     {"Content-Type": "application/json", **PUSH_HOST})
        answer = link.getresponse()
        body = answer.read()
        return json.loads(body) if answer.status < 300 else {"refused": (answer.status, body)}

    def push(self, link, number):
        answer = self.ask(link, "/v1/evidence", {
            "event_number": f"P{number}", "source": "core", "kind": "loan.repayment",
            "matter": "HT-1", "fields": {
                "contract_no": "HT-1", "note_no": "JJ-1", "principal": f"{number}.00",
                "occurred_at": "2026-03-05T09:30:00+08:00", "interest": "1.00", "penalty": "0.00",
                "balance": "9000.00"}})
        assert "refused" not in answer, answer
        self.acknowledged[number] = answer

    def push_some(self, count):
        link, numbers = self.connect(), list(itertools.islice(self.numbers, count))
        for number in numbers:
            self.push(link, number)
        return numbers

    def push_until_cut(self):
        try:
            link = self.connect()
            for number in self.numbers:
                if number % 500 == 0 or link.sock is None:
                    link = self.connect()
                self.push(link, number)
        except (OSError, http.client.HTTPException):
            return

    def missing(self):
        """Those that are not there as they were acknowledged, and cosigned."""
        lost = []
        for at, (number, told) in enumerate(self.acknowledged.items()):
            if at % 500 == 0:  # nginx ends a connection after 1,000 requests
                link = self.connect()
            found = self.ask(link, f"/v1/evidence/{told['id']}")
            if (found.get("fingerprint"), found.get("state")) != (told["fingerprint"], "published"):
                lost.append((number, found))
        return lost


class Person:
    """What the page asks for in words."""

    def __init__(self, network, releases, work):
        self.network, self.releases, self.work = network, releases, work
        self.hosts, self.tls, self.loans = {}, work / "tls", work / "loans"
        self.values = {"fingerprint": releases.fingerprint}
        for folder in self.tls, *(work / f"far-{name}" for name in ADDRESSES):
            folder.mkdir()
        write_overdue(self.loans)
        self.get_certificates()
        for name in ADDRESSES:
            self.get_machine(name)

    def get_machine(self, name):
        far = self.work / f"far-{name}" if name in SITES.values() else None
        self.hosts[name] = self.network.add(name, ADDRESSES[name], far)
        self.carry(self.releases.first, name, "/opt/guzheng-release", "root")

    def carry(self, source, name, place, owner="guzheng"):
        host = self.hosts[name]
        host.path(place).parent.mkdir(parents=True, exist_ok=True)
        if source.is_dir():
            shutil.copytree(source, host.path(place), dirs_exist_ok=True, copy_function=shutil.copy)
        else:
            shutil.copy(source, host.path(place))
        assert host.run(f"chown -R {owner}: {place}").returncode == 0

    def home(self, name, file):
        return self.hosts[name].path(f"{HOME}/{file}")

    def get_certificates(self):
        issuers = {"bank-root": ["suits.bank.example", "push.bank.example", "calls.bank.example"],
                   "filers": [BANK], "callers": [],
                   "court-roots": ["filing.court.example", "desk.court.example"],
                   "push-callers": ["core"]}
        for root, names in issuers.items():
            for name in root, *names:
                issued = [] if name == root else ["-CA", f"{root}.crt", "-CAkey", f"{root}.key",
                                                  "-addext", f"subjectAltName=DNS:{name}"]
                output_of("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                          "ec_paramgen_curve:P-256", "-nodes", "-subj", f"/CN={name}", "-keyout",
                          f"{name}.key", "-out", f"{name}.crt", *issued, cwd=self.tls,
                          stderr=subprocess.DEVNULL)

    def put_certificates(self, name):
        own = [site for site, host in SITES.items() if host == name] + [BANK] * (name == "bank")
        roots = ["callers", "push-callers", "court-roots"] if name == "bank" else ["filers"]
        for file in [f"{n}.crt" for n in own + roots] + [f"{n}.key" for n in own]:
            self.carry(self.tls / file, name, f"/etc/guzheng/tls/{file}", "root")

    def start_case_system(self):
        """The sandbox stands for the courts' own, on the court's loopback."""
        (self.work / "case-system.key").write_text(CASE_KEY + "\n")
        self.carry(self.work / "case-system.key", "court", f"{HOME}/case-system.key")
        output_of(ROOT / "tools/demo/make-batch.py", "--now", int(time.time()), "--loans", 1,
                  self.work / "batch")
        self.carry(self.work / "batch", "court", "/opt/batch", "root")
        self.hosts["court"].run("setsid -f python3 /usr/share/guzheng/sandbox/run.py --port 8800 "
                                "--layout 2 --data /opt/batch >/var/log/cases.log 2>&1 </dev/null")

    def send_descriptions(self):
        for host, name in COURTS.items():
            self.carry(self.home(host, f"witness/{name}.json"), "bank", f"{HOME}/{name}.json")

    def share(self, folder):
        for host in COURTS:
            self.carry(self.home("bank", folder), host, f"{HOME}/{folder}")

    def prepare_gateways(self):
        for name, host in self.hosts.items():
            for config in host.path(HOME).glob("*/config.yaml"):
                config.write_text(config.read_text().replace("clock_check: kernel",
                                                             "clock_check: peers"))
            if name in SITES.values():
                self.put_certificates(name)

    def bring_samples(self):
        """The page's two samples are the first two exports of repayments, whatever the day."""
        found = sorted(self.loans.glob("*/repayment_*.txt"))
        for source, day in zip(found, ["20260621", "20260721"], strict=False):
            self.carry(source, "bank", f"{HOME}/samples/repayment_{day}_18.txt")

    def fill_in_files(self):
        """The mapping of repayments stays the one that init-mapping drafted."""
        for example in self.home("bank", "bank/example-mappings").glob("*.yaml"):
            if example.name != "demo-repayment.yaml":
                self.carry(example, "bank", f"{HOME}/bank/mappings/{example.name}")
        facts = json.loads((self.loans / "suit-facts.json").read_text())
        form = json.loads(self.home("bank", "bank/suits.json").read_text())
        form["branches"][0]["sub_branch"] = ""
        settings = {name: fill_in(form[name], facts[name]) for name in ("branches", "texts")}
        self.home("bank", "bank/suits.json").write_text(
            json.dumps({**settings, "matters": facts["matters"]}))
        self.values["contract"] = facts["matters"][0]["contract_no"]

    def take_keys(self):
        for name, host in self.hosts.items():
            shutil.copytree(host.path("/dev/shm/keys"), self.work / f"keys-{name}")

    def bring_keys(self, name, *keys):
        for key in keys:
            self.carry(self.work / f"keys-{name}/{key}.pem", name, f"/dev/shm/keys/{key}.pem")
        self.hosts[name].run("chown guzheng: /dev/shm/keys")

    def open_chat(self):
        """It takes every message; a gateway on the bank's own machine needs no TLS."""
        (self.work / "chat.py").write_text(CHAT)
        self.carry(self.work / "chat.py", "bank", "/opt/chat.py", "root")
        self.hosts["bank"].run("python3 /opt/chat.py >/var/log/chat.log 2>&1 </dev/null")

    def bring_loans(self):
        """The newest repayments come as a daily file, all else as the past."""
        daily = sorted(self.loans.glob("*/repayment_*.txt"))[-1]
        self.carry(daily, "bank", f"/tmp/{daily.name}", "core")
        self.values["file"] = daily.name
        daily.unlink()
        self.carry(self.loans, "bank", f"{HOME}/past")


class Reader:
    """Types the page's steps in order."""

    def __init__(self, person, steps, check):
        self.person, self.steps, self.check = person, steps, check
        self.installing = [step for step in steps if step.section == "安装软件"]

    def go_on(self, until=None):
        """Up to the step that has these words, or to the section of this name; else to the end."""
        while self.steps and not (until and (until == self.steps[0].section
                                             or until in self.steps[0].command)):
            self.play(self.steps.pop(0))
        assert until is None or self.steps, f"the page has no step with {until}"

    def play(self, step, names=None):
        for name in names or GROUPS.get(step.hosts, [step.hosts]):
            host, command = self.person.hosts[name], step.filled(self.person.values)
            command = command.replace(" --calls ", " --push https://push.bank.example --calls ")
            end = time.monotonic() + (PATIENCE_S if ASKED_AGAIN.match(command) else 0)
            while True:
                done = host.run(command, step.user, PASSWORD + "\n")
                values = step.match(done.stdout, self.person.values)
                is_well = values is not None and done.returncode == step.status
                if is_well or time.monotonic() > end:
                    break
                time.sleep(1)
            told = f"{name} {step.user}: {command}\n{done.stdout}[{done.returncode}]\n"
            with open(os.environ.get("TRANSCRIPT", os.devnull), "a") as transcript:
                transcript.write(told)
            self.check(f"{step.section}, {name}: {command.splitlines()[0][:60]}", is_well,
                       f"\n{told}The page promises {step.status} and {step.prints}")
            if done.returncode != step.status:
                sys.exit(host.run("journalctl -u 'guzheng-*' -n 30 -o cat").stdout)
            self.person.values = values or self.person.values


def reach_case_number(reader, person):
    person.start_case_system()
    reader.go_on("init-chain --witnessed")
    person.send_descriptions()
    reader.go_on("--join")
    person.share("shared")
    reader.go_on("配置网关")
    person.prepare_gateways()
    reader.go_on("init-mapping")
    person.bring_samples()
    reader.go_on("启动服务")
    person.fill_in_files()
    reader.go_on("rm -r /dev/shm/keys")
    person.take_keys()
    reader.go_on("past/")
    person.bring_loans()
    reader.go_on("处理告警")


def replace_host(reader, person, name):
    person.hosts[name].lose()
    person.get_machine(name)
    for step in reader.installing:
        reader.play(step, [name])
    person.put_certificates(name)
    person.bring_keys(name, "backup", "keeper1")


def restore_court(reader, person):
    kept = person.work / "witness-backups"
    shutil.copytree(person.hosts["court"].path("/var/backups/guzheng"), kept)
    replace_host(reader, person, "court")
    person.carry(kept, "court", "/var/backups/guzheng")
    reader.go_on("更换主密钥")


def restore_bank(reader, person, core, check):
    pushers = [threading.Thread(target=core.push_until_cut, daemon=True) for _ in range(PUSHERS)]
    for pusher in pushers:
        pusher.start()
    while len(core.acknowledged) < PUSHED_BEFORE_LOSS and all(p.is_alive() for p in pushers):
        time.sleep(0.01)
    check("the disk is lost under load", all(pusher.is_alive() for pusher in pushers))
    begun = time.monotonic()
    replace_host(reader, person, "bank")
    person.open_chat()
    reader.go_on("guzheng reconcile")
    for pusher in pushers:
        pusher.join()
    count = len(core.acknowledged)
    core.push_some(1)
    minutes = (time.monotonic() - begun) / 60
    check(f"it records again {minutes:.1f} minutes after the loss", minutes < RESTORE_MINUTES_MAX)
    reader.go_on("--folder witness")
    check_records(core, check, f"all {count} acknowledged records are there again")
    said = person.hosts["bank"].run("guzheng case status --user yu", "guzheng", PASSWORD + "\n")
    check("and so are the account and the suit", "民初" in said.stdout, said)


def check_records(core, check, what):
    end = time.monotonic() + PATIENCE_S
    while (lost := core.missing()) and time.monotonic() < end:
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
    reader.go_on("systemctl stop guzheng-witness")
    person.share("shared2")
    reader.go_on("升级")
    core.push_some(10)
    check_records(core, check, "under new keys old and new records are cosigned")
    check_certificates(person, core, check)
    reader.go_on("apt-get update")
    for name in ADDRESSES:
        person.carry(person.releases.second, name, "/opt/guzheng-release", "root")
    reader.go_on("回退")
    since_upgrade = core.push_some(10)
    check_records(core, check, "the newer version has every record")
    reader.go_on("bank.newer")
    person.bring_keys("bank", "backup")
    reader.go_on()
    link = core.connect()
    for number in since_upgrade:
        core.push(link, number)
    check_records(core, check, "the older version has them too, with those that were sent again")
    check_certificates(person, core, check)


def play_manual(network, releases, work):
    check, person = Checks(), Person(network, releases, work)
    folder = "usr/share/doc/guzheng/ops"
    subprocess.run(f"dpkg-deb --fsys-tarfile {releases.package} | tar -C {work} -x ./{folder}",
                   shell=True, check=True)
    pages = read_pages(work / folder)
    steps = read_manual(pages)
    reader, core, begun = Reader(person, steps, check), Core(person.tls), time.monotonic()
    reader.go_on("初始化")
    check("the pages are the installed ones",
          read_pages(person.hosts["bank"].path(folder)) == pages)
    reach_case_number(reader, person)
    print(f"     from empty hosts to the case number: {time.monotonic() - begun:.0f} s")
    reader.go_on("try-message")
    person.open_chat()
    person.hosts["bank"].run("umask 077; echo http://127.0.0.1:8900/send >bank/chat.url", "guzheng")
    reader.go_on("恢复银行主机")
    restore_bank(reader, person, core, check)
    restore_court(reader, person)
    change_keys_and_versions(reader, person, core, check)
    check.finish()


def main():
    if reason := debian_hosts.why_not():
        print("skipped:", reason)
        sys.exit(SKIPPED)
    with tempfile.TemporaryDirectory(prefix="guzheng-operate-") as work:
        releases = Releases(BUILD, Path(work))
        image = debian_hosts.make_image(BUILD, releases.depends)
        names = {site: ADDRESSES[host] for site, host in SITES.items()}
        with debian_hosts.Network(image, NET, names) as network:
            play_manual(network, releases, Path(work))


if __name__ == "__main__":
    main()
