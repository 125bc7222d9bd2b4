#include "store/court/case_system_sync_state.h"

#include <string.h>

#include "store/db/sql_query_helpers.h"

/* SQL that limits pending updates to suits that the courts' case system has already received (state
 * 2). A suit that is not yet sent needs no update, because it will be sent with its current
 * values. */
#define OF_TAKEN_SUITS                                                                             \
    " FROM case_update u CROSS JOIN case_link l ON l.filed_id = u.filed_id"                        \
    " WHERE u.next_ms > 0 AND l.state = 2"

enum gz_err case_system_schedule_suit_update(struct db *db, int64_t filed_id, int64_t now_ms)
{
    static const char sql[] =
        "INSERT INTO case_update (filed_id, changes, mark, is_clerks, next_ms, since_ms)"
        " VALUES (?1, 1, ?2, 0, ?3, ?3) ON CONFLICT (filed_id) DO UPDATE SET"
        " changes = case_update.changes + 1, next_ms = ?3,"
        " since_ms = CASE WHEN case_update.next_ms = 0 THEN ?3 ELSE case_update.since_ms END";
    const struct hash unknown = {0};
    return DB_RUN(db, sql, filed_id, BLOB(BYTES_OF(unknown.b)), now_ms);
}

enum gz_err case_system_sync_get_state(struct db *db, int64_t filed_id,
                                       struct case_system_sync_state *out)
{
    DB_QUERY(q, db, "SELECT changes, mark, is_clerks, next_ms FROM case_update WHERE filed_id = ?",
             filed_id);
    *out = (struct case_system_sync_state){.filed_id = filed_id};
    DB_EACH_ROW(q) {
        const struct bytes mark = column_bytes(&q, 1);
        if (mark.n != HASH_SIZE) return GZ_CORRUPT;
        memcpy(out->sent_values_hash.b, mark.p, mark.n);
        out->change_count = column_i64(&q, 0);
        out->needs_manual_update = column_i64(&q, 2) != 0;
        out->next_ms = column_i64(&q, 3);
    }
    return GZ_OK;
}

enum gz_err case_system_sync_set_state(struct db *db, const struct case_system_sync_state *u)
{
    static const char sql[] =
        "INSERT INTO case_update (filed_id, changes, mark, is_clerks, next_ms, since_ms)"
        " VALUES (?1, ?2, ?3, ?4, ?5, ?5) ON CONFLICT (filed_id) DO UPDATE SET"
        " mark = ?3, is_clerks = ?4,"
        " next_ms = CASE WHEN case_update.changes = ?2 THEN ?5 ELSE case_update.next_ms END";
    return DB_RUN(db, sql, u->filed_id, u->change_count, BLOB(BYTES_OF(u->sent_values_hash.b)),
                  u->needs_manual_update, u->next_ms);
}

enum gz_err case_system_sync_next_due_suit(struct db *db, int64_t now_ms,
                                           struct case_system_sync_state *out)
{
    int64_t filed_id = 0;
    TRY(DB_VALUE(&filed_id, db,
                 "SELECT u.filed_id" OF_TAKEN_SUITS
                 " AND u.next_ms <= ? ORDER BY u.next_ms LIMIT 1",
                 now_ms));
    return case_system_sync_get_state(db, filed_id, out);
}

enum gz_err case_system_retry_failed_suit_updates(struct db *db, int64_t now_ms)
{
    return DB_RUN(db, "UPDATE case_update SET next_ms = ? WHERE is_clerks = 1", now_ms);
}

enum gz_err case_system_has_unsent_change_before(struct db *db, int64_t before_ms, bool *out)
{
    return DB_HAS_ROW(out, db,
                      "SELECT 1" OF_TAKEN_SUITS " AND u.is_clerks = 0 AND u.since_ms <= ? LIMIT 1",
                      before_ms);
}
