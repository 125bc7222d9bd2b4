/* The parts of a loan's deadline view that concern its suits: the list of suits, and their open
 * questions. */
#pragma once
#include "api/litigation/progress/deadline_actions.h"

/* LAW 保全规定#23: this text warns that the bank must ask the court at once to release assets that
 * are still frozen, or else pay damages. */
#define LIFT_FREEZE                                                                                \
    "仍有财产被查封、冻结：请立即申请法院解除，否则须赔偿损失"                                     \
    "（《最高人民法院关于人民法院办理财产保全案件若干问题的规定》第23条）。"

/* Returns a new JSON array of the loan's past and current suits, oldest first, or NULL if they
 * cannot be read. Suits that staff only recorded by hand are left out. */
json_t *loan_suit_list_json(struct db *db, const struct loan_deadlines *loan);

/* An open question about a suit, such as a missing due date, that staff must resolve. */
struct unresolved_suit_question {
    const char                          *suit, *title, *message;
    /* The space-separated names of the events that staff can enter to answer the question. */
    const char                          *answering_events;
    /* The key of a defendant who could not be served; "" if the court did not say which. */
    const char                          *unserved_party_key;
    /* Set if the question asks staff to verify a fact. Entering an event cannot answer such a
     * question. */
    const struct discrepancy_to_verify  *fact_to_verify;
    /* Set if the question asks staff which party a loan record means, because the name in the
     * record fits several parties. */
    const struct ambiguous_party_record *ambiguous_record;
    bool is_about_end;     /* It asks how the suit ended, or when its decision took effect. */
    bool is_about_freezes; /* It asks for their last days. */
    bool is_about_lifting;
};
struct unresolved_suit_questions {
    struct unresolved_suit_question *all;
    size_t                           n;
};
/* Lists the questions about a loan's suits that staff must still resolve. The list borrows from
 * `loan` and is allocated in `pool`. The caller must check the pool for allocation failure. */
struct unresolved_suit_questions list_unresolved_suit_questions(const struct loan_deadlines *loan,
                                                                struct memory_pool          *pool);
/* Encodes an open question about a suit, with the actions that answer it, as a new JSON object. */
json_t *question_to_staff_about_suit_json(const struct deadline_action_context  *o,
                                          const struct unresolved_suit_question *q);
