#include "store/people/loan_branch.h"

#include "store/db/row_sum.h"
#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

/* Selects the records that can determine a loan's branch. The text must match the condition of the
 * partial indexes on `record` exactly, or SQLite will not use them. */
#define OF_BRANCH "kind IN ('loan.contract', 'case.ledger', 'evidence.correction')"

/* A correction of a party or a repayment cannot move a loan. One of a correction may. */
#define CORRECTS_OTHER_KIND                                                                        \
    "EXISTS (SELECT 1 FROM correction c JOIN record t ON t.id = c.corrects"                        \
    " WHERE c.record_id = r.id AND r.kind = 'evidence.correction'"                                 \
    " AND t.kind NOT IN ('loan.contract', 'case.ledger', 'evidence.correction'))"

static struct row_sum loan_branch_checksum(struct branch_record as_of, const struct loan_branch *b)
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
        " AND NOT EXISTS (SELECT 1 FROM record r INDEXED BY record_owner_matter WHERE " OF_BRANCH
        " AND matter_id IN " MATTERS_OF("?1") " AND id > b.record_id"
                                              " AND NOT " CORRECTS_OTHER_KIND ")";
    struct loan_branch b;
    DB_FIRST_ROW(q, db, sql, matter_id);
    TRY(column_text(&q, 0, b.lender, sizeof b.lender));
    TRY(column_text(&q, 1, b.sub_branch, sizeof b.sub_branch));
    const struct branch_record as_of = {.id = column_i64(&q, 2), .matter_id = matter_id};
    const struct row_sum       sum = loan_branch_checksum(as_of, &b);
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
    const struct row_sum sum = loan_branch_checksum(as_of, b);
    const struct hash    digest = row_sum_end(&sum);
    return DB_RUN(db, sql, as_of.matter_id, as_of.id, b->lender, b->sub_branch,
                  BLOB(BYTES_OF(digest.b)));
}

enum gz_err loan_branch_remove(struct db *db, int64_t matter_id)
{
    return DB_RUN(db, "DELETE FROM loan_branch WHERE matter_id = ?", matter_id);
}

enum gz_err loan_branches_visit_distinct(struct db *db, loan_branch_visitor visit, void *ctx)
{
    DB_QUERY(q, db, "SELECT DISTINCT lender, sub_branch FROM loan_branch");
    DB_EACH_ROW(q) TRY(visit(ctx, column_bytes(&q, 0), column_bytes(&q, 1)));
    return GZ_OK;
}

/* --- finding the records from which the cache of loans' branches is filled -------------------- */

enum gz_err list_contracts_and_corrections_after_id(struct db *db, int64_t after_record_id,
                                                    struct branch_record out[LOAN_BRANCH_BATCH],
                                                    size_t              *n)
{
    static const char sql[] =
        "SELECT id, " LOAN_OF("r.matter_id") " FROM record r INDEXED BY record_owner"
                                             " WHERE " OF_BRANCH " AND id > ? ORDER BY id LIMIT ?";
    enum gz_err e;
    DB_QUERY(q, db, sql, after_record_id, LOAN_BRANCH_BATCH);
    for (*n = 0; (e = statement_row(&q)) == GZ_OK; (*n)++)
        out[*n] = (struct branch_record){column_i64(&q, 0), column_i64(&q, 1)};
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err newest_contract_or_correction_id(struct db *db, int64_t *id)
{
    return DB_VALUE(id, db, "SELECT max(id) FROM record INDEXED BY record_owner WHERE " OF_BRANCH);
}

enum gz_err loan_branch_cache_get_last_record_id(struct db *db, int64_t *last_record_id)
{
    return DB_VALUE(last_record_id, db, "SELECT after_owner FROM branch_feed");
}

enum gz_err loan_branch_cache_set_last_record_id(struct db *db, int64_t last_record_id)
{
    return DB_RUN(db, "UPDATE branch_feed SET after_owner = ?", last_record_id);
}
