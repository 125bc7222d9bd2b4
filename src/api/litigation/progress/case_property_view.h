/* 财产: the list of property on a case's page, with the actions on each row. */
#pragma once
#include "api/litigation/progress/deadline_actions.h"

/* Returns a new array of CaseProperty (data/api/pages/bank/property.json), or NULL if out of
 * memory. `suit` is the page's suit, or "". */
json_t *case_property_view_json(const struct deadline_action_context *o, const char *suit);
