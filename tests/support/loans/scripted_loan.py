"""A generated loan whose dates a test chooses, and staff clients of the page API."""
import random
from datetime import datetime, time, timedelta

from support.bank.case_commands import run_with_stdin
from support.consortium import ROOT
from support.page_client import PageClient
from support.waiting import until

from batch_files import FIRST, Batch
from events import Diary
from interest import BULLET, EQUAL_INSTALMENT, EQUAL_PRINCIPAL
from loan_life import LOANS_MAX, draw, pay
from loans import LENDER, PRODUCTS, Loan
from parties import make_guarantor, make_party
from signing import sign

# This part number makes the generator pick contract numbers and people that the demonstration does
# not use.
PART = 21
PASSWORD = "a long password of staff"
MODES = {"joint": "连带责任保证", "general": "一般保证"}
SCAN = (ROOT / "tests/support/loans/scan.png").read_bytes()  # OCR reads no case number in it


class ScriptedLoan:
    """A generated loan whose dates the test chooses. `guarantee` is None for no guarantor, or else
    the guarantee's `mode` and `months`."""

    lender = LENDER
    undrawn_fen = 0

    def __init__(self, number, signed_on, months, guarantee=None, seed=0):
        self.rng = rng = random.Random(f"played/{seed}/{number}")
        unique = (PART - 1) * LOANS_MAX + number
        party, signed = make_party(rng, unique), datetime.combine(signed_on, time(10))
        self.guarantee = guarantee
        guarantor = None if guarantee is None else make_guarantor(rng, unique)
        # The court's case system tells parties apart by name, so the two names must differ.
        while guarantor and guarantor.name == party.name:
            guarantor = make_guarantor(rng, unique)
        self.loan = Loan(
            f"LS{signed:%Y%m%d}{PART}{number:06d}", party, guarantor, *PRODUCTS[party.kind],
            rate=43_500, surcharge=50, base=360, compounds=True, months=months, signed=signed,
            **self.choose_amount_and_method(rng))
        self.diary, self.written = Diary(PART, number, self.loan.number, datetime.max), 0
        sign(rng, self.loan, self.diary)
        self.note_number, self.note = draw(rng, self.loan, self.diary, 1,
                                           self.loan.amount_fen - self.undrawn_fen,
                                           signed + timedelta(minutes=3))
        for event in self.diary.events:
            if event.values.get("role") == "保证人":
                event.values["guarantee.mode"] = MODES.get(guarantee.get("mode"), "")
                event.values["guarantee.months"] = str(guarantee.get("months", ""))

    def choose_amount_and_method(self, rng):
        return {"amount_fen": rng.randint(5, 60) * 1_000_000,
                "method": rng.choice([BULLET, EQUAL_INSTALMENT, EQUAL_PRINCIPAL])}

    def pay(self, day, fen):
        pay(self.rng, self.loan, self.diary, self.note_number, self.note,
            datetime.combine(day, time(11)), fen)

    def personal_data(self):
        """Returns the personal data that no notification may contain."""
        people = [self.loan.party, self.loan.party.person, self.loan.guarantor]
        return [self.loan.number, self.note_number, f"{self.loan.amount_fen // 100:,}",
                *(text for p in people if p for text in (p.name, p.id_number, p.phone))]


def export_new_events(loans, folder, day):
    """Writes batch files of the events that are not exported yet, and returns the row count."""
    batch = Batch(folder, f"{day:%Y%m%d}_{PART}", FIRST)
    for loan in loans:
        for event in loan.diary.events[loan.written:]:
            batch.add(event)
        loan.written = len(loan.diary.events)
    return batch.write()[0]


class StaffClient(PageClient):
    side, command = "bank", ("account", "add")

    def __init__(self, port, config, name, role, branch="云汀分行", *, person=None):
        super().__init__(port, self.side)
        self.name = name
        made = run_with_stdin(PASSWORD, *self.command, "--config", config, "--name", name,
                              "--person", person or f"行员{name}", "--branch", branch,
                              "--role", role, "--by", "test")
        assert made.returncode == 0, made.stderr

    def sign_in(self):
        self.start_session(user=self.name, password=PASSWORD)

    def send(self, path, body=None, scan=None, file=("scan.png", SCAN)):
        """POSTs `body` to the page API, or sends a GET if there is none, and returns (status,
        body). If `scan` is given, `file` is attached as the multipart part of that name."""
        return self.call("POST" if body else "GET", path, body, scan and {scan: file})

    def ask(self, path, body=None, *scan):
        """Like the pages, it repeats a request that was one too many at once."""
        status, answer = until(lambda: self.send(path, body, *scan),
                               lambda said: said[0] != 429 or said[1]["code"] != "at_once")
        assert status < 300, (path, body, status, answer)
        return answer

    def todo_items(self):
        """Returns all items of the to-do list, with each group expanded to one item per loan."""
        rows = self.ask("today?duties=all&rows=100000&open=all&loans=100000")["duties"]
        return [{**row, **one} for row in rows for one in row.get("loans") or [row]]


class CourtStaffClient(StaffClient):
    side, command = "court", ("court", "account", "add")
