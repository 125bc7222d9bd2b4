#!/usr/bin/env python3
"""A bank and a platform that begin on PostgreSQL: what check-config says of address, password and
server, and that each command works there or tells why it cannot."""
import json

from support.bank.case_commands import run_with_stdin
from support.consortium import count, free_ports, run
from support.court.court_client import CourtPlatform
from support.recovery.database_move import DatabaseMoveSetup, check, check_command_result

import postgres

PASSWORD = "a password for the test"
CARELESS = {"fsync": "off", "full_page_writes": "off", "log_error_verbosity": "default",
            "log_statement": "mod", "log_parameter_max_length": "-1",
            "synchronous_standby_names": "absent"}


def findings(house, *more):
    """Those about the database, as one text for each level."""
    report = json.loads(house.run("check-config", "--json", *more).stdout)
    return {level: " ".join(f"{f['row']} {f['cause']} {f['remedy']}" for f in report[level]
                            if "database" in f["row"] or "master" in f["row"])
            for level in ("defects", "unreachable", "warnings")}


def finds(what, found, level, *words):
    check(what, all(word in found[level] for word in words) and PASSWORD not in str(found), found)


def check_address(bank, port):
    secret = bank.folder / "password"

    def judged(url, *more):
        bank.config.write_text(f"database_url: {url}\ndatabase_password_file: password\n"
                               + bank.plain)
        return findings(bank, *more)

    url = f"postgresql://guzheng@127.0.0.1:{port}/bank"
    bank.server.sql(f"ALTER ROLE guzheng PASSWORD '{PASSWORD}'")
    finds("a missing password file", judged(url, "--offline"), "defects", "database_password_file")
    secret.write_text("wrong\n")
    secret.chmod(0o644)
    finds("one that others read", judged(url, "--offline"), "defects", "600")
    secret.chmod(0o600)
    finds("a wrong password", judged(url), "defects", "database_url")
    secret.write_text(PASSWORD + "\n")
    finds("no address", judged("mysql://127.0.0.1/bank", "--offline"), "defects", "database_url")
    finds("a password in it", judged(url.replace("@", f":{PASSWORD}@"), "--offline"), "defects",
          "database_url")
    finds("another's database", judged(url.replace("bank", "postgres")), "defects", "OWNER")
    found = judged(url)
    check("a good server only lacks a standby", not found["defects"] + found["unreachable"]
          and found["warnings"].count("database_url") == 1 and "备库" in found["warnings"], found)
    check_command_result("no keys to replace yet",
                         bank.run("make-master", "--replace", "--by", "test"), 1, "尚无数据库")
    check("neither has made tables",
          bank.server.sql("SELECT to_regnamespace('business')", "bank") == "")


def check_first_start(chain, bank, court):
    check_command_result("an account before the first start", run_with_stdin(
        "a long enough password", "account", "add", "--config", bank.config, "--name", "yu",
        "--person", "yu", "--branch", "青棠支行", "--role", "officer", "--by", "test"), 0)
    check_command_result("the platform's tables before its master key",
                         court.run("court", "account", "list"), 0)
    chain.start_all()
    chain.start_platform()
    check("records are taken", count(chain.submit(chain.batch(loans=1)[0]), "accepted") > 0)
    alarms = chain.status()["alarms"]
    check("no file is made or missed", not list(chain.chain.rglob("*.sqlite*"))
          and "disk_full" not in str(alarms), alarms)
    for house in (bank, court):
        found = findings(house)
        check(f"{house.name}: no defect beside the process", not found["defects"], found)
    chain.stop_all()
    check_command_result("fsck", bank.run("fsck"), 0, "(clean)")
    check_command_result("the account is there", bank.run("account", "list"), 0, "yu")


def check_short_moves(bank):
    """test_database_move.py has the long way."""
    check_command_result("to SQLite", bank.run_move_command("sqlite"), 0, "(moved)")
    bank.check_start_refused("on the server left", "请删除该行")
    bank.server.sql("UPDATE business.account SET person = 'xue'", "bank")
    check_command_result("other data is not overwritten", bank.run_move_command("postgres"), 1,
                         "(not empty)", "的 person")
    bank.server.sql("DROP DATABASE bank")
    bank.server.create_database("bank")
    check_command_result("to PostgreSQL", bank.run_move_command("postgres"), 0, "(moved)")
    check_command_result("where the account is", bank.run("account", "list"), 0, "yu")


def check_losses(court):
    master = court.config.with_name("platform-master.key")
    master.unlink()
    finds("a lost master key", findings(court), "defects", "勿新建")
    court.check_start_refused("without it", "(vault)")
    check("and no other is made", not master.exists())
    court.set_database_url(None)
    finds("a removed database_url", findings(court), "defects", "请恢复该行")
    court.check_start_refused("without it", "请恢复该行")
    check("and no file is made", not court.files[0].exists())


def check_absent_server(bank, port):
    finds("a server that is away", findings(bank), "unreachable", str(port))
    check("is not asked off line", not any(findings(bank, "--offline").values()))
    key = bank.folder / "keeper.pem"
    run("keygen", "--purpose", "backup", "--name", "keeper", "--out", key)
    for words, status in ((["fsck"], 2), (["hold", "list"], 1), (["account", "list"], 1),
                          (["make-master", "--replace", "--by", "test"], 1),
                          (["keepers", "recover", "--key", key, "--from", bank.folder], 1),
                          (["database", "move", "--to", "sqlite"], 1)):
        check_command_result(f"{words[0]} names it", bank.run(*words), status, str(port))


def main():
    port = free_ports(1)
    with postgres.throw_away(port=port) as server, CourtPlatform() as chain:
        bank = DatabaseMoveSetup("bank", chain.chain / "bank/config.yaml", chain.chain / "bank",
                                 server)
        court = DatabaseMoveSetup("court", chain.place / "platform.yaml", chain.place / "platform",
                                  server)
        for house in (bank, court):
            house.set_database_url(house.name)
        check_address(bank, port)
        check_first_start(chain, bank, court)
        check_short_moves(bank)
        check_losses(court)
        server.stop()
        check_absent_server(bank, port)
        server.settings.update(CARELESS)
        server.start()
        found = findings(bank)
        finds("a server that does not sync", found, "defects", "fsync")
        finds("and its other risks", found, "warnings", "full_page_writes", "log_error_verbosity",
              "log_parameter_max_length =", "均未连接")
    check.finish()


if __name__ == "__main__":
    main()
