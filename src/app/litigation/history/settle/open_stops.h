/* Adds the stops (debt_stop.h) that follow from a suit's entries, measures and unknown days, and
 * drops those that are answered. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "litigation/loan_event.h"

/* No sum is stopped on a day before the figures from which it is calculated. */
enum gz_err keep_open_stops(const struct loan_history *h, struct suit_in_history *suit);

/* Adds the causes that follow from the suit's entries, and drops all that are answered. */
enum gz_err debt_stop_resolve_all(struct loan_history *h, struct suit_in_history *suit);

/* Stops the sum for stays, and for an agreement with a guarantor alone. */
void enforcement_measure_add_stops(const struct loan_facts *f, struct loan_history *h,
                                   struct suit_in_history *suit);

/* Stops the sum of a suit with an operative part or a balance, if it needs an unknown day. */
void unknown_days_stop_sum(struct loan_history *h, struct suit_in_history *suit);
