/* Encodes a court ruling as the JSON that a defendant sees, both on the court's page and on the
 * bank's mobile page (schema Ruling in data/api/pages/party/suit.json). */
#pragma once
#include <jansson.h>

#include "litigation/case/ruling_status_for_party.h"

/* Encodes a ruling as a new object, without its text and PDF. The caller must have checked that the
 * ruling has reached the defendant. */
json_t     *court_ruling_to_json(const struct court_case_progress *c,
                                 const struct party_ruling_status *r);
/* Returns the name that the pages use for a ruling's result, or NULL if the ruling has no result or
 * the court has not reported it. */
const char *court_ruling_outcome_name(const struct docket_entry *ruling);
/* Returns a new array of the papers that are opened together with the decision `seen`, as {"name",
 * "on", "is_correction", "sm3"?}, or NULL if there are none. `seen` may be NULL. */
json_t     *court_ruling_further_papers(const struct docket *d, const struct docket_entry *seen);
/* Returns the API name of the appeal's result if `seen` is that decision and states it, or NULL. */
const char *court_ruling_appeal_result(const struct court_case_progress *c,
                                       const struct docket_entry        *seen);
