#!/usr/bin/env python3
"""Each suit, later filing and file reaches a case system with other vendors' habits once, and each
suit gets its own number. What the platform cannot know goes to a person.

Usage: test_case_system_habits.py [ROUNDS [SEED]]. Each round mixes the habits anew. The test moves
stored times, so that no retry is waited for."""
import json
import random
import sys
import time
import urllib.request
from collections import Counter

from support.case_system_events import decide_motion, report_case_event
from support.consortium import Checks, free_ports, run
from support.court.court_client import (
    COURT, PDF, ROOT, CourtPlatform, build_filing, filing_document, sm3)
from support.court.court_commands import PASSWORD, CourtCommands, SandboxCaseSystem
from support.page_client import PageClient
from support.waiting import until

ROUNDS = int(sys.argv[1]) if len(sys.argv) > 1 else 1
SEED = int(sys.argv[2]) if len(sys.argv) > 2 else 1
SHIPPED = ROOT / "data/court/case-system-2020.json"
MAPPING = json.loads(SHIPPED.read_bytes())
CASES, FEED, MOTIONS, FILES = (MAPPING[f"{name}_path"]
                               for name in ("case", "events", "request", "file"))
WAITING, SENT, REFUSED = 1, 2, 3
LOST_NUMBER = {"do": "lose", "at": "feed 立案"}
check = Checks()


class Link:
    """A platform, and the version of the case system that makes a new case of every post."""

    def __init__(self, chain):
        self.chain, self.cases, self.port = chain, SandboxCaseSystem(chain, 2), free_ports(1)
        self.config, self.mapping = chain.place / "platform.yaml", chain.place / "mapping.json"
        text = self.config.read_text("utf-8").replace(str(SHIPPED), str(self.mapping))
        self.config.write_text(f"{text}pages_port: {self.port}\n", "utf-8")
        self.restarts = []
        self.behave()
        chain.start_all()
        self.sql, self.clerk = chain.databases["court"].sql, None
        self.start(events=MAPPING["events"] | {"BROKEN": {"code": "assigned"}})
        self.desk = CourtCommands(chain)

    def start(self, **changes):
        if "court" in self.chain.children:
            self.chain.stop("court")
        self.mapping.write_text(json.dumps(MAPPING | changes), "utf-8")
        self.filer, self.clerk = self.chain.start_platform(), None

    def behave(self, *faults, **habits):
        (self.chain.folder / "portfolio/behaviour.json").write_text(json.dumps({
            "settings": {"court_step_s": 0, "case_habits": habits | {"restarts": self.restarts}},
            "faults": [{"system": "cases", **fault} for fault in faults]}), "utf-8")

    def truth(self):
        with urllib.request.urlopen(f"http://127.0.0.1:{self.cases.port}/_truth") as reply:
            return json.load(reply)

    def soon(self, look, is_so=bool):
        def hurry_and_look():
            self.sql("UPDATE case_link SET next_ms = 1 WHERE next_ms < ?", 2**62)
            self.sql("UPDATE case_request SET next_ms = 1")
            self.sql("UPDATE file_item SET next_ms = 1 WHERE state = ? AND next_ms > 1", WAITING)
            return look()
        return until(hurry_and_look, is_so)

    def page(self, method, path, body=None):
        if not self.clerk:
            self.clerk = PageClient(self.port, "court")
            self.clerk.start_session(user="clerk", password=PASSWORD.strip())
        return self.clerk.call(method, path, body)

    def tasks(self, name, kind):
        return self.page("GET", f"cases/ccb.sd/{name}/case-system")[1][kind]

    def decide(self, name, act, **more):
        return self.page("POST", f"cases/ccb.sd/{name}/case-system", {"act": act, **more})[0]

    def is_listed(self, words):
        return words in str(self.page("GET", "cases")[1]["decide"])

    def command(self, *words):
        done = run(*words, "--socket", self.chain.place / "court.sock")
        return done.returncode or json.loads(done.stdout)

    def skipped(self, state="open"):
        listed = until(lambda: self.command("court", "events"), lambda one: not one["retry"])
        return {row["event"]: row["cause"] for row in listed[state]}

    def alarms(self, code):
        return {one["subject"] for one in self.command("alarm", "list", "--json")["alarms"]
                if (one["code"], one["cause"]) == (code, "orange")}

    def status(self, name):
        return self.filer.get(f"/v1/filings/{name}")[2]

    def approve(self, name):
        self.filer.post(build_filing(name))
        assert isinstance(self.desk.act("clerk", "accept", name), dict)

    def amend(self, suit, name):
        self.filer.post({"reference": name, "kind": "amendment", "court": COURT, "about": suit,
                         "documents": [filing_document("amendment_request", PDF)]})

    def withdraw(self, suit):
        self.filer.post({"reference": f"{suit}-W", "kind": "withdrawal", "court": COURT,
                         "about": suit, "documents": [filing_document("withdrawal_request", PDF)]})

    def delay_once(self, where, seconds):
        """Returns a function that tells whether the delayed request has come."""
        before = len(self.truth()["struck"])
        self.behave({"do": "slow", "at": where, "seconds": seconds, "times": 1})
        return lambda: len(self.truth()["struck"]) > before

    def held(self, name, kind="cases"):
        receipt = self.sql("SELECT receipt_id FROM filed WHERE reference = ?", name)[0][0]
        return [one for one in self.truth()[kind] if one["ref"] == receipt]

    def has_own_number(self, name):
        number = self.soon(lambda: self.status(name).get("case_number"))
        return [case["number"] for case in self.held(name)] == [number]

    def files(self, name):
        """The states of the suit's files, once none waits."""
        until(lambda: not self.sql("SELECT 1 FROM file_list WHERE listed < changes"))
        return self.soon(lambda: [state for state, in self.sql(
            "SELECT i.state FROM file_item i JOIN filed f ON f.id = i.filed_id"
            " WHERE f.reference = ? ORDER BY i.number", name)],
            lambda states: states and WAITING not in states)

    def last_number(self):
        """The highest number in the feed, once the platform has read it."""
        number = taken = 0
        for restart in self.restarts:
            number = len(range(number + restart["at"] - taken)[slice(*restart["keeps"])])
            taken = restart["at"]
        number += self.truth()["events"] - taken
        until(lambda: self.command("court", "events")["position"] == number)
        return number

    def restart_feed(self, first, last):
        self.restarts.append({"at": self.truth()["events"], "keeps": [first, last]})

    def read_from_start(self):
        """What the operator does about a feed that has lost its position."""
        until(lambda: self.command("court", "events")["position_lost"])
        self.command("court", "events", "position", "0")

    def state(self, name, wanted):
        return self.soon(lambda: self.status(name)["state"] == wanted)

    def assign(self, name, *judges):
        for judge in judges:
            report_case_event(self.cases.port, self.status(name)["case_number"], "分案",
                              judge=judge)

    def judges(self, name):
        return "".join(e["judge"] for e in self.status(name)["docket"] if e["code"] == "assigned")


def lookups(w):
    w.behave(LOST_NUMBER, {"do": "refuse", "at": "file 003"}, page=20, status=400)
    w.approve("A")
    check("a page of results is read", w.has_own_number("A"), w.held("A"))
    states = w.files("A")
    check("a file refused with HTTP 400 holds up no other",
          states[2] == REFUSED and states.count(SENT) == len(states) - 1, states)
    w.behave(LOST_NUMBER, ignores=["ref"])
    w.approve("B")
    check("another suit's row gives no number", w.has_own_number("B"), w.status("B"))
    check("nor does its identical file count as sent", w.files("B")[0] == REFUSED, w.files("B"))


def doubts(w):
    w.behave(wraps=["case"])
    w.approve("C")
    task = w.soon(lambda: w.tasks("C", "filings"))[0]
    check("an unknown shape sends nothing, and the clerk and the operator see it",
          "无法识别" in task["reason"] and not w.held("C")
          and until(lambda: w.alarms("case_system_unclear")) == {"起诉或申请"}, task)
    tries = [w.decide(name, act, filing=task["id"])
             for name, act in (("A", "resend"), ("C", "handled"), ("C", "resend"))]
    check("the clerk has it sent, once", tries == [409, 409, 200] and w.has_own_number("C")
          and not w.tasks("C", "filings"), tries)
    w.files("C")

    w.behave(LOST_NUMBER, hides=["case", "request"])
    w.approve("D")
    w.amend("C", "C-1")
    task = w.soon(lambda: w.tasks("D", "filings") and w.tasks("C", "filings"))[0]
    check("what was acknowledged and is not listed is not sent again", "查询不到" in task["reason"]
          and len(w.held("D")) == len(w.held("C-1", "requests")) == 1
          and w.is_listed("核对办案系统是否收到申请"), task)
    check("the clerk can settle a later filing", w.decide("C", "handled", filing=task["id"]) == 200)

    w.behave(LOST_NUMBER, {"do": "drop_answer", "at": f"POST {CASES}"}, ignores=["ref"], page=4,
             names_files=True)
    w.approve("E")
    task = w.soon(lambda: w.tasks("E", "filings"))[0]
    check("nor is a suit whose answer was lost, on a list that is cut",
          "不全" in task["reason"], task)
    w.behave()
    check("the doubts end by themselves", w.has_own_number("D") and w.has_own_number("E")
          and w.soon(lambda: not w.alarms("case_system_unclear")))


def bad_events(w):
    spoiled = [{"ref": None}, {"sort": None}, {"says": "文本"}, {"says": {"judge": "丁\0"}},
               {"seq": None}, {"sort": "N999"}, {"sort": "BROKEN"}]
    first = w.truth()["events"] + 1
    names = [str(first + n) for n in range(len(spoiled))]
    w.behave(spoils=dict(zip(names, spoiled, strict=True)))
    w.assign("A", *"甲乙丙丁戊己庚辛")
    check("bad events stop no later one", until(lambda: w.judges("A")) == "辛")
    found, log = w.skipped(), (w.chain.folder / "court.log").read_text("utf-8")
    check("each is named", len(found) == len(set(found.values())) == 6
          and list(w.skipped("passed")) == [names[5]]
          and all(f"event={name}:" in log for name in found), found)
    check("the clerk and the operator see them", len(w.tasks("A", "events")) == 5
          and w.is_listed("节点未能登记") and until(lambda: w.alarms("case_system_unclear")))
    w.command("court", "events", "retry", *found)
    check("a retry keeps those that are still bad", w.skipped() == found, w.skipped())
    check("a wrong name changes nothing", w.command("court", "events", "close", names[0], "0") == 1
          and w.decide("B", "close", events=[names[1]]) == 409 and w.skipped() == found)
    w.decide("A", "close", events=[names[2]])
    w.behave()
    check("an event that changes after its task was closed is a task again",
          "内容不同" in until(lambda: w.skipped().get(names[2])))
    w.decide("A", "retry", events=[names[1]])
    w.decide("A", "close", events=[names[2]])
    w.command("court", "events", "retry", *w.skipped(), names[5])
    check("mended events are entered once, and a closed one is not", not w.skipped()
          and sorted(w.judges("A")) == sorted("甲乙丁戊己庚辛") and not w.is_listed("节点未能登记"),
          w.judges("A"))


def failing_feed(w):
    def findings():
        report = json.loads(run("check-config", "--json", w.config).stdout)
        return [level for level in ("defects", "unreachable") for one in report[level]
                if "流程节点" in one["cause"]]

    check("check-config accepts a good feed", not findings())
    for habits in {"wraps": ["events"]}, {"page": 2, "order": "newest"}:
        w.behave(**habits)
        check(f"and finds {habits}", findings() == ["defects"])
    w.behave({"do": "error", "at": FEED})
    w.approve("F")
    check("a failing feed stops no suit", w.has_own_number("F") and findings() == ["unreachable"])
    is_early = w.alarms("case_system_fails")
    w.sql("UPDATE case_feed SET failing_since_ms = failing_since_ms - 3600000"
          " WHERE failing_since_ms > 0")
    check("and raises the alarm after an hour", not is_early
          and until(lambda: w.alarms("case_system_fails")) == {"流程节点"})
    w.behave()
    check("until it works", until(lambda: not w.alarms("case_system_fails")))


def withdrawals(w):
    """H is withdrawn while the case system answers its lookup, and I while it waits behind H."""
    has_come = w.delay_once(f"GET {CASES}$", 6)
    w.approve("H")
    until(has_come)
    w.approve("I")
    for name in "HI":
        w.withdraw(name)
    w.soon(lambda: not w.sql("SELECT 1 FROM case_link WHERE next_ms < ?", 2**62))
    for name in "HI":
        check(f"{name}, withdrawn before sending, is not sent", not w.held(name)
              and w.status(name)["state"] == "withdrawn" and not w.tasks(name, "filings"))


def posted_withdrawals(w):
    """Each suit is withdrawn after a post: K while it is on its way, L after a crash during it,
    and M after its refusal."""
    has_come = w.delay_once(f"POST {CASES}", 2)
    w.approve("K")
    until(has_come)
    w.withdraw("K")
    check("a withdrawal waits for the number, and the clerk sees it",
          [w.status(name)["state"] for name in ("K", "K-W")] == ["received"] * 2
          and w.tasks("K", "withdrawal_waits"), w.status("K"))
    w.soon(lambda: w.held("K-W", "requests"))
    has_come = w.delay_once(f"POST {CASES}", 1)
    w.approve("L")
    until(has_come)
    w.chain.kill("court")
    w.start()
    w.withdraw("L")
    for name in "KL":
        check(f"{name} gets its number", w.has_own_number(name))
        decide_motion(w.cases.port, w.status(name)["case_number"], "withdrawal")
        check("and ends by the ruling there", w.state(name, "withdrawn")
              and w.state(f"{name}-W", "accepted"))

    w.behave(refuses=["case"])
    w.approve("M")
    until(lambda: w.tasks("M", "filings"))
    w.behave()
    w.withdraw("M")
    check("a refused suit is withdrawn here, and not sent again",
          until(lambda: w.status("M")["state"] == "withdrawn") and w.state("M-W", "accepted")
          and not w.held("M") and not w.tasks("M", "filings"), w.status("M"))

    report_case_event(w.cases.port, w.status("K")["case_number"], "开庭",
                      hearing="2099-01-05 09:00")
    task = until(lambda: w.tasks("K", "events"))[0]
    check("a hearing in a withdrawn case goes to the clerk", "已撤回" in task["cause"]
          and "hearing" not in str(w.status("K")["docket"]) and w.is_listed("节点未能登记"), task)
    w.decide("K", "close", events=[task["event"]])
    check("until he closes it", not w.is_listed("节点未能登记"))


def case_after_withdrawal(w):
    """The case system registers H, which was withdrawn before it was sent."""
    receipt = w.sql("SELECT receipt_id FROM filed WHERE reference = 'H'")[0][0]
    number = "（2026）鲁9902民初9号"
    w.behave()
    w.behave(spoils={str(w.last_number() + 1): {"ref": receipt, "sort": "N010",
                                                "says": {"number": number}}})
    w.assign("B", "丑")
    task = until(lambda: w.tasks("H", "events"))[0]
    check("a number for a withdrawn suit goes to the clerk", number in task["cause"]
          and "case_number" not in w.status("H") and w.is_listed("节点未能登记")
          and w.page("GET", "cases/ccb.sd/H")[0] == 200, task)
    w.behave()
    w.decide("H", "retry", events=[task["event"]])
    until(lambda: "丑" in w.judges("B"))


def row_sum(*values):
    """The SM3 form of src/store/db/row_sum.h."""
    parts = [value.encode() if isinstance(value, str) else value for value in values]
    return bytes.fromhex(sm3(b"".join(
        part.to_bytes(8, "big") if isinstance(part, int) else len(part).to_bytes(8, "big") + part
        for part in parts)))


def older_withdrawal(w):
    """An older release has entered a case number for I after its withdrawal."""
    w.chain.stop("court")
    *columns, stored = w.sql(
        "SELECT filer_id, 0, reference, kind, court, receipt_id, sm3, state, version, place,"
        " received_ms, accept_by, status FROM filed WHERE reference = 'I'")[0]
    status = json.loads(stored)
    status["case_number"] = "（2026）鲁9902民初7号"
    status["docket"].append({"at": status["received_at"], "by": "case_system", "code": "accepted"})
    stored = json.dumps(status, separators=(",", ":"))
    w.sql("UPDATE filed SET status = ?, row_sum = ? WHERE reference = 'I'", stored,
          row_sum("filed", *columns, stored))
    w.start()
    found = until(w.skipped)
    check("it becomes the clerk's task, and no other withdrawn suit does",
          len(found) == len(w.tasks("I", "events")) == 1 and w.is_listed("节点未能登记"), found)
    w.decide("I", "retry", events=list(found))
    check("which keeps its cause on a retry", w.skipped() == found, w.skipped())
    w.decide("I", "close", events=list(found))


def restored_platform(w):
    """Only the file of `guzheng restore` tells of it. The lost case is on the feed's third page."""
    receipt = w.sql("SELECT receipt_id FROM filed WHERE reference = 'H'")[0][0]
    lost = {"ref": "0" * 8 + receipt[8:], "sort": "N010",
            "says": {"number": "（2026）鲁9902民初8号"}}
    last, marker = w.last_number(), w.chain.place / "platform/parts/restored"
    w.behave({"do": "error", "at": FEED})
    w.assign("B", *"寅卯辰")
    marker.touch()
    w.start()
    w.approve("N")
    check("a restored platform holds its suits",
          until(lambda: w.tasks("N", "filings"))[0]["is_held"])
    w.behave(cap=2, spoils={str(last + 3): lost})
    until(lambda: not marker.exists() and w.last_number())
    until(lambda: w.held("N") or w.page("GET", "filings/ccb.sd/N")[1]["cases"])
    check("until it has read all of a feed whose pages are short", not w.held("N"), w.held("N"))


def moving_feed(w):
    last = w.last_number()
    w.behave(uncommitted=[last + 1])
    w.assign("B", *"甲乙")
    until(lambda: w.judges("B"))
    w.behave(cap=last // 2)
    check("an event behind the position is entered, however short the pages are",
          until(lambda: w.judges("B"), lambda seen: len(seen) > 1) == "乙甲")

    w.behave(spoils={str(last + 1): {"says": {"judge": "子"}}, str(last + 3): {"sort": None}})
    w.assign("B", *"丙丁")
    found = until(w.skipped, lambda listed: len(listed) == 2)
    check("one that changes goes to a person", "内容不同" in found[str(last + 1)], found)
    w.command("court", "events", "close", str(last + 1))

    w.restart_feed(0, last)
    w.behave()
    w.assign("B", *"戊己庚辛")
    check("a restored feed raises the alarm, even if it has reached the position again",
          until(lambda: "读取位置" in w.alarms("case_system_unclear"))
          and w.judges("B") == "乙甲丁")
    check("a position must be a number", w.command("court", "events", "position", "x") == 2)
    w.read_from_start()
    w.last_number()
    check("read anew, each event is entered once", w.judges("B") == "乙甲丁戊己庚辛", w.judges("B"))
    (former,) = w.skipped()
    check("a task outlasts the reuse of its number", former.startswith(f"{last + 3}-"), former)
    w.command("court", "events", "close", former)

    w.restart_feed(last + 2, last + 4)
    w.behave()
    w.assign("B", "壬")
    w.read_from_start()
    check("so it is with a new system that counts from 1", w.last_number() == 3
          and w.judges("B") == "乙甲丁戊己庚辛壬" and not w.skipped()
          and until(lambda: not w.alarms("case_system_unclear")), w.judges("B"))


def hanging_feed(w):
    until(w.delay_once(FEED, 60))
    log = w.chain.folder / "court.log"
    before = log.stat().st_size
    w.approve("J")
    check("a suit is sent while the feed hangs", w.has_own_number("J")
          and b"the feed of events fails" not in log.read_bytes()[before:])


def withdrawal_in_race(w, name, pause):
    w.approve(name)
    time.sleep(pause)
    w.withdraw(name)
    w.soon(lambda: w.status(name)["state"] == "withdrawn" or w.held(f"{name}-W", "requests"))
    check("a withdrawal reaches the case system if its suit has",
          len(w.held(name)) == len(w.held(f"{name}-W", "requests")), w.status(name))
    if w.held(name):  # Polls for an undecided motion would starve later ones while soon() hurries.
        decide_motion(w.cases.port, w.status(name)["case_number"], "withdrawal")
    check("and ends the suit", w.state(name, "withdrawn") and w.state(f"{name}-W", "accepted"))


def mixed_round(w, seed):
    rng = random.Random(seed)
    habits = {"page": rng.choice([0, 3, 40]), "order": rng.choice(["", "newest", "shuffled"]),
              "slow": rng.choice([0, 0.03]), "nulls": rng.random() < 0.5,
              "texts": rng.random() < 0.5,
              "ignores": [name for name in ("ref", "request", "file_number", "after", "limit")
                          if rng.random() < 0.4]}
    ignored = set(habits["ignores"])
    habits["names_files"] = "ref" in ignored or rng.random() < 0.5
    if "after" in ignored and "limit" not in ignored:
        habits["ignores"].append("limit")
    if habits["page"] and ignored & {"ref", "after"}:
        habits["page"] = 100
    # Without a total, an unfiltered list cannot show that a post was lost: see doubts().
    sorts = ["drop_answer"] + ["drop", "error"] * bool(habits["page"]
                                                       or not ignored & {"ref", "request"})
    faults = rng.sample([
        LOST_NUMBER, {"do": "lose", "at": "feed 申请处理"}, {"do": "double", "at": "feed 分案"},
        {"do": "error", "at": "GET", "skip": rng.randrange(20), "times": 3},
        {"do": "slow", "at": "POST /ajgl/openapi", "seconds": 1, "times": 2},
        *({"do": rng.choice(sorts), "at": f"POST {path}", "skip": rng.randrange(2), "times": 1}
          for path in (CASES, MOTIONS, FILES))], 4)
    if rng.random() < 0.5:
        habits |= {"lags": {"every": rng.choice([2, 3]), "seconds": 3}, "order": ""}
    is_restarted = rng.random() < 0.5
    if is_restarted:
        last = w.last_number()
        w.restart_feed(*rng.choice([(0, 0), (0, last - 1), (last // 2 + 1, last)]))
    print(f"seed {seed}: {habits} {faults} {w.restarts[-1:] * is_restarted}", flush=True)
    w.behave(*faults, **habits)
    if is_restarted:
        w.read_from_start()
    results = {f"S{seed}-a": ("准许", "accepted"), f"S{seed}-b": ("不予准许", "refused")}
    for name in results:
        w.approve(name)
    for name in results:
        check(f"{name} arrives once, with its own number", w.has_own_number(name), w.held(name))
        w.amend(name, f"{name}-1")
        w.assign(name, *"甲乙丙丁")
    for name, (ruling, state) in results.items():
        w.soon(lambda name=name: w.held(f"{name}-1", "requests"))
        decide_motion(w.cases.port, w.status(name)["case_number"], "amendment", ruling)
        check("its later filing gets its own ruling", state == w.soon(
            lambda name=name: w.status(f"{name}-1")["state"], lambda now: now != "received"))
        seen = w.soon(lambda name=name: w.judges(name), lambda seen: len(seen) >= 4)
        check("its events come once, and in order unless they lag",
              sorted(seen) == sorted("甲乙丙丁") if "lags" in habits else seen == "甲乙丙丁", seen)
        states = w.files(name)
        check("its files arrive", states == [SENT] * len(w.held(name, "files")), states)
    withdrawal_in_race(w, f"S{seed}-c", rng.choice([0, 0.05, 0.5]))


def too_slow(w):
    """The case system stores a suit 15 seconds after the platform has stopped waiting."""
    w.behave({"do": "slow", "at": f"POST {CASES}", "seconds": 45, "times": 1})
    w.approve("G")
    until(lambda: w.status("G").get("case_number"))
    check("a slow post is not repeated", w.has_own_number("G") and w.sql(
        "SELECT tries FROM case_link ORDER BY filed_id DESC LIMIT 1")[0][0] == 1)


def main():
    with CourtPlatform() as chain:
        w = Link(chain)
        for part in (lookups, doubts, bad_events, failing_feed, withdrawals, posted_withdrawals,
                     moving_feed, hanging_feed):
            part(w)
        older_withdrawal(w)
        w.start(answer=MAPPING["answer"] | {"page": "pageNum"})
        for seed in range(SEED, SEED + ROUNDS):
            mixed_round(w, seed)
        case_after_withdrawal(w)
        if ROUNDS > 1:
            too_slow(w)
        restored_platform(w)
        truth = w.truth()
        doubled = [truth[f"{kind}_doubled"] for kind in ("cases", "requests", "files")]
        check("nothing came twice, and no event is left", not any(doubled) and not w.skipped(),
              doubled)
        print({kind: len(truth[kind]) for kind in ("cases", "requests", "files")},
              Counter(fault["do"] for fault in truth["struck"]))
    check.finish()


if __name__ == "__main__":
    main()
