/* A suit as it stands after its supplements: whatever one gives replaces that of the suit; papers
 * are added, evidence takes the place of its number. What a clerk has corrected since counts too.
 */
#pragma once
#include "app/court/court_desk.h"

/* A new reference. */
enum gz_err supplemented_line(const struct court_desk *d, const struct filing_row *f, json_t **out);
/* Its last supplement, held against the request (supplement_answer.h), with "asked_at" and
 * "came_at". *out is NULL where none came, or where another is awaited. */
enum gz_err supplemented_answer(const struct court_desk *d, const struct filing_row *f,
                                const json_t *status, const json_t *policy, json_t **out);
