/* Runs a calculation on a JSON input, in an arena that grows as needed. Pure. */
#pragma once
#include "litigation/json_input_error.h"

/* The type of a function that calculates a result from the JSON input `question`. The result is
 * allocated in refusals->arena. GZ_MALFORMED: `refusals` lists the input's errors. */
typedef enum gz_err json_calculation_fn(struct bytes question, struct json_input_errors *refusals,
                                        void *out);

/* Runs the calculation `calculate` on the JSON input `input_json`, and retries with a larger arena
 * while the arena is full. The result and the errors are stored in `memory` and stay valid until it
 * is reused; callers may keep it between calls. GZ_MALFORMED: *errors lists the input's errors.
 * GZ_MEMORY: out of memory. */
enum gz_err json_calculation_run_in_arena(json_calculation_fn *calculate, struct bytes input_json,
                                          struct buf *memory, struct json_input_errors *errors,
                                          void *out);
