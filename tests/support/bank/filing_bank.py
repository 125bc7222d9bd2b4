"""A bank that files suits, driven by `guzheng case`."""

from support.bank.case_commands import CaseCommands
from support.consortium import PROGRAM, free_ports
from support.court.mock_court import MockCourt
from support.waiting import until

COURTS = [{"code": "鲁9902", "name": "云汀市青棠区人民法院"},
          {"code": "鲁9903", "name": "云汀市石榴峪区人民法院"},
          {"code": "鲁9921", "name": "澜屿县人民法院"},
          {"code": "鲁9922", "name": "白鹭县人民法院"},
          {"code": "鲁9991", "name": "云汀经济技术开发区人民法院"}]
SETTLED_S = 90


class FilingBank(CaseCommands):
    """A bank that files its suits with a mock court."""

    def __init__(self, chain, courts=COURTS):
        super().__init__(chain)
        self.connect_court(courts)

    def connect_court(self, courts=COURTS):
        self.court = MockCourt(PROGRAM, self.chain.folder, "ccb.sd", courts)
        self.call_port = free_ports(1)
        self.calls = f"http://127.0.0.1:{self.call_port}"
        with open(self.config, "a", encoding="utf-8") as config:
            config.write(f"court_url: {self.court.url}\ncourt_key: http.pem\n"
                         f"court_http_keys: ['{self.court.http_key.vkey}']\n"
                         f"court_receipt_keys: ['{self.court.receipt_key.vkey}']\n"
                         f"court_read_every: 2s\ncourt_call_port: {self.call_port}\n"
                         f"court_call_base: {self.calls}\n")

    def draft_and_approve_all(self):
        """Drafts and approves all suits, and returns their references."""
        _, answer = self.ask("yu", "draft", "--all")
        references = sorted(d["reference"] for d in answer["drafts"])
        for reference in references:
            assert self.ask("feng", "approve", reference, "--confirm")[0] == 0
        return references

    def wait_for_filing(self, reference, condition):
        """Waits until the filing satisfies `condition`, and returns the filing."""
        return until(lambda: (self.filings() or {}).get(reference),
                     lambda filing: filing and condition(filing))

    def wait_for_filing_state(self, reference, state):
        return self.wait_for_filing(reference, lambda f: f["state"] == state)


def open_task_names(filing):
    """Returns the names of a filing's open tasks."""
    return {t["task"] for t in filing["tasks"]}
