#!/usr/bin/env python3
"""Pages whose own scripts have replaced Map, JSON or Array.from: what a person does there in a
frame is recorded, and a robot follows it. The system stands in a portal of another address.
An argument names another library, such as Prototype.js."""

import http.server
import json
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path

from support.consortium import PROGRAM, ROOT, Checks, free_ports

LIBRARY = Path(sys.argv[1] if sys.argv[1:] else ROOT / "sandbox/oldsystems/pages/own_scripts.js")
HEAD = "<!DOCTYPE html><title>旧系统</title><script src=/library.js></script><body style=margin:0>"
PAGES = {
    "/": "<iframe src=//localhost:PORT/system width=600 height=400 frameborder=0></iframe>",
    "/system": "<iframe src=/search width=500 height=300 frameborder=0></iframe>",
    "/search": """<label>合同编号 <input id=n style="position:fixed;left:100px;top:0"></label>
        <button style="position:fixed;left:0;top:50px" onclick="seek()">查询</button>
        <script>function seek() {
          var x = new XMLHttpRequest()
          x.onload = function () { document.body.innerHTML = '<table>' + x.responseText }
          x.open('GET', '/loan/' + document.getElementById('n').value)
          setTimeout(function () { x.send() }, 100)
        }</script>""",
}
LOANS = {"HT20250001": "周晓梅", "HT20250002": "袁志强"}
# The recorder opens the portal again at the end. That load takes longer than it looks for a step.
LOAD_SECONDS = iter([0, 4.2])


class OldSystem(http.server.BaseHTTPRequestHandler):
    def log_message(self, format, *args):
        return

    def do_GET(self):
        number = self.path.removeprefix("/loan/")
        body, kind = HEAD + PAGES.get(self.path, ""), "text/html"
        body = body.replace("PORT", str(self.server.server_port))
        if self.path == "/library.js":
            body, kind = LIBRARY.read_text("utf-8"), "text/javascript"
        if self.path == "/system":
            time.sleep(next(LOAD_SECONDS, 0))
        if number in LOANS:
            rows = {"合同编号": number, "借款人": LOANS[number], "贷款余额": "120,000.00"}
            rows["到期日"] = "2027-03-05"
            body = "".join(f"<tr><th>{name}<td>{value}" for name, value in rows.items())
        self.send_response(200)
        self.send_header("Content-Type", f"{kind}; charset=utf-8")
        self.end_headers()
        self.wfile.write(body.encode())


def record_search(address, flow, options):
    """What the recorder has said."""
    port = str(free_ports(1))
    command = [PROGRAM, "robot", "record", "--url", address, "-o", flow, "--port", port]
    with subprocess.Popen(
        [*command, "--set", "合同编号=HT20250001", *options],
        stdin=subprocess.PIPE,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.PIPE,
        text=True,
    ) as recorder:
        said = recorder.stderr.readline()  # the browser is open
        acts = json.dumps([[150, 10], "HT20250001", [15, 60]])
        subprocess.run(["node", ROOT / "tests/e2e/plain_person.mjs", port, acts], check=True)
        return said + recorder.communicate("\n", timeout=150)[1]


def main():
    check = Checks()
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), OldSystem)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    address = f"http://127.0.0.1:{server.server_port}/"
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as name:
        flow, account = Path(name) / "flow.yaml", Path(name) / "account.yaml"
        options = ["--words", ROOT / "flows/words.yaml", "--folder", Path(name) / "robot"]
        said = record_search(address, flow, options)
        check("the search is recorded", flow.exists() and "未能录制" not in said, said)
        check("it begins at the portal", "打开: 首页" in flow.read_text("utf-8"), said)
        account.touch(0o600)
        other = address.replace("127.0.0.1", "localhost")
        account.write_text(f"地址: {address}\n其他地址: {other}\n", "utf-8")
        command = [PROGRAM, "robot", "run", flow, "--account", account, *options]
        robot = subprocess.run(
            [*command, "--set", "合同编号=HT20250002"], capture_output=True, text=True, check=False
        )
        values = json.loads(robot.stdout or "{}").get("values", {}).values()
        check(
            "and followed for another loan",
            robot.returncode == 0 and [v.get("借款人") for v in values] == ["袁志强"],
            robot.stderr + robot.stdout,
        )
    check.finish()


if __name__ == "__main__":
    main()
