#!/usr/bin/env python3
"""Staff accounts through the page API and the commands, at a bank and at the courts' platform. All
people are invented. Each role of the branch has one person."""
import io
import os
import time
import zipfile

from support.bank.case_commands import run_with_stdin
from support.clock import WITH_FAKETIME
from support.consortium import Checks, Consortium, free_ports, run
from support.databases import ENGINE
from support.named_accounts import PASSWORD, NamedAccounts, StaffSession, totp
from support.object_stores import set_rows
from support.page_client import PageClient
from support.waiting import is_listening, until

DAY_S = 24 * 3600
HEADER = ["序号", "姓名", "工号", "机构", "角色", "培训有效期"]
# An account's row as release e44ef2b wrote it.
RELEASED = {"user": "yu", "password": "password of yu"}
RELEASED_HASH = ("$argon2id$v=19$m=19456,t=2,p=1$8Fds3J2QMnZHSBhH+3AnzA"
                 "$a7v6xO4/OlbE0EDdrzbcmwH8Z9EN8lSs1TZYuT2oUss")
RELEASED_SUM = "AE60410AA7751655A866C23C60FCE31E".zfill(64)
check = Checks()


def expect(what, answer, status, words=""):
    check(what, answer[0] == status and words in str(answer[1]), answer)


def attempt(port, address="", **given):
    client = PageClient(port)
    client.headers["X-Forwarded-For"] = address
    return client.call("POST", "session", given)


def attempt_as(person, **changed):
    return attempt(person.port, **{"user": person.name, "password": person.password,
                                   "code": person.one_time_code(), **changed})


def wrong_code(person):
    right = {totp(person.secret, time.time() + ahead) for ahead in range(-60, 90, 30)}
    return min({f"{n:06}" for n in range(6)} - right)


def restart(chain, port, ahead_s=0):
    chain.kill("bank")
    chain.start("bank", {"LD_PRELOAD": WITH_FAKETIME,
                         "FAKETIME": f"+{ahead_s}", "FAKETIME_DONT_FAKE_MONOTONIC": "1",
                         "FAKETIME_FORCE_MONOTONIC_FIX": "0",
                         "ASAN_OPTIONS": "verify_asan_link_order=0"} if ahead_s else None)
    chain.wait_ready()
    until(lambda: is_listening(port))


def add_account(config, name, role="officer"):
    return run_with_stdin(PASSWORD, "account", "add", "--config", config, "--name", name,
                          "--person", name, "--branch", "云汀分行", "--role", role, "--by", "test")


def check_open_mode(chain, config, port):
    row_sum = f"x'{RELEASED_SUM}'" if ENGINE == "sqlite" else f"'\\x{RELEASED_SUM}'"
    chain.databases["bank"].sql(
        "INSERT INTO account (name, person, branch, role, password, disabled, failures, failed_ms,"
        f" row_sum) VALUES ('yu', '于雅静', '云汀分行', 1, '{RELEASED_HASH}', 0, 0, 0, {row_sum})")
    add_account(config, "feng", "reviewer")
    first, second = PageClient(port), PageClient(port)
    for client in first, second:
        client.start_session(**RELEASED)
    restart(chain, port)
    expect("a released account's two sessions outlast kill -9", first.call("GET", "me"), 200)
    expect("and so does their CSRF token", second.call("POST", "me", {"act": "end_sessions"}), 200)
    expect("one request ends them all", first.call("GET", "me"), 401)
    check("the status names the mode", chain.status()["people"] == "open")


def check_half_way(chain, config, port, person):
    """`people begin` has enrolled this person, and waits for the next."""
    person.port, listing = port, ("incident", "list", "--socket", chain.socket, "--user")
    expect("half-way, an enrolled person needs the code", attempt_as(person, code=""), 403)
    expect("the page asks for it", PageClient(port).call("GET", "session"), 401, "asks_code")
    expect("and accepts it", attempt_as(person), 200)
    if person.name != "ops":
        return
    check("a command needs it too", run_with_stdin(PASSWORD, *listing, "ops").returncode == 1
          and run_with_stdin(f"{PASSWORD}\n{person.one_time_code()}", *listing,
                             "ops").returncode == 0)
    check("everybody else goes on as before", chain.status()["people"] == "open"
          and run_with_stdin(PASSWORD, *listing, "feng").returncode == 0
          and add_account(config, "late").returncode == 0)


def check_stays_named(what, chain, house, config):
    """The file says `open`."""
    for words in ("alarm", "list", "--socket", chain.socket), ("hold", "list", "--config", config):
        done = run(*words)
        check(f"{what}: {words[0]} needs a person", "sign-in" in done.stderr, done)
    check(f"{what}: no account is opened by command", add_account(config, "x").returncode == 1)
    check(f"{what}: the status says so", chain.status()["people"] == "named")
    expect(f"{what}: a password is not enough", attempt_as(house.sec, code=""), 403)


def check_mode_is_stored(chain, house, config, port):
    house.sec.port = port
    set_rows(config, people="open")
    check_stays_named("without a restart", chain, house, config)
    house.database.sql("DELETE FROM staff_sweep")  # as release 413e215 leaves `people begin`
    restart(chain, port)
    check_stays_named("begun by an earlier release", chain, house, config)


def check_named_by_file(chain, config):
    """A platform whose file was set to `named` by hand."""
    def add_judge():
        return run_with_stdin(PASSWORD, "court", "account", "add", "--config", config,
                              "--name", "x", "--person", "x", "--branch", "鲁9902",
                              "--role", "judge", "--by", "test")

    set_rows(config, people="named")
    chain.start_program("court", "court", config)
    until(config.with_name("court.sock").exists)
    chain.stop("court")
    set_rows(config, people=None)
    done = add_judge()
    check("a process stores the named mode of its file", "已启用实名管理" in done.stderr, done)


def check_entry(house, issuer):
    entry = house.invite_and_decode_qr("scan")
    check(f"the authenticator's entry is named {issuer}",
          entry == f"otpauth://totp/{issuer}:scan?secret=S&issuer={issuer}", entry)


def check_former_accounts(house, config):
    expect("a released account still signs in, and is told until when",
           attempt(house.port, **RELEASED), 200, "转为实名账号")
    check("the command line opens no more accounts", add_account(config, "x").returncode == 1)
    wish = {"person": "feng", "number": "F1", "name": "feng", "role": "chief"}
    expect("nobody takes over another's name",
           house.sec.change_account("feng", "invite", **wish | {"person": "别人"}), 409, "登录名")
    assert house.sec.change_account("feng", "invite", **wish)[0] == 200
    expect("a request alone changes no role", attempt(house.port, user="feng", password=PASSWORD),
           200, "'reviewer'")
    assert house.ops.change_account("feng", "deny")[0] == 200
    expect("a rejected request can be made again",
           house.sec.change_account("feng", "invite",
                                    **wish | {"role": "复核", "unit": "青棠支行"}), 200)
    invitation = house.ops.approve_account_change("feng")
    expect("the approval ends the old password",
           attempt(house.port, user="feng", password=PASSWORD), 403)
    given = {"user": "feng", "invitation": invitation}
    peeked = house.ops.call("POST", "invitation", given)[1]["secret"]
    feng = StaffSession(house, "feng").activate_account(invitation.lower().replace("-", " "),
                                                        PASSWORD + "!")
    check("the approver cannot learn the secret", peeked != feng.secret)
    expect("an activation code works once", feng.call("POST", "invitation", given), 403)
    return feng


def check_guessing(house, li):
    code = li.one_time_code()
    assert attempt_as(li, code=code)[0] == 200
    expect("a second sign-in ends the first, which says so", li.call("GET", "me"), 401, "其他设备")
    refusals = [attempt(li.port, user="li", password=PASSWORD, code=code),
                attempt_as(li, user="nobody"), attempt_as(li, password="wrong"),
                attempt_as(li, code=""), attempt_as(li, code="12345x")]
    check("four wrong attempts lock nothing", house.sec.accounts()["li"]["state"] == "在用")
    refusals += [attempt_as(li, password="wrong"), attempt_as(li)]
    check("a used code, an unknown name, wrong factors and a lock are answered alike",
          refusals == [(403, refusals[0][1])] * 7, refusals)
    expect("the security administrator is told", house.sec.call("GET", "session"), 200, "被锁定")
    assert house.sec.change_account("li", "unlock")[0] == 200
    house.ops.headers["X-Code"] = wrong_code(house.ops)
    for _ in range(5):
        house.ops.call("POST", "accounts", {"act": "allow"})
    expect("wrong codes in a session lock too", house.ops.change_account("li", "deny"), 403,
           "已锁定")
    assert house.sec.change_account("ops", "unlock")[0] == 200
    for _ in range(20):
        assert attempt(li.port, "192.0.2.7", user="li", invitation="GUESS")[0] == 403
    expect("after 20 failures an address waits", attempt_as(li, address="10.0.0.1, 192.0.2.7"), 429)
    expect("another address does not", attempt_as(li, address="192.0.2.8"), 200)


def check_passwords(li):
    def change(new, **more):
        answer = li.call("POST", "password", {"password": li.password, "new_password": new,
                                              "repeated": new, "code": li.one_time_code(), **more})
        li.password = new if answer[0] == 200 else li.password
        return answer

    li.sign_in()
    for weak in "short", "Password1234!", "1qaz2wsx3edc", "abababababab", "Aa123456789012":
        expect(f"the password {weak} is refused", change(weak), 400, "新密码")
    expect("a change needs the old password", change(PASSWORD + "0", password="wrong"), 403)
    for number in range(4):
        assert change(f"春天的河边开满了梅花和桃花{number}")[0] == 200
    expect("none of the last five comes back", change(PASSWORD), 400, "最近 5 次")
    check("the sixth does", (change(PASSWORD + "5")[0], change(PASSWORD)[0]) == (200, 200))


def check_commands(chain, house, li):
    def command(*words, lines=()):
        done = run_with_stdin("\n".join(lines), *words, "--socket", chain.socket)
        return done.returncode, done.stdout + done.stderr

    kept = chain.folder / "session"
    os.environ["GUZHENG_SESSION"] = str(kept)
    check("a command needs a person", "sign-in" in command("alarm", "list")[1])
    listing = "incident", "list"
    expect("--user needs the code", command(*listing, "--user", "li", lines=[PASSWORD]), 1, "口令")
    expect("and works with it",
           command(*listing, "--user", "li", lines=[PASSWORD, li.one_time_code()]), 0)
    expect("sign-in", command("sign-in", "--user", "li", lines=[PASSWORD, li.one_time_code()]), 0)
    check("only its owner reads the kept session", kept.stat().st_mode & 0o077 == 0)
    expect("the kept session serves commands", command(*listing), 0)
    expect("but not for another user", command(*listing, "--user", "ops", lines=["wrong"]), 1)
    check("a sub-branch does not search all loans", "支行" in command("find", "--contract", "X")[1])
    check("the role is checked", "403" in command("reconcile")[1])
    li.call("POST", "me", {"act": "end_sessions"})
    expect("the page ends it too", command(*listing), 1, "sign-in")
    assert command("sign-in", "--user", "ops", lines=[PASSWORD, house.ops.one_time_code()])[0] == 0
    check("a command asks for the reason and the code that its action needs",
          "理由" in command("import", "--by", "ops")[1]
          and "口令错误" in command("import", "--by", "ops",
                                lines=["演练", wrong_code(house.ops)])[1]
          and "403" not in command("import", "--by", "ops",
                                   lines=["演练", house.ops.one_time_code()])[1])
    check("signing out removes it", command("sign-in", "--end")[0] == 0 and not kept.exists())


def check_invitation_by_command(house, socket, post):
    def invite(rows):
        file.write_text(f"工号,姓名,角色,机构\n{rows}", "gbk")
        done = run_with_stdin(f"入职\n{house.sec.one_time_code()}", *house.command[:-3], "account",
                              "invite", "--file", file, "--socket", socket)
        return done.returncode, done.stdout + done.stderr

    file = socket.with_name("staff.csv")
    os.environ["GUZHENG_SESSION"] = str(socket.with_name("session"))
    run_with_stdin(f"{PASSWORD}\n{house.sec.one_time_code()}", "sign-in", "--user", "sec",
                   "--socket", socket)
    expect("the command names a wrong row", invite(f"C1,甲,{post}\nC2,,{post}\n"), 1, "第 3 行")
    expect("and invites from a good list", invite(f"C1,甲,{post}\n"), 0, "申请开立 1 人")
    expect("which waits for the second person", house.ops.change_account("c1", "deny"), 200)


def rescue(house, name, *two):
    lines = [line for one in two for line in (one.name, one.password, one.one_time_code())]
    done = run_with_stdin("\n".join(lines), *house.command, "rescue", name)
    return done.returncode, done.stdout.rpartition("：")[2].strip() or done.stderr


def check_never_stuck(house, others):
    sec, ops, chief = house.sec, house.ops, others["chief"]
    for person in ops, house.aud, *others.values():
        assert sec.change_account(person.name, "reset")[0] == 200
        if person is ops:
            expect("nobody approves their own reset", ops.change_account("ops", "allow"), 409,
                   "本人")
        invitation = (chief if person is ops else ops).approve_account_change(person.name)
        ended = person.call("GET", "me")[0]
        person.activate_account(invitation, "a phone was lost on Monday")
        check(f"{person.name} is back after losing the phone", ended == 401)
    expect("the security administrator cannot reset herself", sec.change_account("sec", "reset"),
           409)
    expect("a rescue needs two administrators", rescue(house, "sec", ops, others["officer"]), 1,
           "另外两人")
    sec.activate_account(rescue(house, "sec", ops, house.aud)[1], "a phone was lost on Monday")
    expect("everybody is told of the rescue", others["treasurer"].call("GET", "session"), 200,
           "任建军、严正平应急重置了苏婉清")
    expect("the last administrator cannot leave", sec.change_account("aud", "leave"), 409,
           "仅此一人")
    expect("the page warns of that", sec.call("GET", "accounts"), 200, "仅有一人")


def check_moving_and_leaving(house, feng):
    sec, ops = house.sec, house.ops
    assert sec.change_account("feng", "move", role="经办", unit="澜屿支行")[0] == 200
    seen = ops.accounts()["feng"]["acts"][0]["with"]
    assert sec.change_account("feng", "move", role="负责人")[0] == 200
    expect("a request that was swapped is not approved",
           ops.change_account("feng", "allow", **seen), 409)
    expect("who asks does not approve", sec.change_account("feng", "allow"), 403)
    ops.approve_account_change("feng")
    expect("a move ends the sessions", feng.call("GET", "me"), 401)
    expect("and changes the role", feng.sign_in().call("GET", "session"), 200, "'chief'")
    assert sec.change_account("feng", "leave")[0] == 200
    check("who has left is out", (feng.call("GET", "me")[0], attempt_as(feng)[0]) == (401, 403))


def fill_workbook(template, rows):
    """Numbers stay numbers, as they do in Excel."""
    def cell(value):
        return (f"<c><v>{value}</v></c>" if isinstance(value, int)
                else f'<c t="inlineStr"><is><t>{value}</t></is></c>')

    data = "".join(f"<row>{''.join(map(cell, row))}</row>" for row in rows)
    filled = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(template)) as old, zipfile.ZipFile(filled, "w") as new:
        for name in old.namelist():
            head, found, _ = old.read(name).decode().partition("<sheetData>")
            new.writestr(name, f"{head}{found}{data}</sheetData></worksheet>" if found else head)
    return filled.getvalue()


def check_staff_file(house):
    def upload(content):
        return house.sec.call_with_one_time_code("POST", "accounts", {"act": "import"},
                                                 {"file/1": ("file", content)})

    def waiting():
        return house.database.sql("SELECT number FROM staff WHERE asked <> 0")

    def act_on_all(person, act):
        return person.call_with_one_time_code("POST", "accounts", {"act": act, "seen": 2**62})

    template = house.sec.call("GET", "accounts/template")[1]
    rows = [["云汀分行人员名单（虚构）"], HEADER,
            *([n, f"职员{n}", 20000 + n, "青棠支行", "经办", "2098/3/5"] for n in range(1, 401))]
    wrong = {"“姓名”": [1, "", "W1", "青棠支行", "经办", ""],
             "“角色”只能是经办、复核": [2, "甲", "W2", "青棠支行", "法官", ""],
             "“机构”": [3, "乙", "W3", "", "经办", ""],
             "本级机构": [4, "丙", "W4", "青棠支行", "负责人", ""],
             "“培训有效期”": [5, "丁", "W5", "青棠支行", "经办", "明年"],
             "“工号”": [6, "戊", "工号六", "青棠支行", "经办", ""],
             "第 3 行重复": rows[2], "任建军": [8, "己", "OPS", "青棠支行", "经办", ""]}
    said = upload(fill_workbook(template, [*rows, *wrong.values()]))[1]["detail"].splitlines()
    check("every wrong row is named, and nobody is invited",
          len(said) == 9 and not waiting() and all(
              said[n].startswith(f"第 {402 + n} 行") and words in said[n]
              for n, words in enumerate(wrong, 1)), said)
    for content in b"", b"%PDF-1.7\0", template, template[:200], "姓名,电话\n甲,1\n".encode():
        expect("a file without staff is refused", upload(content), 400, "名单未导入")
    for header, words in (("工号,姓名,角色,单位", "缺少“机构”列"),
                          ("编号,姓名,角色,机构", "未找到“工号”列")):
        expect("a wrong header is named", upload(f"名单\n{header}\n".encode("gbk")), 400, words)
    assert upload(fill_workbook(template, rows[:5]))[0] == 200
    expect("a wrong list is rejected at once", act_on_all(house.ops, "deny"), 200, " 3 人")
    expect("400 are asked for", upload(fill_workbook(template, rows)), 200, "申请开立 400 人")
    text = "".join(",".join(map(str, row)) + "\r\n" for row in rows[1:])
    for charset in "gbk", "utf-8-sig", "utf-8":
        expect(f"nobody is invited twice by a CSV in {charset}", upload(text.encode(charset)), 200,
               "400 人已有")
    seen = house.ops.call("GET", "accounts")[1]["begin"][0]["with"]
    assert upload("工号,姓名,角色,机构\n00731,迟到,负责人,\n".encode())[0] == 200
    given = house.ops.call_with_one_time_code("POST", "accounts",
                                              {"act": "allow", **seen})[1]["invitations"]
    check("one approval gives 400 codes, and leaves out a later request",
          len({one["code"] for one in given}) == 400 and len(waiting()) == 1, waiting())
    StaffSession(house, given[0]["user"]).activate_account(given[0]["code"])
    expect("the list renews training", upload(text.replace("2098/", "2099/").encode()), 200,
           "更新培训 400 人")
    assert house.sec.change_account("00731", "leave")[0] == 200
    expect("a withdrawn invitation frees its name",
           upload("工号,姓名,角色,机构\n00731,迟到,财务岗,\n".encode()), 200, "申请开立 1 人")
    expect("lost codes are asked for at once", act_on_all(house.sec, "reset"), 200, "399 人")
    return act_on_all(house.ops, "allow")[1]["invitations"][0]


def check_passing_time(chain, house, li, unused):
    for _ in range(5):
        attempt_as(li, password="wrong")
    house.ahead_s = 31 * DAY_S
    restart(chain, house.port, house.ahead_s)
    expect("the locks of account and address end", attempt_as(li, address="192.0.2.7"), 200)
    expect("an account from before ends after 30 days", attempt(house.port, **RELEASED), 403)
    expect("an activation code expires", li.call("POST", "invitation", {
        "user": unused["user"], "invitation": unused["code"]}), 403)
    house.ahead_s = 125 * DAY_S
    restart(chain, house.port, house.ahead_s)
    expect("an unused account sleeps", attempt_as(li), 403)
    expect("a password expires", attempt_as(house.sec), 409, "90 天")
    for person in house.sec, house.ops:
        person.sign_in(new_password="four months went by quickly")
    assert house.sec.change_account("li", "reset")[0] == 200
    li.activate_account(house.ops.approve_account_change("li"), "four months went by quickly")
    expect("a branch where nobody signed in for months recovers", li.call("GET", "me"), 200)


def check_courts(chain, config, port):
    check_named_by_file(chain, config)
    house = NamedAccounts(config, court=True, database=chain.databases["court"])
    chain.start_program("court", "court", config)
    house.sign_in_administrators(port)
    clerk = house.add_staff("zhong", "clerk", "鲁9922")
    expect("a clerk who was invited by page works", clerk.call("GET", "counts"), 200)
    check_entry(house, "固证测试 court.sd 法院")
    expect("a court must exist",
           house.sec.change_account("zhong", "move", role="judge", unit="鲁0000"), 400, "代字")
    check_invitation_by_command(house, config.with_name("court.sock"), "法官,鲁9902")
    house.ops.activate_account(rescue(house, "ops", house.sec, house.aud)[1],
                               "a phone was lost on Monday")
    expect("the platform's only approver is rescued", house.ops.call("GET", "accounts"), 200)
    chain.stop("court")
    assert run("make-master", "--replace", "--config", config, "--by", "test").returncode == 0
    chain.start_program("court", "court", config)
    expect("codes work under a new master key", clerk.sign_in().call("GET", "me"), 200)
    chain.stop("court")


def main():
    with Consortium() as chain:
        port = free_ports(2)
        bank, platform = chain.chain / "bank/config.yaml", chain.chain / "court-high/platform.yaml"
        for config, own in (bank, port), (platform, port + 1):
            config.write_text(config.read_text("utf-8") + f"pages_port: {own}\n", "utf-8")
        bank.write_text(bank.read_text("utf-8") + "recognition: nowhere\n", "utf-8")
        chain.start_all()
        check_open_mode(chain, bank, port)
        check_courts(chain, platform, port + 1)
        house = NamedAccounts(bank, database=chain.databases["bank"],
                              after_enrolment=lambda person: check_half_way(chain, bank, port,
                                                                            person))
        check("a second first run asks for nobody",
              run(*house.command, "begin", "--branch", "云汀分行").returncode == 0)
        check_mode_is_stored(chain, house, bank, port)
        house.sign_in_administrators(port)
        feng, li = check_former_accounts(house, bank), house.add_staff("li", "officer", "青棠支行")
        check_guessing(house, li)
        check_passwords(li)
        check_commands(chain, house, li)
        check_invitation_by_command(house, chain.socket, "经办,青棠支行")
        check_never_stuck(house, {"officer": li.sign_in(), "reviewer": feng} | {
            role: house.add_staff(role, role) for role in ("chief", "protection", "treasurer")})
        check_moving_and_leaving(house, feng)
        unused = check_staff_file(house)
        check_entry(house, "固证测试 ccb.sd 银行")
        check_passing_time(chain, house, li, unused)
        stored = b"".join(path.read_bytes() for path in [*house.database.files(),
                                                        chain.folder / "bank.log"])
        secrets = li.password, li.secret, unused["code"], li.headers["Cookie"].partition("=")[2]
        check("no secret is stored or logged", not any(s.encode() in stored for s in secrets))
    check.finish()


main()
