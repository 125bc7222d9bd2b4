/* A judgment or settlement may have deducted repayments from after the day of the claim. Unless the
 * books agree with the repayments or the day that it names, an officer must say which. */
#pragma once
#include "app/litigation/history/filed_claim.h"
#include "app/litigation/history/staff_judgment_entries.h"

struct doubtful_payments {
    struct dated_sums each;             /* in the order of their days; empty: there is no doubt */
    struct dated_sums totals;           /* each day with such a payment, and their total up to it */
    int32_t           undisputed_until; /* the sums allow for the payments up to this day anyway */
    int32_t           after, decided;   /* the payments between these days are all asked about */
};
/* Lists the payments in doubt, whether or not the question is answered. */
struct doubtful_payments deducted_payments_in_doubt(const struct loan_history    *h,
                                                    const struct suit_in_history *suit,
                                                    const struct filed_claim     *claim,
                                                    struct memory_pool           *pool);
/* The sums allow for all payments up to `until`, and for the further ones. */
struct deducted_payments {
    int32_t           until;
    struct dated_sums further;
};
/* Returns the answer that these payments in doubt, in the order of their days, were deducted. */
struct deducted_payments deducted_payments_summarise(const struct suit_in_history *suit,
                                                     struct doubtful_payments      asked,
                                                     struct dated_sums             deducted,
                                                     struct memory_pool           *pool);
/* Lets the suit's terms and payments follow the newest answer about the entered part, which may be
 * NULL. Call it before the payments become recoveries. */
void                     deducted_payments_apply_answer(struct suit_in_history      *suit,
                                                        const struct judgment_entry *part);
/* Stops the sum unless an answer covers all payments in doubt. The suit must have an entered part.
 */
enum gz_err deducted_payments_stop_sum(const struct litigation_context *l, struct loan_history *h,
                                       struct suit_in_history *suit);
