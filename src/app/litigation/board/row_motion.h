/* The last days that a motion keeps, and the form where it is written. */
#pragma once
#include <jansson.h>

#include "app/litigation/motion/motion_kind.h"

struct row_motion {
    const char      *code; /* of the row */
    enum motion_kind kind;
    const char      *kind_code; /* for ?motion= */
    const char      *act;       /* on the button that leads there */
};
/* row: of last_days.h. NULL: no motion keeps it; it is not the bank's to act now; or its suit is
 * one that only entries know, and so has no page. */
const struct row_motion *row_motion_of(const json_t *life, const json_t *row);
