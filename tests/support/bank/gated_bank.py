"""A monthly bank with every way to court: a mock platform, an electronic seal, and robots that the
test plays."""
import subprocess
import sys
import time
from urllib.parse import quote

from support.bank.case_commands import PASSWORDS, CaseCommands
from support.bank.filing_bank import FilingBank
from support.bank.monthly_bank import BORROWER, LOANS, MonthlyBank, loan_row, scans_of
from support.consortium import ROOT, free_ports, run
from support.loans.scripted_loan import StaffClient
from support.robots.fake_robot import FakeRobot
from support.waiting import settle, until
from support.year.simulation import append_lines

from oldsystems.seal import TOKEN

WEBSITE, WEBSITE_COURT = "法院立案网站", "云汀市望海区人民法院"
SYSTEMS = ("信贷台账", "客户系统", "影像平台")
PRINCIPAL = "150000.00"


def balances(day, contracts, branch):
    return [loan_row(one, 余额基准日=day, 本金余额=PRINCIPAL, 欠息="0", 欠罚息="7875",
                     经办支行=branch, 借款人电话="15400000001") for one in contracts]


def correct_court(officer, loan_or_suit, court):
    """Uses the button that the case page offers. Returns (status, answer)."""
    def acts(value):
        if isinstance(value, dict) and value.get("with", {}).get("member") == "court":
            yield value
        elif isinstance(value, (dict, list)):
            for one in value.values() if isinstance(value, dict) else value:
                yield from acts(one)

    [act] = acts(officer.must_send(f"suits/{loan_or_suit}/facts"))
    return officer.send(f"suits/{loan_or_suit}/events",
                        act["with"] | {"act": "correct", "value": court, "source": "合同原件"})


class GatedBank(FilingBank, MonthlyBank):
    def __init__(self, chain):
        # MonthlyBank would start the courts' real platform, which cannot be made to fail.
        CaseCommands.__init__(self, chain)
        self.connect_court()
        self.port, self.suits, self.incident = free_ports(1), {}, None
        append_lines(self.config, f"pages_port: {self.port}")
        self.start_seal_service()
        self.set_up()
        self.chief, self.operator = (StaffClient(self.port, self.config, role, role)
                                     for role in ("chief", "operator"))
        self.sign_in()
        self.robot = FakeRobot(chain.socket, None, None, None)
        for system in (*SYSTEMS, WEBSITE):
            self.robot.call("account", system=system, name="lian", by="test", values={
                "地址": "http://127.0.0.1:1/", "用户": "lian", "密码": "Lian@2026"})
        permitted = run("robot", "permission", WEBSITE, "--by", "test", "--document", "1号",
                        "--hours", "00:00-24:00", "--every-day", "--rate", 100,
                        "--socket", chain.socket)
        assert permitted.returncode == 0, permitted.stderr

    def sign_in(self):
        super().sign_in()
        self.chief.sign_in()
        self.operator.sign_in()

    def start_seal_service(self):
        port, token = free_ports(1), self.chain.folder / "seal.token"
        self.seal = subprocess.Popen(
            [sys.executable, ROOT / "sandbox/seal.py", "--port", str(port),
             "--state", self.chain.folder], stdout=subprocess.PIPE, text=True)
        assert self.seal.stdout
        token.write_text(TOKEN + "\n")
        append_lines(self.config, f"seal_url: http://127.0.0.1:{port}/qz/seal",
                     f"seal_token_file: {token}",
                     f"seal_roots: {self.seal.stdout.readline().strip()}")

    def close(self):
        self.seal.kill()
        self.seal.wait()
        self.court.close()

    def lend(self, contracts, branch="青棠支行", day="2026-09-30"):
        self.carry_out(LOANS, balances(day, contracts, branch), scans_of(contracts))

    def sue(self, contract, *, on_website=False):
        """Drafts the loan's suit, and returns its reference."""
        suit = self.suits[contract] = self.draft(contract)["reference"]
        if on_website:
            answers = self.chain.folder / "answers.json"
            answers.write_text(f'{{"court": "{WEBSITE_COURT}"}}', encoding="utf-8")
            assert (said := self.ask("yu", "draft", contract, "--answers", answers))[0] == 0, said
        return suit

    def file(self, suit):
        """Returns the refusal, or None."""
        said = self.officer.must_send("filings/site", {"references": [suit]})
        return next((one["why"] for one in said["refused"]), None)

    def filing(self, suit):
        return self.ask("yu", "status", suit)[1]["suits"][0]["filings"][0]

    def page(self, suit, staff=None):
        return (staff or self.officer).must_send(f"suits/{quote(suit)}")

    def set_line(self, *, is_up):
        self.court.before_upload = lambda _digest: is_up

    def stop_business(self):
        if not self.incident:
            self.incident = self.operator.ask(
                "incidents", {"act": "open", "reason": "线路中断", "leaked": "1"})["number"]
        self.chief.ask(f"incidents/{self.incident}/events", {"act": "stop_new", "reason": "排查"})

    def resume_business(self):
        self.operator.ask(f"incidents/{self.incident}/events",
                          {"act": "resume_new", "reason": "已恢复"})

    def release(self, suit, staff=None):
        return (staff or self.reviewer).send(f"suits/{suit}/review", {
            "act": "release", "version": self.page(suit)["version"], "reason": "时效将满"})

    def lease(self, browser="site"):
        return self.robot.call("lease", browser=browser, version="played").get("task")

    def report(self, task, act, **more):
        self.robot.lease = task["lease"]
        return self.robot.call(act, task=task["id"], steps=[], **more)

    def read_ledger(self, contracts, principal):
        """Has the robots read this principal. No filing task may be ready to start."""
        paths = [f"loans/{self.loan_id(one)}/collected" for one in contracts]
        before = [self.officer.must_send(path)["record"] for path in paths]
        asked = self.robot.call("collect", user="yu", password=PASSWORDS["yu"], contracts=contracts)
        assert asked["asked"] == len(contracts), asked
        for _ in range(len(SYSTEMS) * len(contracts)):
            task = until(lambda: self.lease("reader"))
            loan = {"合同编号": task["parameters"]["合同编号"], "借款人": BORROWER,
                    "贷款余额": principal}
            reading = {"title": "贷款详情", "at": int(time.time() * 1000), "picture": 0,
                       "fields": [{"name": name, "value": value} for name, value in loan.items()]}
            found = {"values": {"合同": loan}, "readings": [reading]}
            self.report(task, "end", outcome="done", result={
                "values": {}, "readings": [], "unknown": []} | (
                    found if task["flow"] == "loan-ledger" else {}))
        for path, record in zip(paths, before, strict=True):
            until(lambda path=path: self.officer.must_send(path)["record"],
                  lambda now, record=record: now != record)
        settle()
