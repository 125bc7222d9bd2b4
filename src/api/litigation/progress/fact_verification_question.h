/* Presents a point that staff must verify (discrepancies_to_verify.h) as a question in a loan's
 * list of deadlines, with the actions that resolve it. */
#pragma once
#include "api/litigation/progress/unresolved_suit_questions.h"

/* Builds the question that asks staff to verify `check`. The question's text is allocated in
 * `pool`, and the caller must check the pool for allocation failure. */
struct unresolved_suit_question verification_question_of(const struct discrepancy_to_verify *check,
                                                         struct memory_pool                 *pool);
/* Returns a new array of the actions that the user may take on the question. */
json_t *verification_question_actions(const struct deadline_action_context *o,
                                      const struct discrepancy_to_verify   *check);
