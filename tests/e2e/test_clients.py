#!/usr/bin/env python3
"""Each client is installed in an empty folder and run by the commands of its README, against a bank
and a court behind nginx with mutual TLS, and against a server that answers badly.
Arguments select languages."""
import base64
import hashlib
import http.client
import json
import os
import re
import shutil
import subprocess
import sys
import threading
import time
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from support.api_manuals import blocks, prepare_checkout, run_as_printed
from support.bank.case_commands import run_with_stdin
from support.callers import PASSWORD, TEMPLATES, NginxGateway, SignedPort
from support.consortium import ROOT, Checks, free_ports
from support.court.court_client import CourtPlatform
from support.hardening import check_hardened
from support.waiting import is_listening, until

CALLER = "core.bank"
POLICY = json.loads((ROOT / "data/court/policy-1.json").read_bytes())


class Handler(BaseHTTPRequestHandler):
    def log_message(self, *_):
        pass

    def serve(self):
        body = self.rfile.read(int(self.headers.get("content-length", 0)))
        if answer := self.server.answer(self, body):
            status, headers, content = answer
            self.send_response(status)
            for name, value in {**headers, "Content-Length": len(content)}.items():
                self.send_header(name, value)
            self.end_headers()
            self.wfile.write(content)

    do_GET = do_POST = do_PUT = serve  # noqa: N815


class Server(ThreadingHTTPServer):
    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        threading.Thread(target=self.serve_forever, daemon=True).start()


class FaultyProxy(Server):
    """Stands behind nginx. It answers the first attempt of each POST with 429, and loses the answer
    to the first one that succeeds."""

    def __init__(self, port):
        super().__init__()
        self.port, self.attempts, self.is_faulty = port, defaultdict(list), True

    def answer(self, request, body):
        is_spoilt = self.is_faulty and request.command == "POST"
        attempts = self.attempts[body] if is_spoilt else []
        attempts.append(time.monotonic())
        if is_spoilt and len(attempts) == 1:
            return 429, {"Retry-After": "1"}, b""
        headers = dict(request.headers) | {"Host": f"127.0.0.1:{self.port}"}
        with closing(http.client.HTTPConnection("127.0.0.1", self.port)) as link:
            link.request(request.command, request.path, body or None, headers)
            answer = link.getresponse()
            whole = answer.status, {"Content-Type": answer.getheader("Content-Type")}, answer.read()
        return None if len(attempts) == 2 and answer.status < 300 else whole

    def attempts_of(self, number):
        (attempts,) = (times for body, times in self.attempts.items() if number.encode() in body)
        return attempts


class Receiver(Server):
    def __init__(self):
        super().__init__()
        self.url, self.callbacks = f"http://127.0.0.1:{self.server_port}/calls", {}

    def answer(self, request, body):
        self.callbacks[json.loads(body)["data"]["reference"]] = dict(request.headers), body
        return 200, {}, b""


def raw_answer(status, body=b"", media_type="application/json", more=""):
    return (f"HTTP/1.1 {status} X\r\nContent-Type: {media_type}\r\nConnection: close\r\n{more}"
            f"Content-Length: {len(body)}\r\n\r\n").encode() + body


class BadServer(Server):
    """The first part of the path names a list of answers. A pair is the beginning of an answer and
    what is then sent again and again, until the client hangs up. After the list it succeeds."""

    def __init__(self):
        super().__init__()
        self.scripts, self.attempts = {}, defaultdict(int)

    def answer(self, request, _):
        name = request.path.split("/")[1]
        self.attempts[name] += 1
        script = self.scripts[name]
        step = script.pop(0) if script else raw_answer(200, b'{"id":"recorded"}')
        beginning, drop = step if isinstance(step, tuple) else (step, None)
        request.wfile.write(beginning)
        if drop is None:
            return
        request.connection.settimeout(0.1)
        with suppress(ConnectionError):
            while True:
                request.wfile.write(drop)
                with suppress(TimeoutError):
                    if not request.connection.recv(1):
                        return


def court_gateway(folder, port, behind):
    template = (TEMPLATES / "court-nginx.conf").read_text("utf-8")
    text = "".join(re.findall(r"@if platform(?:_tls)?\n(.*?)@end", template, re.S))
    text = re.sub(r"@use (\S+)", lambda m: (TEMPLATES / m[1]).read_text("utf-8"), text)
    for old, new in {"@platform_port@": f"127.0.0.1:{port}", "@platform_host@": "localhost",
                     "@platform_local@": behind, "/etc/guzheng/tls": folder,
                     "/var/log/nginx": folder, "filers.crt": "callers.crt"}.items():
        text = text.replace(old, str(new))
    return text


class ClientSetup:
    def __init__(self, chain):
        self.chain, self.receiver, port = chain, Receiver(), free_ports(1)
        self.calls = calls = SignedPort(chain, behind_gateway=True)
        self.bad_server = BadServer()
        chain.start_all()
        caller = calls.admit(CALLER, "gm")
        self.open_court(f"https://localhost:{port}", caller.vkey)
        self.bank_line, self.court_line = FaultyProxy(calls.port), FaultyProxy(chain.court_port)
        self.gateway = NginxGateway(chain.folder / "gateway")
        self.gateway.issue_certificate("localhost")
        config = self.gateway.write_config(calls.port + 1, self.bank_line.server_port)
        config.write_text(config.read_text("utf-8").removesuffix("}\n") + court_gateway(
            self.gateway.folder, port, self.court_line.server_port) + "}\n", "utf-8")
        chain.children["nginx"] = subprocess.Popen(
            [shutil.which("nginx") or "/usr/sbin/nginx", "-e", config.with_suffix(".log"), "-c",
             config])
        until(lambda: is_listening(port) and is_listening(chain.court_port))
        self.environment = os.environ | self.identity(CALLER, caller.key_file, caller.vkey) | {
            "CLIENTS": ROOT / "clients", "TLS_CA": self.gateway.ca, "BANK_URL": calls.url,
            "COURT_URL": f"https://localhost:{port}", "CALLBACK_URL": self.receiver.url,
            "COURT_VKEY": (chain.place / "http.vkey").read_text("utf-8"),
            "JAVA_TOOL_OPTIONS": os.environ.get("JAVA_TOOL_OPTIONS", "")
            + " -XX:TieredStopAtLevel=1"}

    def open_court(self, url, vkey):
        config = self.chain.place / "platform.yaml"
        config.write_text(config.read_text("utf-8").replace("https://court.example", url)
                          + f"  - key: {vkey}\n    call_back: {self.receiver.url}\n"
                          "gateway_header: X-Guzheng-Filer\n", "utf-8")
        self.chain.start("court")
        until(lambda: is_listening(self.chain.court_port))
        run_with_stdin(PASSWORD, "court", "account", "add", "--config", config, "--name", "clerk",
                       "--person", "clerk", "--branch", "鲁9902", "--role", "clerk", "--by", "test")

    def identity(self, name, key_file, vkey):
        certificate, key = self.gateway.issue_certificate(name)
        return {"SIGNING_KEY": key_file, "VKEY": vkey, "TLS_CERT": certificate, "TLS_KEY": key}


class Readme:
    def __init__(self, world, language):
        text = (ROOT / "clients" / language / "README.md").read_text("utf-8")
        self.install, calls, self.callback = re.findall(r"```sh\n(.*?)```", text, re.S)
        self.push, self.loans, self.file = calls.splitlines()
        self.world, self.folder = world, world.chain.folder / language
        self.event, self.reference = re.findall(r"[A-Z]+-[A-Z]+-0001", calls)
        self.language, self.example = language, self.push.partition(" push ")[0]
        self.folder.mkdir()

    def run(self, commands, **changes):
        return subprocess.run(["bash", "-ec", commands], cwd=self.folder, capture_output=True,
                              text=True, env=self.world.environment | changes, check=False,
                              errors="replace", timeout=900)

    def verify(self, headers, body, **changes):
        (self.folder / "callback-headers.json").write_text(json.dumps(headers), "utf-8")
        (self.folder / "callback-body.json").write_bytes(body)
        return self.run(self.callback, **changes)


def is_refused(done, word):
    return done.returncode == 1 and word in done.stderr


def check_push(check, world, readme):
    done = readme.run(readme.push)
    status, report = world.chain.verify(readme.folder / "repayment.gzcert")
    check("the pushed record's certificate verifies", done.returncode == 0 and status == 0
          and report["entry"]["id"] == done.stdout.strip()
          and report["disclosed"]["principal"] == "1000.00", (done, report))
    attempts = world.bank_line.attempts_of(readme.event)
    check("it obeyed Retry-After, and resent the same bytes after a lost answer",
          len(attempts) == 3 and attempts[1] - attempts[0] >= 1, attempts)
    sample = readme.folder / "repayment.json"
    sample.write_bytes(sample.read_bytes().replace(b'"10.00"', b'"17.53"'))
    world.bank_line.attempts.clear()
    done = readme.run(readme.push)
    check("a conflict is reported and not retried", is_refused(done, "409 conflict")
          and len(world.bank_line.attempts_of(readme.event)) == 2, done)


def check_loans(check, world, readme):
    """test_sample_loans.py sues what the manual's command pushes. A record that differs from the
    client's would be a conflict."""
    world.bank_line.is_faulty = False
    done = readme.run(readme.loans)
    world.bank_line.is_faulty = True
    again = run_as_printed(world.chain, blocks("push.md", "sh")[-1]).stdout.splitlines()
    check("it pushes the same three loans as the manual", done.returncode == 0 and again
          and [(200, number) for number in done.stdout.split()]
          == [(line["status"], line.get("id")) for line in map(json.loads, again)], (done, again))


def check_filing(check, world, readme):
    complaint = readme.folder / "complaint.pdf"
    two_chunks = readme.reference.encode().ljust(POLICY["limits"]["chunk_bytes"])
    complaint.write_bytes(complaint.read_bytes().replace(b"placeholder", two_chunks))
    done = readme.run(readme.file)
    receipt = (readme.folder / "receipt.txt").read_text("utf-8")
    check("the suit has its receipt after a lost answer", done.returncode == 0
          and f"\n{CALLER}\n{readme.reference}\n" in receipt and "\n— court.sd " in receipt
          and len(world.court_line.attempts_of(readme.reference)) >= 3, (done, receipt))
    key, sample = world.chain.keys[1], readme.folder / "suit.json"
    sample.write_bytes(sample.read_bytes().replace(b"530978.61", b"much"))
    other = world.identity("other.sd", world.chain.folder / "other.sd.pem", key.vkey)
    done = readme.run(readme.file, **other)
    check("an Ed25519 key signs too, and a filing's defects are an error",
          is_refused(done, "200 defects") and "/amount" in done.stderr, done)


def check_bad_answers(check, world, readme):
    """The address is http://, and no TLS variable is set."""
    server, unfinished = world.bad_server, raw_answer(200, b" " * 10**6)[:200]
    cases = {  # the answers, and the words of the refusal if the push does not succeed
        "a stalled body is retried": ([(unfinished, b"")], None),
        "a trickling body is retried": ([(unfinished, b" ")], None),
        "trickling headers are retried": ([(b"HTTP/1.1 200 OK\r\nX-Slow: ", b"x")], None),
        "a transient status is retried whatever its body": (
            [raw_answer(502), raw_answer(503, b"[]"), raw_answer(500, b'{"code":{}}')], None),
        "so are garbage, half an answer and a transient code": (
            [b"garbage\r\n\r\n", unfinished,
             raw_answer(409, b'{"code":"not_published"}', "text/plain")], None),
        "a refusal without JSON is final": ([raw_answer(401, b"\xff{")], "401 : "),
        "a 200 without a record is no success": ([raw_answer(200, b"<html>")], "200 bad_answer"),
        "a Retry-After date beyond the limit ends the retries": (
            [raw_answer(429, more="Retry-After: Fri, 01 Jan 2100 00:00:00 GMT\r\n")], "429 : ")}

    def push(what):
        name, (answers, refusal) = f"{readme.language}{list(cases).index(what)}", cases[what]
        server.scripts[name] = list(answers)
        done = readme.run(f"unset TLS_CERT TLS_KEY TLS_CA; exec {readme.push}",
                          BANK_URL=f"http://127.0.0.1:{server.server_port}/{name}",
                          TIMEOUT_S="2" if isinstance(answers[0], tuple) else "60")
        if refusal:
            return is_refused(done, refusal) and server.attempts[name] == 1, done
        return (done.returncode, done.stdout) == (0, "recorded\n"), done

    with ThreadPoolExecutor(3) as pool:
        for what, (holds, done) in zip(cases, pool.map(push, cases), strict=True):
            check(what, holds, done)


def check_keys(check, world, readme):
    for suite in ("gm", "intl"):
        name = f"{readme.language}-{suite}.bank"
        key_file, keygen = readme.folder / f"{suite}.pem", f"{readme.example} keygen {suite} {name}"
        made = readme.run(f"umask 0; {keygen} {key_file}")
        pem = key_file.read_bytes()
        check(f"{suite}: it makes a private key that OpenSSL reads",
              key_file.stat().st_mode & 0o777 == 0o600
              and readme.run(f"openssl pkey -check -noout -in {key_file}").returncode == 0, made)
        again = readme.run(f"{keygen} {key_file}")
        check("it overwrites no key", again.returncode == 1 and key_file.read_bytes() == pem, again)
        status, answer = world.calls.register_caller(made.stdout,
                                                     sources=f"{readme.language}-{suite}")
        done = readme.run(f"{readme.example} push {name}",
                          **world.identity(name, key_file, made.stdout))
        check("the bank verifies its signature, and the client shows that approval is awaited",
              status == 200 and is_refused(done, "401 key_unknown")
              and re.search(r'"caller_state": ?"waiting"', done.stderr), (answer, done))
        known = world.calls.make_caller("known.bank", suite, key_number=len(suite))
        done = readme.run(f"{readme.example} vkey known.bank {known.key_file}")
        check("it prints the same public line as guzheng keygen",
              done.stdout == f"{known.vkey}\n", done)
    done = readme.run(f"{readme.example} keygen gm a+b refused.pem")
    check("a bad name leaves no file", is_refused(done, "the name must")
          and not (readme.folder / "refused.pem").exists(), done)
    done = readme.run(f'{readme.example} vkey core.bank "$TLS_KEY"')
    check("a key on another curve is refused", is_refused(done, "SM2 or Ed25519"), done)


def check_without_openssl(check, world, readme):
    """An unloadable library's name stands for a system without OpenSSL 3."""
    module = next(readme.folder.glob("venv/lib/*/site-packages/guzheng_client/sm2.py"))
    module.write_text(module.read_text("utf-8").replace("libcrypto.so.3", "absent.so"), "utf-8")
    done = readme.run(f"{readme.example} push NO-OPENSSL")
    check("python: it signs with SM2 without OpenSSL 3", done.returncode == 0, done)
    headers, body = world.receiver.callbacks[readme.reference]
    check("it tells true callbacks from false ones", readme.verify(headers, body).returncode == 0
          and is_refused(readme.verify(headers, body, CALLBACK_URL=f"{world.receiver.url}/other"),
                         "signature_wrong"))
    done = readme.run(f"{readme.example} keygen gm new.bank tongsuo.pem\n"
                      f'PYTHONDONTWRITEBYTECODE=1 PYTHONPATH="$CLIENTS/python" {readme.example} '
                      "vkey new.bank tongsuo.pem")
    check("OpenSSL reads its keys", done.returncode == 0 and len(set(done.stdout.split())) == 1,
          done)
    done = readme.run(f'{readme.example} vkey core.bank "$TLS_KEY"')
    check("it refuses a key on another curve", is_refused(done, "SM2 or Ed25519"), done)


def check_arm64(check, readme):
    """pip chooses dependencies by the machine that it runs on, whatever --platform says."""
    pip = ("venv/bin/python -c \"import platform, runpy; platform.machine = lambda: 'aarch64'; "
           "runpy.run_module('pip', run_name='__main__')\"")
    done = readme.run(f"{pip} install --no-compile --target arm64 --only-binary :all: "
                      '--platform manylinux2014_aarch64 --platform manylinux_2_28_aarch64 '
                      '"$CLIENTS/python"')
    check("python: it installs for arm64 Linux", done.returncode == 0, done)


def check_c_library(check, readme):
    for language, standard in ("c", "c11"), ("c++", "c++11"):
        done = readme.run(f"echo '#include <guzheng_client.h>' | cc -x {language} -std={standard} "
                          "-pedantic-errors -Wall -Werror -fsyntax-only -I prefix/include -")
        check(f"c: its header compiles as {standard}", done.returncode == 0, done)
    check_hardened(check, readme.folder / "prefix/lib/libguzheng-client.so")


def sign_callback(key, url, body, created):
    digest = base64.b64encode(hashlib.sha256(body).digest()).decode()
    headers = {"webhook-id": "X:1", "webhook-timestamp": str(created),
               "content-type": "application/json", "content-digest": f"sha-256=:{digest}:"}
    covered = headers | {"@method": "POST", "@target-uri": url}
    names = " ".join(f'"{name}"' for name in covered)
    parameters = f'({names});keyid="{key.keyid}";nonce="{"n" * 16}";created={created}'
    covered["@signature-params"] = parameters
    base = "\n".join(f'"{name}": {value}' for name, value in covered.items())
    signature = base64.b64encode(key.sign(base.encode())).decode()
    return headers | {"signature-input": f"x={parameters}", "signature": f"x=:{signature}:"}


def check_callbacks(check, world, readme):
    done = run_with_stdin(PASSWORD, "court", "supplement", readme.reference,
                          "--reason", "identity_unclear", "--user", "clerk",
                          "--socket", world.chain.place / "court.sock")
    assert done.returncode == 0, done
    headers, body = until(lambda: world.receiver.callbacks.get(readme.reference))
    done = readme.verify(headers, body)
    check("the court's callback verifies", done.stdout == "filing.changed\n", done)
    key, url, now = world.chain.keys[1], world.receiver.url, int(time.time())
    done = readme.verify(sign_callback(key, url, body, now), body, COURT_VKEY=key.vkey)
    check("so does one with Ed25519 in another order", done.stdout == "filing.changed\n", done)
    for code, done in {
            "content_digest": readme.verify(headers, body + b" "),
            "signature_wrong": readme.verify(headers, body, CALLBACK_URL=url + "/other"),
            "signature_time": readme.verify(sign_callback(key, url, body, now - 400), body,
                                            COURT_VKEY=key.vkey)}.items():
        check(f"a false callback is refused as {code}", is_refused(done, code), done)


def main():
    check = Checks()
    with CourtPlatform() as chain:
        world = ClientSetup(chain)
        prepare_checkout(chain)
        for language in sys.argv[1:] or ["c", "python", "java"]:
            readme = Readme(world, language)
            done = readme.run(readme.install)
            if check(f"{language}: the client installs", done.returncode == 0, done):
                for step in (check_bad_answers, check_keys, check_push, check_loans, check_filing,
                             check_callbacks):
                    step(check, world, readme)
                if language == "c":
                    check_c_library(check, readme)
                if language == "python":
                    if os.uname().machine == "x86_64":
                        check_without_openssl(check, world, readme)
                    check_arm64(check, readme)
    check.finish()


if __name__ == "__main__":
    main()
