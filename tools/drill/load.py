"""A core system that pushes invented loans at a steady rate and keeps every receipt. What is not
acknowledged it sends again, as a real one must."""
import base64
import contextlib
import http.client
import json
import threading
import time
from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from pathlib import Path
from typing import Any

BEIJING = timezone(timedelta(hours=8))
RECEIPTS = Path("receipts")
EVENTS_A_LOAN = 5
ANSWER_S = 30
INSTALMENT_YUAN = 10000


@dataclass(frozen=True)
class Acknowledged:
    id: str
    fingerprint: str
    sent_at: float


def ask_port(port: int, path: str, body: bytes | None = None,
             media_type: str = "application/json") -> tuple[int, bytes]:
    """GET, or POST with a body. Status 0: no answer."""
    headers = {} if body is None else {"Content-Type": media_type}
    try:
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, ANSWER_S)) as link:
            link.request("GET" if body is None else "POST", path, body, headers)
            answer = link.getresponse()
            return answer.status, answer.read()
    except (OSError, http.client.HTTPException):
        return 0, b""


def invent_event(number: int) -> dict[str, Any]:
    """Each loan is a contract, which has a person and an original and so reaches both databases
    and a vault, and then repayments."""
    loan, instalment = divmod(number, EVENTS_A_LOAN)
    now, contract = datetime.now(BEIJING), f"YL-{loan + 1:06}"
    fields = {"contract_no": contract, "occurred_at": now.isoformat(timespec="seconds")}
    event = {"event_number": f"E{number + 1}", "source": "drill", "matter": contract}
    if instalment > 0:
        return event | {"kind": "loan.repayment", "fields": fields | {
            "note_no": f"JJ-{loan + 1:06}", "principal": f"{INSTALMENT_YUAN}.00",
            "interest": "36.25", "penalty": "0.00",
            "balance": f"{(EVENTS_A_LOAN - instalment) * INSTALMENT_YUAN}.00"}}
    original = f"%PDF-1.4\n% {contract}\n1 0 obj\n<<>>\nendobj\ntrailer\n<<>>\n%%EOF\n".encode()
    return event | {
        "kind": "loan.contract",
        "files": [{"field": "file/1", "name": f"{contract}.pdf",
                   "content_base64": base64.b64encode(original).decode()}],
        "fields": fields | {
            "borrower.kind": "小微企业", "borrower.name": f"演练第{loan + 1}号商行",
            "borrower.id_type": "居民身份证", "borrower.id_number": "379999199001010010",
            "borrower.phone": "13800000000", "amount": f"{EVENTS_A_LOAN * INSTALMENT_YUAN}.00",
            "rate": "4.35", "repayment_method": "等额本息", "term.start": str(now.date()),
            "term.end": str(now.date() + timedelta(days=365))}}


class Load(threading.Thread):
    def __init__(self, port: int) -> None:
        super().__init__(daemon=True)
        self.port, self.per_second = port, 1.0
        self.acknowledged: list[Acknowledged] = []
        self.refused_at = 0.0  # when the last attempt was sent that the bank answered with an error
        self.repeats = 0
        self.turn = threading.Lock()  # who holds it makes the load wait
        self.is_over = threading.Event()
        self.fault = ""

    def push(self, body: bytes) -> bool:
        with self.turn:
            sent_at = time.monotonic()
            status, content = ask_port(self.port, "/v1/evidence", body)
        if status not in (200, 201):
            self.repeats += 1
            self.refused_at = sent_at if status != 0 else self.refused_at
            return False
        answer = json.loads(content)
        (RECEIPTS / f"{answer['id']}.gzreceipt").write_text(answer["receipt"], encoding="utf-8")
        self.acknowledged.append(Acknowledged(answer["id"], answer["fingerprint"], sent_at))
        return True

    def run(self) -> None:
        body = b""
        try:
            RECEIPTS.mkdir()
            while not self.is_over.is_set():
                next_at = time.monotonic() + 1 / self.per_second
                body = body or json.dumps(invent_event(len(self.acknowledged))).encode()
                body = b"" if self.push(body) else body
                self.is_over.wait(max(next_at - time.monotonic(), 0.001))
        except (OSError, ValueError, KeyError) as error:
            self.fault = f"负载中途停止：{error!r}"

    def finish(self) -> None:
        self.is_over.set()
        if self.is_alive():
            self.join()

    def state_of(self, record: Acknowledged) -> str:
        """As the bank tells it now; "lost" where it knows no such record, "" without an answer."""
        status, content = ask_port(self.port, f"/v1/evidence/{record.id}")
        if status != 200:
            return "lost" if status == 404 else ""
        answer = json.loads(content)
        return str(answer["state"]) if answer["fingerprint"] == record.fingerprint else "lost"
