/* Finds a loan by keyed hashes of its contract number (base/folded_number.h), whatever the source
 * system. The row survives the destruction of the loan's keys, so that the loan cannot be created
 * again. */
#pragma once
#include "core/crypto/hash.h"
#include "store/db/db.h"

struct contract_number_index_row {
    uint8_t normalised_hash[HASH_SIZE]; /* The hash of the normalised contract number. */
    /* A prefix of the hash of the contract number as it was first typed. */
    int64_t original_hash_prefix;
    /* A hash prefix that similar contract numbers share, such as those that differ only in leading
     * zeros. */
    int64_t similarity_hash_prefix;
    int64_t matter_id; /* The loan's ID, or the ID of a duplicate loan that was merged into it. */
};
/* Finds a loan by the hash of its normalised contract number. GZ_MISSING: no loan has it. */
enum gz_err contract_number_index_get(struct db *db, const uint8_t normalised_hash[HASH_SIZE],
                                      struct contract_number_index_row *out);
/* Registers a loan's contract number. GZ_CONFLICT: the number already exists. Requires a
 * transaction. */
enum gz_err loan_name_add(struct db *db, const struct contract_number_index_row *row);
/* Finds a loan with a contract whose number is similar to this one but not equal. GZ_MISSING: there
 * is none. */
enum gz_err contract_number_index_find_similar(struct db                              *db,
                                               const struct contract_number_index_row *row,
                                               int64_t                                *loan_id);

/* The loans that existed before an upgrade and whose contract numbers are not indexed yet: those
 * with IDs above after_id, up to last_id. */
struct contract_number_backfill_range {
    int64_t after_id, last_id;
};
enum gz_err contract_number_backfill_get_range(struct db                             *db,
                                               struct contract_number_backfill_range *out);
/* Returns the next loan whose contract number is not indexed yet, and its first record. GZ_MISSING:
 * none is left. */
enum gz_err contract_number_backfill_next_loan(struct db *db, int64_t *matter_id,
                                               int64_t *record_id);
/* Marks the contract numbers of all loans up to matter_id as indexed. Requires a transaction. */
enum gz_err contract_number_backfill_mark_done_up_to(struct db *db, int64_t matter_id);
