#!/usr/bin/env python3
"""Each fee that a bank has paid is borne, owed, refunded or due: from the judgment's form to the
debt, the refunds and the application. All people are invented."""
from datetime import date

from support.bank.monthly_bank import BORROWER, CASES, LOANS, case_row, scans_of
from support.bank.reconciling_bank import NOVEMBER, OCTOBER, TODAY, ReconcilingBank, case, loan
from support.bank.staff_forms import fee_item, progress_entry
from support.consortium import Checks, Consortium
from support.court.judgment_pdfs import text_to_pdf
from support.documents.court_notices import BANK, COURT
from support.suits import motions
from support.suits.operative_forms import OfficerForm
from support.suits.settlements import pdf_text
from support.year.simulation import set_simulated_date

check = Checks()
DECIDED, FINAL, LATER = "2026-11-10", "2026-11-30", date(2026, 12, 15)
# Each is sued on 103,000.00, whose 受理费 is 2,360.00.
(SILENT, MOVED, DIRECT, WITHDRAWN, OMITTED, REMANDED, STATED) = SUED = [
    f"HT-{n}" for n in range(1, 8)]
FEES = {"一审受理费": "2360", "保全费": "1035", "公告费": "260"}
ALL_FEES = "案件受理费2360元、保全费1035元、公告费260元，"
OUTLAYS = "执行中垫付的费用"
PARTS = ("borne", "owed", "refunded", "due")


def number(contract):
    return f"(2026)鲁9902民初{contract[3:]}号"


def send(bank, contract, event, on, proof=None, **values):
    suit = bank.suit(contract)
    return bank.officer.send(f"suits/{suit}/days", progress_entry(
        {"event": event, "on": str(on), "suit": suit, "reason": "对照文书"} | values),
        **{"proof": proof} if proof else {})


def enter(bank, contract, event, on, **values):
    status, said = send(bank, contract, event, on, **values)
    assert status == 200, said


def pay(bank, contract, *kinds):
    for kind in kinds or FEES:
        enter(bank, contract, "fee_paid", TODAY, fee_kind=kind, sum=FEES[kind])


def judgment(contract, fees):
    return text_to_pdf(
        f"{COURT}\n民事判决书\n{number(contract)}\n原告：{BANK}。\n被告：{BORROWER}。\n判决如下：\n"
        f"被告{BORROWER}于本判决生效之日起十日内向原告偿还借款本金100000元及利息3000元。\n"
        f"{fees}\n审判员钟衡\n二〇二六年十一月十日\n")


def open_form(bank, contract, fees=None):
    enter(bank, contract, "decided", DECIDED, days="10")
    enter(bank, contract, "decision_served", DECIDED, party="本行",
          proof=fees and judgment(contract, fees))
    return OfficerForm(bank.officer, bank.suit(contract))


def decide(bank, contract, fees):
    form = open_form(bank, contract, fees)
    form.submit(only_typed=True)
    enter(bank, contract, "effective", FINAL)
    return form


def parts(bank, contract):
    """Returns borne, owed, refunded and due in yuan."""
    suit = bank.suit(contract)
    [row] = [row for row in bank.officer.must_send("fees/accounts")["accounts"]
             if row["suit"]["reference"] == suit]
    assert float(row["paid"]) == sum(float(row[key]) for key in PARTS), row
    return tuple(float(row[key]) for key in PARTS)


def refunds(bank, contract):
    suit = bank.suit(contract)
    return [row for row in bank.officer.must_send("fees")["refunds"]
            if row["suit"]["reference"] == suit]


def is_refund_chased(bank, contract):
    """Whether the case's deadlines or the to-do page tell staff to get a refund."""
    suit = bank.suit(contract)
    deadlines = bank.officer.must_send(f"suits/{suit}/days")["rows"]
    return (any(row["code"] == "refund" for row in deadlines),
            any(task["code"] == "refund" and task.get("suit") == suit for task in bank.tasks()))


def fee_in_debt(bank, contract, name="诉讼费"):
    return sum(float(part["amount"]) for part in bank.page(contract)["owed"]["parts"]
               if part["name"] == name)


def draft(bank, contract):
    """Returns the route of a new application, for which an earlier one is dropped."""
    for old in bank.officer.must_send(f"suits/{bank.suit(contract)}/motions")["motions"]:
        if any(act["key"] == "drop" for act in old["acts"]):
            motions.act(bank.officer, old, "drop", reason="重新起草")
    return motions.motion_api_path(motions.draft(bank.officer, bank.suit(contract), "enforcement"))


def text_of(bank, motion, paper=1):
    pdf = bank.officer.must_send(f"{motion}/papers/{paper}")
    return "".join(pdf_text(pdf).split()).replace(",", "")


def application(bank, contract):
    return text_of(bank, draft(bank, contract))


def is_outdated(bank, motion):
    return "outdated" in bank.officer.must_send(motion)


def sue(bank):
    bank.carry_out(LOANS, [loan(one, OCTOBER, "100000", "3000") for one in SUED], scans_of(SUED))
    for contract in SUED:
        suit = bank.draft(contract)["reference"]
        bank.approve(suit)
        assert bank.download(suit) is None
        assert bank.hand_in(suit, TODAY) is None
        enter(bank, contract, "accepted", TODAY, case_no=number(contract))


def check_maximum(bank):
    said = [send(bank, SILENT, "fee_due", TODAY, fee_kind=kind, sum=too_much)[1].get("detail", "")
            for kind, too_much in (("保全费", "12830"), ("一审受理费", "2362"))]
    check("a fee above its maximum is questioned",
          "法定上限 5,000.00" in said[0] and "法定上限 2,360.00" in said[1], said)
    status, said = send(bank, SILENT, "fee_due", TODAY, fee_kind="保全费", sum="6000",
                        fee_reason="两次保全")
    check("and taken with a reason", status == 200, said)
    bank.officer.must_send(f"suits/{bank.suit(SILENT)}/days", {
        "act": "take_back", "record": said["record"], "reason": "登记有误"})


def check_silent_paper(bank):
    pay(bank, SILENT)
    decide(bank, SILENT, f"{ALL_FEES}由被告{BORROWER}负担。")
    check("without a payee the defendant owes the outlay, and the court the rest",
          (parts(bank, SILENT), fee_in_debt(bank, SILENT)) == ((0, 260, 0, 3395), 260),
          parts(bank, SILENT))
    check("the refund is listed", [row["amount"] for row in refunds(bank, SILENT)] == ["3395.00"])
    check("and chased", is_refund_chased(bank, SILENT) == (True, True))
    text = application(bank, SILENT)
    check("the application claims the one and reserves the other",
          "负担诉讼费260.00元" in text and "诉讼费3395.00元未计入申请金额" in text, text)
    enter(bank, SILENT, "preserved", TODAY, thing="存款", kind="存款", proof=judgment(SILENT, ""))
    route = f"suits/{bank.suit(SILENT)}/days"
    record = bank.receive(SILENT, str(LATER), "110000")["record"]
    bank.reviewer.must_send(route, {"act": "verify", "record": record, "reason": "已核对凭证"})
    days = bank.officer.must_send(route)
    tasks = [one for one in bank.tasks() if one["code"] == "lift_freeze"]
    check("the task to lift the freeze names the open refund",
          all("诉讼费 3,395.00 元法院尚未退还" in str(one) for one in (days, tasks)), tasks)


def check_move(bank):
    decide(bank, MOVED, f"{ALL_FEES}由原告负担500元，由被告{BORROWER}负担3155元。")
    before = parts(bank, MOVED)
    pay(bank, MOVED)
    check("fees that only the paper shows count as paid",
          before == parts(bank, MOVED) == (500, 260, 0, 2895), before)
    [row] = refunds(bank, MOVED)
    route = f"suits/{bank.suit(MOVED)}/days"
    move = {"act": "waive", "code": "refund", "suit": bank.suit(MOVED), "reason": "法院不退"}
    said = bank.officer.send(route, move | {"sum": "3155"})[1]
    check("no more is moved than the defendant's share", "2,895.00" in said.get("detail", ""), said)
    record = bank.officer.must_send(route, move | {"sum": row["movable"]})["record"]
    [waiting] = bank.reviewer.must_send("waivers")["waivers"]
    check("the reviewer sees that share, and nothing has moved yet",
          waiting["entry"]["title"] == "改向被告追索"
          and "2,895.00" in waiting["entry"]["acts"][0]["says"] and parts(bank, MOVED) == before,
          waiting)
    bank.reviewer.must_send(route, {"act": "confirm", "record": record})
    check("the moved sum joins the debt, and no refund is awaited",
          (parts(bank, MOVED), fee_in_debt(bank, MOVED), refunds(bank, MOVED))
          == ((500, 3155, 0, 0), 3155, []), parts(bank, MOVED))
    text = application(bank, MOVED)
    check("the application agrees to direct payment",
          "负担诉讼费3155.00元" in text and "同意由被申请人直接向其支付" in text
          and "未计入申请金额" not in text, text)


def check_refund_beyond_due(bank):
    pay(bank, DIRECT)
    decide(bank, DIRECT, f"{ALL_FEES}由被告{BORROWER}负担，于本判决生效之日起十日内给付原告。")
    check("what the defendant pays to the bank is not due",
          (parts(bank, DIRECT), refunds(bank, DIRECT)) == ((0, 3655, 0, 0), []),
          parts(bank, DIRECT))
    check("so nobody chases the court", is_refund_chased(bank, DIRECT) == (False, False))
    enter(bank, DIRECT, "refunded", LATER, sum="2360")
    check("a refund all the same lowers the debt",
          (parts(bank, DIRECT), fee_in_debt(bank, DIRECT)) == ((0, 1295, 2360, 0), 1295),
          parts(bank, DIRECT))
    check("and the application", "负担诉讼费1295.00元" in application(bank, DIRECT))
    total = bank.reviewer.must_send("reports?from=2026-01-01&to=2026-12-15")["total"]
    check("it is no recovery", total["recovered"] == "110000.00", total)


def check_withdrawal(bank):
    pay(bank, WITHDRAWN)
    bank.repay(WITHDRAWN, f"JJ-{WITHDRAWN}", "2026-11-05", "103120")
    says = bank.page(WITHDRAWN)["now"]["says"]
    check("the task names what a withdrawal leaves with the bank", "2,475.00" in says, says)
    enter(bank, WITHDRAWN, "withdrawn", FINAL)
    check("half of the 受理费 is due", parts(bank, WITHDRAWN) == (2475, 0, 0, 1180))
    route = f"suits/{bank.suit(WITHDRAWN)}/judged"
    record = bank.officer.must_send(route, {"act": "receipt", "on": FINAL, "amount": "2475",
                                            "payer": BORROWER, "way": "对方直接付的费用"})["record"]
    check("what the defendant repays is his", parts(bank, WITHDRAWN) == (0, 2475, 0, 1180))
    timeline = bank.officer.must_send(f"suits/{bank.suit(WITHDRAWN)}/timeline")
    [undo] = timeline["payment_acts"][record]
    bank.officer.must_send(route, undo["with"] | {"act": undo["key"], "reason": "登记有误"})
    check("unless that is taken back", parts(bank, WITHDRAWN) == (2475, 0, 0, 1180))
    enter(bank, WITHDRAWN, "refunded", LATER, sum="1000", rest="")
    check("the rest of a short refund stays due", parts(bank, WITHDRAWN) == (2475, 0, 1000, 180),
          parts(bank, WITHDRAWN))
    [row] = refunds(bank, WITHDRAWN)
    bank.officer.must_send("fees/refunds", {"on": str(LATER), "voucher": "记-9",
                                            "items": [fee_item(row, sum="179.50")]})
    check("nobody chases a rest of under one yuan",
          (parts(bank, WITHDRAWN), refunds(bank, WITHDRAWN)) == ((2475.5, 0, 1179.5, 0), []))


def check_omitted_fee(bank):
    pay(bank, OMITTED, "一审受理费", "保全费")
    form = decide(bank, OMITTED, f"案件受理费2360元，由被告{BORROWER}负担。")
    check("the form says that the paper omits a fee, which is then borne",
          "保全费 1,035.00" in str(form.beside) and parts(bank, OMITTED) == (1035, 0, 0, 2360),
          (form.beside, parts(bank, OMITTED)))


def check_remand(bank):
    pay(bank, REMANDED, "一审受理费")
    open_form(bank, REMANDED)
    enter(bank, REMANDED, "appealed", "2026-11-12", party="本行")
    enter(bank, REMANDED, "fee_paid", "2026-11-12", fee_kind="上诉费", sum="2360")
    enter(bank, REMANDED, "appeal_decided", "2026-12-10", result="发回重审")
    listed = [(row.get("amount"), row["cause"]) for row in refunds(bank, REMANDED)]
    check("a remand returns the fee for the appeal", listed == [("2360.00", "appeal")], listed)


def check_stated_win(bank):
    pay(bank, STATED)
    open_form(bank, STATED).submit({"days": "10"}, is_stated=True)
    check("全部支持 covers what was paid", parts(bank, STATED) == (0, 260, 0, 3395),
          parts(bank, STATED))


def check_outlays(bank):
    """The court still owes 3,395, which no outlay and no return of one may touch."""
    enter(bank, STATED, "effective", FINAL)
    judged = float(bank.owed(STATED))
    for kind, amount in (("评估费", "8000"), ("拍卖辅助费", "500")):
        enter(bank, STATED, "fee_paid", "2026-12-14", fee_kind=kind, sum=amount)
    shown = parts(bank, STATED), fee_in_debt(bank, STATED, OUTLAYS), float(bank.owed(STATED))
    check("the debtor owes the enforcement's outlays beside the judged sums",
          shown == ((0, 8760, 0, 3395), 8500, judged + 8500), shown)
    motion = draft(bank, STATED)
    text = text_of(bank, motion) + text_of(bank, motion, 2)
    check("the application and its sheet claim them",
          all(words in text for words in (
              "负担申请人在执行中垫付的评估费、拍卖辅助费8500.00元（不计利息）",
              "负担诉讼费260.00元", f"合计{judged + 8500:.2f}元", "不计利息8000.00元")), text)
    said = send(bank, STATED, "refunded", LATER, sum="3000")[1]
    check("a refund that may be of either is asked about",
          "退还的费用" in said.get("detail", ""), said)
    enter(bank, STATED, "refunded", LATER, sum="8000", refund_of=OUTLAYS)
    bank.officer.must_send(f"suits/{bank.suit(STATED)}/judged", {
        "act": "receipt", "on": str(LATER), "amount": "500", "payer": BORROWER,
        "way": "对方直接付的费用"})
    shown = parts(bank, STATED), fee_in_debt(bank, STATED), float(bank.owed(STATED))
    check("their return settles only themselves",
          shown == ((0, 760, 8000, 3395), 260, judged) and refunds(bank, STATED), shown)
    motion = draft(bank, STATED)
    enter(bank, STATED, "refunded", "2026-12-14", sum="3395")
    check("a refund of what the application reserves outdates it", is_outdated(bank, motion))


def check_ledger(bank):
    def sheet(day):
        bank.carry_out(CASES, [case(n, day, 诉讼费="2780", 申请执行日="") for n in (31, 32)]
                       + [case(33, day, 诉讼费="2780")])

    def state(contract):
        return parts(bank, contract), bank.owed(contract)

    sheet(OCTOBER)
    listed = bank.officer.must_send("fees/accounts")["accounts"]
    check("a balance's fee is owed, and counts as paid",
          [(row["paid"], row["owed"]) for row in listed if row["suit"]["contract_no"] == "AJ-31"]
          == [("2780.00", "2780.00")], listed)
    status, said = send(bank, "AJ-31", "refunded", TODAY, sum="278000")
    check("a refund above the known fees needs a reason",
          status != 200 and "2,780.00" in said["detail"], said)
    motion = draft(bank, "AJ-31")
    enter(bank, "AJ-32", "fee_paid", "2025-08-10", fee_kind="一审受理费", sum="5560")
    check("what was paid beyond it may be due", len(refunds(bank, "AJ-32")) == 1)
    for contract in ("AJ-31", "AJ-32"):
        enter(bank, contract, "refunded", TODAY, sum="2780", rest="已退清")
    enter(bank, "AJ-33", "fee_paid", TODAY, fee_kind="其他费用", sum="8000")
    expected = [((0, 0, 2780, 0), "128000.00"), ((0, 2780, 2780, 0), "130780.00"),
                ((0, 10780, 0, 0), "138780.00")]
    states = [state(f"AJ-{n}") for n in (31, 32, 33)]
    check("a refund takes that first and then lowers the debt, and an outlay raises it",
          states == expected, states)
    check("the draft is outdated", is_outdated(bank, motion))
    check("no court is pressed for an outlay",
          not refunds(bank, "AJ-33") and is_refund_chased(bank, "AJ-33") == (False, False))
    sheet(NOVEMBER)
    states = [state(f"AJ-{n}") for n in (31, 32, 33)]
    check("a sheet that repeats the fee changes none of that", states == expected, states)
    motion = draft(bank, "AJ-31")
    text = text_of(bank, motion) + text_of(bank, motion, 2)
    check("and the application lacks the refunded fee",
          "负担诉讼费" not in text and "合计128000.00元" in text
          and "130780.00元，扣除其中已退还的诉讼费2780.00元" in text, text)
    enter(bank, "AJ-33", "refunded", LATER, sum="8000")
    check("an outlay's return is known by its sum",
          state("AJ-33") == ((0, 2780, 8000, 0), "130780.00"), state("AJ-33"))


def check_imported_case(bank):
    bank.carry_out(CASES, [case_row(21, 余额基准日=OCTOBER, 本金="100000", 利息="3000", 年利率="0",
                                    起诉金额="103000")])
    pay(bank, "AJ-21", "一审受理费")
    route, paid = f"suits/{bank.suit('AJ-21')}/judged", {"act": "receipt", "payer": "石青禾"}
    bank.officer.must_send(route, paid | {"on": FINAL, "amount": "1180", "way": "对方直接付的费用"})
    check("money for the fees repays no loan",
          (parts(bank, "AJ-21"), bank.owed("AJ-21")) == ((1180, 1180, 0, 0), "103000.00"),
          (parts(bank, "AJ-21"), bank.owed("AJ-21")))


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = ReconcilingBank(chain)
        sue(bank)
        bank.go_to(LATER)
        for step in (check_maximum, check_silent_paper, check_move, check_refund_beyond_due,
                     check_withdrawal, check_omitted_fee, check_remand, check_stated_win,
                     check_imported_case, check_ledger, check_outlays):
            step(bank)
    check.finish()


if __name__ == "__main__":
    main()
