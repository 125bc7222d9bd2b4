#!/usr/bin/env python3
"""A portfolio with every habit is listed, drafted, approved and filed while repayments arrive: no
paper has a figure that the records do not give on its day, and what comes too late for that is a
task. GUZHENG_SOAK=1: 2,000 loans; or their number as an argument."""
import json
import os
import re
import sys
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta
from decimal import Decimal
from pathlib import Path

from support.bank.suit_corrections import documents_by_slot, filed_pdf_text
from support.consortium import ROOT, Checks, Consortium
from support.court.mock_court import CHINA
from support.loans.claim_examples import (
    NAME, BankWithoutLoans, ExampleLoan, calculate_claims, load_loan_vectors, pdf,
    push_example_loans)
from support.waiting import settle, until

LOANS = int(sys.argv[1]) if len(sys.argv) > 1 else 2000 if os.environ.get("GUZHENG_SOAK") else 40
PARTS = {"principal": "principal", "interest": "term_interest", "penalty": "penalty_interest",
         "compound": "compound_interest"}
# When a repayment arrives: "today" is of the papers' day, which counts only from tomorrow.
MOMENTS = ("never", "drafted", "approved", "meanwhile", "filed", "today")
DECIDABLE = [line.split('"')[1] for line in (ROOT / "data/findings.tbl").read_text("utf-8")
             .splitlines() if line.startswith("FINDING(LOAN") and " PERSON," in line]
DECIDABLE.append("limitation_over")  # the loans have fixed dates, and today moves on


def day(ago=0):
    return f"{datetime.now(CHINA) - timedelta(days=ago):%Y-%m-%d}"


def yuan(text):
    return f"{Decimal(text):,}元"


class Portfolio(BankWithoutLoans):
    def __init__(self, chain):
        super().__init__(chain)
        self.court.policy["limits"] = {**self.court.policy["limits"], "batch_lines": 50}
        habits = load_loan_vectors()
        self.loans = [ExampleLoan(n, habits[n % len(habits)]["input"]["records"])
                      for n in range(LOANS)]
        self.push(*self.loans)
        settle()

    def push(self, *loans):
        push_example_loans(self.chain.api_port, list(loans))

    def post(self, user, path, body):
        return self.pages[user].ask("POST", path, body)

    def approve(self, loan):
        return self.post("feng", f"suits/{loan.reference}/review",
                         {"act": "approve", "version": loan.version, "confirm": True})

    def file(self, loan):
        """Returns the refusal, or "" if the suit is filed."""
        known = list(loan.records)
        status, said = self.post("yu", "filings/site", {"references": [loan.reference]})
        assert status == 200, said
        if said["refused"]:
            return said["refused"][0]["why"]
        loan.filed_on = known
        return ""

    def draft(self, loans):
        decisions = dict.fromkeys(DECIDABLE, "已核对")
        for loan in loans:
            row = self.post("yu", f"suits/{loan.reference}/draft", {"decisions": decisions})[1]
            loan.version += 1
            yield loan, row

    def repay(self, loan, ago=1, amount="50.00", **more):
        event = loan.add("loan.repayment", {
            "note_no": loan.answer["notes"][0]["no"], "principal": "0.00", "interest": amount,
            "penalty": "0.00", "occurred_at": f"{day(ago)}T00:00:00+08:00", **more})
        self.push(loan)
        assert loan.records[-1]["event"] == event
        return event

    def task(self, loan, since=None):
        """Its task `changed` on the board, once it has these reasons; without them as it is."""
        def look():
            case = self.get_page(f"filings/{loan.reference}")
            task = next((t for t in case["tasks"] if t["task"] == "changed"), None)
            return {**case, **task} if task and set(since or []) <= set(task["since"]) else None
        if since:
            until(look)  # This answer may have read the case just before the task was stored.
        return look()


def check_list(desk, check):
    for loan, answer in zip(desk.loans, calculate_claims([(day(), x.records) for x in desk.loans]),
                            strict=True):
        loan.answer = answer
        loan.codes = {f["code"] for f in answer["findings"]}
    counted = [x for x in desk.loans if not x.codes & {"no_contract", "no_drawdown"}]
    wanted = {x.no: (x.answer["result"] or {}).get("total") for x in counted
              if "settled" not in x.codes}
    nos = {x.no for x in counted}

    def totals(rows):
        return {row["contract_no"]: row.get("total") for row in rows if row["contract_no"] in nos}
    unnoticed = [x for x in counted if x.no in wanted
                 and all(r["kind"] != "loan.notice" for r in x.records)]
    listed = totals(desk.ask("yu", "list")[1]["loans"])
    check("the list has each loan in default, noticed or not, with the claim of its records",
          listed == wanted and unnoticed and len(wanted) < len(counted),
          set(listed.items()) ^ set(wanted.items()))
    check("and so has the page", totals(desk.get_page("suits")["loans"]) == wanted)


def check_list_after_news(desk, check):
    """The background screening looks for news five times a second, so the command often leads."""
    def listed_total():
        return next(row["total"] for row in desk.ask("yu", "list")[1]["loans"]
                    if row["contract_no"] == loan.no)
    loan = next(x for x in reversed(desk.loans) if x.answer["result"] and not x.codes)
    totals, wanted = [], []
    for _ in range(5):
        desk.repay(loan, amount="1.00")
        # A claim counts a record only once the courts have cosigned it.
        until(lambda: (r := desk.chain.status()["records"])["published"] == r["total"])
        totals.append(listed_total())
        loan.answer = calculate_claims([(day(), loan.records)])[0]
        wanted.append(loan.answer["result"]["total"])
    check("the list never shows a stored sum that a repayment has outdated",
          totals == wanted and len(set(totals)) == len(totals), (totals, wanted))


def check_drafts(desk, check):
    decide = [word for code in DECIDABLE for word in ("--decide", f"{code}=已核对")]
    rows = {d["contract_no"]: d for d in desk.ask("yu", "draft", "--all", *decide)[1]["drafts"]}
    drafted, wrong = [], []
    for loan in desk.loans:
        row = rows.get(loan.no, {"outcome": "", "findings": []})
        stops = {f["code"] for f in loan.answer["findings"] if f["level"] == "stop"}
        by_papers = any(f["source"] == "paper" and f["grade"] == "stop" for f in row["findings"])
        is_repaid = any(f["code"] == "balance" and not f["can_decide"] for f in row["findings"])
        is_stopped = bool(stops - set(DECIDABLE)) or is_repaid
        if (row["outcome"] == "drafted") == is_stopped and not by_papers:
            wrong.append((loan.no, stops, row))
        if row["outcome"] == "drafted" and not by_papers:
            loan.reference, loan.version, loan.filed_on = row["reference"], 1, None
            drafted.append(loan)
    check("each is drafted that no record stops, and no other",
          not wrong and len(drafted) > LOANS // 3, (wrong[:3], len(drafted)))
    return drafted


def hand_in(desk, loan, moment, pool):
    """What was said where it was refused."""
    if moment in ("drafted", "today"):
        desk.repay(loan, ago=int(moment == "drafted"))
    status, said = desk.approve(loan)
    if moment == "approved":
        desk.repay(loan)
    coming = pool.submit(desk.repay, loan) if moment == "meanwhile" else None
    refusal = desk.file(loan) if status < 300 else said["detail"]
    if coming:
        coming.result()
    return refusal


def arrived_filings(desk):
    """{reference: filing}, once none is on its way."""
    return until(desk.filings, lambda found: all(f["state"] in ("filed", "held")
                                                 for f in found.values()), seconds=120 + LOANS)


def check_arrivals(desk, check, by_moment):
    with ThreadPoolExecutor(1) as pool:
        refused = {loan: hand_in(desk, loan, moment, pool)
                   for moment, loans in by_moment.items() for loan in loans}
    passed = [x.no for moment in ("drafted", "approved", "today") for x in by_moment[moment]
              if yuan(x.answer["result"]["total"]) not in refused[x]]
    check("a repayment before the filing stops it, and the old figure is said", not passed, passed)
    stopped = [(x.no, refused[x]) for x in by_moment["never"] + by_moment["filed"] if refused[x]]
    check("the others go", not stopped, stopped[:3])
    held = {reference for reference, f in arrived_filings(desk).items() if f["state"] == "held"}
    again = [x for x in refused if (refused[x] or x.reference in held)
             and x not in by_moment["today"]]
    went = [desk.approve(loan)[0] < 300 and not desk.file(loan)
            for loan, row in desk.draft(again) if row["outcome"] == "drafted"]
    check("drafted anew they go too", len(went) > len(again) // 2 and all(went), (again, went))
    early = [row["outcome"] for _, row in desk.draft(by_moment["today"])]
    check("but not on the day of a repayment", set(early) == {"stopped"}, early)
    arrived_filings(desk)


def check_papers(desk, check, drafted):
    sent = [x for x in drafted if x.reference in desk.court.lines]
    lines = [json.loads(desk.court.lines[x.reference][0]) for x in sent]
    answers = calculate_claims([(day(), x.filed_on) for x in sent])
    wrong = [(x.no, line["amount"], answer["result"])
             for x, line, answer in zip(sent, lines, answers, strict=True)
             if line["amount"] != answer["result"]["total"]
             or any(line["elements"].get(name, "0.00") != answer["result"][part]
                    for part, name in PARTS.items())
             or yuan(line["amount"]) not in "".join(
                 filed_pdf_text(desk, documents_by_slot(line)["complaint"]).split())]
    check(f"each of {len(sent)} complaints has the figures that its records gave when it was filed",
          not wrong and len(sent) > len(drafted) // 2, wrong[:3])
    return sent


def check_tasks(desk, check, sent, late):
    for loan in late:
        desk.repay(loan)
    overtaken = [x for x in sent if x.filed_on != x.records]
    untold = []
    for loan, answer in zip(overtaken, calculate_claims([(day(), x.records) for x in overtaken]),
                            strict=True):
        task = desk.task(loan, ["recount"]) or {"changes": [], "new_records": []}
        both = {"what": "欠款合计", "before": yuan(loan.answer["result"]["total"]),
                "after": yuan(answer["result"]["total"])}
        if both not in task["changes"] or loan.records[-1]["event"] not in [
                r["event"] for r in task["new_records"]] or task["due_on"] <= day() \
                or task["case"]["due_on"] != task["due_on"]:
            untold.append((loan.no, both, task))
    check(f"each of {len(overtaken)} later repayments is a task with its record and both figures",
          overtaken and not untold, untold[:2])
    check("no other suit has one", not any(desk.task(x) for x in sent if x not in overtaken))
    check("it is the officer's until its last day",
          desk.todo_counts("yu")["changed"] == len(overtaken)
          and "changed" not in desk.todo_counts("feng"))


def check_reason(desk, check, loan):
    def done(user, *reason):
        return desk.ask(user, "done", loan.reference, "--task", "changed", *reason)
    for user, reason in (("yu", ["--reason", "\u3000"]), ("feng", [])):
        status, said = done(user, *reason)
        check(f"{user} does not end it by saying so", status == 1 and "理由" in said, said)
    for user, reason in (("yu", "以后再说"), ("xue", "当庭变更")):
        assert done(user, "--reason", reason)[0] == 0
    check("a reason waits for the reviewer", desk.task(loan)["reason"] == "当庭变更"
          and desk.todo_counts("feng")["confirm"] == 1)
    check("who confirms the one that he has read", done("feng", "--reason", "以后再说")[0] == 1
          and done("feng")[0] == 0 and not desk.task(loan))
    loan.add("loan.status", {"status": "死亡", "occurred_at": f"{day(1)}T00:00:00+08:00"})
    desk.push(loan)
    task = desk.task(loan, ["gone"])
    check("a death is a new task, without what was seen to",
          task["since"] == ["gone", "stopped"] and "变更被告" in task["words"], task)


def check_requests(desk, check, amended, repaid):
    request = desk.chain.folder / "request.pdf"
    request.write_bytes(pdf("request"))
    amended.add("evidence.correction", {
        "corrects": amended.party, "field": "name", "value": "林晓岚", "reason": "录入有误",
        "occurred_at": f"{day()}T00:00:00+08:00"})
    desk.push(amended)
    task = desk.task(amended, ["party"])
    check("a corrected name is a task with both",
          (NAME, "林晓岚") in [(c["before"], c["after"]) for c in task["changes"]], task)
    check("no officer amends", desk.ask("yu", "amend", amended.reference, "--request", request)[0])
    assert desk.ask("feng", "amend", amended.reference, "--request", request)[0] == 0
    check("an amendment ends it, once the court has it", until(lambda: not desk.task(amended))
          and json.loads(desk.court.lines[f"{amended.reference}-G1"][0])["kind"] == "amendment")
    owed = repaid.answer["result"]
    desk.repay(repaid, amount=owed["interest"], balance="0.00",
               **{part: owed[part] for part in ("principal", "penalty", "compound")})
    check("who has paid everything has the suit withdrawn",
          "撤回" in desk.task(repaid, ["settled"])["words"])
    assert desk.ask("feng", "withdraw", repaid.reference, "--request", request)[0] == 0
    check("which ends that task", until(lambda: not desk.task(repaid)))


def check_undone(desk, check, loan):
    desk.repay(loan, transaction_no="UNDONE")
    assert desk.task(loan, ["recount"])
    desk.repay(loan, transaction_no="UNDOING", reverses="UNDONE")
    check("a reversal ends the task", until(lambda: not desk.task(loan)))
    loan.add("loan.status", {"status": "死亡", "occurred_at": f"{day(1)}T00:00:00+08:00"})
    desk.push(loan)
    task = desk.task(loan, ["gone"])
    check("and is no part of the next", task["since"] == ["gone", "stopped"], task)


def rated_loan(n, rate, penalty_rate, own=None):
    """A loan that repays everything at its end, and so needs no plan."""
    contract, drawdown = next(v["input"]["records"] for v in load_loan_vectors()
                              if v["about"] == "nothing was ever paid")[:2]
    terms = {"rate": rate, "penalty_rate": penalty_rate, "repayment_method": "利随本清"}
    loan = ExampleLoan(LOANS + 10 + n, [
        contract | {"fields": contract["fields"] | terms},
        drawdown | {"fields": drawdown["fields"] | {"rate": own or rate}}])
    loan.answer, loan.version = {"notes": [{"no": "JJ-1"}]}, 1
    return loan


def draft_rated(desk, loan):
    decide = [word for code in DECIDABLE if not code.startswith("penalty")
              for word in ("--decide", f"{code}=已核对")]
    row = desk.ask("yu", "draft", loan.no, *decide)[1]["drafts"][0]
    loan.reference = row.get("reference")
    return row["outcome"], [f["code"] for f in row["findings"]
                            if f["code"].startswith(("penalty", "surcharge"))]


def file_rated(desk, loan):
    """The penalty rate in the filing's elements, if its complaint prints it too."""
    status, said = desk.approve(loan)
    assert status < 300, said
    assert not (refusal := desk.file(loan)), refusal
    desk.wait_for_filing_state(loan.reference, "filed")
    line = json.loads(desk.court.lines[loan.reference][0])
    text = "".join(filed_pdf_text(desk, documents_by_slot(line)["complaint"]).split())
    rate = line["elements"]["penalty_rate"]
    return rate if f"{rate}%" in text else None


def check_rates(desk, check):
    long, low = rated_loan(0, "7.1775", "10.76625", "4.123457"), rated_loan(1, "12", "0.8")
    desk.push(long, low)
    check("long rates are drafted", (got := draft_rated(desk, long)) == ("drafted", []), got)
    check("and the derived one is filed exactly", file_rated(desk, long) == "6.1851855")
    check("a low penalty rate stops", (got := draft_rated(desk, low))
          == ("stopped", ["penalty_low"]), got)
    form = next(form["act"] for place in desk.pages["feng"].ask("GET", "settings")[1]["places"]
                for form in place["forms"] if form["key"] == "penalty" and place["loans"])
    values = {one["key"]: one.get("known", "") for one in form["fields"]} | form["with"]
    answers = [desk.post("feng", "settings", values | {
        "act": "penalty", "terms/penalty_surcharge": typed, "reason": "按合同文本"})
               for typed in ("1.5倍", "50")]
    check("a surcharge is set once", [status for status, _ in answers] == [400, 200], answers)
    check("and the reviewer is told", (got := draft_rated(desk, low))
          == ("drafted", ["penalty_set"]), got)
    desk.repay(low, ago=0, amount="0.18")
    check("a sweep does not keep that draft from the court", file_rated(desk, low) == "18")
    desk.repay(low, ago=0, amount="0.82")
    check("nor do sweeps of 1.00 change the filed suit",
          "changes" not in desk.ask("yu", "show", low.reference)[1] and not desk.task(low))
    desk.repay(low, ago=0, amount="0.01")
    check("one fen more raises the task, with all of them",
          len(desk.task(low, ["paid"])["new_records"]) == 3)


def check_terms(desk, check, model):
    """No record tells of them, so only who approves, files and sends can notice."""
    loans = [ExampleLoan(LOANS + n, model.habit) for n in range(2)]
    desk.push(*loans)
    for loan in loans:
        decide = [word for code in DECIDABLE for word in ("--decide", f"{code}=已核对")]
        loan.reference = desk.ask("yu", "draft", loan.no, *decide)[1]["drafts"][0]["reference"]
        loan.version = 1
        assert desk.approve(loan)[0] < 300
    desk.court.faults = ["busy"] * 100
    assert not desk.file(loans[0])
    desk.wait_for_filing(loans[0].reference, lambda f: f["state"] == "ready" and f["sent_s"])
    desk.chain.stop("bank")
    path = Path(re.findall(r"(?m)^suits: *(.*)", desk.config.read_text("utf-8"))[0])
    settings = json.loads(path.read_text("utf-8"))
    for branch in settings["branches"]:
        branch["terms"] = {"grace_days": "15"}
    path.write_text(json.dumps(settings), "utf-8")
    desk.court.faults = []
    desk.chain.start_all()
    status, said = desk.ask("yu", "file", loans[1].reference)
    check("other terms of the lender stop a draft", status == 1 and "欠款合计" in said, said)
    check("and hold what has not left", desk.wait_for_filing_state(loans[0].reference, "held")
          and loans[0].reference not in desk.court.lines)


def main():
    check = Checks()
    with Consortium() as chain:
        desk = Portfolio(chain)
        check_list(desk, check)
        check_list_after_news(desk, check)
        drafted = check_drafts(desk, check)
        by_moment = {moment: drafted[at::len(MOMENTS)] for at, moment in enumerate(MOMENTS)}
        check_arrivals(desk, check, by_moment)
        check_tasks(desk, check, check_papers(desk, check, drafted), by_moment["filed"])
        check_reason(desk, check, by_moment["filed"][0])
        check_requests(desk, check, by_moment["filed"][1],
                       next(x for x in by_moment["never"] if len(x.answer["notes"]) == 1))
        check_undone(desk, check, by_moment["never"][-1])
        check_rates(desk, check)
        check_terms(desk, check, by_moment["never"][0])
        desk.court.close()
    check.finish()


if __name__ == "__main__":
    main()
