/* Converts the details of a case system event into the fields of a docket entry. The fields are
 * `party`, `thing` (an asset), `until`, `result`, `days`, `room`, `judge` and `way` (the method of
 * service). For each event type, the mapping file says which detail fills which field:
 *
 *   "N030": {"code": "served", "members": {"party": "who"}}
 *
 * The mapping's "results" translate the case system's results into the docket's. No names are
 * stored: a party is its 1-based position among the participants, and an asset is its number. */
#pragma once
#include <jansson.h>

#include "base/err.h"

/* The maximum lengths, in bytes, of the names of a judge, a courtroom and a court. */
enum { CASE_JUDGE_MAX = 64, CASE_ROOM_MAX = 200, CASE_COURT_MAX = 200 };

/* Converts a case system event's `details` into the fields of a docket entry, as a new JSON object
 * (NULL: out of memory). `rule` is the mapping file's entry for the event type. A party is matched
 * by name, or by its "filed_name" from before a clerk's correction. Malformed values, and names
 * that match no party or several, are omitted and listed in the field `set_aside`. */
json_t     *case_event_to_docket_fields(const json_t *mapping, const json_t *rule,
                                        const json_t *details, const json_t *participants);
/* Records that the event's field `field_name` was unusable, by appending its name to the list
 * `set_aside` in `fields`. */
enum gz_err case_event_field_mark_unusable(json_t *fields, const char *field_name);
