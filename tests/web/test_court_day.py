#!/usr/bin/env python3
"""Search, batches and the supervisors' page, over the API and in Chromium. All people are
invented."""
import json
import os
import re
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import urlencode

from support.bank.staff_ui import run_browser_test
from support.clock import WITH_FAKETIME
from support.consortium import Checks, free_ports
from support.court.acceptable_suits import AcceptableSuits
from support.court.court_client import (
    COURT, PDF, ROOT, CourtPlatform, build_filing, filing_document, filing_party)
from support.court.court_commands import PASSWORD, CourtCommands, filing_status
from support.court.court_restore import CourtPageClient
from support.court.docket_form import enter_step
from support.waiting import until

check = Checks()
FLORIST, OPERATOR = "37999919800101001X", "379999198501010012"
OTHER_COURT, THIRD_COURT = "鲁9903", "鲁9922"
SINGLES = 50 if os.environ.get("GUZHENG_SOAK") else 3  # the suits that are reviewed one by one
STAFF = {"fang": (COURT, "clerk", "方立新"), "province": ("鲁", "supervisor", "顾维钊"),
         "city": ("鲁99", "supervisor", "韩明远"), "district": (COURT, "supervisor", "苏蕴"),
         "county": ("鲁9921", "supervisor", "郭晓岚"), "bai": (THIRD_COURT, "clerk", "白露")}


class StalledCaseSystem(BaseHTTPRequestHandler):
    """It answers every call but assigns no number, so accepted suits become late."""

    def do_GET(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b'{"status": 200, "result": []}')

    def do_POST(self):
        self.do_GET()

    def log_message(self, *_):
        pass


class Court:
    def __init__(self, chain):
        self.chain, self.port = chain, free_ports(1)
        self.environment = {"COURT": f"http://127.0.0.1:{self.port}", "PASSWORD": PASSWORD.strip(),
                            "ID_NUMBER": FLORIST, "SINGLES": str(SINGLES)}
        self.config = chain.place / "platform.yaml"
        rules = json.loads((ROOT / "data/court/policy-1.json").read_bytes())
        (chain.place / "rules").mkdir()
        (chain.place / "rules/1.json").write_text(json.dumps({**rules, "sandbox": True}), "utf-8")
        cases = ThreadingHTTPServer(("127.0.0.1", 0), StalledCaseSystem)
        threading.Thread(target=cases.serve_forever, daemon=True).start()
        (chain.place / "case.key").write_text("key\n", "ascii")
        (chain.place / "case.key").chmod(0o600)
        with open(self.config, "a", encoding="utf-8") as config:
            config.write(f"policies: rules\npages_port: {self.port}\ncase_system_key: case.key\n"
                         f"case_system_url: http://127.0.0.1:{cases.server_port}\n"
                         f"case_system: {ROOT}/data/court/case-system-2020.json\n")
        chain.start_all()
        self.filer, desk = chain.start_platform(), CourtCommands(chain)
        for name, (unit, role, person) in STAFF.items():
            desk.run("account", "add", "--config", self.config, "--name", name, "--person", person,
                     "--branch", unit, "--role", role, "--by", "test")
        self.clerk, self.other, self.third = (CourtPageClient(self.port, name)
                                              for name in ("fang", "other", "bai"))
        self.clean = AcceptableSuits(chain, self.filer)

    def file(self, *lines):
        results = self.filer.post(*lines)
        assert all(r["result"] == "received" for r in results), results
        for clerk in (self.clerk, self.other, self.third):
            until(lambda c=clerk: all(
                f["is_compared"] for f in c.ask("GET", "inbox?view=decide")[1]["filings"]))


def references(rows):
    return [row["reference"] for row in rows]


def decide(clerk, reference, act, **members):
    if act == "supplement":
        members["reasons"] = ["identity_unclear"]
    answer = clerk.ask("POST", f"filings/ccb.sd/{reference}/acts", {"act": act, **members})
    assert answer[0] == 200, answer


def draw(clerk):
    return clerk.ask("POST", "batches", {"organisation": "ccb.sd"})


def left_out(clerk):
    return {one["filing"]["reference"]: one["reason"]
            for one in clerk.ask("GET", "batches")[1]["left_out"]["rows"]}


def accept_rest(clerk, batch, *more):
    return clerk.ask("POST", "batches/accept",
                     {"batch": batch["id"], "references": [*references(batch["rest"]), *more]})


def check_search(court):
    court.file(build_filing(
        "RETURNED", elements={"contract_number": "XW-2026-0417"}, evidence=court.clean.evidence[0],
        participants=[filing_party("plaintiff", "91379999MA00000016"), filing_party(
            "defendant", "92379999MA00000026", name="晨露花店",
            elements={"representative": "宋海涛", "entity_type":
                      f"个体工商户（经营者：宋海涛，身份证号码{OPERATOR}，住云汀市）"}),
                      filing_party("third_party", FLORIST, name="罗春燕", type="person")]),
               build_filing("MOVED"), build_filing("UNSERVED", batch="sandbox:accept"),
               build_filing("ANSWERED", batch="sandbox:accept"))

    def find(text, clerk=court.clerk):
        return references(clerk.ask("POST", "inbox/find", {"q": text})[1]["filings"])
    for text in ("XW-2026-0417", "ｘｗ—2026—0417", "jj-returned", FLORIST.lower(), FLORIST[-6:],
                 "海涛", OPERATOR, filing_status(court.filer, "RETURNED")["evidence"][0]["id"]):
        check(f"{text} finds the suit", find(text) == ["RETURNED"], find(text))
    for text in ("001X", "-", "XW-2026-0418", "个体工商户"):
        check(f"{text} finds nothing", find(text) == [], find(text))
    check("another court finds nothing", find(FLORIST, court.other) == [])
    decide(court.clerk, "MOVED", "transfer", court=OTHER_COURT, text="约定管辖")
    moved = court.clerk.ask("POST", "transfers/find", {"q": "JJ-MOVED"})[1]["transfers"]
    check("a note's number finds a transfer", references(moved) == ["MOVED"], moved)
    decide(court.clerk, "RETURNED", "supplement")
    court.file({"reference": "MORE", "kind": "supplement", "court": COURT, "about": "RETURNED",
                "documents": [filing_document("identity", PDF)]})
    decide(court.clerk, "RETURNED", "supplement")


def check_batch(court):
    clerk = court.clerk
    court.file(*(court.clean.build_filing(f"A{n}") for n in range(4)),
               court.clean.build_filing("VAGUE", address="云汀市"),
               court.clean.build_filing("BARE", evidence=[]))
    check("four clean suits are no batch", draw(clerk)[0] == 409)
    reasons = left_out(clerk)
    check("and each suit has its reason", "不足 5 件" in reasons["A3"]
          and (reasons["VAGUE"], reasons["BARE"]) == ("核对有提示", "未提交证据"), reasons)
    court.file(*(court.clean.build_filing(f"A{n}") for n in range(4, 8)))
    check("eight are enough", not any(name.startswith("A") for name in left_out(clerk)))
    answer = draw(clerk)
    assert answer[0] == 200, clerk.ask("GET", "inbox?q=A7")
    batch = answer[1]["batches"][0]
    samples, rest = references(batch["samples"]), references(batch["rest"])
    check("only clean suits are drawn", sorted(samples + rest) == [f"A{n}" for n in range(8)])
    check("the sample has three and the largest claim", len(samples) == 4 and "A7" in samples)
    court.chain.kill("court")
    court.filer = court.chain.start_platform()
    clerk.start_session(user="fang", password=PASSWORD.strip())
    check("neither a restart nor a second draw changes it",
          draw(clerk)[0] == 409 and clerk.ask("GET", "batches")[1]["batches"] == [batch])
    for reference in samples:
        check("the rest waits for the whole sample", accept_rest(clerk, batch)[0] == 409)
        decide(clerk, reference, "accept")
    decide(clerk, rest[0], "transfer", court=OTHER_COURT)
    check("a suit that has changed since is left out", "变更" in left_out(court.other)[rest[0]])
    check("another court has no such batch", accept_rest(court.other, batch)[0] == 404
          and court.other.ask("GET", "batches")[1]["batches"] == [])
    check("a number is no reference", accept_rest(clerk, batch, 7)[0] == 400)
    answer = accept_rest(clerk, batch, "VAGUE", rest[1])
    check("changed suits, strangers and repeats are skipped",
          answer[1] == {"accepted": 3, "skipped": [rest[0], "VAGUE", rest[1]]}, answer)
    entry = clerk.ask("GET", f"filings/ccb.sd/{rest[1]}")[1]["docket"][-1]
    check("each suit has its own entry",
          entry["person"] == "方立新" and "同批 8 件，抽查 4 件" in entry["text"], entry)


def check_failed_sample(court):
    court.file(*(court.clean.build_filing(f"F{n}", court=OTHER_COURT) for n in range(5)))
    batch = draw(court.other)[1]["batches"][0]
    decide(court.other, batch["samples"][0]["reference"], "supplement")
    for reference in references(batch["samples"]):
        decide(court.other, reference, "accept")
    answer = accept_rest(court.other, batch)
    check("one objection fails the batch for good", "抽查未通过" in answer[1]["detail"], answer)


def pass_days(court, days):
    court.chain.stop("court")
    court.chain.start_program("court", "court", court.config, {
        "LD_PRELOAD": WITH_FAKETIME, "FAKETIME": f"+{days}d",
        "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0",
        "ASAN_OPTIONS": "verify_asan_link_order=0"})


def watch(supervisor, **choice):
    return supervisor.ask("GET", f"late?{urlencode(choice)}")[1]


def counts(supervisor):
    """By row, the numbers that are not 0."""
    rows = {row.pop("name"): {kind: n for kind, n in row.items() if n}
            for row in watch(supervisor)["rows"]}
    return {name: row for name, row in rows.items() if row}


def leave_paper_unforwarded(court):
    case, today = "cases/ccb.sd/ANSWERED", court.clerk.ask("GET", "session")[1]["today"]
    until(lambda: filing_status(court.filer, "ANSWERED").get("case_number"))
    enter_step(court.clerk, case, {"code": "served", "on": today, "party": 2})
    court.clerk.ask("POST", f"{case}/defendants/2", {"act": "hand_in", "name": "收条", "on": today},
                    {"paper/1": ("scan.pdf", PDF)})


def check_supervisors(court):
    leave_paper_unforwarded(court)
    before = watch(CourtPageClient(court.port, "city"))
    check("nothing is late on the first day", before["total"] == 0 and "next_due" in before, before)
    court.clerk.ask("GET", "filings/ccb.sd/VAGUE")
    pass_days(court, 25)
    decide(CourtPageClient(court.port, "fang"), "RETURNED", "return")
    province, city, district, county = (CourtPageClient(court.port, name)
                                        for name in list(STAFF)[1:5])
    until(lambda: watch(city, kind="open")["total"] == 0)
    own = {"late": 59, "unserved": 1, "unforwarded": 1, "registered": 2, "twice": 1,
           "returned": 1, "out": 2}
    check("the intermediate court sees its courts", counts(city) == {
        "云汀市青棠区人民法院": own,
        "云汀市石榴峪区人民法院": {"late": 6, "registered": 3, "into": 2},
        "白鹭县人民法院": {"late": SINGLES}}, counts(city))
    check("the high court sees its cities", counts(province) == {
        "云汀市中级人民法院辖区": {**own, "late": 65 + SINGLES, "registered": 5, "into": 2}},
        counts(province))
    check("a basic court sees its staff", counts(district) == {
        "方立新": {"late": 8, "registered": 1, "twice": 1, "returned": 1, "out": 2},
        "clerk": {"late": 50},
        "无人经办": {"late": 1, "unserved": 1, "unforwarded": 1, "registered": 1}},
        counts(district))
    check("and nothing of the court beside it",
          counts(county) == {} and watch(county, row="云汀市青棠区人民法院")["list"] == [])
    check("a number opens its list",
          references(watch(district, kind="registered", row="方立新")["list"]) == ["VAGUE"])
    for kind, why in (("returned", "逾期未补正：请补交清晰"), ("twice", "补正 2 次"),
                      ("out", "移送云汀市石榴峪区人民法院：约定管辖")):
        row = watch(city, kind=kind)["list"][-1]
        check(f"{kind} says who and why", why in row["why"] and row["person"] == "方立新", row)
    check("a long list goes on", len(watch(city, skip=50 + SINGLES)["list"]) == 15)
    why = watch(district)["list"][0]["why"]
    check("a late suit says since when it waits", re.match(r"\d+月\d+日收件，已同意立案", why), why)
    check("an unknown kind is refused", city.ask("GET", "late?kind=x")[0] == 400)
    check("a supervisor opens no case", district.ask("GET", "filings/ccb.sd/VAGUE")[0] == 403)
    check("the supervisor's page", run_browser_test(court, "court_watch", []))
    pass_days(court, 32)
    later = counts(CourtPageClient(court.port, "city"))["云汀市青棠区人民法院"]
    check("steps count for 30 days", own.keys() - later.keys() == {"twice", "out"}, later)


def main():
    with CourtPlatform() as chain:
        court = Court(chain)
        check_search(court)
        check_batch(court)
        check_failed_sample(court)
        court.file(*(court.clean.build_filing(f"S2026-{n:03}") for n in range(50)))
        court.file(*(court.clean.build_filing(f"T{n}", court=THIRD_COURT) for n in range(SINGLES)))
        check("the clerk's pages", run_browser_test(court, "court_day", []))
        check_supervisors(court)
    check.finish()


if __name__ == "__main__":
    main()
