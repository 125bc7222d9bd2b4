/* The principal that a judgment has left open because it was not yet due (未到期本金). In a loan's
 * history the judged part becomes a loan note of its own, which only that suit claims. The
 * remainder keeps the note's number, and so has debts, deadlines and suits like any other note. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "litigation/loan/loan_claim.h"

#define REMAINDER_ADVICE "请对照文书更正判项，填写“未到期本金”；其余本金被驳回的，填 0。"

/* The next two change suit->received_payments. The first takes out what has paid an earlier
 * judgment or was named for the remainder. The second takes out what exceeds the judgment, divides
 * the note, and stops the sum if the remainder is unknown. */
void judgment_remainder_exclude_payments(struct loan_history *h, struct suit_in_history *suit);
enum gz_err judgment_remainder_split(const struct loan_calc_result *a, struct loan_history *h,
                                     struct suit_in_history *suit);
/* A fulfilled plan ends a judgment too. Takes the later repayments away from the newest such
 * judgment, and returns whether a plan is fulfilled, so that the remainder must be calculated
 * again. */
bool        judgment_remainder_release_after_plan(struct loan_history *h);
/* Fills in the newest remainder's state. `a` is the calculation with its terms for the day after
 * the history's, or NULL if there are no terms. */
void        judgment_remainder_summarise(const struct loan_calc_result *a, struct loan_history *h);

/* Calculates the arrears, the default and the acceleration again for what a judgment has left. */
enum gz_err recalculate_remainder(const struct loan_facts *f, struct loan_calc_input q,
                                  struct loan_history *h);
