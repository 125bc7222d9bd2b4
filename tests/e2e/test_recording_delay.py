#!/usr/bin/env python3
"""A core system pushes mortgaged loans from the day of signing. A seed delays one record of each
loan but the first. Just the exhibits that rest on that record are then late, by that delay, at the
bank and at the court. All people are invented."""
import argparse
import base64
import json
import random
from datetime import date, datetime, time, timedelta

from support.consortium import Checks
from support.court.court_client import PDF, CourtPlatform, FilingClient, build_filing, sm3
from support.documents.minimal_files import jpeg, pdf
from support.documents.self_checking_html import open_embedded_archive
from support.evidence_client import Api
from support.loans.scripted_loan import ScriptedLoan
from support.suits.imported_suits import ImportedSuits
from support.suits.settlements import pdf_text
from support.waiting import until
from support.year.simulation import set_simulated_date, simulated_unix_time

from agreements import SENSITIVE
from events import Original
from interest import EQUAL_PRINCIPAL
from loan_life import ACCELERATION, LETTER, draw, notify, pay
from loans import yuan
from parties import make_guarantor
from signing import grant, name_party, recognise_card
from suit_facts import suit_facts

SIGNED, PAID, CALLED = date(2026, 3, 10), date(2026, 4, 21), date(2026, 5, 26)
MORNING_AFTER, FILED = CALLED + timedelta(1), CALLED + timedelta(3)
HEARD = date(2026, 6, 30)
DAYS = [SIGNED, PAID, CALLED, MORNING_AFTER, FILED]
NOTES, REPAYMENTS, TABLE, BOOKS = "借据及放款记录", "还款明细", "利息计算表", "欠款明细"
MORTGAGE, CONTRACT = "抵押材料", "合同》"
# For each part of a loan's life, a word from the name of each exhibit that rests on it.
RESTING_ON = {
    "contract": [CONTRACT, NOTES, REPAYMENTS, TABLE],
    "drawdown": [NOTES, REPAYMENTS, TABLE],
    "plan": [NOTES, TABLE],
    "repayment": [REPAYMENTS, TABLE],
    "repayment of the settled note": [REPAYMENTS],
    "scan": [MORTGAGE],
    "balance": [],
    "balance that starts the claim": [BOOKS],
    "reminder": ["催收记录"],
    "acceleration": ["提前到期通知", TABLE],
    "identity check": ["签约身份核验记录"],
    "credit inquiry": [],
}
EXTENSIONS = {b"PDF": "pdf", b"\xd8\xff\xe0": "jpg"}
check = Checks()


class MortgagedLoan(ScriptedLoan):
    """Its second note is repaid with the first instalment of the other. `parts` has its records by
    the keys of RESTING_ON. If it is `on_books`, the records do not explain its balance."""
    undrawn_fen = 5_000_000

    def __init__(self, number, seed, *, on_books=False):
        super().__init__(number, SIGNED, 10, seed=seed)
        self.on_books, self.pushed_on = on_books, {}
        rng, loan, diary = self.rng, self.loan, self.diary
        kinds = {"contract": "loan.contract", "credit inquiry": "credit", "plan": "loan.repayment_",
                 "drawdown": "loan.drawdown", "identity check": "identity.check"}
        self.parts = {part: [e for e in diary.events if e.kind.startswith(kind)]
                      for part, kind in kinds.items()}
        self.parts["contract"][0].values["sub_branch"] = "青棠支行"  # One court hears all suits.
        self.mortgage(make_guarantor(rng, 2_000_000 + number))
        second, note = draw(rng, loan, diary, 2, self.undrawn_fen,
                            loan.signed + timedelta(minutes=9))
        morning = datetime.combine(PAID, time(10))
        pay(rng, loan, diary, second, note, morning,
            sum(note.due(PAID)[:3]) + note.not_due(PAID)[0] + note.principal)
        self.parts["repayment of the settled note"] = diary.events[-1:]
        pay(rng, loan, diary, self.note_number, self.note, morning, sum(self.note.due(PAID)))
        self.parts["repayment"] = diary.events[-1:]
        for part, what in (("reminder", LETTER), ("acceleration", ACCELERATION)):
            notify(rng, loan, diary, self.note_number, self.note,
                   datetime.combine(CALLED, time(10)), what)
            diary.events[-1].values["notice_no"] += part[0].upper()
            self.parts[part] = diary.events[-1:]
        balance = diary.add("loan.balance", datetime.combine(CALLED, time(23, 59)), {
            "note_no": self.note_number, "balance.interest": yuan(sum(self.note.due(CALLED)[:3])),
            "balance": yuan(self.note.principal - 1_000_000 * on_books)})
        self.parts["balance that starts the claim" if on_books else "balance"] = [balance]
        for event in diary.events:
            self.pushed_on[event.number] = MORNING_AFTER if event is balance else event.at.date()

    def choose_amount_and_method(self, _rng):
        return {"amount_fen": 45_000_000, "method": EQUAL_PRINCIPAL}

    def mortgage(self, owner):
        at = self.loan.signed
        grant(self.rng, self.loan, self.diary, SENSITIVE, at - timedelta(minutes=5), owner)
        recognise_card(self.rng, self.diary, owner, f"{self.loan.number}-owner", at)
        name_party(self.diary, at, "抵押人", owner.name, owner)
        self.diary.events[-1].values |= {
            "security.object": f"{owner.address}房产", "security.signed_on": str(SIGNED),
            "security.registered": "正式", "security.is_max": "否", "security.in_contract": "否"}
        self.scans = [pdf(f"{self.loan.number} contract"), jpeg(f"{self.loan.number} certificate")]
        paper = {"paper": "抵押或质押材料", "subject.number": owner.id_number}
        self.parts["scan"] = [self.diary.add("loan.paper", at, {**paper, "file/1": scan})
                              for scan in self.scans]

    def draw_again(self):
        """Takes the room that the settled note has left, and is called in with the first note."""
        start = len(self.diary.events)
        number, note = draw(self.rng, self.loan, self.diary, 3, 8_000_000,
                            datetime.combine(PAID, time(10, 30)))
        notify(self.rng, self.loan, self.diary, number, note, datetime.combine(CALLED, time(10)),
               ACCELERATION)
        self.pushed_on |= {e.number: e.at.date() for e in self.diary.events[start:]}
        self.sued_notes = [self.note_number, number]

    def delay(self, rng, part):
        """Returns by how many days a record of this part is pushed after its event."""
        event = rng.choice(self.parts[part])
        day = rng.choice([day for day in DAYS if day > self.pushed_on[event.number]])
        self.pushed_on[event.number] = day
        return (day - event.at.date()).days


def as_item(loan, event, folder):
    """A simulated day begins at 09:30, so the core system's clock is two hours behind the diary."""
    fields, files = {}, []
    for name, value in event.values.items():
        if isinstance(value, Original):
            is_shared = value.name.endswith(".jpg")  # Drawing a card takes long.
            path = folder / (f"{value.draw.__name__}.jpg" if is_shared else value.name)
            if not path.exists():
                value.draw(path, *value.about)
            value = path.read_bytes()  # noqa: PLW2901
        if isinstance(value, bytes):
            files.append({"field": name, "name": f"原件.{EXTENSIONS[value[1:4]]}",
                          "content_base64": base64.b64encode(value).decode()})
        elif value and name.endswith("_at"):
            fields[name] = f"{datetime.fromisoformat(value[:19]) - timedelta(hours=2):%FT%T}+08:00"
        elif value:
            fields[name] = value
    return {"event_number": event.number, "source": "core", "kind": event.kind, "files": files,
            "matter": loan.loan.number, "fields": {"source_system": "核心系统", **fields}}


class PushingBank(ImportedSuits):
    def __init__(self, chain, loans):
        super().__init__(chain, SIGNED)
        settings = suit_facts([one.loan for one in loans])
        for matter in settings["matters"]:
            del matter["collateral"]  # It comes from the records.
        (self.world.bank.parent / "suits.json").write_text(json.dumps(settings), "utf-8")
        for day in DAYS:
            if day != SIGNED:
                self.go_to(day)
            self.push([as_item(loan, event, chain.folder) for loan in loans
                       for event in loan.diary.events if loan.pushed_on[event.number] == day])

    def push(self, items):
        until(lambda: self.chain.status()["clock_is_trusted"])
        if items:
            lines = "\n".join(json.dumps(item, ensure_ascii=False) for item in items)
            answers = Api(self.chain).post(lines, "/v1/evidence/batches",
                                           Content_Type="application/x-ndjson")[2]
            refused = [one for one in map(json.loads, answers.splitlines()) if one["status"] != 201]
            assert not refused, refused[:5]
        self.submit()

    def sue_on(self, loan):
        handle = self.find_loan({"协议号": loan.loan.number})
        said = self.officer.ask(f"suits/{handle}/draft", {
            "decisions": {"balance": "按账面余额起诉"} if loan.on_books else {}})
        assert said["outcome"] == "drafted", said
        return self.file(said["reference"])


def days_late(fixing):
    if fixing["tone"] == "ok":
        return 0
    if "basis" in fixing:
        return fixing["basis"]["days"] or fixing["short"]
    return (date.fromisoformat(fixing["fixed"]) - date.fromisoformat(fixing["happened"])).days


def check_delay(bank, suit, part, days):
    """Returns the clerk's page."""
    page, resting = bank.review(suit), RESTING_ON.get(part, [])
    names = [one["name"] for one in page["evidence"]]
    wanted = [days if any(word in name for word in resting) else 0 for name in names]
    own = bank.officer.ask(f"suits/{suit}")["evidence"]
    check(f"{part}, {days} days late: the suit has its exhibits",
          all(any(word in name for name in names) for word in [MORTGAGE, *resting]), names)
    for side, items in (("court", page["evidence"]), ("bank", own)):
        found = [days_late(one["fixing"]) for one in items]
        check(f"{part}: the {side} finds just those late", found == wanted,
              list(zip(names, found, strict=False)))
    hints = bank.clerk.ask(f"inbox?q={suit}")["filings"][0]["hints"]
    check(f"{part}: the clerk is warned of them, and of nothing else",
          len(hints) == sum(map(bool, wanted)), hints)
    return page


def named(items, word):
    return next(one for one in items if word in one["name"])


def check_punctual(bank, loan, suit, page):
    bound = named(page["evidence"], MORTGAGE)
    files = f"filings/ccb.sd/{suit}/files"
    check("the clerk opens the scans of the timely binding",
          bound["fixing"]["short"] == "原始记录当日存证"
          and bound["fixing"]["happened"] == str(SIGNED)
          and [bank.clerk.ask(f"{files}/{one['scan']}") for one in bound["records"]] == loan.scans,
          bound)
    with open_embedded_archive(bank.clerk.ask(f"{files}/case.html")) as archive:
        check("the case's download has them",
              set(loan.scans) <= {archive.read(name) for name in archive.namelist()})
    listed = "".join(pdf_text(bank.officer.ask(f"suits/{suit}/papers/evidence-list.pdf")).split())
    check("the evidence list calls nothing late",
          "当日存证" in listed and "延迟" not in listed, listed)
    check("the court repeats the claim without the balance and the reminder",
          {one["what"] for one in page["checks"] if one["result"] == "matches"}
          >= {"本金", "期内利息", "罚息"},
          page["checks"])


def check_judgment(bank, loan, suit):
    bank.register(suit, HEARD)
    bank.go_to(HEARD)
    bank.hear(suit)
    for issue in bank.contest(suit)["issues"]:
        if issue["is_open"]:
            bank.find(suit, "save", issue=issue["key"], result="proved", text="已核对原件")
    text = bank.judgment(suit)
    check("the judgment has the revolving limit, and calls nothing late",
          "），约定循环借款额度450,000.00元" in text and "经核验均与链上存证一致" in text
          and "事后存证" not in text and "及时存证" not in text, text)
    check("its table names the notes as the complaint does",
          f"借据{loan.sued_notes[1]}本金80,000.00元" in "".join(text.split())
          and f"借据{loan.sued_notes[0]} 罚息" in text and "借据1" not in text, text)


class SimulatedFiler(FilingClient):
    def ask(self, *request, **changes):
        return super().ask(*request, created=simulated_unix_time(), **changes)


def check_other_scans(filer, suit, loan):
    """The timely binding, as another program might file it."""
    line = filer.get(f"/v1/files/{filer.get(f'/v1/filings/{suit}')[2]['sm3']}")[2]
    evidence = (json.loads(line) if isinstance(line, bytes) else line)["evidence"]
    bound, card = named(evidence, MORTGAGE), named(evidence, "身份证")
    first, second = bound["scans"]
    altered, cut = loan.scans[0] + b"\n", loan.scans[1][:-20]
    for content in (altered, cut, PDF):
        filer.put(content)

    def check_filing(*variants):
        items = [{**bound, "number": n, "scans": scans} for n, scans in enumerate(variants, 1)]
        items = [{name: value for name, value in one.items() if value} for one in items]
        return filer.post(build_filing("OTHER", evidence=items))[0]

    errors = check_filing([first, {**second, "sm3": sm3(cut)}])["errors"]
    check("a scan that does not open is refused", ("/evidence/0/scans/1/sm3", "file_format")
          in {(one["pointer"], one["code"]) for one in errors}, errors)
    *lacking, differing = check_filing(
        [], [first], [first, first], [first, {key: card[key] for key in first}],
        [{**first, "sm3": sm3(altered)}, second])["status"]["evidence"]
    check("no scan, one less, one twice, another paper: the court gives both days", all(
        (one["fixing"]["tone"], one["fixing"]["scans_fixed"], one["fixing"]["fixed"])
        == ("warn", str(SIGNED), str(FILED)) for one in lacking), lacking)
    check("an altered scan fails its binding", differing["result"] == "differs", differing)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--parts", nargs="*", default=list(RESTING_ON), choices=RESTING_ON)
    asked = parser.parse_args()
    print(f"seed {asked.seed}")
    rng = random.Random(asked.seed)
    punctual, on_books = MortgagedLoan(1, asked.seed), MortgagedLoan(2, asked.seed, on_books=True)
    punctual.draw_again()
    delayed = {part: MortgagedLoan(n, asked.seed, on_books=BOOKS in RESTING_ON[part])
               for n, part in enumerate(asked.parts, 3)}
    delays = {part: loan.delay(rng, part) for part, loan in delayed.items()}
    set_simulated_date(SIGNED - timedelta(1))
    with CourtPlatform() as chain:
        bank = PushingBank(chain, [punctual, on_books, *delayed.values()])
        suit = bank.sue_on(punctual)
        check_punctual(bank, punctual, suit, check_delay(bank, suit, "no record", 0))
        page = check_delay(bank, bank.sue_on(on_books), "a balance of the next morning", 0)
        check("a claim from it is on time, but not of the same day",
              named(page["evidence"], BOOKS)["fixing"]["short"] == "原始记录按时存证",
              page["evidence"])
        for part, loan in delayed.items():
            check_delay(bank, bank.sue_on(loan), part, delays[part])
        check_other_scans(SimulatedFiler(chain.court_port, chain.keys[0]), suit, punctual)
        check_judgment(bank, punctual, suit)
    check.finish()


if __name__ == "__main__":
    main()
