#!/usr/bin/env python3
"""Approved suits go to a court that forgets answers, drops requests and is busy, from a bank that
is killed meanwhile: each is there once, as it was approved. What needs a person becomes a task."""
import json
import random
import threading
import time
from collections import Counter

from support.bank.filing_bank import FilingBank, open_task_names
from support.consortium import PROGRAM, Checks, Consortium, run
from support.court.mock_court import CourtSigningKey, sm3
from support.waiting import PATIENCE_S, until


def check_completeness(check, line):
    names = [item["name"] for item in line["evidence"]]
    digests = [item["sm3"] for item in line["evidence"]]
    check("no file is filed twice, and each has its certificate",
          len(set(digests)) == len(digests) and all("certificate" in e for e in line["evidence"]),
          names)
    wanted = {"服务协议及授权书"}
    if line["elements"]["early_maturity"] == "是":
        wanted |= {"提前到期通知书", "提前到期通知书（送达回执）"}
    if "guarantor" in line["elements"]:
        wanted.add(f"签约身份核验记录（{line['elements']['guarantor']}）")
    for shop in line["participants"]:
        if shop.get("elements", {}).get("representative_title") == "经营者":
            wanted.add("经营者身份证件")
            check("a shop comes with its operator's number",
                  "公民身份号码" in shop["elements"].get("entity_type", ""), shop)
    check("the evidence is complete", wanted <= set(names), names)


def check_gateway(desk, check, contract):
    """What only an operator can mend is said as that, and no paper is blamed."""
    reference = desk.ask("yu", "draft", contract)[1]["drafts"][0]["reference"]
    desk.ask("feng", "approve", reference, "--confirm")
    desk.court.files.clear()
    desk.court.gateway_refuses = "PUT"
    status, said = desk.ask("yu", "check", reference)
    check("a dry run names the gateway", status != 0 and "413" in said, said)
    desk.ask("yu", "file", reference)
    filing = desk.wait_for_filing(reference, open_task_names)
    check("so does a filing, which is not held",
          (filing["state"], open_task_names(filing)) == ("ready", {"gateway"}), filing)
    check("and the log", "status=413" in desk.chain.log("bank"))
    desk.ask("feng", "drop", reference, "--reason", "改日再交")
    desk.court.gateway_refuses = ""


class Uploads:
    """Holds the first until three are under way, and refuses one piece later on."""

    def __init__(self):
        self.lock, self.are_three = threading.Lock(), threading.Event()
        self.digests, self.open, self.most = [], 0, 0

    def admit(self, digest):
        with self.lock:
            self.digests.append(digest)
            number = len(self.digests)
            self.open += 1
            self.most = max(self.most, self.open)
            if self.open == 3:
                self.are_three.set()
        self.are_three.wait(PATIENCE_S)
        self.are_three.set()
        with self.lock:
            self.open -= 1
        return number != 10


def check_uploads(desk, check, reference):
    uploads = Uploads()
    desk.court.before_upload = uploads.admit
    desk.court.upload_connections = 0
    desk.ask("yu", "file", reference)
    desk.wait_for_filing_state(reference, "filed")
    desk.court.before_upload = lambda digest: True
    check("files go up together, in half of the requests that the court allows",
          uploads.most == 3, uploads.most)
    check("they reuse their connections, three before the refusal and three after it",
          desk.court.upload_connections <= 6, desk.court.upload_connections)
    refused, piece = uploads.digests[9], desk.court.policy["limits"]["chunk_bytes"]
    again = {digest for digest, n in Counter(uploads.digests).items()
             if n > 1 and len(desk.court.files[digest]) <= piece}
    check("one that is refused goes again, alone and before the line",
          again <= {refused} and sm3(desk.court.files[refused]) == refused
          and desk.court.requests == [("", [reference])], (again, desk.court.requests))


def check_expired_key(desk, check, reference):
    desk.court.check_refusal = "key_unknown"
    status, said = desk.ask("yu", "check", reference)
    desk.court.check_refusal = ""
    check("an expired key is no silent court", status != 0 and "过期" in said
          and "稍后" not in said, said)


def check_dry_run(desk, check, reference):
    desk.court.faults = []
    status, result = desk.ask("yu", "check", reference)
    check("a dry run uploads the files and finds nothing", status == 0
          and result["result"] == "ready", result)
    check("and files nothing", not desk.court.statuses and desk.filings() == {})


def check_bad_manners(desk, check, references):
    """All are handed in while the bank is killed again and again."""
    rng = random.Random(20261221)
    desk.court.faults = ["drop_request", "busy", "drop_answer", "unavailable", "drop_answer"]
    over = threading.Event()

    def kill_now_and_then():
        for _ in range(5):
            time.sleep(rng.uniform(0.2, 2))
            desk.chain.kill("bank")
            desk.chain.start("bank")
            desk.chain.wait_ready()
        over.set()

    killer = threading.Thread(target=kill_now_and_then)
    killer.start()
    for reference in references:
        # A court with an interface gets its suits over that, whatever is asked for.
        way = ["--site"] if reference == references[0] else []
        while desk.ask("yu", "file", reference, *way)[0] != 0:  # who got no answer asks again
            time.sleep(0.1)
    killer.join()
    filed = [desk.wait_for_filing_state(r, "filed") for r in references]
    check("all are filed in the end", all(f and f["state"] == "filed" for f in filed),
          (filed, desk.court.requests))
    check("each once", all(len(desk.court.lines[r]) == 1 for r in references)
          and sorted(desk.court.statuses)[:-1] == references, desk.court.requests)
    held = run("hold", "list", "--config", desk.config).stdout
    check("their loans are kept", all(r in held for r in references), held)
    for reference in references:
        line = json.loads(desk.court.lines[reference][0])
        _, suit = desk.ask("yu", "show", reference)
        same = line["amount"] == suit["suit"]["result"]["total"]
        check(f"{reference} is what was approved", same and line["elements"]["contract_number"]
              == suit["contract_no"] and len(line["evidence"])
              == len(suit["suit"]["evidence"]) + len(suit["suit"]["annexes"]), line)
        check_completeness(check, line)


def check_call_backs(desk, check, reference):
    # What the bank has not read yet, it would read as it is below.
    until(lambda: desk.court.read >= len(desk.court.changed))
    desk.court.statuses[reference]["version"] += 10
    desk.court.statuses[reference]["state"] = "refused"  # told by call alone: the list is silent
    stranger = CourtSigningKey(PROGRAM, desk.chain.folder / "overdue", "http")
    url = desk.calls + "/court-calls"
    check("a stranger's call is refused", desk.court.send_callback(url, reference, stranger) == 401
          and desk.filings()[reference]["status"]["state"] == "received")
    check("the court's is taken", desk.court.send_callback(url, reference) == 200)
    filing = desk.filings()[reference]
    check("and a person is told", filing["status"]["state"] == "refused"
          and open_task_names(filing) == {"refused"}, filing)
    check("twice is once", desk.court.send_callback(url, reference) == 200
          and len(desk.filings()[reference]["tasks"]) == 1)
    status, _ = desk.ask("yu", "done", reference, "--task", "refused")
    check("until it is done", status == 0 and not open_task_names(desk.filings()[reference]))


def check_papers(desk, check, reference):
    """What the court issues is kept at the bank."""
    notice = b"%PDF-1.4\n% accepted\n"
    desk.court.accept_with_document(reference, "受理案件通知书.pdf", notice)
    folder = desk.chain.folder / "issued"
    path = folder / f"{reference}_受理案件通知书.pdf"
    until(lambda: desk.ask("yu", "status", reference, "--files", folder), lambda _: path.exists())
    names = {p.name.removeprefix(f"{reference}_") for p in folder.iterdir()}
    check("the court's papers are here, and its receipt with the certificate",
          names == {"受理案件通知书.pdf", "receipt.txt", "receipt.gzcert"}
          and path.read_bytes() == notice, names)


def check_supplement(desk, check, reference):
    status, said = desk.ask("yu", "file", reference)
    check("what a court has is not filed again", status == 1 and "补正" in said, said)
    desk.court.set_filing_state(
        reference, "supplement_due", supplement={"due_by": "2027-01-04", "reasons": [
            {"pointer": "/participants", "code": "unclear_address", "detail": "住所不明",
             "hinders": "acceptance"}]})
    filing = desk.wait_for_filing(reference, lambda f: "supplement_due" in open_task_names(f))
    check("the court's wish is a task", "supplement_due" in open_task_names(filing), filing)
    _, suit = desk.ask("yu", "show", reference)
    answers = desk.chain.folder / "answers.json"
    answers.write_text(json.dumps({"mediation": "是"}), encoding="utf-8")
    _, answer = desk.ask("yu", "draft", suit["contract_no"], "--answers", answers)
    check("it is drafted anew", answer["drafts"][0]["outcome"] == "drafted", answer)
    status, said = desk.ask("yu", "file", reference)
    check("and does not go out unseen", status == 1 and "复核" in said, said)
    desk.ask("feng", "approve", reference, "--confirm")
    status, answer = desk.ask("yu", "file", reference)
    filed = desk.wait_for_filing_state(f"{reference}-B1", "filed")
    check("the supplement is filed", status == 0 and filed["state"] == "filed", (answer, filed))
    line = json.loads(desk.court.lines[f"{reference}-B1"][0])
    check("with what is new alone", line["about"] == reference and "cause" not in line
          and line["elements"]["mediation_wanted"] == "是", line)
    filing = desk.wait_for_filing(reference, lambda f: not open_task_names(f))
    check("which settles the task", not open_task_names(filing), filing)


def check_withdrawal(desk, check, reference):
    request = desk.chain.folder / "request.pdf"
    request.write_bytes(b"%PDF-1.4\n" + bytes(10 << 20))
    status, said = desk.ask("feng", "withdraw", reference, "--request", request)
    check("a scan over the limit is told the limit", status == 1 and "超过 10 MB" in said, said)
    request.write_bytes(b"%PDF-1.4\n% signed\n" + bytes(3 << 20))
    status, said = desk.ask("yu", "withdraw", reference, "--request", request)
    check("who files does not withdraw", status == 1 and "复核人" in said, said)
    status, said = desk.ask("feng", "drop", reference, "--reason", "x")
    check("what a court has is not dropped", status == 1 and "撤诉" in said, said)
    status, _ = desk.ask("feng", "withdraw", reference, "--request", request)
    filing = desk.wait_for_filing(reference, lambda f: "withdrawn" in open_task_names(f))
    check("a withdrawal reaches the court, and both clocks a person", status == 0
          and "withdrawn" in open_task_names(filing), filing)
    status, said = desk.ask("feng", "drop", reference, "--reason", "\u3000")
    check("a full-width space is no reason", status != 0 and "请说明理由" in said, said)
    status, _ = desk.ask("feng", "drop", reference, "--reason", "已撤诉")
    check("then the loan is free for a new suit", status == 0)


def check_ruling(desk, check, reference):
    """Of a registered suit a judge decides: he refuses the first request and grants the second."""
    request = desk.chain.folder / "request.pdf"
    request.write_bytes(b"%PDF-1.4\n% signed\n")
    desk.ask("feng", "withdraw", reference, "--request", request)
    asked = desk.wait_for_filing_state(f"{reference}-C1", "filed")
    check("a withdrawal waits for the judge, and nobody is told of an end",
          (asked["status"]["state"], open_task_names(asked),
           open_task_names(desk.filings()[reference])) == ("received", set(), set()), asked)
    check("it is asked once", desk.ask("feng", "withdraw", reference, "--request", request)[0] == 1)
    desk.court.set_filing_state(f"{reference}-C1", "refused")
    asked = desk.wait_for_filing(f"{reference}-C1", open_task_names)
    check("a refused one is told as that, not as a refused suit", open_task_names(asked)
          == {"request_refused"} and not open_task_names(desk.filings()[reference]), asked)
    status, said = desk.ask("feng", "withdraw", reference, "--request", request)
    again = desk.wait_for_filing_state(f"{reference}-C2", "filed")
    check("then it can be asked again", status == 0 and again is not None, said)
    desk.court.set_filing_state(f"{reference}-C2", "accepted")
    desk.court.set_filing_state(reference, "withdrawn")
    ended = desk.wait_for_filing(reference, open_task_names)
    check("the ruling ends the suit", open_task_names(ended) == {"withdrawn"}
          and not open_task_names(desk.filings()[f"{reference}-C2"]), ended)


def check_defects(desk, check, contract):
    """A new suit after the withdrawal; the court refuses it, then forges a receipt."""
    _, answer = desk.ask("yu", "draft", contract)
    reference = answer["drafts"][0]["reference"]
    desk.ask("feng", "approve", reference, "--confirm")
    desk.court.faults = ["defects"]
    desk.ask("yu", "file", reference)
    filing = desk.wait_for_filing_state(reference, "held")
    check("all defects come as one task", open_task_names(filing) == {"defects"}
          and len(filing["tasks"][0]["detail"]) == 2, filing)
    desk.court.faults = ["wrong_receipt"]
    desk.ask("yu", "file", reference)
    filing = desk.wait_for_filing(reference, lambda f: "receipt" in open_task_names(f))
    check("a wrong receipt files nothing", filing["state"] == "unknown"
          and "receipt" in open_task_names(filing), filing)


def main():
    check = Checks()
    with Consortium() as chain:
        desk = FilingBank(chain)
        desk.set_up()
        references = desk.draft_and_approve_all()
        _, suit = desk.ask("yu", "show", references[2])
        check_expired_key(desk, check, references[0])
        check_dry_run(desk, check, references[0])
        check_uploads(desk, check, references[-1])
        check_bad_manners(desk, check, references[:-1])
        check_call_backs(desk, check, references[0])
        check_papers(desk, check, references[3])
        check_supplement(desk, check, references[1])
        check_withdrawal(desk, check, references[2])
        check_ruling(desk, check, references[3])
        check_gateway(desk, check, suit["contract_no"])
        check_defects(desk, check, suit["contract_no"])
        desk.court.close()
    check.finish()


if __name__ == "__main__":
    main()
