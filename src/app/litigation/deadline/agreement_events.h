/* An agreement made during enforcement (执行和解) starts the two years to enforce anew. It comes in
 * as a measure, as an agreed offer or in a sheet, and all three give the same event. For example,
 * one whose last instalment is due on 2025-01-20 leaves the bank until 2027-01-20 to apply for
 * resumption. LAW 民诉解释#466 执行和解规定#10 */
#pragma once
#include "app/litigation/history/state/history.h"

/* Appends the events of all suits, so each stands last in its day. */
void agreement_events_add(const struct loan_history *h, struct loan_event_list *events);

/* Returns the suit's newest agreement with the borrower, unless the bank has applied for
 * enforcement since. Its kind is EVENT_UNKNOWN if there is none. A sheet's has no day, and `record`
 * names the scan of the terms or of the measure, if there is one. */
struct loan_event agreement_events_find_standing(const struct loan_history *h, const char *suit);

static inline bool agreement_events_has_standing(const struct loan_history *h, const char *suit)
{
    return agreement_events_find_standing(h, suit).kind == EVENT_ENFORCEMENT_AGREED;
}
