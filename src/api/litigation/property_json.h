/* A row of a case's property, for its page and for the list of all cases
 * (data/api/pages/bank/property.json). */
#pragma once
#include <jansson.h>

#include "app/litigation/report/shown_property.h"

/* Returns a new Property, or NULL if out of memory. */
json_t *property_json(const struct shown_property *shown, struct date day);
