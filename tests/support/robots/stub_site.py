"""A tiny website on loopback that answers to any host name, and a runner for short robot flows."""

import json
import shutil
import ssl
import subprocess
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from types import SimpleNamespace

from support.robots.legacy_systems import PROGRAM, ROOT
from support.robots.loopback_browser import write_chromium_wrapper

HEAD = "流程: 试验\n说明: 试验\n系统: 旧系统\n用途: 采集\n人工分钟: 1\n参数: []\n结果: [详情]\n"


class StubSite:
    """A small website for a test. `pages` maps a path to its HTML, in which PORT is replaced by the
    port, or to a function that takes the request handler. `certificate` is a PEM file with its key.
    `asked` collects the `host/path?query` of each request."""

    def __init__(self, pages, certificate=None):
        self.asked, self.is_over = [], threading.Event()
        site = self

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self):
                site.asked.append(self.headers["Host"].partition(":")[0] + self.path)
                page = pages.get(self.path.partition("?")[0], "")
                if callable(page):
                    return page(self)
                text = "<!DOCTYPE html><meta charset=utf-8>" + page.replace("PORT", str(site.port))
                return self.answer(text.encode(), "text/html")

            def answer(self, body, kind):
                self.send_response(200)
                self.send_header("Content-Type", kind)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, format, *args):
                return

        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.server.is_over, self.port = self.is_over, self.server.server_port
        self.server.handle_error = lambda *_: None  # ignores browsers that disconnect
        if certificate:
            tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            tls.load_cert_chain(certificate)
            self.server.socket = tls.wrap_socket(
                self.server.socket, True, do_handshake_on_connect=False
            )
        threading.Thread(target=self.server.serve_forever, args=[0.05], daemon=True).start()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.is_over.set()
        self.server.shutdown()
        self.server.server_close()


def hang_until_shutdown(handler):
    handler.server.is_over.wait()


def run_robot_flow(folder, flow, account, *options, without_headless_shell=False, head=HEAD):
    """Runs a robot flow. `flow` is the flow's YAML from the key 登录 (sign-in) on, and `account`
    holds the robot's account settings as {name: value}."""
    folder = Path(folder)
    (folder / "flow.yaml").write_text(head + flow, "utf-8")
    (folder / "account.yaml").touch(0o600)
    lines = [f"{name}: {json.dumps(value)}\n" for name, value in account.items()]
    (folder / "account.yaml").write_text("".join(lines), "utf-8")
    command = [PROGRAM, "robot", "run", folder / "flow.yaml", "--account", folder / "account.yaml"]
    command += ["--words", ROOT / "flows/words.yaml", "--folder", folder / "run"]
    command += ["--browser", write_chromium_wrapper(folder, without_headless_shell), *options]
    shutil.rmtree(folder / "run", ignore_errors=True)
    begun = time.monotonic()
    done = subprocess.run(
        command, capture_output=True, check=False, encoding="utf-8", timeout=400, input=""
    )
    result = json.JSONDecoder().raw_decode(done.stdout or "{}")[0]
    return SimpleNamespace(
        status=done.returncode,
        read=result.get("values", {}).get("详情"),
        told=done.stderr,
        why=done.stderr.strip().rpartition("\n")[2],
        seconds=time.monotonic() - begun,
        pictures=sorted((folder / "run/pictures").glob("*.png")),
    )
