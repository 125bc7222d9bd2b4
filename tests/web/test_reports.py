#!/usr/bin/env python3
"""Accounting pays court fees in a batch and watches refunds, and the head reads the reports.
e2e/suit_year checks the figures of whole cases. API_ONLY=1 leaves out the browser."""
import os
import subprocess
from datetime import datetime, timedelta
from decimal import Decimal

from support.bank.staff_forms import fee_item, progress_entry
from support.bank.suit_corrections import BankWithWebUi, DraftedSuit
from support.browser import node_for_browser
from support.consortium import ROOT, Checks, Consortium
from support.court.mock_court import CHINA
from support.loans.scripted_loan import PASSWORD, StaffClient
from support.waiting import until

TODAY = datetime.now(CHINA).date()
NAMES = {"chief": "梁振宇", "treasurer": "许慧敏", "officer": "孙丽"}  # invented
check = Checks()


def day(offset):
    return str(TODAY + timedelta(days=offset))


def batch(rows, **changes):
    items = [fee_item(row) for row in rows]
    return {"on": f"{datetime.now(CHINA):%F}", "voucher": "记-0042", "items": items, **changes}


class Office:
    """Four suits that the court has accepted, each with an open fee."""

    def __init__(self, chain):
        self.desk = desk = BankWithWebUi(chain)
        drafts = desk.ask("yu", "draft", "--all")[1]["drafts"]
        self.references = sorted(draft["reference"] for draft in drafts)[:7]
        for n in range(4):
            self.accept(n)
        self.officer, self.treasurer, self.chief = map(self.hire, ["officer", "treasurer", "chief"])

    def accept(self, n):
        desk, reference = self.desk, self.references[n]
        desk.ask("feng", "approve", reference, "--confirm")
        desk.ask("yu", "file", reference)
        desk.wait_for_filing_state(reference, "filed")
        desk.court.set_filing_state(
            reference, "accepted", case_number=f"（2026）鲁9902民初{n + 1}号", fee={
                "amount": f"{n + 3}210.50", "paid": "0.00", "due_by": day(3 + n // 2 * 12),
                "payment_code": f"0037000026000000123{n}"})

    def hire(self, role, branch="云汀分行", name=None):
        person = StaffClient(self.desk.port, self.desk.config, name or role, role, branch,
                             person=NAMES.get(name or role))
        person.sign_in()
        return person

    def sheet(self, **counts):
        return until(lambda: self.treasurer.ask("fees"),
                     lambda sheet: all(len(sheet[name]) == n for name, n in counts.items()))

    def credit(self, reference, paid):
        court = self.desk.court
        court.set_filing_state(reference, "accepted",
                               fee={**court.statuses[reference]["fee"], "paid": paid})


def check_refusals(office):
    due = office.sheet(due=4)["due"]
    for wrong, words in [({"on": day(2)}, "付款日"), ({"voucher": " "}, "凭证号"),
                         ({"items": []}, "1 至 50"), (batch(due * 13), "1 至 50")]:
        status, said = office.treasurer.send("fees/payments", batch(due, **wrong))
        check(f"a wrong batch is refused: {words}", status == 400 and words in str(said), said)
    far = office.hire("officer", "别处支行", "far")
    for person, path, body, words in [
            (far, "payments", batch(due), "其他支行"),
            (office.treasurer, "payments", batch(due, on=day(-9)), "早于"),
            (office.treasurer, "payments", batch(due, items=[{}, 7]), "不存在"),
            (office.treasurer, "refunds", batch(due), "无需办理")]:
        said = person.ask(f"fees/{path}", body)
        check(f"nothing is entered: {words}", not said["entered"] and words in str(said), said)
    head = office.hire("reviewer", "别处支行", "far-head")
    check("another sub-branch sees nothing", not far.ask("fees")["due"]
          and not head.ask("reports")["month"] and not head.ask("reports/suits")["rows"]
          and not head.ask("reports/recoveries")["total"]
          and not head.ask("reports/recoveries/events?figure=open")["count"])
    for query in ["?from=2026-02-30", f"?from={day(2)}", "/suits?by=x", "/suits?figure=x",
                  f"/recoveries?from={day(2)}&to={day(3)}", "/recoveries/events?by=court",
                  "/recoveries/events?figure=rate_base"]:
        check(f"reports{query} is refused", office.chief.send(f"reports{query}")[0] == 400)


def check_payments(office):
    first, second, *_ = office.sheet(due=4)["due"]
    check("the sheet has the court's sum and code",
          (first["amount"], first["payment_code"]) == ("3210.50", "00370000260000001230"), first)
    office.credit(office.references[1], "210.50")
    until(lambda: office.sheet()["due"][1]["amount"] == "4000.00")
    said = office.treasurer.ask("fees/payments", batch([second, first, first]))
    check("a changed sum and a repetition are refused, the rest is entered", said["entered"] == 1
          and [one["why"][:5] for one in said["refused"]] == ["应缴金额已", "本笔已登记"], said)
    auditor = office.hire("auditor")
    lines = auditor.ask("log", {"action": "fee.pay"})["lines"][:2]
    check("the audit log tells the one from the other",
          [(line["loan"], line["result"]) for line in lines] ==
          [(first["suit"]["loan"], "done"), (second["suit"]["loan"], "GZ_CONFLICT")], lines)
    office.sheet(due=3, sent=1)
    route = f"suits/{office.references[0]}/days"
    for path in route, f"filings/{office.references[0]}", "today?duties=all&open=all":
        check(f"{path.split('/')[0]} has the voucher that is on its way",
              until(lambda path=path: "日付款，凭证号：记-0042" in str(office.officer.ask(path))))
    check("so has the command line",
          "已付待到账" in str(office.desk.ask("yu", "status", office.references[0])))
    [entry] = office.officer.ask(route)["entered"]
    check("the officer sees the voucher", "记-0042" in str(entry), entry)
    office.officer.ask(route, {"act": "take_back", "record": entry["record"], "reason": "选错案件"})
    office.sheet(due=4, sent=0)
    office.treasurer.ask("fees/payments", batch([first | {"amount": "1.00"}, first]))
    lines = auditor.ask("log", {"action": "fee.pay"})["lines"][:2]
    check("a refusal does not hide a payment of the same loan",
          [line["result"] for line in lines] == ["done", "GZ_CONFLICT"], lines)
    office.sheet(due=3, sent=1)
    office.credit(office.references[0], "3210.50")
    office.sheet(due=3, sent=0)


def check_waiting_cases(office):
    """Three fees are open. They are no reviewer's tasks, but his page counts them too."""
    def counts(person):
        return (person.ask("today?duties=none")["counts"].get("waiting_cases"),
                sum(case.get("waits_for_bank", 0) for case in person.ask("filings")["cases"]))

    for person in office.officer, office.hire("reviewer", name="counting"):
        check("the menu and the page of filings count the same cases",
              until(lambda person=person: counts(person), lambda got: got == (3, 3)))


def check_raised_fee(office):
    """After an amendment the court asks for more than the entered payment has covered."""
    reference, court = office.references[0], office.desk.court
    court.set_filing_state(reference, "accepted", fee={**court.statuses[reference]["fee"],
                                                       "amount": "3710.50", "due_by": day(5)})
    sheet = until(office.sheet, lambda sheet: len(sheet["due"] + sheet["sent"]) == 4)
    raised = [row for row in sheet["due"] if row["suit"]["reference"] == reference]
    check("the rest of a raised fee is due, not on its way",
          [row["amount"] for row in raised] == ["500.00"], sheet["sent"])
    check("and the report has only what was paid",
          office.chief.ask("reports")["total"]["fees"] == "3421.00")
    office.treasurer.ask("fees/payments", batch(raised, voucher="记-0044"))
    office.sheet(due=3, sent=1)
    office.credit(reference, "3710.50")
    office.sheet(due=3, sent=0)


def check_suit_on_paper(office):
    """It was filed at the counter and withdrawn long ago, and its fee has not come back."""
    route = f"suits/{office.references[3]}/days"
    suit = "另一件"
    for event, ago in ("filed", 70), ("accepted", 64), ("fee_paid", 62), ("withdrawn", 50):
        court = {"court": "示范县人民法院"} if event == "filed" else {}
        entry = progress_entry({"event": event, "on": day(-ago), "suit": suit, **court})
        suit = office.officer.ask(route, entry, "proof/1")["suit"]
    [refund] = office.sheet(refunds=1)["refunds"]
    check("its refund is overdue", refund["is_late"] and refund["cause"] == "withdrawal", refund)
    total = office.chief.ask(f"reports?from={day(-70)}&to={day(-70)}")["total"]
    check("a period includes both its ends, and an unknown claim is marked",
          (total["suits"], total["unpriced"], total["accept_days"]) == (1, 1, 6), total)


def check_totals(office):
    earlier = office.chief.ask(f"reports?to={day(-2)}")["total"]
    suit = DraftedSuit(office.desk, office.references[3])
    _, refusal = suit.push_record("loan.repayment", {"note_no": suit.text["notes"][0]["no"],
                                  "principal": "20000.00", "interest": "0.00", "penalty": "0.00"})
    assert not refusal, refusal
    total = until(lambda: office.chief.ask(f"reports?from={day(-1)}")["total"],
                  lambda total: total["recovered"] == "20000.00")
    claimed = sum(Decimal(row["total"]) for row in office.officer.ask("suits")["suits"]
                  if row["reference"] in office.references[:4])
    check("drafts do not count, and fees count as far as they are paid",
          (total["suits"], total["claimed"], total["fees"]) == (4, str(claimed), "3921.00"), total)
    check("a repayment counts for the newer suit alone",
          office.chief.ask(f"reports?to={day(-2)}")["total"] == earlier, earlier)
    check("money from a suit without a known claim stays out of the rate",
          (earlier["recovered"], earlier["priced_recovered"], total["priced_recovered"])
          == ("5000.00", "0.00", "20000.00"), (earlier, total))
    total = office.chief.ask("reports/recoveries?from=2000-01-01&to=9999-01-01")["total"]
    check("a part of a fee that only the court reports has no day",
          (total["cash"], total["fees"], total["undated_fees"])
          == ("25000.00", "3710.50", "210.50"), total)


def await_refund(office, what, amount, cause=None):
    """The task, the sheet and the report agree on the only refund; without an amount, on none."""
    def read():
        return ([duty.get("amount") for duty in office.officer.todo_items()
                 if duty["code"] == "refund" and duty["is_waiting"]],
                [(row.get("amount"), row["cause"]) for row in office.sheet()["refunds"]
                 if not row["suit"]["is_entered"]],
                office.chief.ask("reports")["total"]["refunds"])

    right = ([amount], [(amount, cause)], amount) if amount else ([], [], "0.00")
    check(what, until(read, lambda found: found == right))


def check_refunds(office):
    """Accounting pays from a printed sheet after the court has ended the suit."""
    reference, court = office.references[4], office.desk.court
    office.accept(4)
    [due] = until(lambda: [row for row in office.sheet()["due"]
                           if row["suit"]["reference"] == reference])
    court.set_filing_state(reference, "deemed_withdrawn")
    until(lambda: reference not in str(office.sheet()))
    route = f"suits/{reference}/days"
    for is_mistake in True, False:
        said = office.treasurer.ask("fees/payments", batch([due, due]))
        check("a payment after the end is entered once", said["entered"] == 1, said)
        await_refund(office, "it has to come back", "7210.50", "deemed_withdrawal")
        if is_mistake:
            [entry] = office.officer.ask(route)["entered"]
            office.officer.ask(route, {"act": "take_back", "record": entry["record"],
                                       "reason": "并未付款"})
        else:
            [item] = batch([due])["items"]
            part = item | {"sum": "7,000"}
            said = office.treasurer.ask("fees/refunds", batch(
                [], items=[part, part | {"rest": "open"}, item | {"rest": "open"},
                           item | {"sum": "-1"}]))
            check("a part is entered once, and only with a sum", said["entered"] == 1, said)
            await_refund(office, "the rest stays due", "210.50", "deemed_withdrawal")
            office.treasurer.ask("fees/refunds", batch([due]))
        await_refund(office, "unless it was not made, or has come back", None)
    first = office.references[0]
    office.credit(first, "4710.50")
    await_refund(office, "so has what the court has received too much", "1000.00", "overpayment")
    office.credit(first, "3710.50")
    await_refund(office, "until the court corrects its account", None)
    [act] = [act for act in office.officer.ask(f"suits/{first}/days")["acts"]
             if act["key"] == "fee_paid"]
    check("an officer can enter a second payment",
          "extra" in [field["key"] for field in act["fields"]], act)


def expect_change(office, what, action, **changes):
    def read():
        total = office.chief.ask("reports/recoveries?from=2000-01-01")["total"]
        return {name: Decimal(total.get(name, 0)) for name in changes}

    right = {name: value + Decimal(changes[name]) for name, value in read().items()}
    action()
    check(what, until(read, lambda found: found == right))


def check_fee_sums(office):
    reference = office.references[1]
    route, before = f"suits/{reference}/days", office.sheet()
    paid = progress_entry({"event": "fee_paid", "on": day(0), "suit": reference, "reason": "收据",
                           "fee_kind": "保全费", "sum": "520"})
    expect_change(office, "a freeze's fee counts apart", lambda: office.officer.ask(route, paid),
                  other_fees=520, net_fees=520, fees=0)
    check("and does not pay the suit's fee", office.sheet() == before)
    for wrong, words in [({}, "已登记"), ({"sum": ""}, "未填写"), ({"fee_kind": ""}, "未选择"),
                         ({"fee_kind": "一审受理费"}, "以法院通知")]:
        said = office.officer.send(route, paid | wrong)
        check(f"a fee is refused: {words}", said[0] >= 400 and words in str(said[1]), said)
    route = f"suits/{office.references[3]}/days"
    paid |= {"suit": before["refunds"][0]["suit"]["reference"], "on": day(-61)}
    expect_change(office, "a suit on paper gets its fee's amount", lambda: office.officer.ask(
        route, paid | {"fee_kind": "一审受理费"}), fees=520, other_fees=0)
    expect_change(office, "a refund lowers the net fees", lambda: office.officer.ask(
        route, paid | {"event": "refunded", "on": day(0), "sum": "100", "rest": "open"}),
        refunded=100, net_fees=-100)


def check_notice_beside_court_fee(office):
    """The court reports its own fee, and asks for a freeze's on paper."""
    before = office.sheet(due=3)["due"]
    reference = before[-1]["suit"]["reference"]
    route = f"suits/{reference}/days"
    notice = progress_entry({"event": "fee_due", "on": day(0), "suit": reference,
                             "reason": "纸质通知", "fee_kind": "保全费", "sum": "770"})
    said = office.officer.send(route, notice | {"fee_kind": "一审受理费"})
    check("the court's sum is not entered again", "以法院通知" in str(said), said)
    records = [office.officer.ask(route, notice)["record"]]
    [row] = [row for row in office.sheet(due=4)["due"] if "fee_kind" in row]
    office.treasurer.ask("fees/payments", batch([row]))
    check("paying the paper's fee leaves the court's as it was",
          office.sheet(due=3)["due"] == before and row["amount"] == "770.00")
    records += [one["record"] for one in office.officer.ask(route)["entered"]
                if "770" in one["says"] and one["record"] not in records]
    for record in records:
        office.officer.ask(route, {"act": "take_back", "record": record, "reason": "登记有误"})


def check_unsued_cash(office):
    """Two loans whose drafts were never filed: one is overdue, and one is written off."""
    def repay(suit, note, principal):
        suit.push_record("loan.repayment", {"note_no": note["no"], "principal": principal,
                                            "interest": "0.00", "penalty": "0.00"})

    late, lost = (DraftedSuit(office.desk, one) for one in office.references[5:7])
    expect_change(office, "cash without a suit counts, but not in the released figures",
                  lambda: repay(late, late.text["notes"][0], "9000.00"),
                  all_cash=9000, unsued_cash=9000, cash=0, rate_cash=0)
    lost.push_record("loan.status", {"status": "核销"})
    expect_change(office, "cash after a write-off stands apart",
                  lambda: repay(lost, lost.text["notes"][0], "700.00"),
                  all_cash=700, written_off_cash=700, unsued_cash=0)


def check_enforcement(office):
    """A suit in enforcement is handed over."""
    reference, officer = office.references[2], office.officer

    def open_by_officer():
        return {line["name"]: line["figures"].get("open", 0)
                for line in office.chief.ask("reports/recoveries")["officer"]}

    for event in "effective", "enforcement":
        officer.ask(f"suits/{reference}/days",
                    progress_entry({"event": event, "on": day(0), "suit": reference}), "proof/1")
    [row] = until(lambda: officer.ask("enforcement")["rows"])
    check("another sub-branch sees no enforcement",
          not office.hire("officer", "别处支行", "far-too").ask("enforcement")["rows"])
    before, head = open_by_officer(), office.hire("reviewer")
    choices = head.ask("handovers/form", {"suits": [reference]})["fields"][0]["choices"]
    successor = next(one for one in choices if one.startswith("孙丽"))
    head.ask("handovers", {"suits": [reference], "reason": "分工调整", "to": successor})
    check("the list of enforcement names the successor at once",
          [one["officer"] for one in officer.ask("enforcement")["rows"]] == ["孙丽"])
    after = open_by_officer()
    check("and the report moves the open suit to him",
          (after[row["officer"]], after["孙丽"]) == (before[row["officer"]] - 1, 1), after)


def main():
    with Consortium() as chain:
        office = Office(chain)
        for step in (check_refusals, check_payments, check_notice_beside_court_fee,
                     check_waiting_cases, check_raised_fee, check_suit_on_paper, check_totals,
                     check_fee_sums, check_unsued_cash):
            step(office)
        if not os.environ.get("API_ONLY"):
            node = node_for_browser()
            claimed = Decimal(office.chief.ask("reports")["total"]["claimed"])
            subprocess.run([node, ROOT / "web/tests/reports/walk.js"], check=True, env={
                **os.environ, "BANK": f"http://127.0.0.1:{office.desk.port}", "PASSWORD": PASSWORD,
                "RATE": f"{100 * 20000 / claimed:.2f}"})
            office.sheet(due=0, sent=3, refunds=0)
        check_refunds(office)
        check_enforcement(office)
    check.finish()


if __name__ == "__main__":
    main()
