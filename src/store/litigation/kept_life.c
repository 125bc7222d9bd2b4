#include "store/litigation/kept_life.h"

#include "store/db/statement.h"

enum gz_err kept_life_put(struct db *db, const struct kept_life *life)
{
    static const char sql[] =
        "INSERT INTO kept_life (place, loan_id, has_failed, sealed)"
        " SELECT (SELECT coalesce(max(place), 0) + 1 FROM kept_life), ?, ?, ? WHERE true"
        " ON CONFLICT (loan_id) DO UPDATE SET place = excluded.place,"
        " has_failed = excluded.has_failed,"
        " sealed = CASE excluded.has_failed WHEN 0 THEN excluded.sealed ELSE kept_life.sealed END";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, life->loan_id);
    bind_i64(&q, life->has_failed);
    bind_blob(&q, life->sealed);
    return statement_run(&q, NULL);
}

enum gz_err kept_life_changes(struct db *db, int64_t after, size_t max, kept_life_visitor visit,
                              void *ctx)
{
    static const char sql[] = "SELECT loan_id, place, has_failed, sealed FROM kept_life"
                              " WHERE place > ? ORDER BY place LIMIT ?";
    DEFER(statement_end) struct statement q = {0};
    enum gz_err                           e;
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, after);
    bind_u64(&q, max);
    while ((e = statement_row(&q)) == GZ_OK)
        TRY(visit(ctx, &(struct kept_life){column_i64(&q, 0), column_i64(&q, 1),
                                           column_i64(&q, 2) != 0, column_bytes(&q, 3)}));
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err kept_life_has_failed(struct db *db, bool *out)
{
    static const char sql[] = "SELECT EXISTS (SELECT 1 FROM kept_life WHERE has_failed <> 0)";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    TRY(statement_row(&q));
    *out = column_i64(&q, 0) != 0;
    return GZ_OK;
}
