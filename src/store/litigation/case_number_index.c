#include "store/litigation/case_number_index.h"

#include <string.h>

#include "store/db/sql_query_helpers.h"
#include "store/litigation/loan_change_feed.h"

#define SELECT_ROWS "SELECT number, loan_id, is_entered, since_ms FROM case_number"

void case_number_rows_fini(struct case_number_rows *rows)
{
    pool_fini(&rows->pool);
}

size_t case_number_rows_count_entered(const struct case_number_rows *rows)
{
    size_t n = 0;
    POOL_EACH(row, *rows) n += row->is_entered;
    return n;
}

static enum gz_err read_case_number_rows(struct statement *q, struct case_number_rows *out)
{
    enum gz_err e;
    while ((e = statement_row(q)) == GZ_OK) {
        const struct bytes     number = column_bytes(q, 0);
        struct case_number_row row = {.loan_id = column_i64(q, 1),
                                      .is_entered = column_i64(q, 2) != 0,
                                      .since_ms = column_i64(q, 3)};
        if (number.n != sizeof row.number.b) return GZ_CORRUPT;
        memcpy(row.number.b, number.p, number.n);
        POOL_APPEND(&out->pool, *out, &row);
    }
    return e == GZ_MISSING ? pool_check_for_failed_allocation(&out->pool) : e;
}

enum gz_err case_number_index_find(struct db *db, struct hash number, struct case_number_rows *out)
{
    DB_QUERY(q, db, SELECT_ROWS " WHERE number = ? ORDER BY loan_id", BLOB(BYTES_OF(number.b)));
    return read_case_number_rows(&q, out);
}

enum gz_err case_number_index_of_loan(struct db *db, int64_t loan_id, struct case_number_rows *out)
{
    DB_QUERY(q, db, SELECT_ROWS " WHERE loan_id = ?", loan_id);
    return read_case_number_rows(&q, out);
}

static enum gz_err mark_sharing_loans_changed(struct db *db, const struct case_number_row *row)
{
    DEFER(case_number_rows_fini) struct case_number_rows rows = {0};
    TRY(case_number_index_find(db, row->number, &rows)); /* They include this row. */
    const size_t n = row->is_entered ? case_number_rows_count_entered(&rows) : rows.n;
    if (rows.n < 2 || n > CASE_LOANS_MAX + 1) return GZ_OK;
    POOL_EACH(one, rows) TRY(loan_mark_changed(db, one->loan_id));
    return GZ_OK;
}

enum gz_err case_number_index_add(struct db *db, const struct case_number_row *row)
{
    static const char sql[] = "INSERT INTO case_number (number, loan_id, is_entered, since_ms)"
                              " VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING";
    TRY(DB_RUN(db, sql, BLOB(BYTES_OF(row->number.b)), row->loan_id, row->is_entered,
               row->since_ms));
    return mark_sharing_loans_changed(db, row);
}

enum gz_err case_number_index_remove(struct db *db, const struct case_number_row *row)
{
    TRY(mark_sharing_loans_changed(db, row));
    return DB_RUN(db, "DELETE FROM case_number WHERE number = ? AND loan_id = ? AND is_entered = ?",
                  BLOB(BYTES_OF(row->number.b)), row->loan_id, row->is_entered);
}
