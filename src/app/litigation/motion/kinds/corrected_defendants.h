/* The court keeps the defendants as they were filed. Staff may since have struck one out, or
 * corrected his number, and a new paper must not be aimed at a stranger. */
#pragma once
#include "app/litigation/motion/kinds/motion_builder.h"

/* Returns the key of the party whom the court's participant stands for, or NULL. */
const char *corrected_defendants_key(const struct motion_builder *d, const json_t *participant);
/* Applies those corrections to a copy of the case file's defendants. */
void        corrected_defendants_apply(const struct motion_builder *d, json_t *defendants);
/* Returns a new array with one warning for each of them. */
json_t     *corrected_defendants_describe(const struct motion_builder *d);
