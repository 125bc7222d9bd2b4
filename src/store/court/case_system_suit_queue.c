#include "store/court/case_system_suit_queue.h"

#include "litigation/court_filing_state.h"
#include "store/db/sql_query_helpers.h"

enum { TO_SEND = 1, TAKEN = 2 };

enum gz_err case_system_queue_put_suit(struct db *db, const struct case_system_queued_suit *l)
{
    static const char sql[] =
        "INSERT INTO case_link (filed_id, state, tries, next_ms, told_event, since_ms)"
        " VALUES (?1, ?2, ?3, ?4, ?5, ?4) ON CONFLICT (filed_id) DO UPDATE SET"
        " state = excluded.state, tries = excluded.tries, next_ms = excluded.next_ms,"
        " told_event = excluded.told_event, since_ms = CASE WHEN case_link.since_ms = 0"
        " THEN case_link.next_ms ELSE case_link.since_ms END";
    return DB_RUN(db, sql, l->filed_id, l->is_received ? TAKEN : TO_SEND, l->tries, l->next_ms,
                  l->last_warned_event_seq);
}

enum gz_err case_system_queue_remove_suit(struct db *db, int64_t filed_id)
{
    return DB_RUN(db, "DELETE FROM case_link WHERE filed_id = ?", filed_id);
}

enum gz_err case_system_queue_get_suit(struct db *db, int64_t filed_id,
                                       struct case_system_queued_suit *out)
{
    DB_FIRST_ROW(q, db,
                 "SELECT state, tries, next_ms, told_event FROM case_link WHERE filed_id = ?",
                 filed_id);
    *out = (struct case_system_queued_suit){.filed_id = filed_id,
                                            .is_received = column_i64(&q, 0) == TAKEN,
                                            .tries = column_u64(&q, 1),
                                            .next_ms = column_i64(&q, 2),
                                            .last_warned_event_seq = column_u64(&q, 3)};
    return GZ_OK;
}

enum gz_err case_system_queue_next_due_suit(struct db *db, bool is_received,
                                            struct case_system_queued_suit *out)
{
    static const char sql[] = "SELECT filed_id, tries, next_ms, told_event FROM case_link"
                              " WHERE state = ? ORDER BY next_ms, filed_id LIMIT 1";
    DB_FIRST_ROW(q, db, sql, is_received ? TAKEN : TO_SEND);
    *out = (struct case_system_queued_suit){.filed_id = column_i64(&q, 0),
                                            .is_received = is_received,
                                            .tries = column_u64(&q, 1),
                                            .next_ms = column_i64(&q, 2),
                                            .last_warned_event_seq = column_u64(&q, 3)};
    return GZ_OK;
}

/* The query skips suits whose next_ms is INT64_MAX, which need no further attempts. This lets it
 * use the index on next_ms. */
enum gz_err any_suit_awaits_case_number(struct db *db, int64_t approved_from_ms,
                                        int64_t approved_until_ms, bool *out)
{
    static const char sql[] =
        "SELECT 1 FROM case_link l CROSS JOIN filed f ON f.id = l.filed_id"
        " WHERE l.state IN (1, 2) AND l.next_ms < ? AND l.since_ms BETWEEN ? AND ?"
        " AND f.state = ? LIMIT 1";
    return DB_HAS_ROW(out, db, sql, INT64_MAX, approved_from_ms, approved_until_ms, COURT_RECEIVED);
}

enum gz_err case_event_feed_get_position(struct db *db, uint64_t *last_event_seq)
{
    return DB_VALUE(last_event_seq, db, "SELECT after_event FROM case_feed WHERE id = 1");
}

enum gz_err case_event_feed_advance(struct db *db, uint64_t last_event_seq)
{
    return DB_RUN(db, "UPDATE case_feed SET after_event = ?1 WHERE id = 1 AND after_event < ?1",
                  last_event_seq);
}

enum gz_err case_event_feed_get_failing_since(struct db *db, int64_t *since_ms)
{
    return DB_VALUE(since_ms, db, "SELECT failing_since_ms FROM case_feed WHERE id = 1");
}

enum gz_err case_event_feed_set_failing_since(struct db *db, int64_t since_ms)
{
    return DB_RUN(db, "UPDATE case_feed SET failing_since_ms = ? WHERE id = 1", since_ms);
}
