#!/usr/bin/python3
"""Stands in for the bank's core system. It pushes one invented repayment to the signed port with an
Ed25519 key, and shows the request and the answer."""
import argparse
import json
import sys
from http import HTTPStatus
from pathlib import Path

from tickets import SignedClient

PUSH = "/v1/evidence"
REPAYMENT = {"source": "core", "kind": "loan.repayment", "matter": "HT-2026-0001", "fields": {
    "contract_no": "HT-2026-0001", "note_no": "JJ-0001", "occurred_at": "2026-03-05T09:30:00+08:00",
    "principal": "1000.00", "interest": "10.00", "penalty": "0.00", "balance": "9000.00"}}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("url", help="the bank's calls_url, http://127.0.0.1:PORT")
    parser.add_argument("key", type=Path, help="NAME.pem, with the public line in NAME.vkey")
    parser.add_argument("event_number")
    given = parser.parse_args()
    bank = SignedClient(given.key, given.key.with_suffix(".vkey"), given.url, given.url)
    body = json.dumps(REPAYMENT | {"event_number": given.event_number}).encode()
    try:
        headers = bank.signed_headers(PUSH, body)
        print(f"POST {given.url}{PUSH}", *map(": ".join, headers.items()), body.decode(), sep="\n")
        status, answer = bank.post(PUSH, body, headers)
    except OSError as error:
        sys.exit(f"无法推送：{error}。请核对地址和密钥文件，并确认演示正在运行")
    print(f"\n{status}\n{json.dumps(answer, ensure_ascii=False, indent=1)}")
    sys.exit(status >= HTTPStatus.MULTIPLE_CHOICES)


if __name__ == "__main__":
    main()
