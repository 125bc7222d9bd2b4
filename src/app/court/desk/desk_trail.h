/* 经过 as the court itself reads it: beyond what the status tells the filer, who did each act,
 * which values were corrected, and from where to where a filing went. */
#pragma once
#include "app/court/court_desk.h"
#include "app/court_status.h"

/* A copy of the status's docket in which each entry has "label", its details as "text", and where
 * it was struck "is_struck". roll: the participants. A new reference. */
json_t *desk_trail_worded(const struct court_status *status, const json_t *policy,
                          const json_t *roll);
enum { DESK_TRANSFERS_MAX = 200 }; /* of one list */

/* docket: copies of f's entries. They get "person"; those of a transfer "from" and "to"; those of
 * corrected values "changes" (registration.h), which is empty where a restore has lost them. */
enum gz_err desk_trail_add(const struct court_desk *d, const struct filing_row *f, json_t *docket);
/* What this court has sent to others, the newest first; with sought in its number or in the name of
 * a defendant. [{"organisation", "reference", "defendants", "to", "at", "person", "text"}]. */
enum gz_err desk_transfers(const struct court_desk *d, const char *sought, size_t rows_max,
                           json_t **out);
