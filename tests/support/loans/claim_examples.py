"""Loans that cover every case of the claim calculation. They are the records of
tests/vectors/loan.jsonl, completed so that the push API accepts them and a suit can be drafted. All
people are invented."""
import base64
import http.client
import json
import subprocess
from pathlib import Path
from typing import Any

from support.bank.suit_corrections import BankWithWebUi
from support.consortium import PROGRAM, ROOT
from support.documents.minimal_files import pdf, png

from check_digits import id_number
from suit_facts import suit_facts

Item = dict[str, Any]
NAME = "林晓蓝"
CONTRACT = {
    "borrower.kind": "小微企业主", "borrower.id_type": "居民身份证",
    "borrower.phone": "15430000000",
    "repayment_method": "按月付息到期还本", "lender": "鲁商示范银行股份有限公司云汀分行",
    "sub_branch": "青棠支行", "template_id": "XWDK-QYZ", "template_version": "2026.1",
    "channel": "手机银行", "method": "数字证书签名", "clause.acceleration": "第六条",
    "clause.costs": "第六条", "clause.service": "第八条", "clause.jurisdiction": "第十条"}
CONSENT = {
    "agreement": "敏感个人信息授权", "version": "2026.1", "purposes": "身份核验",
    "scope": "身份证件影像", "receivers": "本行", "separate_consent": "是",
    "valid_until": "2099-12-28", "channel": "手机银行", "method": "勾选并电子签名",
    "read_seconds": "47", "template_id": "XWKD-MG-2026.1", "template_sm3": "d9" * 32}
PARTY = {"role": "小微企业主", "name": NAME, "id_type": "居民身份证", "people": "汉",
         "phone": "15430000000", "address": "山东省云汀市青棠区望海街1号",
         "service_address": "山东省云汀市青棠区望海街1号"}
READ = {"algorithm": "FC-7", "algorithm_version": "5.0.4", "result": "通过"}


class BankWithoutLoans(BankWithWebUi):
    """A bank with its litigation settings but no loans."""

    def write_loans(self, folder: Path, now: int) -> None:
        folder.mkdir()
        (folder / "suit-facts.json").write_text(json.dumps(suit_facts([])), "utf-8")


class ExampleLoan:
    """A test loan. `items` wait to be pushed, and `records` are those that the bank accepted."""

    def __init__(self, n: int, records: list[Item]) -> None:
        self.no, self.count, self.habit = f"HB-{n}", 0, records
        self.items: list[Item] = []
        self.records: list[Item] = []
        self.who = id_number("379999", f"19{60 + n // 999 % 40}0412", n % 999 + 1)
        self.first = next((r["fields"] for r in records if r["kind"] == "loan.contract"), {})
        self.add_borrower(records[0]["fields"]["occurred_at"])
        for record in records:
            if record["kind"] != "loan.party":
                self.add_vector_record(record)

    def add(self, kind: str, fields: Item, *originals: bytes, event: str = "",
            source: str = "core") -> str:
        self.count += 1
        event = f"{self.no}-{event or self.count}"
        files = [{"field": f"file/{n}", "name": f"{n}.{'pdf' if original[:1] == b'%' else 'png'}",
                  "content_base64": base64.b64encode(original).decode()}
                 for n, original in enumerate(originals, 1)]
        self.items.append({"event_number": event, "source": source, "kind": kind, "matter": self.no,
                           "fields": {**fields, "contract_no": self.no},
                           **({"files": files} if files else {})})
        return event

    def add_borrower(self, occurred_at: str) -> None:
        self.party = self.add_party_records({**PARTY, "id_number": self.who,
                                             "occurred_at": occurred_at}, self.no)

    def add_party_records(self, party: Item, unique_text: str) -> str:
        """Records a party's consent, identity card and identity check. `unique_text` goes into the
        files, to make them differ from other parties' files."""
        name, number, at = party["name"], party["id_number"], party["occurred_at"]
        subject = {"subject.name": name, "subject.id_number": number, "occurred_at": at}
        self.add("consent.grant", {**subject, **CONSENT, "consent_no": unique_text,
                                   "valid_from": at[:10]}, pdf(f"consent {unique_text}"))
        self.add("image.recognition", {**subject, **READ, "image_kind": "身份证正面",
                                       "read.name": name, "read.id_number": number,
                                       "confidence": "0.97"}, png(unique_text))
        self.add("identity.check", {**subject, **READ, "occasion": "签署借款合同",
                                    "method": "人脸比对与活体检测", "liveness": "通过",
                                    "score": "0.97", "threshold": "0.80"})
        return self.add("loan.party", party, pdf(f"card {unique_text}"))

    def add_vector_record(self, record: Item) -> None:
        """Adds a record from a test vector, replacing its borrower with this loan's person."""
        kind, fields = record["kind"], dict(record["fields"])
        originals = [pdf(f"{self.no} {record['event']} {n}") for n in (1, 2)]
        if kind == "loan.contract":
            number = fields.get("borrower.id_number")
            is_other = number not in (None, self.first.get("borrower.id_number"))
            fields.pop("borrower.credit_code", None)
            fields = {**CONTRACT, **fields, "borrower.name": NAME,
                      "borrower.id_number": number if is_other else self.who}
        if kind == "loan.drawdown":
            fields |= {"payee.account": "6200990001100773670", "payee.name": NAME}
        if kind == "loan.notice":
            fields |= {"notice_no": record["event"], "channel": "邮寄及电子送达"}
        if kind == "evidence.correction":
            fields["corrects"] = f"{self.no}-{fields['corrects']}"
        originals = originals[:{"loan.contract": 1, "loan.notice": 2}.get(kind, 0)]
        self.add(kind, fields, *originals, event=record["event"], source=record["source"])


def load_loan_vectors() -> list[Item]:
    """Returns the test vectors, starting with a few that together cover every screening result."""
    lines = (ROOT / "tests/vectors/loan.jsonl").read_text("utf-8").splitlines()
    rest = [v for v in map(json.loads, lines) if v["input"]["records"]]
    first: list[Item] = []
    codes: set[str] = set()

    def uncovered_codes(vector: Item) -> set[str]:
        """Returns the vector's screening result codes that no vector chosen so far has."""
        return {f["code"] for f in vector["output"]["findings"]} - codes
    while uncovered_codes(best := max(rest, key=lambda vector: len(uncovered_codes(vector)))):
        codes |= uncovered_codes(best)
        first.append(best)
        rest.remove(best)
    return first + rest


def push_example_loans(port: int, loans: list[ExampleLoan]) -> None:
    """Pushes the loans' pending items to the bank, and adds the accepted ones to each loan's
    `records`. The bank may refuse an item, for example for an invalid date."""
    for at in range(0, len(loans), 100):
        sent = [(loan, item) for loan in loans[at:at + 100] for item in loan.items]
        connection = http.client.HTTPConnection("127.0.0.1", port, timeout=600)
        connection.request("POST", "/v1/evidence/batches",
                           "".join(json.dumps(item) + "\n" for _, item in sent),
                           {"Content-Type": "application/x-ndjson"})
        results = [json.loads(line) for line in connection.getresponse().read().splitlines()]
        connection.close()
        for (loan, item), result in zip(sent, results, strict=False):
            loan.items = []
            if "id" in result:
                loan.records.append({"event": item["event_number"], "source": item["source"],
                                     "kind": item["kind"], "fields": item["fields"]})


def calculate_claims(inputs: list[tuple[str, list[Item]]]) -> list[Item]:
    """Returns the output of `guzheng calc loan` for each (day, records)."""
    lines = "".join(json.dumps({"day": day, "records": records}) + "\n"
                    for day, records in inputs)
    answer = subprocess.run([PROGRAM, "calc", "loan", "--json"], input=lines, text=True,
                            capture_output=True, check=True)
    return [json.loads(line) for line in answer.stdout.splitlines()]
