#!/usr/bin/env python3
"""A loan's persons and securities, from the records to the court: co-borrowers and heirs, parties
who are not sued, securities that nothing describes, joint owners, and a contract that conflicts
with an imported case. All people are invented."""
import itertools
import json
import subprocess
from datetime import date, timedelta

from support.bank.case_commands import PASSWORDS, CaseCommands
from support.bank.sheet_import import import_sheet, preview_sheet
from support.consortium import PROGRAM, Checks, Consortium
from support.court.court_services import CourtServices, filing_statuses
from support.documents.minimal_files import pdf
from support.evidence_client import Api
from support.loans.claim_examples import CONTRACT, NAME, PARTY, BankWithoutLoans, ExampleLoan
from support.loans.guaranteed_loan import GUARANTOR, LENT, overdue_loan_records
from support.suits.motions import BankStaffClient
from support.waiting import until

from check_digits import id_number
from old_cases import as_csv, old_case, table

check, numbers = Checks(), itertools.count(1)
SURETY = {**GUARANTOR, "guarantee.months": "120"}
SPOUSE = {**PARTY, "role": "共同借款人", "name": "孙立峰", "id_number": "379999198704120115",
          "occurred_at": f"{LENT} 09:00:00"}
CHILD = {**PARTY, "name": "周小禾", "id_number": id_number("379999", "19950412", 7)}
NOT_BARRED = ("--decide", "limitation_over=已核实")  # The loans' days are fixed, and today is not.


class Bank(CaseCommands):
    branch, write_loans = "云汀分行", BankWithoutLoans.write_loans


class World:
    def __init__(self, chain):
        self.chain, self.courts, self.desk = chain, CourtServices(chain, 0), Bank(chain)
        self.courts.start("cases")
        self.courts.start("court")
        self.desk.set_up()
        self.officer, self.reviewer = (
            BankStaffClient(self.courts.pages_port, name, PASSWORDS[name])
            for name in ("yu", "feng"))

    def push(self, loan):
        for item in loan.items:
            answer = Api(self.chain).post(item)
            assert answer[0] < 300, answer
        loan.items = []


class Loan(ExampleLoan):
    def __init__(self, w, *parties, amend=lambda loan: None, **contract):
        number = next(numbers)
        records = overdue_loan_records(f"JJ-{number}")
        records[0]["fields"] |= contract
        super().__init__(number, records)
        for party in parties:
            self.add_party_records(party, f"{self.no}-{party['id_number']}")
        self.w = w
        amend(self)
        w.push(self)
        self.first_draft = self.draft()
        self.id = w.officer.must_send("loans/find", {"text": self.no})["loans"][0]["id"]

    def draft(self, *more):
        drafted = until(
            lambda: self.w.desk.ask("yu", "draft", self.no, *NOT_BARRED, *more)[1]["drafts"][0],
            lambda d: "unpublished" not in stops(d) and d["outcome"] != "waiting")
        self.reference = drafted.get("reference")
        return drafted

    def papers(self, *more):
        drafted = self.draft(*more)
        assert self.reference, drafted
        self.shown = self.w.desk.ask("yu", "show", self.reference)[1]
        return "".join(subprocess.run([PROGRAM, "papers", paper], text=True, check=True,
                                      input=json.dumps(self.shown["suit"]),
                                      capture_output=True).stdout
                       for paper in ("complaint", "elements", "evidence"))

    def edit(self, act, form, **values):
        files = {"file": pdf(f"{self.no} {values}".encode().hex())}
        return self.w.officer.must_send(
            f"suits/{self.id}/events", {"act": act, "form": form, "source": "合同原件", **values},
            **(files if form in ("slot", "thing") else {}))

    def dies(self, party, heir):
        self.edit("correct", "successor", party=party, cause="死亡", on="2026-01-10", kind="个人",
                  name=heir["name"], number=heir["id_number"], address=heir["address"])
        self.edit("attach", "slot", kind="succession", about=heir["name"], on="2026-01-10")

    def fields(self, kind):
        return next(item["fields"] for item in self.items if item["kind"] == kind)

    def deadlines(self, code):
        rows = self.w.officer.must_send(f"suits/{self.id}/days")["rows"]
        return [row for row in rows if row["code"] == code]

    def file(self):
        w = self.w
        answer = w.desk.ask("feng", "approve", self.reference, "--confirm")
        assert answer[0] == 0, answer
        until(lambda: w.desk.ask("yu", "file", self.reference), lambda answer: answer[0] == 0)
        return until(lambda: filing_statuses(w.desk).get(self.reference))


def stops(drafted):
    return [f["code"] for f in drafted.get("findings", []) if f["level"] == "停止"]


def says(what, text, present=(), absent=()):
    wrong = [w for w in present if w not in text] + [f"not {w}" for w in absent if w in text]
    check(what, not wrong, (wrong, text))


def check_succession(w):
    loan = Loan(w, SPOUSE, guarantee="信用")
    loan.dies(loan.who, SPOUSE)
    says("a co-borrower who inherits owes everything, and answers as an heir too", loan.papers(),
         [f"{NAME}、孙立峰与原告签订", f"借款人：{NAME}、孙立峰", "判令被告孙立峰偿还原告借款本金",
          f"孙立峰同时作为{NAME}的继承人，在所得遗产实际价值范围内"])
    check("the court takes that suit", loan.file().get("court"))
    check("a record that says 信用 needs nobody's word",
          "担保" not in str(loan.shown["to_confirm"]))

    other = {**SURETY, **SPOUSE, "role": "保证人", "guarantee.max": "30000.00"}
    loan = Loan(w, SURETY, other)
    loan.dies(SURETY["id_number"], other)
    says("a guarantor who inherits a guarantee keeps his own", loan.papers(),
         ["判令被告孙立峰在最高债权额30,000.00元范围内对", "孙立峰同时作为周建的继承人",
          "周建为上述债务提供连带责任保证"])

    loan = Loan(w, SURETY)
    loan.dies(loan.who, SURETY)
    check("a guarantor who inherits the debt keeps his deadline", loan.deadlines("guarantee"))
    loan.dies(SURETY["id_number"], SPOUSE)
    says("a further heir gets the debt, and not the first heir's guarantee", loan.papers(),
         ["判令被告周建对"], ["保证人：孙立峰", "周建、孙立峰对", "孙立峰对上述"])

    loan = Loan(w, SPOUSE, SURETY)
    loan.dies(SURETY["id_number"], SPOUSE)
    loan.dies(SPOUSE["id_number"], CHILD)
    says("nor the first heir's debt", loan.papers(),
         [f"判令被告{NAME}、孙立峰共同偿还", "周小禾（在所得周建遗产实际价值范围内）对"])


def check_several_grounds(w):
    loan = Loan(w, SPOUSE, amend=lambda loan: loan.add("loan.party", SPOUSE | {"role": "保证人"}))
    says("a co-borrower's guarantee is not denied, but reserved", loan.papers(),
         ["孙立峰为上述债务提供保证", "担保人：孙立峰", "保留对孙立峰的保证担保权利"])
    check("the court takes that suit", loan.file().get("court"))

    loan = Loan(w, {**SPOUSE, "role": "抵押人"}, **{"guarantor.name": "孙立峰"})
    check("a provider whom the contract calls a guarantor has that deadline too",
          "孙立峰" in str(loan.deadlines("guarantee")), loan.deadlines("guarantee"))
    says("and that right is reserved", loan.papers("--decide", "security=另案处理"),
         ["对孙立峰的保证担保权利"])

    loan = Loan(w, SPOUSE, amend=lambda loan: loan.fields("loan.party").update(role="抵押人"))
    says("a borrower who has only a provider's record still borrowed",
         loan.papers("--decide", "security=另案处理"), [f"判令被告{NAME}、孙立峰共同偿还"])

    def lend_to_company(loan):
        loan.fields("loan.party")["role"] = "共同借款人"
        loan.fields("loan.contract").update({"borrower.kind": "小微企业",
                                             "borrower.name": "云汀市晓蓝商贸有限公司"})
    loan = Loan(w, amend=lend_to_company)
    check("a company is not its representative", "borrower_omitted" in stops(loan.first_draft),
          loan.first_draft)


def check_omission(w):
    loan = Loan(w, SPOUSE, SURETY, guarantee="02")
    for party in (SPOUSE, SURETY):
        loan.edit("waive", "unsued", party=party["id_number"], why="另行协商")
    says("who is not sued has signed all the same", loan.papers(),
         [f"借款人：{NAME}、孙立峰", "担保人：周建", "周建为上述债务提供连带责任保证",
          "原告保留对孙立峰的权利、对周建的权利"], ["判令被告周建", "担保|无"])
    asked = str(w.reviewer.must_send(f"reviews/{loan.reference}").get("to_confirm"))
    says("the reviewer is asked", asked, ["不起诉周建，保留权利。理由：另行协商", "没有其他担保",
                                          "担保概况为“02”"])
    loan.edit("correct", "sued", party=SURETY["id_number"])
    loan.edit("waive", "unsued", party=SURETY["id_number"], why="录错", mistake="mistake")
    says("who was entered by mistake is not named", loan.papers(), absent=["周建"])


def check_undescribed(w):
    loan = Loan(w, SPOUSE, guarantee="抵押")
    check("an undescribed mortgage stops the draft", stops(loan.first_draft) == ["security"]
          and loan.first_draft["outcome"] == "stopped", loan.first_draft)
    says("with a reason, the right is reserved", loan.papers("--decide", "security=另案处理"),
         ["上述债务另有抵押担保", "原告保留抵押担保权利", "担保物：抵押物（本案暂不主张）"],
         ["担保物：无", "担保|无", "签订时间：⏎否☑⏎D11"])
    house = {"kind": "抵押", "object": "望海街1号房屋", "signed_on": LENT, "registered": "正式登记"}
    loan.edit("correct", "thing", owner=NAME, co_owners="孙立峰", **house)
    text = loan.papers()
    says("a described house of two owners is claimed", text,
         [f"就{NAME}、孙立峰提供抵押的望海街1号房屋", f"{NAME}、孙立峰以望海街1号房屋提供抵押担保"],
         ["保留"])
    check("and nothing stops it", not stops(loan.shown), loan.shown["findings"])
    item, = loan.shown["suit"]["collateral"]
    loan.edit("waive", "no_thing", item=item, why="价值不足")
    says("collateral that is left out is reserved", loan.papers(),
         ["原告保留对望海街1号房屋的抵押权"], ["优先受偿", "担保物：无"])
    for owner in (NAME, "孙立峰"):
        loan.edit("correct", "thing", owner=owner, **house)
    says("the same house entered for each owner is one", loan.papers(), absent=["保留"])
    check("with one priority", loan.shown["suit"]["collateral"] == [item], loan.shown["suit"])
    check("the court takes that suit", loan.file().get("court"))

    loan = Loan(w, guarantee="保证")
    rows = loan.deadlines("guarantee")
    check("an undescribed guarantee stops the draft, and has the earliest deadline",
          stops(loan.first_draft) == ["security"] and "2026-06-22" in str(rows), rows)
    says("its row says whose it is", str(rows), ["待查明的保证人"], ["其他当事人"])


def check_ledger(w):
    today = date.today()
    loan = ExampleLoan(next(numbers), overdue_loan_records("JJ-9")[:2])
    row = old_case(0, today) | {"合同编号": loan.no}
    [suit] = import_sheet(w.officer, w.reviewer, as_csv(table([row])))

    def state():
        days = w.officer.must_send(f"suits/{suit}/days")
        owed = w.officer.must_send(f"suits/{suit}/judged")["debt"].get("owed", {})
        page = w.officer.must_send(f"loans/{days['loan']}/records")["loan"]
        return {"total": owed.get("total"), "borrower": page["borrower"],
                "sub_branch": page["sub_branch"],
                "last": [r["last"] for r in days["rows"] if r["code"] == "enforce"]}

    def repay(note):
        loan.add("loan.repayment", {
            "note_no": note, "principal": "30000.00", "interest": "0.00", "penalty": "0.00",
            "occurred_at": f"{today - timedelta(3)} 09:00:00"})
        w.push(loan)

    def assign(borrower, *notes):
        days = w.reviewer.must_send(f"suits/{suit}/days")
        offered = [act for one in (*days["asks"], days) for act in one["acts"]]
        fields = next(act for act in offered if act["key"] == "assign")["fields"]
        body = dict(zip((f["key"] for f in fields), (borrower, *notes, "已对照合同"), strict=True))
        check("an officer may not assign",
              w.officer.send(f"suits/{suit}/days", {"act": "assign", **body})[0] == 403)
        w.reviewer.must_send(f"suits/{suit}/days", {"act": "assign", **body})

    def is_stopped():
        return "另一借款人" in str(w.officer.must_send(f"suits/{suit}/judged"))

    before = state()
    next(i for i in loan.items if i["kind"] == "loan.contract")["fields"]["sub_branch"] = "澜屿支行"
    loan.add("loan.party", {**SURETY, "name": row["借款人"], "id_number": row["借款人证件号码"]})
    repay("JJ-9")
    check("a stranger's contract stops the sum and moves nothing",
          is_stopped() and state() | {"total": before["total"]} == before, (before, state()))
    says("the provisional sum says what it leaves out",
         str([w.officer.must_send(f"suits/{suit}{part}") for part in ("", "/judged")]),
         ["待划分的还款未扣除"])
    says("the case's borrower is no guarantor for having guaranteed the other loan",
         str(w.officer.must_send(f"suits/{suit}/judged")),
         [str({"name": row["借款人"], "part": "debtor"})])
    until(lambda: "other_borrower" in str(w.reviewer.must_send("today?duties=all")))
    assign("other", "other")
    check("records of another loan count for nothing", state() == before and not is_stopped(),
          (before, state()))
    repay("JJ-10")
    check("a further note is asked for", is_stopped())
    assign("other", "other", "own")
    check("the case's own repayment counts",
          float(state()["total"]) < float(before["total"]) - 29_999, (before, state()))
    assign("own", "own", "own")
    check("a reviewer can find that the ledger was wrong",
          (state()["borrower"], state()["sub_branch"]) == (NAME, "澜屿支行"), state())

    loan = Loan(w, SURETY)
    row |= {"合同编号": loan.no, "借款人": "周建", "借款人证件号码": SURETY["id_number"],
            "保证人": "", "保证方式": ""}
    w.officer.must_send(f"suits/{loan.reference}/review",
                        {"act": "drop", "version": 1, "reason": "已另行起诉"})
    seen = preview_sheet(w.officer, as_csv(table([row])))["reading"]
    check("in the other order, the row is refused",
          "不是系统中该合同的借款人" in str(seen["faults"]), seen)

    row |= {"借款人": NAME, "借款人证件号码": loan.who, "案号": old_case(1, today)["案号"]}
    import_sheet(w.officer, w.reviewer, as_csv(table([row])))
    contract = next(r for r in overdue_loan_records() if r["kind"] == "loan.contract")["fields"]
    loan.add("loan.contract", {**CONTRACT, **contract, "borrower.name": "孙立峰",
                               "borrower.id_number": SPOUSE["id_number"]}, pdf("another contract"))
    w.push(loan)
    check("a stranger's contract costs the case's own guarantor no deadline",
          "周建" in str(loan.deadlines("guarantee")), loan.deadlines("guarantee"))


def main():
    with Consortium() as chain:
        w = World(chain)
        check_succession(w)
        check_several_grounds(w)
        check_omission(w)
        check_undescribed(w)
        check_ledger(w)
    check.finish()


if __name__ == "__main__":
    main()
