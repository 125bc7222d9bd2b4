"""A bank and a platform on database servers, with clients that keep pushing and filing and with
signed-in staff, for the tests of database outages."""
import http.client
import itertools
import json
import re
import threading
import time
from pathlib import Path

from support.consortium import free_ports
from support.court.court_client import COURT, CourtPlatform, build_filing, ndjson
from support.evidence_client import repayment
from support.loans.scripted_loan import CourtStaffClient, StaffClient
from support.waiting import until

ROOT = Path(__file__).resolve().parents[3]


def http_request(port, path, item=None):
    """Returns (status, headers, body). A JSON body is decoded."""
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=240)
    connection.request("POST" if item else "GET", path, item and json.dumps(item).encode(),
                       {"Content-Type": "application/json"})
    answer = connection.getresponse()
    body = answer.read().decode()
    connection.close()
    is_json = answer.headers["Content-Type"].endswith("json")
    return answer.status, answer.headers, json.loads(body) if is_json else body


class DatabaseOutageSetup(CourtPlatform):
    def __init__(self):
        super().__init__()
        self.configs = {"bank": self.chain / "bank/config.yaml",
                        "court": self.place / "platform.yaml"}
        self.ports = {name: free_ports(2) for name in self.configs}
        for name, port in self.ports.items():
            self.configure(name, f"pages_port: {port}\nmetrics_port: {port + 1}\n"
                                 "test_alarm_quiet: 0s\n")

    def configure(self, name, text):
        with open(self.configs[name], "a", encoding="utf-8") as config:
            config.write(text)

    def start_services(self):
        self.start_all()
        self.start_platform()
        self.people = [StaffClient(self.ports["bank"], self.configs["bank"], "ren", "operator"),
                       CourtStaffClient(self.ports["court"], self.configs["court"], "li", "clerk",
                                        COURT)]
        for person in self.people:
            person.sign_in()

    def are_staff_sessions_alive(self):
        return all(person.send("session")[0] == 200 for person in self.people)

    def fetch_metrics(self):
        return [http_request(port + 1, "/metrics")[2] for port in self.ports.values()]

    def count_services_with_alarm(self, code):
        """Returns how many of the two processes, bank and platform, report the alarm `code`."""
        raised = re.compile(rf'^guzheng_alarm{{.*code="{code}".*}} [1-9]', re.M)
        return sum(bool(raised.search(text)) for text in self.fetch_metrics())

    def non_database_log_errors(self):
        """Returns the logged errors and alarms, except those about the database."""
        return [line for name in self.configs for line in self.complaints(name)
                if "code=database_" not in line]

    def push_repayment(self, number):
        """Pushes a repayment record to the bank. Returns (HTTP status, the record's ID or None)."""
        status, _, body = http_request(self.api_port, "/v1/evidence",
                                       repayment(number, f"HT-{number}"))
        return status, body.get("id") if status in (200, 201) else None

    def file_suit(self, number):
        status, _, body = self.filing_client().ask("POST", "/v1/filings",
                                                   ndjson(build_filing(number)),
                                                   "application/x-ndjson")
        result = body["results"][0] if status == 200 else {}
        return status, result.get("status", {}).get("receipt")


class RetryingClients:
    """Client threads. Each retries one item until it is acknowledged, and then sends the next."""

    def __init__(self, send, count, pause_s):
        self.send, self.pause_s, self.is_over = send, pause_s, False
        self.acknowledged, self.statuses, self.times = {}, set(), []
        self.threads = [threading.Thread(target=self.send_until_stopped, args=[n], daemon=True)
                        for n in range(count)]
        for thread in self.threads:
            thread.start()

    def send_until_stopped(self, caller):
        for i in itertools.count():
            number, answer = f"C{caller}-{i}", None
            if self.is_over:
                return
            while not answer:
                try:
                    status, answer = self.send(number)
                except OSError as error:
                    self.statuses.add(repr(error))
                    return
                self.statuses.add(status)
                time.sleep(self.pause_s if answer else 0.2)
            self.acknowledged[number] = answer
            self.times.append(time.monotonic())

    def wait_for_acknowledgements(self, more=10):
        """Waits until at least `more` further items have been acknowledged."""
        wanted = len(self.acknowledged) + len(self.threads) + more
        return until(lambda: len(self.acknowledged) >= wanted, seconds=180)

    def longest_acknowledgement_gap_s(self, since):
        times = [since, *sorted(t for t in self.times[:] if t > since)]
        return max(b - a for a, b in itertools.pairwise(times))

    def stop(self):
        """Stops the threads. Returns True if all of them were still running."""
        had_called = all(thread.is_alive() for thread in self.threads)
        self.is_over = True
        for thread in self.threads:
            thread.join()
        return had_called


def check_no_record_lost(check, chain, pushers):
    def is_published():
        records = chain.status()["records"]
        return records["published"] == records["total"]

    def event_number_of(record_id):
        return http_request(chain.api_port, f"/v1/evidence/{record_id}")[2].get("event_number")

    check("pushers met nothing but 503", pushers.stop() and pushers.statuses <= {200, 201, 503},
          pushers.statuses)
    lost = [n for n, record_id in pushers.acknowledged.items() if event_number_of(record_id) != n]
    check(f"all {len(pushers.acknowledged)} acknowledged records are there", not lost, lost[:5])
    check("and published", until(is_published), chain.status())


def check_no_filing_lost(check, chain, filers):
    check("filers met no error", filers.stop() and filers.statuses <= {200, 429, 503},
          filers.statuses)
    filer, stored, after = chain.filing_client(), [], ""
    while (page := filer.get(f"/v1/filings?limit=1000{after}")[2])["filings"]:
        stored += [(f["reference"], f["receipt"]) for f in page["filings"]]
        after = f"&after={page['next']}"
    check(f"the platform has the {len(filers.acknowledged)} acknowledged filings, each once",
          sorted(stored) == sorted(filers.acknowledged.items()), len(stored))
    check("and their receipts are on the chain", all(
        until(lambda r=r: filer.get(f"/v1/filings/{r}/certificate")[0] == 200) for r, _ in stored))
