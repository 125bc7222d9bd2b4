/* Marks the suits with what the previous release had concluded about them (upgrade_mark.h). */
#pragma once
#include "app/litigation/history/state/history.h"
#include "litigation/loan/loan_claim.h"

struct litigation_context;

/* Sets the mark of each suit. The history must have its suits and the events of their filing. */
enum gz_err upgrade_mark_add_to_history(const struct litigation_context *l,
                                        const struct loan_facts         *f,
                                        const struct loan_calc_result *a, struct loan_history *h);
