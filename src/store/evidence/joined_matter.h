/* Merges duplicate loans. A "matter" is the ID under which a loan's records are stored. Older
 * releases could create several matters for one loan. Blockchain entries refer to their matter
 * permanently, so a merge keeps every matter and links it to a main matter, whose ID is the loan's
 * ID. */
#pragma once
#include "store/db/db.h"

struct joined_loan {
    int64_t  id;
    /* How many records the loan had when a duplicate loan was last merged into it, or 0. */
    uint64_t joined_size;
};
/* Finds the loan that matter_id denotes. That is the loan with this ID, unless it was a duplicate
 * and was merged into another loan. */
enum gz_err joined_matter_get(struct db *db, int64_t matter_id, struct joined_loan *out);
/* Returns the ID of the loan into which the loan matter_id was merged, or matter_id itself if there
 * is none. */
enum gz_err joined_matter_loan(struct db *db, int64_t matter_id, int64_t *loan_id);
/* Iterates over the IDs under which a loan's records are stored: its own, and those of duplicate
 * loans merged into it. *matter_id is 0 at first. GZ_MISSING: none is left. */
enum gz_err joined_matter_next(struct db *db, int64_t loan_id, int64_t *matter_id);
/* Merges the loan other_id, with all its records, into the loan loan_id. Requires a transaction. */
enum gz_err merge_duplicate_loans(struct db *db, int64_t loan_id, int64_t other_id);
