/* Builds the heading of the page on which a court clerk reviews a filing. It summarises the
 * problems found, and never claims that everything is correct. */
#pragma once
#include "app/court/filing/filing_review_checklist.h"

/* Returns the heading of a filing's review page as a new JSON object, or NULL if out of memory. The
 * heading sums up, in Chinese, the problems found in:
 * - `checks`: the automatic checks of the filing.
 * - `evidence`: rows with "result" (of the verification) and "fixing" (the recording delay).
 * - `supplement_comparison`: whether the plaintiff sent what the court asked for; may be NULL. */
json_t *review_heading_json(const struct review_checklist *checks, const json_t *evidence,
                            const json_t *supplement_comparison);
