/* A suit as it stands after its supplements, further evidence and granted amendments: whatever one
 * gives replaces that of the suit; papers are added, evidence takes the place of its number. What a
 * clerk has corrected since counts too.  */
#pragma once
#include "app/court/filed_line.h"
#include "app/court_status.h"

/* Does this later filing change its suit, as it stands? */
bool        supplemented_by(const struct filing_row *later);
/* A new reference. A defendant who was dropped keeps his place, and has "is_dropped". */
enum gz_err supplemented_line(const struct court_desk *d, const struct filing_row *f, json_t **out);
/* The same decoded, and with the plaintiff's responses. *out is as for filed_line_decode. */
enum gz_err supplemented_open(const struct court_desk *d, const struct filing_row *f,
                              struct filed_line *out);
/* The line as it was filed, without corrections and without this later filing. */
enum gz_err supplemented_without(const struct court_desk *d, const struct filing_row *f,
                                 int64_t later_id, json_t **out);
/* As it would stand if this amendment were granted, without those who would be dropped. */
enum gz_err supplemented_with(const struct court_desk *d, const struct filing_row *f,
                              const struct filing_row *amendment, json_t **out);
/* Such a line without those who were dropped. A new reference; NULL: no memory. */
json_t     *supplemented_parties_left(const json_t *line);
/* Takes out of a text for a status what names a party: as the suit's line stands, and as the suit
 * or any later filing has him, also one that waits or was refused. */
enum gz_err supplemented_mask(const struct court_desk *d, const struct filing_row *suit,
                              const json_t *line, struct buf *text);
/* Into a list of evidence or of its results, in the place of its number. Not 0: no memory. */
int         supplemented_put_item(json_t *list, json_t *item);
/* Its last supplement, held against the request (supplement_answer.h), with "asked_at" and
 * "came_at". *out is NULL where none came, or where another is awaited. */
enum gz_err supplemented_answer(const struct court_desk *d, const struct filing_row *f,
                                const struct court_status *status, const json_t *policy,
                                json_t **out);
