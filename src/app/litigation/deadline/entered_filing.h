/* Finds the suit that a hand-entered filing is about, or begins one. */
#pragma once
#include "app/litigation/deadline/enter_deadline_event.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/views/entered_suit.h"

/* Completes the typed input with its suit and parties. `old` is the corrected entry, or NULL. */
enum gz_err         entered_filing_fill_defaults(const struct deadline_action_request *x,
                                                 const struct manual_entry *old, json_t *typed);
/* Returns the suit that the event begins. Its reference is NULL if there is none. */
struct entered_suit entered_filing_new_suit(const struct deadline_action_request *x,
                                            const struct loan_event              *event);
