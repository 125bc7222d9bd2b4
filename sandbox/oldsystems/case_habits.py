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

    def feed(self, request: Request) -> Response:
        limit = min(200, self.number(request, "limit", 50))
        if self.get("page") or self.parameter(request, "limit") is None:
            limit = 10**6
        events = self.system.state.behind("event", f"{self.number(request, 'after', 0):010d}", limit)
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
