/* The court staff's views of defendants: the page for one case, and the clerk's work list.
 * data/api/pages/court/defendants.json describes the responses. */
#pragma once
#include "app/court/desk/case_disputed_issues.h"

/* Builds the court staff's page about the defendants of one case, as a new JSON object (API schema
 * Defendants). */
enum gz_err defendants_page_build_json(const struct case_dispute *c, json_t **out);
/* Builds the clerk's work list of complaints to serve and defendants' documents to forward or
 * allow, earliest deadline first (API schema Forwards). */
enum gz_err documents_to_serve_or_forward_json(const struct court_staff_context *d,
                                               size_t group_max, json_t **out);
