"""A bank whose loans come from a sheet of balances, and whose robots have flows of its own."""
import shutil
from pathlib import Path

from support.bank.case_commands import PASSWORDS
from support.bank.importing_bank import ImportingBank
from support.consortium import PROGRAM, ROOT, run
from support.robots.fake_robot import FakeRobot
from support.waiting import settle, until

from documents import TEMPLATE_VERSION, TEMPLATES
from old_loans import NUMBERS, address
from parties import OWNER

ENGINE = Path(PROGRAM).resolve().with_name("recognition")
HAS_ENGINE = (ENGINE / ".packages").exists()


def sheet_row(contract, borrower, books_day, **cells):
    """A matured loan with a principal of 95,000.00. It has no note number and no day of default."""
    return {"协议号": contract, "用信主体": borrower, "证件号": NUMBERS[borrower],
            "联系地址": address(borrower), "网点": "青棠支行", "签约日": "2025-08-10",
            "投放（万元）": "10", "起息日": "2025-08-10", "止息日": "2026-08-10",
            "执行利率": "7.2%",
            "逾期加收比例": "50%", "偿还方式": "先息后本", "数据日期": str(books_day),
            "结欠本金": "95000.00", "表内外挂账": "1779.27", "主担保方式": "信用",
            "授信额度": "100000", "额度起始日": "2025-08-10", "额度到期日": "2026-08-10",
            "合同模板": TEMPLATES[OWNER][0], "合同版本": TEMPLATE_VERSION} | cells


class CollectingBank(ImportingBank):
    """`flows` maps the name of each system to its flow's text, and `login` is the robots' account
    file."""

    def __init__(self, chain, flows, login="地址: http://127.0.0.1:1/\n用户: r\n"):
        self.flows = chain.chain / "bank/flows"
        self.flows.mkdir()
        for name in ("words.yaml", "suit-terms.yaml"):
            shutil.copy(ROOT / "flows" / name, self.flows)
        for at, text in enumerate(flows.values()):
            (self.flows / f"own-{at}.yaml").write_text(text, "utf-8")
        with open(chain.chain / "bank/config.yaml", "a", encoding="utf-8") as config:
            config.write(f"recognition: {ENGINE}\n")
        super().__init__(chain)
        self.worker = FakeRobot(chain.socket, None, None, None)
        account = chain.folder / "login"
        account.touch(0o600)
        account.write_text(login, "utf-8")
        for system in flows:
            made = run("robot", "account", system, "r", "--by", "test", "--account", account,
                       "--socket", chain.socket)
            assert made.returncode == 0, made.stderr

    def collect(self, contract, work, seconds=200):
        """Asks the robots, calls `work`, and returns the page of what they have collected."""
        path = f"loans/{self.loan_id(contract)}/collected"
        before = self.officer.must_send(path)["record"]
        asked = self.worker.call("collect", user="yu", password=PASSWORDS["yu"],
                                 contracts=[contract])
        assert asked["asked"] == 1, asked
        work()
        return until(lambda: self.officer.must_send(path), lambda page: page["record"] != before,
                     seconds=seconds)

    def findings(self, contract, **decisions):
        """Drafts the suit, and returns its findings by code."""
        settle()
        path = f"suits/{self.loan_id(contract)}/draft"
        self.drafted = until(lambda: self.officer.must_send(path, {"decisions": decisions}),
                             lambda said: "unpublished" not in str(said)
                             and said["outcome"] != "waiting")
        return {one["code"]: one for one in self.drafted["findings"]}
