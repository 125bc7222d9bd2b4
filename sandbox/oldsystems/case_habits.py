"""How other vendors' case systems answer: the setting `case_habits` (README.md)."""
import random
import time
from typing import TYPE_CHECKING, Any

from .web import Request, Response

if TYPE_CHECKING:
    from .casesystem import CaseSystem

Row = dict[str, Any]


class CaseHabits:
    def __init__(self, system: "CaseSystem") -> None:
        self.system, self.field = system, system.field
        self.rng = random.Random(f"{system.seed}/habits")
        self.first_asked: dict[str, float] = {}

    def get(self, name: str, default: Any = None) -> Any:
        return self.system.faults.setting("case_habits", {}).get(name, default)

    def parameter(self, request: Request, name: str) -> str | None:
        """None if the system ignores it."""
        if name in self.get("ignores", []):
            return None
        return request.query.get(self.field.get(name, name), "")

    def number(self, request: Request, name: str, default: int) -> int:
        text = self.parameter(request, name) or ""
        return int(text) if text.isdecimal() else default

    def spoiled(self, event: Row) -> Row:
        seq = event[self.field["seq"]]
        changes = ({"seq": str(seq)} if self.get("texts") else {}) | self.get("spoils", {}).get(
            str(seq), {})
        return event | {self.field[name]: value for name, value in changes.items()}

    def renumbered(self) -> list[Row]:
        """The feed after each of the `restarts` has kept a slice of it, counted from 1."""
        events, taken = self.system.state.all("event"), 0
        rows: list[Row] = []
        for restart in self.get("restarts", []):
            rows = (rows + events[taken:restart["at"]])[slice(*restart["keeps"])]
            taken = restart["at"]
        return [row | {self.field["seq"]: n} for n, row in enumerate(rows + events[taken:], 1)]

    def is_visible(self, event: Row) -> bool:
        """A writer has its number before it commits."""
        seq, lags = event[self.field["seq"]], self.get("lags")
        first = self.first_asked.setdefault(event[self.field["event"]], time.monotonic())
        is_lagging = (lags and seq % lags["every"] == 0
                      and time.monotonic() < first + lags["seconds"])
        return not is_lagging and seq not in self.get("uncommitted", [])

    def feed(self, request: Request) -> Response:
        limit = min(self.get("cap", 200), self.number(request, "limit", 50))
        if self.get("page") or self.parameter(request, "limit") is None:
            limit = 10**6
        after = self.number(request, "after", 0)
        events = (self.renumbered()[after:] if self.get("restarts")
                  else self.system.state.behind("event", f"{after:010d}", 2 * limit))
        events = [event for event in events if self.is_visible(event)][:limit]
        return self.listed(request, "events", [self.spoiled(event) for event in events])

    def listed(self, request: Request, what: str, rows: list[Row]) -> Response:
        time.sleep(self.rng.random() * self.get("slow", 0))
        rows = [] if what in self.get("hides", []) else rows
        rows = rows[::-1] if self.get("order") == "newest" else rows
        total, size = len(rows), self.get("page")
        if size:
            first = (self.number(request, "pageNum", 1) - 1) * size
            rows = rows[first:first + size]
        if self.get("order") == "shuffled":
            rows = self.rng.sample(rows, len(rows))
        data: Any = rows
        if self.get("nulls"):
            data = [dict.fromkeys(self.field.values()) | row for row in rows] or None
        if size:
            data = {"total": total, "list": data}
        if what in self.get("wraps", []):
            data = {"resultSet": {"entries": data}}
        return self.system.reply(200, "查询成功", data)
