/* The staff's answers to the problems that hold up a loan's draft suit, such as changes that a
 * reviewer or a court has requested. The table is append-only, and each answer is encrypted with
 * the loan's key. */
#pragma once
#include "store/db/db.h"

struct stored_answer_to_suit_draft_problem {
    int64_t      matter_id;
    struct bytes sealed; /* The encrypted answer. The struct does not own this memory. */
};
/* Stores a staff member's answer to a problem that holds up a draft suit. Requires a
 * transaction. */
enum gz_err insert_answer_to_suit_draft_problem(
    struct db *db, const struct stored_answer_to_suit_draft_problem *a);
/* Receives one answer to a problem of a draft suit. visit_stored_answers_to_suit_draft_problems
 * calls it for each of a loan's answers, oldest first. */
typedef enum gz_err (*draft_problem_answer_visitor)(
    void *ctx, const struct stored_answer_to_suit_draft_problem *a);
enum gz_err visit_stored_answers_to_suit_draft_problems(struct db *db, int64_t matter_id,
                                                        draft_problem_answer_visitor visit,
                                                        void                        *ctx);
