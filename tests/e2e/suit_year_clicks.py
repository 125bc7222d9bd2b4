"""The people of test_suit_year.py in Chromium: each act is a button on the bank's or the court's
pages, pressed by web/tests/year/hands.js. With SHOTS=FOLDER each sort of page leaves a picture."""
import base64
import json
import os
import re
import subprocess

from support.browser import node_for_browser
from support.clock import SCRIPT_CLOCK
from support.consortium import ROOT
from support.loans.scripted_loan import PASSWORD, SCAN
from support.waiting import until
from support.year.simulation import SETTLED_S

from suit_year_hands import PAPER, needs_scan

PICTURE = {"name": "扫描件.png", "content": base64.b64encode(SCAN).decode()}
RULING = {"name": "裁定书.pdf", "content": base64.b64encode(PAPER).decode()}
RULINGS = {"refuse": "裁定不予受理", "deem-withdrawn": "裁定按撤诉处理"}
RENAMED = {"更正登记": "更正判项", "撤销登记": "撤销判项"}
APPROVAL = [["press", r"(确认 \d+ 项提醒并)?批准(?!这)"]]
DECISIONS = {"accept": [["press", "登记立案"], ["pressIfAsked", "仍登记"]],
             "supplement": [["press", "要求补正"], ["untick"],
                            ["choose", "当事人身份证明缺少或不清晰"],
                            ["type", "期限（日）", "7"], ["press", "发出 1 项"]],
             "return": [["press", "退回"]], "register": [["press", "登记(上诉|申请执行|执行)"]]}


def moves_beside_paper(act, values):
    """The form for an operative part asks its questions once the fields are filled."""
    return [["unfold"],
            *(["typeBesidePaper", field["key"], values[field["key"]]]
              for field in act["fields"] if field["key"] in values),
            *(["answerBesidePaper", key, value] for key, value in values.items()
              if key.startswith(("sentence.", "reason."))),
            *(["field", "已扣除的还款", value] for key, value in values.items()
              if key == "deduction"),
            ["submit"]]


def moves_of(act, values, near):
    """A form that the server offers."""
    if act.get("with", {}).get("form") == "own":
        return [["press", "添加补充内容", near], ["type", "补充的内容", values["text"]],
                ["type", "修改原因", values["why"]], ["press", "保存修改"]]
    moves = [["press", re.escape(act["name"]), near]]
    if act["key"] == "transfer":
        moves = [["press", "登记回款"], ["press", "更多选项"]]
    if act["name"] in RENAMED:
        moves = [["press", f"({act['name']}|{RENAMED[act['name']]})", near]]
    if act["key"] in ("judgment", "settlement"):
        return moves + moves_beside_paper(act, values)
    if near == "向法院申请":
        moves = [["motion", act["name"]]]
    for field in act.get("fields", []):
        is_scan = needs_scan(field)
        if is_scan or field["key"] in values:
            moves.append(["field", re.escape(field["label"]),
                          PICTURE if is_scan else values[field["key"]]])
    return moves + [["submit"]] * bool(act.get("fields") or act.get("says"))


class ClickHands:
    at_once = 1

    def __init__(self):
        own = {**os.environ, **SCRIPT_CLOCK}
        node = node_for_browser()
        self.node = subprocess.Popen([node, ROOT / "web/tests/year/hands.js"], env=own,
                                     stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.acts = 0

    def close(self):
        self.node.stdin.close()
        assert self.node.wait(SETTLED_S) == 0, "the script in Chromium failed"
        print(f"acts in Chromium: {self.acts}")

    def order(self, **order):
        print(json.dumps(order), file=self.node.stdin, flush=True)
        return json.loads(self.node.stdout.readline())

    def begin_day(self, day):
        self.order(now=f"{day}T09:30+08:00")

    def work(self, person, page, picture, moves):
        """He tries again where the page says that records wait for the courts."""
        away = "/transfers" if person.side == "court" else "/robots/flows"

        def is_done():
            told = self.order(site=f"http://127.0.0.1:{person.port}", side=person.side,
                              user=person.name,
                              password=PASSWORD, away=away, page=page, picture=picture, moves=moves)
            assert 200 <= told["status"] < 300 or told["status"] == 503, (page, picture, told)
            return told["status"] != 503
        assert until(is_done, seconds=SETTLED_S), (page, picture)
        self.acts += 1

    # --- at the bank ------------------------------------------------------------------------------

    def act(self, person, route, act, values=None, place=None):
        page, *near = place
        part = route.split("/")[:3][-1]
        picture = "-".join(["bank", part, act.get("event", ""), act["name"]])
        self.work(person, page, picture, moves_of(act, values or {}, "".join(near[-1:])))

    def approve(self, reviewer, reference):
        self.work(reviewer, f"/review?suit={reference}", "bank-review", APPROVAL)

    def approve_motion(self, reviewer, motion):
        self.work(reviewer, f"/review?motion={motion['reference']}",
                  f"bank-review-{motion['kind']}", APPROVAL)

    def sue_again(self, officer, reference):
        self.work(officer, f"/suits/{reference}", "bank-again", [["press", "重新起诉"], ["submit"]])

    def finish_task(self, officer, reference):
        self.work(officer, f"/filings?case={reference}", "bank-task", [["press", "标记已办结"]])

    # --- at the court -----------------------------------------------------------------------------

    def decide(self, clerk, name, act, suit=None, **_):
        page = f"/cases/{suit}" if suit else f"/filings/{name}"
        self.work(clerk, page, f"court-{act}", DECISIONS[act])

    def rule(self, judge, name, act, suit=None):
        if suit:
            kind = judge.ask(f"filings/{name}")["kind"]
            self.work(judge, f"/cases/{suit}", f"court-grant-{kind}",
                      [["press", "准许", name.split("/")[1]], ["attach", RULING],
                       ["press", "裁定准许"]])
        else:
            self.work(judge, f"/filings/{name}", f"court-{act}",
                      [["press", "作出裁定"], ["option", RULINGS[act]], ["attach", RULING],
                       ["press", f"{RULINGS[act]}，发出"]])

    @staticmethod
    def is_doubted(person, name, hearing):
        case = dict(zip(("organisation", "reference"), name.split("/"), strict=True))
        answer = person.ask("pretrial/doubts", {**hearing, "cases": [case]})
        return bool(answer["doubts"]) or answer["periods"][0]["is_early"]

    def enter(self, person, name, entry, has_paper=False):
        case = person.ask(f"cases/{name}")
        [form] = [f for f in case["forms"] if f["code"] == entry["code"]]
        is_doubted = entry["code"] == "hearing" and self.is_doubted(person, name, entry)
        is_service = entry["code"] != "heard" and any(f["name"] == "way" for f in form["fields"])
        day = "开庭日期" if entry["code"] == "hearing" else "送达日期" if is_service else "发生日期"
        labels = {"code": "流程节点", "on": day, **{f["name"]: f["label"] for f in form["fields"]}}
        if is_service:
            entry = entry | {"way": "post", "on": person.ask("session")["today"]} | entry
        self.work(person, f"/cases/{name}", f"court-enter-{entry['code']}",
                  [["press", "补录流程节点"],
                   *(["put", re.escape(labels[key]), str(value)] for key, value in entry.items()),
                   *[["choose", "仍按该日排期"]] * is_doubted,
                   *[["attach", RULING]] * has_paper, ["press", "登记(并发出文书)?$"]])
