/* Calculates deadlines with JSON as input and output (docs/dev/deadlines.md). Pure. */
#pragma once
#include "litigation/deadline/deadline_calculation.h"

/* Appends the JSON result for a JSON request. For an invalid request, appends the errors and
 * returns GZ_MALFORMED. `memory` is scratch space that the caller may reuse between calls. */
enum gz_err deadline_calculate_json(struct bytes request_json, struct buf *memory, struct buf *out);
