#!/usr/bin/env python3
"""The public page across the end of a month, and the page for inspectors."""
import json
from datetime import date

from support.bank.audit_log import add_staff_account, open_sqlite
from support.bank.bank_pages import PASSWORD, BankPageClient
from support.bank.reminding_bank import set_clock
from support.consortium import ROOT, Checks, Consortium, free_ports, run
from support.evidence_client import open_api, repayment, wait_published
from support.loans.scripted_loan import ScriptedLoan, export_new_events
from support.page_client import PageClient
from support.waiting import is_listening, until

EXAMPLE = (ROOT / "data/operation/declaration.yaml").read_text(encoding="utf-8")
EXPIRES = "[{what: 技术安全性评估, until: 2026-09-01}, {what: 等保测评, until: 2030-01-01}]"


def about(port, is_so):
    until(lambda: is_listening(port))
    return until(lambda: PageClient(port).call("GET", "about")[1],
                 lambda said: is_so(said["figures"]))


def check_declaration(config, check):
    path = config.with_name("declaration.yaml")
    path.write_text(EXAMPLE.replace("users: 400", "users: 很多"), encoding="utf-8")
    for command in (("bank", "--config", config), ("check-config", "--config", config)):
        done = run(*command)
        check(f"{command[0]} names the wrong line of a declaration",
              done.returncode != 0 and "declaration.yaml:9" in done.stdout + done.stderr, done)
    path.write_text(EXAMPLE, encoding="gbk", newline="\r\n")


def check_running_month(chain, config, port, check):
    api = open_api(chain)
    for number in range(3):
        wait_published(api, api.post(repayment(f"A-{number}"))[2]["id"])
    add_staff_account(config, "fei", "费思远", "auditor", "云汀分行", PASSWORD)
    said = about(port, lambda figures: figures["months"][0]["records"] >= 3)
    check("anybody reads the declaration and the validity of its assessments",
          [one.get("until") for one in said["declaration"]["assessments"]] == [None, "2026-09-01"])
    check("and both channels, but no hotline that nobody has given",
          [one["phone"] for one in said["channels"]] == ["", "010-66001918"],
          said["channels"])
    check("a figure about one person is left out", "users" not in said["figures"], said["figures"])
    for number in range(4):
        add_staff_account(config, f"staff{number}", "于雅静", "officer", "云汀分行", PASSWORD)
    check("one about five is shown", about(port, lambda figures: figures.get("users") == 5))


def promise_states(staff):
    return {row["key"]: row["state"] for row in staff.ask("GET", "compliance")[1]["promises"]}


def check_promises(chain, config, port, check):
    auditor = BankPageClient(port, "fei")

    def states():
        return promise_states(auditor)

    check("the promises need a sign-in", PageClient(port).call("GET", "compliance")[0] == 401)
    commands = [row.get("command", "") for row in auditor.ask("GET", "compliance")[1]["promises"]]
    unknown = [words for words in map(str.split, commands) if words and not all(
        word in run(words[1], "--help").stdout for word in words[1:3])]
    check("the commands that the page names exist", not unknown, unknown)
    first = until(states, lambda now: now["logged"] == "held")
    check("never says 「已落实」: of what has not happened, has expired or lies outside",
          [first[key] for key in ("compared", "exit", "assessments", "level", "channels")] ==
          ["unproven", "unproven", "broken", "outside", "operator"], first)
    check("alarms that reach nobody are the bank's matter", first["watched"] == "operator", first)
    check("stored records show the encryption, and none of them is a consent",
          [first["encrypted"], first["consent"]] == ["held", "unproven"], first)
    run("reconcile", "--sample", "--record", "--socket", chain.socket)
    check("a sample is no comparison", states()["compared"] != "held")
    until(lambda: run("reconcile", "--record", "--socket", chain.socket)
          and states()["compared"] == "held")
    with open_sqlite(config.with_name("bank.sqlite")) as db:
        db.executescript("DROP TRIGGER audit_line_remains; DELETE FROM audit_line WHERE id = 1")
    says = auditor.ask("POST", "log/check")[1]["says"]
    check("never says 「日志完整」: of an altered log, whose promise is then broken",
          "日志完整" not in says and states()["logged"] == "broken")


def enter_cases(chain, config, port):
    """Five customers complain and are paid, and an incident stops new business. Returns the paths
    of the complaints, of which the first is late already."""
    loans = [ScriptedLoan(number, date(2026, 9, 29), 12) for number in range(5)]
    export_new_events(loans, chain.folder / "loans", date(2026, 9, 30))
    chain.submit(chain.folder / "loans")
    for role in ("protection", "chief", "treasurer"):
        add_staff_account(config, role, f"虚构的{role}", role, "云汀分行", PASSWORD)
    handler, chief, treasurer = (BankPageClient(port, role)
                                 for role in ("protection", "chief", "treasurer"))

    def begin(name, **members):
        answer = until(lambda: handler.ask("POST", name, {"reason": "多扣了款", **members}),
                       lambda answer: answer[0] == 200)
        return f"{name}/{answer[1]['number']}/events"

    paths = []
    for i, person in enumerate(one.loan.party.person.id_number for one in loans):
        paths.append(begin("grievances", act="receive", channel="letter", person=person,
                           received_on="2026-09-30" if i else "2026-09-01"))
        claim = begin("compensations", act="claim", loss="10", person=person)
        post(handler, claim, act="find", loss="10", own="20")
        post(chief, claim, act="approve")
        post(treasurer, claim, act="pay", account="4556", voucher=f"FK-{i}")
    begin("incidents", act="open")
    post(chief, begin("incidents", act="open", minutes_down="30"), act="stop_new")
    return paths


def post(who, path, **members):
    answer = who.ask("POST", path, {"reason": "已核实", **members})
    assert answer[0] == 200, answer


def check_answers(port, complaints, check):
    handler, chief = (BankPageClient(port, role) for role in ("protection", "chief"))
    for path in complaints:
        post(chief, path, act="assign", to="protection", against="无")
        post(handler, path, act="answer", outcome="rejected", way="phone", loss="否")
    said = about(port, lambda figures: figures["months"][0].get("answered"))
    running, past = said["figures"]["months"]
    check("a month has its complaints, payments and incidents of grade 4",
          [past.get(name) for name in ("grievances", "paid_fen", "incidents", "answered")]
          == [5, 4000, 1, 0], past)
    check("a stop is divided between the months",
          round(past["stopped_s"] / 3600) == 14 and round(running["stopped_s"] / 3600) == 10)
    check("a late answer counts although its complaint came in the month before",
          (running["answered_in_time"], running["answered"]) == (4, 5), running)
    row = next(row for row in handler.ask("GET", "compliance")[1]["promises"]
               if row["key"] == "grievances")
    check("never says 「已落实」: of complaints, after a late answer",
          row["state"] == "broken", row)


def check_finished_month(chain, port, check):
    chain.stop_all()
    said = run("fsck", "--config", chain.chain / "bank/config.yaml")
    check("fsck finds the altered log too", said.returncode == 1 and "(audit" in said.stdout, said)
    set_clock("2026-10-01T10:00")
    chain.start_all()
    month = about(port, lambda figures: len(figures["months"]) == 2)["figures"]["months"][1]
    visitor = PageClient(port)
    files = {"certificate": chain.folder / "2026-09.gzcert",
             "report": chain.folder / "2026-09.json"}
    for name, path in files.items():
        path.write_bytes(until(lambda name=name: visitor.call("GET", f"about/2026-09/{name}"),
                               lambda answer: answer[0] == 200)[1])
    del month["record"]
    check("a finished month shows exactly what its certificate proves",
          chain.verify(*files.values())[0] == 0 and month["records"] >= 3
          and json.loads(files["report"].read_bytes()) == month, month)
    check("no other record is public", all(visitor.call("GET", f"about/{name}/report")[0] == 404
                                           for name in ("2026-10", "day-2026-09-30", "%FF234567")))


def main():
    check = Checks()
    set_clock("2026-09-30T10:00")
    with Consortium() as chain:
        config, port = chain.chain / "bank/config.yaml", free_ports(1)
        with open(config, "a", encoding="utf-8") as file:
            file.write(f"pages_port: {port}\ndaily_report: true\nexpires: {EXPIRES}\n"
                       "declaration: declaration.yaml\n")
        check_declaration(config, check)
        check_running_month(chain, config, port, check)
        check_promises(chain, config, port, check)
        complaints = enter_cases(chain, config, port)
        check("consents from the bank's systems count",
              promise_states(BankPageClient(port, "fei"))["consent"] == "held")
        check_finished_month(chain, port, check)
        check_answers(port, complaints, check)
    check.finish()


if __name__ == "__main__":
    main()
