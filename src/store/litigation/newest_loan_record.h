/* Finds out whether a loan has received records since a given time or sequence number, without
 * decrypting anything. The tallies that the program adds for courts are
 * ignored. */
#pragma once
#include "store/db/db.h"

struct newest_loan_record {
    uint64_t seq; /* The record's sequence number in the loan. 0 if no record matches. */
    int64_t  received_ms;
    /* True if duplicate loans were merged into this loan. received_ms is then 0. */
    bool     is_merged_loan;
};
/* Returns the loan's newest record among those received by until_ms. */
enum gz_err newest_loan_record_received_by_time(struct db *db, int64_t matter_id, int64_t until_ms,
                                                struct newest_loan_record *out);
/* Returns the loan's newest record after sequence number `seq` that can affect a suit: a loan
 * event, an identity check or a correction. If duplicate loans were merged into this one, every
 * kind of record counts. */
enum gz_err newest_record_that_can_affect_suit(struct db *db, int64_t matter_id, uint64_t seq,
                                               struct newest_loan_record *out);
/* Reports whether the loan has a record of this kind, without decrypting any record. */
enum gz_err loan_has_record_of_kind(struct db *db, int64_t matter_id, struct bytes kind, bool *out);
