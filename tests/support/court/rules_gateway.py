"""Stands between a bank and the court's platform, and changes the platform's rules."""
import json
import urllib.request

from support.consortium import free_ports
from support.robots.faulty_proxy import FaultyProxy


class RulesGateway(FaultyProxy):
    """Passes everything on, but merges `change(rules)` into the rules while `change` is set."""

    def __init__(self, court_port, change):
        self.court_port, self.change = court_port, change
        super().__init__(free_ports(1), court_port)

    def forward_with_fault(self, asked, port):
        if asked.path != "/v1/policy" or not (change := self.change):
            super().forward_with_fault(asked, port)
            return
        with urllib.request.urlopen(f"http://127.0.0.1:{port}/v1/policy") as answer:
            rules = json.load(answer)
        content = json.dumps(rules | change(rules)).encode()
        asked.send_response(200)
        asked.send_header("Content-Type", "application/json")
        asked.send_header("Content-Length", str(len(content)))
        asked.end_headers()
        asked.wfile.write(content)
