#include "store/court/case_event_queue.h"

#include "litigation/court_filing_state.h"
#include "store/db/sql_query_helpers.h"

void queued_case_system_event_fini(struct queued_case_system_event *e)
{
    buf_fini(&e->encrypted_event);
}

enum gz_err case_event_enqueue(struct db *db, const struct new_case_system_event *e)
{
    static const char sql[] = "INSERT INTO case_event (seq, receipt_id, event, number, court, day)"
                              " VALUES (?, ?, ?, nullif(?, ''), ?, ?) ON CONFLICT DO NOTHING";
    return DB_RUN(db, sql, e->seq, e->receipt_id, e->event, e->case_number, e->court,
                  e->registration_day);
}

enum gz_err case_event_is_queued_for_receipt_id(struct db *db, struct bytes receipt_id, bool *out)
{
    return DB_HAS_ROW(out, db, "SELECT 1 FROM case_event WHERE receipt_id = ?", receipt_id);
}

enum gz_err case_event_get_next_ready_to_apply(struct db *db, struct queued_case_system_event *out)
{
    static const char sql[] =
        "SELECT e.seq, coalesce(f.id, a.filed_id), e.event FROM case_event e"
        " LEFT JOIN filed f ON f.receipt_id = e.receipt_id"
        " LEFT JOIN adopted_case a ON a.receipt_id = e.receipt_id"
        " WHERE f.state NOT IN (?, ?) OR (f.id IS NOT NULL AND e.number IS NOT NULL)"
        " OR a.filed_id IS NOT NULL ORDER BY e.seq LIMIT 1";
    DB_FIRST_ROW(q, db, sql, COURT_RECEIVED, COURT_SUPPLEMENT_DUE);
    out->seq = column_u64(&q, 0);
    out->filed_id = column_i64(&q, 1);
    return buf_add(&out->encrypted_event, column_bytes(&q, 2));
}

enum gz_err case_event_dequeue(struct db *db, uint64_t seq)
{
    return DB_RUN(db, "DELETE FROM case_event WHERE seq = ?", seq);
}
