/* Stores and reads the staff's answers to the problems that hold up a draft suit, such as changes
 * requested by a reviewer or a court. The answers are encrypted under the loan's key. */
#pragma once
#include <jansson.h>

#include "app/litigation/litigation_context.h"
#include "base/time.h"
#include "litigation/prefiling_screening_results.h"
#include "store/people/user_account.h"

/* The key of the staff decision not to sue on the loan through this system. It is stored among
 * staff's answers to the draft suit's problems. */
#define OPEN_ITEM_END "end"

/* Reads what staff have answered to the problems that hold up the loan's draft suit, such as a
 * reviewer's objections. *out is a new JSON object, keyed by problem. The caller must not hold the
 * lock against encryption key changes. */
enum gz_err read_answers_to_suit_draft_problems(const struct litigation_context *l,
                                                int64_t matter_id, json_t **out);
/* Stores a user's answer to a problem that holds up a draft suit. `answer` has the problem's "key",
 * the text in "words", and any further fields. An answer with only a key revokes the previous one.
 * The HTTP router has already checked the user's role. */
enum gz_err store_answer_to_suit_draft_problem(const struct litigation_context *l,
                                               const struct account *by, int64_t matter_id,
                                               const json_t *answer, struct time now);
/* Returns the key under which the reason for overriding a screening result is stored, as a new
 * reference. */
json_t     *screening_override_storage_key(enum screening_finding_code id);
/* Returns the stored reason for a screening result even if the result has changed since, or "". */
const char *screening_override_last_reason(const json_t *answers, enum screening_finding_code id);
