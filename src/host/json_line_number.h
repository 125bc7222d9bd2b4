/* Finds the line number of a field in a JSON text, for error messages. jansson records no
 * positions. */
#pragma once
#include "base/bytes.h"

/* Returns the line number, counted from 1, of the field at the path `member`, such as
 * "branches/0/court". For a missing field it returns the line of the nearest existing parent.
 * Returns 0 if the line is unknown. */
unsigned json_field_line_number(struct bytes text, struct bytes member);
