#!/usr/bin/env python3
"""From the batch file to verified certificates of a running consortium; then each artefact is
altered in turn: certificate, original and policy as in test_tamper, and every file of the log and
of a mirror. Then `make run`, from nothing and again: four loans are in default, what happened to
them was fixed when it arose, and their suits get case numbers. One is contested. Two
earlier suits are decided."""
import io
import json
import os
import re
import subprocess
import sys
import tempfile
import zipfile
from collections import defaultdict
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path

from support.consortium import PROGRAM, ROOT, Checks, Consortium, count, free_ports, rows, run
from support.databases import ENGINE
from support.page_client import PageClient
from support.sdf_device import plain_keys
from support.tamper import Tamper, flip
from support.waiting import until

from court_days import court_days, working_day
from make_overdue import shared_days

PAPERS = {"complaint.pdf", "elements.pdf", "evidence-list.pdf", "interest.pdf", "filing.json"}


def check_files(chain, check):
    """Every file of the log and of a mirror: a flipped byte is named by fsck."""
    for owner, folder in (("bank", "bank/log"), ("court-high", "court-high/mirror")):
        place = chain.chain / folder
        good = run("fsck", place)
        check(f"fsck of {owner}, untouched", good.returncode == 0, good.stderr + good.stdout)
        for path in sorted(p for p in place.rglob("*") if p.is_file() and p.stat().st_size):
            if path.name in ("lock",):
                continue
            kept = path.read_bytes()
            flip(path)
            bad = run("fsck", place)
            said = bad.stdout + bad.stderr
            check(f"fsck of {owner}: {path.relative_to(place)}",
                  bad.returncode != 0 and path.name in said, said[:300])
            path.write_bytes(kept)


def records_of(folder, numbers):
    """{contract number: {kind: [report]}} of the certificates, as guzheng verify tells them."""
    told = run("verify", "--policy", folder / "policy", "--json", folder / "certificates").stdout
    records = {number: defaultdict(list) for number in numbers}
    for report in map(json.loads, told.splitlines()):
        number = report.get("disclosed", {}).get("contract_no")
        if number in records:
            records[number][report["entry"]["kind"]].append(report)
    return records


def claim(loan):
    """What `guzheng calc claim` makes of a loan's records, from the day of drawdown on."""
    told = {kind: sorted((r["disclosed"] for r in reports), key=lambda d: d["occurred_at"])
            for kind, reports in loan.items()}
    contract, drawdown = told["loan.contract"][0], told["loan.drawdown"][0]
    early = [n["delivered_at"][:10] for n in told["loan.notice"]
             if n["notice_kind"] == "宣布提前到期"]
    paid = [{"date": r["occurred_at"][:10], "amount": str(sum(
        Decimal(r[part]) for part in ("principal", "interest", "penalty", "compound")))}
        for r in told["loan.repayment"]]
    plan = sorted((i["due_date"], i["principal"]) for i in told["loan.repayment_plan"])
    question = {
        "principal": drawdown["amount"], "annual_rate": drawdown["rate"].rstrip("0"),
        "penalty_rate": contract["penalty_rate"].rstrip("0"), "maturity": drawdown["term.end"],
        "interest_from": drawdown["occurred_at"][:10], "cutoff": "2099-12-31", "payments": paid,
        "schedule": [{"due": day, "principal": fen} for day, fen in plan if fen != "0.00"],
        "accelerated_on": early[0] if early else None}
    answer = json.loads(subprocess.run([PROGRAM, "calc", "claim", "--json"], text=True, check=False,
                                       input=json.dumps(question), capture_output=True).stdout)
    return answer, told["loan.repayment"]


def check_ledger(check, number, loan):
    """The bank's account of the repayments is that of the claim."""
    answer, repaid = claim(loan)
    splits = [step["split"] for step in answer.get("steps", []) if step["kind"] == "payment"]
    check(f"{number}: the claim agrees with the ledger", not answer.get("errors")
          and answer["principal"] == repaid[-1]["balance"] and len(splits) == len(repaid)
          and all(split[part] == r[part] for split, r in zip(splits, repaid)
                  for part in ("principal", "interest", "penalty", "compound")), answer)


def check_defaults(check, folder):
    facts = json.loads((folder / "overdue/suit-facts.json").read_text(encoding="utf-8"))
    records = records_of(folder, [matter["contract_no"] for matter in facts["matters"]])
    check("loans are in default", len(records) == 12)
    settled = json.loads((folder / "decided/plan.json").read_bytes())["settled"]["contract"]
    for number, loan in records.items():
        reports = [r for of_kind in loan.values() for r in of_kind]
        check(f"{number}: fixed when it arose", len(reports) > 20 and all(
            r["result"] == "valid" and r["times"]["late"] is False for r in reports))
        check(f"{number}: a notice arrived", any(
            n["disclosed"].get("file/2") for n in loan["loan.notice"]))
        if number != settled:  # whose ledger follows the 调解书
            check_ledger(check, number, loan)


def statuses(folder):
    """What the court said last, by suit."""
    return {path.parent.name: json.loads(path.read_text(encoding="utf-8"))
            for path in folder.glob("cases/*/filing.json")}


def check_cases(check, folder):
    cases = statuses(folder)
    check("four suits, each with its papers", len(cases) == 4 and all(
        {p.name for p in (folder / "cases" / case).iterdir()} >= PAPERS for case in cases), cases)
    numbers = {s["case_number"] for s in cases.values()}
    check("each has a case number of its court", len(numbers) == 4
          and all(s["court"] in s["case_number"] for s in cases.values()), cases)
    check("all evidence matches the court's copy", all(
        s["evidence"] and {e["result"] for e in s["evidence"]} == {"matches"}
        for s in cases.values()), cases)
    check("and was fixed on its day, as were the records beneath the papers", all(
        {e["fixing"]["short"] for e in s["evidence"]} == {"当日存证", "原始记录当日存证"}
        for s in cases.values()), cases)


def check_court_days(check):
    def is_in_order(today):
        filed, decided, paid = court_days(today)
        answer_by = working_day(working_day(filed + timedelta(2)) + timedelta(15))
        appeal_by = working_day(decided + timedelta(15))
        return (shared_days(today)[3] < filed and answer_by < decided and appeal_by < paid < today
                and today + timedelta(7) < paid + timedelta(25))

    wrong = [day for n in range(4 * 365) if not is_in_order(day := date(2026, 1, 1) + timedelta(n))]
    check("on any day, the days in court leave each period its time", not wrong, wrong)


def check_decided(check, folder, port):
    passwords = dict(map(str.split, (folder / "accounts").read_text("utf-8").splitlines()))
    plan = json.loads((folder / "decided/plan.json").read_bytes())
    judge, officer = PageClient(port + 8, "court"), PageClient(port + 7)
    judge.start_session(user="court-judge", password=passwords["court-judge"])
    officer.start_session(user="yu", password=passwords["yu"])
    suits = {s["contract_no"]: s["reference"] for s in officer.call("GET", "suits")[1]["suits"]}
    for outcome, word in (("judged", "判决"), ("settled", "调解书")):
        suit, person = suits[plan[outcome]["contract"]], plan[outcome]["person"]
        case = judge.call("GET", f"cases/ccb.sd/{suit}")[1]
        decision, debt = case["decision"], officer.call("GET", f"suits/{suit}/judged")[1]["debt"]
        check(f"{outcome}: in force, compared with its paper, and partly paid",
              (decision["word"], decision["on"]) == (word, plan["days"]["decided"])
              and decision["stage"] == "confirmed" and case["operative"]["confirmed"]["is_compared"]
              and debt["effective_on"] == decision["force_on"]
              and debt["recovered"] == plan[outcome]["paid"] and not debt["is_paid"], (case, debt))
        days = {e["what"]: e.get("on") for e in officer.call("GET", f"suits/{suit}")[1]["history"]}
        check(f"{outcome}: the bank's history has each step under its own day",
              days["登记立案"] < days["送达被告"] < days["作出裁判"] <= days["裁判生效"]
              == decision["force_on"], days)
        phone = PageClient(port + 29, "phone")
        phone.start_session(id_number=person, password=passwords[person])
        loan = phone.call("GET", "home")[1]["loans"][0]
        check(f"{outcome}: the phone asks for the rest",
              loan["pay"]["amount"] == debt["owed"]["total"], loan)
    stages = str(officer.call("GET", f"suits/{suit}/judged")[1]["stages"])
    check("one instalment is paid and one is to come, and the ledger agrees",
          [one["state"] for one in loan["instalments"]] == ["paid", "open"]
          and stages.count("元，已付") == 1 and Decimal(debt["owed"]["principal"])
          == Decimal(debt["given"]["principal"]) - Decimal(debt["came_in"][0]["principal"]), debt)


def check_books(check, folder, port):
    passwords = dict(map(str.split, (folder / "accounts").read_text("utf-8").splitlines()))
    officer = PageClient(port + 7)
    officer.start_session(user="yu", password=passwords["yu"])
    [loan] = until(lambda: [one for one in officer.call("GET", "suits")[1]["loans"]
                            if one.get("books_on")])
    request = {"loans": [loan["id"]], "decisions": {"not_due": "以起诉状宣布提前到期"}}
    [draft] = until(lambda: officer.call("POST", "drafts", request)[1]["drafts"],
                    lambda drafts: not drafts[0].get("waits"))
    page = officer.call("GET", f"suits/{draft.get('reference', loan['id'])}")[1]
    stops = [one for one in page["findings"] if one["grade"] == "stop"]
    check("the imported loan is sued on its balance",
          page.get("total") == "449496.63" and not stops, (draft, stops))


def check_draft(check, judge, case, contest):
    for one in contest["issues"] + contest["liabilities"]:
        if one["is_open"]:
            judge.call("POST", f"{case}/findings", {"act": "save", "issue": one["key"],
                                                    "result": one.get("claimed", "proved"),
                                                    "text": "收条没有银行的印章"})
    judge.call("POST", f"{case}/findings", {"act": "adopt", "keys": [
        r["key"] for r in contest["recorded_repayments"] if r["ruling"] == "open"]})
    status, draft = judge.call("GET", f"{case}/judgment.docx")
    check("after the findings the judge downloads the draft", status == 200 and all(
        words in zipfile.ZipFile(io.BytesIO(draft)).read("word/document.xml").decode()
        for words in ("收条没有银行的印章", "还款30,000.00元")), draft)


def check_contested(check, folder, port):
    """Follows the README's tour with the accounts that the demonstration prints."""
    number, _, guarantor, *_ = (folder / "contested").read_text("utf-8").split()
    suit = next(name for name, s in statuses(folder).items() if s["case_number"] == number)
    passwords = dict(map(str.split, (folder / "accounts").read_text("utf-8").splitlines()))
    judge, officer = PageClient(port + 8, "court"), PageClient(port + 7)
    phone = PageClient(port + 29, "phone")
    judge.start_session(user="judge", password=passwords["judge"])
    officer.start_session(user="yu", password=passwords["yu"])
    phone.start_session(id_number=guarantor, password=passwords[guarantor])
    contest = judge.call("GET", f"cases/ccb.sd/{suit}/contest")[1]
    check("the judge has the borrower's objection and receipt",
          "银行没有记账" in str(contest["issues"]) and "还款收条" in str(contest), contest)
    pages = {name: officer.call("GET", f"suits/{name}")[1] for name in statuses(folder)}
    results = {name: (page["records"]["result"], [r["kind"] for r in page["records"]["repayments"]])
               for name, page in pages.items()}
    check("the court has all records of each suit, and this one has a later repayment",
          results == {name: ("whole", ["later"] * (name == suit)) for name in pages}, results)
    [balance] = pages[suit]["balances"]
    check("which does not make the books differ from the claim", balance["own"] == balance["ours"],
          balance)
    check_draft(check, judge, f"cases/ccb.sd/{suit}", contest)
    until(lambda: officer.call("GET", f"suits/{suit}/timeline")[1].get("defendant_papers"),
          lambda arrived: arrived and len(arrived["papers"]) == 2)
    shown = phone.call("GET", f"suits/{suit}")[1]
    check("the guarantor can still answer at the court's page", shown["standing"]["may_answer"]
          and shown["court"]["party_page"] == f"http://127.0.0.1:{port + 9}/party", shown)


def check_screen(check, folder, said, account):
    lines = said.replace(str(folder), "var/demo").splitlines()
    columns = max(sum(1 if c.isascii() else 2 for c in line) for line in lines)
    check("what it prints fits one screen", len(lines) < 24 and columns <= 80, said)
    passwords = dict(map(str.split, (folder / "accounts").read_text("utf-8").splitlines()))
    check("it ends with one address and its account", said.count("http://") == 1
          and f"{account} {passwords['yu']}" in lines[-3], said)
    steps, guide = (folder / "steps.txt").read_text("utf-8"), folder / "guide.txt"
    check("the three reports are saved, and no password with them",
          steps.count(" verify --policy ") >= 3
          and not any(password in steps for password in passwords.values()), steps[-3000:])
    check("the other accounts are in a file that only its owner reads",
          passwords["judge"] in guide.read_text("utf-8") and guide.stat().st_mode & 0o777 == 0o600)


def check_english(check, folder, said):
    def chinese(text):
        return re.findall(r"[^\x00-\x7f]+", text)
    check("only the labels to look for on the page are Chinese",
          chinese(said) == ["诉讼案件", "可起诉"], said)
    guide = re.sub(r"\S+民初\d+号", "", (folder / "guide.txt").read_text("utf-8"))
    check("the guide is English, apart from case numbers", chinese(guide) == ["签名接口"], guide)


def check_signed_push(check, guide, port):
    push, variables = guide.read_text("utf-8").partition("签名接口：")[2].splitlines()[1:3]
    done = subprocess.run(["bash", "-ec", f'{push}\n{variables}\necho "$BANK_URL ${{VKEY%%+*}}"'],
                          capture_output=True, text=True, check=False)
    check("the printed command pushes a signed record to the fixed port", done.returncode == 0
          and "\n201\n" in done.stdout and "signature-input: " in done.stdout
          and done.stdout.endswith(f"http://127.0.0.1:{port + 19} core.demo\n"), done)


def check_second_start(check, folder, environment):
    cases, log = statuses(folder), folder.with_name("again.log")
    environment = {**environment, "ONCE": "", "LC_ALL": "", "LC_MESSAGES": ""}
    with open(log, "wb") as out, subprocess.Popen(
            [ROOT / "tools/run-demo.sh"], env=environment, stdout=out, stderr=out,
            stdin=subprocess.DEVNULL) as demo:
        try:
            said = until(lambda: log.read_text("utf-8", errors="replace"),
                         lambda text: "Ctrl-C" in text or demo.poll() is not None, seconds=600)
            steps = (folder / "steps.txt").read_text("utf-8")
            if check("again: nothing is handed in twice", demo.poll() is None
                     and "已有" not in steps and statuses(folder) == cases, said[-2000:]):
                check_screen(check, folder, said, "账号 yu，密码")
                check_contested(check, folder, int(environment["BASE_PORT"]))
                check_decided(check, folder, int(environment["BASE_PORT"]))
                check_books(check, folder, int(environment["BASE_PORT"]))
                check_signed_push(check, folder / "guide.txt", int(environment["BASE_PORT"]))
        finally:
            demo.terminate()


def check_make_run(check, suite, device=""):
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name) / "demo"
        environment = {**os.environ, "GUZHENG": PROGRAM, "SUITE": suite, "ONCE": "1", "LOANS": "2",
                       "BASE_PORT": str(free_ports(30)), "FOLDER": str(folder), "DATABASE": ENGINE,
                       "DEVICE": device,
                       "LC_ALL": "C.UTF-8", "LANG": "zh_CN.UTF-8",  # The second start has only LANG
                       "ASAN_OPTIONS": "verify_asan_link_order=0"}  # libfaketime comes before it

        def start():
            return subprocess.run([ROOT / "tools/run-demo.sh"], env=environment, text=True,
                                  capture_output=True, check=False, stdin=subprocess.DEVNULL)
        first = start()
        if check("make run", first.returncode == 0, first.stdout[-2000:] + first.stderr[-2000:]):
            check_screen(check, folder, first.stdout + first.stderr, "as yu, password")
            check_english(check, folder, first.stdout + first.stderr)
            check_defaults(check, folder)
            check_cases(check, folder)
            check_second_start(check, folder, environment)
            if device:
                left = plain_keys(folder / "bank", *folder.glob("court-*"))
                check("only the key that decrypts is a file", left == ["seal.pem"], left)
            check(f"it ran on {ENGINE}, and has left no server running",
                  any(folder.rglob("*.sqlite")) == (ENGINE == "sqlite")
                  and not any(folder.rglob("postmaster.pid")))
            environment["DATABASE"] = "postgres" if ENGINE == "sqlite" else "sqlite"
            other = start()
            check("the other engine is refused in this folder",
                  other.returncode == 1 and f"DATABASE={ENGINE}" in other.stderr, other.stderr)


def main():
    check = Checks()
    suite = sys.argv[1] if len(sys.argv) > 1 else "gm"
    if suite == "device":
        check_make_run(check, "gm", device="1")
        check.finish()
    with Consortium(suite) as chain, Consortium(suite) as stranger:
        chain.start_all()
        batch, spoilt = chain.batch(loans=12, spoil=5)
        answer = chain.submit(batch)
        check("all good rows accepted", answer and count(answer, "accepted")
              == rows(batch) - len(spoilt), answer)
        check("all bad rows refused", answer and count(answer, "refused") == len(spoilt), answer)
        again = chain.submit(batch)
        check("the same batch again: nothing new", again and count(again, "accepted") == 0, again)
        folder = chain.certificates()
        made = sorted(folder.glob("*.gzcert"))
        check("a certificate each", len(made) == rows(batch) - len(spoilt), len(made))
        with_original = sorted(p for p in (folder / "files").iterdir())
        certificate = folder / (with_original[0].name + ".gzcert")
        original = next(with_original[0].iterdir())
        status, report = chain.verify(certificate, original)
        check("a contract's certificate is valid", status == 0, report)
        status = run("verify", "--policy", chain.policy, folder).returncode
        check("the folder is valid as a set", status == 0, status)
        Tamper(chain.folder, chain.policy, check, certificate, original).all(stranger.policy)
        check("all four stop when asked", chain.stop_all() == [0, 0, 0, 0])
        check_files(chain, check)
    check_court_days(check)
    check_make_run(check, suite)
    check.finish()


if __name__ == "__main__":
    main()
