#include "store/litigation/court_feed.h"

#include "store/db/sql.h"

void court_feed_fini(struct court_feed *f)
{
    buf_fini(&f->policy);
}

enum gz_err court_feed_get(struct db *db, struct court_feed *out)
{
    DEFER(court_feed_fini) struct court_feed f = {0};
    DB_QUERY(q, db, "SELECT next, whole_ms, policy, read_ms FROM court_feed");
    const enum gz_err e = statement_row(&q);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    if (e == GZ_OK) {
        TRY(column_text(&q, 0, f.next, sizeof f.next));
        f.whole_ms = column_i64(&q, 1);
        TRY(buf_add(&f.policy, column_bytes(&q, 2)));
        f.read_ms = column_i64(&q, 3);
    }
    court_feed_fini(out);
    *out = f;
    f = (struct court_feed){0};
    return GZ_OK;
}

enum gz_err court_feed_set(struct db *db, const struct court_feed *f)
{
    static const char sql[] = "INSERT INTO court_feed (id, next, whole_ms, policy, read_ms)"
                              " VALUES (1, ?, ?, ?, ?) ON CONFLICT (id) DO UPDATE SET"
                              " next = excluded.next, whole_ms = excluded.whole_ms,"
                              " policy = excluded.policy, read_ms = excluded.read_ms";
    return DB_RUN(db, sql, f->next, f->whole_ms, buf_bytes(&f->policy), f->read_ms);
}
