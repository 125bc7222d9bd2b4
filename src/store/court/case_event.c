#include "store/court/case_event.h"

#include "litigation/court_state.h"
#include "store/db/statement.h"

void case_event_fini(struct case_event *e)
{
    buf_fini(&e->event);
}

enum gz_err case_event_keep(struct db *db, const struct early_event *e)
{
    static const char sql[] = "INSERT INTO case_event (seq, receipt_id, event, number, court, day)"
                              " VALUES (?, ?, ?, nullif(?, ''), ?, ?) ON CONFLICT DO NOTHING";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_u64(&q, e->seq);
    bind_text(&q, e->receipt_id);
    bind_text(&q, e->event);
    bind_text(&q, e->number);
    bind_text(&q, e->court);
    bind_text(&q, e->day);
    return statement_run(&q, NULL);
}

enum gz_err case_event_waits(struct db *db, struct bytes receipt_id, bool *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, "SELECT 1 FROM case_event WHERE receipt_id = ?", &q));
    bind_text(&q, receipt_id);
    const enum gz_err e = statement_row(&q);
    *out = e == GZ_OK;
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err case_event_first(struct db *db, struct case_event *out)
{
    static const char sql[] =
        "SELECT e.seq, coalesce(f.id, a.filed_id), e.event FROM case_event e"
        " LEFT JOIN filed f ON f.receipt_id = e.receipt_id"
        " LEFT JOIN adopted_case a ON a.receipt_id = e.receipt_id"
        " WHERE f.state NOT IN (?, ?) OR (f.id IS NOT NULL AND e.number IS NOT NULL)"
        " OR a.filed_id IS NOT NULL ORDER BY e.seq LIMIT 1";
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, COURT_RECEIVED);
    bind_i64(&q, COURT_SUPPLEMENT_DUE);
    TRY(statement_row(&q));
    out->seq = column_u64(&q, 0);
    out->filed_id = column_i64(&q, 1);
    return buf_add(&out->event, column_bytes(&q, 2));
}

enum gz_err case_event_end(struct db *db, uint64_t seq)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, "DELETE FROM case_event WHERE seq = ?", &q));
    bind_u64(&q, seq);
    return statement_run(&q, NULL);
}
