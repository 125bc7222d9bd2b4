"""A bank with overdue loans whose staff handle complaints, claims and incidents. All people are
invented."""
from datetime import date, datetime

from support.bank.case_commands import CaseCommands
from support.consortium import Checks, free_ports
from support.loans.scripted_loan import StaffClient
from support.suits.defendant_phone_checks import DefendantPhone
from support.waiting import until
from support.year.simulation import append_lines, set_simulated_date

from add_borrowers import parties

TODAY = date(2026, 10, 12)
ACCUSED = {"officer": "于雅静", "reviewer": "冯立新", "protection": "白若兰", "chief": "梁振宇",
           "treasurer": "莫慧敏", "operator": "任建军"}
STEPS = {
    "grievances": {
        "assign": {"to": "protection", "against": "无"}, "extend": {}, "resume": {},
        "pause": {"why": "appraisal"}, "add": {"whose": "customer"}, "appeal": {},
        "answer": {"outcome": "rejected", "way": "message", "loss": "否"},
        "decide": {"outcome": "kept", "loss": "否"}, "ask_withdrawal": {}, "withdraw": {},
        "accuse": {"against": "chief"}, "clear": {"named": "chief"}},
    "compensations": {
        "find": {"loss": "300", "own": "0"}, "approve": {}, "return": {}, "bounce": {},
        "pay": {"account": "4556", "voucher": "FK-0"}, "ask_withdrawal": {}, "withdraw": {},
        "accuse": {"against": "chief"}, "clear": {"named": "chief"}}}
check = Checks()


class Bank:
    def __init__(self, chain):
        self.chain, self.desk, self.port = chain, CaseCommands(chain), free_ports(1)
        append_lines(self.desk.config, f"pages_port: {self.port}", "fund_least: 1")
        self.desk.branch = "云汀分行"
        self.desk.set_up(int(datetime.fromisoformat(f"{TODAY}T09:00+08:00").timestamp()))
        self.staff = {}
        rows = {row["合同编号"]: row for row in parties(chain.folder / "overdue")
                if row["当事人类型"] != "保证人" and row["证件号码"]}
        self.borrowers = iter(rows.values())

    def __getitem__(self, name):
        """Opens the account when it is first needed. `accused-ROLE` is a second one of a role."""
        if name not in self.staff:
            role = name.removeprefix("accused-")
            self.staff[name] = StaffClient(self.port, self.desk.config, name, role,
                                           person=ACCUSED[role] if name != role else None)
            self.staff[name].sign_in()
        return self.staff[name]

    def next_customer(self):
        return self.open_phone(next(self.borrowers)["证件号码"])

    def open_phone(self, number):
        phone = DefendantPhone(self.desk, self.port, number)
        phone.loan = until(lambda: phone.ask("consents")["loans"])[0]
        return phone

    def restart_on(self, day):
        self.chain.stop_all()
        set_simulated_date(day)
        self.chain.start_all()
        for name in ("protection", "chief", "treasurer", "operator"):
            self[name].sign_in()

    def send(self, name, path, act, **answers):
        usual = STEPS.get(path.split("/")[0], {}).get(act, {})
        return self[name].send(f"{path}/events", {"act": act, "reason": "已核实"} | usual | answers)

    def take(self, name, path, act, **answers):
        answer = self.send(name, path, act, **answers)
        assert answer[0] == 200, (name, path, act, answer)

    def refuses(self, what, words, name, path, act, **answers):
        before = self["chief"].ask(path)["story"]
        status, said = self.send(name, path, act, **answers)
        check(what, status in (400, 409) and words in said["detail"]
              and self["chief"].ask(path)["story"] == before, said)

    def promise(self, key):
        row = next(row for row in self["chief"].ask("compliance")["promises"] if row["key"] == key)
        return row["state"], row["result"]


def begin(who, name, reason="多扣了款", **answers):
    first = {"grievances": {"act": "receive", "channel": "branch"},
             "compensations": {"act": "claim", "loss": "300"}, "incidents": {"act": "open"}}[name]
    if isinstance(who, DefendantPhone):
        answers["loan"] = who.loan["contract_no"]
    return f"{name}/{who.ask(name, first | {'reason': reason} | answers)['number']}"


def facts(who, path):
    return {row["name"]: row["says"] for row in who.ask(path)["facts"]}


def field(who, path, act, key):
    form = next(one for one in who.ask(path)["acts"] if one["key"] == act)
    return next((one for one in form["fields"] if one["key"] == key), None)
