/* The evidence records that a court holds about a suit's loan. They are stored in encrypted
 * batches, which are only ever added. A batch comes either from one ZIP file of loan records that
 * the bank sent, or from one party's evidence. */
#pragma once
#include "base/buf.h"
#include "store/db/db.h"

struct loan_evidence_batch {
    int64_t      filed_id;
    /* The upload ID of the bank's ZIP of loan records; 0 if the entries come from a party's
     * evidence. */
    int64_t      upload_id;
    int64_t      added_ms;
    struct bytes encrypted_entries;
};
/* Stores a batch of a loan's evidence entries. Does nothing if the suit already has the batch from
 * this ZIP file. Requires a transaction. */
enum gz_err loan_evidence_batch_add(struct db *db, const struct loan_evidence_batch *p);
/* Visits the stored batches of evidence entries about a suit's loan, oldest first. */
enum gz_err loan_evidence_batch_each(struct db *db, int64_t filed_id,
                                     enum gz_err (*visit)(void                             *ctx,
                                                          const struct loan_evidence_batch *p),
                                     void *ctx);
enum gz_err loan_evidence_batch_count(struct db *db, int64_t filed_id, int64_t *out);
enum gz_err loan_evidence_batch_exists_for_zip(struct db *db, int64_t filed_id, int64_t upload_id,
                                               bool *out);

/* The outcome of the last check of whether the bank has sent the court all records of a sued loan.
 * The check compares the records with the suit's docket. */
struct loan_records_completeness_check {
    int64_t  filed_id;
    /* Whether the records are complete (enum loan_records_completeness_verdict). */
    int      verdict;
    /* The suit's change counter at the time of the last check for missing loan records. 0 forces a
     * new check: more records have arrived since, or the check is still pending. */
    uint64_t change_number;
};
/* Has the suit's records checked from now on, even without a delivery. Requires a transaction. */
enum gz_err loan_evidence_watch(struct db *db, int64_t filed_id);
/* Whether the suit is watched, or anybody has handed in records of its loan. */
enum gz_err loan_evidence_is_held(struct db *db, int64_t filed_id, bool *out);
/* Reads the outcome of the last check of whether the bank has sent all records of a suit's loan.
 * GZ_MISSING: the suit is not watched. */
enum gz_err get_whether_suit_has_all_loan_records(struct db *db, int64_t filed_id,
                                                  struct loan_records_completeness_check *out);
/* Stores the outcome of checking whether the bank has sent all records of a suit's loan. Requires a
 * transaction. */
enum gz_err store_whether_suit_has_all_loan_records(
    struct db *db, const struct loan_records_completeness_check *w);
/* Advances *filed_id to the next suit for which the bank has sent loan records. GZ_MISSING: none is
 * left. */
enum gz_err next_suit_id_with_loan_records(struct db *db, int64_t *filed_id);
