/* Reads what a filing says about the notice that accelerated the loan. */
#pragma once
#include <jansson.h>

#include "base/bytes.h"

/* Returns the date on which the loan acceleration notice was delivered, such as "2026年10月24日",
 * borrowed from the complaint's fields (`elements`). Empty unless the complaint uses our template's
 * wording. */
struct bytes acceleration_notice_day_text(const json_t *elements);
