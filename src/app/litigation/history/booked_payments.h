/* A decided suit's bookings (litigation/judged/bookings.h), and those that a claim or a balance has
 * counted. That follows from the records which it knew, and never from its sums. */
#pragma once
#include "app/litigation/history/money_received_for_suit.h"
#include "app/litigation/history/judged_contract.h"
#include "litigation/judged/bookings.h"

struct booked_payments {
    /* The received payments, the repayments before them and the reversed ones, sorted by day. */
    struct bookings   all;
    /* Without a known complaint, the first has the payments before the filing. */
    struct placements of_complaint, of_amendment;
};
/* The suit must have its received payments. The results are in the history's pool. */
enum gz_err booked_payments_read(const struct contract_sources *s, struct loan_history *h,
                                 const struct suit_in_history *suit, struct booked_payments *out);
/* Lists the payments that suit->judged.balance has. */
enum gz_err booked_payments_of_balance(const struct contract_sources *s, struct loan_history *h,
                                       const struct suit_in_history *suit, struct bookings all,
                                       struct placements *out);
/* Returns the suit's received payment with this record, or NULL. */
struct received_payment *booked_payments_find(const struct suit_in_history *suit,
                                              const char                   *record);
