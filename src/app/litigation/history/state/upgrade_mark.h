/* A case that was paid before an upgrade stays paid, and past months keep their figures, until it
 * gets a new payment or reversal. The mark is what the previous release last concluded about a
 * suit (store/litigation/loan_history_cache.h), so it rests on none of that release's rules. A new
 * operative part or confirmed balance ends it too, or nobody could correct a paid case. */
#pragma once
#include "app/litigation/history/state/history.h"

static inline bool upgrade_mark_is_paid(const struct upgrade_mark *mark)
{
    return mark->paid_on.year != 0;
}

/* Gives a paid suit's receipts their old splits. */
void upgrade_mark_keep_splits(struct suit_in_history *suit);

/* Whether the previous release already had the event that causes the stop. */
bool    upgrade_mark_covers_stop(const struct upgrade_mark *mark, const struct debt_stop *stop);
/* Whether only the upgrade has stopped the sum, or an earlier one had. */
bool    upgrade_mark_explains_stops(const struct suit_in_history *suit);
/* Returns the fen of a payment that went to a paid suit. A NULL `record` means all payments. */
int64_t upgrade_mark_share(const struct upgrade_mark *mark, const char *record);
/* Whether a paid suit counted the transfer and the repayment as the same money. */
bool    upgrade_mark_pairs(const struct upgrade_mark *mark, const char *transfer,
                           const char *repayment);
