/* Builds the actions (api/ui_action_button.h) that a user may take on a loan's deadlines. A "row"
 * is one deadline. All JSON results are new references. */
#pragma once
#include "app/litigation/deadline/loan_deadlines.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "store/people/user_account.h"

struct deadline_action_context {
    const struct loan_deadlines *loan;
    const struct account        *who;
    /* The reference number of the loan's suit that is drafted but not yet filed; NULL if none. */
    const json_t                *unfiled_suit_reference;
};
/* Returns the actions that meet or extend a deadline, prefilled from the deadline. */
json_t *actions_to_meet_or_extend_deadline(const struct deadline_action_context *o,
                                           const struct deadline                *row);
/* Returns the link to the motion that meets the deadline. NULL: there is no such motion, or the
 * user may not draft motions. */
json_t *link_to_motion_for_deadline_json(const struct deadline_action_context *o,
                                         const struct deadline                *row);
/* Returns the action that waives the deadline. NULL: it cannot be waived, or not by this user. */
json_t *deadline_waiver_action(const struct deadline_action_context *o, const struct deadline *row);
/* Returns the space-separated names of the events that can still meet or extend the deadline. */
const char *event_names_that_satisfy_deadline(const struct deadline_action_context *o,
                                              const struct deadline                *row);

/* Returns an action for entering each of the space-separated `event_names`. `initial_values` holds
 * prefilled fields, such as the suit or asset. */
json_t *buttons_to_enter_named_events_json(const struct deadline_action_context *o,
                                           const char *event_names, const json_t *initial_values);

/* Returns a button for each kind of event that staff can enter for the loan. It also appends to
 * `wanted_keys` the keys of the buttons whose events are in the space-separated `wanted_events`. */
json_t     *buttons_to_enter_all_loan_events_json(const struct deadline_action_context *o,
                                                  struct bytes wanted_events, json_t *wanted_keys);
/* Returns the actions on a manual entry: correcting and revoking it or, for a pending waiver, the
 * reviewer's approval and rejection. */
json_t     *actions_on_manually_entered_event_json(const struct deadline_action_context *o,
                                                   const struct manual_entry            *entry);
/* Returns a suit's display name: its case number, or its reference until it has one. The result is
 * borrowed. */
const char *suit_case_number_or_reference(const struct loan_history *history,
                                          const char                *reference);
