/* Unmatched records, which name an unknown contract or loan note. A background job finds them
 * (app/loan/find_unmatched_loan_records.h). */
#pragma once
#include "store/evidence/search.h"

enum { UNMATCHED_BATCH = 128 };

/* Why a record matches no loan. These numbers are stored in the database, so never change them. */
enum unmatched_reason {
    UNMATCHED_CONTRACT = 1,  /* No contract has the record's contract number. */
    UNMATCHED_LOAN_NOTE = 2, /* No drawdown of the loan has the record's loan note number. */
};

/* Marks a record as referring to an unknown contract or loan note. Does nothing if the record is
 * already marked or annotated, or if its loan's data was destroyed. Requires a transaction. */
enum gz_err unmatched_record_add(struct db *db, struct bytes uuid, int64_t loan_id,
                                 enum unmatched_reason reason);
/* Removes all of a loan's records from the list of records that name an unknown contract or loan
 * note. Every removal from that list requires a transaction. */
enum gz_err stray_remove_loan(struct db *db, int64_t loan_id);
enum gz_err unmatched_record_dismiss_by_annotation(struct db *db, int64_t annotation_id);
enum gz_err loan_has_unmatched_records(struct db *db, int64_t loan_id, bool *out);

struct unmatched_loan_record {
    int64_t               record_id, loan_id, received_ms;
    enum unmatched_reason reason;
    char                  uuid[ENTRY_ID_SIZE + 1], kind[ENTRY_KIND_MAX + 1];
    struct record_origin  origin;
};
struct unmatched_record_filter {
    int64_t      after_id; /* Only records with a higher ID. */
    int64_t      until_ms; /* Only records received before this time. */
    int64_t      batch_id; /* Only records of this batch, or of any batch if 0. */
    struct bytes source;   /* Only records from this source, or from any source if empty. */
};
/* Returns the first record that names an unknown contract or loan note and passes the filter.
 * GZ_MISSING: there is none. */
enum gz_err unmatched_record_next(struct db *db, const struct unmatched_record_filter *q,
                                  struct unmatched_loan_record *out);

/* A record that has not been checked yet for naming an unknown contract or loan note. */
struct record_to_check_for_unknown_contract {
    int64_t id, loan_id, received_ms;
    char    uuid[ENTRY_ID_SIZE + 1], kind[ENTRY_KIND_MAX + 1];
};
/* Returns the oldest records not yet checked for naming an unknown contract or loan note, at most
 * UNMATCHED_BATCH, and their number in *n. */
enum gz_err read_records_to_check_for_unknown_contract(
    struct db *db, struct record_to_check_for_unknown_contract out[UNMATCHED_BATCH], size_t *n);
/* Records that all records up to last_record_id were checked for naming an unknown contract or loan
 * note. Requires a transaction. */
enum gz_err set_last_record_checked_for_unknown_contract(struct db *db, int64_t last_record_id);
enum gz_err loan_count_drawdowns(struct db *db, int64_t loan_id, int64_t *out);
/* Advances *record_id, which is INT64_MAX at first, to the loan's next older drawdown that has no
 * correction. GZ_MISSING: none is left. */
enum gz_err loan_previous_uncorrected_drawdown(struct db *db, int64_t loan_id, int64_t *record_id);
