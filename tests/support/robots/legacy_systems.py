"""Runs a robot against the legacy systems (sandbox/), and computes the data that it should find."""

import atexit
import json
import os
import shutil
import subprocess
import sys
import tempfile
import threading
import time
import urllib.request
from argparse import Namespace
from pathlib import Path

from support.loans.generated_loans import write_loan_portfolio
from support.robots.loopback_browser import write_chromium_wrapper
from support.waiting import until

from oldsystems.app import App


ROOT = Path(__file__).resolve().parents[3]
PROGRAM = os.environ.get("GUZHENG", str(ROOT / "build/guzheng"))

ACCOUNTS = {
    "loan-ledger": ("xd", {"机构": "3701", "用户": "370112", "密码": "Yt2008"}),
    "image-archive": ("yx", {"用户": "yx3701", "密码": "Yx123456"}),
    "customer": ("kh", {"用户": "liyt", "密码": "Kh@2021x"}),
    "court-filing": ("wsla", {"用户": "91370000YT001", "密码": "Lian@2026"}),
    "court-application": ("wsla", {"用户": "91370000YT001", "密码": "Lian@2026"}),
    "court-application-status": ("wsla", {"用户": "91370000YT001", "密码": "Lian@2026"}),
    "court-status": ("wsla", {"用户": "91370000YT001", "密码": "Lian@2026"}),
}
START_S = 20
QUICK = {
    "archive_search_s": [0.05, 0.2],
    "notice_seconds": 2,
    "scan_s": 0.3,
    "clerk_s": 1,
    "court_step_s": 1,
    "supplement_every": 0,
    "filing_hours": "00:00-23:59",
}


def write_sandbox_loans(folder, loans):
    return write_loan_portfolio(folder, loans, "--end", "2026-12-20", "--start", "2025-03-01",
                                "--fresh", "0")


class LegacySystems:
    """Runs the simulated legacy websites of sandbox/ as a separate process. `app` is an in-process
    copy that supplies the expected data. `habits` selects the sites' quirks, as {name: value} from
    sandbox/oldsystems/habits.py. `host` is the host name that the robot uses: any name in .test
    works, but `robot run` files suits only at 127.0.0.1."""

    clerk = None  # the SimulatedClerk who answers the questions of `guzheng robot learn`

    def __init__(self, data, layout, port, behaviour=None, habits=None, host="127.0.0.1"):
        self.folder = Path(tempfile.mkdtemp(prefix="guzheng-robot-"))
        self.layout, self.port, self.runs = str(layout), port, 0
        self.habits, self.host = habits or {}, host
        self.browser = write_chromium_wrapper(self.folder)
        self.behaviour = self.folder / "behaviour.json"
        self.set_faults_and_settings(*(behaviour or []))
        self.app = App(
            Namespace(
                data=data,
                planted=ROOT / "sandbox/planted.json",
                state=self.folder / "copy",
                seed=1,
                clock=None,
                behaviour=None,
                layout=self.layout,
                port=port,
            )
        )
        self.ledger, _, self.customer = self.app.systems[:3]
        with open(self.folder / "sandbox.log", "wb") as log:
            self.process = subprocess.Popen(
                [
                    sys.executable,
                    ROOT / "sandbox/run.py",
                    "--port",
                    str(port),
                    "--data",
                    data,
                    "--layout",
                    self.layout,
                    "--behaviour",
                    self.behaviour,
                    "--state",
                    self.folder / "state",
                ],
                stdout=log,
                stderr=log,
                env={**os.environ, "SANDBOX_CAPTCHA": "1"},
            )
        until(lambda: self.internal_state() is not None or self.process.poll() is not None)
        if self.process.poll() is not None:
            sys.exit((self.folder / "sandbox.log").read_text("utf-8"))

    def __enter__(self):
        return self

    def __exit__(self, kind, *_):
        self.process.kill()
        self.process.wait()
        if kind is None and not os.environ.get("KEEP"):
            atexit.register(shutil.rmtree, self.folder, ignore_errors=True)

    def set_faults_and_settings(self, *faults, **settings):
        """Sets the sandbox's faults and settings, which apply from its next response."""
        settings = QUICK | {"habits": self.habits} | settings
        self.behaviour.write_text(
            json.dumps({"settings": settings, "faults": list(faults)}, ensure_ascii=False), "utf-8"
        )

    def internal_state(self):
        try:
            with urllib.request.urlopen(
                f"http://127.0.0.1:{self.port}/_truth?acts=1", timeout=5
            ) as answer:
                return json.load(answer)
        except OSError:
            return None

    def latest_captcha(self):
        return (self.folder / "state/captcha.txt").read_text("utf-8").strip()

    def write_account_file(self, flow):
        path, account = ACCOUNTS[flow]
        file = self.folder / f"{flow}.account"
        file.touch(0o600)
        site = f"{self.host}:{self.port}"
        in_portal = [f"地址: http://portal.{site}/{path}/", f"其他地址: http://{site}"]
        lines = [
            *(in_portal if self.habits.get("portal") else [f"地址: http://{site}/{path}/"]),
            *(f"{k}: '{v}'" for k, v in account.items()),
        ]
        file.write_text("\n".join(lines) + "\n", "utf-8")
        return file

    def start(self, flow, values, *more, file=None, command="run"):
        """Starts a robot process, whose questions (captchas) are answered automatically."""
        self.runs += 1
        return RobotRun(
            self,
            [
                PROGRAM,
                "robot",
                command,
                file or ROOT / f"flows/{flow}.yaml",
                "--account",
                self.write_account_file(flow),
                "--values",
                self.write_values_file(values),
                "--words",
                ROOT / "flows/words.yaml",
                "--folder",
                self.folder / f"run{self.runs}",
                *([] if self.host == "127.0.0.1" else ["--browser", self.browser]),
                *more,
            ],
        )

    def write_values_file(self, values):
        path = self.folder / f"values{self.runs}.json"
        path.write_text(json.dumps(values, ensure_ascii=False), "utf-8")
        return path

    def run(self, flow, values, *more, **options):
        return self.start(flow, values, *more, **options).wait_for_result()


class RobotRun:
    def __init__(self, world, command):
        self.world, self.told, self.begun = world, [], time.monotonic()
        self.folder = world.folder / f"run{world.runs}"
        self.process = subprocess.Popen(
            list(map(str, command)),
            stdin=subprocess.PIPE,
            text=True,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            encoding="utf-8",
        )
        self.listener = threading.Thread(target=self.answer_questions, daemon=True)
        self.listener.start()

    def answer_questions(self):
        for line in self.process.stderr:
            self.told.append(line)
            if self.world.clerk and (answer := self.world.clerk.answer_output_line(line)):
                self.process.stdin.write(answer)
                self.process.stdin.flush()
            if line.startswith("问："):
                self.process.stdin.write(self.world.latest_captcha() + "\n")
                self.process.stdin.flush()
        self.seconds = time.monotonic() - self.begun

    def wait_for_step(self, step):
        """Waits until the robot has reported the named step or has exited."""
        until(lambda: any(f" {step} " in line for line in self.told)
              or self.process.poll() is not None, seconds=600)

    def wait_for_result(self, timeout=240):
        try:
            text = self.process.stdout.read()
            self.status = self.process.wait(timeout)
        finally:
            self.process.kill()
        self.listener.join(5)
        self.result = json.loads(text) if text.strip() else {}
        self.values = self.result.get("values", {})
        self.why = "".join(self.told[-1:]).strip()
        return self


# --- The data that the robot should collect -------------------------------------------------------


def format_yuan(fen):
    return f"{'-' if fen < 0 else ''}{abs(fen) // 100}.{abs(fen) % 100:02d}"


def format_percent(text):
    return f"{float(text):.4f}".rstrip("0").rstrip(".")


def expected_ledger_values(ledger, contract_no):
    loan = ledger.loans[contract_no]
    people = loan["parties"]
    contract = {
        "合同编号": loan["no"],
        "借款人": loan["name"],
        "借款人类型": loan["kind"],
        "证件类型": "居民身份证",
        "证件号码": loan["id_no"],
        "信用代码": loan["credit_code"],
        "法定代表人": people[0]["head"],
        "电话": loan["phone"],
        "地址": people[0]["address"],
        "产品": loan["product"],
        "用途": loan["purpose"],
        "合同金额": format_yuan(loan["amount"]),
        "贷款余额": format_yuan(loan["balance"]),
        "年利率": format_percent(loan["rate"]),
        "罚息年利率": format_percent(loan["penalty_rate"]),
        "计息年天数": str(loan["base"]),
        "复利": loan["compound"],
        "还款方式": loan["method"],
        "起始日": loan["start"][:10],
        "到期日": loan["end"][:10],
        "担保方式": "保证" if loan["guarantor"] else "信用",
        "保证人": loan["guarantor"],
        "逾期本金": format_yuan(loan["overdue"]),
        "欠息": format_yuan(loan["interest_due"]),
        "应收罚息": format_yuan(loan["penalty_due"]),
        "应收复利": format_yuan(loan["compound_due"]),
        "逾期日期": loan["since"][:10],
        "贷款状态": ledger.status(loan),
    }
    return {
        "合同": contract,
        "借据": [
            {
                "借据编号": n["no"],
                "发放日": n["at"][:10],
                "借据到期日": n["end"][:10],
                "借据金额": format_yuan(n["amount"]),
                "借据余额": format_yuan(n["balance"]),
            }
            for n in loan["notes"]
        ],
        "还款": [
            {
                "还款日期": p["at"][:10],
                "借据编号": n["no"],
                "交易类型": "冲正" if p.get("reversed") else "还款",
                "还本": format_yuan(p["principal"]),
                "还息": format_yuan(p["interest"]),
                "还罚息": format_yuan(p["penalty"]),
                "还复利": format_yuan(p["compound"]),
                "还后余额": format_yuan(p["balance"]),
                "流水号": p["serial"],
            }
            for n in loan["notes"]
            for p in n["paid"]
        ],
        "担保": [
            {
                "担保人姓名": p["name"],
                "证件类型": "居民身份证",
                "证件号码": p["id_no"],
                "电话": p["phone"],
                "地址": p["address"],
            }
            for p in people
            if p["role"] == "保证人"
        ],
        "催收": [
            {
                "通知编号": n["no"],
                "催收日期": n["at"][:10],
                "催收方式": n["kind"],
                "催收结果": n["result"],
            }
            for n in loan["notices"]
        ],
    }


def expected_customer_values(customer_system, contract_no):
    """Returns the customer system's data on each party of the loan, keyed by name."""
    return {
        c["name"]: {
            "证件号码": c["id_no"],
            "电话": c["phone"],
            "性别": c["sex"],
            "出生日期": c["birth"],
            "民族": c["people"],
            "地址": sorted((a["a_text"], a["a_on"], a["a_state"]) for a in c["addresses"]),
        }
        for c in customer_system.customers.values()
        if c["loan"] == contract_no
    }


def list_differences(found, wanted, path=""):
    """Returns one line for each difference, with the found and the wanted value."""
    if isinstance(wanted, dict) and isinstance(found, dict):
        return [line for k, v in wanted.items()
                for line in list_differences(found.get(k), v, f"{path}.{k}")]
    if isinstance(wanted, list) and isinstance(found, list) and len(found) == len(wanted):

        def sort_key(row):
            return json.dumps(row, sort_keys=True, ensure_ascii=False)

        return [
            line
            for n, (a, b) in enumerate(
                zip(sorted(found, key=sort_key), sorted(wanted, key=sort_key), strict=True)
            )
            for line in list_differences(a, b, f"{path}[{n}]")
        ]
    if isinstance(wanted, list):
        return [f"{path}: {len(found or [])} rows, not {len(wanted)}"]
    return [] if found == wanted else [f"{path}: {found!r}, not {wanted!r}"]


# --- A suit to file -------------------------------------------------------------------------------

SLOTS = ["起诉状", "主体材料", "委托材料", "证据材料", "送达地址确认书"]


def has_rare_characters(name):
    return any(not "\u4e00" <= c <= "\u9fa5" for c in name)


def defendant_form_values(party):
    if party["role"] in ("小微企业", "个体工商户"):
        return {
            "当事人类型": "法人",
            "被告名称": party["name"],
            "生僻字": "是" if has_rare_characters(party["name"]) else "",
            "被告信用代码": party["credit_code"],
            "被告性质": "有限责任公司",
            "被告负责人": party["head"],
            "被告电话": party["phone"],
            "被告住所": party["address"],
        }
    return {
        "当事人类型": "自然人",
        "被告名称": party["name"],
        "生僻字": "是" if has_rare_characters(party["name"]) else "",
        "性别": party["sex"],
        "出生日期": party["birth"],
        "民族": party["people"],
        "被告证件类型": "居民身份证",
        "被告证件号码": party["id_no"],
        "被告电话": party["phone"],
        "被告住所": party["address"],
    }


def filing_form_values(loan, folder):
    """Returns every value that a court's site may ask for. The documents are dummy PDFs."""
    folder.mkdir(parents=True, exist_ok=True)
    for slot in SLOTS:
        (folder / f"{slot}.pdf").write_bytes(b"%PDF-1.4\n% " + slot.encode() + b"\n%%EOF\n")
    defendants = [defendant_form_values(party) for party in loan["parties"]]
    return {
        "受理法院": "云汀市青棠区人民法院",
        "案件类型": "民事一审",
        "案由": "金融借款合同纠纷",
        "标的额": format_yuan(loan["balance"] + loan["interest_due"]),
        "诉前调解": "同意",
        "电子送达": "同意",
        "原告名称": "鲁商示范银行股份有限公司云汀分行",
        "原告信用代码": "91379999MA0000015K",
        "原告性质": "不具有法人资格的分支机构",
        "原告住所": "山东省云汀市青棠区同心路1号",
        "负责人姓名": "程明远",
        "负责人职务": "行长",
        "负责人电话": "15400000001",
        "代理人姓名": "苏文博",
        "代理人类型": "当事人的工作人员",
        "代理人身份证号": "379999198501010039",
        "代理人电话": "15400000002",
        "代理权限": "特别授权",
        "诉讼请求": f"1. 判令被告偿还借款本金{format_yuan(loan['balance'])}元；"
                "2. 诉讼费用由被告负担。",
        "事实与理由": f"被告与原告签订借款合同(编号{loan['no']})，被告未按约还款。",
        "被告名单": "、".join(one["被告名称"] for one in defendants),
        "被告": defendants,
        "材料": {slot: [str(folder / f"{slot}.pdf")] for slot in SLOTS},
    }
