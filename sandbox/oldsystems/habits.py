"""Habits of real sites, as switches: `--habit NAME[=VALUE]`, or `habits` among the settings.

One that changes answers from outside is a function in AROUND. One that lies within a system is
named in WITHIN, and the system asks `self.faults.habit(NAME)`.
"""
import functools
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, urlencode

from .faults import Faults
from .web import PAGES, Drop, Request, Response, fill, page

Answer = Callable[[Request], Response]
NEVER_S = 600
ENGLISH = {"登录": "Sign in", "登 录": "Sign in", "密码": "Password", "查询": "Search",
           "查 询": "Search", "合同编号": "Contract No."}


def rewrite(response: Response, change: Callable[[str], str]) -> Response:
    """Changes a page in its own encoding; other answers stay as they are."""
    kind, _, charset = response.kind.partition("; charset=")
    if kind == "text/html" and charset:
        response.body = change(response.body.decode(charset)).encode(charset, "replace")
    return response


def hanging(what: Any, request: Request, answer: Answer) -> Response:
    """Each page names things that never come: a `picture` of its own (if nothing is said); a
    `style` sheet and a counter's `script` of another address."""
    if request.path.startswith("/_never/"):
        time.sleep(NEVER_S)
        raise Drop
    elsewhere = f"//localhost:{request.headers.get('host', '').rpartition(':')[2]}/_never"
    tags = {"picture": ("</body>", '<img src="/_never/logo.gif" width="1" height="1">'),
            "style": ("</head>", f'<link rel="stylesheet" href="{elsewhere}/skin.css">'),
            "script": ("</body>", f'<script src="{elsewhere}/count.js?{time.time()}"></script>')}

    def add_tags(text: str) -> str:
        for name in ["picture"] if what is True else what.split(","):
            before, tag = tags[name]
            text = text.replace(before, tag + before)
        return text
    return rewrite(answer(request), add_tags)


def slow_export(seconds: Any, request: Request, answer: Answer) -> Response:
    """A file takes so long (a minute, if nothing is said) before its first byte."""
    response = answer(request)
    if any(name == "Content-Disposition" for name, _ in response.headers):
        time.sleep(60 if seconds is True else float(seconds))
    return response


def portal(_: Any, request: Request, answer: Answer) -> Response:
    """At portal.NAME each system stands in a frame, whose address is NAME."""
    host = request.headers.get("host", "")
    if not host.startswith("portal."):
        return answer(request)
    inner = f"//{host.removeprefix('portal.')}{request.path}"
    return page(fill("portal_frame.html", {"inner": inner}))


def stored_token(where: Any, request: Request, answer: Answer) -> Response:
    """The customer system's token outlives its tab: in `localStorage`, or in `indexedDB`."""
    def keep_token(text: str) -> str:
        if where != "indexedDB":
            return text.replace("sessionStorage", "localStorage")
        return text.replace("sessionStorage", "kept").replace(
            '<div id="app"></div>', '<div id="app"></div>' + fill("kept_token.html")).replace(
            "window.onhashchange = main; main();",
            "kept.read(t => { token = t; window.onhashchange = main; main(); });")
    response = answer(request)
    return rewrite(response, keep_token) if request.path.startswith("/kh") else response


def languages(_: Any, request: Request, answer: Answer) -> Response:
    """Who does not ask for Chinese gets English."""
    def translate(text: str) -> str:
        for chinese, english in ENGLISH.items():
            text = text.replace(chinese, english)
        return text
    response = answer(request)
    is_chinese = request.headers.get("accept-language", "").startswith("zh")
    return response if is_chinese else rewrite(response, translate)


def own_scripts(library: Any, request: Request, answer: Answer) -> Response:
    """Each page replaces parts of the language, as Prototype.js does; or runs the file named.
    The customer system is left alone: its own page needs those parts."""
    if request.path.startswith("/kh"):
        return answer(request)
    path = PAGES / "own_scripts.js" if library is True else Path(library)
    script = path.read_text("utf-8").replace("</script", "<\\/script")
    return rewrite(answer(request),
                   lambda text: text.replace("</title>", f"</title><script>{script}</script>", 1))


def gbk(_: Any, request: Request, answer: Answer) -> Response:
    """The court's pages are in GBK, and so is what their forms send. Scripts send UTF-8."""
    if not request.path.startswith("/wsla"):
        return answer(request)
    if request.path.endswith("/my"):
        request.query = dict(parse_qsl(request.raw_query, True, encoding="gbk"))
    if "urlencoded" in request.headers.get("content-type", ""):
        request.body = urlencode(parse_qsl(request.body.decode(), True, encoding="gbk")).encode()
    response = answer(request)
    if response.kind == "text/html; charset=utf-8":
        response.body = response.body.decode().encode("gbk", "xmlcharrefreplace")
        response.kind = "text/html; charset=gbk"
    return response


# The first lies nearest to the system. Each gets its value, which is True where none was given.
AROUND: dict[str, Callable[[Any, Request, Answer], Response]] = {
    "stored_token": stored_token,
    "languages": languages,
    "own_scripts": own_scripts,
    "gbk": gbk,
    "slow_export": slow_export,
    "portal": portal,
    "hanging": hanging,
}
WITHIN: list[str] = ["court_lists", "drafts", "few_files"]


def read_switches(switches: list[str]) -> dict[str, Any]:
    """NAME or NAME=VALUE, as the command line has them."""
    habits = {name: value or True for name, _, value in (s.partition("=") for s in switches)}
    known = [*AROUND, *WITHIN]
    for name in habits.keys() - known:
        raise SystemExit(f"--habit {name}: no such habit; there are {', '.join(known)}")
    return habits


def answer_with_habits(faults: Faults, request: Request, answer: Answer) -> Response:
    for name, habit in AROUND.items():
        if value := faults.habit(name):
            answer = functools.partial(habit, value, answer=answer)
    return answer(request)
