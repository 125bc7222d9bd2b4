"""A bank alone whose imported loans are each secured by the borrower's flat. All people are
invented."""
from datetime import date

from support.bank.monthly_bank import BORROWER, LOANS, scans_of
from support.bank.reconciling_bank import OCTOBER, TODAY, ReconcilingBank, loan
from support.bank.staff_forms import progress_entry
from support.court.judgment_pdfs import text_to_pdf
from support.documents.court_notices import BANK, COURT
from support.suits import motions
from support.suits.operative_forms import OfficerForm

from old_loans import scan

DECIDED, FINAL, DUE = "2026-11-10", "2026-11-30", date(2026, 12, 15)


def flat(contract):
    return f"云汀市望江路{contract[3:]}号房产"


def number(contract):
    return f"(2026)鲁9902民初{contract[3:]}号"


def secured_loan(contract, principal="100000", penalty="3000", day=OCTOBER):
    return loan(contract, day, principal, penalty, 担保方式="抵押", 抵押物=flat(contract),
                抵押人=BORROWER, 抵质押合同签订日="2024-06-09", 抵质押登记="已登记",
                是否最高额抵质押="否")


def judgment(contract):
    return text_to_pdf(
        f"{COURT}\n民事判决书\n{number(contract)}\n原告：{BANK}。\n被告：{BORROWER}。\n判决如下：\n"
        f"一、被告{BORROWER}于本判决生效之日起十日内向原告偿还借款本金100000元及利息3000元；\n"
        f"二、原告对被告{BORROWER}抵押的{flat(contract)}折价或者拍卖、变卖所得价款优先受偿。\n"
        f"案件受理费2360元，由被告{BORROWER}负担。\n审判员钟衡\n二〇二六年十一月十日\n")


class SecuredBank(ReconcilingBank):
    def import_loans(self, contracts):
        papers = {f"{one}{paper}.pdf": scan(paper, one)
                  for one in contracts for paper in ("抵押合同", "抵押登记证明")}
        self.carry_out(LOANS, [secured_loan(one) for one in contracts],
                       scans_of(contracts) | papers)

    def enter_with_proof(self, suit, event, on, proof=None, **values):
        return self.officer.must_send(f"suits/{suit}/days", progress_entry(
            {"event": event, "on": str(on), "suit": suit} | values), proof=proof or scan("凭证"))

    def sue(self, contract, lead=None):
        """Returns the suit, which the court has accepted. With a lead, it asks for a freeze."""
        if lead:
            self.officer.must_send(f"suits/{self.loan_id(contract)}/events", {
                "act": "correct", "form": "property", "property": lead})
        drafted = self.draft(contract)
        assert "reference" in drafted, drafted
        suit = drafted["reference"]
        self.approve(suit)
        assert (refusal := self.download(suit) or self.hand_in(suit, TODAY)) is None, refusal
        self.enter_with_proof(suit, "accepted", TODAY, case_no=number(contract))
        return suit

    def win(self, contract, suit):
        """Call it on the day DUE or later."""
        paper = judgment(contract)
        self.enter_with_proof(suit, "decided", DECIDED, paper, days="10")
        self.enter_with_proof(suit, "decision_served", DECIDED, paper, party="本行")
        OfficerForm(self.officer, suit).submit()
        self.enter_with_proof(suit, "effective", FINAL)

    def things(self, suit):
        """The rows of the case's list, by their names."""
        rows = self.officer.must_send(f"suits/{suit}/timeline")["property"]
        return {row["thing"]["name"]: row for row in rows}

    def application(self, suit, **answers):
        """Returns the motion and its PDF."""
        motion = motions.draft(self.officer, suit, "enforcement", **answers)
        return motion, self.officer.must_send(f"{motions.motion_api_path(motion)}/papers/1")
