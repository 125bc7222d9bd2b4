#!/usr/bin/env python3
"""From nothing to a first case number by commands alone, each organisation behind a real nginx
that runs the file which --join wrote for it. Only the folders of certificates and logs, and the
address of the ports with TLS, are changed in that file."""
import http.client
import json
import re
import shutil
import socket
import ssl
import subprocess
import sys

from support.bank.case_commands import PASSWORDS, run_with_stdin
from support.consortium import (COURTS, ROOT, SKIPPED, Checks, count, free_ports, run)
from support.install.new_consortium import BANK, InstalledConsortium, fill_json_template
from support.loans.generated_loans import write_overdue_loans
from support.waiting import until

NGINX = shutil.which("nginx", path="/usr/sbin:/usr/bin")
TUNNEL, OUTSIDE = "127.0.0.2", "localhost"  # A gateway matches certificates by DNS name alone.
SETTLED_S = 180
NGINX_MAIN = """daemon off; master_process off; pid {0}.pid; error_log stderr;
events {{}}
http {{ access_log off; client_body_temp_path {0}.tmp; proxy_temp_path {0}.tmp;
fastcgi_temp_path {0}.tmp; uwsgi_temp_path {0}.tmp; scgi_temp_path {0}.tmp; include {0}.conf; }}
"""


class Gateways:
    def __init__(self, new):
        self.new, self.tls, first = new, new.folder / "tls", free_ports(4)
        for name in "bank", *COURTS:
            new.addresses[name] = new.addresses[name].replace("127.0.0.1", TUNNEL)
        self.ports = {name: first + i
                      for i, name in enumerate(["pages", "push", "platform", "desk"])}
        new.addresses |= {name: f"https://{OUTSIDE}:{port}" for name, port in self.ports.items()}
        self.tls.mkdir()
        for root in "court-roots", "filers", "push-callers":
            self.certify(root, f"/CN={root}")
        self.certify(OUTSIDE, f"/CN={OUTSIDE}", "court-roots")
        self.certify(BANK, f"/C=CN/O=Yunting/CN={BANK}", "filers")
        self.certify("other", "/CN=other.bank", "filers")
        self.certify("core", "/CN=core", "push-callers")

    def certify(self, name, subject, root=None):
        issued = ["-CA", f"{root}.crt", "-CAkey", f"{root}.key", "-addext",
                  f"subjectAltName=DNS:{OUTSIDE}"] if root else []
        subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                        "ec_paramgen_curve:P-256", "-nodes", "-subj", subject, "-keyout",
                        f"{name}.key", "-out", f"{name}.crt", *issued], cwd=self.tls, check=True,
                       capture_output=True)

    def start(self, name, certificate=BANK):
        place = self.new.folder / f"nginx-{name}"
        written = self.new.chain / name / ("nginx.conf" if name == "bank" else "witness/nginx.conf")
        text = written.read_text(encoding="utf-8").replace(f"tls/{BANK}.", f"tls/{certificate}.")
        text = text.replace("/etc/guzheng/tls", str(self.tls))
        text = text.replace("/var/log/nginx", str(self.new.folder))
        text = re.sub(r"listen (\d+) ssl", rf"listen {OUTSIDE}:\1 ssl", text)
        place.with_suffix(".conf").write_text(text, encoding="utf-8")
        place.with_suffix(".main").write_text(NGINX_MAIN.format(place), encoding="utf-8")
        with open(place.with_suffix(".log"), "ab") as log:
            self.new.children[place.name] = subprocess.Popen(
                [NGINX, "-e", "stderr", "-c", place.with_suffix(".main")], stdout=log, stderr=log)
        if not until(lambda: is_open(TUNNEL, self.new.addresses[name].rpartition(":")[2])):
            sys.exit("nginx does not start: " + self.new.log(place.name))

    def ask(self, door, path, client=None, body=None, headers=None):
        """(status, headers, body)"""
        context = ssl.create_default_context(cafile=self.tls / "court-roots.crt")
        if client:
            context.load_cert_chain(self.tls / f"{client}.crt", self.tls / f"{client}.key")
        link = http.client.HTTPSConnection(OUTSIDE, self.ports[door], context=context, timeout=60)
        link.request("GET" if body is None else "POST", path, body, headers or {})
        answer = link.getresponse()
        return answer.status, answer.headers, answer.read()


def is_open(host, port):
    with socket.socket() as probe:
        return probe.connect_ex((host, int(port))) == 0


def case(new, user, *arguments):
    done = run_with_stdin(PASSWORDS[user], "case", *arguments, "--user", user,
                          "--socket", new.socket, "--json")
    return json.loads(done.stdout or "null") or done.stderr


def prepare_loans(new):
    """suits.json is filled in as staff would."""
    write_overdue_loans(new.folder / "overdue")
    facts = json.loads((new.folder / "overdue/suit-facts.json").read_text(encoding="utf-8"))
    form = json.loads((new.bank / "suits.json").read_text(encoding="utf-8"))
    form["branches"][0]["sub_branch"] = ""
    settings = {name: fill_json_template(form[name], facts[name]) for name in ("branches", "texts")}
    (new.bank / "suits.json").write_text(json.dumps({**settings, "matters": facts["matters"]}),
                                         encoding="utf-8")
    return facts["matters"][0]["contract_no"]


def start_everything(new, gateways):
    for name in "bank", *COURTS:
        gateways.start(name)
    new.start("court")
    with open(new.folder / "cases.log", "ab") as log:
        new.children["cases"] = subprocess.Popen(
            [sys.executable, ROOT / "sandbox/run.py", "--port", str(new.case_port), "--layout", "2",
             "--data", new.batch(loans=1)[0]], stdout=log, stderr=log)
    new.start_all()
    for name, role in ("yu", "officer"), ("feng", "reviewer"):
        run_with_stdin(PASSWORDS[name], "account", "add", "--config", new.bank / "config.yaml",
                       "--name", name, "--person", name, "--branch", "云汀分行", "--role", role,
                       "--by", "test")


def check_doors(new, gateways, check):
    for door in "pages", "desk":
        status, headers, _ = gateways.ask(door, "/verify?name=private-word")
        check(f"{door} open under TLS", status == 200 and "Strict-Transport-Security" in headers,
              status)
    # nginx logs a request after it has answered.
    logs = until(lambda: [new.log("guzheng-bank"), new.log("guzheng-court")],
                 lambda texts: all("/verify" in text for text in texts))
    check("what is searched for is in no log of a gateway", "private-word" not in "".join(logs),
          logs)
    for door, path, own, foreign in [("push", "/v1/kinds", "core", BANK),
                                     ("platform", "/v1/policy", BANK, "core")]:
        got = [gateways.ask(door, path, client)[0] for client in (own, None, foreign)]
        check(f"{door} wants a certificate of its own root", got == [200, 400, 400], got)
    rules = json.loads(gateways.ask("platform", "/v1/policy", BANK)[2])
    check("the platform serves the courts that were named", len(rules["courts"]) == 6, rules)
    status, headers, body = gateways.ask("push", "/v1/evidence", "core", b"{" + b" " * (2 << 20)
                                         + b"}", {"Content-Type": "application/json"})
    check("a large body is the bank's to judge, not the gateway's",
          "json" in headers["Content-Type"], (status, body))
    check("the pages' address has no push API",
          [b"loan.contract" in gateways.ask(door, "/v1/kinds", "core")[2]
           for door in ("push", "pages")] == [True, False])


def check_drop_folder(new, check):
    days = sorted(path for path in (new.folder / "overdue").iterdir() if path.is_dir())
    check("loans in default are cosigned through the gateways",
          all(count(new.submit(day), "refused") == 0 for day in days))
    batch = sorted(days[0].glob("*.txt"))[0]
    shutil.copy(batch, new.bank / "in")
    (new.bank / f"in/{batch.name}.ok").touch()
    check("the drop folder is watched", until((new.bank / "done" / batch.name).exists))


def check_suit(new, gateways, check, contract):
    reference = case(new, "yu", "draft", contract)["drafts"][0]["reference"]
    case(new, "feng", "approve", reference, "--confirm")
    new.stop("nginx-bank")
    gateways.start("bank", certificate="other")
    said = case(new, "yu", "check", reference)
    check("another filer's certificate does not carry our requests", "denied" in str(said), said)
    new.stop("nginx-bank")
    gateways.start("bank")
    case(new, "yu", "file", reference)

    def told():
        filings = [f for suit in case(new, "yu", "status")["suits"] for f in suit["filings"]]
        return (filings and filings[0]["status"]) or {}

    if not check("the suit is received", until(told, seconds=SETTLED_S), case(new, "yu", "status")):
        return
    clerk = PASSWORDS["xue"]
    run_with_stdin(clerk, "court", "account", "add", "--config", new.platform / "config.yaml",
                   "--name",
                   "zhong", "--person", "钟衡", "--branch", told()["court"], "--role", "clerk",
                   "--by", "test")
    done = run_with_stdin(clerk, "court", "accept", reference, "--user", "zhong", "--socket",
                          new.platform / "court.sock")
    number = until(lambda: told().get("case_number"), seconds=SETTLED_S)
    check(f"it has a case number: {number}", number, (done, told()))
    status = run("status", "--socket", new.socket)
    check("and all three courts still cosign", status.returncode == 0, status.stdout)


def main():
    if NGINX is None:
        print("skipped: no nginx")
        sys.exit(SKIPPED)
    check = Checks()
    with InstalledConsortium() as new:
        gateways = Gateways(new)
        new.create_keys_and_chain()
        new.join()
        with open(new.bank / "config.yaml", "a", encoding="utf-8") as config:
            config.write("court_read_every: 1s\n")
        contract = prepare_loans(new)
        start_everything(new, gateways)
        check_drop_folder(new, check)
        check_doors(new, gateways, check)
        check_suit(new, gateways, check, contract)
    check.finish()


if __name__ == "__main__":
    main()
