/* The courts' part of a loan's history: the events and facts of each suit that a court has
 * received. A draft, or a filing that is still on its way, adds nothing. */
#pragma once
#include "app/litigation/history/loan_history.h"
#include "app/litigation/suit/held_suit.h"

/* The history must have its parties and things. Defendants whom the records do not know, and the
 * things that a court has preserved, are added to them. `open` may be NULL; see
 * loan_history_of_suit. */
enum gz_err docket_events_add(const struct litigation *l, int64_t matter_id,
                              struct loaded_suit *open, struct loan_history *history);
/* Adds one suit. Each defendant in its rolls has a `key`, and its `notes` and
 * `things` are keys, or absent for all. */
enum gz_err docket_events_add_held(const struct held_suit *held, enum course_reader reader,
                                   struct loan_history *history);
/* Sets is_end_unknown, and removes from `unserved` those who were served after all. Call it once
 * the history also has the events that staff have entered. */
void        docket_mark_unknown_ends(struct loan_history *history);
/* Sets the costs of each suit that was drafted here and filed on paper, as its complaint claims
 * them. The history must have its entered events. */
enum gz_err docket_add_counter_costs(const struct litigation *l, struct loan_history *history);
