/* What a filing says about the notice that accelerated the loan. */
#pragma once
#include <jansson.h>

#include "base/bytes.h"

/* The day on which it arrived, such as "2026年10月24日", borrowed from the filing's elements.
 * Empty: they do not say it in the words of our complaint. */
struct bytes filed_notice_day(const json_t *elements);
