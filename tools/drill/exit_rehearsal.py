"""`guzheng exit --rehearse`: an invented bank ends the service by the commands of a real exit."""
import csv
import json
import shutil
import sqlite3
import time
from collections.abc import Callable
from contextlib import closing
from datetime import datetime, timedelta
from pathlib import Path

from demo_stage import HOME, DemoStage
from load import BEIJING
from play import Play
from scenario import Scenario
from stage import KEYS, START_S, StepError, wait_until
from stranger import is_whole, verify_folder, verify_package

EXPORT, OPENED, REOPENED = Path("export"), Path("opened"), Path("reopened")
OVERDUE_LOANS = 9
# A public notice counts after 45 days, and the agreement ends 30 days later. Each has a day to
# spare, because the rehearsal may pass midnight.
TOLD_DAY, LAST_DAY = 46, 77
EXPORT_TARGET_S = 900


def read_customers() -> set[str]:
    """Their identity numbers, taken from the batch files and not from the bank."""
    return {row["证件号码"] for path in HOME.rglob("party_*.txt")
            for row in csv.DictReader(path.read_text("gb18030").splitlines(), delimiter="|")
            if row.get("证件号码")}


def query_number(sql: str) -> int:
    with closing(sqlite3.connect(f"file:{HOME}/bank/bank.sqlite?mode=ro", uri=True)) as database:
        return int(database.execute(sql).fetchone()[0])


def count_indexed_customers() -> int:
    """A background job indexes new customers, and a notice reaches only those that it knows."""
    return query_number("SELECT count(DISTINCT person) FROM person_loan")


def are_cosignatures_stored() -> bool:
    """A background job stores a cosignature after the status has shown it, and the exit's steps
    count only stored ones."""
    return query_number("SELECT count(*) FROM place WHERE log_index + count >"
                        " (SELECT coalesce(max(size), 0) FROM publication)") == 0


class ExitRehearsal(Play):
    stage: DemoStage
    heading = "退出演练报告"
    scope = ("演练对新建的虚构银行和三家虚构法院进行，未使用本行的数据与密钥。通知期以拨快各进程的"
             "时钟代替。向监管部门报告、公告和实物交接只登记，不实际办理；虚构的贷款均在保存期内，"
             "因此全部封存，没有销毁。")

    def __init__(self, stage: DemoStage, tell: Callable[[str], None], loans: int) -> None:
        scenario = Scenario("exit", f"{loans} 笔贷款", False, {}, [])
        super().__init__(scenario, stage, tell)
        self.loans, self.records = loans, 0

    def count_acknowledged(self) -> int:
        return self.records

    def play_steps(self) -> None:
        self.open_bank()
        self.give_notice()
        self.sign("operator", "shut", "演练记录", "终止服务")
        early = self.stage.ask("exit", "sign", "step=exported", "proof=export-1", "--user",
                               "operator", typed=self.stage.password)
        self.note_check("export_is_needed", "未导出时不能签署导出步骤", "导出报告" in early.stderr,
                        "签署被拒绝" if early.returncode else "签署被接受")
        proof = self.export()
        self.sign("operator", "exported", proof, "导出证据")
        self.stage.must("keepers", "seal", "--config", self.stage.config("bank"), "--to", KEYS)
        self.stage.must("exit", "open", EXPORT / "evidence.gzexport", "--folder", OPENED,
                        "--key", KEYS / "keeper-1.pem")
        self.sign("chief", "handed_over", "演练交接单", "移交档案")
        self.sign("operator", "deleted", proof, "清理数据")
        self.sign("chief", "finished", proof, "完成退出")
        self.wait_published()
        self.stage.must("certificate", "--all", "--every", "-o", OPENED / "certificates")
        self.stage.stop_all()
        shutil.move(self.stage.folders["bank"], "retired-bank")
        self.note_course("补出最后几条记录的证书，停止银行和法院的全部进程，移走银行的目录")
        self.check_packages()
        self.check_archives()
        self.note_course("第三方仅凭导出的文件和信任策略核验完毕")

    def open_bank(self) -> None:
        self.stage.create()
        self.stage.make_archive_keys()
        self.stage.open_with_overdue_loans(min(self.loans, OVERDUE_LOANS))
        if self.loans > OVERDUE_LOANS:
            self.stage.generate("make_portfolio.py", self.loans - OVERDUE_LOANS, HOME / "batch")
            self.stage.must("submit", "--wait", HOME / "batch")
        for role in ("chief", "operator"):
            self.stage.add_staff(role, role)
        customers = len(read_customers())
        if not wait_until(lambda: count_indexed_customers() >= customers, START_S):
            raise StepError("银行未能登记全部客户：原因见 logs/bank.log")
        self.note_course(f"启动虚构的银行和三家法院，载入 {self.loans} 笔贷款")

    def give_notice(self) -> None:
        last_day = datetime.now(BEIJING).date() + timedelta(days=LAST_DAY)
        self.stage.act("chief", "exit", "plan", f"last_day={last_day}", "reason=退出演练（虚构）")
        self.sign("operator", "frozen", "演练记录", "停办新业务")
        self.stage.act("operator", "exit", "notify", "way=app")
        self.note_course(f"通知全部客户：服务于 {last_day} 终止")
        self.stage.restart_later(TOLD_DAY)
        self.stage.act("operator", "exit", "receipt", "way=published")
        self.note_course(f"第 {TOLD_DAY} 天：公告期满")
        self.stage.restart_later(LAST_DAY)
        self.note_course(f"第 {LAST_DAY} 天：全部客户的服务协议终止")

    def wait_published(self) -> None:
        def is_published() -> bool:
            if status := self.stage.status():
                self.records = status["records"]["total"]
            return bool(status and status["records"]["published"] == self.records)
        if not wait_until(lambda: is_published() and are_cosignatures_stored(), START_S):
            raise StepError("有记录始终未能固证：原因见 logs/bank.log")

    def when_published(self, action: Callable[[], object]) -> None:
        """The bank refuses some steps while a record awaits cosigning, and its own jobs may add one
        at any moment. So a refused step is tried once more."""
        self.wait_published()
        try:
            action()
        except StepError:
            self.wait_published()
            action()

    def sign(self, user: str, step: str, proof: str, caption: str) -> None:
        self.when_published(
            lambda: self.stage.act(user, "exit", "sign", f"step={step}", f"proof={proof}"))
        self.note_course(f"签署：{caption}")

    def export(self) -> str:
        """Returns the number of the export's report."""
        began = time.monotonic()
        self.when_published(lambda: self.stage.must("exit", "export", "--folder", EXPORT))
        took_s = round(time.monotonic() - began, 1)
        self.expectations.append({"what": "导出证据包、证书和封存的档案", "since": "开始导出",
                                  "target_s": EXPORT_TARGET_S, "took_s": took_s,
                                  "is_met": took_s <= EXPORT_TARGET_S})
        return str(json.loads((EXPORT / "report.json").read_bytes())["number"])

    def check_packages(self) -> None:
        customers = read_customers()
        owners = [verify_package(self.stage, page) for page in OPENED.glob("customers/*.html")]
        self.note_check("packages_verify", "每位客户都有本人的证据包，且通过核验",
                        bool(owners) and set(owners) == customers,
                        f"客户 {len(customers)} 人，证据包 {len(owners)} 份，"
                        f"有效 {len(customers.intersection(owners))} 份")

    def check_archives(self) -> None:
        reports = verify_folder(self.stage, OPENED / "certificates")
        valid = sum(map(is_whole, reports))
        self.records = max(self.records, len(reports))
        self.lost = self.records - valid
        self.note_check("certificates_verify", "档案中的证书及原件均通过核验", self.lost == 0,
                        f"应有 {self.records} 份，有效 {valid} 份")
        config = REOPENED / "config.yaml"
        self.stage.must("restore", EXPORT, "--folder", REOPENED, "--key", KEYS / "backup.pem")
        self.stage.must("keepers", "recover", "--config", config, "--key", KEYS / "keeper-2.pem",
                        "--from", KEYS)
        done = self.stage.ask("fsck", "--config", config)
        self.note_check("archive_opens", "保管人能打开封存的档案", done.returncode == 0,
                        "恢复后逐条核查，无损坏" if done.returncode == 0
                        else (done.stdout + done.stderr)[-300:])
