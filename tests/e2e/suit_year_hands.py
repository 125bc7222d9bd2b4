"""How people of test_suit_year.py do what they have decided: by the routes that their pages call.
suit_year_clicks.py does the same in Chromium."""
from urllib.parse import urlencode

from support.bank.staff_forms import motion_step
from support.court.docket_form import enter_step
from support.waiting import until
from support.year.simulation import SETTLED_S

from oldsystems.pdf import page_of


PAPER = page_of(["民事裁判文书", "（虚构）"])
AGAIN = "法院已结案，重新起诉"


def acts_in(answer):
    """All that a page offers, wherever on it."""
    if isinstance(answer, list):
        return [act for item in answer for act in acts_in(item)]
    if not isinstance(answer, dict):
        return []
    offered = [*answer.get("acts", []), answer.get("act")]
    return ([act for act in offered if isinstance(act, dict)]
            + acts_in([value for key, value in answer.items() if key not in ("act", "acts")]))


def offered(answer, key, **members):
    """The act with this key or event, which has these members and is not barred."""
    acts = acts_in(answer)
    found = [act for act in acts if key in (act["key"], act.get("event"))
             and members.items() <= act.get("with", {}).items()]
    found.sort(key=lambda act: act["key"] != key)  # 改向被告追索 is a waiver too.
    assert found and not found[0].get("not"), (key, members, found or [a["key"] for a in acts])
    return found[0]


def needs_scan(field):
    return field.get("kind") == "file" and not field.get("optional")


class RouteHands:
    at_once = 4  # loans, since each draft waits for the courts to sign its exhibits

    def begin_day(self, day):
        pass

    def close(self):
        pass

    # --- at the bank ------------------------------------------------------------------------------

    def act(self, person, route, act, values=None, place=None):
        """A form that the server offers, with what is known left as it stands; a field of files
        gets a scan where it needs one. place: the page's address, and words near the button."""
        fields = act.get("fields", [])
        body = {"act": act.get("event", act["key"]),
                **{f["key"]: f["known"] for f in fields if "known" in f}, **act.get("with", {}),
                **(values or {})}
        scan = [f"{f['key']}/1" for f in fields if needs_scan(f)]

        def is_done():
            status, said = person.send(route, body, *scan)
            if status == 429 and said["code"] == "at_once":  # The pages repeat it too.
                return False
            assert status < 300 or status == 503, (route, body, status, said)
            assert not isinstance(said, dict) or not said.get("refused"), (route, body, said)
            assert not isinstance(said, dict) or said.get("waits") or said.get(
                "outcome", "drafted") == "drafted", said
            return status < 300 and not (said or {}).get("waits")
        assert until(is_done, seconds=SETTLED_S), (route, body)

    def approve(self, reviewer, reference):
        version = reviewer.ask(f"suits/{reference}")["version"]
        reviewer.ask(f"suits/{reference}/review",
                     {"act": "approve", "version": version, "confirm": True})

    def approve_motion(self, reviewer, motion):
        reviewer.ask(f"suits/{motion['suit']}/motions/{motion['reference']}",
                     motion_step(motion, "approve"))

    def sue_again(self, officer, reference):
        version = officer.ask(f"suits/{reference}")["version"]
        officer.ask(f"suits/{reference}/review",
                    {"act": "drop", "version": version, "reason": AGAIN})

    def finish_task(self, officer, reference):
        for task in officer.ask(f"filings/{reference}")["tasks"]:
            officer.ask("filings/done", {"reference": reference, "filing": task["filing"],
                                         "task": task["task"]})

    # --- at the court; name is ORGANISATION/REFERENCE ---------------------------------------------

    def decide(self, clerk, name, act, suit=None, **members):
        """suit: the name of the one that a motion is about. The platform may finish a check of the
        evidence while the clerk reads, and then asks him to look again."""
        def look_and_decide():
            version = clerk.ask(f"filings/{name}")["version"]
            return clerk.send(f"filings/{name}/acts", {"act": act, "version": version, **members})

        status, said = until(look_and_decide, lambda answer: "已有变更" not in str(answer))
        assert status < 300, (name, act, said)

    def rule(self, judge, name, act, suit=None):
        organisation, reference = name.split("/")
        query = urlencode({"organisation": organisation, "reference": reference, "act": act,
                           "version": judge.ask(f"filings/{name}")["version"]})
        status, _, said = judge.send_request("POST", f"rulings?{query}", PAPER, "application/pdf")
        assert status == 200, (name, act, said)

    def enter(self, person, name, entry, has_paper=False):
        enter_step(person, f"cases/{name}", entry, PAPER if has_paper else None)
