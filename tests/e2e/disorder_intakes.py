"""The lives of test_disorder.py whose loan comes from the bank's sheets. The core system pushes it
as well before, or only after the suit is filed, or never. The payment during the suit may come both
ways too. The twin's loan is only pushed, and rule 12 compares the two."""
from support.bank.sheet_import import SheetImport
from support.loans.scripted_loan import SCAN
from support.waiting import until
from support.year.borrower import days

from disorder_lives import DECIDED, MEDIATED, SERVED, START, noise
from disorder_routes import RouteChoosingHands, RoutedLife
from loans import percent
from old_cases import as_csv
from suit_year_loan import yuan

INTAKES_FROM = 6001  # the number of the first of these lives
PUSHED_BEFORE, PUSHED_LATER = "pushed before", "pushed later"
INTAKES_COVERING = [{"guarantor", PUSHED_LATER, "payment imported", "reported late"},
                    {"unsplit"},
                    {"guarantor", PUSHED_BEFORE, "payment imported", "unnumbered"},
                    {PUSHED_LATER, "no note number", "unsplit", "unnumbered"}]
OF_INTAKES = ["guarantor", "payment imported", "reported late", "unsplit", "unnumbered"]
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
                          *(one for one in OF_INTAKES if rng.random() < 0.5)}

    def tell_story(self, parties, rng):
        """The imported payment precedes one that is reported late, and follows any other."""
        imported = noise("import_payment", MEDIATED, "1", on=SERVED)
        return [*[imported] * ("payment imported" in self.disorders),
                noise("recalculate", DECIDED), *super().tell_story(parties, rng)]

    @property
    def cash(self):
        """The imported payment counts before the core system has reported it."""
        is_only_imported = self.news("import_payment") and not self.news("pay")
        return super().cash + (self.amount_of("1") if is_only_imported else 0)

    @property
    def note_in_sheets(self):
        return "" if "no note number" in self.disorders else self.note_number

    def values_of(self, kind):
        return [one.values for one in self.in_sheets if one.kind == kind]

    def loan_row(self):
        loan, [contract] = self.loan, self.values_of("loan.contract")
        party, guarantor = loan.party, loan.guarantor
        is_person = party.person.name == party.name
        *interest, principal = self.note.due(START)
        row = {"合同编号": loan.number, "借据编号": self.note_in_sheets, "借款人": party.name,
               "借款人证件号码": party.person.id_number if is_person else party.credit_code,
               "借款人住所": party.address, "借款人电话": party.phone, "经办支行": loan.sub_branch,
               "合同签订日": loan.start, "放款金额": yuan(loan.amount_fen), "放款日": loan.start,
               "合同金额": contract["amount"], "合同起始日": contract["term.start"],
               "合同到期日": contract["term.end"],
               "到期日": self.note.maturity, "年利率": f"{percent(loan.rate)}%",
               "还款方式": loan.method, "罚息年利率": f"{percent(loan.penalty_rate)}%",
               "余额基准日": START - days(1), "本金余额": yuan(principal),
               "欠息": yuan(sum(interest)), "担保方式": "保证" if guarantor else "信用",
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
        return [self.repayment_row(one["occurred_at"][:10], one)
                for one in self.values_of("loan.repayment")]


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
                                                for name, rows in sheets.items()}, scans)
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
