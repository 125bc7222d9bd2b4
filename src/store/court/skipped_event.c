#include "store/court/skipped_event.h"

#include "litigation/court_filing_state.h"
#include "store/db/sql_query_helpers.h"

constexpr int64_t PASSED_KEPT_MS = INT64_C(30) * 24 * 3600 * 1000;
#define SELECT   "SELECT name, after_event, suit_id, state, cause FROM skipped_event"
#define OF_SUITS " WHERE state = ? AND suit_id BETWEEN ? AND ?"

enum gz_err skipped_event_put(struct db *db, const struct skipped_event *e, int64_t now_ms)
{
    static const char sql[] =
        "INSERT INTO skipped_event (name, after_event, suit_id, state, cause, changed_ms)"
        " VALUES (?, ?, ?, ?, ?, ?)";
    TRY(DB_RUN(db, "DELETE FROM skipped_event WHERE state = ? AND changed_ms < ?", SKIPPED_PASSED,
               now_ms - PASSED_KEPT_MS));
    TRY(skipped_event_remove(db, e->name));
    return DB_RUN(db, sql, e->name, e->after, e->suit_id, e->state, e->cause, now_ms);
}

static enum gz_err read_skipped_event(struct statement *q, struct skipped_event *out)
{
    *out = (struct skipped_event){.after = column_u64(q, 1),
                                  .suit_id = column_i64(q, 2),
                                  .state = (enum skipped_event_state)column_i64(q, 3)};
    TRY(column_text(q, 0, out->name, sizeof out->name));
    return column_text(q, 4, out->cause, sizeof out->cause);
}

enum gz_err skipped_event_get(struct db *db, const char *name, struct skipped_event *out)
{
    DB_FIRST_ROW(q, db, SELECT " WHERE name = ?", name);
    return read_skipped_event(&q, out);
}

enum gz_err skipped_event_remove(struct db *db, const char *name)
{
    return DB_RUN(db, "DELETE FROM skipped_event WHERE name = ?", name);
}

enum gz_err skipped_event_visit(struct db *db, enum skipped_event_state state, int64_t suit_id,
                                skipped_event_visitor visit, void *ctx)
{
    DB_QUERY(q, db, SELECT OF_SUITS " ORDER BY after_event LIMIT 10000", state, suit_id,
             suit_id == 0 ? INT64_MAX : suit_id);
    DB_EACH_ROW(q) {
        struct skipped_event e;
        TRY(read_skipped_event(&q, &e));
        TRY(visit(ctx, &e));
    }
    return GZ_OK;
}

enum gz_err skipped_event_has_open(struct db *db, int64_t suit_id, bool *out)
{
    return DB_HAS_ROW(out, db, SELECT OF_SUITS " LIMIT 1", SKIPPED_OPEN, suit_id,
                      suit_id == 0 ? INT64_MAX : suit_id);
}

enum gz_err skipped_event_next_retry(struct db *db, struct skipped_event *out)
{
    DB_FIRST_ROW(q, db, SELECT " WHERE state = ? ORDER BY after_event LIMIT 1", SKIPPED_RETRY);
    return read_skipped_event(&q, out);
}

enum gz_err skipped_event_next_case_of_withdrawn_suit(struct db *db, int64_t *suit_id)
{
    static const char sql[] =
        "SELECT f.id FROM case_link l CROSS JOIN filed f ON f.id = l.filed_id"
        " WHERE f.state = ? AND instr(f.status, '\"code\":\"withdrawn\"')"
        " BETWEEN 1 AND instr(f.status, '\"code\":\"accepted\"')"
        " AND NOT EXISTS (SELECT 1 FROM skipped_event s WHERE s.name = 'w' || f.id) LIMIT 1";
    return DB_VALUE(suit_id, db, sql, COURT_WITHDRAWN);
}
