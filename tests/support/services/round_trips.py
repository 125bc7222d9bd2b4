"""Counts the round trips that a bank or a court's platform makes to its PostgreSQL, at a proxy
between them."""
from urllib.request import Request, urlopen

from support.bank.suit_corrections import BankWithWebUi
from support.consortium import COURTS
from support.court.court_services import SETTLED_S
from support.court.undefended_cases import BankWithSimilarLoans
from support.defendant_portal import PHOTO
from support.evidence_client import open_api, repayment
from support.object_stores import set_rows
from support.page_client import PREFIXES
from support.services.postgres_proxies import PLAIN, FaultyPostgresProxy
from support.suits.served_suit import ServedSuit
from support.waiting import until

CONFIGS = {"bank": "bank/config.yaml", "court": "court-high/platform.yaml"}
CASE_ROUTES = ["", "/papers", "/facts", "/days", "/days?next=todo", "/motions", "/judged",
               "/timeline"]


def connect_through(chain, name, host):
    """`name` is "bank" or "court". Takes effect at that program's next start."""
    set_rows(chain.chain / CONFIGS[name],
             database_url=f"postgresql://guzheng@{host}/{name}?{PLAIN}")


def fetch_page(client, path):
    """Returns the body. Unlike the client itself, this spends no time on checking it."""
    request = Request(f"http://127.0.0.1:{client.port}{PREFIXES[client.side]}{path}",
                      headers=client.headers)
    with urlopen(request, timeout=60) as answer:
        return answer.read()


class RoundTripCounter:
    """`trips` has the connection and the bytes of each request whose answer the program waits for.
    Create it before the program starts."""

    def __init__(self, chain, name):
        self.trips, self.unfinished = [], {}
        self.proxy = FaultyPostgresProxy(chain.databases[name].server)
        self.proxy.meddle = self.note
        connect_through(chain, name, self.proxy.host)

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

    def of_page(self, client, path):
        """Background jobs can only add to this count, so take the least of several."""
        before = len(self.trips)
        fetch_page(client, path)
        return len(self.trips) - before


class CountedBank(RoundTripCounter):
    def __init__(self, chain):
        super().__init__(chain, "bank")
        self.desk, self.pushes = BankWithWebUi(chain), 0
        self.api = open_api(chain)

    def of_push(self, loan, **changes):
        self.pushes += 1
        number = f"7{self.pushes:015}"
        answer = self.api.post(repayment(number, loan, **changes), Idempotency_Key=f'"{number}"')
        assert answer[0] < 300, answer
        return self.of_transactions(number)


class CourtWithWaitingSuits(ServedSuit):
    """One of `suits` is served, and its guarantor has handed in evidence. The others await the
    clerk. Then the bank and the witnesses stop, so that the court has no more work of its own."""

    def __init__(self, chain, suits):
        super().__init__(chain, BankWithSimilarLoans(chain, suits))
        others = [suit["reference"] for suit in self.desk.ask("yu", "list")[1]["suits"]
                  if suit["reference"] != self.reference]
        self.officer.ask("filings/site", {"references": others})
        for n in range(3):
            answer = self.visitor.submit("hand_in", PHOTO + bytes(n), name="收据", text="已经还款")
            assert answer[0] == 200, answer
        until(lambda: [row["is_compared"] for row in self.clerk.ask("inbox")["filings"]],
              lambda compared: compared == [True] * suits, seconds=SETTLED_S)
        self.waiting = others[0]
        for name in "bank", *COURTS:
            chain.stop(name)

    def pages(self):
        """Returns {name: (client, path)} for the pages that people wait for."""
        return {"inbox": (self.clerk, "inbox"), "batches": (self.clerk, "batches"),
                "case list": (self.judge, "cases"),
                "filing": (self.clerk, f"filings/ccb.sd/{self.waiting}"),
                "case": (self.judge, self.case),
                **{part: (self.judge, f"{self.case}/{part}") for part in
                   ("files", "defendants", "contest", "sitting", "judgment", "mediation")},
                "defendant's suit": (self.visitor, "suit")}
