#!/usr/bin/env python3
"""Staff sign in with the password of a directory (slapd), at a bank and at the courts' platform.
All people are invented."""
import json
import re
import select
import socket
import time
from concurrent.futures import ThreadPoolExecutor

from support.bank.case_commands import run_with_stdin
from support.consortium import Checks, Consortium, free_ports, run
from support.named_accounts import PASSWORD, NamedAccounts, StaffSession, totp
from support.object_stores import set_rows
from support.page_client import PageClient
from support.services.ldap_directory import (
    PEOPLE, SEARCH_PASSWORD, SEARCH_USER, LdapServer, make_self_signed_certificate, password_of)
from support.waiting import is_listening, until

PATTERN = {"ldap_bind_name": f"uid=%s,{PEOPLE}", "ldap_search_base": None,
           "ldap_search_filter": None, "ldap_search_user": None, "ldap_search_password_file": None}
SEARCH = {"ldap_bind_name": None, "ldap_search_base": PEOPLE, "ldap_search_filter": "(uid=%s)",
          "ldap_search_user": SEARCH_USER, "ldap_search_password_file": "ldap.password"}
AWAY, NEW_PASSWORD = "统一身份认证暂时不可用", "a heron waits in shallow water"
check = Checks()


def expect(what, answer, status, words=""):
    check(what, answer[0] == status and words in str(answer[1]), answer)


class Bank:
    def __init__(self, chain):
        self.chain, self.config, self.port = chain, chain.chain / "bank/config.yaml", free_ports(1)
        self.secret_file = self.config.with_name("ldap.password")
        self.secret_file.write_text(f"\ufeff{SEARCH_PASSWORD}\r\n")
        self.secret_file.chmod(0o600)
        set_rows(self.config, pages_port=self.port, recognition="nowhere")

    def restart(self, **rows):
        """The environment asks libldap to check no certificate, which must have no effect."""
        set_rows(self.config, **rows)
        if "bank" in self.chain.children:
            self.chain.kill("bank")
        self.chain.start("bank", {"LDAPTLS_REQCERT": "never"})
        self.chain.wait_ready()
        until(lambda: is_listening(self.port))

    def attempt(self, user, password=None, **more):
        given = password_of(user) if password is None else password
        return PageClient(self.port).call("POST", "session",
                                          {"user": user, "password": given, **more})

    def attempt_as(self, person, password=None, **more):
        return self.attempt(person.name, password, **{"code": person.one_time_code(), **more})

    def account(self, verb, name, *more, password=""):
        return run_with_stdin(password, "account", verb, "--config", self.config, "--name", name,
                              "--by", "test", *more)

    def add(self, name, role="officer", password=""):
        done = self.account("add", name, "--person", name, "--branch", "云汀分行", "--role", role,
                            password=password)
        assert done.returncode == 0, done

    def command(self, user, password):
        return run_with_stdin(password, "robot", "tasks", "--socket", self.chain.socket,
                              "--user", user)

    def findings(self, *options, **rows):
        """What check-config says about the directory with these settings changed."""
        trial = self.config.with_name("trial.yaml")
        trial.write_text(self.config.read_text())
        set_rows(trial, **rows)
        report = json.loads(run("check-config", "--json", *options, trial).stdout)
        return "".join(f"{level} {f['row']} {f['cause']} {f['remedy']}\n"
                       for level in ("defects", "unreachable", "warnings") for f in report[level]
                       if f["row"].startswith("ldap_"))

    def failures(self):
        return self.chain.databases["bank"].sql(
            "SELECT (SELECT sum(failures) FROM account), (SELECT sum(wrong) FROM staff)")


def check_switch(bank, directory):
    for name, role in ("yu", "officer"), ("idle", "officer"), ("ren", "operator"):
        bank.add(name, role, PASSWORD)
    bank.restart(staff_passwords="directory", ldap_url=directory.tls_url,
                 ldap_roots=directory.roots, **PATTERN)
    expect("the old local password is refused", bank.attempt("yu", PASSWORD), 403)
    expect("the directory's is accepted", bank.attempt("yu"), 200, "officer")
    check("by a command too", bank.command("yu", password_of("yu")).returncode == 0
          and bank.command("yu", PASSWORD).returncode == 1)
    bank.add("twin")
    expect("a new account needs no password here", bank.attempt("twin"), 200)
    check("and gets none", "统一身份" in bank.account("password", "yu", password=PASSWORD).stderr)
    expect("nor through the sign-in", bank.attempt("yu", new_password=NEW_PASSWORD), 400,
           "统一身份")
    expect("the sign-in page is told", PageClient(bank.port).call("GET", "session"), 401,
           "uses_directory")

    before = directory.bound_user_names()
    expect("an empty password is refused", bank.attempt("yu", ""), 403, "密码不能为空")
    for name in "*", "yu)(uid=*", f"yu,{PEOPLE}", "yu@bank", "bank\\yu", "yu ", "":
        expect(f"so is the name {name!r}", bank.attempt(name, password_of("yu")), 403, "登录名只含")
    expect("a person without an account gets nothing", bank.attempt("li"), 403)
    expect("an administrator cannot use the directory's password", bank.attempt("ren"), 403)
    expect("but has a local one", bank.attempt("ren", PASSWORD), 200)
    bank.account("disable", "twin")
    expect("a disabled account stays out", bank.attempt("twin"), 403)
    bank.account("enable", "twin")
    check("none of these reached the directory", before and directory.bound_user_names() == before)


def check_guesses(bank, directory):
    """An account without a second factor."""
    def binds_of_guesses():
        before = len(directory.bound_user_names())
        with ThreadPoolExecutor(6) as pool:
            list(pool.map(bank.attempt, ["yu"] * 6, "abcdef"))
        return len(directory.bound_user_names()) - before

    def let_pass(minutes):
        bank.chain.databases["bank"].sql(
            "UPDATE account SET failed_ms = failed_ms - ? WHERE name = 'yu'", minutes * 60000)

    check("of six guesses at once, three reach the directory", binds_of_guesses() == 3)
    let_pass(29)
    check("none while the directory remembers them", binds_of_guesses() == 0)
    let_pass(2)
    check("and then one", binds_of_guesses() == 1)
    expect("the owner is told to wait", bank.attempt("yu"), 503, "秒后重试")
    bank.account("enable", "yu")
    expect("unless the operator ends the wait", bank.attempt("yu"), 200)


def check_settings(bank, directory):
    def finds(words, *options, **rows):
        found = bank.findings(*options, **rows)
        check(f"check-config: {words}", re.search(words, found, re.S), found)

    check("check-config accepts both ways", not bank.findings() + bank.findings(**SEARCH))
    finds("warnings.*尚未使用", staff_passwords=None)
    finds("ldap_url 第 1 项.*ldap_roots.*ldap_bind_name", "--offline",
          ldap_url="http://127.0.0.1", ldap_roots=None, ldap_bind_name="uid=yu")
    finds("二选一", ldap_search_base=PEOPLE)
    finds("defects.*证书", ldap_roots=make_self_signed_certificate(directory.folder, "stranger"))
    finds("查询账号被拒绝", **SEARCH | {"ldap_search_user": f"uid=yu,{PEOPLE}"})
    finds("查询失败", **SEARCH | {"ldap_search_base": "ou=nobody,dc=bank"})
    bank.secret_file.chmod(0o644)
    finds("chmod 600", **SEARCH)
    bank.secret_file.chmod(0o600)
    with socket.create_server(("127.0.0.1", directory.referred_port)) as referred:
        finds("转向", **SEARCH | {"ldap_search_base": "dc=elsewhere"})
        check("a referral is not followed", not select.select([referred], [], [], 0)[0])
        for scheme in "ldap", "ldaps":
            silent = {"ldap_url": f"{scheme}://127.0.0.1:{directory.referred_port}"}
            finds("unreachable.*未按时响应", ldap_timeout="200ms", **silent)
        check("--offline connects to nothing", not bank.findings("--offline", **silent))
    misnamed = make_self_signed_certificate(directory.folder, "misnamed", "DNS:other.example")
    directory.start(misnamed)
    finds("defects.*主机名", ldap_roots=misnamed)
    directory.start(directory.roots, "TLSCipherSuite NORMAL:-VERS-ALL:+VERS-TLS1.1")
    finds("版本过低")
    directory.start(directory.roots)


def check_silence(bank, directory):
    """The first server accepts connections and says nothing, until the test closes them."""
    with socket.create_server(("127.0.0.1", 0)) as silent, ThreadPoolExecutor() as pool:
        url = f"ldaps://127.0.0.1:{silent.getsockname()[1]}"
        bank.restart(ldap_url=[url, directory.start_tls_url], ldap_timeout="10s", **SEARCH)
        held = [silent.accept()[0]]  # the probe
        waiting = [pool.submit(bank.attempt, "yu"),
                   pool.submit(bank.command, "yu", password_of("yu"))]
        held += [silent.accept()[0] for _ in waiting]
        check("a silent server delays no administrator, at the page or in a command",
              bank.attempt("ren", PASSWORD)[0] == 200
              and bank.command("ren", PASSWORD).returncode == 0
              and not any(one.done() for one in waiting))
        for connection in silent, *held:
            connection.close()
        check("the second server answers, by StartTLS and a search",
              waiting[0].result()[0] == 200 and waiting[1].result().returncode == 0)
    check("the first has an alarm", bank.chain.has_alarm("directory_server_fails")
          and "directory_away" not in bank.chain.alarm_codes())
    expect("a name with two entries is refused", bank.attempt("twin"), 403)
    with ThreadPoolExecutor(6) as pool:
        answers = list(pool.map(bank.attempt, ["yu"] * 6))
    check("six sign in at once", all(status == 200 for status, _ in answers), answers)


def activate(house, name, role, unit="", invitation=None):
    person = StaffSession(house, name)
    given = {"user": name, "invitation": invitation or house.invite(name, role, unit)}
    shown = person.call("POST", "invitation", given)[1]
    person.secret, person.password = shown["secret"], password_of(name)
    check(f"{name} is not asked for a new password", shown.get("uses_directory"), shown)
    for wrong in {"new_password": PASSWORD}, {"password": PASSWORD}:
        expect("activation needs the directory's password",
               person.call("POST", "session", {**given, "code": person.one_time_code(), **wrong}),
               403, "统一身份密码")
    person.start_session(**given, password=person.password, code=person.one_time_code())
    return person


def check_named(bank, directory, house):
    li = activate(house, "li", "officer", "青棠支行")
    before = directory.bound_user_names()
    expect("the one-time code is still needed", bank.attempt_as(li, code=""), 403)
    for _ in range(20):
        run_with_stdin("guess\n000000", "sign-in", "--socket", bank.chain.socket, "--user", "li")
    check("guesses without it never reach the directory", directory.bound_user_names() == before)
    expect("then one lucky code is not enough", bank.attempt_as(li), 403, "下一个动态口令")
    expect("but two in a row are", bank.attempt("li", code=totp(li.secret, time.time() + 30)), 200)
    house.database.sql(f"UPDATE staff SET password_on = {int(time.time()) // 86400 - 91}"
                       " WHERE number = 'LI'")
    rows = li.sign_in().call("GET", "me")[1]["rows"]
    check("the password neither expires nor is changed here",
          [row["acts"] for row in rows if "统一身份密码" in row["says"]] == [[]], rows)
    for _ in range(5):
        bank.attempt_as(li, "wrong")
    before = directory.bound_user_names()
    expect("five wrong passwords lock the account here", bank.attempt_as(li), 403)
    check("and the directory is asked no more", directory.bound_user_names() == before)
    house.sec.change_account("li", "reset")
    return activate(house, "li", "officer", invitation=house.ops.approve_account_change("li"))


def check_new_administrator(bank, house):
    moved = activate(house, "feng", "reviewer", "青棠支行")
    house.sec.change_account("feng", "move", role="security", unit="云汀分行")
    house.ops.approve_account_change("feng")
    check("a new administrator is listed", house.sec.accounts()["feng"]["state"] == "待设置密码")
    expect("and must choose a local password", bank.attempt_as(moved), 409, "本系统的密码")
    moved.sign_in(new_password=NEW_PASSWORD).password = NEW_PASSWORD
    expect("which replaces the directory's", bank.attempt_as(moved), 403)
    return moved


def rescue(house, name, *two):
    lines = [line for one in two for line in (one.name, one.password, one.one_time_code())]
    return run_with_stdin("\n".join(lines), *house.command, "rescue", name)


def check_outages(bank, directory, house, li):
    moved, chief = check_new_administrator(bank, house), activate(house, "he", "chief")
    check("a chief helps in a rescue", rescue(house, "aud", house.sec, chief).returncode == 0)
    failures, binds = bank.failures(), directory.bound_user_names()
    for what, cause in (
            ("a wrong certificate", lambda: directory.start(directory.folder / "stranger.pem")),
            ("a server without TLS", lambda: directory.start(None)),
            ("a directory that is down", directory.stop)):
        cause()
        for _ in range(2):
            expect(f"{what} is refused", bank.attempt_as(li), 503, AWAY)
    expect("also without a second factor", bank.attempt("yu"), 503, AWAY)
    done = run_with_stdin(f"{li.password}\n{li.one_time_code()}", "sign-in", "--socket",
                          bank.chain.socket, "--user", "li")
    check("and in a command", AWAY in done.stderr, done)
    check("no password was sent or counted",
          (bank.failures(), directory.bound_user_names()) == (failures, binds))
    check("an alarm is raised", bank.chain.has_alarm("directory_away"))
    expect("open sessions go on", li.call("GET", "me"), 200)
    for person in house.ops, moved:
        expect("an administrator signs in", bank.attempt_as(person, person.password), 200)
    house.ops.sign_in()
    directory.start(directory.roots)
    expect("sign-ins resume with the directory", bank.attempt_as(li), 200)
    check("and the alarm ends", bank.chain.has_no_alarm("directory_away"))
    bank.restart(ldap_url=None)
    expect("wrong settings do not fall back to local passwords", bank.attempt("idle", PASSWORD),
           503, AWAY)
    check("they raise the alarm and keep no administrator out",
          bank.chain.has_alarm("directory_away") and house.sec.sign_in())


def check_switch_back(bank, house, li):
    bank.restart(staff_passwords=None)
    expect("a replaced local password stays invalid", bank.attempt("yu", PASSWORD), 403)
    expect("the mark is no password", bank.attempt("yu", "$directory"), 403)
    expect("one who never used the directory signs in", bank.attempt("idle", PASSWORD), 200)
    check("the others are listed", house.sec.accounts()["li"]["state"] == "待重置")
    house.sec.call_with_one_time_code("POST", "accounts", {"act": "reset", "seen": 2**62})
    said = house.ops.call_with_one_time_code("POST", "accounts", {"act": "allow", "seen": 2**62})[1]
    check("and are reset together", len(said["invitations"]) == 2, said)
    code = next(one["code"] for one in said["invitations"] if one["person"] == "li")
    expect("with a local password", li.activate_account(code).sign_in().call("GET", "me"), 200,
           "修改密码")


def check_reasons(directory, clerk):
    def attempt(password=clerk.password):
        return clerk.call("POST", "session", {"user": clerk.name, "password": password,
                                              "code": clerk.one_time_code()})

    for reason, status, words in (("52e", 403, "错误"), ("532", 400, "已过期"),
                                  ("773", 400, "临时密码"), ("775", 400, "统一身份账号已锁定")):
        directory.refuse_as_active_directory("li", reason)
        expect(f"Active Directory's reason {reason}", attempt(), status, words)
    directory.refuse_as_active_directory("li", None)
    directory.set_policy_state("li", pwdChangedTime="20000101000000Z")
    expect("a wrong password learns nothing of expiry", attempt("wrong"), 403, "错误")
    for _ in range(5):
        expect("OpenLDAP's expired password", attempt(), 400, "已过期")
    directory.set_policy_state("li", pwdChangedTime=None, pwdReset="TRUE")
    expect("a temporary password does not sign in", attempt(), 400, "临时密码")
    directory.set_policy_state("li", pwdReset=None)
    expect("those tries have locked nothing", attempt(), 200)


def check_platform(chain, directory):
    config, port = chain.chain / "court-high/platform.yaml", free_ports(1)
    set_rows(config, pages_port=port, staff_passwords="directory", ldap_url=directory.tls_url,
             ldap_roots=directory.roots, **PATTERN)
    house = NamedAccounts(config, court=True, database=chain.databases["court"])
    chain.start_program("court", "court", config)
    house.sign_in_administrators(port)
    clerk = activate(house, "li", "clerk", "鲁9922").sign_in()
    expect("a clerk signs in at the platform", clerk.call("GET", "counts"), 200)
    check_reasons(directory, clerk)
    check("the platform stops when asked", chain.stop("court") == 0)


def main():
    names = "yu", "ren", "li", "feng", "he", "twin"
    with Consortium() as chain, LdapServer(chain.folder / "ldap", names) as directory:
        bank = Bank(chain)
        bank.restart()
        chain.start_all()
        check_switch(bank, directory)
        check_guesses(bank, directory)
        check_settings(bank, directory)
        check_silence(bank, directory)
        house = NamedAccounts(bank.config, database=chain.databases["bank"])
        house.sign_in_administrators(bank.port)
        li = check_named(bank, directory, house)
        check_outages(bank, directory, house, li)
        check_switch_back(bank, house, li)
        check_platform(chain, directory)
        log = (chain.folder / "bank.log").read_bytes()
        check("the log names the causes", "证书".encode() in log and b"StartTLS" in log
              and b"ldap_url" in log and b"secret_refused" not in log)
        stored = log + b"".join(path.read_bytes() for path in house.database.files())
        check("no password is stored or logged",
              b"(secret)" not in stored and SEARCH_PASSWORD.encode() not in stored)
    check.finish()


main()
