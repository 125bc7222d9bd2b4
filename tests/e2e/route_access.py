"""Every row of the route table, asked through the real doors by everybody: nobody, each role, near
and far. Another role is refused; a thing out of reach is answered as one that is not there; the
right person is neither. test_case_numbers.py runs it on a suit that was served."""
import base64
import http.client
import json
import re
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any
from urllib.parse import quote

from support import schemas
from support.bank.case_commands import run_with_stdin
from support.consortium import free_ports, run
from support.court.court_client import SigningKey, signed_headers
from support.court.registered_suit import date_in_days
from support.http_api.route_table import ROUTES, Route
from support.page_client import PREFIXES, customer_port
from support.robots.fake_robot import PIXEL, FakeRobot, UnixHttpConnection
from support.suits.defendant_phone_checks import PASSWORD
from support.waiting import until

Answer = tuple[int, str]
STRANGER = "379999198704120115"  # has no loan
NEVER = 999999  # a version that nobody has seen, so that no act is carried out

# The thing that a name in a template stands for, by the segment before it.
NAMED = {"batches": "batch", "loans": "loan", "suits": "suit", "filings": "suit", "papers": "suit",
         "recognitions": "scan", "tasks": "stopped", "pictures": "picture", "questions": "question",
         "exports": "flow",  # names none; web/test_permissions.py checks who reaches an export
         "downloads": "flow",  # names none; court/test_file_list.py checks who reaches one
         "records": "record", "notices": "letter", "motions": "motion", "settlements": "loan",
         "evidence": "record", "receipts": "record", "originals": "record", "flows": "flow"}
PLAIN = {"organisation": "ccb.sd", "name": "complaint.pdf", "number": "1", "page": "1",
         "sm3": "0" * 64, "place": "4", "step": "1", "month": "2026-01"}
# What else names a thing: the query, or the body. $suit stands for that thing.
SAID: dict[str, Any] = {
    "POST /api/drafts": {"loans": ["$loan"]},
    "POST /api/reviews": {"suits": [{"reference": "$suit", "version": NEVER}]},
    "POST /api/reveal": {"loan": "$loan", "field": "borrower.name", "reason": "核对身份"},
    "POST /api/exports": {"contracts": "$contract", "kind": "存证证书", "reason": "监管检查"},
    "POST /api/loans/find": {"text": "$contract"},
    "POST /api/notices/write": {"loans": ["$loan"], "kind": "demand"},
    "POST /api/notices/print": {"numbers": ["$letter"]},
    "POST /api/notices/{id}/events": {"act": "arrived", "on": "2020-01-01"},
    "POST /api/filings/site": {"references": ["$suit"]},
    "POST /api/hand-ins": {"references": ["$suit"]},
    "POST /api/progress-rows": {"references": ["$suit"], "step": "accepted"},
    "POST /api/filings/withdraw": "?reference=$suit",
    "POST /api/filings/amend": "?reference=$suit",
    "POST /api/filings/done": {"filing": "$suit", "task": "none"},
    "POST /api/seals": {"references": ["$suit"], "act": "vouch"},
    "GET /api/seal-prints": "?references=$suit",
    "POST /api/restored/take": {"reference": "none", "contract_no": "$contract"},
    "POST /api/recognitions/check": {"id": "$scan"},
    "POST /api/recognitions/confirm": {"id": "$scan"},
    "POST /api/recognitions/drop": {"id": "$scan"},
    "POST /api/robots/collect": {"contracts": ["$contract"]},
    "POST /api/robots/reply": {"question": "$question", "answer": "x" * 9999},
    "POST /api/robots/stop": {"tasks": ["$running"]},
    "POST /api/robots/again": {"tasks": ["$stopped"]},
    "POST /api/notices": f"?organisation=ccb.sd&reference=$suit&version={NEVER}",
    "POST /api/rulings": f"?organisation=ccb.sd&reference=$suit&version={NEVER}&act=refuse",
    "POST /api/attendance": {"cases": [{"organisation": "ccb.sd", "reference": "$suit"}]},
    "POST /api/pretrial/notices": {"cases": [{"organisation": "ccb.sd", "reference": "$suit"}]},
    "POST /api/pretrial/doubts": {"cases": [{"organisation": "ccb.sd", "reference": "$suit"}],
                                  "code": "hearing"},
    "POST /api/judgments/drafts": {"cases": [{"organisation": "ccb.sd", "reference": "$suit"}]},
    "POST /api/judgments/sealed": {"cases": [{"organisation": "ccb.sd", "reference": "$suit"}]},
    "POST /api/downloads": {"cases": [{"organisation": "ccb.sd", "reference": "$suit"}],
                            "scope": "all"},
    "POST /control/court": {"reference": "$suit"},
    "POST /control/court:list": {"state": "concluded"},
    # An incomplete or late request changes nothing, but shows who reaches the suit.
    **{f"POST /control/cases:{act}": {"reference": "$suit"} for act in (
        "show", "status", "approve", "return", "drop", "check", "seal", "file", "handed-in",
        "withdraw", "amend")},
    "POST /control/cases:draft": {"contract_no": "$contract"},
    "POST /control/cases:done": {"reference": "$suit", "task": "none"},
    "POST /control/cases:take": {"reference": "none", "contract_no": "$contract"},
    "POST /control/robots:collect": {"contracts": ["$contract"]},
    "POST /control/robots:reply": {"question": "$question", "answer": "x" * 9999},
    "POST /control/robots:stop": {"task": "$stopped"},  # which the page has started again
    "POST /control/robots:again": {"task": "$stopped"},
    "POST /control/robots:file": {"reference": "$suit"},
}
# They name no thing, and show each his own.
LISTS = {"GET /api/intake/batches", "GET /api/today", "GET /api/suits", "GET /api/filings",
         "GET /api/recognitions", "GET /api/robots", "GET /api/robots/waiting",
         "GET /api/robots/rounds", "GET /api/robots/flows", "GET /api/robots/flows/{id}",
         "GET /api/notices", "GET /api/motions", "GET /phone/api/consents",
         "GET /api/counts", "GET /api/inbox", "POST /control/court:list",
         "POST /control/cases:list", "POST /control/robots:list"}
# Lists that are empty for everybody here, and what a filer hands in anew.
WITHOUT_THING = {"GET /api/cases", "GET /api/judgments", "GET /api/forwards", "GET /api/imports",
                 "POST /api/delivered-papers",
                 "GET /api/pretrial", "GET /api/pretrial/choices", "GET /api/applications",
                 "GET /api/downloads/{id}", "POST /api/downloads/{id}/imported",
                 *(route.name for route in ROUTES if route.path.startswith("/api/accounts")),
                 # web/test_court_day.py checks whose suits these show.
                 "GET /api/batches", "POST /api/batches", "POST /api/batches/accept",
                 "GET /api/appeals", "POST /api/appeals/find",  # test_appeals.py checks these.
                 "GET /api/late", "POST /api/inbox/find", "POST /api/transfers/find",
                 "GET /api/transfers", "GET /api/chain", "POST /control/court:chain",
                 *(route.name for route in ROUTES if route.act.act.startswith("log.")),
                 "GET /api/exports", "POST /api/exports/{id}/events", "POST /api/exports/{id}/file",
                 "POST /api/import", "POST /v1/check", "POST /v1/filings", "GET /v1/filings",
                 "POST /v1/kept", "POST /v1/records", "POST /v1/files",
                 "PUT /v1/files/{sm3*}", "GET /v1/files/{sm3*}", "GET /api/intake/strays",
                 "GET /api/today/colleagues", "POST /api/today/hand", "POST /api/today/seen",
                 # test_handovers.py checks whose suits these reach.
                 "GET /api/officers", "POST /api/handovers/form", "POST /api/handovers",
                 "GET /api/today/steps",  # desk/course.test.js checks whose suits it shows.
                 "GET /api/enforcement",  # web/test_reports.py checks whose suits it shows.
                 # test_case_import.py checks whose memos these show.
                 "GET /api/memos", "GET /api/memos/texts", "GET /api/memos/labels",
                 "GET /api/property",  # test_case_property.py checks whose things it shows.
                 "GET /api/callers", "POST /api/callers", "POST /api/callers/{name}/events",
                 "GET /api/hearings", "GET /api/hearings/calendar", "GET /api/settlements",
                 "GET /api/agreements", "GET /api/consents", "POST /api/consents/{number}/events",
                 "POST /api/agreements/{number}/events",
                 "GET /api/loans/{id}/consents/{number}/copy",  # Its role reaches every loan.
                 "GET /api/reviews", "GET /api/waivers", "GET /api/seals", "POST /api/settings",
                 "GET /api/progress-steps"}
# test_procedures.py checks who reaches a complaint.
WITHOUT_THING |= {route.name for route in ROUTES
                  if re.search("/(api|control)/(grievances|compensations|incidents|exit)",
                               route.path)}
# A backup is of the whole bank.
WITHOUT_THING |= {"POST /api/backup", "GET /api/backup/file"}
# test_case_import.py checks who reaches an import.
WITHOUT_THING |= {route.name for route in ROUTES if "/case-imports" in route.path}
# test_reports.py checks who reaches a figure or a fee.
WITHOUT_THING |= {route.name for route in ROUTES if route.act.act.startswith(("fee.", "report."))}
GHOSTS = {"batch": NEVER, "loan": "A" * 22, "suit": "NO-SUIT", "contract": "NO-CONTRACT",
          "scan": NEVER, "stopped": NEVER, "running": NEVER, "picture": NEVER, "question": NEVER,
          "letter": "NO-LETTER"}


@dataclass
class Person:
    role: str
    place: str = "near"  # to the things; or far, or house
    headers: dict[str, str] = field(default_factory=dict)
    said: dict[str, str] = field(default_factory=dict)  # name and password, at a socket
    key: Any = None


def send(places: dict[str, Any], door: str, method: str, target: str, body: Any,
         headers: dict[str, str]) -> Any:
    """Not by PageClient, because all interfaces get the same request with chosen headers."""
    at = places[door]
    connection = (http.client.HTTPConnection("127.0.0.1", at, timeout=120) if isinstance(at, int)
                  else UnixHttpConnection(at))
    connection.request(method, target, body, headers)
    answer = connection.getresponse()
    content = answer.read()
    connection.close()
    if door in PREFIXES and target.startswith(PREFIXES[door]):
        schemas.api(door).check(method, target, answer.status, answer.headers, content,
                                may_be_unknown=False)
    return answer.status, content.decode(errors="replace"), answer.getheader("Set-Cookie")


class RouteClients:
    def __init__(self, chain: Any) -> None:
        """Before anything else is added to the configurations."""
        self.chain, port = chain, free_ports(2)
        self.bank, self.court = chain.chain / "bank", chain.chain / "court-high"
        self.filer = SigningKey(chain.folder / "other.pem", "other.sd")
        self.things: dict[str, Any] = {"flow": "loan-ledger"}
        self.at = {"court": port, "calls": port + 1, "push": chain.api_port,
                   "filing": chain.base_port + 5, "bank socket": chain.socket,
                   "court socket": self.court / "court.sock",
                   "robot socket": self.bank / "robots.sock"}
        with open(self.court / "platform.yaml", "a", encoding="utf-8") as config:
            config.write(f"  - key: {self.filer.vkey}\npages_port: {port}\n")
        with open(self.bank / "config.yaml", "a", encoding="utf-8") as config:
            config.write(f"court_call_port: {port + 1}\ncourt_call_base: https://bank.example\n"
                         "robot_socket: robots.sock\nrecognition: nowhere\n")

    # --- people

    def sign_in(self, door: str, person: Person, said: dict[str, str]) -> Person:
        path = "/phone/api/session" if door == "phone" else "/api/session"
        status, text, cookie = send(self.at, door, "POST", path, json.dumps(said), {})
        assert status == 200, text
        person.headers = {"Cookie": cookie.split(";")[0], "X-Csrf-Token": json.loads(text)["csrf"]}
        return person

    def staff(self, door: str, role: str, place: str, unit: str) -> Person:
        command = (["account", "add", "--config", self.bank / "config.yaml"] if door == "bank"
                   else ["court", "account", "add", "--config", self.court / "platform.yaml"])
        name = f"{role}-{place}"
        run_with_stdin(PASSWORD, *command, "--name", name, "--person", name, "--branch", unit,
                       "--role", role, "--by", "test")
        said = {"user": name, "password": PASSWORD}
        return self.sign_in(door, Person(role, place, said=said), said)

    def customer(self, number: str, place: str) -> Person:
        run_with_stdin(f"{number}\n{PASSWORD}", "account", "add",
                       "--config", self.bank / "config.yaml", "--role", "borrower", "--by", "test")
        return self.sign_in("phone", Person("borrower", place),
                            {"id_number": number, "password": PASSWORD})

    def gather_people(self, sub_branch: str, court: str, number: str) -> dict[str, list[Person]]:
        """Those who do not reach come first: the others change things."""
        nobody = Person("nobody")
        bank = [nobody, *(self.staff("bank", *who) for who in (
            ("clerk", "near", sub_branch), ("officer", "far", "别处支行"),
            ("reviewer", "far", "别处支行"), ("officer", "near", sub_branch),
            ("reviewer", "near", sub_branch), ("operator", "house", "云汀分行"),
            ("chief", "house", "云汀分行"), ("reviewer", "house", "云汀分行")))]
        desk = [nobody, *(self.staff("court", *who) for who in (
            ("officer", "near", court), ("clerk", "far", "鲁9999"), ("judge", "house", "鲁"),
            ("clerk", "near", court), ("judge", "near", court)))]
        phone = [self.customer(STRANGER, "far"), self.customer(number, "near")]

        def under(cookie: str, other: Person) -> Person:
            """A session of one door is none at another."""
            return Person("nobody", headers={**other.headers, "Cookie": re.sub(
                r"^\w+", cookie, other.headers["Cookie"])})

        return {"bank": [under("bank_session", phone[1]), *bank], "court": desk,
                "phone": [nobody, under("phone_session", bank[-1]), *phone], "open": [nobody],
                "push": [Person("caller")], "calls": [nobody],
                "filing": [nobody, Person("filer", "far", key=self.filer)],
                "bank socket": bank, "court socket": desk,
                "robot socket": [Person("robot")]}

    # --- things

    def page(self, who: Person, path: str, body: Any = None) -> Any:
        content = json.dumps(body) if isinstance(body, dict) else body
        status, text, _ = send(self.at, "bank", "GET" if body is None else "POST", "/api/" + path,
                               content, who.headers)
        assert status == 200, (path, text)
        return json.loads(text)

    def make_batch(self, who: Person) -> None:
        upload = self.page(who, "intake/uploads", {})["upload"]
        self.page(who, f"intake/files?upload={upload}&part=rows&number=1", b"a|b\n1|2\n")
        self.things["batch"] = self.page(who, "intake/batches", {
            "upload": upload, "batches": [{"number": 1, "name": "repayment_1.txt"}]})["batches"][0]

    def let_robots_work(self, who: Person) -> None:
        """A scan that they have brought; then a task that has stopped, and one that asks."""
        login = self.chain.folder / "login"
        login.write_text("地址: http://127.0.0.1:1/\n用户: r\n", encoding="utf-8")
        login.chmod(0o600)
        for system in ("信贷台账", "影像平台", "客户系统"):
            run("robot", "account", system, "r", "--by", "test", "--account", login,
                "--socket", self.chain.socket)
        robot = FakeRobot(self.at["robot socket"], None, None, None)
        call: Callable[..., Any] = robot.call
        pixel, contract = base64.b64encode(PIXEL).decode(), self.things["contract"]

        def lease() -> Any:
            task = call("lease", browser="1", version="1").get("task")
            robot.lease = task and task["lease"]
            return task

        self.page(who, "robots/collect", {"contracts": [contract]})
        while task := lease():
            values: Any = {"合同": {"合同编号": contract}}
            if task["flow"] == "image-archive":
                values = {"影像": [{"名称": "a.png", "编号": call(
                    "file", task=task["id"], kind="download", name="a.png",
                    content=pixel)["number"]}]}
            call("end", task=task["id"], outcome="done", steps=[],
                 result={"values": values, "readings": [], "unknown": []})
        assert until(lambda: self.page(who, "recognitions")["reading"])
        self.page(who, "robots/collect", {"contracts": [contract]})
        stopped = lease()["id"]
        picture = call("file", task=stopped, kind="picture", name="a", content=pixel)["number"]
        call("end", task=stopped, outcome="stopped", why="?", steps=[])
        running = lease()["id"]
        self.things |= {"scan": 1, "stopped": stopped, "picture": picture, "running": running,
                        "question": call("ask", task=running, text="?", picture=pixel)["question"]}

    # --- asking

    def ask(self, route: Route, who: Person, things: dict[str, Any]) -> Answer:
        """Without what only repeats the question."""
        def named(found: re.Match[str]) -> str:
            before, name = found[1], found[2]
            thing = "suit" if name == "reference" else NAMED.get(before, "")
            return f"{before}/{PLAIN.get(name) or things[thing]}"

        said = SAID.get(route.name, SAID.get(route.name.split(":")[0], {}))
        query, body = (said, {}) if isinstance(said, str) else ("", said)
        path = route.path
        while "{" in path:
            path = re.sub(r"([^/]+)/\{(\w+)\}", named, path, count=1)
        target = quote(path) + re.sub(r"\$(\w+)", lambda m: quote(things[m[1]]), query)
        body = {"version": NEVER, "act": route.body_act or "accept", route.required_field or "": 1,
                **body, **(who.said if "socket" in route.door else {})}
        text = re.sub(r'"\$(\w+)"', lambda m: json.dumps(things[m[1]]), json.dumps(body))
        content = b"" if route.method == "GET" else b"%PDF-" if query else text.encode()
        headers = who.headers if who.key is None else signed_headers(
            who.key, route.method, target, content, "application/json")
        status, text, _ = send(self.at, route.door, route.method, target, content, headers)
        for name in ("loan", "suit", "contract"):
            text = text.replace(things[name], name)
        return status, re.sub(r'"(request_id|instance)":"[^"]*"', "", text)


def is_admitted(route: Route, who: Person) -> bool:
    if route.act.act == "account.self":
        return who.role != "nobody"
    if route.name.startswith("GET") and route.path.endswith("/session"):
        return who.role != "nobody"
    return who.role in route.act.roles or (route.asks == "nothing" and who.role != "robot")


def is_refusal(route: Route, who: Person, answer: Answer) -> bool:
    """With the status, code and words that this door has for him."""
    status, text = answer
    if who.role == "nobody":
        return (status == 403 and "密码错误" in text) if "socket" in route.door else status == 401
    if who.role == "robot":
        return status == 403 and "仅供机器人" in text
    code, words = (("role", "当前角色无权办理此操作") if route.asks == "role"
                   else ("GZ_DENIED", route.act.refusal))
    return status == 403 and (json.loads(text)["code"], json.loads(text)["detail"]) == (code, words)


def has_scope(route: Route) -> bool:
    if route.door == "phone":
        return route.act.act != "session"
    return (route.act.reach != "any" and route.asks != "nothing"
            and route.door in ("bank", "bank socket", "court", "court socket", "filing"))


def is_in_scope(route: Route, who: Person) -> bool:
    if route.act.reach == "house":
        return who.place == "house"
    if who.place == "house":
        return route.door.startswith("bank")  # the high court is a court like others
    return who.place == "near" and (route.act.reach != "own" or who.role == "officer")


def is_barred(route: Route, who: Person) -> bool:
    """His role is admitted, and he is refused all the same."""
    if route.door in ("court", "bank", "bank socket") and has_scope(route) and (
            route.act.reach == "house"):
        return not is_in_scope(route, who)
    # An officer drops his own draft alone, and the suit is another's.
    return (route.door.split()[0], route.act.act, who.role, who.place) == (
        "bank", "suit.drop", "officer", "near") and "/motions/" not in route.path


def scope_fault(doors: RouteClients, route: Route, answers: list[tuple[Person, Answer]]) -> str:
    """What is wrong, or nothing."""
    near = [answer for who, answer in answers if is_in_scope(route, who)]
    far = [(who, answer) for who, answer in answers if not is_in_scope(route, who)]
    if {route.name, route.name.split(":")[0]} & WITHOUT_THING:
        return ""
    if route.name in LISTS or route.path.endswith("/home"):
        leaks = [a for _, a in far if a[0] != 200 or a in near or re.search(
            r'"(suit|contract|loan)"[,}\]]', a[1])]
        return f"a list shows {leaks} to who is far" if leaks or not far else ""
    if "{" not in route.path and not {route.name, route.name.split(":")[0]} & set(SAID):
        return "nothing tells which thing it is about: add it to SAID, LISTS or WITHOUT_THING"
    ghosts = [doors.ask(route, who, doors.things | GHOSTS) for who, _ in far]
    if route.act.act == "robot.collect":  # which has other words for an unknown contract
        words = "合同不存在，或不是本支行的逾期贷款"
        ghosts = [(status, re.sub('该合同无存证记录[^"]*', words, text)) for status, text in ghosts]
    if not far or ghosts != [answer for _, answer in far]:
        return f"out of reach {[answer for _, answer in far]}, not there {ghosts}"
    return f"the right person is told {near}" if near and all(a in ghosts for a in near) else ""


def walk_route(doors: RouteClients, route: Route, people: list[Person]) -> str:
    admitted = []
    for who in people:
        answer = doors.ask(route, who, doors.things)
        if not is_admitted(route, who):
            if not is_refusal(route, who, answer):
                return f"{who.role} {who.place} is told {answer}"
            continue
        is_refused = answer[0] in (401, 403) and "其他法官承办" not in answer[1]  # not for his role
        if is_refused != is_barred(route, who) or '该地址不存在"' in answer[1]:
            return f"{who.role} {who.place} is told {answer}"
        admitted.append((who, answer))
    return scope_fault(doors, route, admitted) if has_scope(route) else ""


def check_moved_loan(doors: RouteClients, near: Person, far: Person, check: Any) -> None:
    """Its sub-branch is corrected to that of the far officer."""
    contract, suit = doors.things["contract"], doors.things["suit"]

    def sees(who: Person) -> tuple[bool, bool]:
        opened = send(doors.at, "bank", "GET", f"/api/filings/{suit}", None, who.headers)[0] == 200
        return opened, suit in [row["reference"] for row in doors.page(who, "suits")["suits"]]

    found = run("find", "--socket", doors.chain.socket, "--contract", contract, "--json").stdout
    record = next(r for r in map(json.loads, found.splitlines()) if r["kind"] == "loan.contract")
    pushed = send(doors.at, "push", "POST", "/v1/evidence", json.dumps({
        "event_number": "MOVED", "source": "demo", "kind": "evidence.correction",
        "matter": contract, "fields": {
            "contract_no": contract, "corrects": record["event_number"], "field": "sub_branch",
            "value": "别处支行", "reason": "录入有误",
            "occurred_at": datetime.now().astimezone().isoformat(timespec="seconds")}}),
        {"Content-Type": "application/json"})
    seen = sees(near), sees(far)
    check("a corrected sub-branch counts at once, also in lists",
          seen == ((False, False), (True, True)), (pushed, seen))


def walk_sent_up(doors: RouteClients, route: Route, above: list[Person],
                 others: list[Person]) -> str:
    """What is wrong, or nothing. Some requests are refused before the case is looked for."""
    for who in (who for who in above + others if is_admitted(route, who)):
        answer, ghost = (doors.ask(route, who, doors.things | some) for some in ({}, GHOSTS))
        if who in others or answer == ghost:
            is_right = answer == ghost and (who in others or answer[0] != 404)
        else:
            is_right = (answer[0] == 403) != (route.act.act == "desk.read")
        if not is_right:
            return f"{who.role} {who.place} is told {answer}"
    return ""


def check_sent_up(doors: RouteClients, desk: list[Person], check: Any) -> None:
    """The higher court reads the case and changes nothing, and no other court finds it."""
    for step in ({"code": "jurisdiction_ruled", "party": 1, "way": "direct", "on": date_in_days(0)},
                 {"code": "appeal", "party": 1}, {"code": "sent_up"}):
        said = send(doors.at, "court", "POST", f"/api/cases/ccb.sd/{doors.things['suit']}/docket",
                    json.dumps(step), desk[-1].headers)
        assert said[0] == 200, said
    above = [doors.staff("court", role, "above", "鲁99") for role in ("clerk", "judge")]
    others = [who for who in desk if who.place in ("far", "house")]
    routes = [r for r in ROUTES if r.door in ("court", "court socket") and has_scope(r)
              and r.name not in LISTS | WITHOUT_THING and r.act.reach != "house"]
    wrong = {r.name: said[:400] for r in routes if (said := walk_sent_up(doors, r, above, others))}
    check(f"{len(routes)} routes open a case that was sent up to the higher court alone",
          len(routes) > 50 and not wrong, json.dumps(wrong, ensure_ascii=False, indent=1))


def check_masked(doors: RouteClients, staff: list[Person], borrower: str, check: Any) -> None:
    paths = ["robots", "robots/rounds", f"robots/tasks/{doors.things['stopped']}"]
    operator, chief = (json.dumps([doors.page(who, path) for path in paths], ensure_ascii=False)
                       for who in staff if who.role in ("operator", "chief"))
    contract = doors.things["contract"]
    check("an operator sees of robots' loans what is masked, a chief all",
          contract[-6:] in operator and contract not in operator and borrower not in operator
          and contract in chief and borrower in chief, (operator, chief))


def prepare_step(doors: RouteClients, asker: Person, path: str, act: str) -> str:
    """Staff withdraw only what a second person has entered. Returns the case's path."""
    if act == "withdraw":
        doors.page(asker, f"{path}/events", {"act": "ask_withdrawal", "reason": "已和解"})
    return path


def check_customer_steps(doors: RouteClients, people: dict[str, list[Person]], number: str,
                         check: Any) -> None:
    """Withdrawing and restarting share their routes with steps that all staff may enter."""
    customer, contract = people["phone"][-1], doors.things["contract"]
    staff = [who for who in people["bank"] if who.place != "far"
             and who.role not in ("nobody", "clerk")]
    staff += [doors.staff("bank", role, "house", "云汀分行")
              for role in ("treasurer", "protection")]
    asker = doors.staff("bank", "protection", "second", "云汀分行")

    def on_phone(method: str, path: str, body: Any = None) -> Any:
        status, text, _ = send(doors.at, "phone", method, f"/phone/api/{path}",
                               body and json.dumps(body), customer.headers)
        assert status == 200, text
        return json.loads(text)

    def is_taken(door: str, who: Person, path: str, step: dict[str, str]) -> bool:
        if door == "bank":
            status = send(doors.at, door, "POST", f"/api/{path}/events", json.dumps(step),
                          who.headers)[0]
            assert status in (200, 403), (who, status)
            return status == 200
        name, case = path.split("/")
        return run_with_stdin(PASSWORD, name[:-1], step["act"], case, *(
            f"{key}={value}" for key, value in step.items() if key != "act"),
            "--user", who.said["user"], "--socket", doors.chain.socket).returncode == 0

    def begin(name: str, act: str = "") -> str:
        first = {"act": "receive", "channel": "letter"} if name == "grievances" else {
            "act": "claim", "loss": "10"}
        path = name + "/" + doors.page(staff[0], name, first | {
            "reason": "半夜催收", "loan": contract, "person": number})["number"]
        return prepare_step(doors, asker, path, act)

    handlers = {"protection", "chief"}
    for name, step, roles in (
            ("grievances", {"act": "add", "whose": "staff"}, {who.role for who in staff}),
            ("grievances", {"act": "add", "whose": "customer"}, handlers),
            ("grievances", {"act": "add", "whose": "authority"}, handlers),
            ("grievances", {"act": "ask_withdrawal"}, handlers),
            ("compensations", {"act": "ask_withdrawal"}, handlers),
            ("grievances", {"act": "withdraw"}, handlers),
            ("compensations", {"act": "withdraw"}, handlers)):
        for door in ("bank", "bank socket"):
            path, taken = begin(name, step["act"]), set()
            for who in staff:
                if is_taken(door, who, path, step | {"reason": "已和解"}):
                    taken.add(who.role)
                    last, path = path, path if step["act"] == "add" else begin(name, step["act"])
            check(f"{door}: {step} of {name} is taken by {sorted(roles)}", taken == roles, taken)
        newest = on_phone("GET", last)["story"][0]
        check("and the phone says that the bank entered it",
              newest["what"].endswith("（由银行登记）")
              and ("可以重新提交" in newest["says"]) == (step["act"] == "withdraw"), newest)
    path = begin("grievances")
    offered = {act["key"]: act for act in doors.page(staff[0], path)["acts"]}
    check("an officer is offered only the internal note", list(offered) == ["add"]
          and offered["add"]["fields"][0]["choices"] == ["内部备注"], offered)
    for act in ("add", "withdraw"):
        on_phone("POST", f"{path}/events", {"act": act, "reason": "已和解"})
    check("the customer takes both steps in his own name",
          [step["what"] for step in on_phone("GET", path)["story"][:2]] == ["撤回投诉", "补充情况"])


def check_commands_on_many(doors: RouteClients, staff: list[Person], check: Any) -> None:
    """These forms of the commands name no suit, or several, so the walk does not reach them."""
    far, near = (next(who for who in staff if (who.role, who.place) == ("officer", place))
                 for place in ("far", "near"))
    suit, papers = doors.things["suit"], doors.chain.folder / "papers"

    def case(who: Person, *words: Any) -> str:
        done = run_with_stdin(PASSWORD, "case", *words, "--user", who.said["user"],
                              "--socket", doors.chain.socket)
        return done.stdout + done.stderr

    def draft(who: Person, loan: str) -> str:
        body = json.dumps({"act": "draft", "loans": [loan], **who.said})
        return send(doors.at, "bank socket", "POST", "/control/cases", body, {})[1]

    for who in far, near:
        listed = json.loads(case(who, "list", "--json"))
        page = doors.page(who, "suits")
        check(f"the {who.place} officer's command lists what his page lists", all(
            sorted(row["contract_no"] for row in listed[part])
            == sorted(row["contract_no"] for row in page[part]) for part in ("suits", "loans")),
            (listed, page))
    check("the status of all suits leaves out another sub-branch's",
          [suit in case(who, "status") for who in (far, near)] == [False, True])
    said = [case(far, "show", suit, option, papers) for option in ("--files", "--into")]
    check("its papers are not written",
          all("不存在" in one for one in said) and not list(papers.rglob("*.pdf")), said)
    check("nor is its loan drafted by its ID",
          (drafted := draft(far, doors.things["loan"])) == draft(far, GHOSTS["loan"]), drafted)


def check_route_access(doors: RouteClients, pages_port: int, served: dict[str, str],
                       check: Any) -> None:
    """served: the suit's reference and court, and the identity number of its borrower."""
    doors.at |= {"bank": pages_port, "open": pages_port, "phone": customer_port(pages_port)}
    house = doors.staff("bank", "officer", "house", "云汀分行")
    suit = doors.page(house, f"suits/{served['reference']}")
    listed = doors.page(house, "suits")
    row = next(s for s in listed["suits"] if s["reference"] == served["reference"])
    doors.things |= {"suit": row["reference"], "contract": row["contract_no"], "loan": suit["id"],
                     "record": suit["suit"]["evidence"][0]["id"]}
    people = doors.gather_people(row["sub_branch"], served["court"], served["number"])
    officer = next(p for p in people["bank"] if (p.role, p.place) == ("officer", "near"))
    doors.make_batch(officer)
    doors.things["letter"] = doors.page(officer, "notices/write", {
        "loans": [suit["id"]], "kind": "demand"})["letters"][0]["number"]
    doors.things["motion"] = doors.page(officer, f"suits/{row['reference']}/motions", {
        "kind": "preservation", "amount": "1000.00", "other": "一处房产"})["motion"]["reference"]
    doors.let_robots_work(officer)
    check_masked(doors, people["bank"], row["borrower"], check)
    check_customer_steps(doors, people, served["number"], check)
    check_commands_on_many(doors, people["bank"], check)
    wrong: dict[str, str] = {}

    def walk(routes: list[Route]) -> None:
        wrong.update({f"{route.door}: {route.name}": said[:600] for route in routes
                      if (said := walk_route(doors, route, people[route.door]))})

    # test_party.py walks the defendants' routes, and test_signed_port.py the bank's tickets.
    walked = [r for r in ROUTES if r.door != "party" and r.path != "/v1/tickets"]
    # Signing in has been done by all; signing out comes last.
    walk([r for r in walked if r.method == "GET" or r.act.act != "session"])
    check_sent_up(doors, people["court"], check)
    check_moved_loan(doors, officer, people["bank"][3], check)
    walk([r for r in walked if r.path.endswith("/session/end")])
    check(f"{len(walked)} routes admit the right people, and them alone", not wrong,
          json.dumps(wrong, ensure_ascii=False, indent=1))
