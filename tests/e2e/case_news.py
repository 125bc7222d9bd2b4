"""Makes the sandbox's case system tell one step of a case, in any of its layouts."""
import json
import urllib.request
from typing import Any


def tell(port: int, number: str, what: str, /, on: str | None = None, **says: Any) -> None:
    """what: a word of `events` in the layout's cases.json, such as 送达; on: its own day or time;
    says: who, until, hearing, room, judge, kind, days, result, thing, procedure, fee."""
    body = json.dumps({"number": number, "what": what, "on": on, "says": says}).encode()
    request = urllib.request.Request(f"http://127.0.0.1:{port}/ajgl/djjd", body,
                                     {"Content-Type": "application/json"})
    with urllib.request.urlopen(request, timeout=60) as answer:
        code, why, _ = json.load(answer).values()
    assert code == 200, (number, what, why)
