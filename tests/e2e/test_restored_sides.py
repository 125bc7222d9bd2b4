#!/usr/bin/env python3
"""A bank comes back from a copy, and later its court does: each takes over what the other has. No
suit is lost, none is filed twice, no number is given out again, and what somebody else has filed
with the bank's key is not taken for its own."""
import json
import shutil
from datetime import datetime, timedelta

from support.bank.filing_bank import FilingBank, open_task_names
from support.consortium import Checks, Consortium, run
from support.court import mock_court
from support.waiting import until

FEE = {"amount": "5200.00", "paid": "0.00", "due_by": "2027-01-04"}


class Restored(FilingBank):
    def file(self, contract):
        """The reference of a suit that the court has."""
        _, answer = self.ask("yu", "draft", contract)
        reference = answer["drafts"][0]["reference"]
        assert self.ask("feng", "approve", reference, "--confirm")[0] == 0
        assert self.ask("yu", "file", reference)[0] == 0
        assert self.wait_for_filing_state(reference, "filed")["state"] == "filed"
        return reference

    def set_back(self, between):
        """What `between` does is gone at the bank."""
        folder, copy = self.chain.chain / "bank", self.chain.folder / "copy"
        self.chain.stop("bank")
        shutil.copytree(folder, copy, ignore=shutil.ignore_patterns("*.sock"))
        self.chain.databases["bank"].save()
        self.chain.start("bank")
        self.chain.wait_ready()
        result = between()
        self.chain.stop("bank")
        shutil.rmtree(folder)
        shutil.copytree(copy, folder)
        self.chain.databases["bank"].restore()
        self.chain.start("bank")
        self.chain.wait_ready()
        until(lambda: self.chain.status()["comeback"])
        assert run("restore", "--old-is-off", folder).returncode == 0
        return result

    def pass_day(self):
        """The bank reads the court's whole list again."""
        self.chain.stop("bank")
        self.chain.databases["bank"].sql("UPDATE court_feed SET whole_ms = whole_ms - 172800000")
        self.chain.start("bank")
        self.chain.wait_ready()

    def found(self, wanted):
        """What only the court knows, by reference, once it has been judged."""
        return until(lambda: {f["reference"]: f["task"]
                              for f in self.ask("yu", "status")[1]["found"]},
                     lambda found: found.keys() == wanted)

    def slip_in(self, reference, source, later=timedelta(), **changes):
        """The court has a filing in the bank's name, made of the bytes of another."""
        line = {**json.loads(self.court.lines[source][0]), "reference": reference, **changes}
        text = json.dumps(line, ensure_ascii=False, separators=(",", ":")).encode()
        real, mock_court.now = mock_court.now, lambda: (
            datetime.now(mock_court.CHINA) + later).isoformat(timespec="milliseconds")
        with self.court.lock:
            self.court.store_filing(line, text, "")
        mock_court.now = real


def draft_anew(desk, contract, reference):
    """Other papers for the same suit."""
    answers = desk.chain.folder / "answers.json"
    answers.write_text(json.dumps({"mediation": "是"}), encoding="utf-8")
    desk.ask("yu", "draft", contract, "--answers", answers)
    desk.ask("feng", "approve", reference, "--confirm")
    desk.ask("yu", "file", reference)


def hold_one(desk, contract):
    """A suit that the court does not take as it is."""
    _, answer = desk.ask("yu", "draft", contract)
    reference = answer["drafts"][0]["reference"]
    desk.ask("feng", "approve", reference, "--confirm")
    desk.court.faults = ["defects"]
    desk.ask("yu", "file", reference)
    assert desk.wait_for_filing_state(reference, "held")["state"] == "held"
    return reference


def file_more(desk, contracts, held):
    """A suit that waits for its fee, one that was supplemented, one that was withdrawn, and the one
    that was held, with better papers."""
    draft_anew(desk, contracts[6], held)
    assert desk.wait_for_filing_state(held, "filed")["state"] == "filed"
    paid, mended, withdrawn = (desk.file(contract) for contract in contracts[:3])
    desk.court.set_filing_state(paid, "accepted", case_number="（2026）鲁9902民初1号", fee=FEE)
    desk.court.set_filing_state(
        mended, "supplement_due", supplement={"due_by": "2027-01-04", "reasons": [
            {"pointer": "/participants", "code": "unclear_address", "detail": "住所不明",
             "hinders": "acceptance"}]})
    desk.wait_for_filing(mended, lambda f: "supplement_due" in open_task_names(f))
    draft_anew(desk, contracts[1], mended)
    desk.wait_for_filing_state(f"{mended}-B1", "filed")
    request = desk.chain.folder / "request.pdf"
    request.write_bytes(b"%PDF-1.4\n% signed\n")
    desk.ask("feng", "withdraw", withdrawn, "--request", request)
    desk.wait_for_filing(withdrawn, lambda f: "withdrawn" in open_task_names(f))
    desk.wait_for_filing(paid, lambda f: "fee" in open_task_names(f))
    desk.slip_in("S-unknown", paid, elements={"contract_number": "nobody's"})
    desk.slip_in("S-unknown-C1", paid, kind="withdrawal", about="S-unknown", evidence=[])
    return desk.filings()


def check_bank_set_back(desk, check, contracts):
    held = hold_one(desk, contracts[7])
    before = desk.set_back(lambda: file_more(desk, contracts[1:], held))
    sent = len(desk.court.requests)
    _, answer = desk.ask("yu", "draft", contracts[5])
    reference = answer["drafts"][0].get("reference")
    check("the next suit gets a number that the court does not have", reference is not None
          and reference not in desk.court.statuses, answer)
    found = desk.found({"S-unknown", "S-unknown-C1"})
    check("whose loan nobody knows, a person is told",
          found == {"S-unknown": "no_loan", "S-unknown-C1": "no_loan"}, found)
    after = desk.filings()
    check("the bank knows all its filings again", {r: f["status"] for r, f in after.items()}
          == {r: f["status"] for r, f in before.items()}, (before.keys(), after.keys()))
    check("and what they need", {r: open_task_names(f) for r, f in after.items()}
          == {r: open_task_names(f) for r, f in before.items()}, after)
    check("nothing was filed again", len(desk.court.requests) == sent
          and all(len(lines) == 1 for lines in desk.court.lines.values()), desk.court.requests)
    holds = desk.chain.databases["bank"].sql("SELECT reason FROM hold")
    check("each loan is held once for its suit", len(holds) == len(set(holds)) > 1, holds)
    suits = {s["reference"]: s for s in desk.ask("yu", "list")[1]["suits"]}
    taken = {r for r, s in suits.items() if s.get("taken_over")}
    check("suits that were taken over say so", taken == {r for r, f in before.items()
          if f["kind"] == "first_instance"} - {min(before), held}, suits)
    paid = min(taken)
    check("with loan and sum", suits[paid]["contract_no"] == contracts[1]
          and float(suits[paid]["total"]) > 0, suits[paid])
    _, answer = desk.ask("yu", "draft", contracts[1])
    check("its loan gets no second suit", answer["drafts"][0].get("reference") == paid, answer)
    return paid


def check_import(desk, check):
    state = run("status", "--socket", desk.chain.socket)
    check("the status names what waits", state.returncode == 1 and "法院有 2 件" in state.stdout,
          state.stdout)
    done = run("import", "--socket", desk.chain.socket, "--by", "feng", "--unnoted", "--json")
    answer = json.loads(done.stdout or "{}")
    check("the numbers of the log are taken over", done.returncode == 0 and answer["done"]
          and answer["lost"] > 0 and answer["since_ms"] > 0 and answer["court"] == "read"
          and answer["filings"]["open"] == 2, done)
    lost = desk.chain.status()["lost"]
    check("how much is lost for good, and since when, stays to be seen", lost == {
        "items": answer["lost"], "since_ms": answer["since_ms"]}, lost)


def check_supplement(desk, check, contract, reference):
    """The draft is lost: what the court asks for is drafted anew, under the same number."""
    desk.court.set_filing_state(
        reference, "supplement_due", supplement={"due_by": "2027-01-04", "reasons": [
            {"pointer": "/participants", "code": "unclear_address", "detail": "住所不明",
             "hinders": "acceptance"}]})
    desk.wait_for_filing(reference, lambda f: "supplement_due" in open_task_names(f))
    status, said = desk.ask("yu", "file", reference)
    check("a lost draft is not sent as a supplement", status == 1 and "重新起草" in said, said)
    draft_anew(desk, contract, reference)
    filed = desk.wait_for_filing_state(f"{reference}-B1", "filed")
    check("a suit that was taken over is supplemented", filed and filed["state"] == "filed", filed)


def check_person(desk, check, contract):
    status, said = desk.ask("feng", "take", "S-unknown", "--contract", "no such loan")
    check("a loan that is none is refused", status == 1, said)
    status, said = desk.ask("feng", "take", "S-unknown-C1", "--contract", contract)
    check("a withdrawal goes where its suit is", status == 1 and "另一案件" in said, said)
    status, said = desk.ask("feng", "take", "S-unknown", "--contract", contract)
    filing = desk.wait_for_filing_state("S-unknown", "filed")
    check("a person says whose it is", status == 0 and filing and filing["state"] == "filed"
          and desk.found(set()) == {}, (said, filing))
    suits = {s["reference"] for s in desk.ask("yu", "list")[1]["suits"]}
    log = run("hold", "log", "--config", desk.chain.chain / "bank/config.yaml").stdout
    check("the audit says so in words of people", "指明法院所收诉讼的贷款" in log
          and "由法院清单接管诉讼" in log, log)
    check("and its withdrawal comes with it", "S-unknown-C1" in desk.filings()
          and "S-unknown-C1" not in suits, suits)


def check_stolen_key(desk, check, first):
    """Long after the bank came back. The thief has what the court has, and nothing else."""
    later = timedelta(hours=1)
    desk.slip_in("X-1", first, later)
    desk.slip_in("X-2", first, later, kind="withdrawal", about=first, evidence=[])
    found = desk.found({"X-1", "X-2"})
    check("what the bank did not file is foreign", found == {"X-1": "foreign", "X-2": "foreign"},
          found)
    check("and not taken over", not {"X-1", "X-2"} & desk.filings().keys())
    state = run("status", "--socket", desk.chain.socket)
    check("the status says what to do", "更换提交密钥" in state.stdout
          and desk.chain.has_alarm("filing_foreign"), state.stdout)
    for reference in found:
        status, said = desk.ask("yu", "done", reference, "--task", "foreign")
        check("which no officer settles", status == 1 and "复核" in said, said)
        desk.ask("feng", "done", reference, "--task", "foreign")
    check("until somebody has seen to it", desk.found(set()) == {}
          and desk.chain.has_no_alarm("filing_foreign"))


def check_court_lost_suit(desk, check, reference):
    held = desk.filings()[reference]["status"]
    with desk.court.lock:
        desk.court.statuses.pop(reference)
        desk.court.changed = [r for r in desk.court.changed if r != reference]
        desk.court.files.clear()
    desk.pass_day()
    filing = desk.wait_for_filing(reference, lambda f: "vanished" in open_task_names(f))
    check("a suit that the court has lost is a task", "vanished" in open_task_names(filing)
          and desk.chain.has_alarm("filing_vanished"), filing)
    status, said = desk.ask("yu", "file", reference)
    filing = desk.wait_for_filing(reference, lambda f: f["state"] == "filed"
                                  and "vanished" not in open_task_names(f))
    lines = desk.court.lines[reference]
    check("the same bytes are handed in again", status == 0 and filing["state"] == "filed"
          and len(lines) == 2 and lines[0] == lines[1], (said, filing))
    kept = [json.loads(f) for f in desk.court.files.values() if f.startswith(b'{"reference":')]
    check("with what the court had said of it", held in kept, kept)
    check("which settles the task", "vanished" not in open_task_names(filing)
          and desk.chain.has_no_alarm("filing_vanished"), filing)
    folder = desk.chain.folder / "receipts"
    desk.ask("yu", "status", reference, "--files", folder)
    first = (folder / f"{reference}_receipt.txt").read_text(encoding="utf-8")
    second = (folder / f"{reference}_receipt-2.txt").read_text(encoding="utf-8")
    check("both receipts are kept, the first one first", first == held["receipt"]
          and second == filing["status"]["receipt"] != first, (first, second))


def check_loss_told_by_telephone(desk, check, reference):
    """An officer hands the suit in again before the daily reading of the list has missed it."""
    sent = len(desk.court.lines[reference])
    status, said = desk.ask("yu", "file", reference)
    check("a suit that the court has is not handed in again",
          status == 1 and "已收件" in said, said)
    with desk.court.lock:
        desk.court.statuses.pop(reference)
        desk.court.changed = [r for r in desk.court.changed if r != reference]
    status, said = desk.ask("yu", "file", reference)
    check("one that it has lost is taken at once", status == 0, said)
    filing = desk.wait_for_filing(reference, lambda f: f["state"] == "filed"
                                  and "vanished" not in open_task_names(f))
    lines = desk.court.lines[reference]
    check("and goes out once more, unchanged", lines == [lines[0]] * (sent + 1), filing)


def check_court_set_back(desk, check, reference):
    """It has the suit, but not what became of it since."""
    with desk.court.lock:
        status = desk.court.statuses[reference]
        desk.court.statuses[reference] = {**status, "docket": status["docket"][:1],
                                          "state": "received", "version": 1}
        desk.court.changed.append(reference)
    filing = desk.wait_for_filing(reference, lambda f: "vanished" in open_task_names(f))
    check("a court that was set back is found out", "vanished" in open_task_names(filing)
          and filing["status"]["version"] == status["version"], filing)
    with desk.court.lock:
        desk.court.statuses[reference]["version"] = status["version"] + 100
        desk.court.changed.append(reference)
    desk.wait_for_filing(reference, lambda f: f["status"]["version"] > status["version"])
    asked, _ = desk.ask("yu", "file", reference)
    filing = desk.wait_for_filing(reference, lambda f: "vanished" not in open_task_names(f))
    kept = [json.loads(f) for f in desk.court.files.values() if f.startswith(b'{"reference":')]
    check("the longer docket goes back to it", asked == 0 and status in kept, (filing, kept))


def main():
    check = Checks()
    with Consortium() as chain:
        desk = Restored(chain)
        desk.set_up()
        contracts = [loan["contract_no"] for loan in desk.ask("yu", "list")[1]["loans"]]
        first = desk.file(contracts[0])
        paid = check_bank_set_back(desk, check, contracts)
        check_import(desk, check)
        check_supplement(desk, check, contracts[1], paid)
        check_person(desk, check, contracts[6])
        check_stolen_key(desk, check, first)
        check_court_lost_suit(desk, check, first)
        check_loss_told_by_telephone(desk, check, first)
        check_court_set_back(desk, check, paid)
        desk.court.close()
    check.finish()


if __name__ == "__main__":
    main()
