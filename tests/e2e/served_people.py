"""What two defendants read on their phones while the case system serves one after the other, hears,
judges and enforces. test_case_numbers.py runs it on a suit that has its number."""
import http.client
import json
import socket
import sqlite3
import time
import urllib.request
from collections.abc import Callable
from typing import Any

from test_suits import typed

PASSWORD = "a defendant's long password"
DAY_MS = 24 * 3600 * 1000


class Pages:
    """Somebody at the bank's pages, or at those for the phone."""

    def __init__(self, port: int, api: str) -> None:
        self.port, self.api = port, api
        self.headers = {"Content-Type": "application/json"}

    def is_open(self) -> bool:
        """A bank that starts answers commands before it opens its pages."""
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.port)) == 0

    def ask(self, path: str, body: Any = None) -> Any:
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)
        connection.request("POST" if body else "GET", f"{self.api}/{path}",
                           body and json.dumps(body), self.headers)
        answer = connection.getresponse()
        if cookie := answer.getheader("Set-Cookie"):
            self.headers["Cookie"] = cookie.split(";")[0]
        said = json.loads(answer.read())
        connection.close()
        return said


class Phone(Pages):
    """A defendant who has signed in."""

    def __init__(self, desk: Any, port: int, number: str) -> None:
        super().__init__(port, "/phone/api")
        self.number = number
        typed(f"{number}\n{PASSWORD}", "account", "add", "--config", desk.config,
              "--role", "borrower", "--by", "test")
        self.sign_in()

    def sign_in(self) -> None:
        until(self.is_open)
        self.ask("session", {"id_number": self.number, "password": PASSWORD})

    def standing(self) -> Any:
        return next((suit["standing"] for suit in self.ask("home")["suits"]), None)


def until(found: Callable[[], Any], seconds: int = 90) -> Any:
    end = time.monotonic() + seconds
    while not (value := found()) and time.monotonic() < end:
        time.sleep(0.1)
    return value


def two_people(desk: Any) -> tuple[str, list[str]]:
    """A suit against a borrower and his guarantor, and the numbers with which they sign in."""
    parties = next((desk.chain.folder / "overdue").rglob("party_*.txt"))
    rows = [line.split("|") for line in parties.read_text("gb18030").splitlines()]
    contract = next(row[1] for row in rows if row[2:3] == ["保证人"])
    suit = next(s for s in desk.ask("yu", "list")[1]["suits"] if s["contract_no"] == contract)
    return suit["reference"], [row[5] for row in rows if row[1:2] == [contract]]


def staff_pages(desk: Any, courts: Any) -> Pages:
    """An officer who has signed in, and is made when first needed."""
    typed(PASSWORD, "account", "add", "--config", desk.config, "--name", "head", "--person", "head",
          "--branch", "云汀分行", "--role", "officer", "--by", "test")
    staff = Pages(courts.pages_port, "/api")
    until(staff.is_open)
    staff.ask("session", {"user": "head", "password": PASSWORD})
    return staff


def check_service(desk: Any, courts: Any, check: Any) -> tuple[Phone, dict[str, str]]:
    """The first defendant, and which suit was served on him."""
    reference, numbers = two_people(desk)
    first, second = (Phone(desk, courts.pages_port, number) for number in numbers)

    def status() -> Any:
        return desk.ask("yu", "status", reference)[1]["suits"][0]["filings"][0]["status"]

    number = status()["case_number"]
    case = next(c["id"] for c in courts.cases() if c["number"] == number)

    def go_on(*codes: str) -> None:
        """The case system takes these steps, and the bank has heard of them."""
        before = len(status()["docket"])
        for _ in range(len(codes) - codes.count("concluded")):  # it comes with `effective`
            urllib.request.urlopen(f"http://127.0.0.1:{courts.case_port}/ajgl/tj",
                                   f"id={case}&fate=judged".encode(), timeout=60).close()
        told = until(lambda: (entries := status()["docket"][before:])[len(codes) - 1:] and entries)
        assert [entry["code"] for entry in told] == list(codes), told

    until(lambda: first.ask("home")["loans"] and second.ask("home")["loans"])
    go_on("fee_paid", "assigned")
    check("nobody is told of a suit before his service", not first.standing()
          and first.ask("home")["court_news"]["is_current"], first.ask("home"))
    go_on("served")
    check("the first sees it, with his own last day", first.standing()["stage"] == "served"
          and first.ask("home")["suits"][0]["has_one_day"], first.ask("home"))
    check("the other sees nothing yet", not second.standing()
          and second.ask(f"suits/{reference}")["status"] == 404, second.ask("home"))
    go_on("served", "hearing")
    check("both see hour and room of the hearing", all(
        "法庭" in (hearing := phone.standing()["hearing"])["room"] and hearing["at"]
        for phone in (first, second)), second.standing())
    shown = staff_pages(desk, courts).ask(f"filings/{reference}")["docket"][0]
    hearing_at = status()["docket"][-1]["when"]
    check("staff see it under its own day", (shown["on"], shown["hour"]) ==
          (hearing_at[:10], hearing_at[11:16]) and "法庭" in shown["room"], shown)
    go_on("decision", "decision_served", "decision_served")  # on the bank, then on him
    check("the days to appeal run for who has the judgment",
          first.standing()["appeal_by"] and not first.standing()["may_answer"]
          and second.standing()["stage"] == "judged", (first.standing(), second.standing()))
    check("each has his own last days, and not the bank's",
          [[day["code"] for day in phone.standing()["last_days"]] for phone in (first, second)]
          == [["appeal"], []], (first.standing(), second.standing()))
    go_on("decision_served", "concluded", "effective", "enforcement")
    check("and the day for paying", [day["code"] for day in second.standing()["last_days"]]
          == ["perform"], second.standing())
    check("a concluded suit is enforced", first.standing()["stage"] == "enforced")
    return first, {"reference": reference, "court": status()["court"], "number": numbers[0]}


def check_silence(chain: Any, phone: Phone, check: Any) -> None:
    """The courts' platform is away, and was last read more than a day ago."""
    chain.kill("court")
    chain.stop("bank")
    with sqlite3.connect(chain.chain / "bank/bank.sqlite") as db:
        db.execute("UPDATE court_feed SET read_ms = read_ms - ?", (DAY_MS + 1000,))
    db.close()
    chain.start("bank")
    chain.wait_ready()
    phone.sign_in()
    home = phone.ask("home")
    check("what is older than a day is not current, and is still shown",
          not home["court_news"]["is_current"] and home["suits"], home)
