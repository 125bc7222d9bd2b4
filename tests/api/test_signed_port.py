#!/usr/bin/env python3
"""Registered callers at the bank's signed port, directly and through nginx with mutual TLS."""
import base64
import ctypes
import html
import json
import os
import re
import shutil
import socket
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

from support.callers import SignedPort, date_in_days, ticket_request_body
from support.clock import SCRIPT_CLOCK, WITH_FAKETIME
from support.consortium import PROGRAM, Checks, Consortium, run
from support.databases import ENGINE
from support.evidence_client import (
    PDF,
    Api,
    batch,
    contract,
    correction,
    lines,
    multipart,
    open_api,
    repayment,
    wait_published,
)
from support.http_api.route_table import ROUTES
from support.named_accounts import NamedAccounts
from support.page_client import PageClient
from support.recovery.backups import make_backup_key, restore, run_for_json
from support.waiting import is_listening, until

PUSH, BATCHES, DRY_RUN = "/v1/evidence", "/v1/evidence/batches", "/v1/evidence/check"
SEALED = "application/vnd.guzheng.sealed"
BORROWER, STRANGER = "379999199001010010", "379999198704120115"  # invented
FIRM = "91379999MA00000016"  # invented
check = Checks()


def expect(what, answer, status, code=None):
    body = answer[-1]
    check(what, answer[0] == status and (code is None or body["code"] == code), (answer[0], body))


def expect_barred(what, caller, state):
    """Only a fresh, valid signature learns more than a stranger does."""
    def refusal(signed_path=PUSH, **changes):
        headers = caller.sign("POST", signed_path, b"{}", **changes)
        status, _, body = caller.send("POST", PUSH, b"{}", headers)
        return body | {"status": status, "request_id": ""}
    told, stranger = refusal(), refusal(keyid="nobody+00000000")
    check(what, (told["status"], told["code"], told.get("caller_state"))
          == (401, "key_unknown", state), told)
    check("a wrong or stale signature is answered like a stranger's", "caller_state" not in stranger
          and refusal(DRY_RUN) == refusal(created=int(time.time()) - 900) == stranger)


def look_up(api, number, source="core"):
    return api.get(f"{PUSH}?source={source}&event_number={number}")


def register_core(calls):
    core = calls.make_caller("core.bank")
    for what, terms in {"a private key": {"key": core.key_file.read_text()},
                        "no source": {"sources": ""}, "the pages' source": {"sources": "a，page"},
                        "a quota of 0": {"per_second": "0"},
                        "a past day": {"last": date_in_days(-2)}}.items():
        expect(f"a registration with {what} is refused", calls.register_caller(core.vkey, **terms),
               400)
    expect("a caller is registered", calls.register_caller(core.vkey), 200)
    expect("but only once", calls.register_caller(core.vkey), 409)
    expect_barred("it cannot call yet", core, "waiting")
    expect("who asks cannot approve", calls.security_officer.call(
        "POST", "callers/core.bank/events", {"act": "allow", "revision": 1}), 403)
    calls.do_caller_action(core.name, "deny")
    expect_barred("it learns that its request was returned", core, "rejected")
    calls.do_caller_action(core.name, "change", per_second="100000")
    expect("nobody approves what he has not seen",
           calls.try_caller_action(core.name, "allow", revision=1), 409)
    calls.do_caller_action(core.name, "allow")
    expect_barred("a testing caller stays out of production", core, "not_live")
    expect("an old assessment is refused",
           calls.try_caller_action(core.name, "go_live", assessed_on=date_in_days(-400)), 400)
    calls.do_caller_action(core.name, "go_live", assessed_on=date_in_days(-1))
    expect("a live caller pushes", core.post(repayment("A"), Idempotency_Key="1"), 201)
    return core


def check_signatures(core):
    body = lines(repayment("FORGED"))
    for code, headers in [
            ("signature_missing", {}),
            ("signature_form", core.sign("POST", PUSH, body, nonce="short")),
            ("signature_coverage", core.sign("POST", PUSH, body, covered=["@method"])),
            ("key_unknown", core.sign("POST", PUSH, body, keyid="core.bank+00000000")),
            ("signature_time", core.sign("POST", PUSH, body, created=int(time.time()) - 302)),
            ("signature_wrong", core.sign("POST", DRY_RUN, body)),
            ("content_digest", core.sign("POST", PUSH, b"{}"))]:
        expect(f"a refusal names the rule {code}",
               core.send("POST", PUSH, body, headers), 401, code)
    large = PDF.replace(b"trailer", b"%" + b"x" * 2**21 + b"\ntrailer")
    form, kind = multipart(("item", None, json.dumps(contract("FORGED", "f"))), ("f", None, large))
    for path, content, media in (BATCHES, body * 1000, "application/x-ndjson"), (PUSH, form, kind):
        answer = core.send("POST", path, content, core.sign("POST", path, b"", media))
        expect(f"a long altered body is refused at {path}", answer, 401, "content_digest")
    expect("so is a chunked one",
           core.send("POST", PUSH, iter([body]), core.sign("POST", PUSH, body)), 400)
    expect("none of them was recorded", look_up(core, "FORGED"), 404)
    expect("the large original passes with its own digest", core.post(form, Content_Type=kind), 201)
    headers = core.sign("POST", DRY_RUN, body)
    core.send("POST", DRY_RUN, body, headers)
    expect("a replay is refused", core.send("POST", DRY_RUN, body, headers), 401, "nonce_reused")


def check_every_route(core):
    """A caller with all rights gets past the gate wherever the unsigned port serves a script."""
    answers = {route.name: core.get(re.sub(r"\{\w+\}", "0", route.path)) for route in ROUTES
               if route.door == "push" and route.method == "GET"}
    refused = {name: answer[2] for name, answer in answers.items() if answer[0] in (401, 403)}
    check("no route is closed to all callers", len(answers) > 10 and not refused, refused)
    check("the loan system learns whether it may lend",
          answers["GET /v1/business"][2] == {"new_business": "open"})


def check_forwarded_to_local_port(chain, local):
    before = chain.status().get("push_is_forwarded")
    expect("the unsigned port still serves a gateway",
           local.ask("GET", "/healthz", Via="1.1 x"), 200)
    said = run("status", "--socket", chain.socket).stdout
    check("and the status warns of it", not before and "calls_port" in said, said)


def check_dry_run(api, number):
    item = repayment(number, f"HT-{number}")
    check("a dry run accepts", api.post(item, DRY_RUN)[2] == {"result": "acceptable"})
    expect("and records nothing", look_up(api, number), 404)
    identity = api.post(item)[2]["id"]
    check("the look-up finds a push", look_up(api, number)[2]["id"] == identity)
    check("a dry run knows a repeat",
          api.post(item, DRY_RUN)[2] == {"result": "repeated", "id": identity})
    expect("a conflict", api.post(repayment(number), DRY_RUN), 409, "conflict")
    expect("a defect", api.post(repayment("X", principal="much"), DRY_RUN), 422, "defects")
    expect("a correction of nothing", api.post(correction("X", "NONE"), DRY_RUN), 422, "corrects")


def check_separation(calls, core, other):
    expect("a source has one owner", calls.register_caller(calls.make_caller("third.bank").vkey),
           409)
    identity = look_up(core, "A")[2]["id"]
    wait_published(core, identity)
    for tail in "", "/receipt", "/certificate":
        statuses = [caller.get(f"{PUSH}/{identity}{tail}")[0] for caller in (core, other)]
        check(f"only the owner reads a record{tail}", statuses == [200, 404], statuses)
    expect("or looks it up", look_up(other, "A"), 404)
    for query, status in ("", 400), ("?source=core", 400), ("?source=cards", 200):
        expect(f"strays{query} answers {status}", other.get("/v1/strays" + query), status)
    expect("another's source is refused", other.post(repayment("A")), 422, "defects")
    results = batch(other, lines(repayment("B"), repayment("B", source="cards")))[1]
    check("in a batch too", [r["status"] for r in results] == [422, 201], results)
    expect("idempotency keys are not shared",
           other.post(repayment("A", source="cards"), Idempotency_Key="1"), 201)
    calls.do_caller_action(other.name, "change", tickets="yes")
    expect("a right needs approval",
           other.post(ticket_request_body(BORROWER), "/v1/tickets"), 403, "right")
    calls.do_caller_action(other.name, "deny")


@contextmanager
def load(make_sender, threads):
    """Yields the growing list of answers to senders that never pause."""
    answers, is_over = [], threading.Event()

    def work():
        send = make_sender()
        while not is_over.is_set():
            answers.append(send())
    with ThreadPoolExecutor(threads) as pool:
        workers = [pool.submit(work) for _ in range(threads)]
        try:
            yield answers
        finally:
            is_over.set()
        for worker in workers:
            worker.result()


def change(calls, caller, **terms):
    calls.do_caller_action(caller.name, "change", **terms)
    calls.do_caller_action(caller.name, "allow")


def check_quotas(calls, core, other):
    change(calls, other, at_once="1", mib_per_day="1")
    answer = other.post(b" " * 2**20)
    check("a day's bytes are limited", answer[0] == 429 and "每日" in answer[2]["detail"], answer)
    head = "".join(f"{name}: {value}\r\n" for name, value in other.sign("POST", PUSH).items())
    with socket.create_connection(("127.0.0.1", calls.port)) as slow:
        slow.sendall(f"POST {PUSH} HTTP/1.1\r\nHost: x\r\nContent-Length: 9\r\n"
                     f"Expect: 100-continue\r\n{head}\r\n".encode())
        assert b" 100 " in slow.recv(100)
        expect("so are concurrent requests", look_up(other, "A", "cards"), 429, "quota")
    until(lambda: look_up(other, "A", "cards")[0] == 200)
    change(calls, other, at_once="16", per_second="2")

    def make_flooder():
        caller = calls.make_caller(other.name)
        return lambda: look_up(caller, "A", "cards")
    with load(make_flooder, 3) as flood:
        until(lambda: any(answer[0] == 429 for answer in flood))
        served = {core.post(repayment(f"Q{i}"))[0] for i in range(20)}
    check("one caller is served while another floods", served == {201}, served)
    check("the flood gets 429 with Retry-After",
          {(a[0], a[1]["Retry-After"]) for a in flood} - {(200, None)} == {(429, "1")})
    usage = calls.item(other.name)["facts"][-1]["says"]
    check("the page counts the refusals",
          int(re.findall(r"\d+", usage)[1]) > sum(a[0] == 429 for a in flood), usage)
    change(calls, other, per_second="500")


def rotate_key(calls, old):
    calls.do_caller_action(old.name, "add_key", key=old.vkey, first=date_in_days(-1),
                           last=date_in_days(20))
    calls.do_caller_action(old.name, "allow")
    check("a key without a successor raises an alarm", calls.chain.has_alarm("expiring"))
    new, switch, switched = calls.make_caller(old.name, key_number=2), threading.Event(), set()

    def make_pusher():
        callers = [calls.make_caller(old.name, key_number=n) for n in (1, 2)]

        def push():
            if is_new := switch.is_set():
                switched.add(threading.get_ident())
            return callers[is_new].post(repayment(os.urandom(8).hex()))[0]
        return push
    with load(make_pusher, 3) as statuses:
        until(lambda: statuses)
        calls.do_caller_action(old.name, "add_key", key=new.vkey)
        expect_barred("a new key needs approval", new, "key_waiting")
        calls.do_caller_action(old.name, "allow")
        expect("the old one stays valid beside it", look_up(old, "A"), 200)
        switch.set()
        until(lambda: len(switched) == 3)
        calls.do_caller_action(old.name, "revoke_key", keyid=old.keyid)
        before = len(statuses)
        until(lambda: len(statuses) > before + 10)
    check("no push fails during a rotation", set(statuses) == {201}, set(statuses))
    check("the alarm ends", calls.chain.has_no_alarm("expiring"))
    expect_barred("the revoked key is refused and learns nothing", old, None)
    expect("for ever", calls.try_caller_action(old.name, "add_key", key=old.vkey), 409)
    return new


def encrypt_sm4_gcm(key, head, plain):
    """By libgcrypt, because OpenSSL 3.0 lacks this mode."""
    library, cipher, size = ctypes.CDLL("libgcrypt.so.20"), ctypes.c_void_p(), ctypes.c_size_t
    text, tag = ctypes.create_string_buffer(len(plain)), ctypes.create_string_buffer(16)
    gcm = 9
    library.gcry_check_version(None)
    library.gcry_cipher_open(ctypes.byref(cipher), library.gcry_cipher_map_name(b"SM4"), gcm, 0)
    library.gcry_cipher_setkey(cipher, key, size(16))
    library.gcry_cipher_setiv(cipher, bytes(12), size(12))
    library.gcry_cipher_authenticate(cipher, head, size(len(head)))
    library.gcry_cipher_encrypt(cipher, text, size(len(plain)), plain, size(len(plain)))
    library.gcry_cipher_gettag(cipher, tag, size(16))
    return text.raw + tag.raw


def seal(caller, plain):
    _, key_id, typed_key = caller.get("/v1/seal-key")[2].split(b"+", 2)
    public, key = caller.key_file.with_name("seal.der"), os.urandom(16)
    sm2_prefix = bytes.fromhex("3059301306072a8648ce3d020106082a811ccf5501822d034200")
    public.write_bytes(sm2_prefix + base64.b64decode(typed_key)[-65:])
    box = subprocess.check_output(["openssl", "pkeyutl", "-encrypt", "-pubin", "-inkey", public],
                                  input=key)
    head = b"guzheng/sealed/v1\n%s\n%s\n" % (key_id, base64.b64encode(box))
    return head + encrypt_sm4_gcm(key, head, plain)


def check_sealed_bodies(calls, other):
    change(calls, other, sealed="yes", tickets="yes")
    plain = lines(repayment("SEALED", source="cards"))
    sealed = seal(other, plain)
    expect("a registration can demand sealed bodies", other.post(plain), 415)
    expect("a damaged one is refused", other.post(sealed[:-1], Content_Type=SEALED), 400, "sealed")
    expect("a sealed item is recorded", other.post(sealed, Content_Type=SEALED), 201)
    check("a batch can be sealed", batch(other, sealed, kind=SEALED)[1][0]["result"] == "repeated")
    request = seal(other, ticket_request_body(BORROWER).encode())
    expect("and a ticket request", other.post(request, "/v1/tickets", Content_Type=SEALED), 200)


def enter(calls, **credentials):
    return PageClient(calls.pages_port, "phone").call("POST", "session", credentials)


def check_tickets(calls, app):
    party = {"contract_no": "HT-1", "role": "小微企业主", "name": "测试", "id_type": "居民身份证",
             "id_number": BORROWER, "credit_code": FIRM, "occurred_at": "2026-03-05T09:30:00+08:00"}
    expect("a borrower is recorded", app.post(repayment("P", kind="loan.party", fields=party)), 201)
    until(lambda: enter(calls, ticket=app.get_sign_in_ticket(BORROWER))[0] == 200)
    phone, ticket = PageClient(calls.pages_port, "phone"), app.get_sign_in_ticket(BORROWER)
    phone.start_session(ticket=ticket)
    check("a ticket shows him his loan", len(phone.call("GET", "home")[1]["loans"]) == 1)
    expect("it works once", enter(calls, ticket=ticket), 403)
    expect("his account has no password", enter(calls, id_number=BORROWER, password=""), 403)
    expect("a stranger gets no session", enter(calls, ticket=app.get_sign_in_ticket(STRANGER)), 403)
    expect("a stale check gets no ticket",
           app.post(ticket_request_body(BORROWER, 302), "/v1/tickets"), 400)
    expect("nor does the unsigned port give one",
           Api(calls.chain).post(ticket_request_body(BORROWER), "/v1/tickets"), 403, "right")
    names = [app.post(ticket_request_body(number), "/v1/tickets")[2]["customer"]
             for number in (BORROWER, BORROWER, STRANGER)]
    check("the answer names each customer by his own lasting code",
          phone.call("GET", "session")[1]["user"] == names[0] == names[1] != names[2], names)
    check_firms(calls, app, party, phone.call("GET", "home")[1]["loans"][0]["id"])


def visit(calls, ticket):
    phone = PageClient(calls.pages_port, "phone")
    phone.start_session(ticket=ticket)
    return phone


def check_firms(calls, app, owner, personal_loan):
    loan = contract("FIRM", matter="HT-F")
    loan["fields"]["contract_no"] = "HT-F"
    app.post(loan)
    firm = owner | {"contract_no": "HT-F", "role": "小微企业"}
    wait_published(app, app.post(repayment("F", "HT-F", kind="loan.party", fields=firm))[2]["id"])
    until(lambda: enter(calls, ticket=app.get_sign_in_ticket(STRANGER, FIRM))[0] == 200)
    agent = visit(calls, app.get_sign_in_ticket(STRANGER, "OTHER", FIRM))
    [shown] = until(lambda: agent.call("GET", "home")[1]["loans"])
    path = f"loans/{shown['id']}"
    expect("who acts for a firm sees its loan", agent.call("GET", path), 200)
    expect("but not its owner's personal loan", agent.call("GET", f"loans/{personal_loan}"), 404)
    kinds = list(agent.call("GET", f"{path}/records")[1]["kinds"])
    check("nor the record of the owner's identity", kinds == ["loan.contract"], kinds)
    for closed in f"{path}/kept", f"{path}/data", f"settlements/{shown['id']}":
        expect(f"nor {closed}", agent.call("GET", closed), 404)
    expect("a ticket without the firm ends that",
           visit(calls, app.get_sign_in_ticket(STRANGER)).call("GET", path), 404)


def check_fresh_identity(calls, app):
    def is_asked_again(phone, act):
        loan = phone.call("GET", "home")[1]["loans"][0]["id"]
        answer = phone.call("POST", f"settlements/{loan}/events", {"act": act, "number": 0})
        return answer[0] == 403 and "本人" in answer[1]["detail"]

    phone = visit(calls, app.post(ticket_request_body(BORROWER, 200), "/v1/tickets")[2]["ticket"])
    calls.chain.databases["bank"].sql("UPDATE customer_visit SET checked_s = checked_s - 101")
    asked = [act for act in ("agree", "propose", "refuse", "preview") if is_asked_again(phone, act)]
    check("what binds a customer needs a fresh check", asked == ["agree", "propose"], asked)
    check("which a new ticket brings",
          not is_asked_again(visit(calls, app.get_sign_in_ticket(BORROWER)), "agree"))


def check_backup(chain):
    made = run_for_json("backup", "--socket", chain.socket, "--to", chain.folder / "shelf")
    done = restore(chain, made["file"], chain.folder / "restored")
    config = chain.folder / "restored/config.yaml"
    key = config.parent / re.findall(r"calls_seal_key: ['\"]?([^'\"\s]+)", config.read_text())[0]
    check("a backup brings back the key for sealed bodies",
          key.is_relative_to(config.parent) and key.stat().st_mode & 0o077 == 0
          and key.read_bytes() == (chain.folder / "seal.pem").read_bytes(), (key, done))


def follow_the_guide(calls, core):
    """Runs the first section of /docs as it is printed."""
    guide = core.send("GET", "/docs", None, {})[2].decode().split("<h2")[1]
    keygen, *steps = map(html.unescape, re.findall("<pre>(.*?)</pre>", guide, re.S))
    folder = calls.chain.folder / "integrator"
    folder.mkdir()
    assert steps[0].startswith("API=https://calls.bank.example\n")
    steps[0] = steps[0].replace("https://calls.bank.example", calls.url)

    def bash(*blocks):
        return subprocess.run(["bash", "-ec", "\n".join(blocks)], cwd=folder, text=True,
                              capture_output=True, timeout=240, check=False,
                              env={**SCRIPT_CLOCK,
                                   "PATH": f"{Path(PROGRAM).parent}:{os.environ['PATH']}"})
    bash(keygen)
    calls.do_caller_action(core.name, "add_key", key=(folder / "core.vkey").read_text())
    calls.do_caller_action(core.name, "allow")
    with calls.run_gateway() as gateway:
        shutil.copy(gateway.ca, folder / "ca.crt")
        for name, status, word in ("cards.bank", 22, '"denied"'), (core.name, 0, '"acceptable"'):
            for file in gateway.issue_certificate(name):
                shutil.copy(file, folder / f"core{file.suffix}")
            done = bash(*steps)
            check(f"with the certificate of {name}, the guide ends with {status}",
                  done.returncode == status and word in done.stdout, done.stdout + done.stderr)
        said = bash(f"curl -si --cacert ca.crt {calls.url}/healthz").stdout
        check("the gateway demands a certificate", said.startswith("HTTP/1.1 400"), said)


def check_stop_and_restart(calls, core, other):
    calls.do_caller_action(core.name, "stop")
    expect_barred("a stop holds at once", core, "stopped")
    calls.do_caller_action(core.name, "go_live")
    calls.do_caller_action(other.name, "end")
    testing = calls.make_caller("third.bank")
    calls.register_caller(testing.vkey, sources="cards")
    calls.do_caller_action(testing.name, "allow")
    path = "/v1/strays?source=core"
    headers, ticket = core.sign("GET", path), core.get_sign_in_ticket(BORROWER)
    expect("another person resumes it", core.send("GET", path, None, headers), 200)
    check("the bank has no complaints",
          all("expiring" in c for c in calls.chain.complaints("bank")))
    phone = visit(calls, core.get_sign_in_ticket(BORROWER))
    calls.chain.kill("bank")
    calls.configure("sandbox: true")
    calls.chain.start("bank", {"LD_PRELOAD": WITH_FAKETIME,
                               "FAKETIME": "+61", "FAKETIME_DONT_FAKE_MONOTONIC": "1",
                               "ASAN_OPTIONS": "verify_asan_link_order=0"})
    until(lambda: is_listening(calls.pages_port))
    expect("nonces survive kill -9", core.send("GET", path, None, headers), 401, "nonce_reused")
    expect("so does a customer's session", phone.call("GET", "home"), 200)
    expect("a ticket expires after a minute", enter(calls, ticket=ticket), 403)
    expect_barred("an ended caller stays out", other, "ended")
    expect("a testing caller may call a sandbox", look_up(testing, "A", "cards"), 200)


def check_named_bank(calls, core):
    calls.chain.stop("bank")
    house = NamedAccounts(calls.config, database=calls.chain.databases["bank"])
    calls.chain.start("bank")
    house.sign_in_administrators(calls.pages_port)
    local = Api(calls.chain)
    expect("under named accounts, local scripts go on", look_up(local, "A"), 200)
    expect("but a gateway is refused", local.post(repayment("N"), Via="1.1 x"), 403, "gateway")
    expect("a ticket needs no code", enter(calls, ticket=core.get_sign_in_ticket(BORROWER)), 200)
    check_fresh_identity(calls, core)
    expect("a script that signs needs no person", core.post(repayment("SCRIPT")), 201)
    stop = ("POST", "callers/core.bank/events", {"act": "stop", "reason": "测试"})
    expect("a stop does", house.sec.call(*stop), 403, "code")
    expect("and passes with one", house.sec.call_with_one_time_code(*stop), 200)
    logged = house.aud.call("POST", "log", {"account": core.name, "action": "ticket.issue"})[1]
    check("the audit log names the caller", logged["lines"], logged)


def main():
    with Consortium() as chain:
        calls = SignedPort(chain, behind_gateway=True)
        run("keygen", "--purpose", "seal", "--name", "ccb.sd", "--out", chain.folder / "seal.pem")
        calls.configure(f"calls_seal_key: {chain.folder}/seal.pem",
                        f"backup_keys: [{make_backup_key(chain, 'safe')}]")
        local = open_api(chain)
        core = register_core(calls)
        other = calls.admit("cards.bank", sources="cards、loans", tickets="no")
        check_signatures(core)
        check_every_route(core)
        check_dry_run(core, "SIGNED")
        check_dry_run(local, "LOCAL")
        check_forwarded_to_local_port(chain, local)
        check_separation(calls, core, other)
        check_tickets(calls, core)
        check_quotas(calls, core, other)
        core = rotate_key(calls, core)
        check_sealed_bodies(calls, other)
        if ENGINE == "sqlite":  # a server that bank and court share cannot be backed up
            check_backup(chain)
        follow_the_guide(calls, core)
        check_stop_and_restart(calls, core, other)
        check_named_bank(calls, core)
        check("all stop when asked", chain.stop_all() == [0, 0, 0, 0])
    check.finish()


if __name__ == "__main__":
    main()
