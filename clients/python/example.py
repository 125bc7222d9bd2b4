"""example.py push EVENT_NUMBER | file REFERENCE | callback"""
import json
import sys
from os import environ
from pathlib import Path

from guzheng_client import CallbackError, Client, RefusalError, Signer, verify_callback


def connect(url: str) -> Client:
    return Client(url, Signer(environ["SIGNING_KEY"], environ["VKEY"]),
                  cert=(environ["TLS_CERT"], environ["TLS_KEY"]), ca=environ["TLS_CA"])


def push(event_number: str) -> None:
    bank = connect(environ["BANK_URL"])
    item = json.loads(Path("repayment.json").read_bytes()) | {"event_number": event_number}
    evidence_id = bank.push(item)["id"]
    Path("repayment.gzcert").write_bytes(bank.certificate(evidence_id, "principal,occurred_at"))
    print(evidence_id)


def file_suit(reference: str) -> None:
    court = connect(environ["COURT_URL"])
    suit = json.loads(Path("suit.json").read_bytes())
    suit |= {"reference": reference, "subject": [reference]}
    suit["documents"][0]["sm3"] = court.upload(Path("complaint.pdf").read_bytes())
    print(court.file(suit)["status"]["receipt"], end="")


def check_callback() -> None:
    event = verify_callback([environ["COURT_VKEY"]], environ["CALLBACK_URL"],
                            json.loads(Path("callback-headers.json").read_bytes()),
                            Path("callback-body.json").read_bytes())
    print(event["type"])


try:
    match sys.argv[1:]:
        case ["push", number]:
            push(number)
        case ["file", number]:
            file_suit(number)
        case ["callback"]:
            check_callback()
        case _:
            sys.exit(__doc__)
except (RefusalError, CallbackError, OSError, ValueError) as error:
    sys.exit(str(error))
