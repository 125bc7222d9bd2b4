#include "store/litigation/loan_memo_table.h"

#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

enum gz_err loan_memo_row_add(struct db *db, const struct loan_memo_row *row)
{
    int64_t id;
    TRY(DB_INSERT(
        &id, db,
        "INSERT INTO loan_memo (matter_id, written_by, written_ms, sealed) VALUES (?, ?, ?, ?)",
        row->matter_id, row->author_id, row->at_ms, BLOB(row->sealed)));
    if (row->due_day == 0) return GZ_OK;
    return DB_RUN(db,
                  "INSERT INTO memo_reminder (memo_id, matter_id, author_id, due_day, is_done)"
                  " VALUES (?, ?, ?, ?, 0)",
                  id, row->matter_id, row->author_id, row->due_day);
}

enum gz_err loan_memo_row_delete(struct db *db, int64_t id)
{
    TRY(DB_RUN(db, "DELETE FROM memo_reminder WHERE memo_id = ?", id));
    return DB_CHANGE_ONE(
        db, "UPDATE loan_memo SET sealed = NULL WHERE id = ? AND sealed IS NOT NULL", id);
}

enum gz_err loan_memo_row_tick_off(struct db *db, int64_t id)
{
    return DB_CHANGE_ONE(
        db, "UPDATE memo_reminder SET is_done = 1 WHERE memo_id = ? AND is_done = 0", id);
}

enum gz_err loan_memo_row_list(struct db *db, int64_t loan_id, loan_memo_row_visitor visit,
                               void *ctx)
{
    static const char sql[] =
        "SELECT m.id, m.matter_id, m.written_by, m.written_ms, m.sealed, coalesce(r.due_day, 0),"
        " coalesce(r.is_done, 0) FROM loan_memo m LEFT JOIN memo_reminder r ON r.memo_id = m.id"
        " WHERE m.sealed IS NOT NULL"
        " AND m.matter_id IN " MATTERS_OF(LOAN_OF("?1")) " ORDER BY m.id DESC";
    DB_QUERY(q, db, sql, loan_id);
    DB_EACH_ROW(q) {
        const struct loan_memo_row row = {
            column_i64(&q, 0),   column_i64(&q, 1), column_i64(&q, 2),     column_i64(&q, 3),
            column_bytes(&q, 4), column_i64(&q, 5), column_i64(&q, 6) != 0};
        TRY(visit(ctx, &row));
    }
    return GZ_OK;
}

#define LOANS_OF_MEMOS "SELECT DISTINCT " LOAN_OF("m.matter_id") " FROM loan_memo m WHERE "

static enum gz_err append_loan_ids(struct db *db, const char *sql, int64_t after, struct buf *ids)
{
    DB_QUERY(q, db, sql, after);
    DB_EACH_ROW(q) {
        const int64_t id = column_i64(&q, 0);
        TRY(buf_add(ids, (struct bytes){(const uint8_t *)&id, sizeof id}));
    }
    return GZ_OK;
}

enum gz_err loan_memo_row_list_loans(struct db *db, struct buf *ids)
{
    return append_loan_ids(db, LOANS_OF_MEMOS "m.matter_id > ? AND m.sealed IS NOT NULL", 0, ids);
}

static enum gz_err count_memo_changes(struct db *db, struct memo_changes *out)
{
    DB_FIRST_ROW(q, db,
                 "SELECT (SELECT coalesce(max(id), 0) FROM loan_memo),"
                 " (SELECT count(*) FROM loan_memo WHERE sealed IS NULL)");
    *out = (struct memo_changes){column_i64(&q, 0), column_i64(&q, 1)};
    return GZ_OK;
}

/* The counts are read first, so that a concurrent change is listed twice rather than missed. */
enum gz_err loan_memo_row_list_changed_loans(struct db *db, struct memo_changes *seen,
                                             struct buf *ids)
{
    const struct memo_changes before = *seen;
    TRY(count_memo_changes(db, seen));
    if (seen->newest_id != before.newest_id)
        TRY(append_loan_ids(db, LOANS_OF_MEMOS "m.id > ?", before.newest_id, ids));
    if (seen->deleted_n == before.deleted_n) return GZ_OK;
    return append_loan_ids(db, LOANS_OF_MEMOS "m.matter_id > ? AND m.sealed IS NULL", 0, ids);
}

enum gz_err loan_memo_row_list_due(struct db *db, int64_t day, struct buf *out)
{
    static const char sql[] =
        "SELECT " LOAN_OF("r.matter_id") ", r.author_id, r.due_day FROM memo_reminder r"
                                         " WHERE r.is_done = 0 AND r.due_day <= ? ORDER BY 1, 3, 2";
    DB_QUERY(q, db, sql, day);
    DB_EACH_ROW(q) {
        const struct due_memo due = {column_i64(&q, 0), column_i64(&q, 1), column_i64(&q, 2)};
        TRY(buf_add(out, (struct bytes){(const uint8_t *)&due, sizeof due}));
    }
    return GZ_OK;
}
