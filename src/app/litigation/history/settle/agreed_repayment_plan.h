/* The latest repayment plan agreed between bank and borrower, compared with the payments received.
 * Every loan history has it as `plan`. Amounts are in fen, and days count from 1970. */
#pragma once
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/acts/repayment_settlement_store.h"
#include "app/litigation/history/state/history.h"
#include "litigation/loan/loan_claim.h"

/* Sets h->plan to the loan's repayment plan and its state. If the plan is fulfilled, adds
 * EVENT_SETTLED for its loan notes. While the plan is running, no judgment counts as
 * enforceable. */
enum gz_err agreed_plan_add_to_history(const struct loan_sources *sources, struct loan_history *h);

/* Returns the basis for a settlement offer made today: the loan notes that the offer covers, and
 * the payments already deducted from the debt. */
struct notes_and_payments_behind_offer notes_and_payments_for_new_offer(
    const struct loan_facts *f, const struct loan_calc_result *a, const struct loan_history *h,
    struct memory_pool *pool);

/* Replaces h->plan with typed terms that are newer. */
void enforcement_agreement_adopt(struct loan_history *h);
