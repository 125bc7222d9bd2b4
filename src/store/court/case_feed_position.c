#include "store/court/case_feed_position.h"

#include "store/db/sql_query_helpers.h"

enum gz_err case_feed_position_get(struct db *db, struct case_feed_position *out)
{
    static const char sql[] =
        "SELECT f.after_event, s.floor_event, s.requested_event, s.is_lost, f.failing_since_ms,"
        " s.hold FROM case_feed f JOIN case_feed_state s ON s.id = f.id WHERE f.id = 1";
    DB_FIRST_ROW(q, db, sql);
    *out = (struct case_feed_position){.after = column_u64(&q, 0),
                                       .floor = column_u64(&q, 1),
                                       .is_requested = !column_is_null(&q, 2),
                                       .is_lost = column_i64(&q, 3) != 0,
                                       .failing_since_ms = column_i64(&q, 4),
                                       .hold = (enum case_feed_hold)column_i64(&q, 5)};
    if (out->is_requested) out->requested = column_u64(&q, 2);
    return GZ_OK;
}

enum gz_err case_feed_position_advance(struct db *db, uint64_t seq)
{
    return DB_RUN(db, "UPDATE case_feed SET after_event = ?1 WHERE id = 1 AND after_event < ?1",
                  seq);
}

enum gz_err case_feed_position_request(struct db *db, uint64_t seq)
{
    return DB_RUN(db, "UPDATE case_feed_state SET requested_event = ? WHERE id = 1", seq);
}

enum gz_err case_feed_position_apply_request(struct db *db)
{
    struct case_feed_position p;
    TRY(case_feed_position_get(db, &p));
    if (!p.is_requested) return GZ_OK;
    TRY(DB_RUN(db, "UPDATE case_feed SET after_event = ? WHERE id = 1", p.requested));
    TRY(DB_RUN(db, "UPDATE case_feed_number SET read_ms = 0 WHERE seq >= ?", p.requested));
    return DB_RUN(db,
                  "UPDATE case_feed_state SET floor_event = ?, requested_event = NULL, is_lost = 0"
                  " WHERE id = 1",
                  p.requested);
}

enum gz_err case_feed_position_set_lost(struct db *db, bool is_lost)
{
    return DB_RUN(db, "UPDATE case_feed_state SET is_lost = ? WHERE id = 1", is_lost);
}

enum gz_err case_feed_position_set_failing_since(struct db *db, int64_t since_ms)
{
    return DB_RUN(db, "UPDATE case_feed SET failing_since_ms = ? WHERE id = 1", since_ms);
}

enum gz_err case_feed_position_set_hold(struct db *db, enum case_feed_hold hold)
{
    return DB_RUN(db, "UPDATE case_feed_state SET hold = ? WHERE id = 1", hold);
}

enum gz_err case_feed_position_take_queue_key(struct db *db, uint64_t seq, uint64_t *key)
{
    uint64_t last = 0;
    TRY(DB_VALUE(&last, db, "SELECT queue_key FROM case_feed_state WHERE id = 1"));
    *key = seq > last ? seq : last + 1;
    return DB_RUN(db, "UPDATE case_feed_state SET queue_key = ? WHERE id = 1", *key);
}

enum gz_err case_feed_number_get(struct db *db, uint64_t seq, struct case_feed_number *out)
{
    DB_QUERY(q, db, "SELECT mark, read_ms FROM case_feed_number WHERE seq = ?", seq);
    *out = (struct case_feed_number){.use = FEED_NUMBER_UNUSED};
    DB_EACH_ROW(q) {
        TRY(column_hash(&q, 0, out->mark.b));
        out->use = column_i64(&q, 1) == 0 ? FEED_NUMBER_FORMER : FEED_NUMBER_CURRENT;
    }
    return GZ_OK;
}

enum gz_err case_feed_number_put(struct db *db, uint64_t seq, const struct hash *mark,
                                 int64_t now_ms)
{
    static const char sql[] =
        "INSERT INTO case_feed_number (seq, mark, read_ms) VALUES (?, ?, ?)"
        " ON CONFLICT (seq) DO UPDATE SET mark = excluded.mark, read_ms = excluded.read_ms";
    return DB_RUN(db, sql, seq, BLOB(BYTES_OF(mark->b)), now_ms);
}

enum gz_err case_feed_number_last_read_before(struct db *db, int64_t before_ms, uint64_t *seq)
{
    static const char         sql[] = "SELECT seq FROM case_feed_number WHERE seq > ? AND seq <= ?"
                                      " AND read_ms BETWEEN 1 AND ? ORDER BY seq DESC LIMIT 1";
    struct case_feed_position p;
    TRY(case_feed_position_get(db, &p));
    *seq = p.floor;
    DB_QUERY(q, db, sql, p.floor, p.after, before_ms);
    DB_EACH_ROW(q) *seq = column_u64(&q, 0);
    return GZ_OK;
}

enum gz_err case_feed_mark_add(struct db *db, const struct hash *mark)
{
    return DB_RUN(db, "INSERT INTO case_feed_mark (mark) VALUES (?) ON CONFLICT DO NOTHING",
                  BLOB(BYTES_OF(mark->b)));
}

enum gz_err case_feed_mark_is_known(struct db *db, const struct hash *mark, bool *out)
{
    return DB_HAS_ROW(out, db, "SELECT 1 FROM case_feed_mark WHERE mark = ?",
                      BLOB(BYTES_OF(mark->b)));
}
