#!/usr/bin/env python3
"""A bank on PostgreSQL is backed up, loses its disk and the server's under load, and comes back
with all that it has acknowledged. Until the journal is whole, its status does not say so."""
from support.consortium import Consortium, run
from support.destruction import said
from support.evidence_client import open_api
from support.recovery.journaled_service import check
from support.recovery.postgres_service import ServiceOnPostgres


def check_no_backup(bank, what, words):
    done = run("backup", "--config", bank.config, "--to", bank.shelf)
    check(f"{what}: no backup", done.returncode == 1 and words in said(done)
          and not list(bank.shelf.iterdir()), said(done))


def set_up(chain, bank):
    check_no_backup(bank, "without the right", "ALTER ROLE guzheng REPLICATION")
    check("a role that cannot see the receiver says so",
          bank.wait_for_journal_status("hidden", "all"))
    bank.grant_backup_rights()
    bank.server.create_database("others")
    check_no_backup(bank, "beside another's database", "others")
    bank.server.sql("DROP DATABASE others")
    check("no receiver: an alarm", bank.wait_for_journal_status("no_receiver", "all")
          and chain.has_alarm("journal_lacks_rows"), chain.status())
    bank.start_wal_receiver()
    older = bank.finish_wal_segment()
    bank.file = bank.back_up("backup", "--config", bank.config)
    check("it is sealed, and older WAL is gone",
          b"pg_control" not in bank.file.read_bytes() and not older.exists())
    check("never says 「不丢失记录」: while commits do not wait for the receiver",
          bank.wait_for_journal_status("trailing", "since")
          and "不丢失记录" not in run("status", "--socket", chain.socket).stdout, chain.status())
    bank.run_manual_section("WAL 接收服务")
    check("once they do, nothing would be lost",
          bank.wait_for_journal_status("synchronous", "nothing")
          and chain.has_no_alarm("journal_lacks_rows"), chain.status())


def main():
    with Consortium() as chain, \
            ServiceOnPostgres(chain, "bank", chain.chain / "bank/config.yaml") as bank:
        open_api(chain)
        set_up(chain, bank)
        middle = bank.finish_wal_segment()
        checked = run("backup", "check", bank.file, "--config", bank.config)
        check("the check reads the backup's one original, not the server's two",
              "、1 个原件" in checked.stdout, said(checked))
        bank.fail_while_pushing(30, bank.destroy_database_server, bank.kill_and_delete_bank)
        aside = middle.rename(chain.folder / "aside")
        bank.check_restore_refused("a segment is missing", "WAL 有缺口", "--journal", bank.far)
        aside.rename(middle)
        for more in ([], ["--files-only"]):
            trial = bank.restore(bank.file, chain.folder / f"trial-{len(more)}", *more)
            check(f"a restore that forgets the journal warns {more}", trial.returncode == 0
                  and "--without-journal" in said(trial), said(trial))
        bank.run_manual_section("应用主机和数据库都损坏")
        bank.start_restored_server(bank.home)
        bank.run_manual_section("启动前的步骤")
        bank.check_nothing_lost()
    check.finish()


if __name__ == "__main__":
    main()
