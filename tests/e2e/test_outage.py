#!/usr/bin/env python3
"""One PostgreSQL server is killed under pushes and filings, and started again: bank and platform
say so meanwhile, and go on by themselves. With `cuts` it is killed in the middle of single jobs,
lacks its standby, is set back, and is away at a start."""
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor

from support.bank.filing_bank import FilingBank
from support.consortium import PROGRAM, Checks, Consortium, run
from support.destruction import Office, order, records_by_matter, start_later
from support.evidence_client import repayment
from support.inbox import configure as configure_inbox, counts
from support.page_client import PageClient
from support.recovery.database_outage import (
    DatabaseOutageSetup, RetryingClients, check_no_filing_lost, check_no_record_lost, http_request)
from support.services.message_sinks import MockChatServer, write_secret_file
from support.waiting import until

from postgres import throw_away

check = Checks()
REPAYMENTS = "SELECT count(*) FROM business.record WHERE kind = 'loan.repayment'"


def check_refusals(chain, words):
    for door, (status, headers, body) in {
            "push API": http_request(chain.api_port, "/v1/evidence", repayment("REFUSED")),
            "court API": chain.filing_client().get("/v1/filings"),
            "sign-in": PageClient(chain.ports["bank"]).send_request("POST", "session",
                                                                    b'{"user": "ren"}')}.items():
        check(f"the {door} says 503, why, and when to come again",
              status == 503 and headers["Retry-After"] and words in body["detail"], body)


def check_kill(chain, server, chat):
    said = run("status", "--socket", chain.socket).stdout
    check("status names the primary", "PostgreSQL，主库 @guzheng" in said, said)
    pushers, filers = RetryingClients(chain.push_repayment, 4,
                                      0.01), RetryingClients(chain.file_suit, 1, 0.05)
    assert pushers.wait_for_acknowledgements(30) and filers.wait_for_acknowledgements(3)
    server.kill()
    check("both raise the alarm",
          until(lambda: chain.count_services_with_alarm("database_away") == 2),
          chain.fetch_metrics())
    check("and measure it", all("\nguzheng_database_outage_seconds " in text and
                                "outage_seconds 0\n" not in text for text in chain.fetch_metrics()))
    check("a message goes out", until(lambda: any("database_away" in t for t in chat.texts)))
    status = run("status", "--socket", chain.socket)
    check("status says it", status.returncode == 1 and "无法连接，已持续" in status.stdout, status)
    check_refusals(chain, "数据库暂时无法连接")
    answers = [person.send("session") for person in chain.people]
    check("pages are told to wait", {a[1].get("code") for a in answers} == {"database_outage"},
          answers)
    server.start()
    check("intake and filing go on",
          pushers.wait_for_acknowledgements() and filers.wait_for_acknowledgements(3))
    check("people are still signed in", chain.are_staff_sessions_alive())
    check_no_record_lost(check, chain, pushers)
    check("none twice", int(server.sql(REPAYMENTS, "bank")) == len(pushers.acknowledged))
    check_no_filing_lost(check, chain, filers)
    check("the alarm ends by itself",
          until(lambda: chain.count_services_with_alarm("database_away") == 0))
    lines = [line for name in chain.configs
             for line in (chain.folder / f"{name}.log").read_text().splitlines()
             if " warning " in line]
    check("the logs tell it, and are not flooded",
          len(lines) < 30 and sum("state=away" in line for line in lines) >= 2, lines)


def check_cut_read(chain, server, table, words):
    """Kills the server while a page's request waits in the query that has these words."""
    def has_query(event, text):
        return server.sql(f"SELECT 1 FROM pg_stat_activity WHERE wait_event = '{event}'"
                          f" AND query LIKE '%{text}%'")

    with ThreadPoolExecutor() as pool:
        pool.submit(server.sql, f"BEGIN; LOCK business.{table}; SELECT pg_sleep(300)", "bank")
        until(lambda: has_query("PgSleep", "pg_sleep"))
        answer = pool.submit(chain.people[0].send, "session")
        until(lambda: has_query("relation", words))
        server.kill()
    check(f"a page that was reading {table} is told to wait",
          answer.result()[1].get("code") == "database_outage", answer.result())
    server.start()
    check("and is still signed in afterwards", until(chain.are_staff_sessions_alive))


def cut(server, event, begin, when="true"):
    """Kills the server in the first such statement after begin(), and starts it again."""
    server.sql(f"""CREATE FUNCTION public.hang() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        IF pg_postmaster_start_time() < '{server.sql("SELECT now()")}' THEN PERFORM pg_sleep(300);
        END IF; RETURN NEW; END $$;
        CREATE TRIGGER hang BEFORE {event} FOR EACH ROW WHEN ({when})
        EXECUTE FUNCTION public.hang()""", "bank")
    begun = begin()
    assert until(lambda: server.sql("SELECT 1 FROM pg_stat_activity WHERE wait_event = 'PgSleep'"))
    server.kill()
    server.start()
    server.sql("DROP FUNCTION public.hang CASCADE", "bank")
    return begun


def check_cut_files(chain, server, inbox, done):
    def rows_of(number):
        return ("事件编号|合同编号|借据编号|还款时间|还本金额|还息金额|罚息金额|余额|复利金额|"
                f"还款渠道|付款账号|核心交易流水号\n{number}|HT-1|JJ-1|2026-03-05T09:30:00+08:00|"
                "1.00|1.00|0.00|9.00||||\n").encode("gb18030")

    def states():
        return server.sql("SELECT state FROM business.delivery ORDER BY id", "bank").split()

    name, reading, ren = "repayment_20260305_1.txt", "UPDATE ON business.batch", chain.people[0]
    (inbox / name).write_bytes(rows_of("INBOX"))
    cut(server, reading, (inbox / f"{name}.ok").touch)
    check("a file of the watched folder is read again", until((done / name).exists)
          and counts(done / f"{name}.result.csv")["accepted"] == 1)
    check("and its first reading is broken off", until(lambda: states() == ["6", "3"]), states())

    upload = ren.send_request("POST", "intake/uploads", b"{}").body["upload"]
    ren.send_request("POST", f"intake/files?upload={upload}&part=rows&number=1", rows_of("PAGE"),
                     "application/octet-stream")
    cut(server, reading, lambda: ren.ask(
        "intake/batches", {"upload": upload, "batches": [{"number": 1, "name": name}]}))
    check("a file of a page is read again", until(lambda: states()[2:] == ["3"]), states())

    (chain.folder / name).write_bytes(rows_of("COMMAND"))
    said = cut(server, reading, lambda: subprocess.Popen(
        [PROGRAM, "submit", "--socket", chain.socket, chain.folder / name],
        stderr=subprocess.PIPE, text=True)).communicate()[1]
    check("a command is told to come again", "重新提交" in said, said)
    check("and its file is broken off", until(lambda: states()[3:] == ["6"]), states())


def check_no_standby(chain, server):
    def require_standby(name):
        server.sql(f"ALTER SYSTEM SET synchronous_standby_names = '{name}';"
                   "SELECT pg_reload_conf()")

    pushers, filers = RetryingClients(chain.push_repayment, 2,
                                      0.05), RetryingClients(chain.file_suit, 1, 0.1)
    require_standby("nobody")
    check("commits that wait raise the alarm",
          until(lambda: chain.count_services_with_alarm("database_waits") == 2))
    check_refusals(chain, "等待备库")
    check("pages and status still read",
          chain.are_staff_sessions_alive() and chain.status()["records"])
    listed = run("account", "list", "--config", chain.configs["bank"])
    check("a command does not open it", listed.returncode and "备库" in listed.stderr, listed)
    require_standby("")
    check("it ends by itself",
          until(lambda: chain.count_services_with_alarm("database_waits") == 0))
    check_no_record_lost(check, chain, pushers)
    check_no_filing_lost(check, chain, filers)


def check_start(chain, server):
    def start_as_service():
        with open(chain.folder / "bank.log", "wb") as log:
            chain.children["bank"] = subprocess.Popen(
                ["sh", "-c", 'SYSTEMD_EXEC_PID=$$ exec "$@"', "sh", PROGRAM, "bank", "--config",
                 chain.configs["bank"]], stderr=log)
        return until(lambda: "the start waits" in chain.log("bank"))

    server.stop()
    check("a bank stops during an outage", chain.stop("bank") == 0)
    refused = run("bank", "--config", chain.configs["bank"])
    check("a start by hand is refused", refused.returncode and "数据库" in refused.stderr, refused)
    check("a service waits, and can be stopped", start_as_service() and chain.stop("bank") >= 0)
    assert start_as_service()
    server.start()
    chain.wait_ready()
    check("or runs once the server does", chain.log("bank").count("the start waits") == 1)


def check_set_back(chain, server):
    server.stop()
    older = shutil.copytree(server.data, server.folder / "older")
    server.start()
    assert until(lambda: chain.push_repayment("LOST")[1]) and until(
        lambda: chain.file_suit("LOST")[1])
    server.stop()
    shutil.rmtree(server.data)
    older.rename(server.data)
    server.start()
    check("a server that lacks a commit takes no other", until(
        lambda: chain.push_repayment("NEXT")[1] or chain.file_suit("NEXT")[1]
        or chain.count_services_with_alarm("database_set_back") == 2) is True)
    check_refusals(chain, "缺少已确认的内容")


def check_cut_filing():
    """The court drops the request, so that only the bank's own question can bring it on."""
    with throw_away() as server, Consortium() as chain:
        desk = FilingBank(chain)
        with open(desk.config, "a", encoding="utf-8") as config:
            config.write(f"database_url: {server.create_database('bank')}\n")
        desk.set_up()
        reference = desk.draft_and_approve_all()[0]
        desk.court.faults = ["drop_request"]
        cut(server, "UPDATE ON business.filing", lambda: desk.ask("yu", "file", reference),
            "OLD.due_s = 0 AND NEW.due_s > 0")
        assert desk.court.requests
        filing = desk.wait_for_filing_state(reference, "filed")
        check("a filing whose answer could not be stored is filed, once",
              filing["state"] == "filed" and len(desk.court.lines[reference]) == 1, filing)
        desk.court.close()


def check_cut_destruction():
    with throw_away() as server, Consortium() as chain, ThreadPoolExecutor() as threads:
        office = Office(chain, check)
        office.operators()
        with open(office.config, "a", encoding="utf-8") as config:
            config.write(f"database_url: {server.create_database('bank')}\n")
        chain.start_all()
        chain.submit(chain.batch(loans=2)[0])
        record = next(iter(records_by_matter(chain).values()))
        chain.stop_all()
        start_later(chain)
        first = cut(server, "UPDATE ON business.matter",
                    lambda: threads.submit(order, office, record)).result()
        check("a destruction that was cut off says so",
              "重新执行" in first.stderr and chain.has_alarm("destroy_unfinished"), first)
        assert until(lambda: chain.status()["records"])
        office.destroy(later=False)
        check("the same command ends its alarm", chain.has_no_alarm("destroy_unfinished"))
        chain.stop_all()
        state = office.fsck()
        check("and has destroyed that loan, and damaged no other",
              state.returncode == 0 and f"{record}: 已依法销毁" in state.stdout, state)


def main():
    has_cuts = sys.argv[1:] == ["cuts"]
    with throw_away({"fsync": "off"}) as server, DatabaseOutageSetup() as chain:
        chat, folders = MockChatServer(), configure_inbox(chain)
        write_secret_file(chain.folder / "chat", chat.url("wecom"))
        chain.configure("bank", f"chat_url_file: {chain.folder}/chat\nremind_every: 200ms\n"
                                "pages_url: https://suits.example/\n")
        for name in chain.configs:
            chain.configure(name, f"database_url: {server.create_database(name)}\n")
        chain.start_services()
        if has_cuts:
            check_cut_files(chain, server, *folders)
            check_no_standby(chain, server)
        else:
            check_kill(chain, server, chat)
            check_cut_read(chain, server, "session", "is_replaced")
            check_cut_read(chain, server, "staff_event", "LIMIT 20")
        check("nothing else has complained", not chain.non_database_log_errors(),
              chain.non_database_log_errors())
        if has_cuts:
            check_start(chain, server)
            check_set_back(chain, server)
        check("all stop when asked", set(chain.stop_all()) == {0})
    if has_cuts:
        check_cut_filing()
        check_cut_destruction()
    check.finish()


if __name__ == "__main__":
    main()
