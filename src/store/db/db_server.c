#include "store/db/db_server.h"

#include <unistd.h>

#include "base/refusal.h"
#include "host/host.h"
#include "store/db/migration.h"
#include "store/db/pg_lock_holder.h"
#include "store/db/pg_read_connections.h"
#include "store/db/pg_schema.h"
#include "store/db/pg_transaction.h"

static enum gz_err report_database_url_error(struct buf *why, enum gz_err e, const char *sentence)
{
    return refuse_all(why, e, "database_url：", sentence, "\n");
}

/* Checks the database's encoding, collation and ownership. Texts must sort bytewise, as on SQLite,
 * because range queries and cursors depend on that. */
static enum gz_err check_encoding_and_privileges(struct pg_link *link, struct buf *why)
{
    static const char sql[] =
        "SELECT current_setting('server_encoding') = 'UTF8' AND datlocprovider <> 'i' AND"
        " datcollate IN ('C', 'POSIX'), has_database_privilege(oid, 'CREATE')"
        " FROM pg_database WHERE datname = current_database()";
    DEFER(pg_result_free) PGresult *r = NULL;
    TRY(pg_link_run_sql(link, sql, &r));
    if (PQgetvalue(r, 0, 0)[0] != 't')
        return report_database_url_error(
            why, GZ_MALFORMED,
            "库的编码须是 UTF8，排序须是 C。请这样建库：CREATE DATABASE 库名"
            " OWNER 账号 TEMPLATE template0 ENCODING 'UTF8' LOCALE 'C'");
    if (PQgetvalue(r, 0, 1)[0] == 't') return GZ_OK;
    return report_database_url_error(why, GZ_DENIED,
                                     "账号须是库的属主：ALTER DATABASE 库名 OWNER TO 账号");
}

/* Checks that no other installation of this program is connected to the database. A test copy
 * restored from a backup has the production database's URL and password, and local lock files
 * cannot keep it away from a remote server. Sessions that are waiting for PostgreSQL's standby are
 * ignored, because their process may already have exited. */
static enum gz_err check_no_other_installation(struct pg_link *link, struct buf *why)
{
    static const char sql[] =
        "SELECT application_name FROM pg_stat_activity WHERE datname = current_database()"
        " AND application_name LIKE 'guzheng of %' AND wait_event IS DISTINCT FROM 'SyncRep'"
        " AND application_name <> current_setting('application_name')";
    DEFER(pg_result_free) PGresult *r = NULL;
    TRY(pg_link_run_sql(link, sql, &r));
    if (PQntuples(r) == 0) return GZ_OK;
    return refusef(why, GZ_CONFLICT,
                   "database_url：另一台机器或另一个目录正在使用该库 (%s)。演练请改用其他库；"
                   "如需接替，请先将其关停，稍后重试\n",
                   PQgetvalue(r, 0, 0));
}

/* Waits until no other installation is connected to the database. After a takeover, the previous
 * process's sessions take a moment to end. */
static enum gz_err wait_for_other_installations_to_end(struct pg_link *link, struct buf *why)
{
    enum { PAUSE_US = 100 * 1000 };
    const int64_t until_ms = clock_monotonic_ms() + (link->lease_epoch == 0 ? 0 : DB_BUSY_MS);
    for (const size_t before = why->n;; why->n = before) {
        const enum gz_err e = check_no_other_installation(link, why);
        if (e != GZ_CONFLICT || clock_monotonic_ms() >= until_ms) return e;
        (void)usleep(PAUSE_US);
    }
}

static enum gz_err attach_identity_database(struct db *db)
{
    TRY(db_new(&schema_identity, &db->identity));
    db->identity->link = db->link;
    db->identity->turn = write_turn_share(db->turn);
    return GZ_OK;
}

static enum gz_err create_tables_if_missing(struct db *db)
{
    uint64_t owner = 0;
    DB_BEGIN(db);
    TRY(pg_schema_application_id(
        db, &owner)); /* Another process may have created the tables meanwhile. */
    if (owner == 0) TRY(pg_schema_create_tables(db));
    return db_commit(db);
}

static enum gz_err create_or_check_schema(struct db *db, enum db_access access)
{
    uint64_t owner = 0;
    TRY(pg_schema_application_id(db, &owner));
    if (owner == 0) {
        TRY(access == DB_MAKE ? create_tables_if_missing(db) : GZ_MISSING);
        TRY(pg_schema_application_id(db, &owner));
    }
    if (owner != db->schema->application_id) return GZ_CORRUPT;
    TRY(migration_check(db));
    TRY(migration_check(db->identity));
    if (access == DB_LOOK) return GZ_OK;
    TRY(pg_await_standby_caught_up(db->link));
    db->link->is_patient = true;
    TRY(migration_run(db->identity));
    TRY(migration_run(db));
    db->link->is_patient = false;
    return GZ_OK;
}

static const char *database_open_error_message(enum gz_err e)
{
    switch (e) {
    case GZ_CORRUPT: return "库中是另一种进程的表，或已损坏：银行和法院平台须分别使用不同的库";
    case GZ_CONFLICT: return DB_NEWER_ADVICE;
    case GZ_BUSY:
        return "主库的提交未获确认：请检查同步备库（或 pg_receivewal）是否在运行，"
               "以及是否有其他进程长时间占用数据库";
    default: return "PostgreSQL 拒绝了建表或读表：原因见日志的上一行";
    }
}

enum gz_err db_server_open(const struct db_server *server, enum db_kind kind, enum db_access access,
                           struct db **out, struct buf *why)
{
    DEFER(db_close) struct db *db = NULL;
    const size_t               before = why->n;
    struct db_server           own = *server;
    assert(kind != DB_OF_IDENTITY);
    if (access == DB_LOOK) own.home[0] = 0;
    TRY(db_new(kind == DB_OF_BANK ? &schema_bank : &schema_court, &db));
    TRY(pg_link_open(&own, &db->link, why));
    db->has_opened_server = true;
    TRY(write_turn_new(&db->turn));
    TRY(attach_identity_database(db));
    enum gz_err e = check_encoding_and_privileges(db->link, why);
    if (e == GZ_OK && own.home[0] != 0) e = wait_for_other_installations_to_end(db->link, why);
    if (e == GZ_OK) e = create_or_check_schema(db, access);
    if (e != GZ_OK)
        return e == GZ_MISSING || why->n > before
                   ? e
                   : report_database_url_error(why, e, database_open_error_message(e));
    *out = db;
    db = NULL;
    return GZ_OK;
}

enum gz_err db_server_open_reader(const struct db *db, struct pg_read_connections *all,
                                  struct db **out)
{
    DEFER(db_close) struct db *other = NULL;
    TRY(db_new(db->schema, &other));
    TRY(all == NULL ? pg_link_open_second_connection(db->link, &other->link)
                    : pg_link_open_reader(db->link, all, &other->link));
    other->turn = write_turn_share(db->turn);
    TRY(attach_identity_database(other));
    *out = other;
    other = NULL;
    return GZ_OK;
}

enum gz_err db_server_open_beside(const struct db *db, struct db **out)
{
    return db_server_open_reader(db, NULL, out);
}

bool db_is_on_server(const struct db *db)
{
    return db->writer->link != NULL;
}

enum gz_err db_exit_if_standby_has_taken_over(struct db *db)
{
    if (!db_is_on_server(db) || db->writer->link->lease_epoch == 0) return GZ_OK;
    DB_BEGIN(db);
    return db_commit(db);
}

void db_server_look_for_lock_holder(struct db *db)
{
    struct db *reader = NULL;
    if (!db_is_on_server(db) || !pg_primary_has_lock_timed_out(db->writer->link->primary)) return;
    if (db_borrow(db, &reader) != GZ_OK) return;
    pg_lock_holder_look_for_blocker(reader->link, db->writer->link);
    db_give_back(db);
}

struct db_server_health db_server_health(const struct db *db)
{
    if (!db_is_on_server(db)) return (struct db_server_health){.state = DB_SERVER_HEALTHY};
    return pg_primary_health(db->writer->link->primary);
}
