"""A scenario of a drill, read from its file and checked whole before anything is started."""
import math
import re
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

SHIPPED = Path(__file__).resolve().parents[2] / "data/operation/drills"
COURTS = ("court-1", "court-2", "court-3")
PROCESSES = ("bank", *COURTS)
BANK_NODE = "bank-node"  # on the chain only
COLOURS = ("yellow", "orange", "red")
CHECKS = ("no_record_lost", "receipts_kept", "certificates_verify", "chain_agrees")
EXPECTED = ("alarm", "ended", "records", "level", "thief", "succeeds")
# The drills that are programs, not scenarios: each option with its default and its greatest value.
SIZED = {"load": {"rate": (100, 1000), "seconds": (60, 3600), "users": (30, 400),
                  "loans": (20, 1000)},
         "exit": {"loans": (29, 1000)}}
NAME_FORM = r"[a-z][a-z0-9-]{0,31}"
RATE_MAX = 200
SECONDS_MAX = 24 * 3600

Test = Callable[[Any], bool]


class RefusalError(Exception):
    """The drill cannot begin. Its text names cause and remedy."""


@dataclass(frozen=True)
class Scenario:
    name: str
    title: str
    has_journal: bool
    targets: dict[str, float]
    steps: list[tuple[str, Any]]


def is_text(value: Any) -> bool:
    return isinstance(value, str) and value.strip() != ""


def number_in(least: float, most: float) -> Test:
    return lambda v: type(v) in (int, float) and math.isfinite(v) and least <= v <= most


def one_of(*words: str) -> Test:
    return lambda v: v in words


def list_of(*words: str) -> Test:
    return lambda v: isinstance(v, list) and len(v) > 0 and all(word in words for word in v)


def members_of(needed: dict[str, Test], optional: dict[str, Test] | None = None) -> Test:
    known = needed | (optional or {})
    return lambda v: (isinstance(v, dict) and needed.keys() <= v.keys() <= known.keys()
                      and all(known[name](value) for name, value in v.items()))


def is_expectation(value: Any) -> bool:
    fits = members_of({"within": is_text, "say": is_text}, {
        "alarm": is_text, "ended": is_text, "subject": is_text,
        "colour": one_of(*COLOURS),
        "records": one_of("refused", "accepted", "published"), "level": list_of(*COURTS),
        "thief": one_of("refused"), "succeeds": is_text})
    return fits(value) and sum(name in value for name in EXPECTED) == 1


is_seconds = number_in(0, SECONDS_MAX)
PROCESS_LIST = (list_of(*PROCESSES, BANK_NODE),
                f"[{', '.join(PROCESSES)} 中的一个或几个]，联盟链上另有 {BANK_NODE}")
# Each verb with the test of its value, and how that is written.
VERBS: dict[str, tuple[Test, str]] = {
    "load": (members_of({"records_per_second": number_in(1, RATE_MAX)}),
             f"{{records_per_second: 1 至 {RATE_MAX}}}"),
    "wait": (is_seconds, "秒数"),
    "clock": (is_text, "计时起点的说明"),
    "stop": PROCESS_LIST, "kill": PROCESS_LIST, "hang": PROCESS_LIST, "start": PROCESS_LIST,
    "lose": (one_of("bank"), "bank"),
    "restore": (one_of("bank"), "bank"),
    "fill": (members_of({"free_percent": number_in(0, 100)}), "{free_percent: 0 至 100}"),
    "forge": (one_of("bank"), "bank"),
    "rotate": (one_of("bank"), "bank"),
    "run": (members_of({"command": is_text}, {"save": lambda v: str(v).isidentifier()}),
            "{command: guzheng 之后的命令, save: 名称（选填）}"),
    "expect": (is_expectation, f"{{{' 或 '.join(EXPECTED)}: …, within: 目标的名称, say: 说明}}"),
    "check": (list_of(*CHECKS), f"[{', '.join(CHECKS)} 中的一个或几个]"),
}


def step_defects(steps: list[Any], targets: dict[str, float], is_chain: bool) -> list[str]:
    defects, verbs = [], []
    for number, step in enumerate(steps, 1):
        verb, value = next(iter(step.items())) if isinstance(step, dict) and step else ("", {})
        if verb not in VERBS or len(step) != 1:
            defects.append(f"第 {number} 步须是其中一个：{', '.join(VERBS)}")
        elif not VERBS[verb][0](value):
            defects.append(f"第 {number} 步应写作 {verb}: {VERBS[verb][1]}")
        elif not is_chain and (verb == "rotate" or (isinstance(value, list)
                                                    and BANK_NODE in value)):
            defects.append(f"第 {number} 步只能用于联盟链：请加上 --ledger chain")
        elif verb == "expect" and value["within"] not in targets:
            defects.append(f"第 {number} 步的目标 {value['within']} 不在 targets 中")
        elif verb == "expect" and "clock" not in verbs:
            defects.append(f"第 {number} 步之前须有 clock，否则无从计时")
        verbs.append(verb)
    if verbs[:1] != ["load"]:
        defects.append("第一步须是 load")
    if verbs[-1:] != ["check"] or verbs.count("check") != 1:
        defects.append("最后一步须是 check，且只有这一步是")
    elif not defects and "no_record_lost" not in steps[-1]["check"]:
        defects.append("check 须有 no_record_lost：每次演练均须说明是否丢失记录")
    return defects


def scenario_read(path: Path, is_chain: bool) -> Scenario:
    try:
        read = yaml.safe_load(path.read_text(encoding="utf-8"))
    except (OSError, ValueError, yaml.YAMLError) as error:
        raise RefusalError(f"脚本 {path} 无法读取：{error}") from error
    is_whole = members_of({
        "name": lambda v: is_text(v) and re.fullmatch(NAME_FORM, v) is not None,
        "title": is_text, "steps": lambda v: isinstance(v, list),
        "targets": lambda v: isinstance(v, dict) and all(map(is_seconds, v.values())),
    }, {"journal": lambda v: isinstance(v, bool)})
    defects = step_defects(read["steps"], read["targets"], is_chain) if is_whole(read) else [
        "须有 name（至多 32 个小写字母、数字与 -）、title、targets（名字: 秒数）与 steps；"
        "此外只可有 journal: false"]
    if defects:
        heading = f"脚本 {path} 有误（写法见 docs/ops/monitoring.md）："
        raise RefusalError("\n  ".join([heading, *defects]))
    return Scenario(read["name"], read["title"], read.get("journal", True), read["targets"],
                    [next(iter(step.items())) for step in read["steps"]])


def shipped_names() -> list[str]:
    return sorted(path.stem for path in SHIPPED.glob("*.yaml"))


def size_read(name: str, given: dict[str, str]) -> dict[str, int]:
    known = SIZED.get(name, {})
    for option, text in given.items():
        if option not in known:
            raise RefusalError(f"演练 {name} 不使用 --{option}：请去掉该选项")
        if not re.fullmatch("[0-9]{1,9}", text) or not 1 <= int(text) <= known[option][1]:
            raise RefusalError(f"--{option} 须是 1 至 {known[option][1]} 的整数")
    return {option: int(given.get(option, default)) for option, (default, _) in known.items()}


def scenario_find(word: str, is_chain: bool = False) -> Scenario:
    """A shipped one by its name, or one's own by its file. The bank counts the shipped ones by
    name, so no other may be called so."""
    if word in shipped_names():
        variant = SHIPPED / "chain" / f"{word}.yaml"
        return scenario_read(variant if is_chain and variant.exists() else SHIPPED / variant.name,
                             is_chain)
    if not word.endswith(".yaml"):
        raise RefusalError(f"演练 {word} 不存在："
                           f"内置演练有 {'、'.join([*shipped_names(), *SIZED])}；"
                           "自定义脚本请给出其文件名 (.yaml)")
    own = scenario_read(Path(word), is_chain)
    if own.name in shipped_names():
        raise RefusalError(f"{own.name} 是内置演练的名称：请为 {word} 另取名称 name")
    return own
