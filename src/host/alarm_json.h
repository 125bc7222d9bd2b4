/* Encodes alarms as JSON for `status --json`, the web UI, other processes and alarms.json. An
 * acknowledged alarm also has "noted_at_ms" and "noted_by", and an alarm imported from another
 * process has "relayed":true. The field "cause" is the problem's current severity, or "none" if the
 * problem is gone. */
#pragma once
#include <jansson.h>

#include "host/alarm.h"

/* alarm_encode returns a new JSON object for one alarm, and alarm_encode_standing a new array of
 * all active alarms. Both return NULL if out of memory. */
json_t     *alarm_encode(const struct alarm *a);
json_t     *alarm_encode_standing(void);
/* Decodes one alarm. Returns GZ_MISSING if this version does not know its code or level. */
enum gz_err alarm_decode(const json_t *object, struct alarm *out);
/* Decodes an array of alarms, and skips those that this version does not know. Any other JSON value
 * gives an empty list. Fails only with GZ_MEMORY. */
enum gz_err alarm_list_decode(const json_t *array, struct alarm_list *out);
