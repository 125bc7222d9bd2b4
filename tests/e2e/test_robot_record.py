#!/usr/bin/python3
"""What a person does once in an old system becomes a flow that a robot follows for another loan:
the query of the ledger, masked values of the customer system, the download of the archive, a suit
with several defendants up to its last step. One layout each; `all`: each in both; `court 1`: that
alone. robot_person.mjs is the person, who makes mistakes as people do."""
import json
import os
import socket
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "robot"))
from old_world import PROGRAM, ROOT, OldWorld, application, is_rare, make_data
from consortium import SKIPPED, Checks

WORK = {  # task: system in the layouts, flow whose account it needs, who signs in by hand
    "ledger": ("ledger", "loan-ledger", {"机构": "3701", "用户": "370115", "密码": "Yt2008"}),
    "customer": ("customer", "customer", {"用户": "zhangyt", "密码": "Kh@2021x"}),
    "archive": ("archive", "image-archive", {"用户": "yx3702", "密码": "Yx123456"}),
    "court": ("filing", "court-filing", {"用户": "91370000YT002", "密码": "Lian@2026"})}
LOANS, LINES_MAX = 40, 60


def free_port() -> int:
    with socket.socket() as s:
        s.bind(("127.0.0.1", 0))
        return int(s.getsockname()[1])


def record(world: OldWorld, task: str, values: dict[str, Any], other: str = "") -> tuple[
        Path, str, int]:
    """The flow's file, and what the recorder said."""
    system, flow, account = WORK[task]
    port, out = free_port(), world.folder / f"{task}.yaml"
    address = world.account(flow).read_text("utf-8").split()[1]
    layouts = ROOT / "sandbox/oldsystems/layouts"
    lay = json.loads((layouts / world.layout / f"{system}.json").read_text("utf-8"))
    command = [PROGRAM, "robot", "record", "--url", address, "-o", out, "--values",
               world.write(values), "--words", ROOT / "flows/words.yaml", "--folder",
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


def read_flow(check: Checks, world: OldWorld, what: str, task: str, values: dict[str, Any],
              other: str = "") -> tuple[Path, str]:
    """Of what was recorded, the file and its text: sound, short, and about nobody."""
    flow, said, status = record(world, task, values, other)
    text = flow.read_text("utf-8") if status == 0 else ""
    if "SHOW_FLOWS" in os.environ:
        print(f"--- {what}\n{said}\n{text}", flush=True)
    sound = subprocess.run([PROGRAM, "robot", "check", flow], capture_output=True, text=True,
                           check=False)
    check(f"{what} is recorded", status == 0 and sound.returncode == 0, said + sound.stdout)
    check(f"{what}: a clerk can read it", "css=" not in text and "没有录到" not in said
          and text.count("\n") < LINES_MAX, said + text)
    account = WORK[task][2]
    check(f"{what}: no account stands in the flow",
          not any(account[key] in text for key in ("用户", "密码")), text)
    return flow, text


def try_ledger(check: Checks, world: OldWorld, what: str) -> None:
    first, second, other = list(world.ledger.loans)[:3]
    flow, text = read_flow(check, world, what, "ledger", {"合同编号": first}, other)
    check(f"{what}: the loan is a parameter, another is forgotten",
          first not in text and other not in text, text)
    run = world.run("loan-ledger", {"合同编号": second}, file=flow)
    shown = json.dumps(run.values, ensure_ascii=False)
    loan = world.ledger.loans[second]
    check(f"{what} is followed for another loan", run.status == 0 and second in shown
          and first not in shown and loan["name"] in shown, text + "".join(run.told))
    tables = [v for v in run.values.values() if isinstance(v, list)]
    check(f"{what}: all that was looked at is read", len(run.values) == 5 and len(tables) == 4,
          text)


def try_customer(check: Checks, world: OldWorld, what: str) -> None:
    first, second = list(world.ledger.loans)[:2]
    flow, text = read_flow(check, world, what, "customer", {"合同编号": first})
    run = world.run("customer", {"合同编号": second}, file=flow)
    shown = json.dumps(run.values, ensure_ascii=False)
    people = [p["id_no"] for p in world.ledger.loans[second]["parties"]]
    check(f"{what} is followed for another loan, masked values too", run.status == 0
          and "看明文" in text and any(number in shown for number in people),
          text + shown + "".join(run.told))


def try_archive(check: Checks, world: OldWorld, what: str) -> None:
    first, second = list(world.ledger.loans)[:2]
    flow, text = read_flow(check, world, what, "archive", {"合同编号": first})
    run = world.run("image-archive", {"合同编号": second}, file=flow)
    files = run.values.get("文件", [])
    check(f"{what} is followed for another loan", run.status == 0 and files
          and all(Path(f["路径"]).stat().st_size for f in files), text + "".join(run.told))


def try_court(check: Checks, world: OldWorld, what: str) -> None:
    """Recorded with two defendants, followed with one and with three."""
    people = [p for loan in world.ledger.loans.values() for p in loan["parties"]
              if not is_rare(p["name"])]
    loan = next(loan for loan in world.ledger.loans.values() if loan["days"])

    def make_suit(some: list[dict[str, Any]]) -> dict[str, Any]:
        return {"申请": application(loan | {"parties": some}, world.folder / "papers")}

    flow, text = read_flow(check, world, what, "court", make_suit(people[:2]))
    check(f"{what}: nobody is named", not any(p["name"] in text for p in people), text)
    for some in (people[2:3], people[3:6]):
        before = len(world.truth()["act_list"])
        dry = world.run("court-filing", make_suit(some), file=flow, command="dry-run")
        added = [act["detail"] for act in world.truth()["act_list"][before:]
                 if act["act"] == "party_added"]
        check(f"{what} is followed for a suit against {len(some)}", dry.status == 0
              and "没有提交" in dry.why and added == [p["name"] for p in some],
              f"{added}\n{text}" + "".join(dry.told))
    check(f"{what}: nothing was filed", not world.truth()["filings"], world.truth()["filings"])


def main() -> None:
    if not os.access("/usr/bin/chromedriver", os.X_OK) or not (
            ROOT / "web/node_modules/playwright-core").exists():
        print("skipped: needs chromium-driver and web/node_modules")
        sys.exit(SKIPPED)
    ways = {"ledger": try_ledger, "archive": try_archive, "customer": try_customer,
            "court": try_court}
    chosen = [("ledger", "1"), ("archive", "1"), ("court", "2")]
    if sys.argv[1:] == ["all"]:
        chosen = [(task, layout) for task in ways for layout in "12"]
    elif sys.argv[1:]:
        chosen = [(sys.argv[1], sys.argv[2])]
    check = Checks()
    with tempfile.TemporaryDirectory() as name, ThreadPoolExecutor(2) as threads:
        data = make_data(Path(name) / "data", LOANS)

        def try_layout(layout: str) -> None:
            tasks = [task for task, wanted in chosen if wanted == layout]
            if not tasks:
                return
            with OldWorld(data, layout, free_port()) as world:
                for task in tasks:
                    ways[task](check, world, f"{task} in layout {layout}")

        list(threads.map(try_layout, "12"))
    check.finish()


if __name__ == "__main__":
    main()
