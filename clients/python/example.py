"""example.py keygen gm|intl NAME FILE | vkey NAME FILE
           | push EVENT_NUMBER | loans FILE... | file REFERENCE | callback"""
import base64
import json
import sys
from os import environ
from pathlib import Path

from guzheng_client import (
    CallbackError,
    Client,
    RefusalError,
    Signer,
    generate_key,
    public_line,
    verify_callback,
)


def setting(name: str) -> str:
    return environ.get(name) or sys.exit(f"set the environment variable {name}")


def connect(url: str) -> Client:
    signer = Signer(setting("SIGNING_KEY"), setting("VKEY"))
    client = Client(url, signer) if url.startswith("http://") else Client(
        url, signer, cert=(setting("TLS_CERT"), setting("TLS_KEY")), ca=setting("TLS_CA"))
    client.timeout_s = int(environ.get("TIMEOUT_S") or client.timeout_s)
    return client


def push(event_number: str) -> None:
    bank = connect(setting("BANK_URL"))
    item = json.loads(Path("repayment.json").read_bytes()) | {"event_number": event_number}
    evidence_id = bank.push(item)["id"]
    Path("repayment.gzcert").write_bytes(bank.certificate(evidence_id, "principal,occurred_at"))
    print(evidence_id)


def push_loans(paths: list[str]) -> None:
    """Each file lists the records of one loan. One placeholder stands for all originals."""
    bank = connect(setting("BANK_URL"))
    scan = base64.b64encode(Path("loans/scan.pdf").read_bytes()).decode()
    for path in paths:
        for item in json.loads(Path(path).read_bytes()):
            for original in item.get("files", []):
                original["content_base64"] = scan
            print(bank.push(item)["id"])


def file_suit(reference: str) -> None:
    court = connect(setting("COURT_URL"))
    suit = json.loads(Path("suit.json").read_bytes())
    suit |= {"reference": reference, "subject": [reference]}
    suit["documents"][0]["sm3"] = court.upload(Path("complaint.pdf").read_bytes())
    print(court.file(suit)["status"]["receipt"], end="")


def check_callback() -> None:
    event = verify_callback([setting("COURT_VKEY")], setting("CALLBACK_URL"),
                            json.loads(Path("callback-headers.json").read_bytes()),
                            Path("callback-body.json").read_bytes())
    print(event["type"])


try:
    match sys.argv[1:]:
        case ["keygen", suite, name, key_file]:
            print(generate_key(key_file, name, suite))
        case ["vkey", name, key_file]:
            print(public_line(key_file, name))
        case ["push", number]:
            push(number)
        case ["loans", *paths] if paths:
            push_loans(paths)
        case ["file", number]:
            file_suit(number)
        case ["callback"]:
            check_callback()
        case _:
            sys.exit(__doc__)
except (RefusalError, CallbackError, OSError, ValueError) as error:
    sys.exit(str(error))
