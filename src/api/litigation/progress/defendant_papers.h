/* What the defendants have handed in and the court has forwarded, for the bank's case page. */
#pragma once
#include "api/litigation/progress/course_steps.h"
#include "store/litigation/suit.h"

/* *out is a new reference to the schema DefendantPapers of data/api/pages/bank/course.json. It
 * stays NULL if there are no such papers. Call this outside of the key gate. */
enum gz_err defendant_papers_json(const struct litigation *l, const struct suit *suit,
                                  const struct course_source *s, json_t **out);
