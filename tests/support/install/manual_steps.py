"""Parses the `console` blocks of the manuals in docs/ops into steps that a test can run."""
import re
from dataclasses import dataclass, field


PROMPT = re.compile(r"([a-z][a-z0-9]*)([#$]) (.+)")
VALUE = re.compile(r"<([a-z][a-z0-9]*)>")
# The sections that have steps, in the order in which an operator of each setup follows them.
WITNESSED = [
    ("install", ["安装软件", "初始化", "配置网关", "配置业务数据", "启动服务"]),
    ("backup-restore", ["配置备份"]),
    ("install", ["首日业务"]),
    ("monitoring", ["处理告警", "接入 Prometheus", "邮件和群消息"]),
    ("backup-restore", ["恢复银行主机", "恢复法院主机"]),
    ("keys", ["更换主密钥", "更换签名密钥"]),
    ("upgrade", ["升级", "回退", "用升级前的备份回退"]),
]
PRODUCTION = [
    ("production", ["准备", "安装", "修改配置"]),
    ("install", ["首日业务"]),
    ("production", ["升级", "恢复"]),
]


@dataclass
class ManualStep:
    section: str
    hosts: str
    user: str
    command: str
    prints: list = field(default_factory=list)

    @property
    def expected_exit_status(self):
        """Returns the exit status that the manual expects of this command."""
        found = re.search(r"# 退出码 (\d)$", self.command)
        return int(found.group(1)) if found else 0

    def command_with_values(self, values):
        """Returns the command with its <placeholders> replaced by their values."""
        return VALUE.sub(lambda found: values[found.group(1)], self.command)

    def match_expected_output(self, output, values):
        """Matches the output against the step's expected lines, in order. Returns `values` with the
        newly printed <values> added, or None on a mismatch. A known value must match exactly."""
        lines, values = iter(line.strip() for line in output.splitlines()), dict(values)
        for wanted in self.prints:
            pattern = "".join(
                (re.escape(values[part]) if part in values else rf"(?P<{part}>[!-~]+)") if n % 2
                else ".*?".join(" +".join(map(re.escape, re.split(" +", words)))
                                for words in part.split("…"))
                for n, part in enumerate(VALUE.split(wanted)))
            found = next(filter(None, (re.fullmatch(pattern, line) for line in lines)), None)
            if found is None:
                return None
            values |= found.groupdict()
        return values


def parse_console_steps(text):
    steps, section, is_inside = [], "", False
    for line in map(str.strip, text.splitlines()):
        if line.startswith("```"):
            is_inside = line == "```console"
        elif not is_inside:
            section = line[3:] if line.startswith("## ") else section
        elif prompt := PROMPT.fullmatch(line):
            user = "root" if prompt.group(2) == "#" else "guzheng"
            steps.append(ManualStep(section, prompt.group(1), user, prompt.group(3)))
        elif line.startswith("> "):
            steps[-1].command += "\n" + line[2:]
        else:
            steps[-1].prints.append(line)
    return steps


def read_markdown_pages(folder):
    """The text of each page in this folder, by its name without the suffix."""
    return {page.stem: page.read_text(encoding="utf-8") for page in sorted(folder.glob("*.md"))}


def list_manual_sections(reading_order):
    return [(name, section) for name, titles in reading_order for section in titles]


def read_manual_steps(pages, reading_order):
    """Returns the manual's steps in the given reading order. Raises an error if a section with
    steps is listed in neither WITNESSED nor PRODUCTION, so that a new section cannot go
    untested."""
    sections = {}
    for name, text in pages.items():
        for step in parse_console_steps(text):
            sections.setdefault((name, step.section), []).append(step)
    if differing := set(sections) ^ set(list_manual_sections(WITNESSED + PRODUCTION)):
        raise ValueError(f"the pages and the reading orders differ in {sorted(differing)}")
    return [step for section in list_manual_sections(reading_order) for step in sections[section]]
