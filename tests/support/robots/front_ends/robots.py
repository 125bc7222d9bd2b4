"""Records and runs flows on a ledger."""
import json
import shutil
import socket
import subprocess
from types import SimpleNamespace

from support.robots.front_ends.loans import PASSWORD, USER
from support.robots.legacy_systems import PROGRAM, ROOT
from support.robots.loopback_browser import write_chromium_wrapper


def record(library, ledger, number, folder):
    """Returns the recorded flow's file, and what the recorder and the person said."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        port = str(probe.getsockname()[1])
    flow = folder / "recorded.yaml"
    recorder = subprocess.Popen(
        [PROGRAM, "robot", "record", "--url", ledger.address, "-o", flow, "--set",
         f"合同编号={number}", "--folder", folder / "recorder", "--port", port,
         "--browser", write_chromium_wrapper(folder)],
        stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
    try:
        said = recorder.stderr.readline()  # the browser is open
        person = subprocess.run(
            ["node", ROOT / "tests/e2e/front_end_person.mjs", port, library, number, USER,
             PASSWORD], capture_output=True, text=True, check=False, timeout=600)
        return flow, said + person.stderr + "".join(recorder.communicate("\n", timeout=150))
    finally:
        recorder.kill()


def run(flow, ledger, values, folder):
    account = folder / "account.yaml"
    account.touch(0o600)
    account.write_text(f"地址: {ledger.address}\n用户: {USER}\n密码: '{PASSWORD}'\n", "utf-8")
    shutil.rmtree(folder / "run", ignore_errors=True)
    done = subprocess.run(
        [PROGRAM, "robot", "run", flow, "--account", account, "--folder", folder / "run",
         "--browser", write_chromium_wrapper(folder),
         *(f"--set={name}={value}" for name, value in values.items())],
        capture_output=True, check=False, encoding="utf-8", timeout=600, input="")
    result = json.loads(done.stdout or "{}")
    return SimpleNamespace(
        status=done.returncode, told=done.stderr, values=result.get("values", {}),
        unknown=result.get("unknown"),
        files=[file.read_bytes() for file in (folder / "run/files").rglob("*") if file.is_file()])
