#include "store/court/case_request.h"

#include "litigation/court_state.h"
#include "store/db/statement.h"

enum gz_err case_request_set(struct db *db, const struct case_request *r)
{
    static const char sql[] =
        "INSERT INTO case_request (filed_id, looks, next_ms) VALUES (?, ?, ?)"
        " ON CONFLICT (filed_id) DO UPDATE SET looks = excluded.looks, next_ms = excluded.next_ms";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, r->filed_id);
    bind_u64(&q, r->looks);
    bind_i64(&q, r->next_ms);
    return statement_run(&q, NULL);
}

enum gz_err case_request_end(struct db *db, int64_t filed_id)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, "DELETE FROM case_request WHERE filed_id = ?", &q));
    bind_i64(&q, filed_id);
    return statement_run(&q, NULL);
}

enum gz_err case_request_due(struct db *db, int64_t now_ms, struct case_request *out)
{
    static const char sql[] =
        "SELECT r.filed_id, r.looks, r.next_ms FROM case_request r"
        " CROSS JOIN filed f ON f.id = r.filed_id CROSS JOIN filed suit ON suit.id = f.about_id"
        " WHERE r.next_ms <= ? AND suit.state NOT IN (?, ?)"
        " ORDER BY r.next_ms, r.filed_id LIMIT 1";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, now_ms);
    bind_i64(&q, COURT_RECEIVED);
    bind_i64(&q, COURT_SUPPLEMENT_DUE);
    TRY(statement_row(&q));
    *out = (struct case_request){column_i64(&q, 0), column_u64(&q, 1), column_i64(&q, 2)};
    return GZ_OK;
}
