"""Checks what two defendants see on their phones while the case system serves them in turn, and
then hears, judges and enforces the case. test_case_numbers.py runs it on a registered suit."""
import json
import urllib.request
from collections.abc import Callable
from datetime import datetime, timedelta, timezone
from decimal import Decimal
from typing import Any

from support.bank.case_commands import run_with_stdin
from support.case_system_events import report_case_event
from support.court.registered_suit import date_in_days
from support.evidence_client import Api
from support.page_client import PageClient
from support.suits import motions
from support.suits.operative_forms import OfficerForm
from support.waiting import settle, until

PASSWORD = "a defendant's long password"
CHINA = timezone(timedelta(hours=8))
DAY_MS = 24 * 3600 * 1000


class BankJsonClient(PageClient):
    """A client of the bank's staff API or phone API."""

    def ask(self, path: str, body: Any = None) -> Any:
        """Returns the response's body, even for an error."""
        return self.call("POST" if body else "GET", path, body)[1]


class DefendantPhone(BankJsonClient):
    """A client of the bank's phone API, signed in as a defendant."""

    def __init__(self, desk: Any, port: int, number: str) -> None:
        super().__init__(port, "phone")
        self.number = number
        run_with_stdin(f"{number}\n{PASSWORD}", "account", "add", "--config", desk.config,
                       "--role", "borrower", "--by", "test")
        self.sign_in()

    def sign_in(self) -> None:
        self.start_session(id_number=self.number, password=PASSWORD)

    def suit_status(self) -> Any:
        """Returns the status of the first suit on this defendant's home page, or None."""
        return next((suit["standing"] for suit in self.ask("home")["suits"]), None)


def find_suit_with_guarantor(desk: Any) -> tuple[str, list[str]]:
    """Returns a suit against a borrower and a guarantor, and their identity numbers."""
    parties = next((desk.chain.folder / "overdue").rglob("party_*.txt"))
    rows = [line.split("|") for line in parties.read_text("gb18030").splitlines()]
    contract = next(row[1] for row in rows if row[2:3] == ["保证人"])
    suit = next(s for s in desk.ask("yu", "list")[1]["suits"] if s["contract_no"] == contract)
    return suit["reference"], [row[5] for row in rows if row[1:2] == [contract]]


def sign_in_officer(desk: Any, courts: Any) -> BankJsonClient:
    """Returns a signed-in officer, whose account is created on demand."""
    run_with_stdin(PASSWORD, "account", "add", "--config", desk.config, "--name", "head",
                   "--person", "head", "--branch", "云汀分行", "--role", "officer", "--by", "test")
    staff = BankJsonClient(courts.pages_port)
    staff.start_session(user="head", password=PASSWORD)
    return staff


def check_payment_shown(desk: Any, reference: str, phones: list[DefendantPhone],
                        check: Any) -> None:
    suit = desk.ask("yu", "show", reference)[1]["suit"]
    number, now = suit["contract"]["no"], datetime.now(CHINA)
    before = phones[0].suit_status()
    daily = Decimal(phones[0].ask(f"suits/{reference}")["claim"]["daily_all"])

    def debt_reflects_payment(suit_status: Any, paid: int) -> bool:
        """Whether the debt shown to the defendant reflects the payment `paid`, allowing for
        rounding and for one day's interest since the suit was drafted."""
        today, tomorrow = (Decimal(suit_status["owed"][day]) for day in ("today", "tomorrow"))
        more = today + paid - Decimal(suit["result"]["total"])
        return (more == 0 or abs(more - daily) < 1) and 0 < tomorrow - today < daily + 1

    check("today's sum is the claim's on its day", debt_reflects_payment(before, 0),
          (before, daily))
    Api(desk.chain).post({
        "event_number": "PAID-SINCE", "source": "demo", "kind": "loan.repayment", "matter": number,
        "fields": {"contract_no": number, "occurred_at": now.isoformat(timespec="seconds"),
                   "note_no": suit["notes"][0]["no"], "principal": "0.00", "interest": "1000.00",
                   "penalty": "0.00"}})
    for phone in phones:
        until(lambda phone=phone: phone.suit_status()["payments"])
        after = phone.suit_status()
        check("a payment is listed and taken off, and the claim is still the court's",
              after["payments"] == [{"on": now.date().isoformat(), "amount": "1000.00",
                                     "is_remitted": False}]
              and debt_reflects_payment(after, 1000) and after["total"] == before["total"], after)


def check_amendment_and_freeze(desk: Any, courts: Any, status: Callable[[], Any],
                               phones: list[DefendantPhone], check: Any) -> None:
    """Checks what the defendants' phones show when the bank amends its claim after a payment, and
    when the court freezes the second defendant's deposit."""
    first, second = phones
    reference, before = status()["reference"], first.suit_status()
    run_with_stdin(PASSWORD, "account", "add", "--config", desk.config, "--name", "chief",
                   "--person", "chief", "--branch", "云汀分行", "--role", "reviewer",
                   "--by", "test")
    officer, reviewer = (motions.BankStaffClient(courts.pages_port, user, PASSWORD)
                         for user in ("head", "chief"))
    amendment = motions.draft(officer, reference, "amendment")
    check("a draft reaches no phone", not first.suit_status()["amendments"], first.suit_status())
    motions.approve(officer, reviewer, amendment)
    amendments = until(lambda: first.suit_status()["amendments"])
    check("the court has an amendment: both sums, and the claim stays until it is granted",
          [(a["before"], a["after"], a["is_granted"]) for a in amendments]
          == [(before["total"], amendment["amount"], False)] and amendments[0]["parts"]
          and first.suit_status()["total"] == before["total"], (amendments, amendment))

    def suit_pages_to_compare() -> list[Any]:
        """Returns both defendants' suit pages, without the parts that change with the date or with
        the bank's polling of the court."""
        suits = [phone.ask(f"suits/{reference}") for phone in phones]
        return [(s["news"], s["standing"]["preserved"], "6200990011" in str(s)) for s in suits]

    unwarned = suit_pages_to_compare()
    name = next(d["name"] for d in second.ask(f"suits/{reference}")["defendants"] if d["is_me"])
    motions.file(officer, reviewer, reference, "preservation", deposit=f"{name}的账户6200990011")
    assert until(lambda: "preservation" in [entry["code"] for entry in status()["docket"]])
    check("an application for preservation warns nobody", suit_pages_to_compare() == unwarned,
          suit_pages_to_compare())
    report_case_event(courts.case_port, status()["case_number"], "保全", thing=1, kind="存款",
                      until=str(datetime.now(CHINA).date() + timedelta(days=300)))
    frozen = until(lambda: second.suit_status()["preserved"])
    check("a freeze is told to its owner alone, without the bank's lead",
          [thing["kind"] for thing in frozen] == ["deposit"]
          and suit_pages_to_compare()[0] == unwarned[0]
          and not suit_pages_to_compare()[1][2], suit_pages_to_compare())


def check_moved_hearing(courts: Any, case_number: str, phone: DefendantPhone, check: Any) -> None:
    old = phone.suit_status()["hearing"]
    day = (datetime.fromisoformat(old["at"]) + timedelta(days=7)).date()
    report_case_event(courts.case_port, case_number, "开庭", hearing=f"{day} 15:10",
                      room="第九法庭")
    until(lambda: phone.suit_status()["hearing"] != old)
    new = phone.suit_status()["hearing"]
    check("a moved hearing has both times", new["at"].startswith(f"{day}T15:10")
          and new["room"] == "第九法庭" and new["before"]["at"] == old["at"], new)


def check_judgment_shown(chain: Any, staff: BankJsonClient, reference: str,
                         phones: list[DefendantPhone], check: Any) -> None:
    """Checks a judgment that is served only on the first defendant. It awards less than the claim,
    and finds the second defendant not liable."""
    first, second = phones
    check("no sum is told before the judgment's is entered", first.suit_status()["judgment"]
          and not first.suit_status()["judged"] and not first.suit_status()["owed"],
          first.suit_status())
    route = f"suits/{reference}/judged"
    asked = staff.ask(route)["debt"]["asked"]
    typed = {key: asked[key] for key in ("interest", "penalty", "compound", "costs", "fee",
                                         "counted_until", "day_base")}
    answer = OfficerForm(staff, reference).submit(typed | {
        "principal": "5000.00", "not_due": "0", "days": "10", "runs": "按合同约定",
        "liable.1": "还款", "liable.2": "不承担责任"})
    assert "record" in answer, answer
    given = staff.ask(route)["debt"]
    settle()
    shown = first.suit_status()
    check("he reads what was judged, and owes what the bank counts",
          shown["judged"]["part"] == "debtor" and shown["owed"]["today"] == given["owed"]["total"]
          and shown["judged"]["total"] == given["given"]["total"] != shown["total"], (shown, given))
    page = json.dumps(second.ask(f"suits/{reference}"), ensure_ascii=False)
    check("who has not got it reads nothing of it", not second.suit_status()["judged"]
          and not second.suit_status()["owed"] and shown["judgment"] not in page, page)


def check_whole_case_on_phones(desk: Any, courts: Any,
                               check: Any) -> tuple[DefendantPhone, dict[str, str]]:
    """Takes a case from service to enforcement, and checks both defendants' phones at each step.
    Returns the first defendant's phone and the suit's identifiers."""
    reference, numbers = find_suit_with_guarantor(desk)
    first, second = (DefendantPhone(desk, courts.pages_port, number) for number in numbers)

    def status() -> Any:
        return desk.ask("yu", "status", reference)[1]["suits"][0]["filings"][0]["status"]

    number = status()["case_number"]
    case = next(c["id"] for c in courts.cases() if c["number"] == number)

    def advance_case(*codes: str) -> None:
        """Advances the case system by these steps, and waits until the bank's docket shows them."""
        before = len(status()["docket"])
        # The case system reports `concluded` together with `effective`, in one step.
        for _ in range(len(codes) - codes.count("concluded")):
            urllib.request.urlopen(f"http://127.0.0.1:{courts.case_port}/ajgl/tj",
                                   f"id={case}&fate=judged".encode(), timeout=60).close()
        steps = until(lambda: (entries := status()["docket"][before:])[len(codes) - 1:] and entries)
        assert [entry["code"] for entry in steps] == list(codes), steps

    until(lambda: first.ask("home")["loans"] and second.ask("home")["loans"])
    advance_case("fee_paid", "assigned")
    check("nobody is told of a suit before his service", not first.suit_status()
          and first.ask("home")["court_news"]["is_current"], first.ask("home"))
    advance_case("served")
    check("the first sees it, with his own last day", first.suit_status()["stage"] == "served"
          and first.ask("home")["suits"][0]["has_one_day"], first.ask("home"))
    check("the other sees nothing yet", not second.suit_status()
          and second.ask(f"suits/{reference}")["status"] == 404, second.ask("home"))
    enter = (status()["court"], "docket", reference, "--code")
    courts.run_as_clerk(*enter, "served", "--set", f"party={status()['docket'][-1]['party'] + 1}",
                        "--set", "way=direct", "--on", date_in_days(0))
    was_shown = until(second.suit_status)
    courts.run_as_clerk(*enter, "struck", "--entry", str(len(status()["docket"])), "--text",
                        "登错了人")
    until(lambda: status()["docket"][-1]["code"] == "struck")
    check("a service that the court has struck shows him nothing",
          was_shown and not second.suit_status(), second.ask("home"))
    advance_case("served", "hearing")
    check("both see hour and room of the hearing", all(
        "法庭" in (hearing := phone.suit_status()["hearing"])["room"] and hearing["at"]
        for phone in (first, second)), second.suit_status())
    staff = sign_in_officer(desk, courts)
    shown = staff.ask(f"filings/{reference}")["docket"][0]
    hearing_at = status()["docket"][-1]["when"]
    check("staff see it under its own day", (shown["on"], shown["hour"]) ==
          (hearing_at[:10], hearing_at[11:16]) and "法庭" in shown["room"], shown)
    steps = [*staff.ask(f"filings/{reference}")["docket"],
             *staff.ask(f"suits/{reference}")["history"]]
    check("both of their lists mark the struck service, and nothing else",
          [step["what"]
           for step in steps if "已撤销" in step["what"]] == ["送达被告（已撤销）"] * 2, steps)
    check_payment_shown(desk, reference, [first, second], check)
    check_amendment_and_freeze(desk, courts, status, [first, second], check)
    check_moved_hearing(courts, number, second, check)
    # The judgment is served on the bank, and then on the first defendant.
    advance_case("decision", "decision_served", "decision_served")
    check("the days to appeal run for who has the judgment", first.suit_status()["appeal_by"]
          and not first.suit_status()["may_answer"] and second.suit_status()["stage"] == "judged",
          (first.suit_status(), second.suit_status()))
    check("each has his own last days, and not the bank's",
          [[day["code"] for day in phone.suit_status()["last_days"]] for phone in (first, second)]
          == [["appeal"], []], (first.suit_status(), second.suit_status()))
    check_judgment_shown(desk.chain, staff, reference, [first, second], check)
    advance_case("decision_served", "concluded", "effective", "enforcement")
    check("and the day for paying", [day["code"] for day in first.suit_status()["last_days"]]
          == ["perform"], first.suit_status())
    freed = second.suit_status()
    check("who is freed has neither a sum nor a day", freed["judged"]["part"] == "none"
          and not freed["owed"] and not freed["last_days"], freed)
    check("a concluded suit is enforced", first.suit_status()["stage"] == "enforced")
    return first, {"reference": reference, "court": status()["court"], "number": numbers[0]}


def check_stale_court_data_shown(chain: Any, phone: DefendantPhone, check: Any) -> None:
    """Checks that the defendant's phone still shows the suit, marked as not current, when the
    court's platform is down and the bank last read from it more than a day ago."""
    chain.kill("court")
    chain.stop("bank")
    chain.databases["bank"].sql("UPDATE court_feed SET read_ms = read_ms - ?", DAY_MS + 1000)
    chain.start("bank")
    chain.wait_ready()
    phone.sign_in()
    home = phone.ask("home")
    check("what is older than a day is not current, and is still shown",
          not home["court_news"]["is_current"] and home["suits"], home)
