"""A bank that `guzheng start` has started alone, with the sessions of its two first accounts."""
import json
import os
import re
import shutil
import signal
import subprocess
import time
from pathlib import Path

from support.bank.staff_forms import settings_change
from support.consortium import PROGRAM, ROOT, free_ports, run
from support.page_client import PageClient
from support.waiting import until

BANK = "云汀农村商业银行股份有限公司"
OFFICER, REVIEWER = "jingban", "fuhe"
PASSWORD = "plum trees flower by the river"
# The answers to the settings page's first form, by their labels. The bank's name is already there.
FIRST_SETTINGS = {
    "客服电话": "0599-96000",
    "原告住所地": "山东省云汀市青棠区迎宾路66号", "原告信用代码": "91379999MA0YTFH131",
    "原告类型": "股份有限公司", "原告所有制": "民营", "负责人姓名": "冯志强",
    "负责人职务": "董事长", "负责人电话": "15410000001", "负责人身份证号": "379999197403180179",
    "原告送达地址": "山东省云汀市青棠区迎宾路66号", "收件人": "于雅静", "收件电话": "15410000012",
    "同意电子送达": "是", "代理人一姓名": "于雅静", "代理人一单位": BANK,
    "代理人一电话": "15410000012", "代理人一身份证号": "379999199005120225",
    "代理人一职务": "客户经理", "代理人一权限": "特别授权",
    "还款日遇节假日": "顺延", "还款顺序": "费用利息本金", "复利": "计收", "计息年天数": "360",
    "考虑先行调解": "是",
    "受诉法院": "云汀市青棠区人民法院", "合同名称": "借款合同", "合同签订地点": "云汀市青棠区",
    "是循环额度": "否", "利率条款": "第三条", "罚息条款": "第五条", "复利条款": "第五条",
    "提前到期条款": "第九条"}


def one_time_passwords(said):
    return dict(re.findall(r"登录名 (\S+) +一次性密码 (\S+)", said))


def duties(client):
    """The operator's duties on 待办事项, as {key: tone}."""
    return {one["key"]: one["tone"] for one in client.call("GET", "first-steps")[1]["duties"]}


def days_later(days):
    """The environment of a process whose clock is so many days ahead."""
    return os.environ | {"GUZHENG_TEST_CLOCK_OFFSET_S": str(days * 24 * 3600)}


def recovery_key(config, *arguments, days=0):
    return subprocess.run([PROGRAM, "recovery-key", *arguments, "--config", config], text=True,
                          capture_output=True, check=False, env=days_later(days))


def hand_over_keys(config, safe):
    """Both keys were taken yesterday, and are given back today."""
    safe.mkdir()
    done = [recovery_key(config, "take", safe, days=-1) for _ in range(2)]
    done += [recovery_key(config, "return", key) for key in safe.iterdir()]
    assert all(one.returncode == 0 for one in done), done


class Alone:
    """The bank lives in `place`/bank. Its output is kept beside that folder."""

    def __init__(self, place, program=PROGRAM):
        self.program = program
        self.folder = Path(place) / "bank"
        self.config, self.socket = self.folder / "config.yaml", self.folder / "bank.sock"
        self.terminal, self.log = Path(place) / "terminal.txt", Path(place) / "bank.log"
        self.port = free_ports(6) + 1  # the log's port is before it, the customers' four after
        self.process = None
        self.one_time = {}

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.stop()

    def command(self):
        return ["start", "--bank", BANK, "--folder", str(self.folder), "--port", str(self.port)]

    def start(self, env=None, options=()):
        """Returns what the command has printed."""
        with self.terminal.open("w") as terminal, self.log.open("a") as log:
            self.process = subprocess.Popen([self.program, *self.command(), *options],
                                            stdout=terminal, stderr=log, env=env)
        until(lambda: self.process.poll() is not None or "工作台" in self.terminal.read_text())
        assert self.process.poll() is None, self.log.read_text()
        said = self.terminal.read_text()
        self.one_time = one_time_passwords(said)
        return said

    def stop(self, how=signal.SIGTERM):
        """Returns the exit status, or None if the bank was not running."""
        process, self.process = self.process, None
        if process is None:
            return None
        process.send_signal(how)
        return process.wait()

    def sign_in(self, user):
        """Replaces the one-time password at the first sign-in."""
        client = PageClient(self.port)
        if user in self.one_time:
            client.start_session(user=user, password=self.one_time.pop(user), new_password=PASSWORD)
        else:
            client.start_session(user=user, password=PASSWORD)
        return client

    def submit_first_loan(self):
        """The example mappings are read at the next start."""
        shutil.copytree(self.folder / "example-mappings", self.folder / "mappings",
                        dirs_exist_ok=True)
        self.stop()
        self.start()
        self.submit_batch(1)

    def submit_batch(self, part):
        batch = self.folder.with_name(f"batch-{part}")
        subprocess.run([ROOT / "tools/demo/make-batch.py", "--now", str(int(time.time())),
                        "--loans", "1", "--part", str(part), batch], check=True,
                       capture_output=True)
        done = run("submit", "--socket", self.socket, "--wait", batch)
        assert done.returncode == 0, done


def save_first_settings(reviewer, typed=FIRST_SETTINGS):
    act = next(one for one in reviewer.call("GET", "settings")[1]["acts"] if one["key"] == "first")
    status, answer = reviewer.call("POST", "settings", settings_change(act, typed))
    assert status == 200, answer


def save_contract_text(reviewer, title, version=""):
    """Adds the clauses of a second text, which loans name by its title."""
    seen = re.search(r'"seen": (\d+)', json.dumps(reviewer.call("GET", "settings")[1]))[1]
    status, answer = reviewer.call("POST", "settings", {
        "act": "text", "for": {"template_id": title, "template_version": version},
        "reason": "单位的合同", "seen": int(seen), "contract/title": title,
        "contract/place": "云汀市青棠区", "contract/revolving": "否",
        "contract/clauses/rate": "第四条", "contract/clauses/penalty": "第六条",
        "contract/clauses/compound": "第六条", "contract/clauses/guarantee": "第十二条"})
    assert status == 200, answer
