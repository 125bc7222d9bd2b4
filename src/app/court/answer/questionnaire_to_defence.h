/* Turns a defendant's questionnaire replies into the rows of the standard defence form. A row of
 * the complaint counts as admitted only after an explicit "yes". The input is:
 *
 *   {"replies": {"3": {"choice": "yes", "claim": "the statement shown"},
 *                "5": {"choice": "no", "rows": ["D8"], "text": "…", "paid": […]}},
 *    "grounds": "…", "remarks": "…"}
 *
 * `choice` is yes, no or unsure. `rows` limits the choice to some of the question's rows. */
#pragma once
#include "app/court/answer/defence_questionnaire.h"

/* Converts the defendant's questionnaire replies in `input` into the rows of the standard defence
 * form. *out must still be validated with defence_parse_input. Input without the field `replies` is
 * returned unchanged.
 * GZ_MALFORMED: a reply is invalid. GZ_CONFLICT: a statement of the bank has changed since the
 * defendant admitted it. Both errors append a message to `why`. */
enum gz_err defence_from_questionnaire_replies(const struct defence_questionnaire *q, json_t *input,
                                               json_t **out, struct buf *why);
