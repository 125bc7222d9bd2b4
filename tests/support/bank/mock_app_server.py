"""A mock of the bank app's server, which receives the messages for customers."""
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import ClassVar

from support.year.simulation import append_lines


class AppMessageHandler(BaseHTTPRequestHandler):
    """A mock endpoint for the bank's messages to customers. It refuses the first request and
    accepts the rest. While `is_down` is set, it refuses and counts every request."""
    requests: ClassVar[list] = []
    is_down, refused = False, 0

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if self.is_down:
            AppMessageHandler.refused += 1
        else:
            self.requests.append((self.headers, body))
        self.send_response(503 if self.is_down or len(self.requests) == 1 else 204)
        self.end_headers()

    def log_message(self, *_):
        pass


def start_mock_app_server(config):
    """Starts the mock server of the bank's app, and adds its URL to the bank's configuration."""
    app = HTTPServer(("127.0.0.1", 0), AppMessageHandler)
    threading.Thread(target=app.serve_forever, daemon=True).start()
    append_lines(config, f"app_url: http://127.0.0.1:{app.server_port}",
                 "app_base: https://app.example", "app_key: http.pem", "app_look_every: 1s")
