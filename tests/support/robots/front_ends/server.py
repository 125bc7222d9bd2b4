"""The server behind the ledgers that load their data by requests, and the Django ledger."""
import json
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from mimetypes import guess_type
from pathlib import Path
from urllib.parse import parse_qsl, quote, urlsplit

from support.robots.front_ends.loans import LABELS, PASSWORD, TABS, USER

HERE = Path(__file__).parent
# The ways in which plain.html can ask, other than by an ordinary fetch. A socket needs FaultyProxy.
CARRIERS = ("script", "frame", "odd_fetch", "worker", "socket")


def carry(path, body):
    """Returns the type and the bytes in which this JSON reaches the page that has asked so."""
    query = dict(parse_qsl(urlsplit(path).query))
    call = f"{query.get('callback')}(".encode() + body + b")"
    return {"script": ("text/javascript", call),
            "frame": ("text/html", b"<script>parent." + call + b"</script>"),
            "odd_fetch": ("application/javascript", body),
            }.get(query.get("by"), ("application/json", body))


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        ledger, address = self.server.ledger, urlsplit(self.path)
        path, query = address.path, dict(parse_qsl(address.query))
        if path == "/":
            self.answer(ledger.page(), "text/html; charset=utf-8")
        elif path.startswith("/lib/") and ".." not in path:
            file = ledger.modules / path.removeprefix("/lib/")
            self.answer(file.read_bytes(), guess_type(file)[0] or "application/octet-stream",
                        {"Cache-Control": "max-age=3600"})
        elif path == "/file":
            self.answer(ledger.loans[query["no"]]["文件"][query["name"]], "application/pdf", {
                "Content-Disposition": f"attachment; filename*=UTF-8''{quote(query['name'])}"})
        else:
            status, body = ledger.data(path, query)
            kind, content = carry(self.path, json.dumps(body).encode())
            self.answer(content, kind, status=status)

    def answer(self, body, kind, headers=None, status=200):
        self.send_response(status)
        for name, value in {"Content-Type": kind, "Content-Length": len(body),
                            **(headers or {})}.items():
            self.send_header(name, str(value))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format, *args):
        return


class Ledger:
    """Serves LIBRARY.html on loopback. Its request for unread messages and its icon always fail.
    `faults` maps (contract, table, page) to the answers (status, body) that come before the right
    one. Until `first_list` is set, the list of all loans is held back."""

    def __init__(self, library, folder, loans, carrier=None):
        self.library, self.modules, self.loans = library, folder / "node_modules", loans
        self.labels, self.faults, self.carrier = LABELS, {}, carrier
        self.first_list = threading.Event()
        self.first_list.set()
        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.server.ledger, self.server.handle_error = self, lambda *_: None
        self.address = f"http://127.0.0.1:{self.server.server_port}/"
        threading.Thread(target=self.server.serve_forever, args=[0.05], daemon=True).start()

    def page(self):
        screen = json.dumps({"labels": self.labels, "tabs": TABS | {"文件": "影像资料"},
                             "carrier": self.carrier})
        return (HERE / f"{self.library}.html").read_text("utf-8").replace("SCREEN", screen).encode()

    def data(self, path, query):
        if path == "/api/login":
            return 200, {"code": int((query["user"], query["password"]) != (USER, PASSWORD))}
        if path == "/api/loan":
            return 200, {"code": 0, "data": self.loans[query["no"]]["合同"]}
        if path not in ("/api/loans", "/api/rows"):
            return 503, {}
        number, table, page = query.get("no", ""), query.get("table"), int(query.get("page", 1))
        if faults := self.faults.get((number, table, page)):
            return faults.pop()
        if not number:
            self.first_list.wait()
        if table is None:
            rows = [loan["合同"] for own, loan in self.loans.items() if number in own]
        elif table == "文件":
            rows = [{"name": name} for name in self.loans[number][table]]
        else:
            rows = self.loans[number][table]
        size = int(query.get("size", 10))
        return 200, {"code": 0, "count": len(rows), "data": rows[size * (page - 1):size * page]}

    def close(self):
        self.server.shutdown()
        self.server.server_close()


class DjangoLedger:
    """Django's admin with simpleui, in a process of its own."""

    def __init__(self, loans, work):
        plain = {number: loan | {"文件": {name: body.hex() for name, body in loan["文件"].items()}}
                 for number, loan in loans.items()}
        given = {"loans": plain, "labels": LABELS, "tabs": TABS, "user": USER, "password": PASSWORD}
        (work / "ledger.json").write_text(json.dumps(given), "utf-8")
        self.process = subprocess.Popen([sys.executable, HERE / "django_ledger.py", work],
                                        stdout=subprocess.PIPE, text=True)
        self.address = f"http://127.0.0.1:{int(self.process.stdout.readline())}/admin/"

    def close(self):
        self.process.terminate()
        self.process.communicate()
