#!/usr/bin/env python3
"""What is stored decides whose balance a row is, on the page and in the command. All people are
invented."""
import base64
from datetime import date

from support.bank.case_commands import PASSWORDS, run_with_stdin
from support.bank.monthly_bank import BORROWER, CASES, LOANS, MonthlyBank, case_row, loan_row
from support.bank.sheet_import import SheetImport
from support.consortium import Checks, Consortium
from support.evidence_client import Api
from support.waiting import settle
from support.year.simulation import set_simulated_date

from old_cases import as_csv
from old_loans import NUMBERS, scan

check = Checks()
TODAY, FIRST = date(2026, 12, 3), "2026-10-31"
DEFENDANT = "石青禾"
COURT = "云汀市青棠区人民法院"


def csv(rows):
    return as_csv([list(rows[0]), *(list(row.values()) for row in rows)])


def short(contract, day, borrower=BORROWER, **cells):
    return {"合同编号": contract, "借款人": borrower, "余额基准日": day, "本金余额": "150000",
            "欠息": "5000"} | cells


class Bank(MonthlyBank):
    def send(self, rows, kind=None):
        """Returns the import, and its preview's items by contract."""
        one = SheetImport(self.officer, {"月报.csv": csv(rows)})
        if kind:
            one.set_kind("月报.csv", kind)
        return one, {item["contract_no"]: item for item in one.preview()["items"]}

    def write(self, rows, kind=None):
        one, items = self.send(rows, kind)
        assert {item["verdict"] for item in items.values()} <= {"new", "changed"}, items
        done = one.carry_out(self.reviewer)
        assert done["imported"] == len(items), done
        settle()
        return items

    def refusal(self, *rows, kind=None):
        return str([item["faults"] for item in self.send(rows, kind)[1].values()])

    def sued(self):
        return {one["contract_no"] for one in self.officer.must_send("suits")["suits"]}

    def balances(self, contract):
        records = self.officer.must_send(f"loans/{self.loan_id(contract)}/records")["records"]
        return sum(one["kind"] == "loan.balance" for one in records)

    def owed(self, contract):
        return self.officer.must_send(f"loans/{self.loan_id(contract)}/records")["loan"]["owed"]

    def command(self, act, rows, *options):
        sheet = self.chain.folder / "balances.csv"
        sheet.write_bytes(csv(rows))
        return run_with_stdin(PASSWORDS["yu"], "case-import", act, sheet, "--confirm", *options,
                              "--user", "yu", "--socket", self.chain.socket)


def set_up(bank):
    balance = {"余额基准日": FIRST, "本金余额": "150000", "欠息": "4000"}
    bank.carry_out(LOANS, [
        *(loan_row(number, **balance) for number in ("HT-1", "HT-2", "HT-3", "HT-4")),
        loan_row("0012345", 借据编号="00777", **balance),
        loan_row("HT-5", 借据编号="A5", 合同金额="400000", **balance),
        loan_row("HT-5", 借据编号="B5", 合同金额="400000", **balance | {"本金余额": "90000"})])
    balance = {"余额基准日": FIRST, "本金": "150000", "利息": "4000", "年利率": "0"}
    bank.carry_out(CASES, [
        case_row(1, **balance), case_row(2, **balance), case_row(3, 诉讼费="1200", **balance),
        case_row(4, 结案方式="撤诉", 裁判日="2025-09-01", **balance),
        case_row(5, 合同编号="HT-3", 借款人=BORROWER, **balance),
        case_row(6, 罚息复利="700", **balance)])
    paper = {"field": "file/1", "name": "合同.pdf", "media_type": "application/pdf",
             "content_base64": base64.b64encode(scan("借款合同")).decode()}
    contract = {"borrower.name": BORROWER, "borrower.kind": "小微企业主",
                "borrower.id_type": "居民身份证", "borrower.id_number": NUMBERS[BORROWER],
                "borrower.phone": "15402138884", "term.start": "2024-06-10"}
    terms = {"contract_no": "TS-1", "occurred_on": "2024-06-10", "rate": "7.2",
             "amount": "200000.00", "term.end": "2025-06-10", "repayment_method": "利随本清"}
    note = {"note_no": "JJ-TS", "payee.account": "6299990000000001"}
    for kind, fields in (("loan.contract", contract), ("loan.drawdown", note)):
        status, _, answer = Api(bank.chain).post({
            "event_number": kind, "source": "demo", "kind": kind, "matter": "TS-1",
            "fields": fields | terms, "files": [paper]})
        assert status < 300, answer
    settle()


def check_one_sheet_for_all(bank):
    sued, day = bank.sued(), "2026-11-10"
    rows = [short("HT-1", day), short("TS-1", day), short("HT-3", day),
            *(short(f"AJ-{n}", day, DEFENDANT) for n in (1, 3, 4))]
    items = bank.write(rows)
    check("a short sheet makes no suit of an imported or a pushed loan, or of a withdrawn case",
          bank.sued() == sued and all(item["verdict"] == "changed" for item in items.values()),
          items)
    check("each of those loans gets its balance",
          (bank.balances("HT-1"), bank.balances("TS-1")) == (2, 1))
    check("a case gets its balance, also if its loan is stored", bank.balances("HT-3") == 1
          and bank.owed("AJ-1")["total"] == bank.owed("HT-3")["total"] == "155000.00",
          bank.owed("HT-3"))
    check("a case keeps the fee for which the sheet has no column",
          bank.owed("AJ-3")["total"] == "156200.00" and "沿用" in str(items["AJ-3"]["notices"]),
          items["AJ-3"])
    check("the same sheet again changes nothing",
          {item["verdict"] for item in bank.send(rows)[1].values()} == {"equal"})

    for kind, day in (("cases", "2026-11-11"), ("loans", "2026-11-12")):
        bank.write([short("HT-1", day), short("AJ-1", day, DEFENDANT, 欠息=day[-2:] + "000")], kind)
        check(f"the rows find their owners in a sheet that a person calls {kind}",
              bank.sued() == sued and bank.balances("AJ-1") == 0
              and bank.owed("AJ-1")["total"] == f"{150 + int(day[-2:])}000.00", bank.owed("AJ-1"))
    check("the loan got both balances", bank.balances("HT-1") == 4)

    one, _ = bank.send([short("HT-2", day)], "cases")
    one.answer("法院", COURT)
    check("a court for the whole sheet makes no suit of a known loan",
          [item["verdict"] for item in one.preview()["items"]] == ["changed"])
    ledger = [short("HT-2", day, 借据号="JJ-HT-2", 案号=""),
              short("HT-5", day, 借据号="A5", 案号=""),
              short("HT-5", day, 借据号="B5", 本金余额="90000", 案号=""),
              short("AJ-9", day, DEFENDANT, 借据号="", 案号="(2025)鲁9902民初9号")]
    bank.send(ledger)[0].carry_out(bank.reviewer)
    settle()
    check("in a ledger, only the row with a case number makes a suit",
          bank.sued() == sued | {"AJ-9"}
          and (bank.balances("HT-2"), bank.balances("HT-5")) == (2, 4), bank.sued())
    check("there, an unknown contract without one is questioned",
          "尚未起诉的请另作" in bank.refusal(ledger[-1], short("X-1", day, 借据号="", 案号="")))


def check_parts_of_a_case(bank):
    day = "2026-11-15"
    notes = [short("AJ-2", day, DEFENDANT, 借据号=note, 本金余额=principal)
             for note, principal in (("N1", "100000"), ("N2", "50000"))]
    check("a case's note is not counted twice", "同一借据" in bank.refusal(notes[0], notes[0]))
    check("nor is its whole balance",
          "余额口径" in bank.refusal(notes[0], notes[0] | {"借据号": "N2"}))
    bank.write(notes)
    check("a case's balance is the sum of its notes'", bank.owed("AJ-2")["total"] == "160000.00")
    one, items = bank.send([short("AJ-6", day, DEFENDANT)])
    check("penalty interest that the sheet lacks is not taken for zero",
          "此前的余额有此项" in str(items["AJ-6"]["faults"]), items)
    one.answer("欠息是否完整", "是")
    check("unless a person says that the interest includes it",
          one.preview()["items"][0]["debt_today"] == "155000.00", one.draft)
    whole = [loan_row("HT-3", 余额基准日=day, 本金余额="150000", 欠息="6000")]
    _, items = bank.send(whole)
    check("a whole row of loans says that it leaves a case's balance alone",
          "不更新案件的余额" in str(items["HT-3"]["notices"])
          and items["HT-3"]["debt_today"] == "155000.00", items)
    bank.write(whole, "balances")
    check("as a sheet of balances, it is the case's", bank.owed("HT-3")["total"] == "156000.00")


def check_notes(bank):
    def by_note(note, day="2026-11-20", **cells):
        row = short("", day, 借据号=note, **cells)
        return {heading: cell for heading, cell in row.items() if heading != "合同编号"}

    sued = bank.sued()
    items = bank.write([by_note("JJ-HT-4"), by_note("JJ-TS"), by_note("B5", 本金余额="90000")])
    check("a note finds its loan in a sheet without contract numbers",
          set(items) == {"HT-4", "TS-1", "HT-5"} and bank.sued() == sued, items)
    items = bank.write([by_note("JJ-HT-4", "2026-11-21", 到期日="2025-06-10")])
    check("also in a sheet of loans", set(items) == {"HT-4"} and bank.balances("HT-4") == 3, items)
    bank.write([by_note("JJ-HT-4", "2026-11-22", 案号="(2025)鲁9902民初44号")])
    check("and in a ledger, whose suit is then that loan's", bank.sued() == sued | {"HT-4"})

    day = "2026-11-25"
    for kind in (None, "loans", "cases"):
        check(f"a mistyped contract beside a known note names the known one: {kind}",
              "合同HT-1下" in bank.refusal(short("HT1", day, 借据号="JJ-HT-1"), kind=kind))
        check(f"so does one that has lost its zeros: {kind}",
              "有合同0012345" in bank.refusal(short("12345", day, 借据号="777"), kind=kind))
    for rule, row, words in (
            ("a note that has lost its zeros", by_note("777"), "有借据00777"),
            ("an unknown note", by_note("JJ-NONE"), "没有该借据"),
            ("a note that the contract lacks", short("HT-1", day, 借据号="JJ-9"), "没有这笔借据"),
            ("a loan's row without its note", short("HT-5", day), "哪笔借据"),
            ("another borrower", short("HT-1", day, DEFENDANT), "不是系统中该合同的借款人")):
        check(f"{rule} is refused", words in bank.refusal(row), bank.refusal(row))


def check_unknown_contracts(bank):
    row = short("NEW-1", "2026-11-25", DEFENDANT)
    check("an unknown contract is asked about", "本表内容" in bank.refusal(row), bank.refusal(row))
    bank.write([row], "cases")
    check("a first ledger may be short, if a person says that it is one", "NEW-1" in bank.sued())
    other = row | {"合同编号": "NEW-2"}
    check("that answer does not hold for the next file", "本表内容" in bank.refusal(other))
    bank.write([other], "loans")
    check("the other answer makes a loan",
          "NEW-2" not in bank.sued() and bank.balances("NEW-2") == 1)
    freeze = {"查封财产": "槐安路房产", "查封日": "2026-03-02"}
    for cells in (freeze, freeze | {"借款人": DEFENDANT}):
        said = bank.refusal({"合同编号": "AJ-404"} | cells)
        check("a freeze of an unknown contract says that there is no such case",
              "没有该合同的案件" in said and "未填写" not in said, said)
    check("a freeze makes no suit of a known loan",
          "该贷款没有案件" in bank.refusal({"合同编号": "HT-1", "借款人": BORROWER} | freeze))


def check_command(bank):
    sued, day = bank.sued(), "2026-11-28"
    rows = [short("HT-1", day), short("AJ-1", day, DEFENDANT), short("NEW-3", day, DEFENDANT)]
    said = bank.command("submit", rows)
    check("the command asks about an unknown contract",
          said.returncode == 1 and "--new cases" in said.stdout, said)
    check("and the page does not speak of the command's options",
          "--new" not in bank.command("submit", rows, "--json").stdout)
    said = bank.command("submit", rows, "--new", "cases")
    assert said.returncode == 0, said
    number = bank.officer.must_send("case-imports")["imports"][0]["id"]
    said = run_with_stdin(PASSWORDS["feng"], "case-import", "approve", number, "--user", "feng",
                          "--socket", bank.chain.socket)
    assert said.returncode == 0, said
    settle()
    check("its answer makes a suit of that contract alone",
          bank.sued() == sued | {"NEW-3"} and bank.balances("HT-1") == 5, bank.sued())


def main():
    set_simulated_date(TODAY)
    with Consortium() as chain:
        bank = Bank(chain)
        set_up(bank)
        check_one_sheet_for_all(bank)
        check_parts_of_a_case(bank)
        check_notes(bank)
        check_unknown_contracts(bank)
        check_command(bank)
    check.finish()


if __name__ == "__main__":
    main()
