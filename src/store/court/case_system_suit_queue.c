#include "store/court/case_system_suit_queue.h"

#include "litigation/court_filing_state.h"
#include "store/db/sql_query_helpers.h"

enum { TO_SEND = 1, TAKEN = 2 };

enum gz_err case_system_queue_put_suit(struct db *db, const struct case_system_queued_suit *l)
{
    static const char sql[] =
        "INSERT INTO case_link"
        " (filed_id, state, tries, next_ms, told_event, since_ms, is_declared_new)"
        " VALUES (?1, ?2, ?3, ?4, ?5, ?4, ?6) ON CONFLICT (filed_id) DO UPDATE SET"
        " state = excluded.state, tries = excluded.tries, next_ms = excluded.next_ms,"
        " is_declared_new = excluded.is_declared_new,"
        " told_event = excluded.told_event, since_ms = CASE WHEN case_link.since_ms = 0"
        " THEN case_link.next_ms ELSE case_link.since_ms END";
    return DB_RUN(db, sql, l->filed_id, l->is_received ? TAKEN : TO_SEND, l->tries, l->next_ms,
                  l->last_warned_event_seq, l->is_declared_new);
}

enum gz_err case_system_queue_remove_suit(struct db *db, int64_t filed_id)
{
    return DB_RUN(db, "DELETE FROM case_link WHERE filed_id = ?", filed_id);
}

#define SELECT "SELECT filed_id, state, tries, next_ms, told_event, is_declared_new FROM case_link"

static struct case_system_queued_suit read_queued_suit(const struct statement *q)
{
    return (struct case_system_queued_suit){.filed_id = column_i64(q, 0),
                                            .is_received = column_i64(q, 1) == TAKEN,
                                            .tries = column_u64(q, 2),
                                            .next_ms = column_i64(q, 3),
                                            .last_warned_event_seq = column_u64(q, 4),
                                            .is_declared_new = column_i64(q, 5) != 0};
}

enum gz_err case_system_queue_get_suit(struct db *db, int64_t filed_id,
                                       struct case_system_queued_suit *out)
{
    DB_FIRST_ROW(q, db, SELECT " WHERE filed_id = ?", filed_id);
    *out = read_queued_suit(&q);
    return GZ_OK;
}

enum gz_err case_system_queue_next_due_suit(struct db *db, bool is_received,
                                            struct case_system_queued_suit *out)
{
    DB_FIRST_ROW(q, db, SELECT " WHERE state = ? ORDER BY next_ms, filed_id LIMIT 1",
                 is_received ? TAKEN : TO_SEND);
    *out = read_queued_suit(&q);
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

enum gz_err case_system_queue_wake_unsent(struct db *db, int64_t now_ms)
{
    static const char end_tasks[] =
        "UPDATE case_dispatch SET note = '' WHERE item = 0 AND filed_id IN"
        " (SELECT filed_id FROM case_link WHERE state = ? AND tries = 0)";
    TRY(DB_RUN(db, end_tasks, TO_SEND));
    return DB_RUN(db,
                  "UPDATE case_link SET next_ms = ?1 WHERE state = ?2 AND tries = 0"
                  " AND next_ms > ?1",
                  now_ms, TO_SEND);
}

enum gz_err case_system_queue_find_unapproved_withdrawal(struct db *db, int64_t *suit_id)
{
    static const char sql[] =
        "SELECT suit.id FROM case_request r"
        " CROSS JOIN filed f ON f.id = r.filed_id CROSS JOIN filed suit ON suit.id = f.about_id"
        " WHERE r.next_ms < ?1 AND r.looks = 0 AND f.kind = 'withdrawal' AND f.state = ?2"
        " AND suit.state IN (?2, ?3)"
        " AND NOT EXISTS (SELECT 1 FROM case_link l WHERE l.filed_id = suit.id)"
        " AND NOT EXISTS (SELECT 1 FROM case_dispatch d WHERE d.filed_id = suit.id AND d.stage > 0)"
        " AND NOT EXISTS (SELECT 1 FROM case_event e WHERE e.receipt_id = suit.receipt_id)"
        " AND NOT EXISTS (SELECT 1 FROM told_entry t WHERE t.filed_id = suit.id AND t.state = 1)"
        " LIMIT 1";
    return DB_VALUE(suit_id, db, sql, INT64_MAX, COURT_RECEIVED, COURT_SUPPLEMENT_DUE);
}
