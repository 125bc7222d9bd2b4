"""Suits that pass the court's review without open items, so that they can be accepted in a batch.
All people are invented."""
from datetime import datetime, timedelta
from typing import Any

from support.court.court_client import (
    CourtPlatform, FilingClient, build_filing, evidence_item, filing_party)
from support.loans.claim_examples import CONTRACT, NAME, ExampleLoan, pdf, push_example_loans

from check_digits import credit_code


class AcceptableSuits:
    """Records the contracts of some loans, and uploads each with its certificate."""

    def __init__(self, chain: CourtPlatform, filer: FilingClient, loans: int = 1) -> None:
        now = datetime.now().astimezone() - timedelta(seconds=1)
        contract = {"kind": "loan.contract", "event": "C", "source": "core", "fields": {
            "occurred_at": now.isoformat(timespec="seconds"), "amount": "100000.00", "rate": "3.6",
            "term.start": f"{now:%F}", "term.end": f"{now + timedelta(360):%F}",
            "day_base": "360", "penalty_rate": "5.4", "compound_rule": "计收"}}
        self.loans, self.made = [ExampleLoan(n + 1, [contract]) for n in range(loans)], 0
        push_example_loans(chain.api_port, self.loans)
        chain.submit(chain.batch(loans=1)[0])  # waits until the pushed records are cosigned
        folder = chain.certificates()
        records = {f.read_bytes(): f.parent.name for f in (folder / "files").rglob("*.pdf")}
        self.evidence = []
        for loan in self.loans:
            original = pdf(f"{loan.no} C 1")
            certificate = (folder / f"{records[original]}.gzcert").read_bytes()
            filer.put(original)
            filer.put(certificate)
            self.evidence.append([evidence_item(1, original, certificate)])

    def build_filing(self, reference: str, address: str = "云汀市青棠区望海街1号",
                     **changes: Any) -> dict[str, Any]:
        """Builds a filing. Each filing gets a new plaintiff, so that the court does not see two
        suits on the same contract as duplicates."""
        self.made += 1
        n = self.made % len(self.loans)
        return build_filing(reference, **{
            "amount": f"{50000 + self.made}.00", "elements": {"borrower": NAME},
            "evidence": self.evidence[n], "participants": [
                filing_party("plaintiff", credit_code(1, "379999", f"{self.made:08}"),
                             name=CONTRACT["lender"]),
                filing_party("defendant", self.loans[n].who, name=NAME, type="person",
                             address=address)], **changes})
