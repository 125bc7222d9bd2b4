/* Asks for a day that an imported or entered suit lacks. */
#pragma once
#include <jansson.h>

#include "app/litigation/deadline/loan_deadlines.h"
#include "app/litigation/motion/motion_kind_dispatch.h"

/* Sets *out to a new action for POST /api/suits/{id}/days, or leaves it if the application for
 * enforcement lacks no day. The action enters the step, or corrects its entry and keeps that
 * entry's other values. */
enum gz_err missing_day_action_json(const struct motion_suit_context *suit, json_t **out);
/* Appends such an action for each freeze of the suit that has no end day. */
void        missing_day_action_add_for_freezes(const struct loan_deadlines *loan, const char *suit,
                                               json_t *actions);
