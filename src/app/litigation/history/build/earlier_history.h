/* Marks the suits with what the previous release had concluded about them (upgrade_mark.h). */
#pragma once
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/state/history.h"
#include "litigation/loan/loan_claim.h"

/* Sets the mark of each suit. */
enum gz_err upgrade_mark_add_to_history(const struct loan_sources *s, struct loan_history *h);
