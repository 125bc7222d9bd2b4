/* Checks that an event which staff have entered by hand, such as a filing or a fee payment, is
 * consistent with the loan's history. */
#pragma once
#include "app/litigation/history/state/history.h"

enum { ENTERED_YEARS_AHEAD_MAX = 20 };

/* Checks a manually entered event against the loan's history. If the event corrects an earlier
 * entry, `history` must not contain that entry. GZ_MALFORMED: a date is impossible; GZ_CONFLICT:
 * the event does not fit the suit's current stage. *why tells the user what to do. */
enum gz_err entered_event_validate(const struct loan_history *history,
                                   const struct loan_event *event, struct date today,
                                   struct buf *why);
