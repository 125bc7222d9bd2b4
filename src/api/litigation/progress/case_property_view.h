/* A case's property for its page: each thing with what staff can enter about it
 * (data/api/pages/bank/property.json). All JSON results are new references. */
#pragma once
#include "api/litigation/progress/deadline_actions.h"

/* Returns an array of CaseProperty, or NULL if out of memory. */
json_t *case_property_view_json(const struct deadline_action_context *o, const char *suit);
/* Returns the actions that answer a waiting freeze's or a measure's deadline, or NULL if the
 * deadline is about neither. */
json_t *case_property_view_deadline_actions(const struct deadline_action_context *o,
                                            const struct deadline                *row);
/* Returns the actions on the measures whose results or rulings are to be entered. */
json_t *case_property_view_sale_actions(const struct deadline_action_context *o,
                                        const char                           *record);
