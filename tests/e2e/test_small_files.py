#!/usr/bin/env python3
"""The bank uploads a suit's small files in one request. Behind a gateway that refuses this endpoint
it uploads them one by one, and the suit is filed all the same."""
from collections import Counter

from support.bank.case_commands import CaseCommands
from support.consortium import Checks, Consortium, free_ports
from support.court.court_services import CourtServices, filing_statuses
from support.robots.faulty_proxy import FaultyProxy
from support.waiting import until

SMALL_BYTES = 16 * 1024
check = Checks()


class Gateway(FaultyProxy):
    """Counts the uploads, and refuses POST /v1/files while `is_refusing` is set."""

    def __init__(self, to_port):
        self.is_refusing, self.uploads = False, []
        super().__init__(free_ports(1), to_port)

    def forward_with_fault(self, asked, port):
        if asked.path == "/v1/files":
            self.uploads.append("together")
            if self.is_refusing:
                asked.send_error(403)
                return
        elif asked.command == "PUT":
            is_small = int(asked.headers["Content-Length"]) <= SMALL_BYTES
            self.uploads.append("small" if is_small else "large")
        super().forward_with_fault(asked, port)


def file_suit(desk, gateway, reference):
    """Returns the uploads that it took until the court had received the suit."""
    gateway.uploads.clear()
    desk.ask("feng", "approve", reference, "--confirm")
    until(lambda: desk.ask("yu", "file", reference)[0] == 0)
    until(lambda: reference in filing_statuses(desk))
    return Counter(gateway.uploads)


def main():
    with Consortium() as chain, Gateway(chain.base_port + 5) as gateway:
        courts, desk = CourtServices(chain, 0), CaseCommands(chain)
        desk.config.write_text(desk.config.read_text().replace(
            f"http://127.0.0.1:{chain.base_port + 5}", f"http://127.0.0.1:{gateway.port}"))
        courts.start("court")
        desk.set_up()
        first, second, *_ = (d["reference"] for d in desk.ask("yu", "draft", "--all")[1]["drafts"])
        uploads = file_suit(desk, gateway, first)
        check("the small files go in one request, and the large ones alone",
              (uploads["together"], uploads["small"]) == (1, 0) and uploads["large"] > 0, uploads)
        gateway.is_refusing = True
        uploads = file_suit(desk, gateway, second)
        check("after a gateway's refusal they go one by one",
              uploads["together"] == 1 and uploads["small"] > 1, uploads)
    check.finish()


if __name__ == "__main__":
    main()
