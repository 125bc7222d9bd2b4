#!/usr/bin/env python3
"""The bank's memory stays flat while staff upload a large original on the page of batch files. The
bank has no other work, because the recognition of one scan takes more memory than the limit."""
import http.client
import json

from support.consortium import Checks, Consortium
from support.large import Memory
from support.loans.claim_examples import BankWithoutLoans

SIZE, MORE_MEMORY = 300 << 20, 30 << 20


def post(desk, path, body):
    connection = http.client.HTTPConnection("127.0.0.1", desk.port, timeout=600)
    connection.request("POST", f"/api/{path}", body,
                       {**desk.pages["yu"].headers, "Content-Type": "application/json"})
    return json.load(connection.getresponse())


def main():
    check = Checks()
    with Consortium() as chain:
        desk = BankWithoutLoans(chain)
        upload = post(desk, "intake/uploads", "{}")["upload"]
        memory = Memory(chain)
        answer = post(desk, f"intake/files?upload={upload}&part=original&name=1.pdf", bytes(SIZE))
        check("the bank takes the whole file", answer == {"size": SIZE}, answer)
        check("and its memory stays flat", memory.is_below(MORE_MEMORY), memory.more())
        desk.court.close()
    check.finish()


if __name__ == "__main__":
    main()
