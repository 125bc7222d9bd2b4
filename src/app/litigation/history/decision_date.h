/* A decision's own date, for which no later day stands in. A first judgment and an appeal's result
 * have events for it. For any other paper, staff state it in an ENTRY_IS_PAPER without a file. */
#pragma once
#include "app/litigation/history/suit_judgment_state.h"

/* Returns the newest stated date that fits the decision, or an absent one. */
struct date decision_date_find_stated(const struct suit_in_history *suit,
                                      struct suit_decision_summary  decision);
/* Replaces each day of *j that only a service or the effect has given by the stated date. Without
 * one, such a day remains only as `latest_on` and `orders_on`. */
void        decision_date_keep_own(const struct loan_history *h, const struct suit_in_history *suit,
                                   struct suit_decision_summary *j);
