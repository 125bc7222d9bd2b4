#!/usr/bin/env python3
"""Worked examples of a thing's life: a sale in two payments, a term beyond the law's, a waiting
freeze, a freeze from before the suit, and the car of a guarantor who is struck out. All people are
invented."""
from datetime import date

from support.bank.monthly_bank import CASES
from support.bank.reconciling_bank import ReconcilingBank, case
from support.consortium import Checks, Consortium
from support.court.judgment_files import prefilled_values
from support.suits import motions
from support.suits.settlements import pdf_text
from support.year.simulation import set_simulated_date

from old_loans import scan

check = Checks()
TODAY, HOUSE, GUARANTOR = date(2027, 1, 11), "望江路8号房产", "连知远"


class Desk:
    def __init__(self, bank, contract):
        self.officer, self.suit = bank.officer, bank.suit(contract)

    def page(self, name):
        return self.officer.must_send(f"suits/{self.suit}/{name}")

    def send(self, body):
        proof = {"proof": scan("裁定书")} if body["act"] == "enter" else {}
        return self.officer.send(f"suits/{self.suit}/days", body, **proof)

    def freeze(self, thing, **values):
        return self.send({"act": "enter", "event": "preserved", "suit": self.suit, "thing": thing}
                         | values)

    def take(self, acts, name, **values):
        [act] = [one for one in acts if one["name"] == name]
        status, said = self.send(prefilled_values(act) | act["with"]
                                 | {"act": act.get("event", act["key"])} | values)
        assert status == 200, said
        return said["record"]

    def row(self):
        [row] = self.page("timeline")["property"]
        return row

    def renewals(self):
        return [row for row in self.page("days")["rows"] if row["code"] == "renew"]

    def entry_acts(self, record):
        return next(one["acts"] for one in self.page("days")["entered"] if one["record"] == record)

    def sources(self):
        return next(one["choices"] for one in self.page("judged")["receipt"]["fields"]
                    if one["key"] == "source")

    def receive(self, on, amount, **values):
        return self.officer.must_send(f"suits/{self.suit}/judged", {
            "act": "receipt", "on": on, "amount": amount, "payer": "法院划转"} | values)

    def correct(self, record, **values):
        [act] = self.page("timeline")["payment_acts"][record]
        return self.officer.must_send(
            f"suits/{self.suit}/judged",
            prefilled_values(act) | act["with"] | {"act": act["key"], "reason": "看错"} | values)

    def owed(self):
        return self.officer.must_send(f"suits/{self.suit}")["owed"]

    def days_of_interest(self):
        return [one.get("seized_on") for one in self.page("judged")["debt"]["came_in"]]


def check_sale(desk):
    desk.freeze(HOUSE, on="2024-01-25", kind="不动产或其他", until="2027-01-24")
    desk.take(desk.row()["acts"], "登记拍卖结果", outcome="成交", on="2026-09-10", value="300000")
    desk.receive("2026-10-20", "250000", source=desk.sources()[0])
    check("money from a sale without its ruling stops the sum, and the freeze stands",
          "成交裁定未登记" in str(desk.owed()) and len(desk.renewals()) == 1, desk.owed())
    desk.receive("2026-12-01", "50000", source=desk.sources()[0], seized_on="2026-09-25",
                 extent="全部")
    check("the ruling that comes with a payment ends the interest of both, and the renewal",
          desk.owed().get("total") == "114350.00" and desk.row()["thing"]["cash"] == "300000.00"
          and not desk.renewals(), (desk.owed(), desk.row()))
    [ruling] = [one["record"] for one in desk.page("days")["entered"] if one["title"] == "成交裁定"]
    ruling = desk.take(desk.entry_acts(ruling), "更正", on="2026-09-26", reason="看错")
    check("a correction of the ruling moves its payments",
          desk.days_of_interest() == ["2026-09-26"] * 2 and not desk.renewals())
    desk.take(desk.entry_acts(ruling), "撤销", reason="是另案的")
    check("without it the freeze stands again", len(desk.renewals()) == 1)


def check_correction(desk):
    paid = desk.receive("2026-10-10", "60000")["record"]
    paid = desk.correct(paid, source="尚未登记的扣划", thing="存款",
                        seized_on="2026-09-10")["record"]
    check("a correction offers the source, and may tell of a new seizure",
          desk.days_of_interest() == ["2026-09-10"] and desk.row()["thing"]["cash"] == "60000.00")
    paid = desk.correct(paid, amount="6000")["record"]
    check("another correction keeps it", desk.row()["thing"]["cash"] == "6000.00")
    [seizure] = [one["record"] for one in desk.page("days")["entered"]
                 if one["title"] == "执行措施"]
    desk.take(desk.entry_acts(seizure), "撤销", reason="重复")
    check("the payment's copy of the day counts if the source is revoked",
          desk.days_of_interest() == ["2026-09-10"])
    desk.correct(paid, source="其他", seized_on="")
    check("until staff say otherwise", desk.days_of_interest() == [None])


def check_overlong(desk):
    term = {"on": "2026-12-02", "kind": "存款", "until": "2029-12-01"}
    status, said = desk.freeze("存款", **term)
    check("an end beyond the lawful term needs a reason",
          status == 400 and "2027-12-02" in str(said), said)
    desk.freeze("存款", **term, term_reason="裁定如此")
    [row] = desk.renewals()
    check("its renewal counts to the lawful end",
          (row["last"], row["latest"]) == ("2027-11-25", "2029-12-01"), row)


def check_waiting(desk):
    status, said = desk.freeze(HOUSE, on="2023-03-01", kind="不动产或其他", rank="轮候")
    check("a freeze may precede the filing", status == 200, said)
    [row] = desk.renewals()
    check("a waiting freeze has not lapsed, and is to be verified",
          (row["kind"], row["state"], desk.row()["thing"]["freeze"]["state"])
          == ("核实轮候查封", "doubtful", "stands") and "latest" not in row, row)
    desk.take(row["acts"], "仍在轮候", on="2027-01-08")
    [row] = desk.renewals()
    check("the answer renews it", (row["kind"], row["state"]) == ("核实轮候查封", "running"), row)
    desk.take(row["acts"], "转为首封", on="2027-01-10")
    [row] = desk.renewals()
    check("as the first it keeps its careful end",
          (row["kind"], row["latest"]) == ("续行保全期限", "2030-01-08"), row)
    check("and brings no duty to sue",
          not [row for row in desk.page("days")["rows"] if row["code"] == "sue"
               and row["state"] in ("running", "expired", "doubtful")], desk.page("days")["rows"])


def check_value_in_kind(desk):
    desk.freeze("轿车", on="2025-02-02", kind="动产", until="2027-02-01")
    desk.take(desk.row()["acts"], "登记拍卖结果", outcome="流拍", on="2026-08-10")
    taken = desk.take(desk.row()["acts"], "登记以物抵债", on="2026-09-25", extent="全部")
    desk.officer.must_send(f"suits/{desk.suit}/judged", {
        "act": "transfer", "way": "以物抵债", "on": "2026-10-15", "amount": "80000",
        "source": "以物抵债 2026-09-25 轿车"})
    check("a value in kind counts from its ruling",
          desk.owed()["total"] == "338508.00", desk.owed())
    desk.take(desk.entry_acts(taken), "更正", on="2026-09-15", reason="看错")
    check("and moves with it", desk.owed()["total"] == "338368.00", desk.owed())
    desk.correct(desk.page("judged")["debt"]["came_in"][0]["record"], source="其他")
    check("without a source it counts from its own day", desk.days_of_interest() == [None])


def check_debt_of_case(desk):
    said = [desk.receive(on, amount)["says"]
            for on, amount in (("2026-10-10", "150000"), ("2026-10-11", "150000"))]
    check("a payment is held against the debt of the whole case",
          ["多于欠款" in one for one in said] == [False, True], said)


def check_struck_out_owner(desk):
    def draft():
        motion = motions.draft(desk.officer, desk.suit, "enforcement")
        paper = desk.officer.must_send(f"{motions.motion_api_path(motion)}/papers/1")
        return motion, "".join(pdf_text(paper).split())

    desk.freeze("轿车", on="2026-02-02", kind="动产", owner=GUARANTOR)
    desk.receive("2026-10-10", "38000")
    motion, text = draft()
    check("a guarantor's car is a lead", f"{GUARANTOR}：轿车（已查封" in text, text)
    check("an old case's application says how a year's interest is counted",
          "此后以未还本金为基数，按年利率9.00%" in text and "一年按360日计" in text, text)
    desk.officer.must_send(f"suits/{desk.suit}/events", {
        "act": "waive", "form": "unsued", "party": GUARANTOR, "why": "台账串行",
        "mistake": "mistake", "source": "合同原件"})
    status, said = desk.officer.send(motions.motion_api_path(motion),
                                     {"act": "submit", "version": motion["version"]})
    check("striking him out outdates the draft", status == 409, said)
    motions.act(desk.officer, motion, "drop", reason="重新起草")
    motion, text = draft()
    told = "".join(motion["notices"])
    check("he and his car are left out, and the reviewer reads why",
          GUARANTOR not in text and "轿车" not in text and "未列入“轿车”" in told
          and f"{GUARANTOR}已标为录入有误（经办人的理由：台账串行）" in told, (text, told))
    exported = desk.officer.must_send(f"memos?cases={desk.suit}")["cases"][desk.suit]
    check("the export no longer calls him a guarantor",
          "轿车" in str(exported) and f"'保证人': '{GUARANTOR}'" not in str(exported), exported)


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = ReconcilingBank(chain)
        bank.carry_out(CASES, [
            case(1, "2026-03-31", "400000", "0") | {"此后的加倍利息": "照计"},
            *(case(n, "2026-03-31") for n in (2, 3, 4, 5)),
            case(5, "2026-03-31", 合同编号="AJ-5B"),
            case(6, "2026-03-31", "400000", "0") | {"此后的加倍利息": "照计"},
            case(7, "2026-03-31", 保证人=GUARANTOR, 保证方式="连带", 年利率="9", 申请执行日="")])
        for n, example in enumerate((check_sale, check_correction, check_overlong, check_waiting,
                                     check_debt_of_case, check_value_in_kind,
                                     check_struck_out_owner), 1):
            example(Desk(bank, f"AJ-{n}"))
    check.finish()


if __name__ == "__main__":
    main()
