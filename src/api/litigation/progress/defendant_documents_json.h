/* The documents that the defendants submitted and the court forwarded, for the bank's case page. */
#pragma once
#include "api/litigation/progress/suit_progress_steps.h"
#include "store/litigation/suit_table.h"

/* Sets *out to a new JSON object with the defendants' documents (schema DefendantPapers in
 * data/api/pages/bank/course.json), or leaves it NULL if there are none. Do not call this while
 * holding the lock that guards the data keys (key_gate). */
enum gz_err defendant_documents_json(const struct litigation_context *l, const struct suit *suit,
                                     const struct suit_progress_inputs *s, json_t **out);
