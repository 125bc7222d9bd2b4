"""What `guzheng drill list` and `guzheng drill run` start (docs/ops/monitoring.md):
player.py PROGRAM json|text [NAME FOLDER BY LEDGER RATE SECONDS USERS LOANS]. Without a name it
lists the drills. An empty argument takes its default."""
import getpass
import json
import os
import signal
import sys
from datetime import datetime
from pathlib import Path

try:
    from demo_stage import DemoStage
    from exit_rehearsal import ExitRehearsal
    from load import BEIJING
    from load_test import LoadTest
    from play import Play
    from report import report_of, report_text, report_write_pdf
    from scenario import RefusalError, scenario_find, shipped_names, size_read
    from small_disk import disk_mount
    from stage import BANK_MACHINE, Stage
except ModuleNotFoundError as missing:
    print(f"guzheng drill: 缺少 Python 模块 {missing.name}："
          "请安装 python3-yaml 与 python3-reportlab", file=sys.stderr)
    sys.exit(2)

PASSED, MISSED, REFUSED, INTERRUPTED = 0, 1, 2, 130
ENDING = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


def list_drills(form: str) -> int:
    found = [scenario_find(name) for name in shipped_names()]
    rows = [{"name": s.name, "title": s.title, "targets": s.targets} for s in found]
    print(json.dumps(rows, ensure_ascii=False, indent=1) if form == "json" else
          "\n".join(f"{s.name:16} {s.title}" for s in found)
          + f"\n{'load':16} 压力测试\n{'exit':16} 退出演练")
    return PASSED


def enter_new_folder(folder: Path) -> None:
    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        if any(folder.iterdir()):
            raise RefusalError(f"{folder} 非空：演练只能在新目录中进行，请另行指定")
        os.chdir(folder)
        Path("report.json").touch()
        Path("report.json").unlink()
    except OSError as error:
        raise RefusalError(f"无法写入 {folder}（{error.strerror}）：请另行指定目录") from error


def name_of_user() -> str:
    """Behind sudo stands a person too."""
    try:
        return os.environ.get("SUDO_USER") or getpass.getuser()
    except KeyError:
        return str(os.getuid())


def interrupt_once(*_: object) -> None:
    """A second signal must not break off the ending of the processes."""
    for number in ENDING:
        signal.signal(number, signal.SIG_IGN)
    raise KeyboardInterrupt


def tell(line: str) -> None:
    print(line, file=sys.stderr, flush=True)


def choose_play(program: str, name: str, ledger: str, *numbers: str) -> Play:
    if ledger not in ("", "log", "chain"):
        raise RefusalError("--ledger 须是 log 或 chain")
    is_chain = ledger == "chain"
    options = zip(("rate", "seconds", "users", "loans"), numbers, strict=True)
    size = size_read(name, {option: text for option, text in options if text})
    if name == "load":
        return LoadTest(DemoStage(program, is_chain), tell, size)
    if name == "exit":
        return ExitRehearsal(DemoStage(program, is_chain), tell, size["loans"])
    scenario = scenario_find(name, is_chain)
    return Play(scenario, Stage(program, scenario.has_journal, is_chain), tell)


def run_drill(program: str, form: str, name: str, folder: str, by: str, *options: str) -> int:
    play, began = choose_play(program, name, *options), datetime.now(BEIJING)
    if play.stage.is_chain and (engine := play.stage.ask("engine", "version")).returncode != 0:
        raise RefusalError(engine.stderr.strip().removeprefix("guzheng: "))
    enter_new_folder(Path(folder))
    if any(verb == "fill" for verb, _ in play.scenario.steps):
        disk_mount(BANK_MACHINE)
    try:
        play.play_all()
    finally:
        play.stage.close()
    report = report_of(play, began, (by or name_of_user()).encode(errors="replace").decode())
    as_json = json.dumps(report, ensure_ascii=False, indent=1)
    Path("report.json").write_text(as_json + "\n", encoding="utf-8")
    report_write_pdf(report, play.heading, play.scope, Path("report.pdf"))
    print(as_json if form == "json" else
          f"{report_text(report)}\n报告：{Path(folder, 'report.pdf')}，同目录的 report.json")
    return PASSED if report["passed"] else MISSED


def main(words: list[str]) -> int:
    for number in ENDING:
        if number != signal.SIGHUP or signal.getsignal(number) != signal.SIG_IGN:  # nohup
            signal.signal(number, interrupt_once)
    try:
        return run_drill(*words) if words[2:] else list_drills(words[1])
    except RefusalError as refusal:
        print(f"guzheng drill: {refusal}", file=sys.stderr)
        return REFUSED
    except KeyboardInterrupt:
        print("guzheng drill: 已中止；演练进程均已结束，未生成报告", file=sys.stderr)
        return INTERRUPTED


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
