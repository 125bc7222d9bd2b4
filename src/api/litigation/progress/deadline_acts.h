/* What a person may do about a loan's last days, as acts (api/page_act.h). Each gives a new array.
 */
#pragma once
#include "app/litigation/deadline/loan_deadlines.h"
#include "app/litigation/history/loan_history.h"
#include "store/people/account.h"

struct deadline_offer {
    const struct loan_deadlines *loan;
    const struct account        *who;
    const json_t                *unfiled; /* as of entered_unfiled_suit */
};
/* What ends or renews a row, with all that the row knows filled in. */
json_t     *deadline_acts_of_row(const struct deadline_offer *o, const struct last_day *row);
/* The link to the motion that keeps the row. NULL: it has none, or he does not write motions. */
json_t     *deadline_motion_act(const struct deadline_offer *o, const struct last_day *row);
/* NULL: the row cannot be given up, or not by him. */
json_t     *deadline_waiving_act(const struct deadline_offer *o, const struct last_day *row);
/* The names of the events that can still end or renew the row, separated by blanks. */
const char *deadline_row_events(const struct deadline_offer *o, const struct last_day *row);
/* These events, separated by blanks, for a suit or thing that `known` names. */
json_t     *deadline_acts_named(const struct deadline_offer *o, const char *events,
                                const json_t *known);
/* All that can be entered for the loan. `keys` gets the keys of those that `events` names. */
json_t     *deadline_acts_all(const struct deadline_offer *o, struct bytes events, json_t *keys);
/* Correcting it and taking it back; of a waiver that waits, the reviewer's answers. */
json_t *deadline_acts_of_entry(const struct deadline_offer *o, const struct entered_entry *entry);
/* A suit by its case number, once it has one. Borrowed. */
const char *deadline_suit_words(const struct loan_history *history, const char *reference);
