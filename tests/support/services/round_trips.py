"""Counts the round trips that a bank makes to its PostgreSQL, at a proxy between them."""
from urllib.request import Request, urlopen

from support.bank.suit_corrections import BankWithWebUi
from support.evidence_client import open_api, repayment
from support.object_stores import set_rows
from support.services.postgres_proxies import PLAIN, FaultyPostgresProxy

CASE_ROUTES = ["", "/papers", "/facts", "/days", "/course", "/motions", "/judged"]


def connect_bank_through(chain, host):
    """Takes effect at the bank's next start."""
    set_rows(chain.chain / "bank/config.yaml",
             database_url=f"postgresql://guzheng@{host}/bank?{PLAIN}")


class CountedBank:
    """`trips` has the connection and the bytes of each request whose answer the bank waits for."""

    def __init__(self, chain):
        self.trips, self.unfinished, self.pushes = [], {}, 0
        self.proxy = FaultyPostgresProxy(chain.databases["bank"].server)
        self.proxy.meddle = self.note
        connect_bank_through(chain, self.proxy.host)
        self.desk = BankWithWebUi(chain)
        self.api = open_api(chain)

    def note(self, client, sent):
        """A request ends with a Sync or a simple Query. The first message has no type."""
        data, at = self.unfinished.get(client, (b"Q", 0))
        data += sent
        while (len(data) >= at + 5
               and (end := at + 1 + int.from_bytes(data[at + 1:at + 5], "big")) <= len(data)):
            if data[at] in b"SQ":
                self.trips.append((client, data[:end]))
                data, end = data[end:], 0
            at = end
        self.unfinished[client] = data, at
        return sent

    def of_transactions(self, text):
        """Counts the round trips of all transactions that have sent this text."""
        total, running = 0, {}
        for client, sent in self.trips.copy():
            if b"\0BEGIN" in sent or sent[5:].startswith(b"BEGIN"):
                running[client] = []
            running.get(client, []).append(sent)
            if b"COMMIT\0" in sent or b"ROLLBACK\0" in sent:
                whole = running.pop(client, [])
                total += len(whole) * any(text.encode() in part for part in whole)
        return total

    def of_push(self, loan, **changes):
        self.pushes += 1
        number = f"7{self.pushes:015}"
        answer = self.api.post(repayment(number, loan, **changes), Idempotency_Key=f'"{number}"')
        assert answer[0] < 300, answer
        return self.of_transactions(number)

    def of_page(self, path):
        """Background jobs can only add to this count, so take the least of several."""
        request = Request(f"http://127.0.0.1:{self.desk.port}/api/{path}",
                          headers=self.desk.pages["yu"].headers)
        before = len(self.trips)
        with urlopen(request, timeout=60):
            return len(self.trips) - before
