/* The deadlines that rest on an unknown day (course/unknown_days.h). The bank's own run from the
 * earliest possible day, are marked, and stay when they have passed. Others' are left out. */
#pragma once
#include "app/litigation/deadline/calculate_loan_deadlines.h"

/* Completes `events`, a copy of the history's, so that periods run from the earliest possible day.
 * The result is only for the calculation of deadlines as of `day`. */
void earliest_deadlines_add_events(const struct loan_history *h, struct date day,
                                   struct loan_event_list *events);
/* Marks the rows that were calculated from those events, and drops those that say nothing. */
void earliest_deadlines_revise_rows(const struct loan_history *h, struct date day,
                                    struct deadline_rows *rows);
/* Whether a renewal's days follow from the longest statutory time, although a court may have set
 * less. They are then the latest possible days. */
bool earliest_deadlines_is_end_assumed(const struct deadline *row);
/* Whether a renewal is due only because its freeze has no end day, and nobody asks to waive it. Its
 * `latest` is the end of the longest term, or absent if the freeze has no first day either. */
bool earliest_deadlines_lacks_end_of_freeze(const struct deadline *row);
