"""Helpers for the long-running tests that follow the packaged manuals. ManualRunner types the
commands, SimulatedOperator does the steps that are described in prose, and MockCoreBankingSystem
pushes records.
TRANSCRIPT=FILE saves all output."""
import http.client
import itertools
import json
import os
import re
import shutil
import ssl
import subprocess
import sys
import time

from support.install.manual_steps import read_markdown_pages
from support.install.new_consortium import BANK, fill_json_template
from support.install.two_releases import command_output
from support.loans.generated_loans import write_overdue_loans

HOME = "/var/lib/guzheng"
SITES = {"suits.bank.example": "bank", "push.bank.example": "bank", "calls.bank.example": "bank",
         "filing.court.example": "court", "desk.court.example": "court",
         "m.bank.example": "bank", "ssfw.court.example": "court"}
PUSH_HOST = {"Host": "push.bank.example"}
PASSWORD = "a password that is long enough"
# These commands only read, so they are retried until they print the expected output.
ASKED_AGAIN = re.compile(r"guzheng (status|alarm list|case status|court (list|show)|check-config"
                         r"|(court )?backup check|version|pair|chain status)|curl|cat /"
                         r"|journalctl|patronictl")
PATIENCE_S = 180


def extract_packaged_manuals(releases, work):
    folder = "usr/share/doc/guzheng/ops"
    subprocess.run(f"dpkg-deb --fsys-tarfile {releases.package} | tar -C {work} -x ./{folder}",
                   shell=True, check=True)
    return read_markdown_pages(work / folder)


class MockCoreBankingSystem:
    """A mock core banking system. It pushes repayments through the gateway and keeps the
    responses."""

    def __init__(self, tls, address):
        self.context = ssl.create_default_context(cafile=tls / "bank-root.crt")
        self.context.load_cert_chain(tls / "core.crt", tls / "core.key")
        self.address, self.numbers, self.acknowledged = address, itertools.count(1), {}

    def connect(self):
        connection = http.client.HTTPConnection(self.address, 443, timeout=30)
        connection.connect()
        connection.sock = self.context.wrap_socket(connection.sock,
                                                   server_hostname="push.bank.example")
        return connection

    @staticmethod
    def ask(connection, path, item=None):
        connection.request("POST" if item else "GET", path, item and json.dumps(item),
                           {"Content-Type": "application/json", **PUSH_HOST})
        answer = connection.getresponse()
        body = answer.read()
        return json.loads(body) if answer.status < 300 else {"refused": (answer.status, body)}

    def push_repayment(self, connection, number):
        answer = self.ask(connection, "/v1/evidence", {
            "event_number": f"P{number}", "source": "core", "kind": "loan.repayment",
            "matter": "HT-1", "fields": {
                "contract_no": "HT-1", "note_no": "JJ-1", "principal": f"{number}.00",
                "occurred_at": "2026-03-05T09:30:00+08:00", "interest": "1.00", "penalty": "0.00",
                "balance": "9000.00"}})
        assert "refused" not in answer, answer
        self.acknowledged[number] = answer

    def push_repayments(self, count):
        connection, numbers = self.connect(), list(itertools.islice(self.numbers, count))
        for number in numbers:
            self.push_repayment(connection, number)
        return numbers

    def push_until_disconnected(self):
        try:
            connection = self.connect()
            for number in self.numbers:
                if number % 500 == 0 or connection.sock is None:
                    connection = self.connect()
                self.push_repayment(connection, number)
        except (OSError, http.client.HTTPException):
            return

    def missing_records(self):
        """Returns the acknowledged records that are missing, changed or not yet cosigned."""
        lost = []
        for at, (number, acknowledgement) in enumerate(self.acknowledged.items()):
            if at % 500 == 0:  # nginx ends a connection after 1,000 requests
                connection = self.connect()
            found = self.ask(connection, f"/v1/evidence/{acknowledgement['id']}")
            if (found.get("fingerprint"),
                    found.get("state")) != (acknowledgement["fingerprint"], "published"):
                lost.append((number, found))
        return lost


class SimulatedOperator:
    """Plays the operator who does the manual's steps that are described in prose. `groups` maps a
    shell prompt that stands for several hosts to those hosts. `own_values` has the manual's
    placeholder values that differ between hosts."""

    def __init__(self, releases, work, groups):
        self.releases, self.work, self.groups = releases, work, groups
        self.hosts, self.tls, self.loans = {}, work / "tls", work / "loans"
        self.values, self.own_values = {"fingerprint": releases.fingerprint}, {}
        self.tls.mkdir()
        write_overdue_loans(self.loans)
        self.generate_tls_certificates()

    def hosts_for_prompt(self, prompt):
        """Returns the names of the hosts that a shell prompt in the manual stands for."""
        return self.groups.get(prompt, [prompt])

    def copy_to_host(self, source, host_name, destination, owner="guzheng"):
        """Copies a local file or folder to the path `destination` on the named host."""
        host = self.hosts[host_name]
        host.path(destination).parent.mkdir(parents=True, exist_ok=True)
        if source.is_dir():
            shutil.copytree(source, host.path(destination), dirs_exist_ok=True,
                            copy_function=shutil.copy)
        else:
            shutil.copy(source, host.path(destination))
        assert host.run(f"chown -R {owner}: {destination}").returncode == 0

    def path_in_home(self, host_name, file):
        """Returns the local path of a file in the service's home folder on the named host."""
        return self.hosts[host_name].path(f"{HOME}/{file}")

    def generate_tls_certificates(self):
        issuers = {"bank-root": [site for site, host in SITES.items() if host == "bank"],
                   "filers": [BANK], "callers": [],
                   "court-roots": [site for site, host in SITES.items() if host == "court"],
                   "push-callers": ["core"]}
        for root, names in issuers.items():
            for name in root, *names:
                issued = [] if name == root else ["-CA", f"{root}.crt", "-CAkey", f"{root}.key",
                                                  "-addext", f"subjectAltName=DNS:{name}"]
                command_output("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                               "ec_paramgen_curve:P-256", "-nodes", "-subj", f"/CN={name}",
                               "-keyout", f"{name}.key", "-out", f"{name}.crt", *issued,
                               cwd=self.tls, stderr=subprocess.DEVNULL)

    @staticmethod
    def tls_file_names(role):
        own = [site for site, host in SITES.items() if host == role] + [BANK] * (role == "bank")
        roots = ["callers", "push-callers", "court-roots"] if role == "bank" else ["filers"]
        return [f"{n}.crt" for n in own + roots] + [f"{n}.key" for n in own]

    def install_tls_files(self, host_name):
        for file in self.tls_file_names(host_name):
            self.copy_to_host(self.tls / file, host_name, f"/etc/guzheng/tls/{file}", "root")

    def copy_sample_exports_to_bank(self):
        """Copies the first two repayment exports to the bank, under the manual's sample names."""
        found = sorted(self.loans.glob("*/repayment_*.txt"))
        for source, day in zip(found, ["20260621", "20260721"], strict=False):
            self.copy_to_host(source, "bank", f"{HOME}/samples/repayment_{day}_18.txt")

    def fill_in_suit_settings(self, path):
        facts = json.loads((self.loans / "suit-facts.json").read_text())
        form = json.loads(path.read_text())
        form["branches"][0]["sub_branch"] = ""
        settings = {name: fill_json_template(form[name], facts[name])
                    for name in ("branches", "texts")}
        path.write_text(json.dumps({**settings, "matters": facts["matters"]}))
        self.values["contract"] = facts["matters"][0]["contract_no"]

    def copy_loans_to_bank(self, bank="bank"):
        """Copies the loans' batch files to the bank's host. The newest repayment file becomes the
        daily file of the manual's example, and the other files become the historical data."""
        daily = sorted(self.loans.glob("*/repayment_*.txt"))[-1]
        self.copy_to_host(daily, bank, f"/tmp/{daily.name}", "core")
        self.values["file"] = daily.name
        daily.unlink()
        self.copy_to_host(self.loans, bank, f"{HOME}/past")


class ManualRunner:
    """Runs the manual's commands in order."""

    def __init__(self, person, steps, check):
        self.person, self.steps, self.check = person, steps, check
        self.installing = [step for step in steps if step.section == "安装软件"]

    def run_steps(self, until=None):
        """Runs the steps before the command or section that `until` names, or else all steps."""
        while self.steps and not (until and (until == self.steps[0].section
                                             or until in self.steps[0].command)):
            self.run_step(self.steps.pop(0))
        assert until is None or self.steps, f"the page has no step with {until}"

    def run_step(self, step, host_names=None):
        for name in host_names or self.person.hosts_for_prompt(step.hosts):
            self.person.values |= self.person.own_values.get(name, {})
            host, command = self.person.hosts[name], step.command_with_values(self.person.values)
            command = command.replace(" --calls ", " --push https://push.bank.example --calls ")
            end = time.monotonic() + (PATIENCE_S if ASKED_AGAIN.match(command) else 0)
            while True:
                done = host.run(command, step.user, PASSWORD + "\n")
                values = step.match_expected_output(done.stdout, self.person.values)
                is_expected = values is not None and done.returncode == step.expected_exit_status
                if is_expected or time.monotonic() > end:
                    break
                time.sleep(1)
            report = f"{name} {step.user}: {command}\n{done.stdout}[{done.returncode}]\n"
            with open(os.environ.get("TRANSCRIPT", os.devnull), "a") as transcript:
                transcript.write(report)
            self.check(f"{step.section}, {name}: {command.splitlines()[0][:60]}", is_expected,
                       f"\n{report}The page promises {step.expected_exit_status} and {step.prints}")
            if done.returncode != step.expected_exit_status:
                sys.exit(host.run("journalctl -u 'guzheng-*' -n 30 -o cat").stdout)
            self.person.values = values or self.person.values
