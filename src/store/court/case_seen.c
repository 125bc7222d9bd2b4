#include "store/court/case_seen.h"

#include "store/db/statement.h"

enum gz_err case_seen_add(struct db *db, const struct case_seen *e, bool *is_new)
{
    static const char sql[] = "INSERT INTO case_seen (filed_id, mark, hearing_set_s)"
                              " VALUES (?, ?, ?) ON CONFLICT DO NOTHING";
    DEFER(statement_end) struct statement q = {0};
    uint64_t                              added = 0;
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, e->filed_id);
    bind_blob(&q, BYTES_OF(e->mark.b));
    bind_i64(&q, e->hearing_set_s);
    TRY(statement_run(&q, &added));
    *is_new = added > 0;
    return GZ_OK;
}

enum gz_err case_seen_hearing(struct db *db, int64_t filed_id, int64_t after_s, int64_t until_s,
                              bool *out)
{
    static const char sql[] =
        "SELECT 1 FROM case_seen WHERE filed_id = ? AND hearing_set_s > ? AND hearing_set_s <= ?";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, filed_id);
    bind_i64(&q, after_s);
    bind_i64(&q, until_s);
    const enum gz_err e = statement_row(&q);
    *out = e == GZ_OK;
    return e == GZ_MISSING ? GZ_OK : e;
}
