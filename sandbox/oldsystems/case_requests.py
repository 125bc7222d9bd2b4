"""申请: what a party asks of the case system in a case that it has, and what follows from it."""
import time
from collections import Counter
from datetime import date, datetime, timedelta
from typing import TYPE_CHECKING, Any

from .courts import APPELLATE
from .web import Refused

if TYPE_CHECKING:
    from .casesystem import CaseSystem

Record = dict[str, Any]
Step = tuple[str, int, Record]
WAITING, GRANTED, REFUSED, ON_FILE = "待处理", "准许", "不予准许", "已入卷"
FREEZE_YEARS = {"存款": 1, "动产": 2}  # all else: 3
TAKING_OVER = ("withdrawal", "appeal", "enforcement")  # the case's own fate ends with these


def freeze_end(day: date, kind: str) -> str:
    first = day.replace(year=day.year + FREEZE_YEARS.get(kind, 3), day=1)
    return f"{first + timedelta(days=day.day - 2)}"


class CaseRequests:
    def __init__(self, system: "CaseSystem") -> None:
        self.system, self.state, self.field = system, system.state, system.field

    def take(self, given: Record) -> Record:
        """By the field names of this version. Some versions take the same one twice."""
        get = {key: given.get(name) for key, name in self.field.items()}
        kinds = {code: kind for kind, code in self.system.lay["requests"].items()}
        for key in ("ref", "request", "request_kind"):
            if not get[key] or not isinstance(get[key], str):
                raise Refused(4001, f"{self.field[key]}不能为空")
        if get["request_kind"] not in kinds:
            raise Refused(4002, f"{self.field['request_kind']}：申请类型不存在")
        for key in ("parties", "things"):
            rows = get[key] or []
            if not isinstance(rows, list) or not all(isinstance(row, dict) for row in rows):
                raise Refused(4002, f"{self.field[key]}：格式错误")
        with self.system.lock:
            case = next(iter(self.state.where("case", "ref", get["ref"])), None)
            if not case or not case["number"]:
                raise Refused(4005, "案件不存在或尚未立案")
            same = self.state.where("request", "ref", get["request"])
            if same and self.system.lay["once"]:
                return same[0]
            kind = kinds[get["request_kind"]]
            request = {"id": f"{self.state.next('request'):09d}", "ref": get["request"],
                       "case": case["id"], "number": case["number"], "kind": kind,
                       "amount": get["amount"], "parties": get["parties"] or [],
                       "things": get["things"] or [], "decided": None, "later": [],
                       "state": ON_FILE if kind == "evidence" else WAITING,
                       "next": 0 if kind == "evidence" else time.time() + self.system.pace()}
            self.state.put("request", request["id"], request)
            self.system.act("platform", "request_taken", request["ref"], kind)
        return request

    def brief(self, request: Record) -> Record:
        return {self.field["request"]: request["ref"], self.field["request_state"]: request["state"],
                self.field["at"]: request["decided"]}

    def find(self, ref: str | None) -> list[Record]:
        found = self.state.all("request") if ref is None else self.state.where("request", "ref", ref)
        return [self.brief(request) for request in found]

    def waiting(self, number: str, kind: str) -> Record | None:
        return next((request for request in self.state.where("request", "number", number)
                     if request["kind"] == kind and request["state"] == WAITING), None)

    # --- the judge --------------------------------------------------------------------------------

    def tick(self) -> None:
        for request in self.state.due("request", "next") if self.system.pace() else []:
            if request["state"] != WAITING:
                self.go_on(request)
                continue
            if request["kind"] in self.system.faults.setting("manual_requests", []):
                continue
            refusal = self.system.faults.strike("cases", f"request {request['kind']}", "refuse")
            self.decide(request, REFUSED if refusal else GRANTED, self.state.now())

    def decide(self, request: Record, result: str, at: datetime) -> None:
        case = self.state.get("case", request["case"])
        assert case is not None
        steps = self.granted_steps(case, request, at.date()) if result == GRANTED else []
        now = [(what, says) for what, days, says in steps if days == 0]
        if self.system.lay["answers_each"] or not now:
            now.append(("申请处理", {"result": result}))
        if result == GRANTED and request["kind"] in TAKING_OVER:
            case["is_taken_over"] = True
        if result == GRANTED and request["kind"] == "amendment":
            case.update(amount=request["amount"] or case["amount"],
                        parties=request["parties"] or case["parties"])
        request.update(state=result, decided=f"{at}", later=[step for step in steps if step[1]])
        self.keep(request)
        for what, says in now:
            told = self.system.with_paper(case, what, says) | {"request": request["ref"]}
            self.system.happen(case, what, at, told)

    def keep(self, request: Record) -> None:
        request["next"] = time.time() + self.system.pace() if request["later"] else 0
        self.state.put("request", request["id"], request)

    def go_on(self, request: Record) -> None:
        case = self.state.get("case", request["case"])
        assert case is not None
        what, days, says = request["later"].pop(0)
        self.keep(request)
        at = datetime.fromisoformat(request["decided"]) + timedelta(days=days)
        self.system.happen(case, what, at, self.system.with_paper(case, what, says))

    def granted_steps(self, case: Record, request: Record, day: date) -> list[Step]:
        """[(event, days since the grant, what it says)]."""
        named, f = self.system.named, self.field
        names = named(case, "defendant")
        if request["kind"] == "amendment":
            return [("追加被告", 0, {"who": name}) for name in named(request, "defendant")
                    if name not in names]
        if request["kind"] == "withdrawal":
            return [("裁判", 0, {"kind": "民事裁定书", "result": "准许原告撤诉"})]
        if request["kind"] == "preservation":
            things = [(t.get(f["thing"]), str(t.get(f["thing_kind"]))) for t in request["things"]]
            return [("保全", 0, {"thing": number, "kind": kind, "until": freeze_end(day, kind)})
                    for number, kind in things]
        if request["kind"] == "enforcement":
            return [("执行立案", 0, {"sort": "执"}), ("执行结案", 90, {"result": "执行完毕"})]
        return [("二审立案", 0, {"sort": "民终", "court": APPELLATE[case["court"]]}),
                ("二审裁判", 30, {"kind": "民事判决书", "result": "驳回上诉，维持原判"}),
                *(("二审送达", 40, {"who": name, "result": "已签收"})
                  for name in named(case, "plaintiff") + names),
                ("生效", 40, {"until": f"{day + timedelta(days=50)}"})]

    def truth(self) -> Record:
        requests = self.state.all("request")
        refs = Counter(request["ref"] for request in requests)
        return {"requests": [{k: request[k] for k in ("ref", "number", "kind", "state", "amount")}
                             for request in requests],
                "requests_doubled": {ref: n for ref, n in refs.items() if n > 1}}
