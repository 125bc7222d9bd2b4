#!/usr/bin/env python3
"""A filer hands in again what the platform has lost: his last statuses, and the same lines. First
receipts, days and case numbers come back; what nobody has signed waits for a clerk or judge. And
what others say, or what no receipt covers, gives nothing."""
from typing import Any

from support.consortium import Checks, free_ports
from support.court.court_client import (
    COURT, PDF, CourtPlatform, FilingClient, build_filing, filing_document, filing_party, sm3,
    upload_status_as_file)
from support.court.court_commands import CourtCommands, SandboxCaseSystem
from support.court.court_restore import CourtPageClient, restore_older_backup, run_court_import
from support.waiting import until

import corrections

check = Checks()
BETTER, RULING, MORE = PDF + b"% better\n", PDF + b"% ruling\n", PDF + b"% more\n"
LINES: dict[str, Any] = {
    **{name: build_filing(name, participants=[filing_party("plaintiff", "91379999MA00000016"),
                                              filing_party("defendant", number)])
       for name, number in (("S1", "92379999MA00000026"), ("K1", "92379999MA0000003X"),
                            ("A1", "92379999MA00000042"), ("D1", "92379999MA00000050"),
                            ("T1", "92379999MA00000069"),
                            ("X1", "92379999MA00000085"))},
    "M1": build_filing("M1", participants=[filing_party("plaintiff", "91379999MA00000016"),
                                           filing_party("defendant", "92379999MA00000077")],
                       documents=[filing_document("complaint", MORE)]),
    "V1": corrections.MOVED,
    "A1-C0": {"reference": "A1-C0", "kind": "withdrawal", "court": COURT, "about": "A1",
              "documents": [filing_document("withdrawal_request", PDF)]},
    "A1-C1": {"reference": "A1-C1", "kind": "withdrawal", "court": COURT, "about": "A1",
              "documents": [filing_document("withdrawal_request", PDF)]},
    "S1-B1": {"reference": "S1-B1", "kind": "supplement", "court": COURT, "about": "S1",
              "documents": [filing_document("identity", BETTER)]}}


def errors(result: dict[str, Any]) -> list[str]:
    return [e["code"] for e in result.get("errors", []) if e["hinders"] == "receipt"]


def live_on(desk: CourtCommands, filer: FilingClient) -> dict[str, Any]:
    """What is lost: a supplement, a case number, refusals of a suit and of its withdrawal, two
    requests."""
    filer.put(MORE)
    for name in ("A1", "D1", "T1", "M1", "X1"):
        filer.post(LINES[name])
    desk.act("clerk", "accept", "A1")
    desk.act("clerk", "supplement", "S1", "--reason", "identity_unclear")
    filer.put(BETTER)
    filer.post(LINES["S1-B1"])
    for name in ("K1", "T1"):
        desk.act("clerk", "supplement", name, "--reason", "claims_unclear", "--days", "9")
    desk.act("clerk", "transfer", "X1", "--to", "鲁9903")
    desk.act("other", "supplement", "X1", "--reason", "claims_unclear")
    ruling = desk.chain.folder / "ruling.pdf"
    ruling.write_bytes(RULING)
    desk.act("judge", "refuse", "D1", "--ruling", ruling)
    until(lambda: filer.get("/v1/filings/A1")[2].get("case_number"))
    filer.post(LINES["A1-C0"])
    desk.act("judge", "refuse", "A1-C0", "--ruling", ruling)
    filer.post(LINES["A1-C1"])
    corrections.lose_corrections(desk, filer)
    until(lambda: all(filer.get(f"/v1/filings/{name}/certificate")[0] == 200 for name in LINES))
    return {name: filer.get(f"/v1/filings/{name}")[2] for name in LINES}


def wrong_receipts(filer: FilingClient, other: FilingClient, held: dict[str, Any]) -> None:
    line, status = LINES["S1-B1"], held["S1-B1"]
    filer.put(BETTER)
    check("a supplement whose request is lost is refused", errors(filer.post(line)[0]) ==
          ["not_asked"])
    upload_status_as_file(filer, {**status, "receipt": held["A1"]["receipt"]})
    check("a receipt of another line gives nothing", errors(filer.post(line)[0]) == ["not_asked"])
    body, _, signature = status["receipt"].rpartition(" ")
    turned = signature[:40] + ("A" if signature[40] != "A" else "B") + signature[41:]
    upload_status_as_file(filer, {**status, "receipt": f"{body} {turned}"})
    check("nor does a wrong signature", errors(filer.post(line)[0]) == ["not_asked"])
    other.put(PDF)
    upload_status_as_file(other, held["A1"])
    taken = other.post(LINES["A1"])[0]
    check("another filer's status is no news of his", taken["result"] == "received" and
          taken["status"]["receipt"] != held["A1"]["receipt"], taken)


def first_receipts(filer: FilingClient, held: dict[str, Any]) -> None:
    upload_status_as_file(filer, held["S1-B1"])
    ready = filer.check(LINES["S1-B1"])[0]
    check("a dry run says the same, and takes nothing", ready["result"] == "ready" and
          filer.get("/v1/filings/S1-B1")[0] == 404, ready)
    again = filer.post(LINES["S1-B1"])[0]
    check("with its own receipt it is taken as it was", again["result"] == "received" and
          again["status"]["receipt"] == held["S1-B1"]["receipt"] and
          again["status"]["version"] > held["S1-B1"]["version"], again)
    check("and its suit has it", filer.get("/v1/filings/S1")[2]["state"] == "received")
    upload_status_as_file(filer, held["A1"])
    again = filer.post(LINES["A1"])[0]
    check("a suit too, whatever others have filed since", again["result"] == "received" and
          [again["status"][m] for m in ("receipt", "received_at")] ==
          [held["A1"][m] for m in ("receipt", "received_at")], again)
    upload_status_as_file(filer, held["A1-C1"])
    asked = filer.post(LINES["A1-C1"])[0]["status"]
    number = until(lambda: filer.get("/v1/filings/A1")[2].get("case_number"))
    check("the case system gives its first number again", number == held["A1"]["case_number"],
          number)
    check("a withdrawal that waited for the judge still does", (asked["state"], "accepted") ==
          (held["A1-C1"]["state"], filer.get("/v1/filings/A1")[2]["state"]), asked)


def missing_files(filer: FilingClient, held: dict[str, Any]) -> None:
    upload_status_as_file(filer, held["M1"])
    check("files that are lost too are asked for", errors(filer.post(LINES["M1"])[0]) ==
          ["file_missing"])
    filer.put(MORE)
    again = filer.post(LINES["M1"])[0]
    check("and then it is taken under its first receipt",
          again["status"]["receipt"] == held["M1"]["receipt"], again)


def told(desk: CourtCommands, user: str, name: str) -> list[tuple[str, str]]:
    return [(t["role"], t["entry"]["code"]) for t in desk.act(user, "show", name)["told"]]


def refusal(desk: CourtCommands, filer: FilingClient, held: dict[str, Any]) -> None:
    upload_status_as_file(filer, held["D1"])
    state = filer.post(LINES["D1"])[0]["status"]["state"]
    check("what nobody has signed moves nothing", state == "received")
    check("the judge finds it", told(desk, "judge", "D1") == [("judge", "refused")] and
          "D1" in [s["reference"] for s in desk.act("judge", "list", "told")])
    check("a clerk does not enter a ruling", desk.act("clerk", "enter", "D1") == 1)
    check("nor the judge without its paper", desk.act("judge", "enter", "D1") == 1)
    filer.put(RULING)
    done = desk.act("judge", "enter", "D1")
    entry = done["docket"][-1]
    check("he enters it by one press, with its own time and paper", done["state"] == "refused" and
          entry["when"] == held["D1"]["docket"][-1]["at"] and
          entry["files"][0]["sm3"] == sm3(RULING), done)
    check("once", desk.act("judge", "enter", "D1") == 1 and not told(desk, "judge", "D1"))


def refused_request(desk: CourtCommands, filer: FilingClient, held: dict[str, Any]) -> None:
    upload_status_as_file(filer, held["A1-C0"])
    filer.post(LINES["A1-C0"])
    entered = [desk.act("judge", "enter", name)["docket"][-1]["code"]
               for name in ("A1-C0", "ccb.sd/A1")]
    check("a ruling on a request is entered with both", entered == ["refused", "notice"], entered)
    check("and is not the acceptance's paper, which the clerk still has to send",
          "A1" in [s["reference"] for s in desk.act("clerk", "list", "notice")])
    asked = held["A1-C1"]
    granted = {"at": asked["received_at"], "by": "clerk", "code": "accepted"}
    upload_status_as_file(filer, {**asked, "docket": [*asked["docket"], granted]})
    filer.post(LINES["A1-C1"])
    check("no clerk grants one on its filer's word", desk.act("clerk", "enter", "A1-C1") == 1 and
          desk.act("clerk", "reject", "A1-C1")["state"] == "received")


def struck_step(desk: CourtCommands, filer: FilingClient) -> None:
    held = filer.get("/v1/filings/A1")[2]
    at = held["received_at"]
    step = {"at": at, "when": at, "by": "clerk", "code": "proof_due"}
    steps = [{**step, "until": "2040-01-01"},
             {**step, "code": "struck", "result": "proof_due", "strikes": at},
             {**step, "until": "2040-02-02"}]
    upload_status_as_file(filer, {**held, "docket": held["docket"] + steps})
    filer.post(LINES["A1"])
    for _ in steps:
        desk.act("clerk", "enter", "ccb.sd/A1")
    check("a step that was struck and put right comes back whole",
          [e.get("until") for e in filer.get("/v1/filings/A1")[2]["docket"][-3:]] ==
          [e.get("until") for e in steps])


def trial_steps(desk: CourtCommands, filer: FilingClient) -> None:
    held = filer.get("/v1/filings/A1")[2]
    at = held["received_at"]
    step = {"at": at, "when": at, "by": "clerk", "party": 2}
    absent = {**step, "code": "heard", "result": "absent", "came_on": at[:10]}
    steps = [{**step, "code": "served", "way": "post"},
             {**absent, "way": "post"},
             {**absent, "way": "publication"},
             {**step, "by": "platform", "code": "settlement_reply", "result": "declined"},
             {**step, "by": "judge", "code": "jurisdiction_decided", "result": "transferred",
              "court": "澜屿县人民法院"}]
    upload_status_as_file(filer, {**held, "docket": held["docket"] + steps})
    filer.post(LINES["A1"])
    for one in steps:
        desk.act("judge" if one["by"] == "judge" else "clerk", "enter", "ccb.sd/A1")
    again = filer.get("/v1/filings/A1")[2]["docket"][len(held["docket"]):]
    members = ("code", "result", "way", "court")
    check("a service, a corrected absence, a refusal of a plan and a transfer ruling come back",
          [[e.get(m) for m in members] for e in again] ==
          [[e.get(m) for m in members] for e in steps], again)
    done = desk.act("clerk", "correct", "ccb.sd/A1", "--text", "登记错了", "--set",
                    f"/participants/1/id_number={corrections.OTHER}")
    struck = [e["result"] for e in done["docket"][len(held["docket"]):] if e["code"] == "struck"]
    check("none of a defendant's steps stays when he turns out to be another person",
          struck == ["served", "heard", "heard", "settlement_reply"], struck)


def transfer(desk: CourtCommands, filer: FilingClient, held: dict[str, Any]) -> None:
    upload_status_as_file(filer, held["X1"])
    filer.post(LINES["X1"])
    check("steps are entered in their order, each at the court that had it",
          desk.act("other", "enter", "X1") == 1 and
          desk.act("clerk", "enter", "X1")["court"] == "鲁9903" and
          desk.act("clerk", "enter", "X1") == 1 and
          desk.act("other", "enter", "X1")["state"] == "supplement_due")


def requests(desk: CourtCommands, filer: FilingClient, clerk: CourtPageClient,
             held: dict[str, Any]) -> None:
    upload_status_as_file(filer, held["K1"])
    known = filer.post(LINES["K1"])[0]
    check("what is here is repeated, and keeps its version", known["result"] == "repeated" and
          known["status"]["version"] < held["K1"]["version"], known)
    page = clerk.ask("GET", "filings/ccb.sd/K1")[1]
    check("the clerk's page offers it", clerk.ask("GET", "counts")[1]["told"] == 1 and
          [(t["label"], t["is_his"]) for t in page["told"]] == [("待补正", True)], page["told"])
    asked = clerk.ask("POST", "filings/ccb.sd/K1/acts", {
        "act": "enter", "entry": page["told"][0]["id"], "version": page["version"]})[1]
    check("the request is entered with its reasons and last day",
          (asked["state"], asked["supplement"]) == ("supplement_due", held["K1"]["supplement"]),
          asked)
    check("under a version that the filer takes", asked["version"] > held["K1"]["version"])
    made_up = [{"at": "yesterday", "by": "judge", "code": "refused"},
               {"at": held["T1"]["received_at"], "by": "clerk", "code": "notice", "text": ["x"]},
               {"at": held["T1"]["received_at"], "by": "clerk", "code": "transferred"}]
    upload_status_as_file(filer, {**held["T1"], "court": "鲁0000",
                                  "docket": held["T1"]["docket"] + made_up})
    filer.post(LINES["T1"])
    check("what has no form of an entry is not offered", told(desk, "clerk", "T1") ==
          [("clerk", "supplement_due"), ("clerk", "transferred")], told(desk, "clerk", "T1"))
    check("a request may be rejected", desk.act("clerk", "reject", "T1")["state"] == "received")
    check("no court is made up", desk.act("clerk", "enter", "T1") == 1 and
          desk.act("clerk", "reject", "T1")["court"] == COURT)
    upload_status_as_file(filer, held["T1"])
    filer.post(LINES["T1"])
    check("and is not asked about again", not told(desk, "clerk", "T1"))
    check("nothing is left to enter", not desk.act("clerk", "list", "told"))
    lost = clerk.ask("GET", "chain")[1]
    check("and nothing on the chain is without its filing", lost["lost"] == 0, lost)


def main() -> None:
    held: dict[str, Any] = {}
    with CourtPlatform() as chain:
        SandboxCaseSystem(chain, 2)
        (chain.folder / "portfolio/behaviour.json").write_text(
            '{"settings": {"court_step_s": 0}}', encoding="utf-8")
        port = free_ports(1)
        with open(chain.place / "platform.yaml", "a", encoding="utf-8") as config:
            config.write(f"pages_port: {port}\n")
        chain.start_all()
        filer, desk = chain.start_platform(), CourtCommands(chain)
        filer.post(LINES["S1"], LINES["K1"])
        filer = restore_older_backup(chain, lambda filer: held.update(live_on(desk, filer)))
        done = until(lambda: (t := run_court_import(chain, "--by", "lin"))[0] == 0 and t[1])
        check("the chain has a receipt for each that is lost", done and done["lost"] ==
              len(LINES) - 2, done)
        wrong_receipts(filer, chain.filing_client(1), held)
        first_receipts(filer, held)
        missing_files(filer, held)
        refusal(desk, filer, held)
        refused_request(desk, filer, held)
        struck_step(desk, filer)
        trial_steps(desk, filer)
        transfer(desk, filer, held)
        clerk = CourtPageClient(port, "clerk")
        upload_status_as_file(filer, held["V1"])
        corrections.enter_again(check, desk, filer, clerk)
        requests(desk, filer, clerk, held)
        corrections.correct_values(check, desk, filer, clerk)
        corrections.search_follows(check, desk, clerk)
        corrections.ask_judge(check, desk, filer, CourtPageClient(port, "judge"))
        chain.kill("cases")
        check("it stops when asked", set(chain.stop_all()) == {0})
    check.finish()


if __name__ == "__main__":
    main()
