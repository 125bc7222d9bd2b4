/* Adds what follows from the loan's own records to its history: the notes, their arrears and
 * their events. */
#pragma once
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/state/history.h"
#include "app/loan/loan_facts_from_records.h"
#include "litigation/loan/loan_claim.h"
#include "litigation/loan/loan_events_from_records.h"

/* Adds an event that follows from the loan's records to the history. Skips an event whose party is
 * unknown or ambiguous, or whose date is outside the supported years. */
void add_event_derived_from_records(const struct loan_facts *f, const struct derived_loan_event *t,
                                    struct loan_history *h);

/* Adds all such events, and the parties and assets to which they refer. */
enum gz_err add_events_derived_from_records(const struct loan_sources *s, struct loan_history *h);

/* Sets the notes and what is overdue on each. A second call replaces the figures of the first. */
enum gz_err add_notes_and_arrears_to_history(const struct loan_calc_input  *q,
                                             const struct loan_calc_result *a,
                                             struct loan_history           *h);

/* Gives the history's notes what the calculation knows of their balances. */
void note_in_history_copy_balances(const struct loan_facts *f, const struct loan_calc_result *a,
                                   struct loan_history *h);
