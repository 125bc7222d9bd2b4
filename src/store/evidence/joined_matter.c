#include "store/evidence/joined_matter.h"

#include "store/db/row_sum.h"
#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

#define JOINED "SELECT matter_id, loan_id, joined_size, row_sum FROM joined_matter WHERE "

static struct row_sum merged_loan_row_checksum(int64_t matter_id, struct joined_loan loan)
{
    struct row_sum sum;
    row_sum_init(&sum, "joined_matter");
    row_sum_u64(&sum, (uint64_t)matter_id);
    row_sum_u64(&sum, (uint64_t)loan.id);
    row_sum_u64(&sum, loan.joined_size);
    return sum;
}

/* Finds the loan that matter_id belongs to after duplicate loans were merged. One matching row is
 * enough, because all rows of a merged loan hold the same loan ID and record count. */
enum gz_err joined_matter_get(struct db *db, int64_t matter_id, struct joined_loan *out)
{

    DB_QUERY(q, db, JOINED "matter_id = ?1 UNION ALL " JOINED "loan_id = ?1 LIMIT 1", matter_id);
    const enum gz_err e = statement_row(&q);
    if (e == GZ_MISSING) *out = (struct joined_loan){.id = matter_id};
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    const struct joined_loan loan = {column_i64(&q, 1), column_u64(&q, 2)};
    const struct row_sum     sum = merged_loan_row_checksum(column_i64(&q, 0), loan);
    TRY(row_sum_check(&sum, &q, 3));
    *out = loan;
    return GZ_OK;
}

enum gz_err joined_matter_loan(struct db *db, int64_t matter_id, int64_t *loan_id)
{
    struct joined_loan loan;
    TRY(joined_matter_get(db, matter_id, &loan));
    *loan_id = loan.id;
    return GZ_OK;
}

enum gz_err joined_matter_next(struct db *db, int64_t loan_id, int64_t *matter_id)
{
    static const char sql[] =
        "SELECT id FROM matter WHERE id IN " MATTERS_OF("?1") " AND +id > ?2 ORDER BY +id LIMIT 1";
    return DB_VALUE(matter_id, db, sql, loan_id, *matter_id);
}

static enum gz_err count_records_of_loans_to_merge(struct db *db, int64_t loan_id, int64_t other_id,
                                                   uint64_t *out)
{
    return DB_VALUE(out, db, "SELECT " LOAN_SIZE("?1") " + " LOAN_SIZE("?2"), loan_id, other_id);
}

static enum gz_err link_duplicate_loan_to_surviving_loan(struct db *db, int64_t matter_id,
                                                         struct joined_loan loan)
{
    static const char sql[] = "INSERT INTO joined_matter"
                              " (matter_id, loan_id, joined_size, row_sum) VALUES (?, ?, ?, ?)"
                              " ON CONFLICT (matter_id) DO UPDATE SET loan_id = excluded.loan_id,"
                              " joined_size = excluded.joined_size, row_sum = excluded.row_sum";

    const struct row_sum sum = merged_loan_row_checksum(matter_id, loan);
    const struct hash    digest = row_sum_end(&sum);
    return DB_RUN(db, sql, matter_id, loan.id, loan.joined_size, BLOB(BYTES_OF(digest.b)));
}

static enum gz_err relink_duplicates_to_surviving_loan(struct db *db, int64_t from_loan_id,
                                                       struct joined_loan loan)
{
    enum gz_err e;
    for (int64_t id = 0; (e = joined_matter_next(db, from_loan_id, &id)) == GZ_OK;)
        if (id != loan.id) TRY(link_duplicate_loan_to_surviving_loan(db, id, loan));
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err merge_duplicate_loans(struct db *db, int64_t loan_id, int64_t other_id)
{
    struct joined_loan loan = {.id = loan_id};
    assert(loan_id != other_id);
    TRY(count_records_of_loans_to_merge(db, loan_id, other_id, &loan.joined_size));
    TRY(relink_duplicates_to_surviving_loan(db, loan_id, loan));
    return relink_duplicates_to_surviving_loan(db, other_id, loan);
}
