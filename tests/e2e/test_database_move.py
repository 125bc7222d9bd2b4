#!/usr/bin/env python3
"""A bank and the courts' platform move to PostgreSQL and back, with a suit filed before, between
and after. Neither starts on the wrong side, and a move that is refused or killed does no harm."""
import contextlib
import sqlite3

from support.bank.case_commands import CaseCommands
from support.consortium import Consortium
from support.court.court_services import CourtServices, draft_and_approve_all, file_and_accept_suits
from support.recovery.database_move import DatabaseMoveSetup, check, check_command_result

import postgres


# Keys that PostgreSQL takes only in another form, in which they have another order.
ODD_NAMES = [b"a", b"a\0", b"a\x01", "甲".encode("gbk"), "甲".encode(), "\U0010ff41".encode()]
SHAPE = """SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint WHERE contype = 'f'
           UNION ALL SELECT tgname, tgenabled::text FROM pg_trigger WHERE NOT tgisinternal
           ORDER BY 1, 2"""


def check_way_there(bank):
    with contextlib.closing(sqlite3.connect(bank.files[0])) as db, db:
        db.executemany("INSERT INTO robot (name, seen_ms, browser)"
                       " VALUES (CAST(? AS TEXT), -1, '')", [(name,) for name in ODD_NAMES])
    bank.check_start_refused("with database_url merely added", "move --to postgres")
    with bank.stall_then_kill_move("postgres"):
        check_command_result("no second move meanwhile", bank.run_move_command("postgres"), 1,
                             "(in use)")
    check("a killed move leaves no row",
          bank.server.sql("SELECT count(*) FROM business.record", "trial") == "0")
    bank.check_start_refused("after a killed move", "move --to postgres")
    shape = bank.server.sql(SHAPE, "trial")
    original, away = next(bank.folder.glob("identity/??/*")), bank.folder / "away"
    original.rename(away)
    check_command_result("a lost original stops it", bank.run_move_command("postgres"), 1,
                         "original_lost")
    check_command_result("unless that is accepted",
                         bank.run_move_command("postgres", "--with-damage"), 0, "(moved)")
    away.rename(original)
    check("foreign keys and triggers are back", bank.server.sql(SHAPE, "trial") == shape != "")
    bank.note.write_text("sqlite\n")
    check_command_result("killed right after its commit, it is finished",
                         bank.run_move_command("postgres"), 0, "(moved)")
    check_command_result("once more does nothing", bank.run_move_command("postgres"), 0,
                         "(there already)")


def check_comparison(bank):
    flip = "UPDATE identity.identity_part SET link = set_bit(link, 9, 1 - get_bit(link, 9))"
    for change, undo, words in (
            (f"{flip} WHERE id = 7", f"{flip} WHERE id = 7", "第 7 行的 link"),
            ("UPDATE identity.swept SET part_id = part_id + 4294967296",
             "UPDATE identity.swept SET part_id = part_id - 4294967296", "part_id"),
            ("INSERT INTO identity.orphan VALUES (1, 1, 1)", "DELETE FROM identity.orphan",
             "SQLite 0 行，PostgreSQL 1 行"),
            ("ALTER TABLE business.suit ADD extra text", "ALTER TABLE business.suit DROP extra",
             "suit.extra")):
        bank.server.sql(change, "trial")
        check_command_result(f"a change is found: {words}", bank.run("database", "compare"), 1,
                             words)
        bank.server.sql(undo, "trial")
    check_command_result("and none where there is none", bank.run("database", "compare"), 0,
                         "(same)")


def check_way_back(bank):
    before = bank.read_all_sqlite_rows()
    bank.remove_sqlite_files()
    with bank.stall_then_kill_move("sqlite"):
        check_command_result("no command meanwhile", bank.run("hold", "list"), 1, "(being moved)")
    bank.set_database_url(None)
    bank.check_start_refused("on the files of a killed move", "move --to sqlite")
    bank.set_database_url("trial")
    check_command_result("the way back", bank.run_move_command("sqlite"), 0, "(moved)")
    check("every value is as it was", bank.read_all_sqlite_rows() == before)
    with contextlib.closing(sqlite3.connect(bank.files[0])) as db, db:
        db.execute("DELETE FROM robot")


def move_there(house):
    house.set_database_url(house.name)
    check_command_result(f"{house.name}: to PostgreSQL", house.run_move_command("postgres"), 0,
                         "(moved)", "损坏 0 条")
    for database, what, word in ((None, "on the files left", "move --to sqlite"),
                                 ("empty", "on an empty database", "为空")):
        house.set_database_url(database)
        house.check_start_refused(what, word)
    house.set_database_url(house.name)
    check_command_result("new master keys", house.run("make-master", "--replace", "--by", "test"),
                         0)


def check_sides_left(bank):
    bank.set_database_url("trial")
    bank.check_start_refused("on a server that was left earlier", "(moved away)")
    bank.set_database_url(None)
    check_command_result("fsck does not take the files for the data", bank.run("fsck"), 2,
                         "PostgreSQL")
    bank.note.write_text("sqlite\n")
    check_command_result("the new master keys do not open them", bank.run("fsck"), 1,
                         "cannot be opened")
    bank.set_database_url("bank")
    check_command_result("they are not moved over the server's data",
                         bank.run_move_command("postgres"), 1, "(not moved)")
    bank.note.write_text("postgres\n")
    check_command_result("fsck on the server", bank.run("fsck"), 0, "损坏 0 条")


def move_back(house):
    check_command_result(f"{house.name}: older files are not overwritten",
                         house.run_move_command("sqlite"), 1, "(not empty)")
    house.remove_sqlite_files()
    check_command_result(f"{house.name}: to SQLite", house.run_move_command("sqlite"), 0, "(moved)",
                         "损坏 0 条")
    house.check_start_refused("on the server left", "请删除该行")
    house.set_database_url(None)


def main():
    with postgres.throw_away() as server, Consortium() as chain:
        courts, desk = CourtServices(chain), CaseCommands(chain)
        courts.start("cases")
        courts.start("court")
        desk.set_up()
        references = draft_and_approve_all(desk)
        bank = DatabaseMoveSetup("bank", desk.config, desk.config.parent, server)
        court = DatabaseMoveSetup("court", courts.place / "platform.yaml",
                                  courts.place / "platform", server)

        def file_suits(n):
            if "court" not in chain.children:
                courts.start("court")
            chain.start_all()
            told = file_and_accept_suits(desk, courts, references[:n])
            check(f"{n} suits have their numbers",
                  len({suit.get("case_number") for suit in told.values()} - {None}) == n, told)

        def stop_houses(to):
            check_command_result("no move while it runs", bank.run_move_command(to), 1, "(in use)")
            chain.stop("court")
            chain.stop("bank")

        file_suits(1)
        check_command_result("no move without an address", bank.run_move_command("postgres"), 1,
                             "database_url")
        check_command_result("nor to another engine", bank.run_move_command("oracle"), 2, "usage")
        bank.set_database_url("trial")
        stop_houses("postgres")
        check_way_there(bank)
        check_comparison(bank)
        check_way_back(bank)
        move_there(bank)
        move_there(court)
        check_sides_left(bank)
        file_suits(2)
        stop_houses("sqlite")
        move_back(bank)
        move_back(court)
        file_suits(3)
    check.finish()


if __name__ == "__main__":
    main()
