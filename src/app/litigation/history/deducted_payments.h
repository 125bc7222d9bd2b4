/* An officer says which of the payments in doubt (doubtful_payments.h) a judgment or settlement has
 * deducted. The sum is stopped until he has. */
#pragma once
#include "app/litigation/history/doubtful_payments.h"
#include "app/litigation/history/staff_judgment_entries.h"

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
