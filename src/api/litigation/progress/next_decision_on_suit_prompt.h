/* Computes the prompt at the top of a suit's page, which says what staff must decide next, and the
 * events that can happen next. They are the fields "next" and "possible" in
 * data/api/pages/bank/days.json. */
#pragma once
#include "litigation/case/case_status.h"
#include "api/litigation/progress/open_questions_about_suits.h"
#include "app/litigation/lists/todo_list.h"
#include "app/litigation/suit/lazy_loaded_suit.h"

struct next_decision_context {
    const struct litigation_context        *litigation;
    struct loaded_suit                     *suit;
    const struct deadline_action_context   *action_context;
    const struct unresolved_suit_questions *questions;
    const struct todo_list                 *todos; /* sorted by stake */
};
/* Builds the prompt that tells staff what to decide next about this suit, or what the suit is
 * waiting for. *out is left unchanged if the suit's stage has no prompt. Call this outside a
 * transaction. */
enum gz_err prompt_for_next_decision_on_suit_json(const struct next_decision_context *x,
                                                  json_t                            **out);
/* Appends the space-separated names of the events that staff are likely to enter next, given the
 * loan's deadlines and the stages of its suits. These are only suggestions: the server accepts
 * other events too, because courts do not report every step. */
enum gz_err append_possible_event_names(const struct deadline_action_context *o, struct buf *names);

/* Returns a new array with the names of the events that most often follow this stage. */
json_t *next_decision_likely_events_json(enum suit_stage stage);
