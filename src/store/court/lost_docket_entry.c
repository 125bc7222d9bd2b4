#include "store/court/lost_docket_entry.h"

#include "store/db/sql_query_helpers.h"

void lost_docket_entry_fini(struct lost_docket_entry *t)
{
    buf_fini(&t->reported_json);
}

enum gz_err lost_docket_entry_add(struct db *db, const struct lost_docket_entry *t)
{
    static const char sql[] = "INSERT INTO told_entry (filed_id, sm3, told, state)"
                              " VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING";
    return DB_RUN(db, sql, t->filed_id, BLOB(BYTES_OF(t->sm3.b)), buf_bytes(&t->reported_json),
                  LOST_ENTRY_PENDING);
}

/* The query must contain the literal `state = 1` (pending), and not a parameter, or SQLite cannot
 * use the partial index on pending entries. */
enum gz_err lost_docket_entry_next_pending(struct db *db, int64_t filed_id, int64_t after_id,
                                           struct lost_docket_entry *out)
{
    static const char sql[] = "SELECT id, sm3, told FROM told_entry WHERE state = 1"
                              " AND filed_id = ? AND id > ? ORDER BY id LIMIT 1";
    DB_FIRST_ROW(q, db, sql, filed_id, after_id);
    out->id = column_i64(&q, 0);
    out->filed_id = filed_id;
    out->reported_json.n = 0;
    TRY(column_hash(&q, 1, out->sm3.b));
    return buf_add(&out->reported_json, column_bytes(&q, 2));
}

enum gz_err lost_docket_entry_set_state(struct db *db, int64_t id,
                                        enum lost_docket_entry_state state)
{
    return DB_RUN(db, "UPDATE told_entry SET state = ? WHERE id = ?", state, id);
}

enum gz_err list_filings_with_lost_docket_entry(struct db *db, struct bytes court,
                                                filing_row_visitor visit, void *ctx)
{
    static const char sql[] = "SELECT f.id FROM (SELECT DISTINCT filed_id FROM told_entry"
                              " WHERE state = 1) t JOIN filed f ON f.id = t.filed_id"
                              " WHERE f.court = ? ORDER BY f.id";
    enum gz_err       e;
    DB_QUERY(q, db, sql, court);
    while ((e = statement_row(&q)) == GZ_OK) {
        DEFER(filing_row_fini) struct filing_row f = {0};
        TRY(filing_row_get_by_id(db, column_i64(&q, 0), &f));
        TRY(visit(ctx, &f));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}
