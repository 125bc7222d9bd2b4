"""Makes the sandbox's case system report one step of a case, in any of its layouts."""
import json
import urllib.request
from typing import Any

from support.waiting import until

NOTHING_WAITS, ARRIVAL_S = 4005, 120


def post_to_case_system(port: int, path: str, **given: Any) -> tuple[int, str]:
    request = urllib.request.Request(f"http://127.0.0.1:{port}/ajgl/{path}",
                                     json.dumps(given).encode(),
                                     {"Content-Type": "application/json"})
    with urllib.request.urlopen(request, timeout=60) as reply:
        code, why, _ = json.load(reply).values()
    return code, why


def report_case_event(port: int, case_number: str, event: str, /, on: str | None = None,
                      paper: bool | list[str] = False, **details: Any) -> None:
    """Makes the simulated case system report an event of a case. `event` is one of the `events` in
    the layout's cases.json, such as 送达 (service), and `on` is its day or time. `details` may hold
    who, until, hearing, room, judge, kind, days, result, thing, procedure and fee. `paper` is True
    to attach a decision's PDF, or the lines of a PDF to attach to any event."""
    code, why = post_to_case_system(port, "djjd", number=case_number, what=event, on=on,
                                    says=details, paper=paper)
    assert code == 200, (case_number, event, why)


def decide_motion(port: int, case_number: str, kind: str, /, result: str = "准许",
                  on: str | None = None) -> None:
    """Waits for a motion of this kind, and has the judge decide the oldest one."""
    code, why = until(lambda: post_to_case_system(port, "sqcl", number=case_number, kind=kind,
                                                  result=result, on=on),
                      lambda got: got[0] != NOTHING_WAITS)
    assert code == 200, (case_number, kind, why)
