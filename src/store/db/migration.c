#include "store/db/migration.h"

#include "host/host.h"
#include "store/db/db_server.h"
#include "store/db/pg_schema.h"
#include "store/db/schema_step.h"
#include "store/db/sql_functions.h"

static const char create_migration[] = "CREATE TABLE IF NOT EXISTS migration ("
                                       " version INTEGER PRIMARY KEY CHECK (version > 0),"
                                       " applied_ms INTEGER NOT NULL"
                                       ") STRICT;";

/* Of each step behind the early ones: how many steps a program has to know to go on after it. */
static const char create_fit[] = "CREATE TABLE IF NOT EXISTS migration_fit ("
                                 " version INTEGER PRIMARY KEY, oldest INTEGER NOT NULL) STRICT;";

uint64_t migration_newest(const struct db *db)
{
    return db->schema->steps_n;
}

static enum gz_err read_number(struct db *db, const char *sql, uint64_t *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    const enum gz_err e = statement_row(&q);
    if (e == GZ_MISSING) return GZ_CORRUPT;
    TRY(e);
    *out = column_u64(&q, 0);
    return GZ_OK;
}

enum gz_err migration_version(struct db *db, uint64_t *version)
{
    static const char last[] = "SELECT coalesce(max(version), 0) FROM migration";
    uint64_t          tables = 0, ours = 0, application = 0;
    if (db_is_on_server(db)) return read_number(db, last, version);
    TRY(read_number(db, "SELECT count(*) FROM sqlite_schema", &tables));
    TRY(read_number(db, "SELECT count(*) FROM sqlite_schema WHERE name = 'migration'", &ours));
    TRY(read_number(db, "PRAGMA application_id", &application));
    *version = 0;
    if (tables == 0) return GZ_OK;
    if (ours != 1 || application != db->schema->application_id) return GZ_CORRUPT;
    return read_number(db, last, version);
}

static enum gz_err has_fits(struct db *db, uint64_t *out)
{
    static const char in_file[] = "SELECT count(*) FROM sqlite_schema WHERE name = 'migration_fit'";
    *out = 1; /* a server has only seen programs that note them */
    return db_is_on_server(db) ? GZ_OK : read_number(db, in_file, out);
}

enum gz_err migration_check(struct db *db)
{
    static const char sql[] =
        "SELECT count(*) FROM migration_fit WHERE version > ?1 AND oldest <= ?1";
    DEFER(statement_end) struct statement q = {0};
    uint64_t                              version = 0, fits = 0;
    TRY(migration_version(db, &version));
    if (version <= migration_newest(db)) return version == 0 ? GZ_CORRUPT : GZ_OK;
    TRY(has_fits(db, &fits));
    if (!fits) return GZ_CONFLICT;
    TRY(statement_read(db, sql, &q));
    bind_u64(&q, migration_newest(db));
    TRY(statement_row(&q));
    return column_u64(&q, 0) == version - migration_newest(db) ? GZ_OK : GZ_CONFLICT;
}

static enum gz_err run_script(struct db *db, const char *sql)
{
    if (db_is_on_server(db)) return pg_schema_run(db, bytes_str(sql));
    return db_error(db, sqlite3_exec(db->c, sql, NULL, NULL, NULL));
}

static enum gz_err note_fit(struct db *db, uint64_t version)
{
    DEFER(statement_end) struct statement q = {0};
    uint64_t                              oldest = 0;
    TRY(schema_step_check(db->schema, version, &oldest));
    TRY(run_script(db, create_fit));
    TRY(statement_write(db, "INSERT INTO migration_fit (version, oldest) VALUES (?, ?)", &q));
    bind_u64(&q, version);
    bind_u64(&q, oldest);
    return statement_run(&q, NULL);
}

static enum gz_err run_step(struct db *db, uint64_t version)
{
    DEFER(statement_end) struct statement q = {0};
    const struct time                     now = clock_now();
    if (version > db->schema->early_n) TRY(note_fit(db, version));
    TRY(run_script(db, db->schema->steps[version - 1]));
    TRY(statement_write(db, "INSERT INTO migration (version, applied_ms) VALUES (?, ?)", &q));
    bind_u64(&q, version);
    bind_i64(&q, now.s * 1000 + now.ns / 1000000);
    return statement_run(&q, NULL);
}

/* A step may put a table in another's place, whose rows others refer to. */
static enum gz_err set_foreign_keys(struct db *db, bool on)
{
    const char *sql = on ? "PRAGMA foreign_keys = ON" : "PRAGMA foreign_keys = OFF";
    return db_error(db, sqlite3_exec(db->c, sql, NULL, NULL, NULL));
}

static enum gz_err run_steps(struct db *db)
{
    DEFER(db_rollback) struct db *open = db;
    uint64_t                      version = 0;
    TRY(db_begin(open));
    TRY(migration_version(db, &version)); /* another process may have been first */
    if (version == 0) {
        TRY(run_script(db, db->schema->set_application_id));
        TRY(run_script(db, create_migration));
    }
    while (version < migration_newest(db)) TRY(run_step(db, ++version));
    return db_commit(open);
}

enum gz_err migration_run(struct db *db)
{
    uint64_t version = 0;
    TRY(migration_version(db, &version));
    if (version >= migration_newest(db)) return migration_check(db);
    if (db_is_on_server(db)) return run_steps(db);
    TRY(sql_functions_add(db));
    TRY(set_foreign_keys(db, false));
    const enum gz_err e = run_steps(db), after = set_foreign_keys(db, true);
    return e == GZ_OK ? after : e;
}
