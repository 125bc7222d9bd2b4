"""Reads the facts that only our pages' routes give, for the compatibility check of README.md.
Keep the facts' names and the wording of their values when a route changes. `bank` and `court` are
signed-in sessions."""
import re
from urllib.parse import quote

PARTS = {"本金": "principal", "利息": "interest"}  # by the first two characters of their captions
PERIOD = re.compile(r"以\D*?(本金|利息)(?:([\d,.]+)元)?为基数，按(.+)")


def sign_in(session, user, password, code):
    """`code` is the account's one-time code, or None."""
    body = {"user": user, "password": password} | ({"code": code} if code else {})
    session.headers["X-Csrf-Token"] = session.ask("/api/session", body)["csrf"]


def is_settled(bank):
    """After an upgrade, the loans are screened anew."""
    return all(job["done"] == job["of"] for job in bank.ask("/api/today").get("jobs", []))


def named(members, *names):
    return ", ".join(f"{name} {members[name]}" for name in names if name in members)


def debt(owed, judged=None):
    if "stopped" in owed:
        return "stopped"
    parts = (judged or {}).get("owed") or {
        PARTS.get(part["name"][:2]): part["amount"] for part in owed.get("parts", [])} | owed
    return named(parts, "principal", "interest", "delay", "costs", "total", "daily") or "unknown"


def deadlines(rows):
    """The last days of those that are open, by their kind."""
    rows = [row for row in rows
            if row["state"] != "over" and "last" in row and row["code"] != "slow"]
    for code in {row["code"] for row in rows}:
        days = {row["last"] for row in rows if row["code"] == code}
        yield f"deadline/{code}", " ".join(sorted(days))


def of_loan(bank, loan):
    """`loan` is the handle that `guzheng find` prints as `matter`."""
    page = bank.ask(f"/api/loans/{loan}/records")["loan"]
    yield "debt", debt(page.get("owed", {}))  # of what is overdue
    yield "principal left", page.get("left")
    yield from deadlines(bank.ask(f"/api/suits/{loan}/days")["rows"])


def fees(listed, reference):
    for kind in ("due", "refunds"):
        amounts = sorted(row.get("amount", "unknown") for row in listed[kind]
                         if row["suit"]["reference"] == reference)
        yield f"{kind} {' '.join(amounts) or 'none'}"


def of_suit(bank, reference):
    route = f"/api/suits/{quote(reference)}"
    page, judged = bank.ask(route), bank.ask(f"{route}/judged").get("debt", {})
    yield "stage", page.get("progress", {}).get("code")
    yield "case number", page.get("case_number")  # as staff have entered it
    yield "debt", debt(page.get("owed", {}), judged)
    yield "recovered", judged.get("recovered")
    yield "judgment", named(judged.get("given", {}), "principal", "interest", "penalty", "compound",
                            "costs", "fee", "counted_until")
    yield "days", named(judged, "decided_on", "effective_on", "pay_by")
    yield from deadlines(bank.ask(f"{route}/days")["rows"])
    for motion in bank.ask(f"{route}/motions")["motions"]:
        yield f"motion/{motion['reference']}", named(motion, "kind", "state", "amount")
    yield "fees", "; ".join(fees(bank.ask("/api/fees"), reference))
    memos = bank.ask(f"{route}/memos")
    yield "totals", named(memos.get("totals", {}), "claimed", "recovered_before", "recovered_until",
                          "written_off_on")
    yield "stored/memos", "; ".join(sorted(
        named(memo, "label", "text", "due_on") + " done" * memo.get("is_done", False)
        for memo in memos["memos"]))


def of_bank(bank):
    duties = bank.ask("/api/today?duties=all&open=all&rows=999&loans=999")["duties"]
    tasks = [one for row in duties for one in row.get("loans") or [row]]
    yield "suits whose loans a file lacks", " ".join(
        sorted(task["suit"] for task in tasks if task["code"] == "lacking"))
    yield "report", named(bank.ask("/api/reports/recoveries?from=2026-01-01")["total"],
                          "claimed", "awarded", "all_cash", "fees", "other_fees", "net_fees")


def rates_after_sums(orders):
    """A period without a figure bears interest on the awarded sum."""
    awarded = {row["what"]: row["amount"] for row in orders["sums"]}
    for sentence in orders.get("later_interest", {}).get("periods", []):
        kind, base, rate = PERIOD.search(sentence).groups()
        yield f"base {base.replace(',', '') if base else awarded[kind]}, rate {rate}"


def of_case(court, organisation, reference):
    """A case as its court reads it, with the judge's own sums."""
    route = f"/api/cases/{organisation}/{quote(reference)}"
    orders = court.ask(route).get("operative", {}).get("confirmed")
    if orders:
        rates = "; ".join(rates_after_sums(orders)) if "counted_until" in orders else ""
        yield "orders", f"{named(orders, 'total', 'counted_until', 'days')}; {rates}"
    award = court.ask(f"{route}/contest").get("award", {}).get("result", {})
    yield "award", named(award.get("parts", {}), "principal", "interest", "penalty", "compound",
                         "total")
