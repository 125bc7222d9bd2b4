"""The task to tell the enforcing court, and its statement of payments. Staff are clients with
`must_send`."""
from support.suits import motions
from support.suits.settlements import pdf_text
from support.waiting import settle

KIND = "enforcement_statement"


def task(officer, suit, code="tell_court"):
    """Returns the suit's item of the to-do list, or {}."""
    settle()
    rows = officer.must_send("today?duties=all&open=all&rows=999&loans=999")["duties"]
    items = [row | one for row in rows for one in row.get("loans") or [row]]
    found = [one for one in items if one["code"] == code and one.get("suit") == suit]
    assert len(found) <= 1, found
    return found[0] if found else {}


def question(officer, suit):
    """Returns what the case's page says that the court does not know, or ""."""
    asks = officer.must_send(f"suits/{suit}/days")["asks"]
    return "".join(one["says"] for one in asks if one["title"] == "告知执行法院")


def paper(staff, motion, number=1):
    pdf = staff.must_send(f"{motions.motion_api_path(motion)}/papers/{number}")
    return "".join(pdf_text(pdf).split())
