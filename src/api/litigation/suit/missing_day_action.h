/* Asks for a day without which the application for enforcement of an imported or entered suit
 * cannot be drafted. */
#pragma once
#include <jansson.h>

#include "app/litigation/motion/motion_kind_dispatch.h"

/* Sets *out to a new action for POST /api/suits/{id}/days, or leaves it if no such day is missing.
 * The action enters the step, or corrects its entry and keeps that entry's other values. */
enum gz_err missing_day_action_json(const struct motion_suit_context *suit, json_t **out);
