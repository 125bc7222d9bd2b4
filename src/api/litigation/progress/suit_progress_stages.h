/* The progress of a suit: the state of each stage, with its steps and
 * available actions. Uses neither the clock nor the database. */
#pragma once
#include "api/litigation/progress/suit_progress_steps.h"

/* Returns a new JSON array of the suit's stages that have begun, latest first (schema CourseStage
 * in data/api/pages/bank/course.json). NULL: out of memory. */
json_t *suit_progress_stages_json(const struct suit_progress_inputs *s);
