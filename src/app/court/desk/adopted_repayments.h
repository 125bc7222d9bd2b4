/* A judge who writes his own order may deduct the repayments that he has adopted, and keep the
 * claim's day for its sums. The form's 还款扣减截止日 then tells the bank not to deduct them again.
 */
#pragma once
#include "app/court/filing/confirmed_operative_part.h"
#include "base/buf.h"

struct adopted_repayments {
    int32_t after, last_day; /* the day of the sums, and that of the last repayment */
    int64_t total;           /* in fen; 0: the part leaves no doubt */
    bool    fit_shortfall;   /* the sums are just that far below the claim */
};
/* Finds the adopted repayments that a judgment's sums may allow for without saying so. */
enum gz_err adopted_repayments_find(const struct decoded_suit *c, const struct operative_part *p,
                                    struct date decided_on, struct adopted_repayments *out);
/* Sets the part's `repayments` and `skips_repayment`, by which the bank checks its books. */
enum gz_err adopted_repayments_add_to_part(const struct decoded_suit *c, struct memory_pool *pool,
                                           struct operative_part *p);
/* Appends the sentences that ask the judge which day applies, without the last full stop. */
enum gz_err adopted_repayments_add_question(struct adopted_repayments paid, struct buf *out);
