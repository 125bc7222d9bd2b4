#!/usr/bin/env python3
"""Call-backs go to each filer by himself: one whose address takes connections and never answers
keeps nobody else waiting, gets his own one after the other, and nothing is told twice."""
import json
import socket
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from support.consortium import Checks
from support.court.court_client import PDF, CourtPlatform, build_filing
from support.waiting import until

check = Checks()
CHANGES = 20
SEEN: list = []


class Listener(BaseHTTPRequestHandler):
    """Of the filer who answers; its connections are kept."""
    protocol_version = "HTTP/1.1"

    def do_POST(self):
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        SEEN.append((self.headers["Webhook-Id"], body["data"]["reference"]))
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_):
        pass


class Silent:
    """Takes connections, reads what comes, and never answers."""

    def __init__(self):
        self.server, self.asked = socket.create_server(("127.0.0.1", 0), backlog=100), []
        self.port = self.server.getsockname()[1]
        threading.Thread(target=self.take, daemon=True).start()

    def take(self):
        while True:
            connection = self.server.accept()[0]
            head = b""
            while b"\r\n\r\n" not in head:
                head += connection.recv(4096)
            self.asked.append(connection)


def main():
    listener, silent = ThreadingHTTPServer(("127.0.0.1", 0), Listener), Silent()
    threading.Thread(target=listener.serve_forever, daemon=True).start()
    with CourtPlatform(call_back=f"http://127.0.0.1:{listener.server_port}/court-calls") as chain:
        config = chain.place / "platform.yaml"
        head, _, tail = config.read_text("utf-8").rpartition(f":{listener.server_port}/")
        config.write_text(f"{head}:{silent.port}/{tail}", encoding="utf-8")  # of the second filer
        chain.start_all()
        filer, other = chain.start_platform(), chain.filing_client(1)
        other.put(PDF)
        other.post(*[build_filing(f"H{i}") for i in range(3)])
        check("his address is asked", until(lambda: silent.asked))
        filer.post(*[build_filing(f"C{i}", subject=[f"JJ-C{i}"]) for i in range(CHANGES)])
        told = until(lambda: len(SEEN) >= CHANGES)
        check("everybody else is told before his own changes had their turn",
              told and len(silent.asked) < 3, (SEEN, len(silent.asked)))
        check("in the order of the changes", [reference for _, reference in SEEN]
              == [f"C{i}" for i in range(CHANGES)], SEEN)
        check("his own next one waits for him", until(lambda: len(silent.asked) > 1))
        check("and nothing is told twice", len({number for number, _ in SEEN})
              == len(SEEN) == CHANGES, SEEN)
        check("it stops when asked, whoever is silent", set(chain.stop_all()) == {0})
    check.finish()


if __name__ == "__main__":
    main()
