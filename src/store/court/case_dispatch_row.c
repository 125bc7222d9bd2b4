#include "store/court/case_dispatch_row.h"

#include "store/db/sql_query_helpers.h"

#define OF_KEY " WHERE filed_id = ? AND item = ?"
#define INSERT "INSERT INTO case_dispatch (filed_id, item, suit_id, stage, stage_ms, note) VALUES "
#define OR_SET " ON CONFLICT (filed_id, item) DO UPDATE SET "

enum gz_err case_dispatch_row_get(struct db *db, struct case_dispatch_key k,
                                  struct case_dispatch_row *out)
{
    DB_QUERY(q, db, "SELECT stage, stage_ms, note FROM case_dispatch" OF_KEY, k.filed_id, k.item);
    *out = (struct case_dispatch_row){0};
    DB_EACH_ROW(q) {
        *out = (struct case_dispatch_row){(enum case_dispatch_stage)column_i64(&q, 0),
                                          column_i64(&q, 1), column_bytes(&q, 2).n > 0};
    }
    return GZ_OK;
}

enum gz_err case_dispatch_row_set_stage(struct db *db, struct case_dispatch_key k,
                                        enum case_dispatch_stage stage, int64_t now_ms)
{
    static const char sql[] =
        INSERT "(?, ?, ?, ?, ?, '')" OR_SET "stage = excluded.stage, stage_ms = excluded.stage_ms";
    return DB_RUN(db, sql, k.filed_id, k.item, k.suit_id, stage, now_ms);
}

enum gz_err case_dispatch_row_set_note(struct db *db, struct case_dispatch_key k, struct bytes note)
{
    return DB_RUN(db, INSERT "(?, ?, ?, 0, 0, ?)" OR_SET "note = excluded.note", k.filed_id, k.item,
                  k.suit_id, note);
}

enum gz_err case_dispatch_row_remove(struct db *db, struct case_dispatch_key k)
{
    return DB_RUN(db, "DELETE FROM case_dispatch" OF_KEY, k.filed_id, k.item);
}

enum gz_err case_dispatch_row_next_note(struct db *db, int64_t suit_id, int64_t *filed_id,
                                        struct buf *note)
{
    static const char sql[] = "SELECT filed_id, note FROM case_dispatch WHERE note <> ''"
                              " AND suit_id = ? AND filed_id > ? ORDER BY filed_id LIMIT 1";
    DB_FIRST_ROW(q, db, sql, suit_id, *filed_id);
    *filed_id = column_i64(&q, 0);
    return buf_add(note, column_bytes(&q, 1));
}

enum gz_err case_dispatch_row_has_notes(struct db *db, int64_t suit_id, bool *out)
{
    return DB_HAS_ROW(
        out, db, "SELECT 1 FROM case_dispatch WHERE note <> '' AND suit_id BETWEEN ? AND ? LIMIT 1",
        suit_id, suit_id == 0 ? INT64_MAX : suit_id);
}

enum gz_err case_dispatch_row_make_due(struct db *db, int64_t filed_id, int64_t now_ms)
{
    TRY(DB_RUN(db, "UPDATE case_link SET next_ms = ? WHERE filed_id = ?", now_ms, filed_id));
    return DB_RUN(db, "UPDATE case_request SET next_ms = ? WHERE filed_id = ?", now_ms, filed_id);
}
