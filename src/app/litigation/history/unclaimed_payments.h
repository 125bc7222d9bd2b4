/* The repayments up to the claim's day can change after the draft: one is reported late, corrected,
 * reversed or moved to another day. The judgment's sums still bind the parties, so the program
 * changes nothing. It stops the sum until a person has decided what the bank demands. */
#pragma once
#include "app/litigation/history/money_received_for_suit.h"

/* Adds a stop if the books have more of those repayments than the judgment allows for, or if money
 * that it allows for may be deducted again. The suit must have its operative part and payments. */
enum gz_err unclaimed_payments_stop_sum(const struct litigation_context    *l,
                                        const struct suit_repayment_filter *scope,
                                        struct loan_history *h, struct suit_in_history *suit);
