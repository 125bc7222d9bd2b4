"""A fake robot without a browser, for collecting many loans quickly. It leases tasks from the bank
like a real robot, and reports each loan's data in the legacy systems (sandbox/) as a flow would."""
import base64
import json
import time
from pathlib import Path

from support.local_socket import UnixHttpConnection
from support.robots.legacy_systems import expected_ledger_values

PIXEL = base64.b64decode(
    "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGA"
    "WjR9awAAAABJRU5ErkJggg==")
CUSTOMER = {
    "客户名称": "name", "证件号码": "id_no", "信用代码": "credit_code", "法定代表人": "head",
    "性别": "sex", "出生日期": "birth", "民族": "people", "电话": "phone",
    "工作单位": "employer", "职务": "post", "名下企业": "enterprise", "客户状态": "state"}
ADDRESS = {"地址类型": "a_sort", "详细地址": "a_text", "地址来源": "a_from", "更新日期": "a_on",
           "地址状态": "a_state"}


class FakeRobot:
    def __init__(self, bank_socket, ledger, archive, customer):
        self.socket, self.name = bank_socket, "played"
        self.ledger, self.archive, self.customer = ledger, archive, customer
        self.lease = 0

    def call(self, act, **more):
        connection = UnixHttpConnection(self.socket)
        request = {"act": act, "robot": self.name, "lease": self.lease, **more}
        connection.request("POST", "/control/robots", json.dumps(request),
                           {"Content-Type": "application/json"})
        answer = connection.getresponse()
        body = json.loads(answer.read() or "{}")
        connection.close()
        assert answer.status == 200, (act, answer.status, body)
        return body

    def upload_file(self, task, kind, name, content):
        return self.call("file", task=task, kind=kind, name=name,
                         content=base64.b64encode(content).decode())["number"]

    def build_page_report(self, task, title, value):
        """Builds what a robot reports for each page that it has read: the values and a
        screenshot."""
        about = ({"rows": value} if isinstance(value, list) else {"fields": [
            {"name": k, "label": k, "text": v, "value": v} for k, v in value.items()]})
        return {**about, "title": title, "address": "/", "at": int(time.time() * 1000), "line": 1,
                "picture": self.upload_file(task, "picture", "读取", PIXEL)}

    def collect_ledger_data(self, task, contract_no):
        values = expected_ledger_values(self.ledger, contract_no)
        return values, [self.build_page_report(task, "贷款台账", v) for v in values.values() if v]

    def collect_customer_data(self, task, contract_no):
        people, readings = [], []
        for c in self.customer.customers.values():
            if c["loan"] != contract_no:
                continue
            shown = self.customer.lay["firm" if c["sort"] == "对公客户" else "person"]
            file = {name: c[key] for name, key in CUSTOMER.items() if key in shown}
            rows = [{name: a[key] for name, key in ADDRESS.items()} for a in c["addresses"]]
            people.append({"档案": file, "地址": rows, "状态": c["state"]})
            readings += [self.build_page_report(task, "客户信息", file),
                         self.build_page_report(task, "地址信息", rows)]
        return {"客户": people}, readings

    def upload_archive_scans(self, task, number):
        files = []
        for sheet in self.archive.sheets(self.archive.loans[number]):
            path = self.archive.folder / sheet["file"]
            name = f"{sheet['n']}_{sheet['name']}{Path(path).suffix}"
            number = self.upload_file(task, "download", name, path.read_bytes())
            files.append({"名称": name, "编号": number})
        return {"影像": files}, []

    def run_all_tasks(self):
        """Runs tasks until none is left, and returns their number."""
        flows = {"loan-ledger": self.collect_ledger_data, "customer": self.collect_customer_data,
                 "image-archive": self.upload_archive_scans}
        done = 0
        while task := self.call("lease", browser="1", version="played").get("task"):
            self.lease = task["lease"]
            values, readings = flows[task["flow"]](task["id"], task["parameters"]["合同编号"])
            self.call("end", task=task["id"], outcome="done", steps=[], result={
                "values": values, "readings": readings, "unknown": []})
            done += 1
        return done
