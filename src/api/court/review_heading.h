/* The first thing that a clerk reads of a filing: what does not match, never that all does. */
#pragma once
#include "app/court/filing/review_points.h"

/* checks: of review_checks_find; evidence: rows with "result" and "fixing"; asked: of
 * supplemented_answer, or NULL. A new reference, {"says": "1 处不符，1 份证据固定得很晚", "tone"},
 * whose tone is bad, warn or wait. NULL: no memory. */
json_t *review_heading(const struct review_points *checks, const json_t *evidence,
                       const json_t *asked);
