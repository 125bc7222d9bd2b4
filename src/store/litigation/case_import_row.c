#include "store/litigation/case_import_row.h"

#include "store/db/sql_query_helpers.h"

enum gz_err case_import_row_add(struct db *db, struct case_import_row *row,
                                struct bytes wrapped_key, struct bytes sealed)
{
    TRY(DB_INSERT(&row->id, db,
                  "INSERT INTO case_import (asked_by, asked_ms, total, lender, sub_branch, kind)"
                  " VALUES (?, ?, ?, ?, ?, ?)",
                  row->asked_by, row->asked_ms, row->total, row->lender, row->sub_branch,
                  row->kind));
    return DB_RUN(db,
                  "INSERT INTO case_import_file (import_id, wrapped_key, sealed) VALUES (?, ?, ?)",
                  row->id, BLOB(wrapped_key), BLOB(sealed));
}

enum gz_err case_import_row_get_up_to(struct db *db, int64_t id, struct case_import_row *out)
{
    DB_FIRST_ROW(q, db,
                 "SELECT id, state, asked_by, asked_ms, decided_by, total, imported, existing,"
                 " refused, lender, sub_branch, reason, changed, overtaken, kind,"
                 " (SELECT count(*) FROM case_import_rest WHERE import_id = case_import.id)"
                 " FROM case_import WHERE id <= ? ORDER BY id DESC LIMIT 1",
                 id);
    if (column_u64(&q, 1) > CASE_IMPORT_LAPSED) return GZ_CORRUPT;
    *out = (struct case_import_row){column_i64(&q, 0),
                                    (enum case_import_state)column_i64(&q, 1),
                                    column_i64(&q, 2),
                                    column_i64(&q, 3),
                                    column_i64(&q, 4),
                                    column_u64(&q, 5),
                                    column_u64(&q, 6),
                                    column_u64(&q, 7),
                                    .refused = column_u64(&q, 8),
                                    .changed = column_u64(&q, 12),
                                    .overtaken = column_u64(&q, 13),
                                    .has_rest = column_i64(&q, 15) > 0};
    TRY(column_text(&q, 14, out->kind, sizeof out->kind));
    TRY(column_text(&q, 9, out->lender, sizeof out->lender));
    TRY(column_text(&q, 10, out->sub_branch, sizeof out->sub_branch));
    return column_text(&q, 11, out->reason, sizeof out->reason);
}

enum gz_err case_import_row_get_file(struct db *db, int64_t id, struct buf *wrapped_key,
                                     struct buf *sealed)
{
    DB_FIRST_ROW(q, db, "SELECT wrapped_key, sealed FROM case_import_file WHERE import_id = ?", id);
    TRY(buf_add(wrapped_key, column_bytes(&q, 0)));
    return buf_add(sealed, column_bytes(&q, 1));
}

enum gz_err case_import_row_find_running(struct db *db, int64_t *id)
{
    return DB_VALUE(id, db, "SELECT id FROM case_import WHERE state = 1 ORDER BY id LIMIT 1");
}

enum gz_err case_import_row_find_running_for(struct db *db, const char *sub_branch, int64_t *id)
{
    return DB_VALUE(id, db,
                    "SELECT id FROM case_import WHERE state = 1 AND sub_branch IN ('', ?)"
                    " ORDER BY id DESC LIMIT 1",
                    sub_branch);
}

enum gz_err case_import_row_update(struct db *db, struct case_import_row *row,
                                   enum case_import_state next)
{
    TRY(DB_CHANGE_ONE(db,
                      "UPDATE case_import SET state = ?, decided_by = ?, total = ?, imported = ?,"
                      " existing = ?, refused = ?, reason = ?, changed = ?, overtaken = ?"
                      " WHERE id = ? AND state = ?",
                      next, row->decided_by, row->total, row->imported, row->existing, row->refused,
                      row->reason, row->changed, row->overtaken, row->id, row->state));
    row->state = next;
    return next <= CASE_IMPORT_RUNNING
               ? GZ_OK
               : DB_RUN(db, "DELETE FROM case_import_file WHERE import_id = ?", row->id);
}

enum gz_err case_import_row_forget_files(struct db *db)
{
    TRY(DB_RUN(db, "UPDATE case_import SET state = 4 WHERE state <= 1"));
    TRY(DB_RUN(db, "DELETE FROM case_import_rest WHERE import_id > 0"));
    TRY(DB_RUN(db, "DELETE FROM import_choice WHERE id > 0"));
    return DB_RUN(db, "DELETE FROM case_import_file WHERE import_id > 0");
}

enum gz_err case_import_row_add_part(struct db *db, int64_t id, struct bytes sealed)
{
    return DB_RUN(db, "INSERT INTO case_import_part (import_id, sealed) VALUES (?, ?)", id,
                  BLOB(sealed));
}

enum gz_err case_import_row_next_part(struct db *db, int64_t id, int64_t *part_id,
                                      struct buf *sealed)
{
    DB_FIRST_ROW(q, db,
                 "SELECT id, sealed FROM case_import_part WHERE import_id = ? AND id > ?"
                 " ORDER BY id LIMIT 1",
                 id, *part_id);
    *part_id = column_i64(&q, 0);
    return buf_add(sealed, column_bytes(&q, 1));
}

enum gz_err case_import_row_put_rest(struct db *db, int64_t id, int64_t now_ms, struct bytes sealed)
{
    TRY(DB_RUN(db, "DELETE FROM case_import_rest WHERE import_id = ?", id));
    if (sealed.n == 0) return GZ_OK;
    return DB_RUN(db, "INSERT INTO case_import_rest (import_id, kept_ms, sealed) VALUES (?, ?, ?)",
                  id, now_ms, BLOB(sealed));
}

enum gz_err case_import_row_get_rest(struct db *db, int64_t id, struct buf *sealed)
{
    DB_FIRST_ROW(q, db, "SELECT sealed FROM case_import_rest WHERE import_id = ?", id);
    return buf_add(sealed, column_bytes(&q, 0));
}

enum gz_err case_import_row_find_old_rest(struct db *db, int64_t before_ms, int64_t *id)
{
    return DB_VALUE(id, db, "SELECT import_id FROM case_import_rest WHERE kept_ms < ? LIMIT 1",
                    before_ms);
}

enum gz_err case_import_row_put_choices(struct db *db, struct bytes headings_hash,
                                        struct bytes sealed)
{
    int64_t id = INT64_MAX;
    TRY(DB_RUN(db, "DELETE FROM import_choice WHERE headings = ?", BLOB(headings_hash)));
    TRY(DB_RUN(db, "INSERT INTO import_choice (headings, sealed) VALUES (?, ?)",
               BLOB(headings_hash), BLOB(sealed)));
    const enum gz_err e = DB_VALUE(
        &id, db, "SELECT id FROM import_choice WHERE id > 0 ORDER BY id DESC LIMIT 1 OFFSET ?",
        (int64_t)IMPORT_CHOICES_KEPT);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    return DB_RUN(db, "DELETE FROM import_choice WHERE id <= ?", id);
}

enum gz_err case_import_row_earlier_choices(struct db *db, int64_t *choice_id, struct buf *sealed)
{
    DB_FIRST_ROW(q, db,
                 "SELECT id, sealed FROM import_choice WHERE id < ? ORDER BY id DESC LIMIT 1",
                 *choice_id);
    *choice_id = column_i64(&q, 0);
    return buf_add(sealed, column_bytes(&q, 1));
}
