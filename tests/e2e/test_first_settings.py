#!/usr/bin/env python3
"""From an installation without loans or a settings file to a drafted complaint, on the settings
page alone. The contracts name no lender and no contract text, and were signed at the counter."""
import json

from support.bank.bank_pages import BankPageClient
from support.bank.case_commands import PASSWORDS, CaseCommands, run_with_stdin
from support.bank.staff_forms import settings_change
from support.consortium import Checks, Consortium, free_ports, run
from support.loans.claim_examples import ExampleLoan, load_loan_vectors, push_example_loans
from support.page_client import PageClient
from support.waiting import until

NAME, HOTLINE = "云川农村商业银行股份有限公司", "0599-96000"
COURT, OWN_COURT, PLACE = "云汀市青棠区人民法院", "澜屿县人民法院", "云汀市青棠区"
STAFF = {"yu": ("officer", NAME), "feng": ("reviewer", NAME), "xue": ("officer", "石桥支行")}
TYPED = {
    "本行名称": NAME, "客服电话": HOTLINE, "原告住所地": "山东省云汀市青棠区迎宾路66号",
    "原告信用代码": "91379999MA0YTFH131", "原告类型": "股份有限公司", "原告所有制": "民营",
    "负责人姓名": "冯志强", "负责人职务": "董事长", "负责人电话": "15410000001",
    "负责人身份证号": "379999197403180179", "原告送达地址": "山东省云汀市青棠区迎宾路66号",
    "收件人": "于雅静", "收件电话": "15410000012", "代理人一姓名": "于雅静", "代理人一单位": NAME,
    "代理人一职务": "客户经理", "代理人一电话": "15410000012",
    "代理人一身份证号": "379999199005120225", "代理人一权限": "特别授权",
    "受诉法院": COURT, "考虑先行调解": "否", "合同名称": "借款合同",
    "合同签订地点": PLACE, "是循环额度": "否", "利率条款": "第三条", "罚息条款": "第五条"}
NO_AGENT = {label: "" for label in TYPED if label.startswith("代理人")}

check = Checks()


class NewBank(CaseCommands):
    def __init__(self, chain):
        super().__init__(chain)
        self.port = free_ports(1)
        with open(self.config, "a", encoding="utf-8") as config:
            config.write(f"pages_port: {self.port}\n")
        chain.start_all()
        for name, (role, unit) in STAFF.items():
            made = run_with_stdin(PASSWORDS[name], "account", "add", "--config", self.config,
                                  "--name", name, "--person", name, "--branch", unit,
                                  "--role", role, "--by", "test")
            assert made.returncode == 0, made.stderr
        self.pages = {name: BankPageClient(self.port, name, PASSWORDS[name]) for name in STAFF}

    def settings(self, user="feng"):
        return self.pages[user].ask("GET", "settings")[1]

    def page_act(self, key):
        return next(act for act in self.settings()["acts"] if act["key"] == key)

    def form(self, title, key):
        page = self.settings()
        return next(form for place in page["places"] if place["title"] == title
                    for form in place["forms"] if form["key"] == key)

    def save(self, act, typed, user="feng"):
        return self.pages[user].ask("POST", "settings", settings_change(act, typed))

    def hotline(self):
        return PageClient(self.port).call("GET", "about")[1]["channels"][0]["phone"]

    def remarks_on_settings(self):
        report = json.loads(run("check-config", "--json", "--offline", self.config).stdout)
        assert "诉讼设置" in report["checked"], report
        return [one["cause"] for level in ("defects", "warnings", "hints")
                for one in report.get(level, []) if one["row"] == "suits"]


def check_first_form(bank):
    check("an officer is told what is lacking, and offered nothing",
          "法院" in (page := bank.settings("yu"))["lacking"] and page["acts"] == [], page)
    check("courts witness this bank, so it needs no timestamps", not page["needs_timestamps"])
    check("no hotline is invented", bank.hotline() == "")
    first = bank.page_act("first")
    asked = [one["label"] for one in first["fields"] if not one.get("known")
             and (not one.get("optional") or one["label"] == "客服电话")]
    check("one form asks for what a complaint needs, the name once", asked == list(TYPED), asked)
    needed = {one["label"] for one in first["fields"]
              if not one.get("optional") and not one.get("known")}
    check("it insists on one agent",
          "代理人二姓名" not in needed and needed >= {"代理人一姓名", "代理人一权限"}, needed)
    known = {one["label"]: one.get("known") for one in first["fields"]}
    check("a choice with a stated default begins as unset, which presumes nothing", all(
        known[label] == "不设"
        for label in ("还款日遇节假日", "还款顺序", "复利", "计息年天数", "同意电子送达")), known)
    check("it asks for the clauses on costs, service and jurisdiction",
          set(known) >= {"费用承担条款", "送达条款", "管辖条款", "管辖条款原文"}, known)
    status, said = bank.save(first, TYPED | {"管辖条款": "第十四条"})
    check("a jurisdiction clause needs its text",
          status == 400 and "管辖条款原文" in said["detail"], said)
    left_out = [*NO_AGENT, "合同签订地点"]
    status, said = bank.save(
        first | {"fields": [one for one in first["fields"] if one["label"] not in left_out]}, TYPED)
    check("a request without the agent and the place of signing is refused",
          status == 400 and all(label in said["detail"] for label in left_out), said)
    status, said = bank.save(first, TYPED | NO_AGENT | {"代理人一姓名": "于雅静"})
    check("half an agent is refused", status == 400 and "代理人一电话" in said["detail"], said)
    check("an officer cannot save it", bank.save(first, TYPED, "yu")[0] == 403)
    status, said = bank.save(first, TYPED | {"客服电话": "见官网", "受诉法院": "青棠"})
    check("all mistakes are told together", status == 400
          and all(label in said["detail"] for label in ("客服电话", "受诉法院")), said)
    status, said = bank.save(first, TYPED | {"本行名称": "云川农商银行"})
    check("a name that would lock its author out is refused", status == 400, said)
    check("and nothing was saved", bank.settings()["history"] == [])
    check("it is saved", (said := bank.save(first, TYPED))[0] == 200, said)
    check("and what was not answered is no change", not any(
        word in one["title"] for one in bank.settings()["history"] for word in ("计息", "罚息")))
    check("but not twice", bank.save(first, TYPED)[0] == 409)
    check("nothing is lacking", "lacking" not in (page := bank.settings()) and not any(
        form["is_lacking"] for place in page["places"] for form in place["forms"]), page)
    check("customers see the hotline", until(lambda: bank.hotline() == HOTLINE))


def check_sub_branches(bank):
    add = bank.page_act("sub_branch")
    answers = [bank.save(add, typed)[0] for typed in (
        {"支行名称": "石桥支行", "受诉法院": OWN_COURT}, {"支行名称": "东关支行\n西关支行"},
        {"支行名称": "南关支行\n石桥 支行"}, {"支行名称": "北关支行", "受诉法院": "澜屿"})]
    listed = [one["title"] for one in bank.settings()["places"] if one["list"] == "branches"]
    check("sub-branches are added, each once", (answers, listed)
          == ([200, 200, 400, 400], ["石桥支行", "东关支行", "西关支行"]), (answers, listed))
    status, said = bank.save(bank.form("本行", "head")["act"],
                             {"负责人姓名": "梁振宇", "修改原因": "换届"})
    check("the bank changes its head", status == 200, said)
    status, said = bank.save(bank.form("未载明文本编号的合同", "text")["act"],
                             {"复利条款": "第五条", "修改原因": "补充"})
    check("it adds a clause", status == 200, said)
    status, said = bank.save(bank.form("本行", "agents")["act"], NO_AGENT | {"修改原因": "调离"})
    check("and may later do without an agent", status == 200, said)


def check_removal(bank):
    def remove(name, user="feng"):
        return bank.save(offered, {"支行名称": name, "修改原因": "误加"}, user)[0]
    offered = bank.page_act("remove_sub_branch")
    answers = [remove("西关支行", "yu"), remove("石桥支行"), remove("西关支行"), remove("西关支行")]
    page = bank.settings()
    listed = [one["title"] for one in page["places"] if one["list"] == "branches"]
    check("a reviewer removes a sub-branch, once, unless an account names it", (answers, listed)
          == ([403, 409, 200, 409], ["石桥支行", "东关支行"]), (answers, listed))
    check("the history says so", page["history"][0]["title"] == "西关支行：删除支行")
    return lambda: check("a sub-branch that has since got a loan stays", remove("东关支行") == 409)


def push_loan(bank, n, sub_branch):
    vector = next(v for v in load_loan_vectors() if v["about"] == "nothing was ever paid")
    loan = ExampleLoan(n, vector["input"]["records"])
    fields = next(item["fields"] for item in loan.items if item["kind"] == "loan.contract")
    for name in "lender", "template_id", "template_version", "sub_branch":
        del fields[name]
    fields |= {"channel": "柜面", "method": "柜面签字"}
    if sub_branch:
        fields["sub_branch"] = sub_branch
    push_example_loans(bank.chain.api_port, [loan])
    return loan.no


def check_complaints(bank):
    own, other, plain = (push_loan(bank, n, unit)
                         for n, unit in enumerate(("石桥支行", "东关支行", None)))
    until(lambda: (r := bank.chain.status()["records"])["published"] == r["total"])

    def listed(user):
        return {row["contract_no"] for row in bank.pages[user].ask("GET", "suits")[1]["loans"]}
    check("the bank's officer sees every loan", until(lambda: listed("yu") == {own, other, plain}))
    check("a sub-branch's officer sees its loan, and not another's",
          listed("xue") & {own, other} == {own})
    for number, court in (own, OWN_COURT), (other, COURT), (plain, COURT):
        draft = bank.ask("yu", "draft", number)[1]["drafts"][0]
        stops = [one for one in draft["findings"] if one["level"] == "停止"]
        if not check(f"{number} is drafted", draft["outcome"] == "drafted" and not stops, draft):
            continue
        shown = bank.ask("yu", "show", draft["reference"])[1]
        suit = shown["suit"]
        check("the reviewer is told that it has no agent",
              "不委托诉讼代理人" in str(shown["to_confirm"]), shown["to_confirm"])
        told = (suit["court"], suit["plaintiff"]["name"], suit["plaintiff"]["head"]["name"],
                suit["contract"]["place"])
        check("with its court, and the bank's name, new head and place of signing",
              told == (court, NAME, "梁振宇", PLACE), told)


def check_lacking_hotline(bank):
    def steps():
        return [one["key"] for one in bank.pages["yu"].ask("GET", "first-steps")[1]["steps"]]
    check("a bank at work that has a hotline has no step", steps() == [], steps())
    act = bank.form("本行", "bank")["act"]
    bank.save(act, {"客服电话": "", "修改原因": "停用"})
    check("one without a hotline is told so", steps() == ["hotline"], steps())
    bank.save(bank.form("本行", "bank")["act"], {"客服电话": HOTLINE, "修改原因": "恢复"})


def check_config_command(bank):
    check("check-config finds the page's settings complete",
          (remarks := bank.remarks_on_settings()) == [], remarks)
    bank.save(bank.form("未载明文本编号的合同", "text")["act"],
              {"合同签订地点": "", "修改原因": "误删"})
    check("and sees what the page has emptied",
          ["签订地点" in one for one in bank.remarks_on_settings()] == [True])


def main():
    with Consortium() as chain:
        bank = NewBank(chain)
        check_first_form(bank)
        check_sub_branches(bank)
        check_late_removal = check_removal(bank)
        check_complaints(bank)
        check_late_removal()
        check_lacking_hotline(bank)
        check_config_command(bank)
    check.finish()


if __name__ == "__main__":
    main()
