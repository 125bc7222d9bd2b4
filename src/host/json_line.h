/* Where a member stands in a JSON text, for messages. jansson keeps no places. */
#pragma once
#include "base/bytes.h"

/* member: "branches/0/court". From 1; of one that is not there, the line of the nearest one above
 * it. 0: unknown. */
unsigned json_line_of(struct bytes text, struct bytes member);
