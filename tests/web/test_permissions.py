#!/usr/bin/env python3
"""The permission table under `people: named`, at a bank and a court with invented people: every
route as every role, scopes, reveals, exports, commands, and marker values for personal data.
web/tests/desk/permissions.test.js plays the same in a browser, unless API_ONLY is set."""
import base64
import http.client
import io
import json
import os
import re
import subprocess
import sys
import unittest
import zipfile

from support.bank.case_commands import run_with_stdin
from support.bank.staff_ui import StaffUiSetup, run_browser_test
from support.canaries import CANARIES
from support.consortium import Consortium
from support.destruction import Office
from support.evidence_client import contract, open_api, repayment, wait_published
from support.http_api.route_table import ROUTES
from support.named_accounts import NamedAccounts
from support.robots.fake_robot import UnixHttpConnection
from support.signed_pdf import plain_pdf

NEAR, FAR, CLOSED = "青棠支行", "澜屿支行", "滨河支行"
NAMES = {"officer": "于雅静", "reviewer": "冯志强"}
ORIGINAL = plain_pdf("9 9 99 99 re S")
MARKED = "HT-CANARY-770001"
BORROWER = {"borrower.name": CANARIES["name"], "borrower.id_number": CANARIES["number"],
            "borrower.phone": CANARIES["phone"], "amount": CANARIES["amount"],
            "purpose": CANARIES["purpose"], "repay.account": CANARIES["account"],
            "disburse.account": "6200991111222233334", "guarantee": "金丝雀担保",
            "guarantor.name": "金丝雀保", "ip": "192.0.2.177"}
PARTY = {"name": "金丝雀保", "id_number": "379999198704120115", "phone": "15498760000",
         "person.name": "金丝雀法", "enterprise.name": "金丝雀商行", "birth_date": "1987-04-12",
         "address": "云汀市青棠区金丝雀路1号", "service_address": "云汀市青棠区金丝雀路2号",
         "email": "kanarie@bank.example"}
MARKERS = [MARKED, *BORROWER.values(), *PARTY.values()]


def markers_in(text):
    return [marker for marker in MARKERS if marker in text]


def covers_all_units(route):
    return route.asks == "nothing"


def contract_of(number, fields):
    item = contract(f"c-{number[-4:]}", matter=number)
    item["fields"] |= {"contract_no": number, "lender": "示范银行云汀分行", **fields}
    item["files"][0]["content_base64"] = base64.b64encode(ORIGINAL).decode()
    return item


class Permissions(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.chain = CHAIN
        cls.world = world = StaffUiSetup(cls.chain)
        cls.office = Office(cls.chain, None)
        cls.office.operators()
        world.configure(world.bank, "closed_branches:", f"  - name: {CLOSED}",
                        f"    successor: {NEAR}")
        cls.bank, cls.court = bank, court = NamedAccounts(world.bank), NamedAccounts(world.platform,
                                                                                     court=True)
        cls.chain.start_program("court", "court", world.platform)
        cls.api = open_api(cls.chain)
        cls.sockets = {"bank": cls.chain.socket, "court": world.platform.with_name("court.sock")}
        cls.people, cls.refusals = {}, []
        for house, units in (
                (bank, {"officer": NEAR, "reviewer": NEAR, "protection": "", "treasurer": "",
                        "chief": ""}),
                (court, {"clerk": "鲁9902", "judge": "鲁9902", "supervisor": "鲁"})):
            house.sign_in_administrators(world.environment[house.side.upper()])
            cls.people[house.side] = {
                "operator": house.ops, "security": house.sec, "auditor": house.aud,
                **{role: house.add_staff(role, role, unit, person=NAMES.get(role, role))
                   for role, unit in units.items()}}
        cls.staff, cls.far = cls.people["bank"], bank.add_staff("far", "reviewer", FAR)
        cls.record = cls.push(
            contract_of(MARKED, {**BORROWER, "sub_branch": NEAR, "borrower.kind": "个体工商户"}),
            repayment("p", MARKED, kind="loan.party", fields={
                **PARTY, "contract_no": MARKED, "role": "保证人", "id_type": "居民身份证",
                "occurred_on": "2026-03-05"}),
            contract_of("HT-2026-0002", {"sub_branch": CLOSED}),
            contract_of("HT-2026-0003", {"sub_branch": FAR}), contract_of("HT-2026-0004", {}))

    @classmethod
    def tearDownClass(cls):
        """No marker has reached a refusal, the audit log or a process's log."""
        status, log = cls.bank.aud.call_with_one_time_code("POST", "log/file", {"act": ""})
        assert status == 200 and log["count"], log
        texts = [log["csv"], *cls.refusals,
                 *((cls.chain.folder / f"{name}.log").read_text(errors="replace")
                   for name in cls.chain.children)]
        assert not markers_in("".join(texts)), [text for text in texts if markers_in(text)]

    @classmethod
    def push(cls, *items):
        for item in items:
            status, _, answer = cls.api.post(item)
            assert status == 201, answer
        wait_published(cls.api, answer["id"])
        return answer["id"]

    def post(self, who, path, body=None, expected=200):
        status, answer = self.staff.get(who, who).call_with_one_time_code("POST", path, body)
        self.assertEqual(status, expected, answer)
        if status != 200:
            self.refusals.append(str(answer))
        return answer

    def find(self, who, text):
        return self.post(who, "loans/find", {"text": text})["loans"]

    def session_file(self, person):
        """Signs the person in for commands, and makes that session the current one."""
        file = self.chain.folder / f"session-{person.side}-{person.name}"
        os.environ["GUZHENG_SESSION"] = str(file)
        if not file.exists():
            done = run_with_stdin(f"{person.password}\n{person.one_time_code()}", "sign-in",
                                  "--user", person.name, "--socket", self.sockets[person.side])
            self.assertEqual(done.returncode, 0, done.stderr)
        return file

    def command(self, role, *arguments, refusal=""):
        self.session_file(self.staff[role])
        done = run_with_stdin(self.staff[role].one_time_code(), *arguments)
        self.assertEqual(done.returncode, int(bool(refusal)), done.stderr)
        self.assertIn(refusal, done.stderr)
        return done.stdout

    # --- every route

    def ask_route(self, route, person, headers=None):
        if "socket" in route.door:
            connection = UnixHttpConnection(self.sockets[person.side])
            session = {"X-Session": self.session_file(person).read_text().strip()}
        else:
            connection = http.client.HTTPConnection("127.0.0.1", person.port, timeout=60)
            session = person.headers
        body = json.dumps({"act": route.body_act or "none", route.required_field or "": 1})
        connection.request(route.method, re.sub(r"\{\w+\}", "0", route.path),
                           None if route.method == "GET" else body, session | (headers or {}))
        answer = connection.getresponse()
        text = answer.read().decode(errors="replace")
        connection.close()
        return answer.status, json.loads(text)["code"] if answer.status >= 400 else text

    def pairs(self):
        """Each route of the staff's pages and sockets with each role. Robots and monitoring use
        the socket without signing in."""
        return [(route, role, person) for route in ROUTES
                for role, person in self.people.get(route.door.split()[0], {}).items()
                if "socket" not in route.door or route.act.act not in ("status", "robot.work")]

    def admitted(self):
        """Staff of a sub-branch cannot use commands that cover the whole house."""
        return [(route, role, person) for route, role, person in self.pairs()
                if role in route.act.roles
                and not (covers_all_units(route) and role in ("officer", "reviewer"))]

    def test_every_route_refuses_every_wrong_role(self):
        answers = {(route.door, route.name, role): self.ask_route(route, person)
                   for route, role, person in self.pairs() if role not in route.act.roles}
        self.assertGreater(len(answers), 1000)
        self.assertEqual({asked: answer for asked, answer in answers.items()
                          if answer not in ((403, "role"), (403, "GZ_DENIED"))}, {})

    def test_every_route_asks_for_its_reason_code_and_training(self):
        def expect(applies, refusal, headers=None):
            answers = {(route.door, route.name, role): self.ask_route(route, person, headers)
                       for route, role, person in self.admitted() if applies(route, role)}
            self.assertGreater(len(answers), 20)
            self.assertEqual({asked: a for asked, a in answers.items() if a != refusal}, {})

        for _, _, person in self.pairs():
            self.session_file(person)
        for blank in "%20", "%FF":
            expect(lambda route, _: route.act.reason, (422, "reason"), {"X-Reason": blank})
        expect(lambda route, _: route.act.code == 2, (403, "code"), {"X-Reason": "why"})
        for house in self.bank, self.court:
            house.database.sql("UPDATE session SET code_s = code_s - 601")
        expect(lambda route, _: route.act.code, (403, "code"), {"X-Reason": "why"})
        shift = "UPDATE staff SET trained_until = trained_until + {} WHERE trained_until > 0"
        self.bank.database.sql(shift.format(-40000))
        self.addCleanup(self.bank.database.sql, shift.format(40000))
        expect(lambda route, role: route.act.code and "bank" in route.door and role != "security",
               (403, "training"))

    def test_roles_without_loans_see_no_marker(self):
        for route, role, person in self.admitted():
            if route.method == "GET" and role in ("operator", "security", "auditor", "treasurer"):
                self.assertEqual(markers_in(self.ask_route(route, person)[1]), [], route.name)

    def test_refusals_do_not_repeat_personal_data(self):
        for field, value in BORROWER.items():
            status, _, answer = self.api.post(contract_of("HT-2026-0009", {field: value * 99}))
            self.assertEqual((status, markers_in(str(answer))), (422, []))
        for marker in MARKERS:
            self.assertEqual(self.find(self.far, marker), [])

    def test_what_a_page_asks_by_itself_keeps_no_session_awake(self):
        def status_after_idling(person, headers):
            idle = ("UPDATE session SET seen_s = seen_s - 500 WHERE who ="
                    f" (SELECT id FROM account WHERE name = '{person.name}')")
            person.headers |= headers
            self.bank.database.sql(idle)
            self.assertEqual(person.call("GET", "me")[0], 200)
            self.bank.database.sql(idle)
            return person.call("GET", "me")[0]

        person = self.bank.add_staff("idle", "officer", NEAR)
        self.assertEqual([status_after_idling(person, headers)
                          for headers in ({}, {"X-Unattended": "1"})], [200, 401])

    # --- scopes and reveals

    def test_a_successor_gets_closed_loans_and_the_house_those_without_a_sub_branch(self):
        seen = [[n for n in (2, 3, 4) if self.find(who, f"HT-2026-000{n}")]
                for who in ("officer", self.far, "protection")]
        self.assertEqual(seen, [[2], [3], [2, 3, 4]])

    def test_no_command_leads_out_of_a_sub_branch(self):
        answers = {route.name: self.ask_route(route, person) for route, role, person in self.pairs()
                   if covers_all_units(route) and route.act.reach != "any"
                   and role in ("officer", "reviewer") and role in route.act.roles}
        self.assertIn("POST /control/find", answers)
        self.assertEqual({name: a for name, a in answers.items() if a != (403, "role")}, {})
        for role in "chief", "officer":
            self.command(role, "robot", "tasks", "--socket", self.chain.socket)
        asked = {contract: self.command("officer", "case", "draft", contract, "--socket",
                                        self.chain.socket, refusal="其他支行")
                 for contract in ("HT-2026-0003", "HT-2026-0004")}
        self.assertEqual(set(asked.values()), {""})

    def test_a_reveal_gives_one_field_five_times_in_ten_minutes(self):
        [row] = self.find("protection", PARTY["phone"])
        self.assertNotIn(PARTY["phone"], str(row))
        self.post(self.far, "reveal", row["reveal"], 404)
        self.post("protection", "reveal", row["reveal"] | {"record": self.record}, 404)
        for _ in range(5):
            self.assertEqual(self.post("protection", "reveal", row["reveal"]),
                             {"text": PARTY["phone"]})
        self.assertNotIn("超过限次", str(self.bank.sec.call("GET", "session")))
        self.assertEqual(self.post("protection", "reveal", row["reveal"], 429)["code"], "limit")
        self.assertIn("超过限次", str(self.bank.sec.call("GET", "session")))
        self.post("chief", "reveal", row["reveal"])

    # --- exports

    def ask_export(self, who, contracts=f" {MARKED} \r\nHT-2026-0002，{MARKED}\n", kind="存证证书",
                   expected=200):
        answer = self.post(who, "exports", {"contracts": contracts, "kind": kind,
                                            "reason": "监管检查"}, expected)
        return f"exports/{answer['number']}" if expected == 200 else answer["detail"]

    def take(self, role, export):
        """Unpacks the export, and checks the watermark on every page."""
        number = export.split("/")[1]
        archive = zipfile.ZipFile(io.BytesIO(self.post(role, f"{export}/file")))
        self.assertEqual(markers_in(str(archive.namelist())), [])
        files = [archive.extract(name, os.environ.get("SHOTS", self.chain.folder))
                 for name in archive.namelist()]
        for file in files:
            text = subprocess.check_output(["pdftotext", "-raw", file, "-"], encoding="utf-8")
            for page in text.removesuffix("\f").split("\f"):
                self.assertRegex("".join(page.split()), rf"（{role}）[-\d]+:\d\d导出编号{number}")
        return files

    def test_an_export_needs_a_second_person_and_is_taken_once(self):
        export, allow = self.ask_export("reviewer"), {"act": "allow"}
        listed = str(self.staff["chief"].call("GET", "exports"))
        self.assertIn("测试㐂公司", listed)
        self.assertIn("2 笔贷款，3 条记录", listed)
        self.assertEqual(markers_in(listed), [])
        self.assertIn("1 项导出申请", str(self.staff["chief"].call("GET", "session")))
        for other in self.far, self.staff["officer"]:
            self.assertNotIn(export[-8:], str(other.call("GET", "exports")))
        self.post("reviewer", f"{export}/file", expected=409)
        own = self.post("reviewer", f"{export}/events", allow, 403)
        self.assertEqual(own["code"], "same_person")
        self.post(self.far, f"{export}/events", allow, 404)
        self.post("chief", f"{export}/events", allow)
        self.push(repayment("after-the-approval", MARKED))
        self.post("officer", f"{export}/file", expected=404)
        self.post("chief", f"{export}/file", expected=403)
        files = self.take("reviewer", export)
        self.assertEqual(len(files), 3)
        original = self.chain.folder / "contract.pdf"
        original.write_bytes(ORIGINAL)
        for given in (files[0], original), (files[1],):
            self.assertEqual(self.chain.verify(*given)[0], 0)
        self.post("reviewer", f"{export}/file", expected=409)

    def test_prints_bear_the_watermark_on_their_originals(self):
        export = self.ask_export("officer", kind="证据打印件")
        self.post("reviewer", f"{export}/events", {"act": "allow"})
        self.assertEqual(len(self.take("officer", export)), 2)

    def test_denied_withdrawn_and_lapsed_exports_give_no_file(self):
        for who, act, word in (("reviewer", "deny", "已退回"), ("officer", "withdraw", "已撤回"),
                               ("reviewer", "allow", "已过期")):
            export = self.ask_export("officer")
            self.post(who, f"{export}/events", {"act": act})
            self.bank.database.sql(
                "UPDATE export_request SET decided_s = decided_s - 86401 WHERE state = 1")
            self.assertIn(word, self.post("officer", f"{export}/file", expected=409)["detail"])
            self.post("chief", f"{export}/events", {"act": "allow"}, 409)

    def test_a_wrong_export_request_names_every_cause(self):
        self.assertIn("第 1、3 个", self.ask_export(
            self.far, f"{MARKED}\nHT-2026-0003\n{'x' * 5000}", expected=400))
        self.assertIn("请填写", self.ask_export("officer", " \n，", expected=400))
        self.assertIn("至多 50", self.ask_export("officer", "x\n" * 51, expected=413))
        self.assertIn("请选择", self.ask_export("officer", kind="", expected=400))

    def test_commands_disclose_one_loan_at_a_time(self):
        def fetch(*words):
            self.session_file(self.staff["chief"])
            return run_with_stdin(f"核对\n{self.staff['chief'].one_time_code()}", *words,
                                  "--socket",
                                  self.chain.socket, "-o", self.chain.folder / "".join(words))

        voucher = "voucher", "repayments", "--contract", "HT-2026-0003"
        self.assertEqual(fetch("certificate", "--all", "--contract", MARKED).returncode, 0)
        for words in (("certificate", "--all", "--every"), voucher,
                      ("certificate", "--disclose", "amount", self.record)):
            done = fetch(*words)
            self.assertEqual((done.returncode, "批量导出" in done.stderr), (1, True), done.stderr)
        self.assertEqual(fetch("certificate", "--masked", self.record).returncode, 0)
        self.bank.database.sql(
            "UPDATE guarded_act SET at_s = at_s - 601 WHERE act = 'evidence.disclose'")
        self.assertNotIn("批量导出", fetch(*voucher).stderr)
        lines = self.post("auditor", "log", {"action": "evidence.disclose", "account": "chief"})
        self.assertEqual(len({line.get("loan") for line in lines["lines"]
                              if line["result"] == "done"} - {None, ""}), 2)

    # --- commands on the database

    def test_another_person_lifts_a_hold(self):
        hold = ["hold", "--config", self.world.bank, "--reason", "保全", "--by", "op.a"]
        remove = [*hold, "remove", "--hold", 1, "--key", self.chain.folder / "op.a.pem"]
        self.command("operator", *hold, "add", "--record", self.record, refusal="无权")
        self.command("chief", *hold, "add", "--record", self.record)
        self.assertIn("chief", self.command("operator", *hold, "list"))
        self.command("chief", *hold, "log", refusal="无权")
        self.command("chief", *remove, refusal="须由他人解除")
        self.command("protection", *remove)

    def test_two_people_sign_an_order_and_a_third_carries_it_out(self):
        def sign(role, key, refusal=""):
            self.command(role, "sign-order", "--suite", "gm", "--name", key, "--key",
                         self.chain.folder / f"{key}.pem", "--socket", self.chain.socket,
                         self.office.order, refusal=refusal)

        def destroy(role):
            self.session_file(self.staff[role])
            return run_with_stdin(f"期满\n{self.staff[role].one_time_code()}", "destroy-matter",
                                  "--config", self.world.bank, "--order", self.office.order).stderr

        for second, refusal in ("chief", "须由两人"), ("protection", "保存期"):
            self.office.write(self.record)
            sign("operator", "op.a", "无权")
            sign("chief", "op.a")
            sign(second, "op.b")
            self.assertIn(refusal, destroy("operator"))
        self.assertIn("签署人不能执行", destroy("chief"))

    @unittest.skipIf(os.environ.get("API_ONLY"), "API_ONLY is set")
    def test_the_pages(self):
        self.bank.database.sql("UPDATE staff SET last_step = 0")
        self.bank.database.sql("UPDATE session SET code_s = code_s - 601")
        self.world.environment["PEOPLE"] = json.dumps({
            f"{side} {role}": [person.headers["Cookie"], base64.b32decode(person.secret).hex()]
            for side, people in self.people.items() for role, person in people.items()})
        self.world.environment["MARKERS"] = json.dumps(MARKERS)
        self.assertTrue(run_browser_test(self.world, "permissions", []))


with Consortium() as CHAIN:
    result = unittest.main(exit=False).result
sys.exit(not result.wasSuccessful())
