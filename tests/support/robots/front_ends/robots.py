"""Records and runs flows on a ledger."""
import json
import shutil
import socket
import subprocess
from types import SimpleNamespace

from support.robots.front_ends.loans import PASSWORD, USER
from support.robots.legacy_systems import PROGRAM, ROOT
from support.robots.loopback_browser import write_chromium_wrapper

# Like flows/loan-ledger.yaml, this flow does not load the page anew between two loans.
HEAD = """流程: 试验
说明: 试验
系统: 台账
用途: 采集
人工分钟: 1
参数: []
结果: [读到]
登录:
  - 打开: 首页
  - 填写: {用户名: '${账号.用户}', 密码: '${账号.密码}'}
  - 点击: 登录
  - 等待: 签退
步骤:
  - 点击: 贷款台账查询
"""
TABLES = {"还款": "{点击: 还款明细}\n  - {读表: [还款日期, 还本], 存为: 读到",
          "担保": "{点击: 担保信息}\n  - {读表: [担保人姓名, 证件号码], 存为: 读到"}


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


def opening(number):
    return (f"  - 填写: {{合同编号: {number}}}\n  - 点击: 查询\n"
            f"  - {{点击: 查看, 在: {number}}}\n")


def reading(number, table, option=""):
    return opening(number) + f"  - {TABLES[table]}{option}}}\n  - 点击: 关闭\n"


def run_steps(ledger, folder, steps):
    (folder / "flow.yaml").write_text(HEAD + steps, "utf-8")
    return run(folder / "flow.yaml", ledger, {}, folder)
