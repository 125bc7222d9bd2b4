/* Builds the heading of the page on which a court clerk reviews a filing. It summarises the
 * problems found, and never claims that everything is correct. */
#pragma once
#include "app/court/filing/filing_review_checklist.h"

/* Returns the heading of a filing's review page as a new JSON object, or NULL if out of memory. Its
 * field "says" is a Chinese summary of the problems, and "tone" is bad, warn or wait. `checks`
 * comes from automatic_check_results_build, and `supplement_comparison` (may be NULL) from
 * compare_newest_supplement_with_request. Each row of `evidence` needs "result" (of its
 * verification) and "fixing" (its recording delay). */
json_t *review_heading_json(const struct review_checklist *checks, const json_t *evidence,
                            const json_t *supplement_comparison);
