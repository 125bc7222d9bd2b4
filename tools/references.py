#!/usr/bin/env python3
"""Generates docs/reference and the schema of screening results from the program's own tables.

`make references` runs this script. Each page has hand-written text and one or more blocks between
`<!-- generated: NAME -->` and `<!-- end -->`; only those blocks are replaced. With --check nothing
is written, and the script fails if a committed file is out of date.
"""
import argparse
import difflib
import json
import re
import subprocess
import sys
from collections.abc import Iterable, Iterator
from decimal import Decimal
from pathlib import Path
from typing import Any

import yaml

Row = dict[str, Any]

ROOT = Path(__file__).resolve().parent.parent
BLOCK = re.compile(r"(<!-- generated: (\S+) -->\n).*?(<!-- end -->)", re.S)
SCHEMA = ROOT / "data/api/pages/bank/findings.json"

ACTORS = {"operator": "运维岗", "chief": "负责人", "officer": "经办",
          "protection": "个人信息保护岗", "security": "安全岗", "treasurer": "财务岗"}
ENDINGS = {"self": "自动", "noted": "登记处理", "compared": "全量比对"}
DECIDERS = {"records": "更正", "person": "更正或说明理由", "reviewer": "复核确认", "nobody": "—"}
REACHES = {"tier": "本院及下级法院",
           "any": "不限", "house": "全行", "unit": "本机构", "own": "本人"}
RESERVED = "预留"  # begins the meaning of a metric that nothing measures


def output(*command: str | Path) -> str:
    return subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-8",
                          check=True).stdout


def table(header: str, rows: Iterable[Iterable[str]]) -> str:
    def line(cells: Iterable[str]) -> str:
        escaped = (re.sub(r"[|*]|<(?=[\w/])", r"\\\g<0>", cell) or "—" for cell in cells)
        return "| " + " | ".join(escaped) + " |\n"

    names = header.split()
    return line(names) + "|---" * len(names) + "|\n" + "".join(map(line, rows))


def code(text: str | None) -> str:
    return f"`{text}`" if text else ""


def in_units(value: int, units: dict[str, int]) -> str:
    """The value in the first of the units that divides it; zero in the last one."""
    whole = (unit for unit, size in units.items() if value >= size and value % size == 0)
    unit = next(whole, list(units)[-1])
    return f"{value // units[unit]}{unit}"


def period(seconds: int) -> str:
    return in_units(seconds, {" 天": 86400, " 小时": 3600, " 分钟": 60, " 秒": 1})


def setting_type(row: Row) -> str:
    least, most = row["min"], row["max"]
    units = {"d": 86_400_000, "h": 3_600_000, "m": 60_000, "s": 1000, "ms": 1}
    return {"string": f"文本，{least}–{most} 字节",
            "integer": f"整数，{least}–{most} {row['unit'] or ''}".strip(),
            "duration": f"时长，{in_units(least, units)}–{in_units(most, units)}",
            "path": "路径",
            "choice": "、".join(map(code, (row["choices"] or "").split("|"))),
            "strings": f"文本列表，{least}–{most} 项",
            "maps": f"对象列表，{least}–{most} 项"}[row["type"]]


def settings(rows: list[Row], prefix: str = "") -> Iterator[list[str]]:
    for row in rows:
        preset = "必填" if row["preset"] is None else code(row["preset"])
        yield [code(prefix + row["name"]), setting_type(row), preset, row["sentence"]]
        yield from settings(row["fields"], f"{row['name']}[].")


def commands(program: Path, config: dict[str, list[Row]]) -> str:
    def usage(name: str, *words: str) -> str:
        text = output(program, name, *words, "--help")
        if name not in config:
            return text
        # A service's help ends with a heading and its settings, which have their own page.
        return re.split(rf"^.*\n{config[name][0]['name']}: ", text, flags=re.M)[0]

    def listed(text: str) -> list[tuple[str, str]]:
        return re.findall(r"^  ([a-z][a-z-]+) +(\S.*)$", text, re.M)

    names = listed(output(program, "--help"))
    more = {"court": [["--config", "FILE"], ["account"], ["people"], ["events"]],
            "robot": [[word] for word, _ in listed(usage("robot"))]}
    text = table("命令 用途", ([f"[`{name}`](#{name})", sentence] for name, sentence in names))
    for name, _ in names:
        text += f"\n## {name}\n"
        for part in dict.fromkeys(usage(name, *words) for words in [[], *more.get(name, [])]):
            text += f"\n```text\n{part}```\n"
        if name in config:
            text += f"\n配置文件的各项见[配置参考](config.md#{name})。\n"
    return text


def alarms(rows: list[Row]) -> str:
    return table("代码 级别 处理人 告警内容 触发原因 处理办法 结束方式",
                 ([code(r["code"]), r["level"] or "可变", ACTORS[r["actor"]], r["sentence"],
                   r["cause"], r["remedy"], ENDINGS[r["ending"]]] for r in rows))


def thresholds(row: Row) -> str:
    def shown(stored: int) -> str:
        value = Decimal(stored).scaleb(-row["decimals"])
        if row["name"].endswith("_ratio"):
            return f"{(value * 100).normalize():f}%"
        if row["name"].endswith("_bytes"):
            return in_units(stored, {" GiB": 1 << 30, " 字节": 1})
        if row["name"].endswith("_seconds"):
            return period(int(value)) if value % 1 == 0 else f"{value} 秒"
        return str(value)

    if row["meaning"].startswith(RESERVED):
        return ""
    parts = [f"{level} {row['sign']} {shown(n)}" for level, n in row["thresholds"].items()]
    parts += [f"窗口 {period(row['window_s'])}"] if row["window_s"] else []
    parts += [f"至少 {row['least']} 个样本"] if row["least"] else []
    return "；".join(parts)


def metrics(rows: list[Row]) -> str:
    def name(row: Row) -> str:
        labels = ",".join(filter(None, row["labels"]))
        return code(f"guzheng_{row['name']}" + (f"{{{labels}}}" if labels else ""))

    return table("指标 类型 名称 含义 告警 阈值",
                 ([name(r), r["type"], r["title"], r["meaning"], code(r["alarm"]), thresholds(r)]
                  for r in rows))


def findings(rows: list[Row], source: str) -> str:
    def says(row: Row) -> str:
        text: str = row["says"]
        return (row["title"] or "（具体原因）") if text == "{}" else text.replace("{}", "…")

    return table("代码 级别 解除方式 内容 影响 处理办法",
                 ([code(r["code"]), r["level"], DECIDERS[r["who"]], says(r), r["effect"],
                   r["remedy"]] for r in rows if r["source"] == source))


def permissions(rows: list[Row], labels: dict[str, str]) -> str:
    def who(row: Row) -> str:
        roles = "任何人" if "nobody" in row["roles"] else "、".join(labels[r] for r in row["roles"])
        other = code(row["other_than"])
        return roles + (f"（不得与 {other} 为同一人）" if other else "")

    return table("权限 操作 角色 数据权限 动态口令 理由",
                 ([code(r["act"]), r["what"], who(r), REACHES[r["reach"]],
                   ("", "10 分钟内", "每次")[r["code"]], "必填" * r["reason"]] for r in rows))


def fields(kind: Row) -> str:
    def values(field: Row) -> str:
        notes = [f"至多 {field['max']} 个字符" if "max" in field else "",
                 "、".join(map(str, field.get("choices", []))),
                 "大于 0" if field.get("positive") else "",
                 f"不早于 `{field['not_before']}`" if "not_before" in field else ""]
        return "；".join(filter(None, notes))

    def required(field: Row) -> str:
        if field.get("derived"):
            return "系统生成"
        if "required_when" in field:
            name, choices = field["required_when"].split("=")
            return f"`{name}` 为{choices.replace('|', '、')}时"
        return "是" if field["required"] else ""

    return table("字段 名称 类型 取值 必填 分级 脱敏",
                 ([code(f["name"]), f["label"], f["type"], values(f), required(f), f["class"],
                   f["mask"]] for f in kind["fields"]))


def kinds(agreements: dict[str, str]) -> dict[str, str]:
    def consent(kind: Row) -> str:
        return (agreements[kind["consent"]]
                + (f"（用途含{kind['consent_purpose']}）" if "consent_purpose" in kind else "")
                + ("，或合同履行中" if kind.get("contract_carries") else ""))

    def summary(kind: Row) -> list[str]:
        name = kind["kind"]
        return [f"[`{name}`](#{name.replace('.', '')})", kind["label"], consent(kind),
                period(kind["late_after"]), f"{kind['retention_days']} 天"]

    def section(kind: Row) -> str:
        common = "另有[公共字段](#公共字段)。" if kind.get("common") else ""
        return (f"### {kind['kind']}\n\n{kind['label']}。法律依据：{kind['legal_ground']}。{common}"
                f"\n\n{fields(kind)}")

    files = {path.stem: yaml.safe_load(path.read_text("utf-8"))
             for path in sorted((ROOT / "data/kinds").glob("*.yaml"))}
    common = files.pop("common")
    return {"kinds": table("类别 名称 所需授权 延迟界限 保存期限", map(summary, files.values())),
            "kinds/common": fields(common),
            "kinds/fields": "\n".join(map(section, files.values()))}


def blocks(program: Path, tables: dict[str, Any]) -> dict[str, str]:
    made = {"commands": commands(program, tables["config"]),
            "alarms": alarms(tables["alarms"]),
            "metrics": metrics(tables["metrics"]),
            "roles": table("角色 名称", ([code(r), label] for r, label in tables["roles"].items())),
            "permissions": permissions(tables["permissions"], tables["roles"]),
            **kinds(tables["agreements"])}
    for process, rows in tables["config"].items():
        made[f"config/{process}"] = table("配置项 类型 默认值 说明", settings(rows))
    for source in {row["source"] for row in tables["findings"]}:
        made[f"findings/{source}"] = findings(tables["findings"], source)
    return made


def schema(rows: list[Row]) -> str:
    """The OpenAPI document from which the web pages' type Finding is made."""
    def text(description: str) -> dict[str, str]:
        return {"type": "string", "description": description}

    def distinct(member: str) -> list[str]:
        return list(dict.fromkeys(row[member] for row in rows))

    always = {
        "source": {"enum": distinct("source")},
        "code": {"enum": sorted(distinct("code"))},
        "grade": {"enum": distinct("grade")},
        "who": {"enum": sorted(distinct("who"))},
        "can_decide": {"type": "boolean", "description": "a person may go on, with a reason"},
        "level": {"enum": distinct("level"), "description": "the grade as people read it"},
        "place": text("row of the complaint, JSON pointer into the suit, or empty"),
        "title": text("the reason in a few words"),
        "reason": text("what is wrong"),
        "effect": text("what that means for the suit"),
        "remedy": text("what to do; may be empty"),
        "words": text("reason and remedy in one line"),
    }
    sometimes = {
        "offers_books": {"type": "boolean", "description": "the reason 按账面余额起诉 lifts it"},
        "decision": text("the reason of whoever went on over it"),
        "lacks": text("of missing: what is to be filled in"),
        "evidence_kind": text("of proof and check: the kind of evidence"),
        "evidence_about": text("of proof: whom it is about"),
        "evidence_id": text("of check: the item that does not verify"),
        "note": {"type": ["string", "null"], "description": "number of the note that it is about"},
        "records": {"type": "array", "items": text("evidence number of a record it is about")},
        "values": {"type": "array", "items": {"$ref": "#/components/schemas/CollectedValue"},
                   "description": "of a conflict: the values that contradict each other"},
        "guarantor": text("of a right that ends: the guarantor against whom it runs"),
    }
    finding = {"type": "object", "required": list(always), "properties": always | sometimes}
    info = {"title": "Findings: made by tools/references.py", "version": "1"}
    whole = {"openapi": "3.1.0", "info": info, "paths": {},
             "components": {"schemas": {"Finding": finding}}}
    return json.dumps(whole, ensure_ascii=False, indent=1) + "\n"


def generate(program: Path, printer: Path) -> dict[Path, str]:
    tables = json.loads(output(printer))
    unplaced = blocks(program, tables)
    files = {SCHEMA: schema(tables["findings"])}
    for page in sorted((ROOT / "docs/reference").glob("*.md")):
        files[page] = BLOCK.sub(lambda m: f"{m[1]}\n{unplaced.pop(m[2])}\n{m[3]}",
                                page.read_text("utf-8"))
    if unplaced:
        sys.exit(f"No page in docs/reference has a block for: {', '.join(sorted(unplaced))}")
    return files


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", type=Path, help="the built guzheng")
    parser.add_argument("printer", type=Path, help="the built tools/print_tables.c")
    parser.add_argument("--check", action="store_true", help="compare instead of writing")
    arguments = parser.parse_args()
    is_stale = False
    for path, text in generate(arguments.program.resolve(), arguments.printer.resolve()).items():
        name, old = path.relative_to(ROOT), path.read_text("utf-8")
        if old == text:
            continue
        if arguments.check:
            is_stale = True
            print(f"{name} is out of date: run `make references`")
            sys.stdout.writelines(difflib.unified_diff(old.splitlines(True), text.splitlines(True),
                                                       "committed", "generated", n=0))
        else:
            path.write_text(text, "utf-8")
            print(f"wrote {name}")
    return 1 if is_stale else 0


if __name__ == "__main__":
    sys.exit(main())
