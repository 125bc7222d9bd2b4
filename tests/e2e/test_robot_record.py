#!/usr/bin/env python3
"""What a person does once in an old system becomes a flow that a robot follows, unedited, for
another loan, and that brings what the bank's own flow does: the ledger with its codes, each
customer with masked values, the download of the archive, a suit with several defendants up to its
last step, and a small system with other habits. Some of them in one layout each; `all` or
GUZHENG_SOAK: each in both, in that of a drawn vendor, and in layout 3, whose words a clerk has to
confirm; `court 1`: that alone. robot_person.mjs is the person, who makes mistakes as people do."""
import json
import os
import shutil
import socket
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from support.consortium import SKIPPED, Checks
from support.robots import pledge_site, random_layouts
from support.robots.legacy_systems import (
    PROGRAM, ROOT, LegacySystems, RobotRun, expected_customer_values, expected_ledger_values,
    filing_form_values, has_rare_characters, list_differences, write_sandbox_loans)
from support.robots.simulated_clerk import SimulatedClerk

WORK = {  # task: system in the layouts, flow whose account it needs, who signs in by hand
    "ledger": ("ledger", "loan-ledger", {"机构": "3701", "用户": "370115", "密码": "Yt2008"}),
    "customer": ("customer", "customer", {"用户": "zhangyt", "密码": "Kh@2021x"}),
    "pledges": ("", "", {"用户": "luxq01", "密码": "Yp@2026"}),
    "archive": ("archive", "image-archive", {"用户": "yx3702", "密码": "Yx123456"}),
    "court": ("filing", "court-filing", {"用户": "91370000YT002", "密码": "Lian@2026"})}
IS_SOAK = "GUZHENG_SOAK" in os.environ or sys.argv[1:] == ["all"]
LAYOUTS = ROOT / "sandbox/oldsystems/layouts"
LOANS, LINES_MAX, DRAWN_VENDOR, UNKNOWN_VENDOR = 40, 70, 3, "3"


def free_port() -> int:
    with socket.socket() as s:
        s.bind(("127.0.0.1", 0))
        return int(s.getsockname()[1])


def record(world: LegacySystems, task: str, values: dict[str, Any], other: str,
           address: str) -> tuple[Path, str, int]:
    """The flow's file, and what the recorder said."""
    system, flow, account = WORK[task]
    port, out = free_port(), world.folder / f"{task}.yaml"
    address = address or world.write_account_file(flow).read_text("utf-8").split()[1]
    layout = LAYOUTS / world.layout / f"{system}.json"
    lay = json.loads(layout.read_text("utf-8")) if system else None
    command = [PROGRAM, "robot", "record", "--url", address, "-o", out, "--values",
               world.write_values_file(values), "--words", ROOT / "flows/words.yaml", "--folder",
               world.folder / f"recorder-{task}", "--port", str(port)]
    if task == "court":
        command += ["--purpose", "立案"]
    recorder = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
                                stderr=subprocess.PIPE)
    try:
        assert recorder.stderr is not None
        said = recorder.stderr.readline()  # the browser is open
        given = {"lay": lay, "account": account, "contract": values.get("合同编号"), "other": other,
                 "values": values, "captcha": str(world.folder / "state/captcha.txt")}
        person = subprocess.run(["node", ROOT / "tests/e2e/robot_person.mjs", str(port), task,
                                 json.dumps(given)], capture_output=True, text=True, check=False,
                                timeout=600)
        said += person.stdout + person.stderr
        told, more = recorder.communicate("\n", timeout=150)
    finally:
        recorder.kill()
    return out, said + told + more, recorder.returncode


def read_flow(check: Checks, world: LegacySystems, what: str, task: str, values: dict[str, Any],
              other: str = "", address: str = "") -> tuple[Path, str]:
    """Of what was recorded, the file and its text: sound, short, and about nobody."""
    flow, said, status = record(world, task, values, other, address)
    text = flow.read_text("utf-8") if status == 0 else ""
    if "SHOW_FLOWS" in os.environ:
        print(f"--- {what}\n{said}\n{text}", flush=True)
    sound = subprocess.run([PROGRAM, "robot", "check", flow], capture_output=True, text=True,
                           check=False)
    check(f"{what} is recorded", status == 0 and sound.returncode == 0, said + sound.stdout)
    check(f"{what}: no safeguard is missing", sound.stderr == "", sound.stderr + text)
    check(f"{what}: a clerk can read it", "css=" not in text and "未能录制" not in said
          and text.count("\n") < LINES_MAX, said + text)
    account = WORK[task][2]
    check(f"{what}: no account stands in the flow",
          not any(account[key] in text for key in ("用户", "密码")), text)
    return flow, text


def follow(world: LegacySystems, task: str, number: str, flow: Path) -> RobotRun:
    """Where the dictionary lacks the system's words, a clerk first confirms them by number."""
    system, account, _ = WORK[task]
    words = shutil.copy(ROOT / "flows/words.yaml", world.folder)
    if world.layout == UNKNOWN_VENDOR:
        world.clerk = SimulatedClerk(LAYOUTS / world.layout, system)
        world.run(account, {"合同编号": number}, "--words", words, file=flow, command="learn")
    return world.run(account, {"合同编号": number}, "--words", words, file=flow)


def try_ledger(check: Checks, world: LegacySystems, what: str) -> None:
    loans = world.ledger.loans
    # Strange heads are known by the values below them, so the manual asks for a guarantor.
    first, second, other, *_ = (number for number in loans
                                if loans[number]["guarantor"] or world.layout != UNKNOWN_VENDOR)
    flow, text = read_flow(check, world, what, "ledger", {"合同编号": first}, other)
    check(f"{what}: the loan is a parameter, another is forgotten",
          first not in text and other not in text, text)
    run = follow(world, "ledger", second, flow)
    wrong = list_differences(run.values, expected_ledger_values(world.ledger, second))
    check(f"{what} brings of another loan all that the bank needs", run.status == 0 and not wrong,
          f"{wrong}\n{text}" + "".join(run.told))
    check(f"{what}: nothing else is read", len(run.values) == 5, text)


def try_customer(check: Checks, world: LegacySystems, what: str) -> None:
    """Recorded with one customer of a loan, followed for all of the loan that has most."""
    first, *others = world.ledger.loans
    second = max(others, key=lambda number: len(world.ledger.loans[number]["parties"]))
    flow, text = read_flow(check, world, what, "customer", {"合同编号": first})
    run = follow(world, "customer", second, flow)
    found = {one["档案"]["客户名称"]: one["档案"] | {
        "地址": sorted((a["详细地址"], a["更新日期"], a["地址状态"]) for a in one["地址"])}
        for one in run.values.get("客户", [])}
    wrong = list_differences(found, expected_customer_values(world.customer, second))
    check(f"{what} brings each customer of another loan, masked values too",
          run.status == 0 and len(found) > 1 and not wrong, f"{wrong}\n{text}" + "".join(run.told))


def try_pledges(check: Checks, world: LegacySystems, what: str) -> None:
    first, second = pledge_site.PLEDGES
    site = pledge_site.start_pledge_site()
    address = f"http://127.0.0.1:{site.server_port}/"
    account = world.folder / "pledges.account"
    account.touch(0o600)
    account.write_text(f"地址: {address}\n用户: a\n密码: b\n", "utf-8")
    flow, text = read_flow(check, world, what, "pledges", {"合同编号": first}, address=address)
    run = world.run("customer", {"合同编号": second}, "--account", account, file=flow)
    site.shutdown()
    check(f"{what}: the signs are the system's own, and nobody's name",
          "会话失效: [登录信息已过期," in text and "等待: 贷后管理" in text and "陆小青" not in text
          and "核对: {合同编号: '${合同编号}'}" in text, text)
    card, papers = run.values.get("资料", {}), run.values.get("资料2", [])
    check(f"{what} is followed through the menu and all pages", run.status == 0
          and "秦若兰" in card.values() and [row["权证号"] for row in papers] == [
              "Q120", "Q121", "Q122"], f"{run.values}\n{text}" + "".join(run.told))


def try_archive(check: Checks, world: LegacySystems, what: str) -> None:
    first, second = list(world.ledger.loans)[:2]
    flow, text = read_flow(check, world, what, "archive", {"合同编号": first})
    run = world.run("image-archive", {"合同编号": second}, file=flow)
    files = run.values.get("文件", [])
    check(f"{what} is followed for another loan", run.status == 0 and files
          and all(Path(f["路径"]).stat().st_size for f in files), text + "".join(run.told))


def try_court(check: Checks, world: LegacySystems, what: str) -> None:
    """Recorded with two defendants, followed with three, and in a soak with one."""
    people = [p for loan in world.ledger.loans.values() for p in loan["parties"]
              if not has_rare_characters(p["name"])]
    loan = next(loan for loan in world.ledger.loans.values() if loan["days"])

    def make_suit(some: list[dict[str, Any]]) -> dict[str, Any]:
        return {"申请": filing_form_values(loan | {"parties": some}, world.folder / "papers")}

    flow, text = read_flow(check, world, what, "court", make_suit(people[:2]))
    check(f"{what}: nobody is named", not any(p["name"] in text for p in people), text)
    check(f"{what}: what the site refuses stops it", text.count("检查报错") > 2, text)
    for some in (people[3:6], people[2:3])[:2 if IS_SOAK else 1]:
        before = len(world.internal_state()["act_list"])
        dry = world.run("court-filing", make_suit(some), file=flow, command="dry-run")
        added = [act["detail"] for act in world.internal_state()["act_list"][before:]
                 if act["act"] == "party_added"]
        check(f"{what} is followed for a suit against {len(some)}", dry.status == 0
              and "未提交" in dry.why and added == [p["name"] for p in some],
              f"{added}\n{text}" + "".join(dry.told))
    check(f"{what}: nothing was filed", not world.internal_state()["filings"],
          world.internal_state()["filings"])


def main() -> None:
    if not os.access("/usr/bin/chromedriver", os.X_OK) or not (
            ROOT / "web/node_modules/playwright-core").exists():
        print("skipped: needs chromium-driver and web/node_modules")
        sys.exit(SKIPPED)
    ways = {"ledger": try_ledger, "archive": try_archive, "customer": try_customer,
            "court": try_court}
    chosen = [("ledger", "1"), ("customer", "1"), ("court", "2"), ("pledges", "2")]
    if sys.argv[2:]:
        chosen = [(sys.argv[1], sys.argv[2])]
    elif IS_SOAK:
        chosen = [(task, layout) for task in ways for layout in ("1", "2", "drawn")]
        chosen += [("pledges", "2"), *((task, UNKNOWN_VENDOR) for task in ways if task != "court")]
    ways["pledges"] = try_pledges
    check = Checks()
    with tempfile.TemporaryDirectory() as name, ThreadPoolExecutor(2) as threads:
        data = write_sandbox_loans(Path(name) / "data", LOANS)

        def try_layout(layout: str) -> None:
            drawn = layout == "drawn" and random_layouts.write_random_layout(Path(name) / layout,
                                                                             DRAWN_VENDOR)
            with LegacySystems(data, drawn or layout, free_port()) as world:
                for task in (task for task, wanted in chosen if wanted == layout):
                    ways[task](check, world, f"{task} in layout {layout}")

        list(threads.map(try_layout, dict.fromkeys(layout for _, layout in chosen)))
    check.finish()


if __name__ == "__main__":
    main()
