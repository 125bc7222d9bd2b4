"""An HTTP proxy between a browser and the legacy systems (sandbox/). It simulates network faults,
and can append a script to a page."""

import base64
import hashlib
import http.client
import struct
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


LENGTH = "content-length"
SLOW_SECONDS = 3


def as_web_socket(request, content):
    """Returns the answer that accepts a WebSocket and sends the content as its one message."""
    key = request.headers["Sec-WebSocket-Key"] + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"
    accept = base64.b64encode(hashlib.sha1(key.encode(), usedforsecurity=False).digest()).decode()
    size = bytes([len(content)]) if len(content) < 126 else struct.pack(">BH", 126, len(content))
    headers = {"Upgrade": "websocket", "Connection": "Upgrade", "Sec-WebSocket-Accept": accept}
    return 101, headers.items(), b"\x81" + size + content


class FaultyProxy:
    """An HTTP proxy that injects faults. `breaks` maps a part of a URL path to the fault for the
    next matching response: "half" closes the connection midway, "stall" hangs midway, "silent"
    sends nothing, "slow" answers late, a bytes value is appended to the body, and (status, headers,
    body) replaces the response. A key (path, n) means the nth request for exactly that path.
    `asked` lists the paths of all requests. A WebSocket gets its path's response as a message."""

    def __init__(self, from_port, to_port):
        self.breaks, self.is_over = {}, threading.Event()
        self.asked, self.struck = [], []
        proxy = self

        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def forward_request(self):
                proxy.forward_with_fault(self, to_port)

            do_GET = do_POST = do_PUT = forward_request  # noqa: N815 (http.server looks for these)

            def log_message(self, format, *args):
                return

        self.server = ThreadingHTTPServer(("127.0.0.1", from_port), Handler)
        self.port, self.server.daemon_threads = self.server.server_port, True
        self.server.handle_error = lambda *_: None  # ignores browsers that disconnect
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.is_over.set()
        self.server.shutdown()
        self.server.server_close()

    def forward_with_fault(self, request, port):
        body = request.rfile.read(int(request.headers.get(LENGTH) or 0))
        upstream = http.client.HTTPConnection("127.0.0.1", port, timeout=60)
        upstream.request(request.command, request.path, body, dict(request.headers))
        answer = upstream.getresponse()
        status, headers, content = answer.status, answer.getheaders(), answer.read()
        upstream.close()
        self.asked.append(request.path)
        parts = [part for part in self.breaks if isinstance(part, str) and part in request.path]
        key = parts[0] if parts else (request.path, self.asked.count(request.path))
        fault = self.breaks.pop(key, None)
        if fault:
            self.struck.append(request.path)
        if fault == "silent":
            self.is_over.wait()
        if fault == "slow":
            time.sleep(SLOW_SECONDS)
        if isinstance(fault, bytes):
            content += fault
        if isinstance(fault, tuple):
            status, headers, content = fault[0], fault[1].items(), fault[2]
        headers = [one for one in headers if one[0].lower() not in (LENGTH, "connection")]
        headers.append(("Content-Length", str(len(content))))
        is_socket = status == 200 and "Sec-WebSocket-Key" in request.headers
        if is_socket:
            status, headers, content = as_web_socket(request, content)
        request.send_response(status)
        for name, value in headers:
            request.send_header(name, value)
        request.end_headers()
        is_broken = fault in ("half", "stall")
        request.wfile.write(content[: len(content) // 2] if is_broken else content)
        if fault == "stall":
            self.is_over.wait()
        request.close_connection = is_broken or is_socket
