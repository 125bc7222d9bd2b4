/* A repayment from before the claim's day may be recorded only after the draft. The claim then
 * lacks it, and so may the judgment. Its sums bind the parties, so the program deducts nothing: it
 * stops the sum until a person has decided what the bank still demands. */
#pragma once
#include "app/litigation/history/money_received_for_suit.h"

/* Adds a stop for each such repayment, unless the judgment lacks just their total. The suit must
 * have its operative part and its payments. */
enum gz_err unclaimed_payments_stop_sum(const struct litigation_context    *l,
                                        const struct suit_repayment_filter *scope,
                                        struct loan_history *h, struct suit_in_history *suit);
