#!/usr/bin/env python3
"""The budgets of the public pages: every public route has one, and each holds against an invented
customer, defendant or stranger who signs in again or changes his address."""
import http.client
import json
import re
from collections import Counter
from contextlib import closing
from itertools import count

from support.bank.audit_log import read_audit_entries
from support.bank.case_commands import CaseCommands
from support.consortium import ROOT, Checks, Consortium, free_ports
from support.court.court_client import CourtPlatform
from support.court.registered_suit import GUARANTOR, RegisteredSuit, date_in_days
from support.documents.self_checking_html import open_embedded_archive
from support.http_api.route_table import BUDGETS, ROUTES
from support.http_api.unfinished_requests import (
    MIB, begin_download, begin_upload, photo, send_request_headers)
from support.page_client import BOUNDARY, PageClient, multipart_body
from support.suits.defendant_phone_checks import PASSWORD, DefendantPhone
from support.waiting import until
from support.year.simulation import append_lines

from add_borrowers import parties

OTHER_WAY = {"phone": "客服电话", "party": "邮寄给法院", "open": "窗口", "bank": "窗口"}
ADDRESSES = (f"10.{n >> 16}.{n >> 8 & 255}.{n & 255}" for n in count(1))
NAMES = count(1000)
check = Checks()


def is_public(route):
    is_page = route.door in ("bank", "court")
    return route.door in ("phone", "party", "open") or (is_page and route.act.act == "open")


def check_table():
    public = [route for route in ROUTES if is_public(route)]
    check("every public route has a budget", len(public) > 60 and all(r.budget for r in public),
          [route.name for route in public if not route.budget])
    stores_nothing = ("/session", "/session/end", "/draft", "/invitation")
    unbounded = [route.name for route in public if route.budget and route.method == "POST"
                 and not route.path.endswith(stores_nothing) and not route.budget.year_steps]
    check("whatever is stored for good has a limit by day and year", not unbounded, unbounded)
    paths = {(route.method, route.path) for route in public}
    check("the body does not choose the budget",
          len({(route.method, route.path, route.budget.name) for route in public}) == len(paths))
    of_staff = {route.budget.name for route in public if route.path == "/api/invitation"}
    check("strangers on the Internet cannot use up the budget for activating staff",
          {route.path for route in public if route.budget.name in of_staff} == {"/api/invitation"})
    rows = (ROOT / "docs/ops/limits.md").read_text("utf-8").splitlines()
    for name, b in BUDGETS.items():
        row = next((row for row in rows if f"`{name}`" in row), "")
        figures = [b.requests, b.requests_of_all, b.at_once, b.held_bytes // MIB, b.day_steps,
                   b.day_bytes // MIB, b.year_steps, b.year_bytes // MIB]
        check(f"the manual has the figures of {name}",
              Counter(map(int, re.findall(r"\d+", row.replace(",", "")))) ==
              Counter(filter(None, figures)), row)


class Flood:
    """Many quick requests on one connection, each from another address unless one is given."""

    def __init__(self, client, address=None):
        self.client, self.address = client, address
        self.link = http.client.HTTPConnection("127.0.0.1", client.port, timeout=120)

    def ask(self, route):
        body = {"act": route.body_act or "none", "draft": {}}
        self.link.request(route.method, re.sub(r"\{\w+\}", str(next(NAMES)), route.path),
                          json.dumps(body) if route.method == "POST" else None,
                          {**self.client.headers,
                           "X-Forwarded-For": self.address or next(ADDRESSES)})
        answer = self.link.getresponse()
        return answer.status, answer.getheader("Retry-After"), answer.read()

    def use_up(self, route, most):
        return any(self.ask(route)[0] == 429 for _ in range(most))


def check_refused(flood, routes):
    for route in routes:
        status, wait, body = flood.ask(route)
        check(f"{route.name} refuses beyond its budget, and names another way",
              status == 429 and int(wait) > 0 and OTHER_WAY[route.door] in body.decode(),
              (status, body[:200]))


def walk_person(client, sign_in_again):
    """Uses up each budget through one of its routes, and finds all of them closed."""
    routes = [r for r in ROUTES if r.door == client.side and r.budget
              and r.budget.name != "sign_in" and not r.budget.requests_of_all]
    for budget in {route.budget.name: route.budget for route in routes}.values():
        own = [route for route in routes if route.budget is budget]
        cheapest = next((route for route in own if "{" in route.path), own[0])
        check(f"{client.side}: {budget.name} ends although the address changes",
              Flood(client).use_up(cheapest, budget.requests + 1))
    sign_in_again()
    check_refused(Flood(client), routes)
    check(f"{client.side}: a route that does not exist counts as a read",
          client.send_request("POST", "nothing", b"{}", is_unknown=True).status == 429)


def walk_stranger(client, doors):
    routes = [r for r in ROUTES if r.door in doors and r.budget and r.budget.requests_of_all
              and not r.path.endswith("/session/end")]
    for budget in {route.budget.name: route.budget for route in routes}.values():
        own = [route for route in routes if route.budget is budget]
        flood = Flood(client, next(ADDRESSES))
        for route in own:  # A new minute may begin at any moment, so each is used up by itself.
            check(f"{route.name} ends for one address",
                  flood.use_up(route, 2 * budget.requests + 1))
        check(f"{budget.name} stays open for another address", Flood(client).ask(own[0])[0] != 429)
    file = next(route for route in routes if route.budget.name == "stranger_file")
    check("changing addresses meet the total of all strangers",
          Flood(client).use_up(file, 2 * file.budget.requests_of_all + 1))


def check_uploads(clients, path, newcomer=None):
    first = clients[0]
    begun = [begin_upload(first, path) for _ in range(BUDGETS["upload"].at_once + 1)]
    refusals = [refusal for _, refusal in begun]
    check(f"{first.side}: one person has two unfinished uploads, and no more",
          refusals[:2] == [None, None] and refusals[2]
          and OTHER_WAY[first.side] in refusals[2]["detail"], refusals)
    begun += [begin_upload(client, path) for client in clients[1:] for _ in range(2)]
    held = sum(20 * MIB for _, refusal in begun if not refusal)
    check(f"{first.side}: all of them share one amount of memory",
          held == 20 * MIB * (len(clients) + 1), held)
    if newcomer:
        begun.append(begin_upload(newcomer, path, 3 * MIB))
        check("which keeps room for another's photograph", not begun[-1][1], begun[-1])
    for link, _ in begun:
        link.close()
    link, _ = until(lambda: begin_upload(first, path), lambda begun: not begun[1])
    link.close()


def complain(phone, n, file=None):
    """Files a complaint and withdraws it. Returns the refusal, if there is one."""
    status, said = phone.call("POST", "grievances", {"act": "receive", "reason": f"第 {n} 次"},
                              file and {"file/1": ("a.jpg", file)})
    if status == 200:
        status, said = phone.call("POST", f"grievances/{said['number']}/events",
                                  {"act": "withdraw", "reason": "不投诉了"})
    return None if status == 200 else said


def check_stored_budgets(chain, first, second):
    budget = BUDGETS["grievance"]
    refusals = [complain(first, n, photo(19 * MIB, n)) for n in range(6)]
    check("withdrawn complaints count with their bytes", refusals[:5] == [None] * 5
          and refusals[5] and "100 MB" in refusals[5]["detail"], refusals)
    check("he can still complain without a file", complain(first, 6) is None)
    refusals = [complain(second, n) for n in range(budget.day_steps // 2 + 1)]
    check("and with their steps", not any(refusals[:-1]) and refusals[-1]
          and "支行" in refusals[-1]["detail"], refusals[-2:])
    chain.stop("bank")
    chain.start("bank")
    second.start_session(id_number=second.number.lower(), password=PASSWORD)
    check("the count outlasts a restart and a sign-in", complain(second, 99))
    database = chain.databases["bank"]
    database.sql("UPDATE spending SET spent_on = spent_on - 1")
    check("the next day has its own budget", complain(second, 100) is None)
    database.sql(f"UPDATE spending SET steps = {budget.year_steps} WHERE steps > 20")
    check("a year has its limit too", "一年" in str(complain(second, 101)))
    database.sql("UPDATE spending SET spent_on = spent_on - 365")
    check("which ends after 365 days", complain(second, 102) is None)


def check_many_consents(phone):
    """Five authorisations for each of five loans take 50 steps: one to read and one to confirm."""
    path = f"loans/{until(lambda: phone.ask('consents')['loans'])[0]['id']}/consents"
    live = next(one for one in phone.ask(path)["authorisations"] if one["state"] == "live")
    answers = [phone.call("POST", path, {"act": act, "agreement": live["key"]})
               for act in ["foresee"] * 49 + ["withdraw"]]
    check("a customer with several loans can withdraw all his authorisations in a day",
          {status for status, _ in answers} == {200}, answers[-1])


def check_audit_lines(chain, name, door, most):
    """Thousands of requests have named thousands of objects and addresses."""
    chain.stop(name)
    lines = Counter(line["route"] for line in read_audit_entries(chain.databases[name].path)
                    if line.get("door") == door and line["route"] != f"POST /{door}/api/session")
    check(f"{door}: refusals and drafts add few lines to the audit log",
          0 < sum(lines.values()) < most, lines.most_common(5))


def check_bank(chain):
    desk, port = CaseCommands(chain), free_ports(1)
    append_lines(desk.config, f"pages_port: {port}")
    desk.set_up()
    numbers = list(dict.fromkeys(row["证件号码"] for row in parties(chain.folder / "overdue")))
    phones = [DefendantPhone(desk, port, number) for number in numbers[:4]]
    check_uploads(phones[:3], "grievances", phones[3])
    check_stored_budgets(chain, *phones[:2])
    check_many_consents(phones[2])
    walk_person(phones[0], phones[0].sign_in)
    check("another customer is not affected", phones[2].call("GET", "home")[0] == 200)
    walk_stranger(PageClient(port, "open"), ("open", "bank"))
    check_audit_lines(chain, "bank", "phone", 150)


def check_downloads(keeper):
    paper = keeper.submit("hand_in", photo(19 * MIB), name="流水", text="还款")[1]
    path = f"papers/{paper['number']}/file"
    begun = [begin_download(keeper, path) for _ in range(BUDGETS["file"].at_once + 1)]
    check("downloads that nobody reads are limited",
          [status for _, status in begun] == [200] * (len(begun) - 1) + [429], begun)
    for link, _ in begun:
        link.close()
    until(lambda: keeper.get(path)[0] == 200)


def check_whole_case(case, keeper):
    for mark in range(1, 5):
        assert keeper.submit("hand_in", photo(19 * MIB, mark), name="流水", text="还款")[0] == 200
    cover = open_embedded_archive(keeper.get("suit/case.html")[1]).read("说明.txt").decode()
    check("the whole case names the files that it leaves out", cover.count("请单独下载") == 4)
    case.add_docket_entry("clerk", "served", party=3)
    other = case.page.sign_in_defendant(case.number, GUARANTOR)
    begun = [begin_download(who, "suit/case.html") for who in (keeper, keeper, other)]
    check("one defendant's slow downloads leave room for another's",
          [status for _, status in begun] == [200] * 3, begun)
    links = [send_request_headers(keeper, "GET", "suit/report.pdf") for _ in range(12)]
    check("his parallel requests wait their turn, and none is refused",
          {link.recv(12) for link in links} == {b"HTTP/1.1 200"})
    for link in links + [link for link, _ in begun]:
        link.close()


def check_bodies(keeper):
    """A megabyte of empty objects takes 80 MB once it is parsed."""
    swollen = {"draft": {}, "more": [{}] * 250_000}
    status, said = keeper.call("POST", "draft", swollen)
    check("a body of countless values is refused",
          status == 413 and OTHER_WAY["party"] in said["detail"], (status, said))
    check("a stranger's too",
          PageClient(keeper.port, "party").call("GET", "entry", swollen)[0] == 413)
    text = {"draft": {"text": '\\",{[' * 20_000}}
    check("commas and brackets in a text are no values",
          keeper.call("POST", "draft", text)[0] == 200)


def check_full_memory(keeper):
    """Strangers' unfinished bodies leave no room for a long answer."""
    stranger, links = PageClient(keeper.port, "party"), []
    long = json.dumps({"draft": {"text": "答" * 8000}})

    def save():
        with closing(http.client.HTTPConnection("127.0.0.1", keeper.port, timeout=120)) as link:
            link.request("POST", "/party/api/draft", long, keeper.headers)
            answer = link.getresponse()
            return answer.status, answer.read().decode()

    def crowd_and_save():
        links.append(send_request_headers(stranger, "POST", "draft", f"Content-Length: {MIB}"))
        links[-1].sendall(b" " * (MIB - 1))
        return save()

    said = until(crowd_and_save, lambda answer: answer[0] == 503)[1]
    check("the server's own refusal names the paper too", OTHER_WAY["party"] in said, said)
    for link in links:
        link.close()
    until(lambda: save()[0] == 200)


def vary_accepted_requests(keeper):
    """check_audit_lines counts what these leave behind."""
    answers = {keeper.get(f"draft?reference={n}")[0] for n in range(50)}
    answers |= {keeper.call("POST", "draft", {"draft": {}, "reference": str(n)})[0]
                for n in range(50)}
    check("a reference that no route reads is ignored", answers == {200}, answers)
    form = multipart_body(b"{}", {}), f"multipart/form-data; boundary={BOUNDARY}"
    check("a form is no way to log a sign-out that has not happened",
          keeper.send_request("POST", "with-files/session/end", *form,
                              is_unknown=True).status == 404)


def check_endless_sign_ins(case):
    """The guarantor has used up her sign-ins. Each check of her right code is still a write."""
    code = case.post_defendant_action("clerk", 3, "hand_out")[1]["code"]
    client = PageClient(case.page.port, "party")
    client.headers["X-Forwarded-For"] = next(ADDRESSES)
    body = {"case_number": case.number, "number": GUARANTOR, "code": code}
    codes = [client.call("POST", "session", body)[1].get("code") for _ in range(61)]
    check("sign-ins beyond the budget count as failures of the address",
          codes == ["too_many"] * 60 + ["limit"], codes[-2:])


def check_court(chain):
    case = RegisteredSuit(chain)
    case.add_docket_entry("clerk", "served", party=2)
    keeper = case.sign_in_shopkeeper()
    check_uploads([keeper], "papers")
    check_downloads(keeper)
    check_whole_case(case, keeper)
    check_bodies(keeper)
    check_full_memory(keeper)
    vary_accepted_requests(keeper)
    walk_person(keeper, lambda: keeper.headers.update(case.sign_in_shopkeeper().headers))
    answer = case.post_defendant_action("clerk", 2, "hand_in", photo(0), name="收条",
                                        on=date_in_days(0))
    check("the clerk still enters what he hands in on paper", answer[0] == 200, answer)
    entries = [case.try_defendant_sign_in(ticket=case.page.get_sign_in_ticket(
        case.number, GUARANTOR)) for _ in range(BUDGETS["sign_in"].requests)]  # one is used
    check("sign-ins are limited too", {status for status, _ in entries[:-1]} == {200}
          and OTHER_WAY["party"] in entries[-1][1].get("detail", ""), entries[-1])
    check_endless_sign_ins(case)
    walk_stranger(PageClient(keeper.port, "party"), ("party",))
    check_audit_lines(chain, "court", "party", 50)


def main():
    check_table()
    with Consortium() as chain:
        check_bank(chain)
    with CourtPlatform() as chain:
        check_court(chain)
    check.finish()


if __name__ == "__main__":
    main()
