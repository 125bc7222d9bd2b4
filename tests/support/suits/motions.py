"""Drives motions through the bank's page API: an officer drafts, a reviewer approves, and the test
waits until the court has them. A refusal raises an AssertionError with the response."""
from collections.abc import Callable
from typing import Any
from urllib.parse import quote

from support.bank.staff_forms import motion_step
from support.page_client import PageClient
from support.waiting import until

WAIT_S = 90


class BankStaffClient(PageClient):
    """A signed-in client of the bank's page API."""

    def __init__(self, port: int, user: str, password: str) -> None:
        super().__init__(port)
        self.must_send("session", {"user": user, "password": password})

    def send(self, path: str, body: Any = None, **files: bytes) -> tuple[int, Any]:
        """Returns (status, decoded JSON or raw bytes)."""
        return self.call("POST" if body else "GET", quote(path, safe="/?&=%+,:"), body,
                         {f"{key}/1": (None, file) for key, file in files.items()})

    def must_send(self, path: str, body: Any = None, **files: bytes) -> Any:
        """Sends a request that must succeed. Retries on 503, while records await cosigning."""
        answer = until(lambda: self.send(path, body, **files), lambda got: got[0] != 503)
        assert answer[0] == 200, (path, body, answer)
        return answer[1]


def motion_api_path(motion: Any) -> str:
    return f"suits/{motion['suit']}/motions/{motion['reference']}"


def draft(officer: BankStaffClient, suit: str, kind: str, **answers: str) -> Any:
    """Drafts a motion. Fields that are not in `answers` keep the form's defaults."""
    offer = next(o
                 for o in officer.must_send(f"suits/{suit}/motions")["offers"] if o["kind"] == kind)
    assert "act" in offer, offer
    known = {f["key"]: f["known"] for f in offer["act"].get("fields", []) if "known" in f}
    return officer.must_send(f"suits/{suit}/motions",
                             {**known, **answers, "act": "draft", "kind": kind})["motion"]


def act(who: BankStaffClient, motion: Any, name: str, **fields: Any) -> Any:
    """Performs an action and returns the updated motion. Values of type bytes are sent as files."""
    files = {key: fields.pop(key) for key in list(fields) if isinstance(fields[key], bytes)}
    return who.must_send(motion_api_path(motion), motion_step(motion, name, **fields),
                         **files)["motion"]


def approve(officer: BankStaffClient, reviewer: BankStaffClient, motion: Any) -> Any:
    return act(reviewer, act(officer, motion, "submit"), "approve")


def wait(who: BankStaffClient, motion: Any, is_reached: Callable[[Any], Any]) -> Any:
    return until(lambda: who.must_send(motion_api_path(motion)), is_reached)


def file(officer: BankStaffClient, reviewer: BankStaffClient, suit: str, kind: str,
         **answers: str) -> Any:
    """Drafts, approves and files a motion that needs no manual sealing. Returns it once filed."""
    motion = approve(officer, reviewer, draft(officer, suit, kind, **answers))
    motion = wait(officer, motion, lambda m: m["state"] != "sending")
    assert motion.get("handed_in_on"), motion
    return motion
