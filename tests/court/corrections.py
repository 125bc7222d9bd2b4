"""登记错了, for test_again.py: what a court does about a wrong registration, before and after the
platform has lost it."""
import json
from collections.abc import Callable
from typing import Any
from urllib.parse import quote

from support.court.court_client import COURT, PDF, FilingClient, build_filing, filing_party, sm3
from support.court.court_commands import CourtCommands
from support.court.court_restore import CourtPageClient
from support.waiting import until

Check = Callable[..., None]
WRONG, RIGHT, OTHER = "92379999MA0000009U", "92379999MA000000AY", "92379999MA000000B2"
ADDRESS = "/participants/1/address"


def against(reference: str, number: str, subject: str) -> dict[str, Any]:
    defendant = {**filing_party("defendant", number), "name": "云汀恒润五金店"}
    return dict(build_filing(reference, subject=[subject],
                             participants=[filing_party("plaintiff", "91379999MA00000016"),
                                           defendant]))


def register(desk: CourtCommands, filer: FilingClient, line: dict[str, Any]) -> dict[str, Any]:
    filer.post(line)
    desk.act("clerk", "accept", line["reference"])
    path = f"/v1/filings/{line['reference']}"
    return dict(until(lambda: (s := filer.get(path)[2]).get("case_number") and s))


def refusals(check: Check, desk: CourtCommands, filer: FilingClient,
             before: dict[str, Any]) -> None:
    change = ("--set", f"{ADDRESS}=云汀市槐荫巷17号")
    tries = {"a judge": ("judge", *change, "--text", "录错"),
             "another court": ("other", *change, "--text", "录错"),
             "no reason": ("clerk", *change, "--text", " \u3000"),
             "an older version": ("clerk", *change, "--text", "录错", "--version", "1"),
             "no way": ("clerk", "--text", "录错"),
             "two ways": ("clerk", *change, "--judge", "--text", "录错"),
             "no such value": ("clerk", "--set", "/participants/7/name=某", "--text", "录错"),
             "no court": ("clerk", "--to", COURT, "--text", "录错"),
             "a wrong check digit": ("clerk", "--set", f"/participants/1/id_number={RIGHT[:-1]}0",
                                     "--text", "录错")}
    taken = [name for name, (user, *rest) in tries.items()
             if desk.act(user, "correct", "W1", *rest) != 1]
    check("no correction by who may not, without a reason, or of what cannot be",
          not taken and filer.get("/v1/filings/W1")[2] == before, taken)


def correct_values(check: Check, desk: CourtCommands, filer: FilingClient,
                   clerk: CourtPageClient) -> None:
    line = against("W1", WRONG, "JJ-W")
    before = register(desk, filer, line)
    refusals(check, desk, filer, before)
    desk.act("clerk", "correct", "W1", "--set", f"/participants/1/id_number={RIGHT}", "--version",
             before["version"], "--text", f"云汀恒润五金店的代码是{RIGHT}")
    status = filer.get("/v1/filings/W1")[2]
    entry = status["docket"][-1]
    check("the filer is told why, without names", (entry["code"], entry["by"], entry["text"]) ==
          ("corrected", "clerk", "被告一的代码是被告一的证件号码")
          and RIGHT not in json.dumps(status), status)
    shown = desk.act("clerk", "show", "W1")
    check("the first submission stays", shown["line"] == line and all(
        status[name] == before[name] for name in ("receipt", "received_at", "sm3", "case_number")))
    step = shown["trail"][-1]
    check("the court sees who changed what", step["person"] == "clerk" and
          [(c["before"], c["value"]) for c in step["changes"]] == [(WRONG, RIGHT)], step)
    values = clerk.ask("GET", "filings/ccb.sd/W1")[1]["registration"]["values"]
    check("and the corrected value counts", RIGHT in [v["value"] for v in values], values)
    again = filer.post(against("W2", RIGHT, "JJ-W"))[0]
    check("also against a second suit", again["errors"][0]["code"] == "duplicate_suit", again)


def search_follows(check: Check, desk: CourtCommands, clerk: CourtPageClient) -> None:
    """Lists keep what they have made of a suit, here of W1 before its next correction."""
    def found(text: str) -> list[tuple[str, list[str]]]:
        answer = clerk.ask("GET", f"inbox?q={quote(text)}")[1]
        return [(f["reference"], f["defendants"]) for f in answer["filings"]
                if f["reference"] == "W1"]
    number = desk.act("clerk", "show", "W1")["status"]["case_number"]
    check("a suit is found by a part of a name, of its reference and of its number",
          found("恒润五") == found("W1") == found(number[1:]) == [("W1", ["云汀恒润五金店"])]
          and not found("商店云汀"), found("恒润五"))
    desk.act("clerk", "correct", "W1", "--set", "/participants/1/name=云汀恒瑞五金店",
             "--text", "录错")
    check("at once by its corrected name, and not by the old one",
          found("恒瑞") == [("W1", ["云汀恒瑞五金店"])] and not found("恒润"), found("恒瑞"))
    files = {*(desk.chain.place / "platform").rglob("*"), *desk.chain.databases["court"].files()}
    stored = [p.read_bytes() for p in files if p.is_file()]
    check("no name that is searched rests on the disk",
          stored and not [s for s in stored if "五金店".encode() in s])


def ask_judge(check: Check, desk: CourtCommands, filer: FilingClient,
              judge: CourtPageClient) -> None:
    ruling = desk.chain.folder / "dismissal.pdf"
    ruling.write_bytes(PDF + b"% dismissed\n")

    def waiting() -> list[str]:
        return [f["reference"] for f in judge.ask("GET", "inbox?view=ruling")[1]["filings"]]
    check("a judge who is not asked has nothing to rule on", "W1" not in waiting()
          and desk.act("judge", "dismiss", "W1", "--ruling", ruling) == 1)
    counted = judge.ask("GET", "counts")[1]["ruling"]
    desk.act("clerk", "correct", "W1", "--judge", "--text", "合同约定仲裁")
    check("once asked he finds it", "W1" in waiting()
          and judge.ask("GET", "counts")[1]["ruling"] == counted + 1)
    check("he may let it go on, with a reason",
          desk.act("judge", "uphold", "W1") == 1 and
          desk.act("judge", "uphold", "W1", "--text", "仲裁条款无效") != 1
          and "W1" not in waiting())
    desk.act("clerk", "correct", "W1", "--judge", "--text", "原告不适格")
    check("no clerk dismisses, and no judge without a ruling", desk.act("judge", "dismiss", "W1") ==
          desk.act("clerk", "dismiss", "W1", "--ruling", ruling) == 1)
    entry = desk.act("judge", "dismiss", "W1", "--ruling", ruling)["docket"][-1]
    check("the filer gets his ruling", entry["code"] == "dismissed" and "W1" not in waiting()
          and entry["files"][0]["sm3"] == sm3(ruling.read_bytes()), entry)
    check("and may sue again", filer.post(against("W3", RIGHT, "JJ-W"))[0]["result"] == "received")
    check("what is not registered has nothing to correct",
          desk.act("clerk", "correct", "W3", "--judge", "--text", "不该受理") == 1)


MOVED = against("V1", OTHER, "JJ-V")


def lose_corrections(desk: CourtCommands, filer: FilingClient) -> None:
    register(desk, filer, MOVED)
    desk.act("clerk", "correct", "V1", "--set", f"{ADDRESS}=云汀市槐荫巷17号", "--text", "门牌录错")
    desk.act("clerk", "correct", "V1", "--to", "鲁9903", "--text", "约定由别处管辖")


def enter_again(check: Check, desk: CourtCommands, filer: FilingClient,
                clerk: CourtPageClient) -> None:
    """After the filer has handed back its status."""
    filer.post(MOVED)
    until(lambda: filer.get("/v1/filings/V1")[2].get("case_number"))
    entered = [desk.act("clerk", "enter", "V1") for _ in range(3)][-1]
    steps = [(e["code"], e.get("result"), e.get("text")) for e in entered["docket"][-3:]]
    check("corrections come back with their reasons", entered["court"] == "鲁9903" and steps == [
        ("corrected", "data", "门牌录错"), ("corrected", "transfer", "约定由别处管辖"),
        ("transferred", None, "约定由别处管辖")], entered)
    trail = desk.act("other", "show", "V1")["trail"]
    check("values that are lost are not said to be there", trail[-3]["changes"] == [], trail)
    line = clerk.ask("GET", "transfers?q=V1")[1]["transfers"]
    check("the old court keeps a line, and no more",
          [(t["to"], t["person"], t["text"]) for t in line]
          == [(trail[-1]["to"], "clerk", "约定由别处管辖")]
          and "已移送" in clerk.ask("GET", "filings/ccb.sd/V1")[1]["detail"], line)
