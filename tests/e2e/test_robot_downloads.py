#!/usr/bin/env python3
"""A newcomer downloads every file of a loan from an archive: with the manual's flow as it is
printed, and with a recorded one. A file or a page that fails stops the run, with its cause."""
import json
import re
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from urllib.parse import parse_qsl, urlsplit

from support.consortium import PROGRAM, ROOT, Checks, free_ports
from support.robots.loopback_browser import write_chromium_wrapper
from support.robots.stub_site import StubSite, run_robot_flow

MANUAL = (ROOT / "docs/user/robots.md").read_text("utf-8")
FLOW = re.search(r"### 下载文件.*?```yaml\n(.*?)```", MANUAL, re.DOTALL)[1]
FILES = [f"%PDF-1.4\n% {n}\n%%EOF\n".encode() for n in range(7)]
PAGE_ROWS, SPOILT = 5, 5
# The contracts whose archive has a fault, and what the robot must say of it.
FAULTS = {"HT-LOST": ("a message under a file's name", "第 6 个文件：下载到的是系统的提示"),
          "HT-CUT": ("a file that breaks off", "第 6 个文件：文件下载中断"),
          "HT-BUSY": ("a page that fails", "网站出错"),
          "HT-RENAMED": ("a renamed column", "案卷题名")}
SIGN_IN = """<form action=/in><label>用户名<input></label><label>密码<input type=password></label>
<button>登录</button></form>"""
# The result is hidden until the search has filled it, as the entries of a folded menu are.
SEARCH = """<style>* { margin: 0 } input, button, td, th { height: 30px; width: 100px }</style>
<label>合同编号<input id=no style="position: fixed; left: 200px"></label>
<button style="position: fixed; left: 400px" onclick="search()">查询</button>
<div id=found hidden style="position: fixed; top: 100px"></div><script>
const search = async () => {
  found.innerHTML = await (await fetch('/rows?no=' + no.value)).text()
  found.hidden = false
}</script>"""


def query_of(handler):
    return dict(parse_qsl(urlsplit(handler.path).query))


def send(handler, status, headers, body=b""):
    handler.send_response(status)
    for name, value in headers.items():
        handler.send_header(name, value)
    handler.end_headers()
    handler.wfile.write(body)


def send_search(handler):
    page = SEARCH if "in=1" in handler.headers.get("Cookie", "") else SIGN_IN
    handler.answer(f"<!DOCTYPE html>{page}".encode(), "text/html; charset=utf-8")


def send_rows(handler):
    number, start = query_of(handler)["no"], int(query_of(handler).get("from", 0))
    html = {"Content-Type": "text/html; charset=utf-8"}
    if start and number == "HT-BUSY":
        return send(handler, 500, html, "系统繁忙，请稍后再试".encode())
    rows = "".join(f"<tr><td>影像{n}.pdf<td><a href='/file?no={number}&n={n}'>下载</a>"
                   for n in range(len(FILES))[start:start + PAGE_ROWS])
    heading = "案卷题名" if number == "HT-RENAMED" else "文件名称"
    pager = "" if start else f"<a href='/rows?no={number}&from={PAGE_ROWS}'>下一页</a>"
    table = f"<table><tr><th>{heading}<th>操作{rows}</table><p>共 {len(FILES)} 条 {pager}"
    return send(handler, 200, html, table.encode())


def send_file(handler):
    number, n = query_of(handler)["no"], int(query_of(handler)["n"])
    fault = number if n == SPOILT else None
    body = "<html><body>影像不存在</body></html>".encode() if fault == "HT-LOST" else FILES[n]
    send(handler, 200, {"Content-Disposition": f"attachment; filename={n}.pdf",
                        "Content-Length": len(body) + (fault == "HT-CUT")}, body)


PAGES = {"/": send_search, "/rows": send_rows, "/file": send_file,
         "/in": lambda handler: send(handler, 302, {"Location": "/", "Set-Cookie": "in=1"}),
         "/open": SEARCH}


def download(address, flow, number):
    with tempfile.TemporaryDirectory() as folder:
        account = {"地址": address, "用户": "robot", "密码": "secret"}
        run = run_robot_flow(folder, flow, account, f"--set=合同编号={number}", head="")
        run.files = sorted(file.read_bytes() for file in Path(folder, "run/files").rglob("*.pdf"))
    return run


def record(address):
    """A person searches, and downloads the first two files."""
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        flow, port = Path(folder, "flow.yaml"), str(free_ports(1))
        with subprocess.Popen(
                [PROGRAM, "robot", "record", "--url", address, "-o", flow, "--port", port,
                 "--set", "合同编号=HT20250001", "--folder", folder,
                 "--browser", write_chromium_wrapper(folder)],
                stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE,
                text=True) as recorder:
            recorder.stderr.readline()  # the browser is open
            for acts in ([[250, 15], "HT20250001", [450, 15]], [[120, 152]], [[120, 186]]):
                subprocess.run(["node", ROOT / "tests/e2e/plain_person.mjs", port,
                                json.dumps(acts)], check=True)
            recorder.communicate("\n", timeout=150)
        return flow.read_text("utf-8")


def main():
    check = Checks()
    with StubSite(PAGES) as site, ThreadPoolExecutor(2) as pool:
        home = f"http://127.0.0.1:{site.port}/"
        impatient = FLOW.replace("最多: 60", "最多: 10")
        runs = {number: pool.submit(download, home, impatient, number) for number in FAULTS}
        run = download(home, FLOW, "HT-GOOD")
        check("the manual's flow takes the files of both pages",
              run.status == 0 and run.files == FILES, run.told)
        for number, (what, words) in FAULTS.items():
            run = runs[number].result()
            check(f"{what} stops the run, which says so and keeps no file",
                  run.status != 0 and words in run.why and not run.files, run.told)
        flow = record(home + "open")
        check("a recording keeps the search that unfolds its result", "点击: 查询" in flow, flow)
        run = download(home + "open", flow, "HT-GOOD")
        check("it takes every file of another loan",
              run.status == 0 and run.files == FILES, flow + run.told)
    check.finish()


if __name__ == "__main__":
    main()
