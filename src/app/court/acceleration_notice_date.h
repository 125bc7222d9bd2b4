/* Reads what a filing says about the notice that accelerated the loan. */
#pragma once
#include <jansson.h>

#include "base/bytes.h"

/* Returns the notice's delivery date, such as "2026年10月24日", borrowed from `elements`. Empty if
 * the filing does not state it in the wording of our own complaint template. */
struct bytes acceleration_notice_day_text(const json_t *elements);
