/* The latest repayment plan agreed between bank and borrower, compared with the payments received.
 * Every loan history has it as `plan`. Amounts are in fen, and days count from 1970. */
#pragma once
#include "app/litigation/history/acts/repayment_settlement_store.h"
#include "app/litigation/history/state/history.h"
#include "litigation/loan/loan_claim.h"

struct litigation_context;

/* Sets h->plan to the loan's repayment plan and its state. The rest of the history must be
 * complete. If the plan is fulfilled, adds EVENT_SETTLED for its loan notes. While the plan is
 * running, no judgment counts as enforceable. */
enum gz_err agreed_plan_add_to_history(const struct litigation_context *l,
                                       const struct loan_facts         *f,
                                       const struct loan_calc_result   *calculation,
                                       struct loan_history             *h);

/* Returns the basis for a settlement offer made today: the loan notes that the offer covers, and
 * the payments already deducted from the debt. */
struct notes_and_payments_behind_offer notes_and_payments_for_new_offer(
    const struct loan_facts *f, const struct loan_calc_result *a, const struct loan_history *h,
    struct memory_pool *pool);

enum {
    PAPER_NUMBERS_FROM = 1 << 20, /* beyond the numbers of a loan's offers */
    SIGNING_DAYS = 30, /* A plan that is signed at court may have been agreed so much earlier. */
};

struct identifier_list agreed_plan_notes_of_suit(struct loan_history          *h,
                                                 const struct suit_in_history *suit);

/* Replaces h->plan, which must be evaluated, with typed terms that are newer. */
void enforcement_agreement_adopt(struct loan_history *h);
