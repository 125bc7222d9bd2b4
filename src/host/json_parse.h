/* Parses part of a JSON object. json_parse, in json_type_conversions.h, parses a whole document. */
#pragma once
#include <jansson.h>

#include "base/bytes.h"

/* Like json_parse, but the result need only hold the members in `names`, a list that ends with
 * NULL. The other members are checked and usually skipped, which is much cheaper. */
json_t *json_parse_members(struct bytes text, const char *const *names);
