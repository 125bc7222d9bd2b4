#!/usr/bin/env python3
"""What somebody who is not signed in can cost a bank or a court: threads, the database's writer,
locked accounts and lines of the audit log. The bank's staff and customers share one port."""
import json
import secrets
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from support.bank.audit_log import open_sqlite, read_audit_entries
from support.bank.case_commands import run_with_stdin
from support.consortium import Checks, Consortium, free_ports
from support.defendant_portal import DefendantPortal
from support.named_accounts import PASSWORD, NamedAccounts
from support.page_client import PageClient
from support.waiting import is_listening, until

CUSTOMER, UNKNOWN = "379999198704120115", "379999199005062723"  # invented
NETWORKS_WITH_LINES = 50
check = Checks()


def post(port, side, address="", path="session", **given):
    client = PageClient(port, side)
    client.headers |= {"X-Forwarded-For": address,
                       "Cookie": f"{side}_session={secrets.token_hex(32)}"}
    return client.send_request("POST", path, json.dumps(given).encode())


def sign_in(person, address=""):
    return post(person.port, "bank", address, user=person.name, password=person.password,
                code=person.one_time_code()).status


def is_put_off(answer, other_way):
    return (answer.status == 429 and int(answer.headers["Retry-After"]) > 0
            and other_way in answer.body["detail"])


def check_administrators(house):
    people = house.ops, house.sec, house.aud
    statuses = {post(house.port, "bank", f"192.0.2.{n}", user=person.name, password="wrong").status
                for person in people for n in range(5)}
    statuses = [*statuses, *map(sign_in, people)]
    check("wrong passwords without a code lock nobody out", statuses == [403, 200, 200, 200],
          statuses)
    found = house.aud.sign_in().call("POST", "log", {"account": "ops"})[1]
    lines = [line for line in found["lines"] if line["result"] != "done"]
    check("the auditor sees the attempts on an account, counted",
          len(lines) < 5 and sum(line.get("count", 0) for line in lines) == 5, lines)


def check_writer(house):
    with open_sqlite(house.database.path) as writer:
        writer.execute("BEGIN IMMEDIATE")
        statuses = [post(house.port, "bank", user="nobody", password="wrong").status,
                    post(house.port, "bank", user="sec", password="wrong").status,
                    post(house.port, "bank", path="invitation", user="ops", invitation="X").status,
                    post(house.port, "phone", id_number=UNKNOWN, password="wrong").status,
                    post(house.port, "phone", ticket="wrong").status]
    check("refusals do not need the database's writer", statuses == [403] * 5, statuses)


def check_flood(house):
    answers, is_over = [], threading.Event()

    def flood():
        while not is_over.is_set():
            address = f"2001:db8:{secrets.token_hex(2)}::1"
            answers.append(post(house.port, "phone", address, id_number=UNKNOWN, password="wrong"))
            is_over.wait(0.1)  # leaves the processors to other tests

    with ThreadPoolExecutor(24) as pool:
        floods = [pool.submit(flood) for _ in range(24)]
        try:
            until(lambda: len(answers) > 48)
            statuses = [sign_in(house.ops), post(house.port, "phone", ticket="wrong").status]
        finally:
            is_over.set()
    for done in floods:
        done.result()
    crowded = [answer for answer in answers if answer.status != 403]
    check("a flood of phone passwords is refused, with another way",
          crowded and all(is_put_off(answer, "手机银行") for answer in crowded), crowded[:1])
    check("meanwhile staff sign in and tickets are looked at", statuses == [200, 403], statuses)
    check("afterwards a customer signs in",
          post(house.port, "phone", id_number=CUSTOMER, password=PASSWORD).status == 200)
    check("a long body is not read",
          post(house.port, "phone", id_number=UNKNOWN, password="x" * 9000).status == 413)


def check_party_codes(port):
    wrong = {"case_number": "（2026）鲁9902民初1号", "number": UNKNOWN, "code": "0000-0000-0000"}
    answers = [post(port, "party", f"2001:db8:1:1::{n:x}", **wrong) for n in range(61)]
    check("a network that keeps failing waits, and is told of paper",
          {answer.status for answer in answers[:60]} == {403} and is_put_off(answers[60], "纸质"),
          answers[60])
    check("another network does not", post(port, "party", "2001:db8:1:2::1", **wrong).status == 403)


def check_audit_lines(chain, port):
    begun, before = time.time(), len(read_audit_entries(chain.databases["court"].path))
    for n in range(200):
        post(port, "party", f"198.51.100.{n}", user=f"name{n}")
        post(port, "party", f"198.51.100.{n}", "papers")
        post(port, "party", f"198.51.100.{n}", "session/end")
    chain.stop("court")
    hours = int(time.time() // 3600 - begun // 3600) + 1
    lines = read_audit_entries(chain.databases["court"].path)
    check("varying addresses, names and routes add a bounded number of lines",
          len(lines) - before <= hours * 2 * (NETWORKS_WITH_LINES + 1), len(lines) - before)
    counts = [line.get("count", 0) for line in lines if line["door"] == "party"]
    check("which count every refusal", sum(counts) == 62 + 400, sum(counts))


def check_only_tickets(chain, config, port):
    chain.stop("bank")
    config.write_text(config.read_text("utf-8") + "phone_passwords: false\n", "utf-8")
    chain.start("bank")
    until(lambda: is_listening(port))
    answer = post(port, "phone", id_number=CUSTOMER, password=PASSWORD)
    check("a bank can switch phone passwords off",
          answer.status == 403 and "手机银行" in answer.body["detail"], answer)
    check("the page learns of it",
          PageClient(port, "phone").call("GET", "home")[1].get("takes_only_tickets"))
    check("and tickets are still looked at",
          "链接" in post(port, "phone", ticket="wrong").body["detail"])


def check_refusals_of_server(ports):
    """The HTTP server refuses some requests before any handler sees them, as while it stops. The
    client checks that these answers have the described form."""
    for side, port in ports.items():
        answer = PageClient(port, side).send_request("PATCH", "session", is_unknown=True)
        check(f"the server's own refusal has words for the {side}'s page",
              answer.status == 405 and not answer.body["detail"].isascii(), answer)


def main():
    with Consortium() as chain:
        config, port, party = chain.chain / "bank/config.yaml", free_ports(1), DefendantPortal(
            chain)
        config.write_text(config.read_text("utf-8") + f"pages_port: {port}\nrecognition: nowhere\n",
                          "utf-8")
        made = run_with_stdin(f"{CUSTOMER}\n{PASSWORD}", "account", "add", "--config", config,
                              "--role", "borrower", "--by", "test")
        assert made.returncode == 0, made.stderr
        house = NamedAccounts(config)
        chain.start_all()
        chain.start_program("court", "court", chain.chain / "court-high/platform.yaml")
        house.sign_in_administrators(port)
        until(lambda: is_listening(party.port))
        check_refusals_of_server({"bank": port, "phone": port, "party": party.port})
        check_party_codes(party.port)
        check_audit_lines(chain, party.port)
        check_writer(house)
        check_flood(house)
        check_administrators(house)
        check_only_tickets(chain, config, port)
    check.finish()


main()
