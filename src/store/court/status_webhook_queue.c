#include "store/court/status_webhook_queue.h"

#include "store/db/sql_query_helpers.h"

/* Adds the callback, or replaces the filing's older one. Requires a transaction. */
static enum gz_err status_webhook_set(struct db *db, const struct status_webhook *c)
{
    static const char sql[] = "INSERT INTO call_back (filed_id, filer_id, version, tries, next_ms)"
                              " VALUES (?, ?, ?, ?, ?)"
                              " ON CONFLICT (filed_id) DO UPDATE SET version = excluded.version,"
                              " tries = excluded.tries, next_ms = excluded.next_ms";
    return DB_RUN(db, sql, c->filed_id, c->filer_id, c->version, c->tries, c->next_ms);
}

enum gz_err status_webhook_next_due(struct db *db, int64_t filer_id, struct status_webhook *out)
{
    static const char sql[] = "SELECT filed_id, version, tries, next_ms FROM call_back"
                              " WHERE filer_id = ? ORDER BY next_ms, filed_id LIMIT 1";
    DB_FIRST_ROW(q, db, sql, filer_id);
    *out = (struct status_webhook){.filed_id = column_i64(&q, 0),
                                   .filer_id = filer_id,
                                   .version = column_u64(&q, 1),
                                   .tries = column_u64(&q, 2),
                                   .next_ms = column_i64(&q, 3)};
    return GZ_OK;
}

enum gz_err status_webhook_remove(struct db *db, const struct status_webhook *c)
{
    return DB_RUN(db, "DELETE FROM call_back WHERE filed_id = ? AND version = ?", c->filed_id,
                  c->version);
}

enum gz_err status_webhook_postpone(struct db *db, const struct status_webhook *c)
{
    static const char sql[] = "UPDATE call_back SET tries = ?, next_ms = ?"
                              " WHERE filed_id = ? AND version = ?";
    return DB_RUN(db, sql, c->tries, c->next_ms, c->filed_id, c->version);
}

enum gz_err status_webhook_enqueue_for_filing(struct db *db, const struct filing_row *f,
                                              struct time now)
{
    const struct status_webhook c = {.filed_id = f->id,
                                     .filer_id = f->filer_id,
                                     .version = f->version,
                                     .next_ms = time_to_ms(now)};
    return status_webhook_set(db, &c);
}
