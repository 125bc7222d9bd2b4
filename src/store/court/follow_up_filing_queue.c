#include "store/court/follow_up_filing_queue.h"

#include "litigation/court_filing_state.h"
#include "store/db/sql_query_helpers.h"

enum gz_err follow_up_queue_put(struct db *db, const struct queued_follow_up_filing *r)
{
    static const char sql[] =
        "INSERT INTO case_request (filed_id, looks, next_ms, failing_since_ms) VALUES (?, ?, ?, ?)"
        " ON CONFLICT (filed_id) DO UPDATE SET looks = excluded.looks, next_ms = excluded.next_ms,"
        " failing_since_ms = excluded.failing_since_ms";
    return DB_RUN(db, sql, r->filed_id, r->poll_count, r->next_ms, r->failing_since_ms);
}

enum gz_err follow_up_queue_remove(struct db *db, int64_t filed_id)
{
    return DB_RUN(db, "DELETE FROM case_request WHERE filed_id = ?", filed_id);
}

enum gz_err follow_up_queue_next_due(struct db *db, int64_t now_ms,
                                     struct queued_follow_up_filing *out)
{
    static const char sql[] =
        "SELECT r.filed_id, r.looks, r.next_ms, r.failing_since_ms FROM case_request r"
        " CROSS JOIN filed f ON f.id = r.filed_id CROSS JOIN filed suit ON suit.id = f.about_id"
        " WHERE r.next_ms <= ? AND suit.state NOT IN (?, ?)"
        " ORDER BY r.next_ms, r.filed_id LIMIT 1";
    DB_FIRST_ROW(q, db, sql, now_ms, COURT_RECEIVED, COURT_SUPPLEMENT_DUE);
    *out = (struct queued_follow_up_filing){column_i64(&q, 0), column_u64(&q, 1), column_i64(&q, 2),
                                            column_i64(&q, 3)};
    return GZ_OK;
}

/* A follow-up filing that was never sent counts as waiting from the later of two times: when it was
 * received, and when its suit last changed. */
enum gz_err follow_up_queue_has_unsent_before(struct db *db, int64_t before_ms, bool *out)
{
    static const char sql[] =
        "SELECT 1 FROM case_request r"
        " CROSS JOIN filed f ON f.id = r.filed_id CROSS JOIN filed suit ON suit.id = f.about_id"
        " WHERE r.looks = 0 AND (r.failing_since_ms BETWEEN 1 AND ?1"
        " OR (r.next_ms <= ?1 AND suit.place <= ?1 AND suit.state NOT IN (?2, ?3))) LIMIT 1";
    return DB_HAS_ROW(out, db, sql, before_ms, COURT_RECEIVED, COURT_SUPPLEMENT_DUE);
}
