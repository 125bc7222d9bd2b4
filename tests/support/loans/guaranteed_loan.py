"""An overdue loan with a guarantor, on which 100,625.98 yuan are owed on 12 January 2026. All
people are invented."""
from datetime import date
from itertools import pairwise

from support.loans.claim_examples import PARTY, ExampleLoan, push_example_loans

LENT, MATURITY, PART, LAST_PART = "2025-01-06", "2025-12-22", "33541.99", "33542.00"
GUARANTOR = {**PARTY, "role": "保证人", "name": "周建", "id_number": "379999196504102650",
             "guarantee.mode": "连带责任保证", "guarantee.months": "6",
             "occurred_at": f"{LENT} 09:00:00"}


def overdue_loan_records(note_no="JJ-1"):
    def record(kind, day, **fields):
        return {"event": f"{kind}-{day}-{fields.get('instalment')}", "source": "core",
                "kind": f"loan.{kind}", "fields": {**fields, "occurred_at": f"{day} 09:00:00"}}

    terms = {"amount": "100000.00", "rate": "3.60", "term.end": MATURITY}
    records = [record("contract", LENT, **terms, **{"term.start": LENT}, day_base="360",
                      penalty_rate="5.40", compound_rule="计收"),
               record("drawdown", LENT, **terms, note_no=note_no)]
    days = [LENT, *(f"2025-{month:02d}-21" for month in range(1, 12)), MATURITY]
    for n, (last, due) in enumerate(pairwise(days), 1):
        interest = f"{10 * (date.fromisoformat(due) - date.fromisoformat(last)).days}.00"
        note = {"note_no": note_no, "interest": interest}
        records.append(record("repayment_plan", LENT, **note, instalment=str(n), due_date=due,
                              principal="100000.00" if due == MATURITY else "0.00"))
        if due != MATURITY:
            records.append(record("repayment", due, **note, principal="0.00", penalty="0.00"))
    return [*records, record("notice", "2026-01-05", note_no=note_no, notice_kind="催收函",
                             delivery="已送达", delivered_at="2026-01-05T15:00:00+08:00")]


def push_guaranteed_loan(port, loan_number, note_no="JJ-1", guarantor=GUARANTOR):
    loan = ExampleLoan(loan_number, overdue_loan_records(note_no))
    loan.add_party_records(guarantor, f"{loan.no}-G")
    push_example_loans(port, [loan])
    return loan
