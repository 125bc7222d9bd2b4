#!/usr/bin/python3
"""Makes the demonstration's suit with a guarantor a contested case. All people are invented.

The borrower enters the court's page through the simulated identity service, claims a repayment and
submits its receipt. The clerk forwards both. The guarantor's answer and the judge's findings are
left to the visitor.

`contest_case.py PROGRAM FOLDER PARTY_PORT IDENTITY_PORT` writes FOLDER/contested with the case
number, the two defendants' identity numbers, the court's code and the judge's name. It does nothing
if that file exists, and it continues a run that was interrupted."""
import http.client
import json
import re
import sys
import time
from collections.abc import Callable
from datetime import date, timedelta
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

from add_borrowers import parties, password_of
from file_suits import WAIT_S, Demonstration
from pdf_pages import gap, paragraph, write_pdf

CASE_SYSTEM, COURT_DESK = 6, 8  # ports after the first
PAID = "20000.00"
BOUNDARY = "contested-case"


class Site:
    """One visitor of a server on loopback."""

    def __init__(self, port: int, prefix: str = "/") -> None:
        self.port, self.prefix = port, prefix
        self.headers: dict[str, str] = {}

    def send(self, path: str, content: bytes | None, media_type: str) -> str:
        """Returns the body, or the target of a redirection."""
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=WAIT_S)
        connection.request("POST" if content else "GET", self.prefix + path, content,
                           {**self.headers, "Content-Type": media_type})
        answer = connection.getresponse()
        text = answer.read().decode()
        connection.close()
        if answer.status >= http.client.BAD_REQUEST:
            sys.exit(f"{self.prefix}{path}: {answer.status} {text}")
        if cookie := answer.getheader("Set-Cookie"):
            self.headers["Cookie"] = cookie.split(";")[0]
        return answer.getheader("Location", text)

    def ask(self, path: str, **body: Any) -> Any:
        content = json.dumps(body).encode() if body else None
        return json.loads(self.send(path, content, "application/json"))

    def submit_form(self, path: str, **fields: str) -> str:
        return self.send(path, urlencode(fields).encode(), "application/x-www-form-urlencoded")

    def upload(self, path: str, file: bytes, **body: Any) -> None:
        content = b"".join(
            f'--{BOUNDARY}\r\nContent-Disposition: form-data; name="{name}"\r\n\r\n'.encode()
            + part + b"\r\n"
            for name, part in (("event", json.dumps(body).encode()), ("file/1", file)))
        self.send(f"with-files/{path}", content + f"--{BOUNDARY}--\r\n".encode(),
                  f"multipart/form-data; boundary={BOUNDARY}")

    def sign_in(self, **credentials: str) -> None:
        self.headers["X-Csrf-Token"] = self.ask("session", **credentials)["csrf"]


def wait_until(is_so: Callable[[], bool], what: str) -> None:
    end = time.monotonic() + WAIT_S
    while not is_so():
        if time.monotonic() > end:
            sys.exit(f"等待超时：{what}")
        time.sleep(0.2)


def serve(case_system: Site, case_number: str) -> None:
    """By itself, the simulated case system takes a minute to assign a judge and serve the suit."""
    def find_case() -> Any:
        return next(c for c in case_system.ask("_truth")["cases"] if c["number"] == case_number)

    if find_case()["state"] not in ("立案", "缴费"):
        return  # It is about to serve them, and one step too many would lead to a judgment.
    while (case := find_case())["state"] != "送达":
        case_system.submit_form("ajgl/tj", id=case["id"])
    case_system.submit_form("ajgl/tj", id=case["id"])  # This serves the guarantor.


def get_ticket(identity: Site, number: str, case_number: str) -> str:
    page = identity.submit_form("", number=number, about=case_number)
    [(code, check)] = re.findall(r'id="code">(\d+).*name="check" value="(\w+)"', page)
    return identity.submit_form("", check=check, code=code, about=case_number).partition("#t=")[2]


def answer(borrower: Site, name: str, receipt: Path, submitted: set[str]) -> None:
    paid_on = date.today() - timedelta(days=20)
    if "answer" not in submitted:
        borrower.ask("papers", act="answer", answer={"mediation": "yes", "rows": {
            **{row: {"agrees": True} for row in ("D1", "D2", "D3", "D5", "D6")},
            "D8": {"agrees": False, "text": "有一笔还款交给了客户经理，银行没有记账。",
                   "paid": [{"on": str(paid_on), "amount": PAID}]}}})
    if "evidence" not in submitted:
        write_pdf(receipt, "收条", name, [
            paragraph("收条", "title"), gap(10),
            paragraph(f"今收到{name}归还贷款 {PAID} 元。", "text"), gap(10),
            paragraph(f"收款人：客户经理　{paid_on.year}年{paid_on.month}月{paid_on.day}日")])
        borrower.upload("papers", receipt.read_bytes(), act="hand_in", name="还款收条",
                        text="证明这笔还款已经交给银行。", rows=["D8"])


def main() -> None:
    program, folder = sys.argv[1], Path(sys.argv[2])
    if (folder / "contested").exists():
        return
    demo, port = Demonstration(program, folder), int((folder / "base-port").read_text("ascii"))
    people = list(parties(folder / "overdue"))
    firms = {row["证件号码"]: [row["统一社会信用代码"]]
             for row in people if row["统一社会信用代码"]}
    (folder / "firms.json").write_text(json.dumps(firms), "utf-8")
    contract = min(row["合同编号"] for row in people)
    head, guarantor = (row["证件号码"] for row in people if row["合同编号"] == contract)
    suit = next(path.parent for path in folder.glob("cases/*/matter.json")
                if contract in path.read_text("utf-8"))
    status = json.loads((suit / "filing.json").read_bytes())
    number, case = status["case_number"], f"cases/ccb.sd/{suit.name}/defendants"

    clerk, account = Site(port + COURT_DESK, "/api/"), demo.clerk_of(status["court"])
    clerk.sign_in(user=account, password=demo.passwords()[account])
    if clerk.ask(case)["parties"][0]["is_closed"]:
        print(f"  {number} 已审结：跳过此步骤")
        return
    serve(Site(port + CASE_SYSTEM), number)
    wait_until(lambda: all("served_on" in p for p in clerk.ask(case)["parties"]), "送达被告")

    borrower, defendant = Site(int(sys.argv[3]), "/party/api/"), clerk.ask(case)["parties"][0]
    borrower.sign_in(ticket=get_ticket(Site(int(sys.argv[4])), head, number))
    answer(borrower, defendant["name"], folder / "receipt.pdf",
           {paper["kind"] for paper in defendant["papers"]})
    for paper in clerk.ask(case)["parties"][0]["papers"]:
        if "forward_by" in paper:
            clerk.ask(f"{case}/{defendant['place']}", act="forward", paper=paper["number"])
        print(f"  {number}  {paper['title']}  已转交银行")
    for person in (head, guarantor):
        password_of(program, folder, person)
    facts = [number, head, guarantor, status["court"], clerk.ask(case)["judge"]]
    (folder / "contested").write_text(" ".join(facts) + "\n", "utf-8")


if __name__ == "__main__":
    main()
