#!/usr/bin/env python3
"""Staff are told why loans or repayments are missing from their pages. All people are invented."""
from support.bank.case_commands import run_with_stdin
from support.callers import SignedPort, date_in_days
from support.clock import WITH_FAKETIME
from support.consortium import Checks, Consortium
from support.evidence_client import batch, contract, lines, repayment
from support.loans.scripted_loan import PASSWORD, StaffClient
from support.waiting import is_listening, until

check = Checks()
BANK = "鲁商示范银行股份有限公司"
TWO_DAYS_LATER = {"LD_PRELOAD": WITH_FAKETIME, "FAKETIME": "+2d",
                  "FAKETIME_DONT_FAKE_MONOTONIC": "1", "ASAN_OPTIONS": "verify_asan_link_order=0"}


def notice(staff, key):
    says = [one["says"] for one in staff.ask("first-steps")["notices"] if one["key"] == key]
    assert len(says) <= 1, says
    return "".join(says)


def push_loan(core, number, lender):
    item = contract(number, matter=number)
    item["fields"] |= {"contract_no": number, "lender": lender, "sub_branch": "青棠支行"}
    assert core.post(item)[0] == 201


def check_scope(calls, core, officer):
    check("a bank without loans explains nothing", not notice(officer, "empty_scope"))
    push_loan(core, "HT-1", BANK)
    says = until(lambda: notice(officer, "empty_scope"))
    check("an officer learns why he sees no loan",
          "“云汀分行”" in says and f"“{BANK}”" in says, says)
    local = StaffClient(calls.pages_port, calls.config, "local", "officer", "青棠支行")
    local.sign_in()
    check("one who sees a loan is told nothing", not notice(local, "empty_scope"))
    hidden, seen = (run_with_stdin(PASSWORD, "case", "draft", "HT-1", "--user", one.name,
                                   "--socket", calls.chain.socket) for one in (officer, local))
    check("a command finds the loan for the same people",
          "贷款不存在" in hidden.stderr and "缺少放款记录" in seen.stdout, (hidden, seen))
    push_loan(core, "HT-2", f"{BANK}云汀分行")
    check("the notice ends with the first loan of his branch",
          until(lambda: not notice(officer, "empty_scope")))


def check_refusals(calls, core, officer):
    def refused():
        return notice(officer, "refused_pushes")

    other, wrong = calls.admit("cards.bank", sources="cards"), repayment("R0", principal="很多")
    assert core.post(wrong, "/v1/evidence/check")[0] == 422
    body = b"{}"
    forged = core.sign("POST", "/v1/evidence", body) | {"X-Guzheng-Caller": "nobody.bank"}
    assert core.send("POST", "/v1/evidence", body, forged)[0] == 403
    check("a dry run or another's certificate raises no notice", not refused(), refused())
    assert core.post(wrong)[0] == 422
    check("an invalid record does", "核心系统" in refused() and "校验" in refused(), refused())
    assert batch(core, lines(repayment("R1")))[1][0]["result"] == "accepted"
    check("an accepted line ends it", not refused(), refused())

    calls.do_caller_action(core.name, "stop")
    check("a stopped caller that does not push raises none", not refused(), refused())
    assert core.post(repayment("R2"))[0] == 401
    check("its push does", "已暂停" in refused(), refused())
    calls.do_caller_action(core.name, "go_live")
    assert other.post(repayment("R3", source="cards"))[0] == 201
    assert core.post(repayment("R2"), "/v1/evidence/check")[0] == 200
    check("neither a resumption, another source nor a dry run ends it", refused())
    restart(calls, officer)
    check("nor does a restart", "已暂停" in refused(), refused())
    until(lambda: core.post(repayment("R2"))[0] == 201)
    check("the source's next accepted push ends it", not refused(), refused())


def restart(calls, officer, environment=None):
    calls.chain.stop("bank")
    calls.chain.start("bank", environment)
    calls.chain.wait_ready()
    until(lambda: is_listening(calls.pages_port))
    officer.sign_in()


def check_expiry(calls, core, officer):
    def subjects():
        return [alarm["subject"] for alarm in calls.chain.status()["alarms"]
                if alarm["code"] == "expiring" and alarm["cause"] != "none"]

    calls.do_caller_action(core.name, "add_key", key=core.vkey, first=date_in_days(-1),
                           last=date_in_days(0))
    calls.do_caller_action(core.name, "allow")
    check("a key on its last day has not expired", "已过期" not in str(until(subjects)))
    restart(calls, officer, TWO_DAYS_LATER)
    check("afterwards the alarm says that it has",
          until(subjects) == ["expires_seconds:core.bank_密钥已过期"], subjects())


def main():
    with Consortium() as chain:
        calls = SignedPort(chain)
        chain.start_all()
        core = calls.admit("core.bank")
        officer = StaffClient(calls.pages_port, calls.config, "yu", "officer")
        officer.sign_in()
        for step in check_scope, check_refusals, check_expiry:
            step(calls, core, officer)
    check.finish()


if __name__ == "__main__":
    main()
