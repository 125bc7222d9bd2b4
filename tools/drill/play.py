"""The verbs of a scenario, played one after another on the stage."""
import contextlib
import json
import shlex
import signal
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from checks import Checks
from load import Load
from scenario import BANK_NODE, COLOURS, COURTS, Scenario
from small_disk import disk_fill
from stage import BANK_MACHINE, BANK_NAME, KEYS, START_S, Stage, StepError, wait_until
from thief import Thief

# An expectation is awaited so long behind its target, so that a miss has its time too.
OVERTIME_S = 60


class Play:
    """Each `do_` is a verb, and gives the sentence for what it has done."""

    heading = "应急演练报告"
    scope = ("演练在一台机器上、对新建的虚构银行和三家虚构法院进行，未使用本行的数据与密钥。"
             "各步由程序接连执行：用时不含人员到场、决定、备机和迁移数据的时间，数据量也小于实际。")

    def __init__(self, scenario: Scenario, stage: Stage, tell: Callable[[str], None]) -> None:
        self.scenario, self.stage, self.tell = scenario, stage, tell
        self.load = Load(stage.ports["push"])
        self.thief: Thief | None = None
        self.saved: dict[str, Any] = {}
        self.began_at = self.clock_at = time.monotonic()
        self.clock_name = ""
        self.alarms_before: list[Any] = []
        self.course: list[dict[str, Any]] = []
        self.expectations: list[dict[str, Any]] = []
        self.checks: list[dict[str, Any]] = []
        self.lost: int | None = None
        self.broken = ""

    def play_steps(self) -> None:
        self.stage.create()
        self.stage.start(["bank", *self.stage.members])
        if not self.scenario.has_journal:
            self.stage.must("keepers", "seal", "--config", self.stage.config("bank"),
                            "--to", KEYS)
        self.note_course("建立并启动虚构的银行和三家法院")
        for verb, value in self.scenario.steps:
            self.note_course(getattr(self, f"do_{verb}")(value))

    def play_all(self) -> None:
        try:
            self.play_steps()
        except (StepError, OSError) as error:
            self.broken = str(error)
        finally:
            self.load.is_over.set()
        self.broken = self.load.fault or self.broken

    def note_course(self, sentence: str) -> None:
        at_s = round(time.monotonic() - self.began_at, 1)
        self.course.append({"at_s": at_s, "what": sentence})
        self.tell(f"{at_s:7.1f} 秒  {sentence}")

    def note_check(self, name: str, what: str, is_met: bool, found: str) -> None:
        self.checks.append({"name": name, "what": what, "found": found, "is_met": is_met})

    def count_acknowledged(self) -> int:
        return len(self.load.acknowledged)

    def do_load(self, value: dict[str, float]) -> str:
        self.load.per_second = value["records_per_second"]
        if self.load.ident is not None:
            return f"改为每秒推送 {self.load.per_second:g} 条"
        self.load.start()
        if not wait_until(self.watch_records("published"), START_S):
            raise StepError("尚未注入故障，记录即无法固证：原因见 logs/bank.log")
        return f"开始推送，每秒 {self.load.per_second:g} 条；第一条已固证"

    def do_wait(self, seconds: float) -> str:
        time.sleep(seconds)
        return f"已运行 {seconds:g} 秒，累计确认 {len(self.load.acknowledged)} 条"

    def do_clock(self, name: str) -> str:
        self.alarms_before = (self.stage.status() or {}).get("alarms", [])
        self.clock_at, self.clock_name = time.monotonic(), name
        return f"开始计时：{name}"

    def do_stop(self, names: list[str]) -> str:
        for name in names:
            self.stage.end(name, signal.SIGTERM)
        return f"停止 {'、'.join(names)}"

    def do_kill(self, names: list[str]) -> str:
        for name in names:
            self.stage.end(name, signal.SIGKILL)
        return f"强行终止 {'、'.join(names)}"

    def do_hang(self, names: list[str]) -> str:
        for name in names:
            self.stage.send(name, signal.SIGSTOP)
        return f"{'、'.join(names)} 已挂起，不再响应"

    def do_start(self, names: list[str]) -> str:
        self.stage.start(names)
        return f"{'、'.join(names)} 已在运行"

    def do_lose(self, _: str) -> str:
        self.stage.lose_bank()
        return "银行进程被强行终止，其整个目录及主密钥均已删除"

    def do_restore(self, _: str) -> str:
        self.stage.restore_bank()
        return (f"由最新的备份{'和备份流水' if self.scenario.has_journal else ''}恢复到新目录 "
                "(restore)，由保管人取回主密钥 (keepers recover)")

    def do_fill(self, value: dict[str, float]) -> str:
        disk_fill(BANK_MACHINE, value["free_percent"])
        if value["free_percent"] == 100:
            return "释放银行磁盘上被占用的空间"
        return f"银行的磁盘仅剩 {value['free_percent']:g}%"

    def submit_as_thief(self) -> int:
        """The load waits for that moment, or the bank would be first with each number."""
        if self.thief is None:
            raise StepError("thief 之前须有 forge")
        with self.load.turn:
            wait_until(lambda: (self.stage.status() or {}).get("records", {}).get("outbox") == 0,
                       OVERTIME_S)
            return self.thief.submit()

    def do_forge(self, _: str) -> str:
        self.thief = Thief(self.stage)
        if (status := self.submit_as_thief()) not in (200, 202):
            raise StepError(f"账本未接受冒名的记录 (HTTP {status})，本演练无法进行")
        return "他人使用银行的提交密钥向账本写入了一条记录"

    def do_rotate(self, _: str) -> str:
        """Follows docs/ops/keys.md. The courts decide, because the bank's key is not trusted."""
        must, node, key = self.stage.must, self.stage.nodes[BANK_NODE], KEYS / "next.pem"
        public = must("keygen", "--suite", "gm", "--purpose", "submission", "--name", BANK_NAME,
                      "--out", key).strip()
        proposal = json.loads(must("gov", "propose", "rotate-key", BANK_NAME, "--new", public,
                                   "--json", "--member", COURTS[0]))["proposal"]
        for court in COURTS[1:]:
            must("gov", "vote", proposal, "yes", "--member", court, "--url",
                 self.stage.url(COURTS[0]))
        key.replace(node / "submission.pem")
        (node / "data/stopped").unlink(missing_ok=True)
        return "三家法院表决更换银行的提交密钥 (gov propose rotate-key)；银行的节点恢复共签"

    def words_of(self, command: str) -> list[str]:
        try:
            return [word.format_map(self.saved | self.stage.folders)
                    for word in shlex.split(command)]
        except (LookupError, ValueError, TypeError, AttributeError) as error:
            raise StepError(f"命令 {command} 格式错误：{error!r}") from error

    def do_run(self, value: dict[str, str]) -> str:
        words = self.words_of(value["command"])
        output = self.stage.must(*words)
        if "save" in value:
            Path(f"{value['save']}.txt").write_text(output, encoding="utf-8")
            with contextlib.suppress(ValueError):
                self.saved[value["save"]] = json.loads(output)
        return " ".join(["guzheng", *words])

    def watch_records(self, state: str) -> Callable[[], bool]:
        """Only what is sent from now on counts."""
        since, load = time.monotonic(), self.load

        def has_come() -> bool:
            first = next((r for r in load.acknowledged if r.sent_at >= since), None)
            return first is not None and (state == "accepted" or load.state_of(first) == state)
        return (lambda: load.refused_at >= since) if state == "refused" else has_come

    def watch_alarm(self, value: dict[str, Any]) -> Callable[[], bool]:
        """An alarm that was there before its cause shows nothing, nor the end of one that was
        not."""
        def is_meant(alarm: Any) -> bool:
            return bool(alarm["code"] == value.get("alarm", value.get("ended"))
                        and alarm["subject"] == value.get("subject", alarm["subject"]))

        def is_raised(alarm: Any) -> bool:
            colours = [value["colour"]] if "colour" in value else COLOURS
            return is_meant(alarm) and alarm["cause"] in colours

        def has_come() -> bool:
            status = self.stage.status()
            if status is None:
                return False
            if "ended" in value:
                return not any(map(is_meant, status["alarms"]))
            return any(map(is_raised, status["alarms"]))
        if "alarm" in value and any(map(is_raised, self.alarms_before)):
            raise StepError(f"告警 {value['alarm']} 在开始计时之前已存在")
        if "ended" in value and not any(map(is_meant, self.alarms_before)):
            raise StepError(f"开始计时时不存在告警 {value['ended']}")
        return has_come

    def watch_courts(self, courts: list[str]) -> Callable[[], bool]:
        """They cosign what the log has now; under load it is always a little further."""
        def sizes() -> dict[str, int]:
            log = (self.stage.status() or {}).get("log", {"size": 0, "witnesses": []})
            return {"bank": log["size"]} | {w["name"]: w["size"] for w in log["witnesses"]}
        wanted = max(sizes()["bank"], 1)
        return lambda: min(sizes().get(court, 0) for court in courts) >= wanted

    def watch_for(self, value: dict[str, Any]) -> Callable[[], bool]:
        if "records" in value:
            return self.watch_records(value["records"])
        if "level" in value:
            return self.watch_courts(value["level"])
        if "succeeds" in value:
            return lambda: self.stage.ask(*self.words_of(value["succeeds"])).returncode == 0
        if "thief" in value:
            return lambda: self.submit_as_thief() == 403
        return self.watch_alarm(value)

    def do_expect(self, value: dict[str, Any]) -> str:
        target_s = self.scenario.targets[value["within"]]
        left_s = self.clock_at + target_s - time.monotonic()
        has_come = wait_until(self.watch_for(value), max(left_s, 0) + OVERTIME_S)
        took_s = time.monotonic() - self.clock_at
        self.expectations.append({
            "what": value["say"], "since": self.clock_name, "target_s": target_s,
            "took_s": round(took_s, 1) if has_come else None,
            "is_met": has_come and took_s <= target_s})
        if not has_come:
            raise StepError(f"等待 {took_s:.0f} 秒后仍未出现：{value['say']}")
        return str(value["say"])

    def do_check(self, names: list[str]) -> str:
        self.load.finish()
        self.note_course("停止推送，逐条核对")
        checks = Checks(self.stage, self.load)
        self.lost = len(checks.lost)
        for name in names:
            self.note_check(name, *getattr(checks, name)())
        return "核对完毕"
