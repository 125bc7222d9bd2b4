"""A syslog server on TCP, which keeps the lines that it receives."""
import socketserver
import threading


class LineReader(socketserver.StreamRequestHandler):
    def handle(self):
        for line in self.rfile:
            self.server.lines.append(line.decode())


class LogServer(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, address, port):
        super().__init__((address, port), LineReader)
        self.lines = []
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def count_audit_lines(self):
        return sum("guzheng-audit:" in line for line in self.lines)
