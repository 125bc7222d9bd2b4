#include "store/litigation/bank_sync_state_with_court.h"

#include "store/db/sql_query_helpers.h"

void court_sync_state_fini(struct court_sync_state *f)
{
    buf_fini(&f->court_rules);
}

enum gz_err court_sync_state_get(struct db *db, struct court_sync_state *out)
{
    DEFER(court_sync_state_fini) struct court_sync_state f = {0};
    DB_QUERY(q, db, "SELECT next, whole_ms, policy, read_ms FROM court_feed");
    const enum gz_err e = statement_row(&q);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    if (e == GZ_OK) {
        TRY(column_text(&q, 0, f.next_cursor, sizeof f.next_cursor));
        f.full_read_ms = column_i64(&q, 1);
        TRY(buf_add(&f.court_rules, column_bytes(&q, 2)));
        f.synced_ms = column_i64(&q, 3);
    }
    court_sync_state_fini(out);
    *out = f;
    f = (struct court_sync_state){0};
    return GZ_OK;
}

enum gz_err court_sync_state_set(struct db *db, const struct court_sync_state *f)
{
    static const char sql[] = "INSERT INTO court_feed (id, next, whole_ms, policy, read_ms)"
                              " VALUES (1, ?, ?, ?, ?) ON CONFLICT (id) DO UPDATE SET"
                              " next = excluded.next, whole_ms = excluded.whole_ms,"
                              " policy = excluded.policy, read_ms = excluded.read_ms";
    return DB_RUN(db, sql, f->next_cursor, f->full_read_ms, buf_bytes(&f->court_rules),
                  f->synced_ms);
}
