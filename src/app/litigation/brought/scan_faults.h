/* Which values of a scanned paper fail their own check, as they stand after what a person has
 * typed: check digits, days that there are not, and what the paper's other fields contradict. Pure.
 */
#pragma once
#include <jansson.h>

#include "base/date.h"

/* read: the JSON of recognition.h. *out: [{"name", "why"}], a new reference. */
enum gz_err scan_faults(const json_t *read, struct date today, json_t **out);
