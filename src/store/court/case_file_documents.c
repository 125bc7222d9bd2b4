#include "store/court/case_file_documents.h"

#include "store/court/upload_columns.h"
#include "store/db/sql_query_helpers.h"

enum gz_err case_file_list_create_for_suit(struct db *db, int64_t filed_id)
{
    static const char sql[] =
        "INSERT INTO file_list (filed_id, changes, listed, failed_ms, next_ms)"
        " VALUES (?, 1, 0, 0, 0) ON CONFLICT DO NOTHING";
    return DB_RUN(db, sql, filed_id);
}

enum gz_err case_file_list_mark_outdated(struct db *db, int64_t filed_id)
{
    return DB_RUN(db, "UPDATE file_list SET changes = changes + 1 WHERE filed_id = ?", filed_id);
}

enum gz_err case_file_list_get_change_counts(struct db *db, int64_t filed_id,
                                             struct case_file_list_change_counts *out)
{
    DB_FIRST_ROW(q, db, "SELECT changes, listed FROM file_list WHERE filed_id = ?", filed_id);
    *out = (struct case_file_list_change_counts){column_i64(&q, 0), column_i64(&q, 1)};
    return GZ_OK;
}

enum gz_err case_file_list_mark_up_to_date(struct db *db, int64_t filed_id,
                                           int64_t listed_change_count)
{
    return DB_RUN(db,
                  "UPDATE file_list SET listed = ?, failed_ms = 0, next_ms = 0 WHERE filed_id = ?",
                  listed_change_count, filed_id);
}

enum gz_err case_file_list_postpone_update(struct db *db, int64_t filed_id, int64_t now_ms,
                                           int64_t next_ms)
{
    static const char sql[] = "UPDATE file_list SET next_ms = ?,"
                              " failed_ms = CASE WHEN failed_ms = 0 THEN ? ELSE failed_ms END"
                              " WHERE filed_id = ?";
    return DB_RUN(db, sql, next_ms, now_ms, filed_id);
}

enum gz_err case_file_list_find_suit_needing_update(struct db *db, int64_t now_ms,
                                                    int64_t *filed_id)
{
    static const char sql[] = "SELECT filed_id FROM file_list WHERE listed < changes"
                              " AND next_ms <= ? ORDER BY next_ms, filed_id LIMIT 1";
    return DB_VALUE(filed_id, db, sql, now_ms);
}

enum gz_err mark_document_as_from_case_system(struct db *db, int64_t filed_id,
                                              const struct hash *sm3)
{
    return DB_RUN(db,
                  "INSERT INTO fetched_paper (filed_id, sm3) VALUES (?, ?) ON CONFLICT DO NOTHING",
                  filed_id, BLOB(BYTES_OF(sm3->b)));
}

enum gz_err is_document_from_case_system(struct db *db, int64_t filed_id, const struct hash *sm3,
                                         bool *out)
{
    return DB_HAS_ROW(out, db, "SELECT 1 FROM fetched_paper WHERE filed_id = ? AND sm3 = ?",
                      filed_id, BLOB(BYTES_OF(sm3->b)));
}

enum gz_err case_file_item_row_add(struct db *db, const struct case_file_item_row *r,
                                   struct bytes name)
{
    static const char sql[] =
        "INSERT INTO file_item (filed_id, number, origin, slot, upload_id, submitter, evidence,"
        " is_restricted, is_struck, state, added_ms, changed_ms, next_ms, manual_ms, name)"
        " VALUES (?, ?, ?, ?, ?, ?, ?, ?, 0, ?, ?, ?, ?, ?, ?)";
    return DB_RUN(db, sql, r->filed_id, r->number, r->origin, r->slot, r->file.id,
                  r->submitter_position, r->evidence_number, r->is_restricted, r->state,
                  r->added_ms, r->added_ms, r->added_ms, r->state == FILE_MANUAL ? r->added_ms : 0,
                  BLOB(name));
}

enum gz_err case_file_item_set_restricted_and_struck(struct db                       *db,
                                                     const struct case_file_item_row *r)
{
    static const char sql[] =
        "UPDATE file_item SET is_restricted = ?1, is_struck = ?2, lacks_mark = CASE"
        " WHEN is_restricted = ?1 THEN lacks_mark WHEN is_restricted = 1 THEN 0"
        " WHEN state IN (1, 2, 5) OR EXISTS (SELECT 1 FROM file_download_item x"
        "  WHERE x.filed_id = ?3 AND x.number = ?4) THEN 1 ELSE 0 END"
        " WHERE filed_id = ?3 AND number = ?4";
    return DB_RUN(db, sql, r->is_restricted, r->is_struck_out, r->filed_id, r->number);
}

enum gz_err case_file_item_clear_pending_restriction(struct db *db, int64_t filed_id,
                                                     int64_t number)
{
    static const char sql[] =
        "UPDATE file_item SET lacks_mark = 0 WHERE filed_id = ? AND number = ? AND lacks_mark = 1";
    uint64_t n = 0;
    TRY(DB_CHANGE(&n, db, sql, filed_id, number));
    return n == 0 ? GZ_MISSING : GZ_OK;
}

enum gz_err case_file_has_pending_access_restriction(struct db *db, int64_t filed_id, bool *out)
{
    return DB_HAS_ROW(out, db, "SELECT 1 FROM file_item WHERE filed_id = ? AND lacks_mark = 1",
                      filed_id);
}

/* The column manual_ms holds the time at which the document first needed a clerk's manual import.
 * It is never overwritten, so that hourly retries do not move the clerk's deadline. */
enum gz_err case_file_item_row_set_state(struct db *db, int64_t filed_id, int number,
                                         const struct case_file_item_state_change *change)
{
    static const char sql[] = "UPDATE file_item SET state = ?, changed_ms = ?, next_ms = ?,"
                              " manual_ms = CASE WHEN manual_ms = 0 THEN ? ELSE manual_ms END,"
                              " note = ? WHERE filed_id = ? AND number = ? AND state IN (1, 3, 4)";
    const bool        is_clerks = change->state == FILE_REFUSED || change->state == FILE_MANUAL;
    return DB_RUN(db, sql, change->state, change->now_ms, change->next_ms,
                  is_clerks ? change->now_ms : 0, BLOB(change->note), filed_id, number);
}

#define SELECT_ITEMS                                                                               \
    "SELECT filed_id, number, origin, slot, submitter, evidence, is_restricted, is_struck,"        \
    " state, added_ms, changed_ms, name, note, lacks_mark, " UPLOAD_COLUMNS                        \
    " FROM file_item i" JOIN_UPLOAD

static enum gz_err visit_file_item_row(const struct statement *q, file_item_visitor visit,
                                       void *ctx)
{
    struct case_file_item_row r = {.filed_id = column_i64(q, 0),
                                   .number = (int)column_i64(q, 1),
                                   .submitter_position = (int)column_i64(q, 4),
                                   .evidence_number = column_i64(q, 5),
                                   .is_restricted = column_i64(q, 6) != 0,
                                   .is_restriction_pending = column_i64(q, 13) != 0,
                                   .is_struck_out = column_i64(q, 7) != 0,
                                   .state = (enum case_file_item_state)column_i64(q, 8),
                                   .added_ms = column_i64(q, 9),
                                   .changed_ms = column_i64(q, 10)};
    TRY(column_text(q, 2, r.origin, sizeof r.origin));
    TRY(column_text(q, 3, r.slot, sizeof r.slot));
    TRY(upload_columns_read(q, 14, &r.file));
    return visit(ctx, &r, column_bytes(q, 11),
                 column_is_null(q, 12) ? (struct bytes){0} : column_bytes(q, 12));
}

enum gz_err case_file_item_row_each_in_suit(struct db *db, int64_t filed_id,
                                            file_item_visitor visit, void *ctx)
{
    DB_QUERY(q, db, SELECT_ITEMS " WHERE filed_id = ? ORDER BY number", filed_id);
    DB_EACH_ROW(q) TRY(visit_file_item_row(&q, visit, ctx));
    return GZ_OK;
}

enum gz_err case_file_item_visit_next_to_send(struct db *db, int64_t now_ms,
                                              file_item_visitor visit, void *ctx)
{
    static const char sql[] =
        SELECT_ITEMS " WHERE state IN (1, 3) AND is_struck = 0 AND next_ms <= ?"
                     " AND NOT EXISTS (SELECT 1 FROM file_item e WHERE e.filed_id = i.filed_id"
                     "  AND e.number < i.number AND e.state = 1 AND e.is_struck = 0)"
                     " AND EXISTS (SELECT 1 FROM file_list l WHERE l.filed_id = i.filed_id"
                     "  AND l.listed = l.changes) ORDER BY next_ms, filed_id, number LIMIT 1";
    DB_FIRST_ROW(q, db, sql, now_ms);
    return visit_file_item_row(&q, visit, ctx);
}

enum gz_err case_file_visit_items_to_import_by_hand(struct db *db, file_item_visitor visit,
                                                    void *ctx)
{
    DB_QUERY(q, db, SELECT_ITEMS " WHERE state IN (3, 4) AND is_struck = 0 AND state = ?",
             FILE_MANUAL);
    DB_EACH_ROW(q) TRY(visit_file_item_row(&q, visit, ctx));
    return GZ_OK;
}

enum gz_err case_file_item_postpone_all_unsent(struct db *db, int64_t next_ms)
{
    return DB_RUN(db, "UPDATE file_item SET next_ms = ? WHERE state IN (1, 3) AND is_struck = 0",
                  next_ms);
}

enum gz_err case_file_get_time_of_oldest_unsent_change(struct db *db, int64_t *since_ms)
{
    static const char sql[] =
        "SELECT added_ms FROM file_item WHERE state IN (1, 3) AND is_struck = 0 AND state = 1"
        " UNION ALL SELECT failed_ms FROM file_list WHERE listed < changes AND next_ms > 0"
        " ORDER BY 1 LIMIT 1";
    return DB_VALUE(since_ms, db, sql);
}

/* The SQL condition for documents that a clerk must import into the courts' case system by hand:
 * those in the states FILE_REFUSED (3) and FILE_MANUAL (4) that are not struck out. */
#define ITEMS_DUE          " FROM file_item WHERE state IN (3, 4) AND is_struck = 0"
#define SELECT_IMPORTS_DUE "SELECT filed_id, min(manual_ms), count(*)" ITEMS_DUE

static struct suit_awaiting_manual_import read_suit_awaiting_manual_import(
    const struct statement *q)
{
    return (struct suit_awaiting_manual_import){column_i64(q, 0), column_i64(q, 1),
                                                column_i64(q, 2)};
}

enum gz_err list_suits_awaiting_manual_import(struct db *db, pending_manual_import_visitor visit,
                                              void *ctx)
{
    DB_QUERY(q, db, SELECT_IMPORTS_DUE " GROUP BY filed_id ORDER BY filed_id");
    DB_EACH_ROW(q) {
        const struct suit_awaiting_manual_import due = read_suit_awaiting_manual_import(&q);
        TRY(visit(ctx, &due));
    }
    return GZ_OK;
}

enum gz_err get_suit_awaiting_manual_import(struct db *db, int64_t filed_id,
                                            struct suit_awaiting_manual_import *out)
{
    DB_FIRST_ROW(q, db, SELECT_IMPORTS_DUE " AND filed_id = ? GROUP BY filed_id", filed_id);
    *out = read_suit_awaiting_manual_import(&q);
    return GZ_OK;
}
