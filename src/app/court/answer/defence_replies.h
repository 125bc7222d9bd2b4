/* How a defendant's replies to the questions fill the rows of his answer. He admits a row only by
 * saying yes to the question that shows it:
 *
 *     {"replies": {"3": {"choice": "yes", "claim": "the question's `claim`"},
 *                  "5": {"choice": "no", "rows": ["D8"], "text": "…", "paid": […]}},
 *      "grounds": "…", "remarks": "…"}
 *
 * `choice` is yes, no or unsure. `rows` limits it to some of the question's rows. */
#pragma once
#include "app/court/answer/defence_questions.h"

/* *out is a new answer for defence_read, which checks the texts. An answer without `replies` names
 * each row itself, and is returned as it is. GZ_MALFORMED, and GZ_CONFLICT if the bank now says
 * something other than what he has admitted: a Chinese sentence is appended to why. */
enum gz_err defence_replies_apply(const struct defence_questions *q, json_t *typed, json_t **out,
                                  struct buf *why);
