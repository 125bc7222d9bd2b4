#include "store/evidence/contract_number_index.h"

#include <string.h>

#include "store/db/db_bulk.h"
#include "store/db/row_sum.h"
#include "store/db/sql_query_helpers.h"
#include "store/evidence/joined_matter.h"
#include "store/loan_matters.h"

static struct row_sum contract_number_row_checksum(const struct contract_number_index_row *row)
{
    struct row_sum sum;
    row_sum_init(&sum, "loan_name");
    row_sum_bytes(&sum, BYTES_OF(row->normalised_hash));
    row_sum_u64(&sum, (uint64_t)row->matter_id);
    row_sum_u64(&sum, (uint64_t)row->original_hash_prefix);
    row_sum_u64(&sum, (uint64_t)row->similarity_hash_prefix);
    return sum;
}

enum gz_err contract_number_index_get(struct db *db, const uint8_t normalised_hash[HASH_SIZE],
                                      struct contract_number_index_row *out)
{
    DB_QUERY(q, db, "SELECT matter_id, typed, parts, row_sum FROM loan_name WHERE folded = ?",
             BLOB((struct bytes){normalised_hash, HASH_SIZE}));
    db_mark_keyed(&q);
    TRY(statement_row(&q));
    struct contract_number_index_row name = {.matter_id = column_i64(&q, 0),
                                             .original_hash_prefix = column_i64(&q, 1),
                                             .similarity_hash_prefix = column_i64(&q, 2)};
    memcpy(name.normalised_hash, normalised_hash, HASH_SIZE);
    const struct row_sum sum = contract_number_row_checksum(&name);
    TRY(row_sum_check(&sum, &q, 3));
    *out = name;
    return GZ_OK;
}

enum gz_err loan_name_add(struct db *db, const struct contract_number_index_row *row)
{
    static const char sql[] =
        "INSERT INTO loan_name (folded, matter_id, typed, parts, row_sum) VALUES (?, ?, ?, ?, ?)";
    const struct row_sum sum = contract_number_row_checksum(row);
    const struct hash    digest = row_sum_end(&sum);
    return DB_RUN(db, sql, BLOB(BYTES_OF(row->normalised_hash)), row->matter_id,
                  row->original_hash_prefix, row->similarity_hash_prefix, BLOB(BYTES_OF(digest.b)));
}

/* As a join, PostgreSQL would begin this query with all contracts. */
enum gz_err contract_number_index_find_similar(struct db                              *db,
                                               const struct contract_number_index_row *row,
                                               int64_t                                *loan_id)
{
    // clang-format off
    static const char sql[] =
        "SELECT n.matter_id FROM loan_name n WHERE n.parts = ? AND n.folded <> ?"
        " AND (SELECT 1 FROM record r INDEXED BY record_loan_contract"
        "  WHERE r.kind = 'loan.contract' AND r.matter_id = " LOAN_OF("n.matter_id") " LIMIT 1) = 1"
        " LIMIT 1";
    // clang-format on
    DB_QUERY(q, db, sql, row->similarity_hash_prefix, BLOB(BYTES_OF(row->normalised_hash)));
    db_mark_keyed(&q);
    TRY(statement_row(&q));
    return joined_matter_loan(db, column_i64(&q, 0), loan_id);
}

/* --- indexing the loans that existed before an upgrade ---------------------------------------- */

enum gz_err contract_number_backfill_get_range(struct db                             *db,
                                               struct contract_number_backfill_range *out)
{
    DB_FIRST_ROW(q, db, "SELECT after_matter, last_matter FROM matter_feed");
    *out = (struct contract_number_backfill_range){column_i64(&q, 0), column_i64(&q, 1)};
    return GZ_OK;
}

enum gz_err contract_number_backfill_next_loan(struct db *db, int64_t *matter_id,
                                               int64_t *record_id)
{
    static const char sql[] =
        "SELECT matter_id, id FROM record WHERE matter_id > (SELECT after_matter FROM matter_feed)"
        " AND matter_id <= (SELECT last_matter FROM matter_feed) AND seq = 1"
        " ORDER BY matter_id LIMIT 1";
    DB_FIRST_ROW(q, db, sql);
    *matter_id = column_i64(&q, 0);
    *record_id = column_i64(&q, 1);
    return GZ_OK;
}

enum gz_err contract_number_backfill_mark_done_up_to(struct db *db, int64_t matter_id)
{
    return DB_RUN(db, "UPDATE matter_feed SET after_matter = ?", matter_id);
}
