/* An operative part as the bank stores it, in a record of the kind case.judgment
 * (staff_judgment_entries.h). The record's `fee` is only what the defendants pay to the bank. */
#pragma once
#include <jansson.h>

#include "litigation/judged/operative_part.h"

/* Decodes a stored operative part. Its texts are borrowed from `stored`, and its lists are in the
 * pool. Returns false if a rate cannot be parsed; the other members of *out are still set. */
bool        operative_part_record_decode(const json_t *stored, struct memory_pool *pool,
                                         struct operative_part *out);
/* Converts the form's `answers` in place to the stored format. `p` is what was read from them,
 * with a key for each liable party. */
enum gz_err operative_part_record_encode(const struct operative_part *p, json_t *answers);
