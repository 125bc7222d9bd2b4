#!/usr/bin/env python3
"""What a robot hands in once leaves its browser once: also where the server takes it and breaks off
a connection that it had kept, in whatever window the form stands. And where a court's site has a
suit twice all the same, or does not show whether it has, a person is told."""

import http.server
import subprocess
import tempfile
import threading
from collections.abc import Iterable, Iterator
from pathlib import Path

from support.consortium import Checks, free_ports
from support.robots.legacy_systems import (
    LegacySystems, RobotRun, filing_form_values, write_sandbox_loans)
from support.robots.sandbox_loans import SOAK, overdue_loans

Fault = dict[str, object]
check = Checks()
# Each page brings more than one connection to life before anything is handed in.
FORM = "<img src=/1><img src=/2><img src=/3><form method=post action=/in{}>{}</form>"
BUTTON = "<button>提交</button>"
WAYS = {
    "a form": FORM.format("", BUTTON),
    "a form that opens a window": FORM.format(" target=_blank", BUTTON),
    "a form for a window that a script opens": FORM.format(" target=other id=f", "")
    + "<button onclick=\"window.open('','other');f.submit()\">提交</button>",
    "a form in a window that a script has opened": "<img src=/1><img src=/2>"
    "<button onclick=\"window.open('/page/a form')\">办理</button>",
    "a form in a frame": "<img src=/1><iframe src='/page/a form' width=600 height=300></iframe>",
    "a script": "<img src=/1><img src=/2><button onclick=\"fetch('/in',{method:'POST',body:'1'})\">"
    "提交</button>",
}
FLOW = """流程: 交
系统: 窗口
用途: 立案
参数: [页]
结果: [编号]
步骤:
  - 只做一次: 交件
    凭: 编号
    先查:
      - 打开: /list
      - 读取: [编号]
        存为: 已有
        最多: 1
        可没有: 是
      - 如果: {有: '${已有.编号?}'}
        那么:
          - 记下: {编号: '${已有.编号}'}
    准备:
      - 打开: /page/${页}
      - 点击: 办理
        最多: 1
        可没有: 是
    步骤:
      - 点击: 提交
      - 读取: [编号]
        存为: 回执
        最多: 1
      - 记下: {编号: '${回执.编号}'}
"""


class Window(http.server.BaseHTTPRequestHandler):
    """Keeps its connections, takes what is handed in, and breaks off before it answers."""

    protocol_version = "HTTP/1.1"
    taken = 0

    def log_message(self, format: str, *args: object) -> None:
        return

    def do_GET(self) -> None:
        way = self.path.replace("%20", " ").partition("/page/")[2]
        body = WAYS.get(way, "")
        if self.path == "/list" and Window.taken:
            body = f"<table><tr><th>编号</th><td>No{Window.taken}</td></tr></table>"
        content = f"<meta charset=utf-8>{body}".encode()
        self.send_response(200)
        self.send_header("Content-Type", "text/html; charset=utf-8")
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length") or 0))
        Window.taken += 1
        self.close_connection = True


def hand_in(
    world: LegacySystems, address: str, ways: Iterable[str]
) -> Iterator[tuple[str, RobotRun, int]]:
    """What the robot says, and how often the window was given something, each way."""
    server = http.server.ThreadingHTTPServer((address, 0), Window)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    account = world.folder / "window.account"
    account.touch(0o600)
    account.write_text(f"地址: http://{address}:{server.server_port}/\n", "utf-8")
    flow = world.folder / "hand-in.yaml"
    flow.write_text(FLOW, "utf-8")
    for way in ways:
        Window.taken = 0
        robot = world.start("court-filing", {"页": way}, "--account", account,
                            file=flow).wait_for_result()
        yield way, robot, Window.taken
    server.shutdown()


def it_leaves_once(world: LegacySystems) -> None:
    for way, robot, taken in hand_in(world, "127.0.0.1", WAYS):
        check(f"{way}: taken once", taken == 1, (taken, robot.status, robot.told))


def only_what_was_approved_leaves_the_machine(world: LegacySystems) -> None:
    """The same page, by another address of this machine: it might be a court's."""
    said = subprocess.run(["hostname", "-I"], capture_output=True, text=True, check=True).stdout
    address = next((a for a in said.split() if "." in a and not a.startswith("127.")), None)
    if address is None:
        print("     this machine has no address but loopback: not tried")
        return
    for _, robot, taken in hand_in(world, address, ["a form"]):
        check(
            "a real site: nothing is handed in that nobody has approved",
            taken == 0 and robot.status == 1 and "未经复核" in robot.why,
            (taken, robot.status, robot.told[-3:]),
        )


def file_suit(
    world: LegacySystems, *faults: Fault, then: Fault | None = None
) -> tuple[RobotRun, list[str]]:
    """The robot, and the numbers that the court has given for this suit, oldest first."""
    loan = next(x for x in overdue_loans(world) if x["parties"])
    before = len(world.internal_state()["filings"])
    world.set_faults_and_settings(*faults)
    robot = world.start("court-filing", {"申请": filing_form_values(loan, world.folder / "papers")})
    if then:
        robot.wait_for_step("只做一次")
        world.set_faults_and_settings(then)
    robot.wait_for_result()
    return robot, [f["receipt"] for f in world.internal_state()["filings"][before:]]


def one_stands_alone(world: LegacySystems) -> None:
    robot, there = file_suit(world)
    check(
        "one that is there once: nobody is told anything",
        robot.status == 0
        and robot.values == {"收件编号": there[0]}
        and robot.result["once"] == [{"proof": "收件编号", "number": there[0], "others": []}]
        and not any("需人工处理" in line for line in robot.told),
        (there, robot.result.get("once"), robot.told[-3:]),
    )


def a_double_is_told(world: LegacySystems) -> None:
    robot, there = file_suit(world, {"do": "twice", "system": "filing", "at": "/submit/"})
    once = (robot.result.get("once") or [{}])[0]
    numbers = [once.get("number"), *once.get("others", [])]
    check(
        "a court that has it twice: both numbers are told, and it is no success",
        len(there) == 2
        and sorted(numbers) == sorted(there)
        and robot.values == {"收件编号": numbers[0]}
        and robot.status == 1
        and f"请登录网站撤回 {numbers[1]}，保留 {numbers[0]}" in robot.why,
        (there, robot.status, once, robot.why),
    )


def what_cannot_be_looked_at_is_told(world: LegacySystems) -> None:
    robot, there = file_suit(world, then={"do": "error", "system": "filing", "at": "/my"})
    check(
        "a list that cannot be read afterwards: told as not checked, with the number",
        len(there) == 1
        and robot.values == {"收件编号": there[0]}
        and robot.status == 1
        and "未能确认网站上是否另有相同的申请" in robot.why,
        (there, robot.status, robot.told[-5:]),
    )


def main() -> None:
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        data = write_sandbox_loans(Path(folder) / "data", 12)
        with LegacySystems(data, "1", free_ports(1)) as world:
            it_leaves_once(world)
            only_what_was_approved_leaves_the_machine(world)
        for layout in ["1", "2"] if SOAK else ["1"]:
            for act in (one_stands_alone, a_double_is_told, what_cannot_be_looked_at_is_told):
                with LegacySystems(data, layout, free_ports(1)) as world:
                    act(world)
    check.finish()


if __name__ == "__main__":
    main()
