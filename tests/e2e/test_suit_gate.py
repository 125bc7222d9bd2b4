#!/usr/bin/env python3
"""Tries every cause of a hold against every way by which a suit leaves the bank. A cause or way
that suit_gate.h lists and the tables below lack fails the test. All people are invented."""
import hashlib
import re
from dataclasses import dataclass
from datetime import date
from typing import Any

from support.bank.case_commands import PASSWORDS
from support.bank.gated_bank import PRINCIPAL, GatedBank, balances
from support.bank.monthly_bank import LOANS
from support.consortium import ROOT, Checks, Consortium
from support.waiting import settle, until
from support.year.simulation import set_simulated_date

check = Checks()
TODAY, NEAR_THE_END, AFTER_THE_END = date(2026, 12, 30), date(2028, 5, 20), date(2030, 6, 1)
LOWER = "100000.00"


class Suits:
    """One suit at each point of the way to court."""

    def __init__(self, bank, cause):
        self.contracts = [f"{cause.name}-{n}" for n in range(4)]
        self.staying = [f"{cause.name}-S{n}" for n in range(4 if cause.name == "LACKING" else 0)]
        bank.lend(self.contracts + self.staying, cause.branch)
        self.all = [bank.sue(one, on_website=one == self.contracts[-1]) for one in self.contracts]
        self.drafted, self.approved, self.queued, self.typed = self.all
        for suit in self.all[1:]:
            bank.approve(suit)
        assert seal(bank, self) == [None] and bank.download(self.approved) is None
        bank.set_line(is_up=False)
        assert [bank.file(self.queued), bank.file(self.typed)] == [None, None]
        self.task = until(bank.lease)


# --- the ways: each returns the refusal of each of its doors, or None for one that lets through ---

def refusal(answer):
    return None if answer[0] == 200 else answer[1]["detail"]


def command(bank, *arguments):
    status, said = bank.ask("yu", *arguments)
    return None if status == 0 else str(said)


def approval(bank, suits):
    version = bank.page(suits.drafted)["version"]
    return [refusal(bank.reviewer.send(f"suits/{suits.drafted}/review",
                                       {"act": "approve", "version": version, "confirm": True}))]


def seal(bank, suits):
    said = bank.officer.must_send("seals", {"act": "seal", "references": [suits.approved]})
    return [next((one["why"] for one in said["refused"]), None)]


def download(bank, suits):
    suit, get = suits.approved, bank.officer.send
    return [bank.download(suit),
            refusal(bank.officer.call("POST", f"suits/{suit}/archive", {})),
            *(refusal(get(path)) for path in (
                f"suits/{suit}/papers/complaint.pdf", f"suits/{suit}/papers/complaint.docx",
                f"seals/{suit}/complaint.pdf", f"seal-prints?references={suit}")),
            command(bank, "show", suit, "--files", bank.chain.folder / f"papers-{suit}")]


def dry_run(bank, suits):
    return [refusal(bank.officer.call("POST", f"suits/{suits.approved}/check", {}))]


def filing(bank, suits):
    return [bank.file(suits.approved), command(bank, "file", suits.approved)]


def sender(bank, suits):
    found = until(lambda: bank.filing(suits.queued),
                  lambda one: one["tasks"] or one["state"] == "filed")
    return [None if suits.queued in bank.court.statuses else str(found["tasks"])]


def robot(bank, suits):
    said = bank.report(suits.task, "beat", submits=True).get("refusal")
    bank.report(suits.task, "end", outcome="stopped", why=said or "网站无响应", saved={"begun": {}})
    return [said]


def hand_in(bank, suits):
    return [bank.hand_in(suits.approved, bank.officer.must_send("session")["today"])]


WAYS = {"APPROVAL": approval, "SEAL": seal, "DOWNLOAD": download, "DRY_RUN": dry_run,
        "FILING": filing, "SENDER": sender, "ROBOT": robot, "HAND_IN": hand_in}


# --- the causes ---

@dataclass
class Cause:
    name: str
    words: str  # Every refusal, the page and the task have them.
    begin: Any
    end: Any  # None: only a new draft ends it.
    open_ways: tuple = ("HAND_IN",)
    branch: str = "青棠支行"


def repay(bank, suits):
    for one in suits.contracts:
        bank.repay(one, f"JJ-{one}", "2026-12-01", "50000.00")


def confirm_owed(bank, suits):
    for suit in suits.all:
        bank.officer.send(f"suits/{suit}/answers", {"act": "still_owed", "demand": "lacking"})


def release(bank, suits):
    for suit in (suits.queued, suits.typed):
        check("a reviewer releases it", (said := bank.release(suit))[0] == 200, said)


CAUSES = [
    Cause("OUTDATED", "记录有变更", repay, None),
    Cause("CONFLICT", "不一致", lambda bank, suits: bank.read_ledger(suits.contracts, LOWER),
          lambda bank, suits: bank.read_ledger(suits.contracts[:3], PRINCIPAL)
          or bank.read_ledger(suits.contracts[3:], PRINCIPAL)),
    Cause("IMPORTING", "新的余额", lambda bank, suits: bank.approve_unwritten(
        LOANS, balances("2026-10-31", suits.contracts, "白鹭支行")),
        lambda bank, _: bank.finish_import(), ("APPROVAL",), "白鹭支行"),
    Cause("LACKING", "没有新的余额", lambda bank, suits: bank.carry_out(
        LOANS, balances("2026-11-30", suits.staying, "石榴峪支行")), confirm_owed,
        ("APPROVAL",), "石榴峪支行"),
    Cause("STOPPED", "新业务已暂停", lambda bank, _: bank.stop_business(),
          lambda bank, _: bank.resume_business(), ("APPROVAL", "HAND_IN")),
    Cause("EXPIRED", "届满", lambda bank, _: bank.go_to(AFTER_THE_END), release)]


def check_tables():
    header = (ROOT / "src/app/litigation/filing/suit_gate.h").read_text("utf-8")
    for macro, table in (("SUIT_WAYS", WAYS), ("SUIT_HOLDS", [one.name for one in CAUSES])):
        known = re.findall(r"X\((\w+)", header.split(f"#define {macro}(X)")[1].split("\n\n")[0])
        check(f"the table has all of {macro}", sorted(known) == sorted(table), known)
    noting = [path.name for path in (ROOT / "src").rglob("*.c")
              if "suit_versions_note_download(" in path.read_text("utf-8")]
    check("no download goes past the gate", sorted(noting) == ["suit_gate.c", "suit_versions.c"],
          noting)


def check_pages(bank, cause, suits):
    page = bank.page(suits.approved)
    check(f"{cause.name}: the page names the cause, and offers no way out",
          cause.words in page["refused"]["file"] and not page["now"].get("may_seal")
          and not {"file", "check", "package"} & {act["key"] for act in page["now"]["acts"]}
          and "new_business_stopped" not in str(page), page["now"])
    shown = bank.page(suits.drafted, bank.reviewer)["refused"]["approve"]
    check(f"{cause.name}: the reviewer's page agrees with the approval",
          shown == "" if "APPROVAL" in cause.open_ways else cause.words in shown, shown)


def check_waiting(bank, cause, suits):
    def held():
        return {one["suit"]: one for one in bank.tasks() if one["code"] == "held"}

    until(lambda: bank.robot.call("list", user="yu", password=PASSWORDS["yu"])["tasks"],
          lambda tasks: any(one["id"] == suits.task["id"] and one["state"] == "waiting"
                            for one in tasks))
    check(f"{cause.name}: no robot starts the filing again", not (task := bank.lease()), task)
    tasks = held()
    check(f"{cause.name}: each waiting filing is a red task with its cause",
          tasks.keys() == {suits.queued, suits.typed}
          and all((one["level"], one["stake"]) == ("red", "today") and cause.words in one["place"]
                  for one in tasks.values()), tasks)
    now = bank.page(suits.queued)["now"]
    check(f"{cause.name}: its page says why", cause.words in now["title"] + now["says"], now)
    cause.end(bank, suits)
    until(lambda: bank.filing(suits.queued)["state"] == "filed")
    task = until(bank.lease)
    check(f"{cause.name}: both leave by themselves when the hold ends",
          task["id"] == suits.task["id"]
          and "refusal" not in bank.report(task, "beat", submits=True) and not held(), task)
    bank.report(task, "end", outcome="stopped", why="网站无响应", saved={"begun": {}})


def try_cause(bank, cause, suits):
    cause.begin(bank, suits)
    bank.set_line(is_up=True)
    settle()
    check_pages(bank, cause, suits)
    are_all_right = True
    for way, attempt in WAYS.items():
        said, is_open = attempt(bank, suits), way in cause.open_ways
        is_right = all(one is None if is_open else cause.words in (one or "") for one in said)
        check(f"{cause.name} {'spares' if is_open else 'closes'} {way}", is_right, said)
        are_all_right &= is_right
    if not are_all_right:
        check.finish()
    if "HAND_IN" in cause.open_ways:
        said = download(bank, suits)
        check(f"{cause.name}: what was handed in can be downloaded", not any(said), said)
    if cause.end:
        check_waiting(bank, cause, suits)


def approved_suit(bank, contract):
    bank.lend([contract])
    suit = bank.sue(contract)
    bank.approve(suit)
    return suit


def check_what_court_has_seen(bank):
    returned, lost = approved_suit(bank, "R-1"), approved_suit(bank, "R-2")
    for suit, fault, state in ((returned, "defects", "held"), (lost, "drop_request", "unknown")):
        bank.court.faults.append(fault)
        assert bank.file(suit) is None
        until(lambda suit=suit, state=state: bank.filing(suit)["state"] == state)
    bank.stop_business()
    bank.read_ledger(["R-1", "R-2"], LOWER)
    check("a returned filing can be sent again", command(bank, "file", returned) is None)
    until(lambda: {returned, lost} <= bank.court.statuses.keys())
    check("it arrives, and so does one whose answer was lost", True)
    bank.resume_business()


def check_reason_for_conflict(bank):
    suit = approved_suit(bank, "W-1")
    bank.set_line(is_up=False)
    assert bank.file(suit) is None
    bank.read_ledger(["W-1"], LOWER)
    until(lambda: bank.filing(suit)["tasks"])
    bank.set_line(is_up=True)
    check("nobody releases a suit that has time", bank.release(suit)[0] == 409)
    [act] = [act for one in bank.page(suit)["now"]["demands"] if one["code"] == "conflict_balance"
             for act in one["acts"] if act["key"] == "explain"]
    bank.officer.must_send(f"suits/{suit}/answers",
                           act["with"] | {"act": "explain", "why": "台账读数有误"})
    bank.draft("W-1")
    until(lambda: bank.filing(suit)["state"] != "ready")
    check("the officer's reason does not send the old version", suit not in bank.court.statuses)
    bank.approve(suit)
    check("the new one goes once it is approved", bank.file(suit) is None)
    until(lambda: suit in bank.court.statuses)


def mark_of_release(bank, suit, hold):
    """Returns how the audit log's detail begins, for a release from a hold with this text."""
    [(version,)] = bank.chain.databases["bank"].sql(
        "SELECT content FROM suit WHERE reference = ?", suit)
    return f"{suit} {hashlib.new('sm3', version + hold.encode()).hexdigest()[:16]}"


def check_stored_releases(bank, suit):
    """The suit was released from a reading of LOWER, and is now held by one of 90000.00."""
    sentence = bank.file(suit)  # It begins with the day of the reading.
    fen = PRINCIPAL.replace(".", ""), LOWER.replace(".", "")
    facts = f"CONFLICT\nconflict_balance\t{sentence[:10]}\t{fen[0]}\t{fen[1]}\t"
    sql = bank.chain.databases["bank"].sql
    [(row, detail)] = sql("SELECT id, detail FROM audit WHERE action = 'suit_released'")
    check("a release is marked by the hold's facts, and by none of its words",
          detail.startswith(mark_of_release(bank, suit, facts)), detail)
    older = mark_of_release(bank, suit, sentence)
    sql("INSERT INTO audit (at_ms, action, matter, who, detail, row_sum)"
        " SELECT at_ms, action, matter, who, ?, row_sum FROM audit WHERE id = ?", older, row)
    check("an older release, which is marked by the sentence, still lifts its hold",
          bank.download(suit) is None)
    bank.read_ledger(["N-1"], "80000.00")
    check("and no other", "80000.00" in str(bank.file(suit)))


def check_release(bank):
    def acts(staff):
        return {act["key"] for act in bank.page(suit, staff)["now"]["acts"]}

    suit = approved_suit(bank, "N-1")
    bank.go_to(NEAR_THE_END)
    bank.read_ledger(["N-1"], LOWER)
    check("near the end of the limitation period only a reviewer is offered the release",
          ["release" in acts(staff) for staff in (bank.reviewer, bank.officer)] == [True, False]
          and bank.release(suit, bank.officer)[0] == 403 and bank.download(suit))
    check("it opens the ways, and is on record",
          bank.release(suit)[0] == 200 and bank.download(suit) is None
          and "file" in acts(bank.officer) and "准许提交" in str(bank.page(suit)["history"]))
    bank.read_ledger(["N-1"], "90000.00")
    check("another reading is another hold", "90000.00" in str(bank.file(suit)))
    check_stored_releases(bank, suit)


def try_causes(causes, *more_checks):
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = GatedBank(chain)
        try:
            for further in more_checks:
                further(bank)
            for cause in causes:
                try_cause(bank, cause, Suits(bank, cause))
        finally:
            bank.close()


def main():
    check_tables()
    *of_today, expired = CAUSES
    try_causes(of_today, check_what_court_has_seen, check_reason_for_conflict)
    try_causes([expired], check_release)  # Years pass, so these have a bank of their own.
    check.finish()


if __name__ == "__main__":
    main()
