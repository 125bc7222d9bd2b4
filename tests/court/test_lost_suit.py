#!/usr/bin/env python3
"""A suit that platform and filer have both lost has its case still. Filed anew, it would get a
second number: a clerk is told first, and says which case it is. Where nothing was lost nobody is
asked."""
import json
import subprocess
import urllib.parse
import urllib.request
from typing import Any

from support.consortium import Checks, free_ports
from support.court.court_client import (
    COURT, PDF, CourtPlatform, FilingClient, build_filing, filing_document, filing_party,
    upload_status_as_file)
from support.court.court_commands import CourtCommands, SandboxCaseSystem
from support.court.court_restore import CourtPageClient, court_list_warning, restore_older_backup
from support.waiting import is_listening, until

check = Checks()
LOANS: dict[str, dict[str, Any]] = {name: {
    "subject": [f"JJ-{name}"], "participants": [filing_party("plaintiff", "91379999MA00000016"),
                                                filing_party("defendant", number)]}
    for name, number in (("O1", "92379999MA00000026"), ("O2", "92379999MA0000003X"),
                         ("L1", "92379999MA00000042"), ("L2", "92379999MA00000050"),
                         ("N2", "92379999MA00000069"), ("N3", "92379999MA00000026"))}
WITHDRAWN = LOANS["O1"] | {"subject": ["JJ-W"]}
SETTINGS = {"settings": {"court_step_s": 0, "fate": "judged"}}
FAILING_FEED = {"faults": [{"system": "cases", "do": "error", "at": "case-events"}]}


def number_of(filer: FilingClient, name: str) -> Any:
    return until(lambda: filer.get(f"/v1/filings/{name}")[2].get("case_number"))


def ordinary(chain: CourtPlatform, desk: CourtCommands, filer: FilingClient,
             clerk: CourtPageClient) -> None:
    filer.post(build_filing("O1", **LOANS["O1"]), build_filing("O2", **LOANS["O2"]))
    page = clerk.ask("GET", "filings/ccb.sd/O1")[1]
    check("a review has no word of it", not page["cases"] and
          "已有案号" not in [p["label"] for p in page["points"]], page["points"])
    check("nor has the list", not court_list_warning(chain, desk) and
          not clerk.ask("GET", "chain")[1]["cases"])
    desk.act("clerk", "accept", "O1")
    check("a suit gets its number by one word", number_of(filer, "O1"))


def live_on(desk: CourtCommands, filer: FilingClient) -> dict[str, Any]:
    for name in ("L1", "L2"):
        filer.post(build_filing(name, **LOANS[name]))
        desk.act("clerk", "accept", name)
        number_of(filer, name)
    desk.chain.kill("cases")  # not to be reached when the platform comes back
    return {name: filer.get(f"/v1/filings/{name}")[2] for name in ("L1", "L2")}


def accept(desk: CourtCommands, *arguments: str) -> Any:
    """(exit status, what the clerk reads)"""
    status, _, said = desk.run("accept", *arguments, "--user", "clerk", "--socket",
                               desk.chain.place / "court.sock")
    return status, said


def silent(desk: CourtCommands, filer: FilingClient) -> None:
    taken = filer.post(build_filing("N1", **LOANS["L1"]))[0]
    check("nobody knows the suit any more", taken["result"] == "received", taken)
    check("its clerk is warned that it waits", until(lambda: "暂不发送" in court_list_warning(
        desk.chain, desk)) and accept(desk, "N1")[0] == 0)


def failing_feed(desk: CourtCommands, filer: FilingClient, cases: SandboxCaseSystem,
                 clerk: CourtPageClient) -> None:
    """The case system takes suits, but its feed fails."""
    filer.post(build_filing("N3", **LOANS["N3"]), build_filing("W", **WITHDRAWN))
    filer.post({"reference": "W-C1", "kind": "withdrawal", "court": COURT, "about": "W",
                "documents": [filing_document("withdrawal_request", PDF)]})
    check("accepting says that the suit waits", "--case new" in accept(desk, "N3")[1])
    for name in ("N1", "N3"):
        task = until(lambda name=name: clerk.ask("GET", f"cases/ccb.sd/{name}/case-system")[1]
                     ["filings"])[0]
        check("and so does its page", task["is_held"] and "旧备份" in task["reason"], task)
    check("nothing is sent, not even on a clerk's order to send again", clerk.ask(
        "POST", "cases/ccb.sd/N3/case-system", {"act": "resend", "filing": task["id"]})[0] == 409
        and len(cases.stored_cases()) == 3, cases.stored_cases())
    check("until he says that the case is new", accept(desk, "N3", "--case", "new")[0] == 0
          and until(lambda: len(cases.stored_cases()) == 4))
    check("a withdrawal waits too", filer.get("/v1/filings/W")[2]["state"] == "received")


def told_first(desk: CourtCommands, cases: SandboxCaseSystem, held: dict[str, Any]) -> None:
    first, second = (held[name]["case_number"] for name in ("L1", "L2"))
    said = until(lambda: (a := accept(desk, "N1")) and first in a[1] and a)
    check("he is told before it goes there, and what to do", said and said[0] == 1 and
          second in said[1] and "--case" in said[1], accept(desk, "N1"))
    check("and no second number was asked for", len(cases.stored_cases()) == 4,
          cases.stored_cases())


def shown(chain: CourtPlatform, desk: CourtCommands, clerk: CourtPageClient, other: CourtPageClient,
          numbers: set[str]) -> None:
    page = clerk.ask("GET", "filings/ccb.sd/N1")[1]
    hint = next((p for p in page["points"] if p["label"] == "已有案号"), {"says": ""})
    check("the review says it", {c["number"] for c in page["cases"]} == numbers and
          "2 件本院案件无对应申请" in hint["says"], page["points"])
    check("and the list, with the numbers", all(n in court_list_warning(chain, desk)
                                                for n in numbers), court_list_warning(chain, desk))
    check("and the notice on the pages, with the day",
          {c["number"] for c in clerk.ask("GET", "chain")[1]["cases"] if c["day"]} == numbers)
    check("not at another court", not other.ask("GET", "chain")[1]["cases"])


def decided(desk: CourtCommands, filer: FilingClient, cases: SandboxCaseSystem,
            held: dict[str, Any]) -> None:
    first = held["L1"]["case_number"]
    check("a suit from before is none of them", accept(desk, "O2")[0] == 0 and
          number_of(filer, "O2"))
    filer.post(build_filing("N2", **LOANS["N2"]))
    check("a number that nobody waits for is refused", accept(desk, "N2", "--case", "（2026）鲁1号")
          [0] == 1)
    check("another suit gets a number of its own", accept(desk, "N2", "--case", "new")[0] == 0 and
          number_of(filer, "N2") not in (None, first, held["L2"]["case_number"]))
    check("the same one takes its case", accept(desk, "N1", "--case", first)[0] == 0 and
          number_of(filer, "N1") == first, filer.get("/v1/filings/N1")[2])
    state = until(lambda: desk.chain.databases["court"].sql(
        "SELECT i.state FROM file_item i JOIN filed f ON f.id = i.filed_id"
        " WHERE f.reference = 'N1' AND i.number = 1 AND i.state > 1"))[0][0]
    check("its complaint is sent to that case", state == 2, state)
    case = next(c for c in cases.stored_cases() if c["number"] == first)
    urllib.request.urlopen(f"http://127.0.0.1:{cases.port}/ajgl/tj", urllib.parse.urlencode(
        {"id": case["id"]}).encode()).close()
    check("and hears of it from then on", until(lambda: "fee_paid" in [
        e["code"] for e in filer.get("/v1/filings/N1")[2]["docket"]]))


def come_back(chain: CourtPlatform, desk: CourtCommands, filer: FilingClient,
              held: dict[str, Any]) -> None:
    second = held["L2"]["case_number"]
    check("the other is still told", second in court_list_warning(chain, desk))
    upload_status_as_file(filer, held["L2"])
    filer.post(build_filing("L2", **LOANS["L2"]))
    check("until it is handed in again", number_of(filer, "L2") == second and
          until(lambda: second not in court_list_warning(chain, desk)))


def main() -> None:
    held: dict[str, Any] = {}
    with CourtPlatform() as chain:
        cases = SandboxCaseSystem(chain, 2)
        case_program = chain.children["cases"].args
        behaviour = chain.folder / "portfolio/behaviour.json"
        behaviour.write_text(json.dumps(SETTINGS), encoding="utf-8")
        port = free_ports(1)
        with open(chain.place / "platform.yaml", "a", encoding="utf-8") as config:
            config.write(f"pages_port: {port}\n")
        chain.start_all()
        filer, desk = chain.start_platform(), CourtCommands(chain)
        ordinary(chain, desk, filer, CourtPageClient(port, "clerk"))
        filer = restore_older_backup(chain, lambda filer: held.update(live_on(desk, filer)))
        silent(desk, filer)
        behaviour.write_text(json.dumps(SETTINGS | FAILING_FEED), encoding="utf-8")
        chain.children["cases"] = subprocess.Popen(case_program)
        until(lambda: is_listening(cases.port))
        failing_feed(desk, filer, cases, CourtPageClient(port, "clerk"))
        behaviour.write_text(json.dumps(SETTINGS), encoding="utf-8")
        told_first(desk, cases, held)
        check("the withdrawal of a suit that the feed does not show takes effect",
              until(lambda: filer.get("/v1/filings/W")[2]["state"] == "withdrawn"))
        shown(chain, desk, CourtPageClient(port, "clerk"), CourtPageClient(port, "other"),
              {status["case_number"] for status in held.values()})
        decided(desk, filer, cases, held)
        come_back(chain, desk, filer, held)
        numbers = [c["number"] for c in cases.stored_cases()]
        check("each loan has one number", len(numbers) == len(set(numbers)) == len(LOANS), numbers)
        chain.kill("cases")
        check("it stops when asked", set(chain.stop_all()) == {0})
    check.finish()


if __name__ == "__main__":
    main()
