/* A judgment or settlement may have deducted repayments from after the day of the claim. They are
 * in doubt unless the books agree with its sums, and with the repayments or the day that it names.
 */
#pragma once
#include "app/litigation/history/filed_claim.h"

struct doubtful_payments {
    struct dated_sums each;             /* in the order of their days; empty: there is no doubt */
    struct dated_sums totals;           /* each day with such a payment, and their total up to it */
    int32_t           undisputed_until; /* the sums allow for the payments up to this day anyway */
    int32_t           after, decided;   /* the payments between these days are all asked about */
    bool              are_explained;    /* the paper tells which it has deducted */
};
/* Lists the payments that the suit's entered part may have deducted. */
struct doubtful_payments doubtful_payments_find(const struct loan_history    *h,
                                                const struct suit_in_history *suit,
                                                const struct filed_claim     *filed,
                                                struct memory_pool           *pool);
/* Returns false only if no claim would leave a doubt. The suit must have an entered part. */
bool doubtful_payments_may_exist(const struct loan_history *h, const struct suit_in_history *suit);
/* Appends the sentences that ask about these totals, of which there must be one. */
enum gz_err doubtful_payments_describe(const struct suit_in_history *suit,
                                       const struct filed_claim *filed, struct dated_sums totals,
                                       struct buf *out);
