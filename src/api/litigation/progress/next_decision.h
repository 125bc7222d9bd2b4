/* What a case's page opens on. Both functions add a member to the result of deadline_view_json,
 * from whose rows and questions they choose; data/api/pages/bank/days.json describes them. */
#pragma once
#include "api/litigation/progress/deadline_acts.h"
#include "app/litigation/suit/loaded_suit.h"

/* Sets "next": the one thing that staff should decide now about this suit, or else what the suit
 * waits for. It sets nothing while the papers are in the bank's hands (suit_now.h), or once the
 * suit has ended without a decision. Call it outside of a transaction. */
enum gz_err next_decision_set(const struct litigation *l, struct loaded_suit *s,
                              const struct deadline_offer *o, json_t *page);
/* Sets "possible": the keys of those "acts" that fit the stages of the loan's suits. The server
 * takes the others too, because courts do not report every step. */
enum gz_err possible_events_set(const struct deadline_offer *o, json_t *page);
