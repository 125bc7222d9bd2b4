#!/usr/bin/env python3
"""Rights end while suits are drafted and approved: each step asks the list of last days on its own
day, and a person may sue all the same."""
import time
from datetime import datetime, timedelta
from types import SimpleNamespace

from support.clock import WITH_FAKETIME
from support.consortium import COURTS, Checks, Consortium
from support.court import mock_court
from support.loans.claim_examples import BankWithoutLoans, ExampleLoan, push_example_loans
from support.waiting import until


# Limitation ends about ten days from now, and no holidays move it as far as the later day.
DUE_AGO, LATER = 3 * 365 - 10, 50
REASON = "法院不主动审查时效，仍然起诉"
STOPPED, DECIDED = [("limitation_over", "stop", None)], [("limitation_over", "notice", REASON)]


def day_before(days):
    return f"{datetime.now(mock_court.CHINA) - timedelta(days=days):%Y-%m-%d}"


def make_record(kind, ago, **fields):
    return {"event": f"{kind}-{ago}", "source": "core", "kind": kind,
            "fields": {**fields, "occurred_at": f"{day_before(ago)}T10:00:00+08:00"}}


def make_loan(n, delivery=None):
    """delivery: of a demand a year ago."""
    lent = DUE_AGO + 90
    terms = {"amount": "100000.00", "rate": "3.6", "term.end": day_before(DUE_AGO)}
    records = [make_record("loan.contract", lent, **terms, **{"term.start": day_before(lent)},
                           repayment_method="利随本清", penalty_rate="5.4", day_base="360",
                           compound_rule="计收"),
               make_record("loan.drawdown", lent, note_no="JJ-1", **terms)]
    if delivery:
        records.append(make_record("loan.notice", 365, notice_kind="催收函", amount="100000.00",
                                   delivery=delivery))
    return ExampleLoan(n, records)


def rights_of(row):
    return [(f["code"], f["grade"], f.get("decision")) for f in row["findings"]
            if f["code"].startswith(("limitation", "guarantee"))]


class Office(BankWithoutLoans):
    def draft(self, loan, *more):
        row = self.ask("yu", "draft", loan.no, *more)[1]["drafts"][0]
        loan.reference = row.get("reference") or getattr(loan, "reference", None)
        return row

    def show(self, loan):
        return self.ask("yu", "show", loan.reference)[1]

    def approve(self, loan):
        return self.ask("feng", "approve", loan.reference, "--confirm")

    def file(self, loan):
        status, said = self.ask("yu", "file", loan.reference)
        assert status != 0 or self.wait_for_filing_state(loan.reference,
                                                         "filed")["state"] == "filed"
        return status, said

    def now_of(self, loan):
        return self.get_page(f"suits/{loan.reference}")["now"]

    def let_days_pass(self, days):
        seconds = days * 86400
        self.chain.stop_all()
        mock_court.time = SimpleNamespace(time=lambda: time.time() + seconds, sleep=time.sleep)
        mock_court.now = lambda: (datetime.now(mock_court.CHINA) + timedelta(days)).isoformat(
            timespec="milliseconds")
        for name in [*COURTS, "bank"]:
            self.chain.start(name, {
                "LD_PRELOAD": WITH_FAKETIME, "FAKETIME": f"+{seconds}",
                "FAKETIME_DONT_FAKE_MONOTONIC": "1", "FAKETIME_FORCE_MONOTONIC_FIX": "0",
                "ASAN_OPTIONS": "verify_asan_link_order=0"})
        self.chain.wait_ready()
        self.sign_in_staff()


def check_drafting(desk, check, loan):
    row = desk.draft(loan)
    check("a right that is over stops the draft",
          row["outcome"] != "drafted" and rights_of(row) == STOPPED, row)
    row = desk.draft(loan, "--decide", "limitation=另一回事")
    check("a reason about something else does not help", row["outcome"] != "drafted", row)
    row = desk.draft(loan, "--decide", f"limitation_over={REASON}")
    check("a person's reason does",
          rights_of(row) == DECIDED, row)
    status, said = desk.ask("feng", "approve", loan.reference)
    check("the reviewer has to confirm it", status == 1 and "--confirm" in said, said)
    check("and then it holds to the court", desk.approve(loan)[0] == 0 and desk.file(loan)[0] == 0)
    check("the filed suit keeps it",
          rights_of(desk.show(loan)) == DECIDED, desk.show(loan))


def check_approving(desk, check, loan):
    status, said = desk.approve(loan)
    check("a right that has ended since the draft stops the approval",
          status == 1 and "诉讼时效已于" in said and "--decide" in said, said)
    check("and the suit shows it", rights_of(desk.show(loan)) == STOPPED)


def check_filing(desk, check, loan):
    status, said = desk.file(loan)
    check("one that has ended since the approval stops the filing",
          status == 1 and "诉讼时效已于" in said and loan.reference not in desk.court.lines, said)
    _, said = desk.pages["yu"].ask("POST", "filings/site", {"references": [loan.reference]})
    check("on the page too", not said["filed"] and "本案页面" in said["refused"][0]["why"], said)
    now = desk.now_of(loan)
    (demand,) = [d for d in now["demands"] if d["code"] == "limitation_over"]
    check("which offers a reason in the place of filing",
          "explain" in [a["key"] for a in demand["acts"]]
          and "file" not in [a["key"] for a in now["acts"]], now)
    status, said = desk.pages["yu"].ask("POST", f"suits/{loan.reference}/answers",
                                        {"act": "explain", "demand": demand["key"], "why": REASON})
    row = desk.draft(loan)
    check("the next draft takes it in",
          rights_of(row) == DECIDED, (said, row))
    check("and is filed", desk.approve(loan)[0] == 0 and desk.file(loan)[0] == 0)


def check_doubtful(desk, check, drafted, approved):
    status, said = desk.ask("feng", "approve", drafted.reference)
    check("what has become doubtful is a notice for the reviewer",
          status == 1 and "--confirm" in said
          and rights_of(desk.show(drafted)) == [("limitation", "notice", None)], said)
    row = desk.draft(drafted, "--decide", "limitation=拒收也算送达")
    check("with the officer's reason, if he gives one",
          rights_of(row) == [("limitation", "notice", "拒收也算送达")]
          and desk.approve(drafted)[0] == 0, row)
    check("and holds up no filing", desk.file(approved)[0] == 0)


def check_doubtful_page(desk, check, loan):
    handle = next(r["id"] for r in desk.get_page("suits")["loans"] if r["contract_no"] == loan.no)
    now = desk.get_page(f"suits/{handle}")["now"]
    (demand,) = [d for d in now["demands"] if d["code"] == "limitation"]
    check("the page offers a reason for it, and asks for none",
          demand["grade"] == "notice" and "explain" in [a["key"] for a in demand["acts"]]
          and now["title"].startswith("可以起草"), now)
    desk.pages["yu"].ask("POST", f"suits/{handle}/answers",
                         {"act": "explain", "demand": demand["key"], "why": REASON})
    row = desk.draft(loan)
    check("which the draft takes in", rights_of(row) == [("limitation", "notice", REASON)], row)


def main():
    check = Checks()
    with Consortium() as chain:
        desk = Office(chain)
        fresh, drafted, approved, filed = (make_loan(n) for n in range(4))
        refused = [make_loan(n, "拒收") for n in (4, 5, 7)]
        renewed = make_loan(6, "已签收")
        push_example_loans(chain.api_port, [fresh, drafted, approved, filed, *refused, renewed])
        assert until(lambda: (r := chain.status()["records"])["published"] == r["total"])
        rows = [desk.draft(loan) for loan in (drafted, approved, filed, *refused[:2], renewed)]
        check("while a right runs, nothing is said of it",
              all(row["outcome"] == "drafted" and not rights_of(row) for row in rows), rows)
        for loan in (approved, filed, refused[1]):
            assert (answer := desk.approve(loan))[0] == 0, answer
        assert desk.file(filed)[0] == 0
        desk.let_days_pass(LATER)
        check_drafting(desk, check, fresh)
        check_approving(desk, check, drafted)
        check_filing(desk, check, approved)
        check_doubtful(desk, check, *refused[:2])
        check_doubtful_page(desk, check, refused[2])
        check("a demand that arrived has renewed it",
              not rights_of(desk.show(renewed)) and desk.approve(renewed)[0] == 0
              and desk.file(renewed)[0] == 0, desk.show(renewed)["findings"])
        row = desk.draft(filed)
        check("a suit that was filed in time holds it, and is not drafted again",
              "法院已收到本案" in row["why"] and not rights_of(desk.show(filed)), row)
        desk.court.close()
    check.finish()


if __name__ == "__main__":
    main()
