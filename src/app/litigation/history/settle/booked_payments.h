/* A decided suit's bookings (litigation/judged/bookings.h), and those that a claim or a balance has
 * counted. That follows from the records which it knew, and never from its sums. */
#pragma once
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/settle/judged_contract.h"
#include "litigation/judged/bookings.h"

/* The results are in the history's pool. */
enum gz_err booked_payments_read(const struct contract_sources *s, struct loan_history *h,
                                 const struct suit_in_history *suit, struct booked_payments *out);
/* Lists the payments that suit->judged.balance has. */
enum gz_err booked_payments_of_balance(const struct contract_sources *s, struct loan_history *h,
                                       const struct suit_in_history *suit, struct bookings all,
                                       struct placements *out);
/* Returns the suit's received payment with this record, or NULL. */
struct received_payment *booked_payments_find(const struct suit_in_history *suit,
                                              const char                   *record);

/* Converts what older releases stored about deducted payments into placements. */

/* Appends what an older entry says with a day: a part with its 还款扣减截止日, or an answer with
 * its last deducted day. `start` must have the court's lines and the claim's placements.
 * `claim_day` is 0 if unknown. Returns false if the day leaves open what the paper has deducted. */
bool        deduction_answers_convert(const struct loan_facts *f, const struct judgment_entry *e,
                                      struct bookings bookings, int32_t claim_day,
                                      struct memory_pool *pool, struct debt_start *start);
/* Older releases let a reviewer agree that the sums of a claim or a balance have all payments up to
 * their day. Returns the evidence number of the newest such entry, or NULL. `balance` is NULL for
 * the claim. */
const char *deduction_answers_find_agreement(const struct suit_in_history *suit,
                                             const struct judgment_entry  *balance);
/* Such an entry about the claim has also said that the bookings after the paper, which it knew, are
 * none of the paper's lines. Appends that for those without an answer. */
void        deduction_answers_convert_agreement(const struct loan_facts      *f,
                                                const struct suit_in_history *suit,
                                                struct bookings bookings, struct memory_pool *pool,
                                                struct debt_start *start);
