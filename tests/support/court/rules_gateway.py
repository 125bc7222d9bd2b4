"""Stands between a bank and the court's platform, to make the platform look older."""
import json

from support.consortium import free_ports
from support.robots.faulty_proxy import FaultyProxy


class RulesGateway(FaultyProxy):
    """Passes everything on to the platform, but serves `rules` in place of the platform's, once
    they are set."""

    def __init__(self, to_port):
        self.rules = None
        super().__init__(free_ports(1), to_port)

    def forward_with_fault(self, asked, port):
        if asked.path != "/v1/policy" or self.rules is None:
            super().forward_with_fault(asked, port)
            return
        content = json.dumps(self.rules).encode()
        asked.send_response(200)
        asked.send_header("Content-Type", "application/json")
        asked.send_header("Content-Length", str(len(content)))
        asked.end_headers()
        asked.wfile.write(content)
