/* The index by which staff search for loans. It holds keyed hashes of each loan's names and numbers
 * (app/litigation/suit/find_loans.h), and the loan's lender and contract template. A background job
 * fills it from the records and edits. A loan's rows are deleted when its keys are destroyed. The
 * index is partitioned by ranges of loan IDs, so that inserts for new loans touch few database
 * pages. A search queries every partition. */
#pragma once
#include "store/db/db.h"

enum { LOAN_INDEX_PART = 256, LOAN_INDEX_BATCH = 32, LOAN_INDEX_RECORDS = 5000 };

/* The lender and template that a loan's contract states. The strings are borrowed, and hold no
 * personal data. */
struct loan_lender_and_template {
    bool         has_contract;
    struct bytes lender, sub_branch, template_id, template_version;
};
struct indexed_loan {
    int64_t                         id;
    /* The bank's newest record ID at indexing time. The entry reflects all records up to it. */
    int64_t                         as_of;
    struct loan_lender_and_template label;
    const int64_t                  *keys;
    size_t                          keys_n;
};
/* Replaces the loan's entries in the search index, unless the stored ones are newer.
 * Requires a transaction. */
enum gz_err loan_index_put(struct db *db, const struct indexed_loan *loan);
/* Removes a loan's entries from the search index. Requires a transaction. */
enum gz_err loan_index_remove(struct db *db, int64_t matter_id);

/* Appends the IDs of the loans with this search key to ids, newest first. *n is the number of IDs
 * in the array before and after the call, and never exceeds max. */
enum gz_err loan_index_find(struct db *db, int64_t key, int64_t *ids, size_t max, size_t *n);
/* The callback of loan_index_count_by_template, which visits each distinct combination of lender,
 * sub-branch and contract template, with its number of loans. */
typedef enum gz_err (*loan_template_count_visitor)(void                                  *ctx,
                                                   const struct loan_lender_and_template *l,
                                                   uint64_t                               loans);
enum gz_err loan_index_count_by_template(struct db *db, loan_template_count_visitor visit,
                                         void *ctx);

/* The next loans to index. First come those with a contract, party, drawdown, ledger or correction
 * record that is not indexed yet, of which at most LOAN_INDEX_RECORDS are examined. Then come those
 * that staff have edited, and last the imported cases whose parties an earlier release left out. */
struct unindexed_loan_batch {
    int64_t newest_record_id, newest_edit_id;
    /* With this batch the index has the records and edits up to the first two, and the ledgers
     * after the third. */
    int64_t last_record_id, last_edit_id, ledgers_until;
    bool    moves_on, is_more;
    size_t  n;
    int64_t loan_ids[LOAN_INDEX_BATCH];
};
enum gz_err loan_index_find_unindexed_loans(struct db *db, struct unindexed_loan_batch *out);
/* Notes that the batch is indexed. Requires a transaction. GZ_CONFLICT: an edit was made since the
 * batch was found, which somebody else may have indexed, so its entries must not be written. */
enum gz_err loan_index_note_batch(struct db *db, const struct unindexed_loan_batch *batch);
