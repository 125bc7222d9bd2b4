/* Gives each decided suit its orders, balances, payments and stops, and finds the day on which
 * it was paid. */
#pragma once
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/state/history.h"
#include "app/loan/loan_facts_from_records.h"
#include "litigation/loan/loan_claim.h"

/* Notes in suit->judged what the verdicts need of the loan's records, so that it is cached. */
void case_balances_note_facts(const struct loan_calc_result *a, struct loan_history *h,
                              struct suit_in_history *suit);

/* Returns the stand-in for a suit that has a balance but no operative part, or else NULL. */
struct operative_part *confirmed_balance_stand_in(struct loan_history          *h,
                                                  const struct suit_in_history *suit);

/* Adds the balances that count (case_balances.h) to suit->judged. */
void confirmed_balance_apply_all(struct loan_history *h, struct suit_in_history *suit);

/* Judges the balances of a decided suit's note again, with the transfers that the books have not
 * taken. A transfer names no note, so this does nothing if the suit has several. */
void note_in_history_add_transfers(struct loan_history *h, const struct suit_in_history *suit);

/* Replaces the money that the suit has received with its shares of its case's money. */
void shared_case_set_payments(struct loan_history *h, struct suit_in_history *suit);

/* Derives what a cached suit's debt needs from its entries and payments. The history has its events
 * and parties. `cached_claim` may be NULL, and lacks its day and sums. */
void judgments_restore_suit(struct loan_history *history, struct suit_in_history *suit,
                            struct continued_claim *cached_claim);

/* Adds the operative part, the money received and the payment state to each decided suit. Once a
 * final judgment is paid, EVENT_SETTLED is added for its loan notes, even if the bank's books still
 * show a balance. */
enum gz_err judgments_add_to_history(const struct loan_sources *s, struct loan_history *history);

/* Inserts the payment and its payer into the recoveries, if it reduces the debt. */
void judgment_add_recovery(struct loan_history *history, const struct received_payment *m,
                           struct judged_debt_inputs *judged);

/* Sets suit->fees, and what they change in its debt. A failed allocation is reported later by
 * loan_history_check_out_of_memory. */
void suit_fees_settle(struct loan_history *h, struct suit_in_history *suit);
/* Settles the suits without an operative part. */
void suit_fees_settle_undecided(struct loan_history *h);
