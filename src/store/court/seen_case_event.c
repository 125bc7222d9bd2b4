#include "store/court/seen_case_event.h"

#include "store/db/sql_query_helpers.h"

enum gz_err seen_case_event_add(struct db *db, const struct seen_case_event *e, bool *is_new)
{
    static const char sql[] = "INSERT INTO case_seen (filed_id, mark, hearing_set_s)"
                              " VALUES (?, ?, ?) ON CONFLICT DO NOTHING";
    uint64_t          added = 0;
    TRY(DB_CHANGE(&added, db, sql, e->filed_id, BLOB(BYTES_OF(e->content_hash.b)),
                  e->hearing_scheduled_s));
    *is_new = added > 0;
    return GZ_OK;
}

enum gz_err was_hearing_scheduled_between(struct db *db, int64_t filed_id, int64_t after_s,
                                          int64_t until_s, bool *out)
{
    static const char sql[] =
        "SELECT 1 FROM case_seen WHERE filed_id = ? AND hearing_set_s > ? AND hearing_set_s <= ?";
    return DB_HAS_ROW(out, db, sql, filed_id, after_s, until_s);
}
