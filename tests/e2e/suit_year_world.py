"""The world of test_suit_year.py and test_disorder.py."""
from support.consortium import free_ports
from support.services.message_sinks import write_secret_file
from support.year.simulation import YearSimulation, append_lines

from oldsystems.seal import TOKEN, Authority
from suit_year_loan import SuedLoan


class SuitYearSimulation(YearSimulation):
    """With the courts' pages and the electronic seal."""

    def __init__(self, chain, loans, layout):
        super().__init__(chain, loans, layout)
        self.court_port = free_ports(1)
        self.organisation = (self.bank.parent / "http.vkey").read_text().split("+")[0]
        authority = Authority(self.cases / "state/seal")
        authority.certificate(SuedLoan.lender)  # now, so that it is valid from the first day on
        write_secret_file(self.bank.parent / "seal.token", TOKEN)
        append_lines(self.high / "platform.yaml", f"pages_port: {self.court_port}")
        append_lines(self.bank, f"seal_url: http://127.0.0.1:{self.case_port}/qz/seal",
                     f"seal_roots: {authority.root()[0]}", "seal_token_file: seal.token")
