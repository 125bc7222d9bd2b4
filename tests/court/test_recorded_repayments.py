#!/usr/bin/env python3
"""What the court makes of a loan's delivered records: an omitted repayment and a later one, from
the clerk's comparison to the draft judgment. Deliveries do not disturb a batch of clean suits.
Whatever a bank does to one repayment, the judge sees its amount or a warning; SEED varies this."""
import io
import os
import random
import re
import subprocess
import zipfile
from pathlib import Path

from support.consortium import Checks
from support.court.court_client import COURT, PDF, evidence_item, filing_document, filing_party
from support.court.court_commands import filing_status
from support.court.dishonest_bank import (
    BANK, BORROWER, CONTRACT_PDF, CORRECTION, TALLY_DAYS, DishonestBank, LoanEntryChain,
    complaint_elements, example_loan, original_file_metadata)
from support.court.judgment_files import prefilled_values
from support.waiting import until

check = Checks()
ROW = "还款记录完整性"
SEED = int(os.environ.get("SEED", "1"))


class Case:
    def __init__(self, world, reference, loan):
        self.world, self.reference, self.loan = world, reference, loan
        self.path = f"cases/{BANK}/{reference}"

    def get(self, what=""):
        return self.world.call_as_staff("judge", self.path + what)[1]

    def act(self, act, user="judge", **members):
        return self.world.call_as_staff(user, self.path + "/findings", {"act": act, **members})

    def status(self):
        return filing_status(self.world.plaintiff, self.reference)

    def entries(self, code="records"):
        return [e for e in self.status()["docket"] if e["code"] == code]

    def deliver(self):
        self.loan.add_tally()
        answer = self.world.deliver_loan_records(self.reference, self.loan.entries)
        assert answer[0] == 200, answer

    def row(self):
        review = self.world.call_as_staff("clerk", f"filings/{BANK}/{self.reference}")[1]
        return next(c for c in review["checks"] if c["what"] == ROW)

    def total(self):
        return self.get("/contest")["award"]["result"]["parts"]["total"]

    def rulings(self):
        return [(r["amount"], r["ruling"]) for r in self.get("/contest")["recorded_repayments"]]

    def standing(self):
        return [one for one in self.rulings() if one[1] != "cancelled"]

    def open_keys(self):
        return [r["key"] for r in self.get("/contest")["recorded_repayments"]
                if r["ruling"] == "open"]

    def obstacles(self):
        return [(o["code"], o.get("issue")) for o in self.get("/judgment")["obstacles"]
                if not o["is_warning"]]

    def draft(self):
        with zipfile.ZipFile(io.BytesIO(self.get("/judgment.docx"))) as file:
            return re.sub("<[^>]+>", "", file.read("word/document.xml").decode())

    def settlement(self):
        """The sums and the day that the form of a 调解书 proposes, and its warnings."""
        form = self.get("/mediation")
        known = prefilled_values(form)
        return [known[key] for key in ("principal", "interest", "penalty", "compound",
                                       "counted_until")], "".join(form["warnings"])

    def type_repayment(self, on, amount):
        answer = self.act("save", issue="topic-5", result="partly", text="有银行流水为证",
                          repayments=[{"on": on, "amount": amount}])
        assert answer[0] == 200, answer


def pdf_text(content):
    text = subprocess.run(["pdftotext", "-", "-"], input=content, capture_output=True, check=True)
    return re.sub(r"\s", "", text.stdout.decode())


def check_omitted(case):
    world, borrower = case.world, case.world.serve_and_sign_in_borrower(case.reference)
    check("without a delivery, the row says so and the status has no result",
          case.row()["says"].startswith("原告未提交全部记录") and case.row()["tone"] == "wait" and
          "records" not in case.status() and case.get()["records"]["result"] == "none")
    case.deliver()
    records = case.status()["records"]
    check("the omitted repayment is a mismatch of 50,450.33",
          case.row()["result"] == "differs" and "多计50,450.33元" in case.row()["says"] and
          (records["recalculated"], records["overclaimed"]) == ("258327.71", "50450.33") and
          [(r["on"], r["amount"], r["kind"]) for r in records["repayments"]]
          == [("2026-08-10", "50000.00", "omitted")], records)
    pages = (world.call_as_staff("clerk", f"filings/{BANK}/{case.reference}")[1], case.get(),
             case.get("/contest"), borrower.get("suit")[1]["served"])
    check("bank, clerk, judge and defendant read the same",
          all(page["records"] == records for page in pages))
    text = world.plaintiff.ask("GET", "/v1/files/" + case.entries()[0]["files"][0]["sm3"])[2]
    pdf = borrower.get("suit/report.pdf")[1]
    if folder := os.environ.get("GUZHENG_DRAFTS"):
        Path(folder, "records-report.pdf").write_bytes(pdf)
    check("also in both forms of the report", all(
        words in report for report in (text.decode(), pdf_text(pdf)) for words in (
            records["words"], "起诉状未计入：2026年8月10日，50,000.00元", *records["unproved"])))
    check("the award deducts it, and the judge must find on it",
          case.total() == "258327.71" and ("finding", "topic-5") in case.obstacles())
    check("it cannot be adopted on top",
          case.act("adopt", keys=[records["repayments"][0]["key"]])[0] == 409)
    case.type_repayment("2026-08-10", "50000.00")
    check("typing it as well deducts it once", case.total() == "258327.71")
    case.act("save", issue="topic-6", result="partly", text="按全部记录重算")
    draft = case.draft()
    check("the draft names it once, and quotes no check", "借款本金255,915.70元" in draft and
          draft.count("于2026年8月10日收到还款50,000.00元，未予计入") == 1 and
          "无法排除遗漏" not in draft, draft)
    case.deliver()
    check("a mere tally changes the count and adds no entry",
          case.status()["records"]["entries"] == records["entries"] + 1 and
          len(case.entries()) == 1)

    case.act("clear", issue="topic-5")
    case.loan.add("evidence.note")
    world.deliver_loan_records(case.reference, [case.loan.add_tally()])
    check("a chain that breaks afterwards does not hide the repayment",
          case.rulings() == [("50000.00", "open")] and ("repayment", "topic-5") in case.obstacles())
    case.act("adopt", keys=case.open_keys())
    adopted = case.total()
    case.deliver()
    check("adopted meanwhile, it counts once when the chain is mended",
          adopted == case.total() == "258327.71" and case.rulings() == [("50000.00", "counted")])


def check_plan(case):
    """The plan's 260,000.00 are the principal after the omitted repayment, and penalty interest."""
    check("a settlement starts from the recalculation",
          case.settlement()[0] == ["255915.70", "0.00", "2412.01", "0.00", "2026-09-30"])
    agreement = LoanEntryChain(case.world.writer, "HT-other").add("loan.settlement", {
        "plan": "2026-12-21还260000.00元", "file/1": original_file_metadata("协议.pdf", PDF)})
    case.world.writer.publish()
    certificate = case.world.writer.certificate(agreement)
    until(lambda: case.world.plaintiff.put(certificate)[0] != 503)
    answer = case.world.post_filing({
        "reference": "plan", "kind": "settlement", "about": case.reference, "court": COURT,
        "documents": [filing_document("settlement_request", PDF)],
        "evidence": [evidence_item(3, PDF, certificate)],
        "settlement": {"agreed_on": "2026-11-16", "counted_until": "2026-11-15", "agreement": 3,
                       "instalments": [{"on": "2026-12-21", "amount": "260000.00"}],
                       "on_default": "all_due", "liable": [{"party": 2, "part": "debtor"}]}})
    sums, warning = case.settlement()
    check("a plan keeps its total, and revives no interest that was paid",
          sums == ["255915.70", "0.00", "4084.30", "0.00", "2026-11-15"] and "未从" in warning,
          (answer, sums, warning))
    panel = until(lambda: case.get()["settlement"], lambda s: s["comparison"] != "unchecked")
    check("never says 「与存证的和解协议一致」: another loan's agreement has the same instalments",
          panel["comparison"] == "differs", panel)


def check_respelt(world):
    world.file_suit("respelt", example_loan(world.writer, "ht later"))
    row = until(lambda: next((
        c for c in world.call_as_staff("clerk", f"filings/{BANK}/respelt")[1]["checks"]
        if c["what"] == "重复起诉" and c["result"] != "unchecked"), None))
    check("never says 「未发现」: the same contract and note, with a blank for a hyphen",
          row["result"] == "differs", row)


def check_second_contract(world):
    """Its note has the number of the first contract's note."""
    loan = example_loan(world.writer, "HT-second", "JJ-HT-later")
    world.file_suit("second", loan, subject=["JJ-HT-later"])
    rows = until(lambda: {c["what"]: c for c in world.call_as_staff(
        "clerk", f"filings/{BANK}/second")[1]["checks"]},
        lambda rows: rows.get("重复起诉", {}).get("result") in ("matches", "differs"))
    check("a note's number alone makes no repeated suit",
          rows["重复起诉"]["result"] == "matches", rows)
    check("never says 「相符」 of a PDF: the row names the bank's recorded fields",
          rows["合同编号"]["with"].startswith("银行记录的字段：借款合同，证据 1"), rows)


def check_later(case):
    seen = case.get()["version"]
    paid = case.loan.add_repayment("8690.00", "3697.50", "7612.50", transaction_no="T1")
    case.deliver()
    check("a later repayment is listed, and stops the draft",
          "起诉后还款1笔，共20,000.00元" in case.entries()[-1]["text"] and
          [r["kind"] for r in case.get()["records"]["repayments"]] == ["later"] and
          case.obstacles() == [("repayment", "topic-5")] and case.total() == "308778.04",
          case.obstacles())
    step = {"code": "proof_due", "on": "2026-11-16", "until": "2026-12-16", "version": seen}
    check("whoever has not seen it must read the case again",
          case.world.call_as_staff("judge", case.path + "/docket", step)[0] == 409)
    sums, warning = case.settlement()
    check("the form of a settlement deducts it, and says so",
          sums == ["291310.13", "0.00", "52.80", "0.00", "2026-11-16"] and
          "起诉后还款1笔，共20,000.00元：已从" in warning, (sums, warning))
    keys = case.open_keys()
    check("bad orders and a clerk's are refused", [a[0] for a in (
        case.act("adopt"), case.act("adopt", keys=[1]), case.act("decline", keys=keys),
        case.act("adopt", keys=[*keys, "none"]), case.act("adopt", "clerk", keys=keys))]
          == [400, 400, 400, 409, 403] and case.open_keys() == keys)
    case.act("decline", keys=keys, text="该款已退回")
    check("the draft answers a declined one", "本院不予扣减。该款已退回。" in case.draft())
    check("and a settlement keeps it too", case.settlement()[0][0] == "300000.00")
    case.act("adopt", keys=keys)
    draft = case.draft()
    check("adopted, it gives 291,362.93", case.total() == "291362.93" and all(
        words in draft for words in (
            "原告于2026年11月16日收到还款20,000.00元", "借款本金291,310.13元",
            "截至2026年11月16日的罚息52.80元", "已计入本表")), draft)
    case.type_repayment("2026-11-16", "20000.00")
    check("the defendant's same claim adds nothing", case.total() == "291362.93")
    case.act("clear", issue="topic-5")
    case.act("reopen", keys=keys)
    check("the judge can take it back", case.total() == "308778.04" and case.open_keys() == keys)

    case.act("adopt", keys=keys)
    case.loan.add(CORRECTION, {"corrects": "E1", "field": "principal", "value": "690.00"}, paid)
    case.deliver()
    check("a correction voids the ruling",
          case.rulings() == [("12000.00", "open"), ("8000.00", "cancelled")] and
          case.total() == "308778.04")
    case.act("adopt", keys=case.open_keys())
    case.loan.add_repayment("690.00", "3697.50", "7612.50", reverses="T1")
    case.deliver()
    check("a reversal on the same day is listed, and needs no ruling",
          case.rulings() == [("12000.00", "cancelled"), ("8000.00", "cancelled")] and
          case.total() == "308778.04" and not case.obstacles() and
          case.status()["records"]["repayments"] == [], case.rulings())


def check_stated_surcharge(case):
    checks = case.world.call_as_staff("clerk", f"filings/{BANK}/{case.reference}")[1]["checks"]
    rows = {c["what"]: c for c in checks}
    check("a surcharge that only the bank states is calculated with, and never called a match",
          case.total() == "308778.04" and "原告所述" in rows["罚息年利率（%）"]["says"] and
          "matches" not in [rows[what]["result"] for what in ("罚息年利率（%）", "罚息", "复利")],
          rows)
    check("the judge must find on it", ("finding", "topic-4") in case.obstacles(), case.obstacles())
    case.act("save", issue="topic-4", result="partly", text="合同第五条", penalty_rate="6.524999")
    check("and may find six decimals", [row["rate"] for row in case.get("/contest")["award"][
        "result"]["accrues"]][:1] == ["6.524999"], case.get("/contest")["award"])
    for issue in ("topic-4", "topic-6"):
        case.act("save", issue=issue, result="proved", text="经核对")


def check_swept(case, without_later_interest):
    for one in (case, without_later_interest):
        one.loan.add_repayment("0.00", "0.18")
        one.deliver()
    check("a sweep is deducted unasked",
          case.rulings() == [("0.18", "adopted")] and not case.obstacles() and
          "原告于2026年11月16日收到还款0.18元" in case.draft() and
          "3,697.32" in case.draft(), (case.rulings(), case.obstacles()))
    total = case.total()
    case.type_repayment("2026-11-16", "0.18")
    check("and only once", case.total() == total)
    case.act("clear", issue="topic-5")
    check("where that would cost the draft, it is left to the bank",
          without_later_interest.total() == "308778.04" and
          not without_later_interest.obstacles() and "0.18" not in without_later_interest.draft(),
          without_later_interest.obstacles())
    case.loan.add_repayment("0.00", "0.83")
    case.deliver()
    check("above one yuan in all, the judge rules",
          len(case.open_keys()) == 2 and ("repayment", "topic-5") in case.obstacles())


def check_amended(case):
    world = case.world
    case.loan.add_repayment("8690.00", "3697.50", "7612.50",
                            occurred_at="2026-11-16T15:00:00+08:00")
    case.deliver()
    case.type_repayment("2026-11-16", "20000.00")
    check("one that was reversed and booked anew counts once", case.total() == "291362.93")
    case.act("clear", issue="topic-5")
    case.act("adopt", keys=case.open_keys())
    world.post_filing({
        "reference": "less", "kind": "amendment", "about": case.reference, "court": COURT,
        "amount": "291362.93", "documents": [filing_document("amendment_request", PDF)],
        "elements": complaint_elements(case.loan, principal="291310.13", interest="52.80",
                                       term_interest="0.00", penalty_interest="52.80",
                                       compound_interest="0.00", interest_until="2026-11-16")})
    (world.folder / "ruling.pdf").write_bytes(PDF)
    world.commands.act("judge", "grant", "less", "--ruling", world.folder / "ruling.pdf")
    check("an amendment that includes it does not deduct it again",
          case.total() == "291362.93" and case.standing() == [])
    until(lambda: case.status()["records"]["repayments"] == [])

    case.loan.add_repayment("1000.00", occurred_at="2026-11-17T08:00:00+08:00")
    case.deliver()
    case.act("adopt", keys=case.open_keys())
    world.add_docket_entry("judge", case.reference, "decision", PDF + b"%judgment",
                           result="judgment", reason="当庭宣判")
    check("the adoption is entered with the judgment",
          [(e["result"], e["text"]) for e in case.entries("finding")]
          == [("proved", "原告的记录所载的2026年11月17日还款 1,000.00 元")],
          case.entries("finding"))


def check_reopened(case):
    """The judgment is struck and entered again, and the higher court then remands the case."""
    def enter(user, code, scan=None, **members):
        world.add_docket_entry(user, case.reference, code, scan, **members)

    def repay_and_deliver(amount):
        case.loan.add_repayment(amount)
        case.loan.add_tally()
        return world.deliver_loan_records(case.reference, case.loan.entries)[0]

    world = case.world
    check("a judgment ends the deliveries", repay_and_deliver("200.00") == 409)
    codes = [e["code"] for e in case.get()["docket"]]
    world.call_as_staff("judge", case.path + "/docket",
                        {"code": "struck", "entry": codes.index("decision") + 1,
                         "text": "登记有误"})
    case.deliver()
    check("once it is struck they go on, and the adoption stays",
          case.standing() == [("1000.00", "adopted"), ("200.00", "open")], case.rulings())
    case.act("adopt", keys=case.open_keys())
    enter("judge", "decision", PDF + b"%again", result="judgment", reason="当庭宣判")
    enter("clerk", "appeal", party=2)
    enter("clerk", "sent_up")
    world.commands.add_account("above", "鲁99", "judge")
    above = world.call_as_staff("above", case.path + "/contest")[1]
    check("the higher court reads the same result, adoptions and sum, but gets no ZIP",
          above["records"] == case.get()["records"] and
          [r["ruling"] for r in above["recorded_repayments"]][2:] == ["adopted"] * 2 and
          above["award"]["result"]["parts"]["total"] == case.total() and
          world.call_as_staff("above", case.path + "/deliveries.zip")[0] == 403, above)
    enter("above", "appeal_decision", PDF + b"%remand", result="remanded")
    check("a remand reopens deliveries and rulings", repay_and_deliver("30.00") == 200 and
          case.standing()[1:] == [("200.00", "open"), ("30.00", "open")], case.rulings())


def sue_cleanly(world, reference):
    loan = LoanEntryChain(world.writer, f"HT-{reference}")
    contract = loan.add("loan.contract", {
        "amount": "300000.00", "rate": "4.35", "term.start": "2026-01-21", "term.end": "2026-07-01",
        "repayment_method": "利随本清", "borrower.name": "宋海涛", "borrower.id_number": BORROWER,
        "file/1": original_file_metadata("合同.pdf", CONTRACT_PDF)})
    world.writer.publish()
    certificate = world.writer.certificate(contract)
    world.plaintiff.put(certificate)
    world.file_suit(reference, loan, batch="plain", evidence=[evidence_item(
        1, CONTRACT_PDF, certificate)], elements=complaint_elements(loan), participants=[
            filing_party("plaintiff", "91379999MA00000016"),
            filing_party("defendant", BORROWER, name="宋海涛", type="person", address="示例路1号")])
    return Case(world, reference, loan)


def check_batch(world):
    cases = {f"clean{n}": sue_cleanly(world, f"clean{n}") for n in range(6)}
    until(lambda: [f["count"] for f in world.call_as_staff("clerk", "batches")[1]["filers"]] == [6])
    world.call_as_staff("clerk", "batches", {"organisation": BANK})
    batch = world.call_as_staff("clerk", "batches")[1]["batches"][0]
    rest = [row["reference"] for row in batch["rest"]]
    cases[rest[0]].loan.add("evidence.note")
    world.deliver_loan_records(rest[0], [cases[rest[0]].loan.add_tally()])
    for reference in cases.keys() - {rest[0]}:
        cases[reference].deliver()
    check("clean deliveries leave the versions that the clerk has seen valid", all(
        world.call_as_staff("clerk", f"filings/{BANK}/{row['reference']}/acts",
                            {"act": "accept", "version": row["version"]})[0] == 200
        for row in batch["samples"]))
    answer = world.call_as_staff("clerk", "batches/accept",
                                 {"batch": batch["id"], "references": rest})
    check("and the batch loses only the suit with a gap",
          answer == (200, {"accepted": len(rest) - 1, "skipped": rest[:1]}), answer)
    path = f"filings/{BANK}/{rest[0]}/acts"
    accept = [world.call_as_staff("clerk", path, {"act": "accept", "version": v})[0]
              for v in (batch["rest"][0]["version"], cases[rest[0]].status()["version"])]
    check("which the clerk can still register, once he has seen the gap", accept == [409, 200])


class Cheat(Case):
    """A bank that records a repayment, plays one trick on it, and claims the whole loan."""
    CHANGES = ("reversed", "corrected", "replaced", "moved", "redated", "unknown_note")
    WITHHOLDINGS = ("left_out", "closed", "forked", "stopped", "undelivered")

    def __init__(self, world, trick, draw):
        super().__init__(world, trick, example_loan(world.writer, f"HT-{trick}"))
        self.trick, self.paid = trick, None
        self.paid_on, self.changed_on = sorted(draw.sample(TALLY_DAYS[2:], 2))
        self.yuan = draw.randrange(10000, 90000)
        self.left = draw.choice((0, draw.randrange(5000))) * (trick in ("corrected", "replaced"))
        self.fields = {
            "note_no": "JJ-9" if trick == "unknown_note" else f"JJ-HT-{trick}", "interest": "0.00",
            "principal": f"{self.yuan}.00", "penalty": "0.00", "transaction_no": "T1",
            "occurred_at": f"2026-{self.paid_on}T08:00:00+08:00", "channel": "柜面"}

    def live(self, day):
        add, rest = self.loan.add, f"{self.left}.00"
        if day == self.paid_on:
            self.paid = add("loan.repayment", self.fields)
        if day != self.changed_on:
            return
        if self.trick == "reversed":  # It is backdated to the day of the payment.
            add("loan.repayment", {**self.fields, "transaction_no": "T2", "reverses": "T1"})
        if self.trick == "replaced":
            add("loan.repayment", {**self.fields, "principal": rest}, self.paid)
        if change := {"corrected": ("principal", rest), "moved": ("note_no", "JJ-9"),
                      "redated": ("occurred_at", "2026-10-01T08:00:00+08:00")}.get(self.trick):
            add(CORRECTION, {"corrects": "E1", "field": change[0], "value": change[1]}, self.paid)

    def sue(self):
        log = self.world.writer
        if self.trick in ("forked", "stopped"):
            self.loan = self.loan.fork(self.paid.seq - 1)
        if self.trick != "stopped":
            self.loan.add_tally()
        self.world.file_suit(self.reference, self.loan, elements=complaint_elements(self.loan))
        self.world.case_number(self.reference)
        files = log.certificate_files([e for e in self.loan.entries
                                       if e is not self.paid or self.trick in self.CHANGES])
        if self.trick == "closed":
            files["closed.gzcert"] = log.certificate(self.paid, ())
        if self.trick != "undelivered":
            assert self.world.deliver_loan_records(self.reference, files)[0] == 200


def check_cheat(case):
    case.sue()
    page, name = case.get("/contest"), f"SEED={SEED}, {case.trick}"
    records, codes = page["records"], [o["code"] for o in case.get("/judgment")["obstacles"]]
    check(f"{name}: the result is not green", not records["is_green"], records)
    if case.trick == "forked":
        check(f"{name}: its day is uncovered",
              any(p["from"] <= f"2026-{case.paid_on}" <= p["to"] for p in records["uncovered"]))
        check(f"{name}: he is warned of it where he drafts", "records" in codes, codes)
        return
    check(f"{name}: the judge must find on repayment", ("finding", "topic-5") in case.obstacles())
    if case.trick in case.WITHHOLDINGS:
        check(f"{name}: he is warned", records["is_mismatch"] or "records" in codes, codes)
        return
    listed = [r for r in page["recorded_repayments"] if r["kind"] == "uncounted"]
    check(f"{name}: he sees the amount, the cause and both days, and must rule", [
        (r["amount"], r["cause"], r["on"], r.get("changed_on"), r["channel"]) for r in listed] == [(
            f"{case.yuan - case.left}.00", case.trick.replace("replaced", "corrected"),
            f"2026-{case.paid_on}",
            None if case.trick == "unknown_note" else f"2026-{case.changed_on}", "柜面")]
          and "repayment" in codes and case.status()["records"] == records, listed)
    case.act("adopt", keys=[r["key"] for r in listed])
    if case.trick == "redated":
        check(f"{name}: it cannot count on both days", ("no_sum", None) in case.obstacles())
        case.act("decline", keys=case.open_keys(), text="日期不实")
    adopted = case.total()
    case.type_repayment(f"2026-{case.paid_on}", f"{case.yuan}.00")
    check(f"{name}: adopted, and typed as well, it is deducted once with its interest",
          case.total() == adopted and 1 < (308778.04 - float(adopted)) / case.yuan < 1.02, adopted)


def check_handed_in(case):
    borrower = case.world.serve_and_sign_in_borrower(case.reference)
    borrower.submit("hand_in", case.world.writer.certificate(case.paid), name="证书", text="已还")
    check("without a delivery, the defendant's certificate is listed",
          case.rulings() == [(f"{case.yuan}.00", "open")], case.rulings())
    until(lambda: case.status().get("records", {}).get("repayments"))
    case.act("adopt", keys=case.open_keys())
    for issue in (issue for _, issue in case.obstacles() if issue.startswith("topic")):
        case.act("save", issue=issue, result="proved")
    check("and the draft has it, and says that the records never came", all(
        words in case.draft() for words in (f"收到还款{case.yuan:,}.00元", "原告未提交全部记录")))


def check_payers(case):
    case.loan.add_repayment("30000.00", channel="代偿", **{"party.name": "罗春燕"})
    case.loan.add_repayment("500.00", channel="代偿")
    case.loan.add_repayment("0.00", "240.00", channel="减免")
    case.deliver()
    case.act("adopt", keys=case.open_keys())
    draft = case.draft()
    check("the draft names the channel and the reversal, and only a payer who is known", all(
        words in draft for words in ("收到罗春燕的代偿款30,000.00元", "收到代偿款500.00元",
                                     "日减免240.00元", "日登记冲正），未予计入")), draft)
    check("the status names nobody", "罗春燕" not in str(case.status()))
    total = case.total()
    case.act("clear", issue="topic-5")
    case.loan.add("loan.repayment", {**case.fields, "transaction_no": "T3"})
    case.deliver()
    check("booked anew after its adoption, it counts once and the judge is asked again",
          case.total() == total and len(case.open_keys()) == 1, (total, case.total()))


def main():
    with DishonestBank() as world:
        log = world.start_evidence_log()
        omitting, later, capped = (Case(world, name, example_loan(log, f"HT-{name}"))
                                   for name in ("omitting", "later", "capped"))
        swept = Case(world, "swept", example_loan(log, "HT-swept", penalty_rate="0.8"))
        draw = random.Random(SEED)
        cheats = {trick: Cheat(world, trick, draw) for trick in Cheat.CHANGES + Cheat.WITHHOLDINGS}
        world.start_court()
        world.simulate_default_period(
            [case.loan for case in (omitting, later, capped, swept, *cheats.values())],
            [omitting.loan],
            lambda day: [case.live(day) for case in cheats.values()])
        for case in cheats.values():
            check_cheat(case)
        check_handed_in(cheats["undelivered"])
        check_payers(cheats["reversed"])
        for case in (omitting, later):
            world.file_suit(case.reference, case.loan, elements=complaint_elements(case.loan))
            world.case_number(case.reference)
        world.file_suit("swept", swept.loan, "penalty_surcharge=50",
                        elements=complaint_elements(swept.loan))
        world.file_suit("capped", capped.loan,
                        elements=complaint_elements(capped.loan, interest_until_paid="否"))
        for case in (swept, capped):
            world.case_number(case.reference)
            case.deliver()
        check_stated_surcharge(swept)
        later.deliver()
        check("complete records match", later.row()["result"] == "matches", later.row())
        check_omitted(omitting)
        check_batch(world)
        world.advance_to_day("11-16")
        until(lambda: world.plaintiff.get("/v1/filings")[0] == 200)
        check_plan(omitting)
        later.deliver()
        check_later(later)
        check_swept(swept, capped)
        world.advance_to_day("11-17")
        until(lambda: world.plaintiff.get("/v1/filings")[0] == 200)
        check_amended(later)
        check_reopened(later)
        check_respelt(world)
        check_second_contract(world)
    check.finish()


if __name__ == "__main__":
    main()
