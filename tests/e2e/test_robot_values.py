#!/usr/bin/env python3
"""Small pages on which a robot could bring a wrong value with status 0, or lock its account."""

import http.server
import json
import os
import subprocess
import tempfile
import threading
from pathlib import Path

from support.consortium import ROOT, Checks

PROGRAM = os.environ.get("GUZHENG", str(ROOT / "build/guzheng"))
check = Checks()


def card(**values):
    return "".join(f"<tr><td>{label}<td>{text}" for label, text in values.items())


PAGES = {
    "/day": """<table><tr><td>发放日<td id=day></table>
        <script>day.textContent = new Date(1772640000000).toLocaleDateString('sv')</script>""",
    "/nags": f"<table>{card(借款人='甲')}</table><script>setTimeout(alert, 600, '请注意')</script>",
    "/units": "<p>单位：万元<table>"
    + card(借款人="乙", 贷款余额="12.5", 欠息="人民币35.00元", 年利率="0.0435", 逾期本金="见附表")
    + "</table>",
    "/rate": f"<table>{card(月利率='0.3625')}</table>",
    "/search": f"""合同编号 <input id=no> <button onclick="setTimeout(go, 500)">查询</button>
        <table id=out>{card(合同编号="HT-0002", 借款人="丙")}</table><script>const go = () =>
        no.value == 'HT-0001' && (out.innerHTML = '{card(借款人="丁")}')</script>""",
    # It shows its pages whatever the answer was, and asks anew at the first search.
    "/app": """<body><script>
        const ask = () => document.body.innerHTML =
          '用户名 <input> 密码 <input type=password> <button onclick=enter()>登录</button>'
        const enter = async () => { await fetch('/login', {method: 'POST'})
          document.body.innerHTML = '<button onclick=ask()>查询</button>' }
        ask()</script>""",
    # Its login page comes back without a word.
    "/silent": "<form>用户名 <input> 密码 <input type=password> <button>登录</button></form>",
    # Chromium cannot close a dialogue that opens while the next page is arriving.
    "/stuck": """<button onclick="setTimeout(leave)">查询</button><script>const leave = () => {
        location.href = '/units'
        for (const begun = Date.now(); Date.now() - begun < 2000; );
        alert('会话已超时') }</script>""",
}
HEAD = "流程: 试\n说明: 试\n系统: 试\n用途: 采集\n参数: [合同编号]\n结果: [得]\n"
SEARCH = """  - 打开: /search
  - 填写: {合同编号: '${合同编号}'}
  - 点击: 查询
  - 读取: [借款人]
    最多: 3
    存为: 得
"""


class Site(http.server.BaseHTTPRequestHandler):
    sign_ins = 0

    def answer(self, kind, text):
        self.send_response(200)
        self.send_header("Content-Type", kind + "; charset=utf-8")
        self.end_headers()
        self.wfile.write(text.encode())

    def do_GET(self):
        self.answer("text/html", PAGES.get(self.path.rstrip("?"), ""))

    def do_POST(self):
        Site.sign_ins += 1
        self.answer("application/json", json.dumps({"code": 9, "msg": "密码已过期"}))

    def log_message(self, *_):
        pass


def run(folder, steps, number="HT-0001", login=""):
    """Status, values and what it has said, on a machine that is set to UTC."""
    (folder / "flow.yaml").write_text(f"{HEAD}{login}步骤:\n{steps}", "utf-8")
    done = subprocess.run(
        [PROGRAM, "robot", "run", "flow.yaml", "--account", "account", "--folder", "robot",
         "--words", ROOT / "flows/words.yaml", "--set", f"合同编号={number}"],
        cwd=folder, env=os.environ | {"TZ": "UTC"}, capture_output=True, encoding="utf-8",
        check=False,
    )  # fmt: skip
    return done.returncode, json.loads(done.stdout or "{}").get("values"), done.stderr


def values_are_right(folder):
    status, values, said = run(
        folder,
        SEARCH.replace("存为: 得", "存为: 查到")
        + """  - 打开: /day
  - 读取: [发放日]
    存为: 日
  - 打开: /nags
  - 停顿: 1
  - 打开: /units
  - 读取: [借款人, 贷款余额, 欠息, 年利率, 逾期本金]
    存为: 卡
  - 记下: {得: ['${查到}', '${日}', '${卡}']}
""",
    )
    found, day, loan = (values or {}).get("得", [{}] * 3)
    check("a late answer is waited for", status == 0 and found == {"借款人": "丁"}, (found, said))
    check("days are those of Beijing", day == {"发放日": "2026-03-05"}, day)
    check(
        "behind a dialogue the next page is read, in its units",
        loan == {"借款人": "乙", "贷款余额": "125000.00", "欠息": "35.00", "年利率": "4.35"},
        loan,
    )
    check("what is not understood is told", "无法解析“逾期本金”" in said, said)


def doubts_stop(folder):
    status, values, said = run(folder, SEARCH, "HT-0003")
    check(
        "the loan before is not the answer to a search that has none",
        status == 1 and values == {} and "还是别的合同编号" in said,
        (values, said),
    )
    told = subprocess.run(
        [PROGRAM, "robot", "check", folder / "flow.yaml", ROOT / "flows/loan-ledger.yaml"],
        capture_output=True, encoding="utf-8", check=False,
    )  # fmt: skip
    check(
        "who checks such a flow hears of 核对",
        told.returncode == 0 and told.stderr.count("缺少“核对”") == 1,
        told.stderr,
    )
    status, values, said = run(folder, "  - 打开: /rate\n  - 读取: [年利率]\n    存为: 得\n")
    check(
        "a rate that no loan has stops the flow",
        status == 1 and values == {} and "可能不是贷款利率" in said,
        (values, said),
    )


def password_is_tried_once(folder):
    login = "登录:\n  - 打开: /app\n  - 填写: {用户名: a, 密码: '${账号.密码}'}\n  - 点击: 登录\n"
    status, _, said = run(folder, "  - 点击: 查询\n  - 读取: [借款人]\n    存为: 得\n", login=login)
    line = HEAD.count("\n") + 1  # of the log-in, by which the bank lets the account rest
    check(
        "an expired password is tried once",
        status == 1
        and Site.sign_ins == 1
        and f":{line}: 中止：账号或密码错误（系统提示：密码已过期）" in said,
        (Site.sign_ins, said),
    )


def stops_name_their_cause(folder):
    login = ("登录:\n  - 打开: /silent\n  - 填写: {用户名: a, 密码: '${账号.密码}'}\n"
             "  - 点击: 登录\n  - 等待: 签退\n")
    status, _, said = run(folder, SEARCH, login=login)
    check("a login page that comes back may also mean that somebody uses the account",
          status == 1 and "账号或密码错误，或该账号正被他人使用" in said, said)
    steps = "  - 打开: /stuck\n  - 点击: 查询\n  - 读取: [借款人]\n    存为: 得\n"
    status, values, said = run(folder, steps)
    check("a dialogue is closed, or else the browser is given up",
          "乙" in str(values) if status == 0 else status == 4 and "浏览器中途退出" in said,
          (status, said))


def main():
    site = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Site)
    threading.Thread(target=site.serve_forever, daemon=True).start()
    with tempfile.TemporaryDirectory(prefix="guzheng-values-") as name:
        account = Path(name) / "account"
        account.touch(0o600)
        account.write_text(f"地址: http://127.0.0.1:{site.server_port}/\n密码: b\n", "utf-8")
        for step in (values_are_right, doubts_stop, password_is_tried_once, stops_name_their_cause):
            step(Path(name))
    check.finish()


if __name__ == "__main__":
    main()
