/* Finds what would stop a loan's draft, without drafting. It runs drafting's own selection of
 * evidence and its rules, so that the two cannot disagree. */
#pragma once
#include "app/litigation/draft/screen_loan_for_suit.h"

/* Adds those stops to s->findings. It does not verify the stored originals against their records,
 * which only drafting does. It does nothing if no suit could be composed. */
enum gz_err draft_forecast_add(const struct litigation_context *l, struct time now,
                               struct screened_loan *s);
