"""The lives of test_disorder.py whose loan comes from the bank's sheets. The core system pushes it
as well before, or only after the suit is filed, or never. The payment during the suit may come both
ways too. The sheets have the whole history, a part of it or only the balance, and a newer balance
may follow. The twin's loan is only pushed, and rule 12 compares the two."""
import re

from support.bank.sheet_import import SheetImport
from support.loans.scripted_loan import SCAN
from support.suits.settlements import pdf_text
from support.waiting import until
from support.year.borrower import days

from disorder_lives import DECIDED, MEDIATED, SERVED, START, noise
from disorder_routes import RouteChoosingHands, RoutedLife
from loans import percent
from old_cases import as_csv
from suit_year_hands import offered
from suit_year_loan import fen_of, yuan

INTAKES_FROM = 6001  # the number of the first of these lives
PUSHED_BEFORE, PUSHED_LATER = "pushed before", "pushed later"
BALANCE_ONLY, REPAYMENT_MISSING = "balance only", "repayment missing"
INTAKES_COVERING = [{"guarantor", PUSHED_LATER, "payment imported", "reported late"},
                    {"guarantor", BALANCE_ONLY, "newer balance", "reported late"},
                    {REPAYMENT_MISSING, PUSHED_LATER, "unsplit"},
                    {"unsplit"},
                    {"guarantor", PUSHED_BEFORE, "payment imported", "unnumbered"},
                    {PUSHED_LATER, "no note number", "unsplit", "unnumbered"},
                    {REPAYMENT_MISSING, PUSHED_LATER, "payment imported"}]
OF_INTAKES = ["guarantor", "payment imported", "reported late", "unsplit", "unnumbered",
              "newer balance"]
PARTS = {"还本金额": "principal", "还息金额": "interest", "罚息金额": "penalty",
         "复利金额": "compound"}


class IntakeLife(RoutedLife):
    def __init__(self, number, seed, *, is_twin=False):
        super().__init__(number, seed, is_twin=is_twin)
        events = self.diary.events
        self.in_sheets = [one for one in events if one.kind.startswith(("loan.", "evidence."))]
        if not is_twin and PUSHED_BEFORE not in self.disorders:
            events[:] = [one for one in events if one not in self.in_sheets]

    def draw_story(self, rng):
        place = self.number - INTAKES_FROM
        if place < len(INTAKES_COVERING):
            return "routes", INTAKES_COVERING[place]
        return "routes", {rng.choice([PUSHED_BEFORE, PUSHED_LATER, "never pushed"]),
                          rng.choice([BALANCE_ONLY, REPAYMENT_MISSING, "whole history"]),
                          *(one for one in OF_INTAKES if rng.random() < 0.5)}

    def tell_story(self, parties, rng):
        """The imported payment precedes one that is reported late, and follows any other."""
        imported = noise("import_payment", MEDIATED, "1", on=SERVED)
        newer = [noise("import_balance", MEDIATED, on=SERVED), noise("try_amendment", MEDIATED)]
        return [*[imported] * ("payment imported" in self.disorders),
                *newer * ("newer balance" in self.disorders),
                noise("recalculate", DECIDED), *super().tell_story(parties, rng)]

    @property
    def cash(self):
        """The imported payment counts before the core system has reported it."""
        is_only_imported = self.news("import_payment") and not self.news("pay")
        return super().cash + (self.amount_of("1") if is_only_imported else 0)

    @property
    def lacks_history(self):
        return bool(self.disorders & {BALANCE_ONLY, REPAYMENT_MISSING})

    @property
    def is_on_books(self):
        """Pushed records supply the history, and a newer balance comes only after the claim."""
        return self.lacks_history and PUSHED_BEFORE not in self.disorders

    @property
    def books_after_payment(self):
        return self.books([(SERVED, self.amount_of("1"))])

    @property
    def note_in_sheets(self):
        return "" if "no note number" in self.disorders else self.note_number

    def values_of(self, kind):
        return [one.values for one in self.in_sheets if one.kind == kind]

    def balance_cells(self, books, day):
        """The books at the end of the day. Only a loan without its history needs the parts."""
        *interest, principal = books.due(day + days(1))
        cells = {"余额基准日": day, "本金余额": yuan(principal), "欠息": yuan(sum(interest))}
        if not self.lacks_history and "newer balance" not in self.disorders:
            return cells
        return cells | dict(zip(("欠息", "欠罚息", "欠复利"), map(yuan, interest), strict=True)) | {
            "欠息是否完整": "是", "首次逾期日": self.note.maturity}

    def loan_row(self):
        loan, [contract] = self.loan, self.values_of("loan.contract")
        party, guarantor = loan.party, loan.guarantor
        is_person = party.person.name == party.name
        row = {"合同编号": loan.number, "借据编号": self.note_in_sheets, "借款人": party.name,
               "借款人证件号码": party.person.id_number if is_person else party.credit_code,
               "借款人住所": party.address, "借款人电话": party.phone, "经办支行": loan.sub_branch,
               "合同签订日": loan.start, "放款金额": yuan(loan.amount_fen), "放款日": loan.start,
               "合同金额": contract["amount"], "合同起始日": contract["term.start"],
               "合同到期日": contract["term.end"],
               "到期日": self.note.maturity, "年利率": f"{percent(loan.rate)}%",
               "还款方式": loan.method, "罚息年利率": f"{percent(loan.penalty_rate)}%",
               **self.balance_cells(self.books([]), START - days(1)),
               "担保方式": "保证" if guarantor else "信用",
               "合同文本编号": contract["template_id"], "是否计收复利": "计收",
               "合同文本版本": contract["template_version"], "计息年天数": loan.base,
               "节假日顺延": "不顺延"}
        if not is_person:
            row |= {"法定代表人或经营者": party.person.name,
                    "法定代表人或经营者证件号码": party.person.id_number}
        if guarantor:
            row |= {"保证人": guarantor.name, "保证人证件号码": guarantor.id_number,
                    "保证人住所": guarantor.address, "保证方式": "连带",
                    "保证期间": self.guarantee["months"]}
        return row

    def plan_rows(self):
        if BALANCE_ONLY in self.disorders:
            return []
        return [{"合同编号": self.loan.number, "期次": one["instalment"],
                 "应还日期": one["due_date"], "应还本金": one["principal"],
                 "应还利息": one["interest"]} for one in self.values_of("loan.repayment_plan")]

    def repayment_row(self, day, booked):
        parts = {heading: booked[field] for heading, field in PARTS.items()}
        total = sum(int(text.replace(".", "")) for text in parts.values())
        return {"合同编号": self.loan.number, "还款日期": day, "还款金额": yuan(total),
                **({} if "unsplit" in self.disorders else parts),
                "交易流水号": "" if "unnumbered" in self.disorders else booked["transaction_no"]}

    def repayment_rows(self):
        rows = [self.repayment_row(one["occurred_at"][:10], one)
                for one in self.values_of("loan.repayment")]
        return [] if BALANCE_ONLY in self.disorders else rows[REPAYMENT_MISSING in self.disorders:]


def make_intake_lives(numbers, seed, others):
    """A life of disorder_routes.py with the same plot has the same twin."""
    twins = {life.plot: life.twin for life in others if isinstance(life, RoutedLife)}
    lives = [IntakeLife(number, seed) for number in numbers]
    for life in lives:
        if life.plot not in twins:
            twins[life.plot] = IntakeLife(life.number, seed, is_twin=True)
        life.twin = twins[life.plot]
    return lives


def as_sheet(rows):
    headings = list(dict.fromkeys(heading for row in rows for heading in row))
    return as_csv([headings, *([str(row.get(one, "")) for one in headings] for row in rows)])


class IntakeHands(RouteChoosingHands):
    def import_sheets(self, sheets, scans=None):
        with self.one_upload:
            upload = SheetImport(self.officer, {f"{name}.csv": as_sheet(rows)
                                                for name, rows in sheets.items() if rows}, scans)
            preview = upload.preview()
            assert not preview["counts"]["wrong"], preview
            if preview["can_go_ahead"]:
                assert upload.carry_out(self.staff.reviewer)["state"] == "done"

    def take_in_loans(self, lives, today):
        """The night's work, before the day's steps."""
        lives = [life for life in lives if isinstance(life, IntakeLife) and not life.is_twin]
        if today == START and lives:
            self.import_sheets(
                {"贷款": [life.loan_row() for life in lives],
                 "还款计划": [row for life in lives for row in life.plan_rows()],
                 "还款": [row for life in lives for row in life.repayment_rows()]},
                {f"{life.loan.number}.png": SCAN for life in lives})
        if today == SERVED:
            late = [life for life in lives if PUSHED_LATER in life.disorders]
            for life in late:
                life.diary.events += life.in_sheets
            self.world.submit_nightly_batch(late, today)

    def file(self, life, one):
        yield from super().file(life, one)
        claim = self.officer.ask(f"suits/{life.suit.reference}")["suit"]["result"]
        life.papers["complaint"] = fen_of(claim["principal"]), life.note.principal

    def import_balance(self, life, one):
        self.import_sheets({"贷款": [life.loan_row()
                                   | life.balance_cells(life.books_after_payment, one.on)]})

    def try_amendment(self, life, _one):
        """The officer reads the draft and drops it, so the suit stays that of its twin."""
        route = f"suits/{life.suit.reference}/motions"
        [offer] = [one for one in self.officer.ask(route)["offers"] if one["kind"] == "amendment"]
        assert "act" in offer, offer
        self.office.act(route, offer["act"])
        motion = self.officer.ask(route)["motions"][0]
        route += f"/{motion['reference']}"
        text = pdf_text(self.officer.ask(f"{route}/papers/1"))
        [claimed, *_] = re.findall(r"本金([\d,.]+)元", text)
        life.papers["amendment"] = (fen_of(claimed.replace(",", "")),
                                    life.books_after_payment.principal)
        self.office.act(route, offered(motion, "drop"),
                        {"version": motion["version"], "reason": "暂不变更"})

    def import_payment(self, life, one):
        booked, _ = self.booking(life, one.about)
        self.import_sheets({"还款": [life.repayment_row(one.on, booked)]})

    def recalculate(self, life, _one):
        """The court has all records, reaches the complaint's sum, and sees one later payment."""
        def review():
            route = f"cases/{self.courts.name(life.suit.reference)}"
            return self.courts.person(life).ask(route)["records"]

        seen = until(review, lambda said: "recalculated" in said and said["repayments"])
        assert seen["recalculated"] == yuan(life.suit.claim.total), seen
        assert [one["kind"] for one in seen["repayments"]] == ["later"], seen
        assert not seen["is_mismatch"] and "uncounted" not in seen, seen
