/* Alarms as JSON: for `status --json`, the pages, a neighbouring process and the file that keeps
 * them. One is {"code","level","subject","since_ms","cause","who","ends","sentence","remedy"}, with
 * "noted_at_ms" and "noted_by" once it is noted, and "relayed":true where it stands at the node or
 * witness. "cause" is the level that its cause has now, "none" when it is about to end. */
#pragma once
#include <jansson.h>

#include "host/alarm.h"

/* A new object or array; NULL without memory. */
json_t     *alarm_encode(const struct alarm *a);
json_t     *alarm_encode_standing(void);
/* GZ_MISSING: a code or level that this version does not know. */
enum gz_err alarm_decode(const json_t *object, struct alarm *out);
/* Those of the array that this version knows; anything but an array has none. GZ_MEMORY. */
enum gz_err alarm_list_decode(const json_t *array, struct alarm_list *out);
