"""The rows of test_same_checks.py for the court's desk."""
from datetime import date, timedelta
from urllib.parse import urlencode

from same_checks_world import Row
from support.court.court_services import filing_statuses
from support.court.judgment_files import make_court_pdf
from support.suits.served_suit import BANK
from support.waiting import settle, until

NO_PDF = b"no PDF"
WEDNESDAY, SUNDAY = 2, 6


def docket_row(w, wrong, step, option, paper=None):
    """The step is sent as it is, without the answers that the page's form would demand."""
    words = [word for key, value in step.items() for word in (
        (f"--{key}", value) if key in ("code", "on") else ("--set", f"{key}={value}"))]
    upload = ("paper/1", ("文书.pdf", paper)) if paper else ()
    if paper:
        words += ["--file", w.file("paper.pdf", paper)]
    return Row("court:docket", wrong, w.post(w.judge, f"{w.case}/docket", step, *upload),
               w.command(w.judge, "court", "docket", w.reference, *words), option=option)


def find_day(w, ahead, weekday):
    first = date.fromisoformat(w.date_in_days(ahead))
    return str(first + timedelta((weekday - first.weekday()) % 7))


def docket(w):
    def enter(*step, **members):
        w.add_docket_entry(*step, **members)
        settle()

    yield docket_row(w, "a judge without an account", {"code": "assigned", "judge": "查无此人"},
                     "--confirm")
    for wrong, day, hour in (("on a rest day", find_day(w, 60, SUNDAY), "09:00"),
                             ("at night", find_day(w, 60, WEDNESDAY), "03:00"),
                             ("within the time to answer", find_day(w, 0, WEDNESDAY), "09:00")):
        hearing = {"code": "hearing", "on": day, "time": hour, "room": "第三法庭"}
        yield docket_row(w, f"a hearing {wrong}", hearing, "--confirm")

    judgment, decision = make_court_pdf(["照数还钱。"]), {"code": "decision", "result": "judgment"}
    yield docket_row(w, "a judgment before its hearing", decision, "--set reason=", judgment)
    enter("decision", judgment, result="judgment", reason="当事人同意提前开庭")

    enter("decision_served", party=w.him, published_on=w.today)
    service = {"code": "decision_served", "party": w.him}
    yield docket_row(w, "a service without a way during a publication", service | {"on": w.today},
                     "--set way=")
    yield docket_row(w, "a service without a day", service | {"way": "post"}, "--on")
    yield docket_row(w, "a publication without its own day",
                     service | {"way": "publication", "on": w.today}, "--set published_on=")
    enter("correcting_ruling", make_court_pdf(["应予补正。"]))
    yield docket_row(w, "a service of one of two papers",
                     service | {"party": BANK, "way": "post", "on": w.today}, "--set paper=")

    enter("appeal", party=w.other)
    remand = make_court_pdf(["云汀市中级人民法院", "民事裁定书", "（2026）鲁99民终7号",
                             f"上诉人：{w.name}。", "裁定如下：", "一、撤销原判；二、发回重审。"])
    yield docket_row(w, "a remand as upheld", {"code": "appeal_decision", "result": "upheld"},
                     "--set result_reason=", remand)
    yield docket_row(w, "an appeal's decision without a result", {"code": "appeal_decision"},
                     "--set result=")


def act(w, who, name, reference, wrong, body=None, options=()):
    return Row(f"court:{name}", wrong,
               w.post(who, f"filings/ccb.sd/{reference}/acts", {"act": name, **(body or {})}),
               w.command(who, "court", name, reference, *options))


def without_pdf(w, who, name, reference):
    version = who.ask(f"filings/ccb.sd/{reference}")["version"]
    query = urlencode({"organisation": "ccb.sd", "reference": reference, "act": name,
                       "version": version})
    path = "notices" if name == "notice" else "rulings"
    return Row(f"court:{name}", "no PDF", w.upload(who, f"{path}?{query}", NO_PDF),
               w.command(who, "court", name, reference, "--file", w.file("paper.pdf", NO_PDF)))


def received_suit(w):
    suit = w.spare.pop(0)["reference"]
    assert w.desk.ask("yu", "file", suit)[0] == 0
    # The bank sends the loan's records some seconds after the suit, which changes the filing.
    court = until(lambda: filing_statuses(w.desk).get(suit),
                  lambda status: status and "records" in status)["court"]
    clerk, judge = (w.add_court_staff(role, court, role) for role in ("clerk", "judge"))
    settle()
    yield act(w, clerk, "accept", suit, "an outdated version", {"version": 1}, ("--version", 1))
    yield act(w, clerk, "supplement", suit, "an unknown reason", {"reasons": ["moon"]},
              ("--reason", "moon"))
    yield act(w, clerk, "return", suit, "no supplement is overdue")
    yield act(w, clerk, "transfer", suit, "an unknown court", {"court": "鲁0"}, ("--to", "鲁0"))
    yield act(w, clerk, "register", suit, "a suit is no request")
    yield without_pdf(w, judge, "refuse", suit)


def registered_suit(w):
    yield act(w, w.clerk, "correct", w.reference, "no reason", {"changes": {"/cause": "借款"}},
              ("--set", "/cause=借款"))
    yield act(w, w.judge, "uphold", w.reference, "no clerk has asked for a review")
    for name in "enter", "reject":
        yield act(w, w.clerk, name, w.reference, "no entry was lost")
    yield without_pdf(w, w.clerk, "notice", w.reference)
    for name in "dismiss", "grant", "withdraw", "deem-withdrawn":
        yield without_pdf(w, w.judge, name, w.reference)
    yield Row("events", "no such event",
              w.post(w.clerk, f"{w.case}/case-system", {"act": "retry", "events": ["7"]}),
              w.command(None, "court", "events", "retry", "7"))


def rows(w):
    yield from received_suit(w)
    yield from registered_suit(w)
    yield from docket(w)
