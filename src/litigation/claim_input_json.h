/* Reads, writes and validates a claim's input in JSON. Pure. */
#pragma once
#include "litigation/loan_claim_calculation_input.h"
#include "litigation/json_input_error.h"

/* Decodes a claim's input from JSON. Lists are allocated in the arena of `refusals`, and strings
 * may point into `text`. GZ_MALFORMED: `refusals` lists every format error. GZ_MEMORY: the arena is
 * full. On error, *in is unusable. */
enum gz_err claim_input_decode(struct bytes text, struct json_input_errors *refusals,
                               struct claim_input *in);
/* Appends the input as JSON, always with a list of notes. Its values must be within their
 * bounds. */
enum gz_err claim_input_encode(const struct claim_input *in, struct buf *out);
/* Adds a validation error to `refusals` for each value that is out of bounds. Use it for input that
 * was built in code, since decoding JSON already checks the bounds. */
enum gz_err claim_input_check_bounds(const struct claim_input *in,
                                     struct json_input_errors *refusals);
/* Checks that the claim's values are within bounds and consistent. GZ_MALFORMED: `refusals` lists
 * the errors. GZ_MEMORY: the arena is full. */
enum gz_err claim_input_check(const struct claim_input *in, struct json_input_errors *refusals);
