#!/usr/bin/env python3
"""A customer whose originals exceed the phone's evidence package can still get each of them on the
phone. All people are invented."""
from support.bank.case_commands import run_with_stdin
from support.consortium import Checks, Consortium
from support.court.registered_suit import date_in_days
from support.documents.minimal_files import pdf
from support.documents.self_checking_html import open_embedded_archive
from support.loans.claim_examples import BankWithoutLoans, ExampleLoan, push_example_loans
from support.loans.guaranteed_loan import overdue_loan_records
from support.suits.defendant_phone_checks import PASSWORD, DefendantPhone
from support.waiting import until

NOTES_MAX = 200
check = Checks()


def give_notice(bank):
    def must(*words):
        done = run_with_stdin(PASSWORD, *words)
        assert done.returncode == 0, done

    until(lambda: bank.chain.databases["bank"].sql("SELECT 1 FROM person_loan"))
    for role, *words in (("chief", "plan", f"last_day={date_in_days(77)}", "reason=虚构"),
                         ("operator", "notify", "way=app")):
        must("account", "add", "--config", bank.config, "--name", role, "--person", role,
             "--branch", "云汀分行", "--role", role, "--by", "test")
        must("exit", *words, "--user", role, "--socket", bank.chain.socket)


def package_of(bank, phone):
    """Returns the package's cover and the contents of its files."""
    until(lambda: bank.chain.status()["records"], lambda n: n["published"] == n["total"])
    page = until(lambda: phone.call("GET", "exit/package"), lambda answer: answer[0] != 503)[1]
    archive = open_embedded_archive(page)
    return archive.read("说明.txt").decode(), set(map(archive.read, archive.namelist()))


def main():
    with Consortium() as chain:
        bank = BankWithoutLoans(chain)
        contract, drawdown, *_, notice = overdue_loan_records()
        loan = ExampleLoan(1, [contract, drawdown])
        scans = {pdf(letter * 5 * 2**20) for letter in "abcde"}
        for n, scan in enumerate(scans):
            fields = notice["fields"] | {"notice_no": f"C{n}", "channel": "邮寄及电子送达"}
            loan.add("loan.notice", fields, scan, pdf(f"receipt {n}"))
            push_example_loans(chain.api_port, [loan])
        assert len(loan.records) == loan.count
        give_notice(bank)
        phone = DefendantPhone(bank, bank.port, loan.who)
        cover, files = package_of(bank, phone)
        check("the cover says where the missing original is",
              len(scans - files) == 1 and "在手机上打开该条记录" in cover, cover)
        path = f"loans/{phone.ask('home')['loans'][0]['id']}/records"
        check("and there it is", scans == {phone.ask(f"{path}/{row['id']}/files/1")
                                           for row in phone.ask(path)["records"]
                                           if row["kind"] == "loan.notice"})
        for n in range(NOTES_MAX):
            loan.add_vector_record(drawdown | {"event": f"N{n}",
                                               "fields": drawdown["fields"] | {"note_no": f"N{n}"}})
        push_example_loans(chain.api_port, [loan])
        files = package_of(bank, phone)[1]
        check("the phone cannot open a loan with too many notes", phone.call("GET", path)[0] != 200)
        check("so the package has all its originals", scans <= files)
    check.finish()


if __name__ == "__main__":
    main()
