"""The drill `load`: intake, cosigning, drafting, filing and pages at the same time."""
import json
import math
import threading
import time
from collections import defaultdict
from collections.abc import Callable
from functools import partial

from demo_stage import DemoStage
from load import EVENTS_A_LOAN, RECEIPTS, Acknowledged, Load, invent_event
from page_session import PageSession
from play import OVERTIME_S, Play
from scenario import Scenario
from stage import StepError, wait_until

SENDERS = 8
PAGE_EVERY_S = 3
PAGES = ("today", "suits", "filings", "notices", "publishing")
# Seconds for 99 % of the operations. Cosigning and pages have the thresholds of their alarms.
TARGETS = {"记录受理": 1.0, "记录固证": 5.0, "网页查询": 1.0, "起草并复核": 30.0, "法院收件": 60.0}


class LoadTest(Play):
    """Each operation is timed from when it was due, so a backlog counts as waiting."""

    stage: DemoStage
    heading = "压力测试报告"
    scope = ("测试在一台机器上、对新建的虚构银行和法院进行，未使用本行的数据与密钥。各进程与负载"
             "共用这台机器，使用 SQLite。结果不含网关、请求签名、网络、电子印章和存量数据的影响。")

    def __init__(self, stage: DemoStage, tell: Callable[[str], None], size: dict[str, int]) -> None:
        title = "每秒 {rate} 条记录，持续 {seconds} 秒".format_map(size)
        super().__init__(Scenario("load", title, False, TARGETS, []), stage, tell)
        self.size = size
        self.times: dict[str, list[float]] = defaultdict(list)
        self.failures: list[str] = []
        self.finished: list[int] = []
        self.planned = 0
        self.threads: list[threading.Thread] = []

    def play_steps(self) -> None:
        self.stage.create()
        self.stage.connect_platform()
        self.stage.start(["court"])  # before the bank, which backs off from a silent court
        contracts = self.stage.open_with_overdue_loans(self.size["loans"])
        for role in ("officer", "reviewer"):
            self.stage.add_staff(role, role)
        session = PageSession(self.stage, "officer")
        RECEIPTS.mkdir()
        self.note_course(f"启动虚构的银行、三家法院和受理平台，载入 {len(contracts)} 笔逾期贷款")
        seconds, users = self.size["seconds"], self.size["users"]
        self.note_course(f"开始推送，同时有 {users} 人查询，并起诉这些贷款")
        self.spread(self.size["rate"] * seconds, SENDERS, self.push_record)
        self.spread(seconds, 1, self.watch_cosigning)
        self.spread(math.ceil(users * seconds / PAGE_EVERY_S), users, partial(self.read, session))
        self.spread(len(contracts), 2, partial(self.sue, contracts))
        for thread in self.threads:
            thread.join()
        self.judge()
        self.note_course(self.do_check(["no_record_lost", "certificates_verify", "chain_agrees"]))

    def spread(self, count: int, workers: int, operate: Callable[[int, float], None]) -> None:
        """Starts this many operations, evenly over the test's duration."""
        began, seconds = time.monotonic(), self.size["seconds"]

        def work(first: int) -> None:
            for number in range(first, count, workers):
                due = began + seconds * number / count
                if (self.load.is_over.wait(max(due - time.monotonic(), 0))
                        or time.monotonic() > began + seconds + OVERTIME_S):
                    return
                try:
                    operate(number, due)
                    self.finished.append(number)
                except (StepError, OSError) as error:
                    self.failures.append(str(error))
        self.planned += count
        for first in range(workers):
            self.threads.append(threading.Thread(target=work, args=[first], daemon=True))
            self.threads[-1].start()

    def note_time(self, what: str, since: float) -> None:
        self.times[what].append(time.monotonic() - since)

    def push(self, number: int) -> Acknowledged:
        sender = Load(self.load.port)  # one Load sends only one record at a time
        if not sender.push(json.dumps(invent_event(number)).encode()):
            raise StepError("银行未受理推送的记录")
        self.load.acknowledged.append(sender.acknowledged[0])
        return sender.acknowledged[0]

    def push_record(self, number: int, due: float) -> None:
        self.push(number)
        self.note_time("记录受理", due)

    def watch_cosigning(self, number: int, _: float) -> None:
        """Follows one further record a second, with a number beyond those of the load."""
        record = self.push(self.size["rate"] * self.size["seconds"] * EVENTS_A_LOAN + number)
        if not wait_until(lambda: self.load.state_of(record) == "published", OVERTIME_S):
            raise StepError(f"记录 {record.id} 超过 {OVERTIME_S} 秒仍未固证")
        self.note_time("记录固证", record.sent_at)

    def read(self, session: PageSession, number: int, due: float) -> None:
        session.call(PAGES[number % len(PAGES)])
        self.note_time("网页查询", due)

    def sue(self, contracts: list[str], number: int, due: float) -> None:
        officer = partial(self.stage.act, "officer", "case")
        reference = officer("draft", contracts[number])["drafts"][0]["reference"]
        self.stage.act("reviewer", "case", "approve", reference, "--confirm")
        self.note_time("起草并复核", due)
        approved = time.monotonic()
        officer("file", reference)

        def has_receipt() -> bool:
            time.sleep(0.5)  # each look checks a password, which would add to the load
            return any(f["status"] for f in officer("status", reference)["suits"][0]["filings"])
        if not wait_until(has_receipt, TARGETS["法院收件"] + OVERTIME_S):
            raise StepError(f"{reference} 未收到法院的回执")
        self.note_time("法院收件", approved)

    def judge(self) -> None:
        for what, target_s in TARGETS.items():
            times = sorted(self.times[what])
            took_s = round(times[math.ceil(0.99 * len(times)) - 1], 3) if times else None
            self.expectations.append({
                "what": f"{what}（{len(times)} 次，99% 分位）", "since": "每次操作应开始时",
                "count": len(times), "target_s": target_s, "took_s": took_s,
                "is_met": took_s is not None and took_s <= target_s})
        self.note_check("all_served", "全部操作均已完成", len(self.finished) == self.planned,
                        f"计划 {self.planned} 次，完成 {len(self.finished)} 次"
                        + "".join(f"；首次失败：{text[:200]}" for text in self.failures[:1]))
