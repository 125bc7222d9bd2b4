/* Compares a stored draft with what robots have collected, which they may have done since. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/litigation/screening_results.h"
#include "app/litigation/suit/lazy_loaded_suit.h"

/* Adds the conflicts that would stop a new draft to `findings`, which has the draft's stored
 * results. Those that the draft has overridden are left out. Call it outside a transaction. */
enum gz_err draft_conflicts_find(const struct litigation_context *l, struct loaded_suit *s,
                                 struct date today, struct screening_results *findings);
