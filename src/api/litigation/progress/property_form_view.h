/* The forms in which staff enter a thing's life. All JSON results are new references. */
#pragma once
#include "api/litigation/progress/deadline_actions.h"
#include "app/litigation/history/state/case_property.h"

/* The form of an event that deadline_actions.c is building. */
struct event_form_draft {
    const char                *event;
    const json_t              *known;     /* the given values, perhaps with `pick`; may be NULL */
    const struct manual_entry *corrected; /* or NULL */
    json_t                    *fields, *with;
};
/* Adds the choice of what the entry is about, and drops the fields that a given `pick` answers.
 * Returns false if the case has nothing that the event could be about. */
bool property_form_adapt(const struct deadline_action_context *o, struct event_form_draft form);

/* These return an action on the list's item with the identifier `pick`. With `old`, it corrects
 * that entry instead. */
json_t *property_form_result_action(const struct deadline_action_context *o, const char *pick,
                                    const struct manual_entry *old);
json_t *property_form_ruling_action(const struct deadline_action_context *o, const char *pick,
                                    const struct manual_entry *old);
json_t *property_form_promotion_action(const char *pick, const struct manual_entry *old);
/* Returns the action that corrects an entry of `property_forms`, or NULL if there is none. */
json_t *property_form_correction(const struct deadline_action_context *o,
                                 const struct manual_entry            *entry);
