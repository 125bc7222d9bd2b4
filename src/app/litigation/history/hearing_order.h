/* How a suit's summonses follow each other. The newest one counts (suit_last_event_of_kinds), and a
 * sheet states a hearing without the day of its summons. */
#pragma once
#include "app/litigation/history/loan_history.h"

/* Puts a sheet's hearing after each earlier one that was over at its import, whenever staff enter
 * that one's summons. Call this after unknown_days_place_events. */
void hearing_order_place_undated(const struct loan_facts *f, struct loan_history *h);
/* Whether a later summons is known to have replaced this event of the history before its day. */
bool hearing_order_is_moved(const struct loan_history *h, const struct loan_event *hearing,
                            struct date today);
/* Whether the suit ended or was decided between the summons and the hearing. */
bool hearing_order_is_needless(const struct loan_history *h, const struct loan_event *hearing);
