"""The lives of test_disorder.py whose judged suit comes from the bank's ledger. No court here has
it, so staff enter its enforcement. The ledger's balance allows for an earlier payment, which the
core system may report only after the import. That payment then changes no sum, and stops none."""
import threading

from support.bank.sheet_import import start_import
from support.year.borrower import BORROWER, GUARANTOR

from disorder_appeals import AppealHands, number_of
from disorder_lives import (DAYS, DECIDED, EFFECTIVE, END, ENFORCED, PAY_BY, RIGHT, START, Parts,
                            Step, step)
from disorder_money import EnforcedLife, recovery_steps
from old_cases import as_csv
from suit_facts import COURTS
from suit_year_loan import Claim, JudgedDebt, Suit, yuan

IMPORTS_FROM = 3001  # the number of the first of these lives
IMPORTS_COVERING = [{"reported late", "car", "stay"},
                    {"guarantor", "overtaken", "same", "answered wrongly", "number late"}]
OF_IMPORTS = sorted(set().union(*IMPORTS_COVERING))
EARLY = DAYS[4]
IN_LEDGER = {"fee_paid": step("fee_paid", START),
             "effective": step("effective", EFFECTIVE, until=PAY_BY)}


class LedgerDebt(JudgedDebt):
    """No contract's account runs on: the ledger's rate applies to its principal."""

    def interest_on(self, day):
        accrued = self.pots["principal"] * self.note.penalty_rate * (day - self.day).days
        return {"penalty": self.pots["penalty"] + self.note.round(accrued)}


class ImportedLife(EnforcedLife):
    is_at_court, debt_kind = False, LedgerDebt

    def draw_story(self, rng):
        place = self.number - IMPORTS_FROM
        return "import", IMPORTS_COVERING[place] if place < len(IMPORTS_COVERING) else {
            one for one in OF_IMPORTS if rng.random() < 0.5}

    def tell_story(self, _parties, _rng):
        early = Step("pay_early", EARLY, ENFORCED if "reported late" in self.disorders else EARLY)
        arrives = END if "number late" in self.disorders else ENFORCED
        return [step("import_suit", ENFORCED), early, *recovery_steps(self.disorders),
                Step("enter_number", ENFORCED, arrives)]

    def edit_ledger(self, row):
        return row

    def news(self, act, about=None):
        return (self.suits and IN_LEDGER.get(act)) or super().news(act, about)

    def books(self, payments):
        return self.ledger_books(payments) if self.news("pay_early") else super().books(payments)

    def ledger_books(self, payments=()):
        return super().books([(EARLY, self.fen("pay_early")), *payments])

    @property
    def is_decided(self):
        return bool(self.suits)

    @property
    def parts(self):
        return Parts(entered=RIGHT)

    @property
    def cash(self):
        return super().cash + self.cash_before_import

    @property
    def cash_before_import(self):
        return self.fen("pay_early") * bool(self.news("pay_early"))

    @property
    def unreported_principal(self):
        return super().books([]).principal - self.ledger_books().principal


def make_imported_life(number, seed):
    life = ImportedLife(number, seed)
    life.twin = ImportedLife(number, seed, is_twin=True)
    return life


class ImportHands(AppealHands):
    # A person has one draft of an import at a time.
    one_upload = threading.Lock()

    def import_suit(self, life, _one):
        """The balance bears no compound interest, so the account keeps its interest as penalty."""
        *interest, principal = life.ledger_books().due(PAY_BY)
        loan, guarantor = life.loan, life.party_names.get(GUARANTOR, "")
        person = loan.party.person
        is_person = person.name == loan.party.name
        row = {"合同编号": loan.number, "借款人": life.party_names[BORROWER], "保证人": guarantor,
               "借款人证件号码": person.id_number if is_person else loan.party.credit_code,
               "保证人证件号码": guarantor and loan.guarantor.id_number,
               "保证方式": guarantor and "连带", "经办支行": loan.sub_branch, "经办人": "officer",
               "法院": COURTS[loan.sub_branch], "案号": number_of(life, "02民初"), "起诉日": START,
               "立案日": START, "裁判日": DECIDED, "生效日": EFFECTIVE, "履行期限届满日": PAY_BY,
               "申请执行日": ENFORCED, "余额基准日": PAY_BY, "本金": yuan(principal),
               "利息": yuan(sum(interest)), "年利率": life.note.penalty_rate / 10_000,
               "复利年利率": 0}
        row = life.edit_ledger(row)
        sheet = as_csv([list(row), list(map(str, row.values()))])
        with self.one_upload:
            _, [reference] = start_import(self.officer, self.staff.reviewer, sheet)
        yield lambda: self.officer.send(f"suits/{reference}")[0] == 200
        life.suits.append(Suit(reference, Claim(PAY_BY, 0, sum(interest), 0, principal)))

    def pay_early(self, life, one):
        return self.pay_at_counter(life, one, "early")

    def enter_number(self, life, one):
        self.enter(life, one, "enforcement_numbered", case_no=number_of(life, "02执"))
