/* A row of a case's property, for its page and for the list of all cases
 * (data/api/pages/bank/property.json). */
#pragma once
#include <jansson.h>

#include "app/litigation/history/state/case_property.h"

/* Returns a new Property, or NULL if out of memory. `is_needless`: see needless_freezes.h. */
json_t *property_json(const struct property *p, struct date day, bool is_needless);
