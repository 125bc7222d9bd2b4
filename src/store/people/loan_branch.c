#include "store/people/loan_branch.h"

#include "store/db/row_sum.h"
#include "store/loan_matters.h"

/* As the two indexes of such records say it, or SQLite does not use them. */
#define OF_BRANCH "kind IN ('loan.contract', 'evidence.correction')"

static struct row_sum branch_sum(struct branch_record as_of, const struct loan_branch *b)
{
    struct row_sum sum;
    row_sum_init(&sum, "loan_branch");
    row_sum_u64(&sum, (uint64_t)as_of.matter_id);
    row_sum_u64(&sum, (uint64_t)as_of.id);
    row_sum_bytes(&sum, bytes_str(b->lender));
    row_sum_bytes(&sum, bytes_str(b->sub_branch));
    return sum;
}

enum gz_err loan_branch_get(struct db *db, int64_t matter_id, struct loan_branch *out)
{
    static const char sql[] =
        "SELECT lender, sub_branch, record_id, row_sum FROM loan_branch b WHERE matter_id = ?1"
        " AND NOT EXISTS (SELECT 1 FROM record INDEXED BY record_branch_matter WHERE " OF_BRANCH
        " AND matter_id IN " MATTERS_OF("?1") " AND id > b.record_id)";
    DEFER(statement_end) struct statement q = {0};
    struct loan_branch                    b;
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, matter_id);
    TRY(statement_row(&q));
    TRY(column_text(&q, 0, b.lender, sizeof b.lender));
    TRY(column_text(&q, 1, b.sub_branch, sizeof b.sub_branch));
    const struct branch_record as_of = {.id = column_i64(&q, 2), .matter_id = matter_id};
    const struct row_sum       sum = branch_sum(as_of, &b);
    if (row_sum_check(&sum, &q, 3) != GZ_OK) return GZ_MISSING;
    *out = b;
    return GZ_OK;
}

enum gz_err loan_branch_put(struct db *db, struct branch_record as_of, const struct loan_branch *b)
{
    static const char sql[] =
        "INSERT INTO loan_branch (matter_id, record_id, lender, sub_branch, row_sum)"
        " VALUES (?1, ?2, ?3, ?4, ?5) ON CONFLICT (matter_id) DO UPDATE"
        " SET record_id = ?2, lender = ?3, sub_branch = ?4, row_sum = ?5";
    const struct row_sum                  sum = branch_sum(as_of, b);
    const struct hash                     digest = row_sum_end(&sum);
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, sql, &q));
    bind_i64(&q, as_of.matter_id);
    bind_i64(&q, as_of.id);
    bind_text(&q, bytes_str(b->lender));
    bind_text(&q, bytes_str(b->sub_branch));
    bind_blob(&q, BYTES_OF(digest.b));
    return statement_run(&q, NULL);
}

enum gz_err loan_branch_remove(struct db *db, int64_t matter_id)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, "DELETE FROM loan_branch WHERE matter_id = ?", &q));
    bind_i64(&q, matter_id);
    return statement_run(&q, NULL);
}

/* --- the records that it is made of ----------------------------------------------------------- */

enum gz_err branch_records_after(struct db *db, int64_t after,
                                 struct branch_record out[LOAN_BRANCH_LOT], size_t *n)
{
    static const char sql[] =
        "SELECT id, " LOAN_OF("r.matter_id") " FROM record r INDEXED BY record_branch"
                                             " WHERE " OF_BRANCH " AND id > ? ORDER BY id LIMIT ?";
    DEFER(statement_end) struct statement q = {0};
    enum gz_err                           e;
    TRY(statement_read(db, sql, &q));
    bind_i64(&q, after);
    bind_i64(&q, LOAN_BRANCH_LOT);
    for (*n = 0; (e = statement_row(&q)) == GZ_OK; (*n)++)
        out[*n] = (struct branch_record){column_i64(&q, 0), column_i64(&q, 1)};
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err read_id(struct db *db, const char *sql, int64_t *out)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read(db, sql, &q));
    TRY(statement_row(&q));
    *out = column_i64(&q, 0);
    return GZ_OK;
}

enum gz_err branch_records_last(struct db *db, int64_t *id)
{
    return read_id(db, "SELECT max(id) FROM record INDEXED BY record_branch WHERE " OF_BRANCH, id);
}

enum gz_err branch_feed_get(struct db *db, int64_t *after)
{
    return read_id(db, "SELECT after_record FROM branch_feed", after);
}

enum gz_err branch_feed_set(struct db *db, int64_t after)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_write(db, "UPDATE branch_feed SET after_record = ?", &q));
    bind_i64(&q, after);
    return statement_run(&q, NULL);
}
