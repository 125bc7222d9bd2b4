#!/usr/bin/env python3
"""Checks docs/dev/success-labels.md against the sources: each label is used and has a test case in
which it must not appear, no page has an unlisted green mark, and forbidden labels occur nowhere."""
import ast
import re
from pathlib import Path

from support.consortium import Checks

ROOT = Path(__file__).resolve().parents[2]

COMMENT = re.compile(r"/\*.*?\*/|<!--.*?-->|(?<![:\"'])//[^\n]*", re.DOTALL)
# A green mark is a badge, an object or a pair in a page, or a label next to "ok" in the server.
GREEN = [re.compile(r'<StatusBadge\b[^>]*\stone="ok"[^>]*>(.*?)</StatusBadge', re.DOTALL),
         re.compile(r"\{[^{}]*tone: 'ok'[^{}]*\}"),
         re.compile(r"\['ok', '[^']*'\]"),
         re.compile(r'"[一-鿿]+", (?:\.\w+ = )?"ok"|"ok",\s+(?:\w+ \? )?"[^"]*"(?: : "[^"]*")?,')]
CASE = re.compile(r"never says 「([一-鿿，]+)」: \w")
HAN = re.compile("[一-鿿]")


def read_all(folders, suffixes):
    paths = [path for folder in folders for path in (ROOT / folder).rglob("*")]
    return {str(path.relative_to(ROOT)): path.read_text(encoding="utf-8") for path in paths
            if path.suffix in suffixes and "web/src/api" not in str(path)}


def words_of(part):
    """Those of the first column of its tables."""
    cells = re.findall(r"^\| ([^|]+) \|", part, re.MULTILINE)
    return {word for cell in cells if cell != "Label" for word in cell.split(", ")}


def labels_in_python(text):
    """Those in the name of a check whose condition is no constant."""
    return {label for node in ast.walk(ast.parse(text))
            if isinstance(node, ast.Call) and ast.unparse(node.func) == "check"
            and len(node.args) > 1 and not isinstance(node.args[1], ast.Constant)
            for label in CASE.findall(ast.unparse(node.args[0]))}


def labels_in_script(text):
    """Those in the message of an assertion, or in the title of a test that asserts. Prettier
    indents the further lines of a call deeper than its first line, but for the closing one."""
    calls = re.finditer(r"^( *)(?:for \(.*\) )?(assert\.\w+|test)\((.*)((?:\n\1 .*|\n$)*)",
                        text, re.MULTILINE)
    labels = set()
    for _, name, first, rest in (call.groups() for call in calls):
        if name != "test":
            labels.update(CASE.findall(first + rest))
        elif "assert." in rest:
            labels.update(CASE.findall(first), labels_in_script(rest))
    return labels


def tested_labels(name, text):
    """The labels that a test file ties to an assertion. Comments count for nothing."""
    if "never says" not in text and "NEVER_SAYS" not in text:
        return set()
    if name.endswith(".py"):
        return labels_in_python(text)
    if name.endswith(".c"):
        return set(re.findall(r'NEVER_SAYS\(\s*"([一-鿿，]+)",\s*assert_', COMMENT.sub("", text)))
    return labels_in_script(re.sub(r"^ *(//.*|/\*(?s:.*?)\*/)|(?<= )// .*", "", text, flags=re.M))


def check_only_assertions_count(check):
    case = "never says 「有效」: of a forgery"
    counted = [("a.py", f"check('{case}', is_refused)"),
               ("a.js", f"assert.ok(\n  isRefused,\n  '{case}',\n)"),
               ("a.js", f"test('{case}', () => {{\n  assert.ok(isRefused)\n}})"),
               ("a.c", 'NEVER_SAYS("有效", assert_false(is_valid));')]
    ignored = [("a.py", f"# {case}\ncheck('other', is_refused)"),
               ("a.py", f"check('{case}', True)"),
               ("a.js", f"// {case}\nassert.ok(isRefused)"),
               ("a.js", f"assert.ok(isRefused) // {case}"),
               ("a.js", f"test('{case}', () => {{}})\nassert.ok(other)"),
               ("a.c", f"/* {case} */\nassert_false(is_valid);"),
               ("a.c", '/* NEVER_SAYS("有效", assert_false(is_valid)); */')]
    check("an assertion counts as a case", all(tested_labels(*one) == {"有效"} for one in counted))
    check("a comment or an empty test does not", not any(tested_labels(*one) for one in ignored))


def main():
    check = Checks()
    page = (ROOT / "docs/dev/success-labels.md").read_text(encoding="utf-8")
    earned, states, never = re.split(r"\n## (?:States|Never shown)\n", page)
    earned, never = words_of(earned), words_of(never)
    states = set(re.findall("[一-鿿]+", states))
    sources = {name: COMMENT.sub("", text) for name, text
               in read_all(["src", "web/src", "data"], {".c", ".h", ".vue", ".ts", ".txt"}).items()}
    tests = read_all(["tests", "web/tests"], {".c", ".py", ".js"})
    tested = {label for name, text in tests.items() for label in tested_labels(name, text)}
    check_only_assertions_count(check)
    check("the page was read", len(earned) > 25 and never and states, (earned, never, states))
    check("each word has a case in which it must not appear", earned <= tested, earned - tested)
    check("each such case is of a word on the page", tested <= earned | never,
          tested - earned - never)
    unsaid = [word for word in earned if not any(word in text for text in sources.values())]
    check("each word is said somewhere", not unsaid, unsaid)
    said = [(word, name) for word in never for name, text in sources.items() if word in text]
    check("what is never said stands nowhere", not said, said)
    for form in GREEN:
        marks = [(name, mark) for name, text in sources.items() for mark in form.findall(text)
                 if HAN.search(mark)]
        strange = [(name, mark) for name, mark in marks
                   if not any(word in mark for word in earned | states)]
        check(f"green marks of the form {form.pattern} exist, and are on the list",
              marks and not strange, strange)
    check.finish()


if __name__ == "__main__":
    main()
