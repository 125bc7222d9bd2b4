"""A client of the court's page for defendants, and a mock of the identity service."""
import json
from datetime import datetime, timedelta

from support.consortium import free_ports
from support.court.court_client import FilingClient, SigningKey, signed_headers
from support.documents.minimal_files import jpeg
from support.page_client import PageClient
from support.waiting import is_listening, until

PHOTO = jpeg("a photograph of a transfer")


class DefendantClient(PageClient):
    """A defendant or agent at /party/api. Each call returns (status, body)."""

    def __init__(self, port):
        super().__init__(port, "party")

    def sign_in(self, **credentials):
        return self.call("POST", "session", credentials)

    def get(self, path):
        return self.call("GET", path)

    def submit(self, act, file=None, **members):
        files = None if file is None else {"file/1": ("IMG_0001", file)}
        return self.call("POST", "papers", {"act": act, **members}, files)


class DefendantPortal:
    """Enables the defendants' page in the platform's configuration, before the court starts."""

    ahead_s = 0  # how far the platform's clock is ahead of this machine's

    def __init__(self, chain):
        self.port, self.filing_port = free_ports(1), chain.base_port + 5
        self.url = f"http://127.0.0.1:{self.port}/party"
        self.key = SigningKey(chain.folder / "identity.pem", "identity.sd")
        config = chain.chain / "court-high/platform.yaml"
        # Prepend these settings, because tests append to the list of filers at the file's end.
        config.write_text(f"party_port: {self.port}\nparty_url: {self.url}\nidentity_keys:\n"
                          f"  - key: {self.key.vkey}\n{config.read_text('utf-8')}", "utf-8")

    def request_sign_in_ticket(self, case_number, id_number, firms=(), *, key=None,
                               checked_s_ago=0):
        """Calls POST /v1/tickets and returns (status, body)."""
        now = datetime.now().astimezone() + timedelta(seconds=self.ahead_s)
        checked_at = now - timedelta(seconds=checked_s_ago)
        body = json.dumps({"number": id_number, "firms": list(firms), "about": case_number,
                           "checked_at": checked_at.isoformat(timespec="seconds")}).encode()
        until(lambda: is_listening(self.port))
        connection = FilingClient(self.filing_port, None).connection
        connection.request("POST", "/v1/tickets", body,
                           signed_headers(key or self.key, "POST", "/v1/tickets", body,
                                          "application/json", created=int(now.timestamp())))
        answer = connection.getresponse()
        return answer.status, json.load(answer)

    def get_sign_in_ticket(self, case_number, id_number, firms=()):
        status, answer = self.request_sign_in_ticket(case_number, id_number, firms)
        assert status == 200, answer
        return answer["ticket"]

    def sign_in_defendant(self, case_number, id_number, firms=()):
        """Returns a DefendantClient that has signed in through the identity service."""
        visitor = DefendantClient(self.port)
        visitor.start_session(ticket=self.get_sign_in_ticket(case_number, id_number, firms))
        return visitor
