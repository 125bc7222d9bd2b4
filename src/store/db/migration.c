#include "store/db/migration.h"

#include "host/host.h"
#include "store/db/db_server.h"
#include "store/db/pg_schema.h"
#include "store/db/schema_step.h"
#include "store/db/sql_functions.h"
#include "store/db/sql_query_helpers.h"

static const char create_migration[] = "CREATE TABLE IF NOT EXISTS migration ("
                                       " version INTEGER PRIMARY KEY CHECK (version > 0),"
                                       " applied_ms INTEGER NOT NULL"
                                       ") STRICT;";

/* The steps that no program has served yet, and how many steps the program before them knows.
 * Releases up to 0.2.3517 read it too: they refuse a later step that has no row here. */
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

static bool has_format_table(const struct db *db, uint64_t version)
{
    for (size_t i = 0; i < version && i < migration_newest(db); i++)
        if (db->schema->steps[i] == schema_stored_format) return true;
    return false;
}

enum gz_err migration_check(struct db *db)
{
    const uint64_t own = migration_newest(db);
    uint64_t       version = 0, format = 0, unserved = 0;
    TRY(migration_version(db, &version));
    if (version == 0) return GZ_CORRUPT;
    if (has_format_table(db, version))
        TRY(read_number(db, "SELECT format FROM stored_format", &format));
    if (format > db->schema->format) return GZ_CONFLICT;
    if (version <= own) return GZ_OK;
    TRY(DB_VALUE(&unserved, db,
                 "SELECT count(*) FROM migration_fit WHERE version > ?1 AND oldest = ?1", own));
    return unserved == version - own ? GZ_OK : GZ_CONFLICT;
}

static enum gz_err write_mark(struct db *db)
{
    TRY(DB_RUN(db, "UPDATE stored_format SET format = ?1 WHERE format < ?1", db->schema->format));
    return DB_RUN(db, "DELETE FROM migration_fit WHERE version <= ?", migration_newest(db));
}

enum gz_err migration_mark_served(struct db *db)
{
    static const char unmarked[] = "SELECT 1 FROM stored_format WHERE format < ? OR EXISTS"
                                   " (SELECT 1 FROM migration_fit WHERE version <= ?)";
    bool              is_unmarked = false;
    TRY(DB_HAS_ROW(&is_unmarked, db, unmarked, db->schema->format, migration_newest(db)));
    if (!is_unmarked) return GZ_OK;
    DB_BEGIN(db);
    TRY(write_mark(db));
    return db_commit(db);
}

static enum gz_err run_script(struct db *db, const char *sql)
{
    if (db_is_on_server(db)) return pg_schema_run(db, bytes_str(sql));
    return db_error(db, sqlite3_exec(db->c, sql, NULL, NULL, NULL));
}

/* A second attempt at an upgrade still leads back to the program before the first. */
static enum gz_err note_fit(struct db *db, uint64_t version)
{
    uint64_t oldest = 0;
    TRY(schema_step_check(db->schema->steps[version - 1]));
    TRY(run_script(db, create_fit));
    TRY(read_number(db, "SELECT coalesce(min(oldest), 0) FROM migration_fit", &oldest));
    return DB_RUN(db, "INSERT INTO migration_fit (version, oldest) VALUES (?, ?)", version,
                  oldest != 0 ? oldest : version - 1);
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
    const bool is_new = version == 0;
    if (is_new) {
        TRY(run_script(db, db->schema->set_application_id));
        TRY(run_script(db, create_migration));
    }
    while (version < migration_newest(db)) TRY(run_step(db, ++version));
    if (is_new && has_format_table(db, version)) TRY(write_mark(db));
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
