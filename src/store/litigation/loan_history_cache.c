#include "store/litigation/loan_history_cache.h"

#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

enum gz_err cached_history_put(struct db *db, const struct cached_loan_history *history)
{
    static const char sql[] =
        "INSERT INTO kept_life (place, loan_id, has_failed, sealed)"
        " SELECT (SELECT coalesce(max(place), 0) + 1 FROM kept_life), ?, ?, ? WHERE true"
        " ON CONFLICT (loan_id) DO UPDATE SET place = excluded.place,"
        " has_failed = excluded.has_failed,"
        " sealed = CASE excluded.has_failed WHEN 0 THEN excluded.sealed ELSE kept_life.sealed END";
    return DB_RUN(db, sql, history->loan_id, history->has_refresh_failed,
                  BLOB(history->encrypted_history));
}

#define SELECT_HISTORIES "SELECT loan_id, place, has_failed, sealed FROM kept_life"

static enum gz_err visit_history_row(struct statement *q, cached_history_visitor visit, void *ctx)
{
    return visit(ctx, &(struct cached_loan_history){column_i64(q, 0), column_i64(q, 1),
                                                    column_i64(q, 2) != 0, column_bytes(q, 3)});
}

enum gz_err cached_history_list_changed(struct db *db, int64_t after_change_number, size_t max,
                                        cached_history_visitor visit, void *ctx)
{
    DB_QUERY(q, db, SELECT_HISTORIES " WHERE place > ? ORDER BY place LIMIT ?", after_change_number,
             max);
    DB_EACH_ROW(q) TRY(visit_history_row(&q, visit, ctx));
    return GZ_OK;
}

enum gz_err cached_history_visit(struct db *db, int64_t loan_id, cached_history_visitor visit,
                                 void *ctx)
{
    DB_FIRST_ROW(q, db, SELECT_HISTORIES " WHERE loan_id = ?", loan_id);
    return visit_history_row(&q, visit, ctx);
}

enum gz_err cached_history_any_refresh_failed(struct db *db, bool *out)
{
    return DB_VALUE(out, db, "SELECT EXISTS (SELECT 1 FROM kept_life WHERE has_failed <> 0)");
}

enum gz_err cached_history_get_before_upgrade(struct db *db, int64_t loan_id, uint64_t *seen_seq,
                                              struct buf *encrypted)
{
    // clang-format off
    static const char sql[] =
        "SELECT (SELECT count(*) FROM record r WHERE r.matter_id IN " MATTERS_OF("h.loan_id")
        " AND +r.id <= h.seen_record), h.sealed FROM history_before_75 h WHERE h.loan_id = ?";
    // clang-format on
    DB_FIRST_ROW(q, db, sql, loan_id);
    *seen_seq = column_u64(&q, 0);
    return buf_add(encrypted, column_bytes(&q, 1));
}
