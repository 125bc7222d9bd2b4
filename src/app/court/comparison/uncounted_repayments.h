/* Finds the money that the bank once recorded as repaid, and that the recalculation does not count
 * as it was recorded. Each repayment is followed through its corrections and replacements. An act
 * is dated by its proven day, because the bank chooses the date written in a record. */
#pragma once
#include "app/court/comparison/repayment_review.h"
#include "app/court/evidence/bank_records_proved_by_evidence.h"
#include "app/loan/loan_claim_calculation.h"

/* A change within this many days of the payment is ordinary bookkeeping, and needs no ruling. */
enum { REPAYMENT_PROMPT_DAYS = 3 };

struct uncounted_repayments_input {
    const struct bank_records_proved_by_evidence *all; /* also those of notes outside the suit */
    /* The suit's share of `all`, and the records that the recalculation uses, both classified by
     * loan_claim_classify_records_by_loan_note. They are the same if the chain has no gap. */
    const struct loan_claim                      *held, *used;
};
/* Inserts them into out->repayments by day. The only error is GZ_MEMORY. */
enum gz_err uncounted_repayments_find(const struct uncounted_repayments_input *in,
                                      struct repayment_review                 *out);
/* Counts the standing repayments that may be the uncounted `r` booked anew, on a day up to the
 * bank's act. A day's repayments that add up to it count as one. */
unsigned    uncounted_repayments_count_twins(const struct repayment_review   *review,
                                             const struct recorded_repayment *r);
