#!/usr/bin/env python3
"""Spoils each request of a robot's run in turn, in each way, on a ledger built from a real
front-end library. The robot must give the whole truth or stop. The plain ledger can also ask by a
script, a hidden frame, an oddly typed fetch, a worker or a WebSocket."""
import argparse
import json
import random
import re
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from types import SimpleNamespace
from urllib.parse import unquote, urlsplit

from support.consortium import SKIPPED, Checks
from support.robots.faulty_proxy import FaultyProxy
from support.robots.front_ends import libraries, robots
from support.robots.front_ends.loans import LABELS, make_loans
from support.robots.front_ends.server import CARRIERS, DjangoLedger, Ledger, carry

LOANS, NUMBERS = make_loans()
SHORT, LONG = NUMBERS[:2]
JSON, HTML = {"Content-Type": "application/json"}, {"Content-Type": "text/html; charset=utf-8"}
COLUMNS = {"还款": ["还款日期", "还息"], "担保": ["担保人姓名", "证件号码"]}
CODE = re.compile(r"\.(js|css)(\?|$)")
NO_DATA = ("/lib/", "/static/", "/icons/", "/favicon", "/api/unread")
UNREAD = ("table=借据", "table=催收", "table=文件")


def said(**body):
    return 200, JSON, json.dumps(body).encode()


def ways_to_fail(sign_in):
    return {
        "HTTP 502": (502, HTML, b"<html><body><h1>502 Bad Gateway</h1></body></html>"),
        "a gateway's code": said(code=500, msg="服务未找到"),
        "no right": said(success=False, code=403, message="暂无访问权限"),
        "an unknown code": said(retCode="9999", retMsg="请联系管理员"),
        "a page of maintenance": (200, HTML, "<html><body>系统维护中</body></html>".encode()),
        "a redirect to the sign-in": (302, {"Location": sign_in}, b""),
        "an empty body": (200, JSON, b""),
        "half a body": "half",
        "no answer": "silent",
        "a slow answer": "slow",
    }


def as_carried(path, fault):
    """A server wraps its own errors as it does its data."""
    if isinstance(fault, str) or fault[1] != JSON or not fault[2]:
        return fault
    kind, content = carry(path, fault[2])
    return fault[0], {"Content-Type": kind}, content


def two_loans(folder):
    """Returns a flow that keeps its page between two loans, its parameters and the whole truth."""
    steps, truth = "", []
    for at, number in enumerate((SHORT, LONG)):
        steps += robots.opening(number) + (
            f"  - {{读取: [合同编号, 欠息], 核对: {{合同编号: {number}}}, 存为: 合同{at}}}\n"
            f"  - 点击: 还款明细\n  - {{读表: [还款日期, 还息], 存为: 还款{at}}}\n"
            f"  - 点击: 担保信息\n"
            f"  - {{读表: [担保人姓名, 证件号码], 存为: 担保{at}, 可没有: 是}}\n"
            "  - 点击: 关闭\n")
        loan = LOANS[number]
        truth.append({name: loan["合同"][name] for name in ("合同编号", "欠息")})
        truth += [[{name: row[name] for name in names} for row in loan[table]]
                  for table, names in COLUMNS.items()]
    read = ", ".join(f"'${{{name}{at}}}'" for at in (0, 1) for name in ("合同", *COLUMNS))
    flow = folder / "flow.yaml"
    flow.write_text(f"{robots.HEAD}{steps}  - 记下: {{读到: [{read}]}}\n", "utf-8")
    return flow, {}, ({"读到": truth}, [])


def one_loan(ledger, folder):
    """The same for a ledger whose tables come with their page, so that nothing stays of a loan."""
    flow, _ = robots.record("django", ledger, SHORT, folder)
    loan = {name: LOANS[LONG][name] for name in LABELS}
    loan["合同"] = {name: text.rstrip("%") for name, text in loan["合同"].items()}
    return flow, {"合同编号": LONG}, (loan, [*LOANS[LONG]["文件"].values()])


def choose_cases(asked, ways, options):
    """Returns ((path, n), way) for the nth request of that path."""
    requests = sorted((path, n + 1) for path, times in Counter(asked).items() for n in range(times)
                      if not path.startswith(NO_DATA))
    if not options.sample:
        # A script or a style sheet is useless in whichever way it fails.
        return ([(request, way) for request in requests for way in ways]
                + [((path, 1), "HTTP 502") for path in sorted(set(asked)) if CODE.search(path)])
    # A sample takes what a wrong table would come from, and no way or request twice if it can.
    tables = [one for one in requests if "table=" in one[0]]
    requests = [one for one in tables or requests if not any(x in unquote(one[0]) for x in UNREAD)]
    ways = [way for way in ways if way != "no answer"]  # this takes minutes
    dice = random.Random(options.seed)
    dice.shuffle(requests)
    dice.shuffle(ways)
    return [(requests[at % len(requests)], ways[at % len(ways)]) for at in range(options.sample)]


def check_requests(check, ledger, folder, options):
    is_django = options.library == "django"
    flow, values, truth = one_loan(ledger, folder) if is_django else two_loans(folder)
    home = urlsplit(ledger.address)
    ways = ways_to_fail(home.path + "login/" * is_django)

    def run(breaks):
        with FaultyProxy(0, home.port) as proxy, tempfile.TemporaryDirectory(dir=folder) as own:
            proxy.breaks = breaks
            site = SimpleNamespace(address=f"http://127.0.0.1:{proxy.port}{home.path}")
            done = robots.run(flow, site, values, Path(own))
        done.values.pop("文件", None)
        return done, done.status == 0 and (done.values, done.files) == truth, proxy

    done, is_true, proxy = run({})
    if not check("an undisturbed run gives the whole truth at the first attempt",
                 is_true and "×" not in done.told, f"{done.values}\n{done.told}"):
        return
    cases = {name: {(path, n): as_carried(path, ways[way])}
             for (path, n), way in choose_cases(proxy.asked, ways, options)
             if re.search(options.only, name := f"{unquote(path)} ({n}): {way}")}
    with ThreadPoolExecutor(options.at_once) as pool:
        for name, (done, is_true, proxy) in zip(cases, pool.map(run, cases.values()), strict=True):
            # A run that stops still shows the results that it had finished.
            has_stopped = (done.status == 1 and done.values.items() <= truth[0].items()
                           and "slow" not in cases[name].values())
            check(f"{name}: {'the truth' if is_true else 'a stop' if has_stopped else 'neither'}",
                  proxy.struck and (is_true or has_stopped),
                  f"seed {options.seed}, struck {proxy.struck}\n{done.values}\n{done.told}")


def check_scrolling(check, ledger, folder):
    """The undisturbed run has read two pages of a table that draws only the rows in sight."""
    for size in (0, 50):
        steps = (f"  - 打开: /?size={size}\n  - 点击: 贷款台账查询\n"
                 + robots.reading(LONG, "还款"))
        run = robots.run_steps(ledger, folder, steps)
        days = [row["还款日期"] for row in run.values.get("读到", [])]
        check(f"every row is read once, with pages of {size} rows",
              days == [row["还款日期"] for row in LOANS[LONG]["还款"]] and "×" not in run.told,
              f"{days}\n{run.told}")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("library", choices=libraries.PACKAGES)
    parser.add_argument("--by", choices=CARRIERS, help="how the plain ledger asks")
    parser.add_argument("--sample", type=int, help="the number of cases; without it, all")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--only", default="", help="a regular expression for the cases' names")
    parser.add_argument("--at-once", type=int, default=3,
                        help="robots that run side by side, since a spoilt run mostly waits")
    options = parser.parse_args()
    home = libraries.install(options.library)
    if home is None or not (libraries.ROOT / "web/node_modules/playwright-core").exists():
        sys.exit(SKIPPED)
    check = Checks()
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        ledger = (DjangoLedger(LOANS, folder) if options.library == "django"
                  else Ledger(options.library, home, LOANS, options.by))
        try:
            check_requests(check, ledger, folder, options)
            if options.library == "vxe":
                check_scrolling(check, ledger, folder)
        finally:
            ledger.close()
    check.finish()


if __name__ == "__main__":
    main()
