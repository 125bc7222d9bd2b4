#!/usr/bin/env python3
"""What the manuals in docs/ops name exists: commands and their flags, settings, units, pages and
their headings. The campaigns e2e/operate and e2e/production play the pages themselves."""
import functools
import re

from support.consortium import ROOT, Checks, run
from support.install.manual_steps import (
    PRODUCTION, WITNESSED, read_manual_steps, read_markdown_pages)

CALL = re.compile(r"(?:^|[;&(] ?|do\s)guzheng ((?:[a-z][a-z-]*(?: |$))+)([^;&|>)\n]*)", re.M)
FLAG = re.compile(r"(?<!\S)--[a-z-]+")
FOLDER = ROOT / "docs/ops"


@functools.cache
def help_of(*words):
    said = run(*words, "--help")
    return said.stdout + said.stderr


def unknown_words(text):
    """Of commands in this text."""
    unknown = []
    for words, rest in CALL.findall(re.sub(r"<\w+>|\\\n", "X ", text)):
        command, *verbs = words.split()
        if not re.search(rf"^  {command} ", help_of(), re.M):
            unknown.append(command)
            continue
        verbs = verbs[:2 if command == "court" else 1]
        has_own_help = verbs and command in ("court", "robot")
        told = help_of(command) + (help_of(command, verbs[0]) if has_own_help else "")
        unknown += [f"{command} {word}" for word in verbs + FLAG.findall(rest)
                    if not re.search(rf"(?<![a-z-]){word}(?![a-z-])", told)]
    return unknown


def lines_in_blocks(text, language):
    """The lines of the code blocks in this language, without indentation and prompt."""
    blocks = re.findall(rf"```{language}\n(.*?)```", text, re.S)
    return re.sub(r"^ *([a-z0-9]+[$#] )?", "", "".join(blocks), flags=re.M)


def is_refused(pages):
    try:
        read_manual_steps(pages, WITNESSED)
    except ValueError:
        return True
    return False


def is_there(link, linking):
    name, _, anchor = link.partition("#")
    page = FOLDER / (name or f"{linking}.md")
    return page.exists() and (not anchor or anchor in [
        re.sub(r"[^\w -]", "", title).lower().replace(" ", "-")
        for title in re.findall(r"^#+ (.*)$", page.read_text(encoding="utf-8"), re.M)])


def main():
    check, pages = Checks(), read_markdown_pages(FOLDER)
    text = "".join(pages.values())
    played = "\n".join(step.command for step in read_manual_steps(pages, WITNESSED + PRODUCTION))
    commands = f"{played}\n{lines_in_blocks(text, 'sh')}{lines_in_blocks(text, 'shell-session')}"
    check("a step that the campaign would leave out is refused",
          is_refused({**pages, "new": "## New\n```console\nbank$ guzheng status\n```\n"}))
    named = commands + "\n" + "\n".join(re.findall(r"`(guzheng [^`]*)`", text))
    check("commands and flags are known to --help", not unknown_words(named), unknown_words(named))
    wrong = "guzheng bakup\ncd x && guzheng backup chek --to X\nguzheng restore X --fodler X"
    check("and slips are not", unknown_words(wrong) == ["bakup", "backup chek", "restore --fodler"],
          unknown_words(wrong))
    settings = set(re.findall(r"\b([a-z]+_[a-z_]+): ", played.replace("\\n", " ")))
    check("settings are the bank's", settings and all(s in help_of("bank") for s in settings),
          settings)
    shown = set(re.findall(r"^([a-z_]+):", lines_in_blocks(text, "yaml"), re.M))
    known = (help_of("bank") + help_of("witness") + help_of("node")
             + help_of("court", "--config", "FILE"))
    device_rows = re.findall(r'ROWS?\("(\w+)"', (ROOT / "src/host/sdf_key.c").read_text("utf-8"))
    known += "".join(f"\n{name}:" for name in device_rows)
    unknown = [name for name in shown if not re.search(rf"^ *{name}:", known, re.M)]
    check("examples of a configuration have known settings", shown and not unknown, unknown)
    # `guzheng init-node` writes the two units of a chain's member.
    units = (set(re.findall(r"systemctl [a-z -]+ (guzheng-[a-z]+)", commands))
             - {"guzheng-node", "guzheng-engine"})
    check("units are the package's",
          units and all((ROOT / f"deploy/systemd/{u}.service").exists() for u in units), units)
    broken = [(name, link) for name, page in pages.items()
              for link in re.findall(r"\]\(([^)]+)\)", page) if not is_there(link, name)]
    check("links lead to a page and a heading", not broken, broken)
    check.finish()


if __name__ == "__main__":
    main()
