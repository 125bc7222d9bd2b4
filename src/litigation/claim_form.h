/* A claim's input from JSON, and its relations: what cannot be true together. Pure. */
#pragma once
#include "litigation/claim_input.h"
#include "litigation/refusal.h"

/* Lists stand in the refusals' arena, texts also in text. GZ_MALFORMED: refused, with all defects
 * of form at once; GZ_MEMORY: the arena is full; *in is then of no use. */
enum gz_err claim_input_decode(struct bytes text, struct refusals *refusals,
                               struct claim_input *in);
/* Append one that is within its bounds, with its notes as a list. */
enum gz_err claim_input_encode(const struct claim_input *in, struct buf *out);
/* Is every value within its bounds? For an input that other code has filled. */
enum gz_err claim_bounds_check(const struct claim_input *in, struct refusals *refusals);
/* Do the values go together, and where other code filled them, are they within bounds? Errors as
 * above. */
enum gz_err claim_input_check(const struct claim_input *in, struct refusals *refusals);
