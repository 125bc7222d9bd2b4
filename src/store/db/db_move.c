/* SQL in this file that works on only one database engine begins with a space. The space tells the
 * test that prepares every statement on both engines to skip it. */
#include "store/db/db_move.h"

#include <inttypes.h>
#include <stdio.h>

#include "base/refusal.h"
#include "store/db/db_move_table_cursor.h"
#include "store/db/db_server.h"
#include "store/db/migration.h"
#include "store/db/pg_reconnecting_link.h"

enum { STORES = 2, SQL_SIZE = 1024 };

/* The state of one traversal of all tables while data is moved between SQLite and PostgreSQL.
 * `from` and `to` are the source and target of the schema being processed: the business or the
 * identity data. */
struct db_move_traversal_state {
    const struct db_move            *move;
    struct db_move_schema_connection from, to;
    uint64_t                         tables, rows, total_rows;
    bool                             target_has_data, differs;
};

static struct db_move_schema_connection make_schema_connection(struct db *db, size_t schema_index,
                                                               struct buf *why)
{
    struct db_move_schema_connection s = {.schema = schema_index == 0 ? "business" : "identity",
                                          .why = why};
    if (db_is_on_server(db)) s.postgres = pg_link_raw_connection(db);
    else s.sqlite = (schema_index == 0 ? db : db->identity)->c;
    return s;
}

static void select_business_or_identity_schema(struct db_move_traversal_state *p,
                                               size_t                          schema_index)
{
    p->from = make_schema_connection(p->move->from, schema_index, p->move->why);
    p->to = make_schema_connection(p->move->to, schema_index, p->move->why);
}

static const struct db_move_schema_connection *get_sqlite_connection_of_move(
    const struct db_move_traversal_state *p)
{
    return p->from.sqlite != NULL ? &p->from : &p->to;
}

static const struct db_move_schema_connection *get_postgres_connection_of_move(
    const struct db_move_traversal_state *p)
{
    return p->from.sqlite != NULL ? &p->to : &p->from;
}

typedef enum gz_err table_visit(struct db_move_traversal_state *p, const struct db_move_table *t);

static enum gz_err visit_tables_of_current_schema(struct db_move_traversal_state *p,
                                                  table_visit                    *visit)
{
    struct db_move_table t = {0};
    enum gz_err          e;
    while ((e = db_move_next_table(get_sqlite_connection_of_move(p), &t)) == GZ_OK)
        TRY(visit(p, &t));
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err visit_business_and_identity_tables(struct db_move_traversal_state *p,
                                                      table_visit                    *visit)
{
    for (size_t i = 0; i < STORES; i++) {
        select_business_or_identity_schema(p, i);
        TRY(visit_tables_of_current_schema(p, visit));
    }
    return GZ_OK;
}

static enum gz_err count_source_table_rows(struct db_move_traversal_state *p,
                                           const struct db_move_table     *t)
{
    uint64_t rows = 0;
    TRY(db_move_count_table_rows(&p->from, t, &rows));
    p->tables++;
    p->total_rows += rows;
    return GZ_OK;
}

static enum gz_err read_source_row(struct db_move_traversal_state *p, struct db_move_cursor *r)
{
    TRY(db_move_cursor_read_row(r));
    if (!r->is_at_end && (++p->rows % DB_MOVE_PROGRESS_ROWS == 0 || p->rows == p->total_rows))
        p->move->progress(p->move->ctx, p->rows, p->total_rows);
    return GZ_OK;
}

/* Runs a query on PostgreSQL's system catalogue. In the query, `store.id` is the OID of the schema
 * being moved. */
static enum gz_err query_pg_catalog(const struct db_move_schema_connection *s, const char *query,
                                    struct buf *answer)
{
    char      sql[SQL_SIZE];
    const int n = snprintf(sql, sizeof sql, " WITH store AS (SELECT '%s'::regnamespace AS id)%s",
                           s->schema, query);
    assert(n < SQL_SIZE);
    return db_move_run_sql(s, sql, answer);
}

/* Rejects a source database that a newer release has upgraded. Otherwise the copy would mark schema
 * migrations as done in the target, although they never ran there. */
static enum gz_err refuse_newer_schema(struct db *db, struct buf *why)
{
    uint64_t version = 0;
    TRY(migration_version(db, &version));
    if (version <= migration_newest(db)) return GZ_OK;
    return refuse(why, GZ_CONFLICT, "数据库已由更新的 guzheng 升级：请用该版本执行 (newer)\n");
}

/* Checks that both sides have the same tables and columns. An administrator may have added some
 * that the move would lose. */
static enum gz_err compare_table_definitions(const struct db_move_traversal_state *p)
{
    static const char of_file[] =
        " SELECT t.name || '.' || c.name || char(10) FROM sqlite_schema t,"
        " pragma_table_info(t.name) c WHERE t.type = 'table' AND t.name NOT GLOB 'sqlite_*'"
        " ORDER BY t.name, c.cid";
    static const char of_server[] =
        " SELECT relname || '.' || attname || chr(10) FROM store, pg_class t, pg_attribute"
        " WHERE relnamespace = store.id AND relkind = 'r' AND attrelid = t.oid AND attnum > 0"
        " AND NOT attisdropped ORDER BY relname, attnum";
    DEFER(buf_fini) struct buf file = {0}, server = {0};
    TRY(db_move_run_sql(get_sqlite_connection_of_move(p), of_file, &file));
    TRY(query_pg_catalog(get_postgres_connection_of_move(p), of_server, &server));
    for (struct bytes a = buf_bytes(&file), b = buf_bytes(&server); a.n + b.n > 0;) {
        struct bytes sqlite_column = BYTES_LIT("（无）"), postgres_column = sqlite_column;
        (void)bytes_take_line(&a, &sqlite_column);
        (void)bytes_take_line(&b, &postgres_column);
        if (bytes_eq(sqlite_column, postgres_column)) continue;
        return refusef(p->move->why, GZ_CONFLICT,
                       "两边 %s 的表或列不同，SQLite 是 %.*s 之处，PostgreSQL 是 %.*s："
                       "请先移走自行添加的表和列\n",
                       p->from.schema, (int)sqlite_column.n, sqlite_column.p,
                       (int)postgres_column.n, postgres_column.p);
    }
    return GZ_OK;
}

/* Disables triggers and foreign keys in the SQLite target, which must be done outside a
 * transaction. Merely deferring the foreign keys would be slow, since SQLite would scan a child
 * table for each parent row. db_check verifies the keys once after the copy. */
static enum gz_err disable_sqlite_triggers_and_fkeys(const struct db_move *m)
{
    for (size_t i = 0; i < STORES; i++) {
        const struct db_move_schema_connection s = make_schema_connection(m->to, i, m->why);
        (void)sqlite3_db_config(s.sqlite, SQLITE_DBCONFIG_ENABLE_TRIGGER, 0, NULL);
        TRY(db_move_run_sql(&s, "PRAGMA foreign_keys = OFF", NULL));
    }
    return GZ_OK;
}

enum gz_err db_move_begin(const struct db_move *m)
{
    struct db_move_traversal_state p = {.move = m};
    assert(db_is_on_server(m->from) != db_is_on_server(m->to));
    TRY(refuse_newer_schema(m->from, m->why));
    TRY(refuse_newer_schema(m->from->identity, m->why));
    if (!db_is_on_server(m->to)) TRY(disable_sqlite_triggers_and_fkeys(m));
    TRY(db_begin(m->from));
    TRY(db_begin(m->to));
    for (size_t i = 0; i < STORES; i++) {
        select_business_or_identity_schema(&p, i);
        TRY(compare_table_definitions(&p));
    }
    /* Turns off PostgreSQL's TCP timeout for this transaction. While SQLite sorts or waits for its
     * disk, this process may not read from the PostgreSQL connection for a long time. */
    return db_move_run_sql(get_postgres_connection_of_move(&p), "SET LOCAL tcp_user_timeout = 0",
                           NULL);
}

/* --- Copying the rows to the target database -------------------------------------------------- */

/* Sets p->target_has_data if the target database already has rows in table `t`. Only four tables
 * are checked, which are empty in a new database and fill as soon as it is used. That is enough,
 * because only accounts can be written before the row in vault_state. */
static enum gz_err detect_existing_data_in_target(struct db_move_traversal_state *p,
                                                  const struct db_move_table     *t)
{
    static const char *const signs[] = {"account", "identity_part", "record", "vault_state"};
    uint64_t                 rows = 0;
    for (size_t i = 0; i < COUNT_OF(signs); i++)
        if (strcmp(t->name, signs[i]) == 0) TRY(db_move_count_table_rows(&p->to, t, &rows));
    p->target_has_data |= rows > 0;
    return GZ_OK;
}

static enum gz_err copy_table(struct db_move_traversal_state *p, const struct db_move_table *t)
{
    DEFER(db_move_cursor_fini) struct db_move_cursor from = {.store = &p->from, .table = t};
    DEFER(db_move_cursor_fini) struct db_move_cursor to = {.store = &p->to, .table = t};
    TRY(db_move_cursor_begin_writing(&to));
    TRY(db_move_cursor_begin_reading(&from));
    for (;;) {
        TRY(read_source_row(p, &from));
        if (from.is_at_end) return db_move_cursor_end_writing(&to);
        TRY(db_move_cursor_write_row(&to, from.values));
    }
}

/* Copies one schema's rows to PostgreSQL. The foreign keys are dropped first and recreated
 * afterwards. Merely deferring them would keep an entry for each row in the server's memory until
 * the commit. */
static enum gz_err copy_schema_to_postgres(struct db_move_traversal_state *p)
{
    static const char to_loosen[] =
        " SELECT format('ALTER TABLE %s DROP CONSTRAINT %I;', conrelid::regclass, conname)"
        " FROM store, pg_constraint WHERE connamespace = store.id AND contype = 'f' UNION ALL"
        " SELECT format('ALTER TABLE %s DISABLE TRIGGER USER;', oid::regclass)"
        " FROM store, pg_class WHERE relnamespace = store.id AND relkind = 'r'";
    static const char to_fasten[] =
        " SELECT format('ALTER TABLE %1$s ENABLE TRIGGER USER; ANALYZE %1$s;', oid::regclass)"
        " FROM store, pg_class WHERE relnamespace = store.id AND relkind = 'r' UNION ALL"
        " SELECT format('ALTER TABLE %s ADD CONSTRAINT %I %s;', conrelid::regclass, conname,"
        " pg_get_constraintdef(oid))"
        " FROM store, pg_constraint WHERE connamespace = store.id AND contype = 'f'";
    DEFER(buf_fini) struct buf loosen = {0}, fasten = {0};
    TRY(query_pg_catalog(&p->to, to_loosen, &loosen));
    TRY(query_pg_catalog(&p->to, to_fasten, &fasten));
    TRY(buf_add_byte(&loosen, 0));
    TRY(buf_add_byte(&fasten, 0));
    TRY(db_move_run_sql(&p->to, (const char *)loosen.p, NULL));
    TRY(visit_tables_of_current_schema(p, copy_table));
    return db_move_run_sql(&p->to, (const char *)fasten.p, NULL);
}

enum gz_err db_move_copy_rows(const struct db_move *m, bool *target_had_data)
{
    struct db_move_traversal_state p = {.move = m};
    TRY(visit_business_and_identity_tables(&p, count_source_table_rows));
    *target_had_data = false;
    for (size_t i = 0; i < STORES; i++) {
        select_business_or_identity_schema(&p, i);
        p.target_has_data = false;
        TRY(visit_tables_of_current_schema(&p, detect_existing_data_in_target));
        *target_had_data |= p.target_has_data;
        if (p.target_has_data) continue;
        TRY(p.to.sqlite != NULL ? visit_tables_of_current_schema(&p, copy_table)
                                : copy_schema_to_postgres(&p));
    }
    return db_is_on_server(m->to) ? GZ_OK : db_check(m->to, m->why);
}

/* --- Comparing the rows of source and target -------------------------------------------------- */

/* Returns the name of the first column that differs, or NULL if the rows are equal. */
static const char *find_differing_column(const struct db_move_cursor *a,
                                         const struct db_move_cursor *b)
{
    for (size_t i = 0; i < a->table->columns_n; i++) {
        const struct db_move_value *x = &a->values[i], *y = &b->values[i];
        if (x->type != y->type || x->number != y->number || !bytes_eq(x->bytes, y->bytes))
            return a->table->columns[i].name;
    }
    return NULL;
}

static enum gz_err compare_table_rows(struct db_move_traversal_state *p,
                                      const struct db_move_table     *t)
{
    DEFER(db_move_cursor_fini) struct db_move_cursor from = {.store = &p->from, .table = t};
    DEFER(db_move_cursor_fini) struct db_move_cursor to = {.store = &p->to, .table = t};
    const char                                      *column = NULL;
    uint64_t                                         row = 0;
    TRY(db_move_cursor_begin_reading(&from));
    TRY(db_move_cursor_begin_reading(&to));
    while (!from.is_at_end || !to.is_at_end) {
        TRY(read_source_row(p, &from));
        TRY(db_move_cursor_read_row(&to));
        if (column != NULL || from.is_at_end || to.is_at_end) continue;
        column = find_differing_column(&from, &to);
        row = from.rows_read;
    }
    if (column == NULL && from.rows_read == to.rows_read) return GZ_OK;
    const bool  is_from_file = p->from.sqlite != NULL;
    struct buf *why = p->move->why;
    p->differs = true;
    TRY(buf_addf(why, "%s.%s：SQLite %" PRIu64 " 行，PostgreSQL %" PRIu64 " 行", p->from.schema,
                 t->name, is_from_file ? from.rows_read : to.rows_read,
                 is_from_file ? to.rows_read : from.rows_read));
    if (column != NULL) TRY(buf_addf(why, "；按主键排第 %" PRIu64 " 行的 %s 不同", row, column));
    return buf_add_byte(why, '\n');
}

enum gz_err db_move_compare(const struct db_move *m, struct db_comparison_totals *out)
{
    struct db_move_traversal_state p = {.move = m};
    TRY(visit_business_and_identity_tables(&p, count_source_table_rows));
    TRY(visit_business_and_identity_tables(&p, compare_table_rows));
    if (p.differs) return GZ_MISMATCH;
    *out = (struct db_comparison_totals){p.tables, p.rows};
    return GZ_OK;
}

static enum gz_err commit_and_update_moved_away_marker(struct db *db, const char *marker_sql,
                                                       struct buf *why)
{
    const struct db_move_schema_connection s = make_schema_connection(db, 0, why);
    if (s.sqlite == NULL) TRY(db_move_run_sql(&s, marker_sql, NULL));
    return db_commit(db);
}

enum gz_err db_move_commit(const struct db_move *m)
{
    return commit_and_update_moved_away_marker(m->to, "DROP TABLE IF EXISTS guzheng.moved_away",
                                               m->why);
}

enum gz_err db_move_mark_source_abandoned(const struct db_move *m)
{
    if (!db_is_on_server(m->from)) return GZ_OK;
    return commit_and_update_moved_away_marker(m->from, "CREATE TABLE guzheng.moved_away ()",
                                               m->why);
}

enum gz_err db_move_check_not_left(struct db *db, struct buf *why)
{
    DEFER(pg_result_free) PGresult *mark = NULL;
    if (!db_is_on_server(db)) return GZ_OK;
    TRY(pg_link_run_sql(db->link, " SELECT to_regclass('guzheng.moved_away')", &mark));
    if (PQgetisnull(mark, 0, 0)) return GZ_OK;
    return refuse(why, GZ_CONFLICT,
                  "该 PostgreSQL 数据库是数据迁出后留下的旧库：请核对 database_url，"
                  "使用迁移之后的配置 (moved away)\n");
}
