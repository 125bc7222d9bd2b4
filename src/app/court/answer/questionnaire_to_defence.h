/* Turns a defendant's replies to the questions into the rows of his answer. He admits a row only by
 * saying yes to the question that shows it:
 *
 *   {"replies": {"3": {"choice": "yes", "claim": "the question's `claim`"},
 *                "5": {"choice": "no", "rows": ["D8"], "text": "…", "paid": […]}},
 *    "grounds": "…", "remarks": "…"}
 *
 * `choice` is yes, no or unsure. `rows` limits the choice to some of the question's rows. */
#pragma once
#include "app/court/answer/defence_questionnaire.h"

/* Converts the defendant's replies in `input` into a new row-by-row answer in *out, which
 * defence_parse_input must still validate. Input without the field `replies` is already in that
 * form, and is returned unchanged. GZ_MALFORMED: a reply is invalid. GZ_CONFLICT: the bank's
 * statement has changed since the defendant admitted it. Both errors append a Chinese sentence to
 * `why`. */
enum gz_err defence_from_questionnaire_replies(const struct defence_questionnaire *q, json_t *input,
                                               json_t **out, struct buf *why);
