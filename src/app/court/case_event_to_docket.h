/* Converts events from the court's case management system into docket entries. For each event type,
 * a mapping file gives the docket code and says which event detail fills which docket field:
 *
 *   "N030": {"code": "served", "members": {"party": "who"}}
 *
 * The docket fields are `party`, `thing` (an asset), `until`, `result`, `days`, `room`, `judge` and
 * `way` (method of service). Parties and assets are stored by number, never by name. The mapping's
 * "results" translate result codes. */
#pragma once
#include <jansson.h>

#include "base/err.h"

/* The maximum lengths, in bytes, of the names of a judge, a courtroom and a court. */
enum { CASE_JUDGE_MAX = 64, CASE_ROOM_MAX = 200, CASE_COURT_MAX = 200 };

/* Converts the `details` of an event from the court's case management system into the fields of a
 * docket entry, following the mapping `rule`. Values that are malformed or do not identify exactly
 * one party are left out, and `set_aside` lists their fields. A participant whose name a clerk has
 * corrected may also have a "filed_name". Returns a new JSON object, or NULL if out of memory. */
json_t     *case_event_to_docket_fields(const json_t *mapping, const json_t *rule,
                                        const json_t *details, const json_t *participants);
/* Records that the event's field `field_name` was unusable, by appending its name to the list
 * `set_aside` in `fields`. */
enum gz_err case_event_field_mark_unusable(json_t *fields, const char *field_name);
