#!/usr/bin/env python3
"""Customers have a listener of their own. It and the defendants' listener stand behind a real nginx
that runs what `guzheng gateway` prints, directly and behind a balancer's PROXY protocol.

Only the folders of certificates and logs are changed in that file, and the rate: refilling so
slowly, the test does not depend on how fast it runs."""
import contextlib
import http.client
import json
import re
import socket
import ssl
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from support.bank.case_commands import run_with_stdin
from support.callers import NginxGateway
from support.consortium import Checks, free_ports, run
from support.install.new_consortium import InstalledConsortium, must_run_guzheng
from support.object_stores import set_rows
from support.page_client import PageClient
from support.waiting import PATIENCE_S, is_listening, until

PASSWORD, NUMBER = "a password that is long enough", "11010519491231002X"
CUSTOMERS, DEFENDANTS = "m.bank.example", "ssfw.court.example"
BALANCER, BURST, OPEN_EACH, MIB = "127.0.0.9", 300, 64, 1 << 20
check = Checks()


def exchange(link, method, path, body=None, headers=None):
    with contextlib.closing(link):
        link.request(method, path, body, headers or {})
        answer = link.getresponse()
        return answer.status, answer.headers, answer.read().decode(errors="replace")


def ask(port, *request):
    return exchange(http.client.HTTPConnection("127.0.0.1", port, PATIENCE_S), *request)


# --- the listener ---

def check_settings(config):
    def found(level, **rows):
        copy = config.with_name("changed.yaml")
        copy.write_bytes(config.read_bytes())
        set_rows(copy, **rows)
        report = json.loads(run("check-config", "--offline", "--json", copy).stdout)
        return [f for f in report[level] if "customer_" in str(f)], copy

    check("a new installation needs no advice", not found("warnings")[0] + found("defects")[0])
    for words, rows in [("同时填写", {"customer_url": '""'}), ("同时填写", {"customer_port": 0}),
                        ("pages_port", {"pages_port": 0}),
                        ("主机名", {"customer_url": f"https://{CUSTOMERS}/phone"}),
                        ("相同", {"pages_url": f"https://{CUSTOMERS}/"})]:
        defects, copy = found("defects", **rows)
        started = run("bank", "--config", copy)
        check(f"{rows} is a defect, and stops the start", words in str(defects)
              and started.returncode == 1 and words in started.stderr, (defects, started))


def check_listener(config, staff_port, port):
    operator = ["operator", "--name", "ren", "--person", "任", "--branch", "云汀分行"]
    for typing, role in (PASSWORD, operator), (f"{NUMBER}\n{PASSWORD}", ["borrower"]):
        made = run_with_stdin(typing, "account", "add", "--config", config, "--by", "test",
                              "--role", *role)
        assert made.returncode == 0, made
    staff, phone = PageClient(staff_port), PageClient(port, "phone")
    staff.start_session(user="ren", password=PASSWORD)
    phone.start_session(id_number=NUMBER, password=PASSWORD)
    check("a customer is served", phone.call("GET", "home")[0] == 200)
    credentials = json.dumps({"id_number": NUMBER, "password": PASSWORD})
    cookie = ask(port, "POST", "/phone/api/session", credentials)[1]["Set-Cookie"]
    check("his cookie is Secure by his own address", "; Secure" in cookie, cookie)

    pages = ["/phone", "/phone/loans/x", "/verify", "/chain", "/about", "/help/borrower.html"]
    needed = {path for page in pages
              for path in re.findall(r'(?:src|href)="(/[^"]+\.\w+)"', ask(port, "GET", page)[2])}
    needed |= {"/api/about", "/open/api/house", "/open-worker.js"}
    lacking = [path for path in [*pages, *needed] if ask(port, "GET", path)[0] != 200]
    check("the public pages have all that they need", len(needed) > 6 and not lacking, lacking)
    sign_in = json.dumps({"user": "ren", "password": PASSWORD})
    answered = [(method, path, status) for method in ("GET", "POST") for path in [
        "/", "/bank.html", "/suits", "/api/session", "/api/invitation", "/api/alarms",
        "/api/about/x", "/api/about/../session",
        "/api/about/%2e%2e/alarms", "/api/with-files/suits",
        "/assets/../bank.html", "/help/../bank.html", "/open/api/../../api/session"]
        if (status := ask(port, method, path, sign_in if method == "POST" else None,
                          staff.headers)[0]) not in (404, 405)]
    check("nothing of the staff's answers, even to their cookie", not answered, answered)

    statuses = [ask(staff_port, *request)[0] for request in [
        ("POST", "/phone/api/session", credentials),
        ("GET", "/phone/api/home", None, phone.headers),
        ("POST", "/phone/api/with-files/loans/x/kept", "x", phone.headers), ("GET", "/verify")]]
    check("the staff's port serves no customer, but /verify", statuses == [405, 302, 405, 200],
          statuses)
    status, headers, _ = ask(staff_port, "GET", "/phone/loans/a%0d%0ab?c")
    check("and sends an old link to the customers' address",
          (status, headers["Location"]) == (302, f"https://{CUSTOMERS}/phone/loans/a%0d%0ab?c"))


# --- the gateways ---

class Nginx:
    def __init__(self, new, tls, config, host, is_balanced):
        self.port, self.host, self.is_balanced = free_ports(1), host, is_balanced
        self.context, folder = ssl.create_default_context(cafile=tls.ca), tls.folder
        balancers = ["--balancer", "127.0.1.0/30", "--balancer", BALANCER] * is_balanced
        text = must_run_guzheng("gateway", "--listen", f"127.0.0.1:{self.port}", *balancers, config)
        text = re.sub(r"/etc/guzheng/tls|/var/log/nginx", str(folder), text)
        text = re.sub(r"rate=\d+r/s", "rate=1r/m", text)
        places = "".join(f"{kind}_temp_path {folder};"
                         for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
        main = folder / f"{self.port}.conf"
        main.write_text(f"daemon off; master_process off; pid {main}.pid; events {{}}\n"
                        f"http {{ access_log off; {places}\n{text}}}\n", "utf-8")
        nginx = subprocess.Popen(["/usr/sbin/nginx", "-e", "stderr", "-c", main])
        new.children[main.name] = nginx
        until(lambda: nginx.poll() is not None or is_listening(self.port))

    def connect(self, visitor, through=BALANCER):
        """The visitor's address is 127.0.0.VISITOR."""
        address = f"127.0.0.{visitor}"
        plain = socket.create_connection(("127.0.0.1", self.port), PATIENCE_S,
                                         (through if self.is_balanced else address, 0))
        if self.is_balanced:
            plain.sendall(f"PROXY TCP4 {address} 127.0.0.1 40000 443\r\n".encode())
        link = http.client.HTTPConnection(self.host)
        link.sock = self.context.wrap_socket(plain, server_hostname=self.host)
        return link

    def ask(self, visitor, *request):
        return exchange(self.connect(visitor), *request)


class Echo(BaseHTTPRequestHandler):
    """Stands in for a process, and tells whom the gateway names. It holds /slow."""

    def do_GET(self):
        if self.path == "/slow":
            self.server.held.append(self)
            self.server.released.wait()
        self.send_response(200)
        self.end_headers()
        self.wfile.write(",".join(self.headers.get_all("X-Forwarded-For")).encode())

    def log_message(self, *_):
        pass


def is_refusal(answer, status, other_way):
    return (answer[0] == status and answer[1]["Content-Type"] == "application/problem+json"
            and (problem := json.loads(answer[2]))["status"] == status and problem["code"]
            and other_way in problem["detail"])


def check_arguments(new):
    config = new.bank / "config.yaml"
    check("by default the gateway has a port of its own",
          "listen 8443 ssl;" in must_run_guzheng("gateway", config))
    for status, words, *arguments in [
            (1, "工作台", "--listen", "443", config),
            (2, "--listen", "--listen", "0.0.0.0:443", config),
            (2, "--listen", "--listen", "1;", config),
            (2, "--balancer", "--balancer", "0.0.0.0/0", config),
            (1, "party_port", new.platform / "config.yaml"),
            (1, "check-config", new.bank / "suits.json")]:
        done = run("gateway", *arguments)
        check(f"refused: {words}", (done.returncode, done.stdout) == (status, "")
              and words in done.stderr, done)


def check_serving(nginx, page, other_way):
    status, headers, _ = nginx.ask(2, "GET", page + "?name=private-word")
    check(f"{page} opens under TLS", status == 200 and "Strict-Transport-Security" in headers)
    check("the bare address leads there", nginx.ask(2, "GET", "/")[1]["Location"] == page)
    check("the desk is not there", nginx.ask(2, "POST", "/api/session", "{}")[0] == 404)
    large, larger = (nginx.ask(2, "POST", f"{page}/api/with-files/x", None,
                               {"Content-Length": str(size)}) for size in (21 * MIB, 23 * MIB))
    check("the largest file is the process's to judge, a larger one is refused in words",
          large[0] == 401 and is_refusal(larger, 413, other_way), (large, larger))
    with contextlib.closing(nginx.connect(3)) as link:
        def status_of_next():
            link.request("GET", "/seal.svg")
            with link.getresponse() as answer:
                answer.read()
                return answer.status
        statuses = [status_of_next() for _ in range(BURST + 20)]
    check("a burst passes, and a flood does not",
          set(statuses[:BURST]) == {200} and 429 in statuses, set(statuses))
    refused = until(lambda: nginx.ask(3, "POST", f"{page}/api/session", "{}",
                                      {"X-Forwarded-For": "127.0.0.4"}), lambda a: a[0] == 429)
    shown = until(lambda: nginx.ask(3, "GET", page, None, {"Accept": "text/html"}),
                  lambda a: a[0] == 429)
    check("the refusal names another way, to a call and to a browser",
          is_refusal(refused, 429, other_way) and "text/html" in shown[1]["Content-Type"]
          and other_way in shown[2], (refused, shown))
    check("and the next visitor is served", nginx.ask(4, "GET", page)[0] == 200)


def check_without_process(nginx, behind, page, other_way):
    check("a standby fails the balancer's check, in words",
          is_refusal(nginx.ask(2, "GET", page), 502, other_way))
    with ThreadingHTTPServer(("127.0.0.1", behind), Echo) as echo, ThreadPoolExecutor(
            OPEN_EACH) as pool:
        echo.held, echo.released = [], threading.Event()
        threading.Thread(target=echo.serve_forever, args=[0.01], daemon=True).start()
        try:
            named = nginx.ask(5, "GET", page, None, {"X-Forwarded-For": "10.9.9.9"})[2]
            check("the process learns the visitor's own address", named == "127.0.0.5", named)
            if nginx.is_balanced:
                named = exchange(nginx.connect(5, through="127.0.0.8"), "GET", page)[2]
                check("only the balancer is believed", named == "127.0.0.8", named)
            for number in range(1, OPEN_EACH + 1):
                pool.submit(nginx.ask, 6, "GET", "/slow")
                until(lambda n=number: len(echo.held) == n)
            check("one address cannot take all connections",
                  is_refusal(nginx.ask(6, "GET", page), 429, other_way)
                  and nginx.ask(7, "GET", page)[0] == 200)
        finally:
            echo.released.set()
            echo.shutdown()


def check_gateways(new, customer_port):
    tls, party_port = NginxGateway(new.folder / "tls"), free_ports(1)
    set_rows(new.platform / "config.yaml", party_port=party_port,
             party_url=f"https://{DEFENDANTS}/party")
    new.start("court")
    until(lambda: is_listening(party_port))
    for process, folder, host, behind, *told in [
            ("court", new.platform, DEFENDANTS, party_port, "/party", "纸质材料"),
            ("bank", new.bank, CUSTOMERS, customer_port, "/phone", "支行")]:
        tls.issue_certificate(host)
        gateways = [Nginx(new, tls, folder / "config.yaml", host, is_balanced)
                    for is_balanced in (False, True)]
        for nginx in gateways:
            check_serving(nginx, *told)
        new.stop(process)
        for nginx in gateways:
            check_without_process(nginx, behind, *told)
    logs = [path.read_text() for path in tls.folder.glob("guzheng-*.log")]
    check("the logs name visitors, and not what they searched for", len(logs) == 2
          and all("127.0.0.4 " in log and BALANCER not in log and "private-word" not in log
                  for log in logs))


def main():
    with InstalledConsortium() as new:
        new.addresses["customers"] = f"https://{CUSTOMERS}"
        new.create_keys_and_chain()
        said = new.join()[0]
        config, port = new.bank / "config.yaml", free_ports(1)
        check("init-bank gives customers a port, and names the gateway's command",
              f"\ncustomer_port: {new.base_port + 5}\n" in config.read_text("utf-8")
              and "guzheng gateway" in said, said)
        set_rows(config, customer_port=port)  # the platform of this machine has that one
        check_settings(config)
        check_arguments(new)
        new.start_all()
        check_listener(config, new.base_port + 1, port)
        check_gateways(new, port)
    check.finish()


if __name__ == "__main__":
    main()
