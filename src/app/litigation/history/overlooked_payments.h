/* Finds small repayments that a judgment cannot have deducted, although its sums cover their days.
 * They were recorded only after the draft, and were too small to outdate it or to amend the claim.
 */
#pragma once
#include "app/litigation/history/money_received_for_suit.h"
#include "app/litigation/history/suit_judgment_state.h"

/* Books them in suit->received_payments on the day after the judgment's sums, unless those sums may
 * come from a newer calculation. If the judgment names an earlier day than the complaint, the
 * repayments in between that the draft did not count are added too. So are those of any amount
 * that an amendment did not count, if the judgment awards its figures. Larger repayments between
 * the draft's day and the filing are only listed, for doubtful_payments.h. The suit must have its
 * entries and its other received payments. */
enum gz_err overlooked_payments_add(const struct litigation_context    *l,
                                    const struct suit_repayment_filter *scope,
                                    struct loan_history *history, struct suit_in_history *suit);
