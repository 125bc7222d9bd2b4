/* The everyday questions through which a defendant answers the complaint. Their words are in
 * data/forms/defence-questions.txt. */
#pragma once
#include "app/court/answer/filed_suit.h"
#include "base/err.h"

/* A new object. Rows that do not occur in the suit are left out, and so is a question that has no
 * rows left, except for 8 (other defences) and 9 (mediation).
 *
 *     {"jurisdiction": "what the bank says about it",
 *      "questions": [{"number": 5, "kind": "rows" | "other" | "mediation",
 *                     "asks": "还过的钱，都算上了吗？", "bank": "a sentence without a row, or
 * empty", "rows": [{"row": "D8", "what": "还款情况", "bank": "已还本金 …"}]}]}
 */
enum gz_err defence_questions(const struct filed_suit *s, json_t **out);
