"""The rows of test_same_checks.py for procedures, alarms, backups, the audit log and accounts."""
import os

from same_checks_world import Row
from support.bank.case_commands import run_with_stdin
from support.loans.scripted_loan import PASSWORD
from support.named_accounts import PASSWORD as NAMED_PASSWORD
from support.named_accounts import NamedAccounts
from support.page_client import PageClient
from support.waiting import settle

# For each command: its list, how a case begins, and the acts of each role.
PROCEDURES = {
    "grievance": ("grievances", "protection", "receive", {"channel": "phone", "reason": "催收不当"},
                  {"protection": "assign answer extend pause resume accuse clear",
                   "chief": "decide"}),
    "compensation": ("compensations", "protection", "claim", {"loss": "100", "reason": "多扣款"},
                     {"protection": "find accuse clear", "chief": "approve return release",
                      "treasurer": "pay bounce fill"}),
    "incident": ("incidents", "operator", "open", {"reason": "系统中断"},
                 {"chief": "report update warn stop_new resume_new close",
                  "operator": "recover relapse"}),
    "exit": ("exit", "chief", "plan", {"last_day": "2027-12-31", "reason": "业务调整"},
             {"protection": "notify receipt", "chief": "sign"})}


def procedures(w):
    """Each act is sent without its answers."""
    for command, (path, opener, first, answers, acts) in PROCEDURES.items():
        yield Row(path, "no answers", w.post(w[opener], path, {"act": first}),
                  w.command(w[opener], command, first))
        number = w[opener].ask(path, {"act": first, **answers})["number"]
        settle()
        for role, act in ((who, one) for who, own in acts.items() for one in own.split()):
            is_of_fund = act in ("fill", "release")
            yield Row(f"{path}:{act}", "no answers",
                      w.post(w[role], f"{path}/{'fund' if is_of_fund else number}/events",
                             {"act": act}),
                      w.command(w[role], command, act, *(() if is_of_fund else (number,))))


def upkeep(w):
    operator, auditor = w["operator"], w["auditor"]
    yield Row("alarms", "no such alarm",
              w.post(operator, "alarms/note", {"code": "disk_full", "reason": "已清理"}),
              w.command(None, "alarm", "note", "disk_full", "--by", "ren", "--text", "已清理"),
              "告警")
    yield Row("backup", "no folder", w.post(operator, "backup", {"act": "backup"}),
              w.command(None, "backup"), "备份")
    yield Row("import", "nothing was lost", w.post(operator, "restored/import", {"unnoted": False}),
              w.command(None, "import", "--by", "ren"), "存证", status=4)
    yield Row("log:export", "no day",
              w.post(auditor, "log/file", {"from": "昨天", "reason": "检查"}),
              w.command(auditor, "log", "export", "--from", "昨天", "--reason", "检查", "--out",
                        w.chain.folder / "log.csv"))


def accounts(w):
    def add(wrong, says, name="li", person="李明", unit="云汀分行"):
        body = {"act": "invite", "name": name, "person": person, "unit": unit, "role": "officer",
                "number": "7"}
        return Row(None, wrong, w.post(w["security"], "accounts", body), lambda: run_with_stdin(
            PASSWORD, "account", "add", "--config", w.desk.config, "--name", name, "--person",
            person, "--branch", unit, "--role", "officer", "--by", "test"), says)

    yield add("a login that is taken", "使用", name="yu")
    yield add("a login with a space", "字母、数字、点和连字符", name="li ming")
    yield add("no name", "姓名", person=" ")
    yield add("no sub-branch", "填写", unit=" ")


def named_accounts(w):
    house, socket = NamedAccounts(w.desk.config), ("--socket", w.chain.socket)
    house.sign_in_administrators(w.courts.pages_port)
    os.environ["GUZHENG_SESSION"] = str(w.chain.folder / "session")
    settle()
    stranger = {"user": "nobody", "password": NAMED_PASSWORD, "code": "000000"}
    yield Row("session", "no such user",
              lambda: PageClient(w.courts.pages_port).call("POST", "session", stranger),
              lambda: run_with_stdin(f"{NAMED_PASSWORD}\n000000", "sign-in", "--user", "nobody",
                                     *socket))
    done = run_with_stdin(f"{NAMED_PASSWORD}\n{house.sec.one_time_code()}", "sign-in", "--user",
                          "sec", *socket)
    assert done.returncode == 0, done.stderr
    staff = "工号,姓名,角色,机构\n7,李明,行长助理,云汀分行\n".encode()
    yield Row("accounts", "an unknown role",
              lambda: house.sec.call_with_one_time_code("POST", "accounts", {"act": "import"},
                                                        {"file/1": ("staff.csv", staff)}),
              lambda: run_with_stdin(f"入职\n{house.sec.one_time_code()}", "account", "invite",
                                     "--file", w.file("staff.csv", staff), *socket))


def rows(w):
    yield from upkeep(w)
    yield from accounts(w)
    yield from procedures(w)
    yield from named_accounts(w)
