/* Reads from the court's filing rules which optional features the court's API supports, and warns
 * about missing ones. */
#pragma once
#include <jansson.h>

#include "litigation/court_api_capabilities.h"
#include "store/db/db.h"

/* Decodes the features that the court's API supports from its filing rules, the response to GET
 * /v1/policy. */
struct court_capabilities court_api_capabilities_decode(const json_t *rules);
/* Returns true if the court's filing rules list this kind of filing, and the court's API has the
 * capability that the kind needs. */
bool court_api_accepts_filing_kind(const json_t *rules, const char *filing_kind);

/* Sets *out to whether the court's API has the capability `c`, according to the filing rules last
 * fetched from it. *out is false if the rules were never fetched. */
enum gz_err court_api_has_capability(struct db *db, enum court_capability c, bool *out);

/* Raises the alarm court_outdated for each capability that the court's API lacks and that has a
 * warning text, and clears it for the others. Returns true if any alarm is raised. */
bool        alarm_on_missing_court_capabilities(struct court_capabilities known);
/* If the court's API lacks capabilities that reviewers must be warned about, adds the warnings to
 * the JSON response as the list "court_warnings". `suit` is the one to be filed, or NULL. */
enum gz_err add_court_capability_warnings(struct db *db, const json_t *suit, json_t *response_json);
