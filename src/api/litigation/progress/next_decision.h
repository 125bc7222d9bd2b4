/* What a case's page opens on: the members "next" and "possible" of data/api/pages/bank/days.json.
 */
#pragma once
#include "api/litigation/progress/deadline_suits.h"
#include "app/litigation/suit/loaded_suit.h"

/* The one thing that staff should decide now about this suit, or else what the suit waits for.
 * *out is left as it is while the papers are in the bank's hands (suit_now.h), or once the suit has
 * ended without a decision. Call it outside of a transaction. */
enum gz_err next_decision_json(const struct litigation *l, struct loaded_suit *s,
                               const struct deadline_offer *o,
                               const struct suit_questions *questions, json_t **out);
/* Appends the names of the events that fit the loan's rows and the stages of its suits, separated
 * by blanks. The server takes the others too, because courts do not report every step. */
enum gz_err possible_events_add(const struct deadline_offer *o, struct buf *names);
