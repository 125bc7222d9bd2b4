/* A judgment or settlement below the claim, or with an unknown claim, may have deducted repayments
 * from after the day of its sums. Unless it names the day up to which it has, an officer must. */
#pragma once
#include "app/litigation/history/filed_claim.h"
#include "app/litigation/history/staff_judgment_entries.h"

struct doubtful_payments {
    /* Each day with a payment, and the total of the payments up to it. Empty: there is no doubt. */
    struct dated_sums totals;
    int32_t           undisputed_until; /* the sums allow for the payments up to this day anyway */
};
/* Lists the payments in doubt, whether or not the question is answered. */
struct doubtful_payments     deducted_payments_in_doubt(const struct loan_history    *h,
                                                        const struct suit_in_history *suit,
                                                        const struct filed_claim     *claim,
                                                        struct memory_pool           *pool);
/* Returns the newest answer about the entered part, or NULL. Its day is the last one deducted. */
const struct judgment_entry *deducted_payments_answer(const struct suit_in_history *suit,
                                                      const struct judgment_entry  *part);
/* Stops the sum unless an answer covers all payments in doubt, or if the sums are too high for the
 * payments up to the named day. The suit must have an entered part. */
enum gz_err deducted_payments_stop_sum(const struct litigation_context *l, struct loan_history *h,
                                       struct suit_in_history *suit);
