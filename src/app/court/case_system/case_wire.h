/* The language of the courts' case system: its words as the mapping has them, and signed calls.
 * Such systems answer 200 whatever happens, and the code stands in the text. */
#pragma once
#include "app/court/case_system/case_system.h"
#include "app/court/filed_line.h"
#include "base/time.h"

enum { CASE_TARGET_MAX = 512 };

/* "" where the mapping lacks it. */
const char   *case_word(const struct case_system *s, const char *group, const char *name);
/* The member of one of its objects that the mapping's "fields" calls so. Borrowed, or NULL. */
const json_t *case_field(const struct case_system *s, const json_t *object, const char *name);
/* Likewise by the mapping's "says", of what an event says. */
const json_t *case_says(const struct case_system *s, const json_t *event, const char *name);
/* "2026-12-24 09:30:00" or "… 09:30", a day and time of the court's, as an RFC 3339 time. NULL: it
 * is none. */
const char   *case_time_text(const json_t *said, char out[TIME_TEXT_SIZE]);
/* The participants of a line whose roles it registers. A new reference. */
json_t       *case_parties(const struct case_system *s, const struct filed_line *line);

/* *data: a new reference. GZ_BUSY: no answer; GZ_DENIED: it refuses. */
enum gz_err case_get(const struct case_system *s, struct http_client *http, const char *target,
                     json_t **data);
/* What it has under a receipt. path: the mapping's member, such as "case_path"; field: of the
 * receipt. *found: a list, which the caller releases. */
enum gz_err case_find(const struct case_system *s, struct http_client *http, const char *path,
                      const char *field, const char *receipt_id, json_t **found);
/* Sends it exactly once, whatever happens to the connection. */
enum gz_err case_post(const struct case_system *s, const char *path, const json_t *object);
