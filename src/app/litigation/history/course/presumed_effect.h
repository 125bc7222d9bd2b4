/* An import enters an undated effect for every decided case whose row has no day of effect. That
 * entry is only a presumption, and it does not count while the judgment may still be appealed, or
 * if staff follow the judgment's service themselves. The history then has a remark of the kind
 * EVENT_ASKED in its place, so that the earliest deadline for enforcement stays. */
#pragma once
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/state/history.h"
#include "litigation/deadline/deadline_types.h"

/* The codes of the remarks. They match no deadline. */
#define EFFECT_AWAITED "effect_awaited"

#define RECEIPT_AWAITED "receipt_awaited"

bool presumed_effect_is_entry(const struct manual_entry *e);

struct loan_event *presumed_effect_find_remark(const struct loan_history *h, const char *suit);

int32_t presumed_effect_last_day_for_appeal(struct date served_on, enum domicile domicile);

/* Removes the entries that were set aside, so that no page lists them. */
void presumed_effect_hide_entries(const struct loan_history *h, struct manual_entries *entries);

/* Whether the suit's presumption was set aside, and nothing else gives its day of effect yet. */
bool        presumed_effect_is_awaited(const struct loan_history *h, const char *suit);
/* Whether such a judgment is old enough to be final all the same, with delay interest running. */
bool        presumed_effect_may_have_come(const struct loan_history *h, const char *suit);
/* Returns the judgment's day if the bank's own period for appeal is unknown too, or else none. */
struct date presumed_effect_lacks_receipt_since(const struct loan_history *h, const char *suit);
