/* Turns a discrepancy in a suit's data into a question for staff, with the actions that resolve
 * it. */
#pragma once
#include "api/litigation/progress/open_questions_about_suits.h"

/* Builds the question that asks staff to verify `check`. The question's text is allocated in
 * `pool`, and the caller must check the pool for allocation failure. */
struct unresolved_suit_question question_to_staff_about_discrepancy(
    const struct discrepancy_to_verify *check, struct memory_pool *pool);
/* Returns a new array of the actions with which the user can resolve a discrepancy in a suit's
 * data. */
json_t *actions_to_resolve_discrepancy_json(const struct deadline_action_context *o,
                                            const struct discrepancy_to_verify   *check);
/* Returns the reviewer's action that assigns records which conflict with a ledger, or NULL. */
json_t *discrepancy_question_offer_assignment(const struct deadline_action_context *o);
