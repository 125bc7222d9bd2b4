/* The page of a contested case: each issue with both sides' statements and evidence. */
#pragma once
#include "app/court/desk/case_disputed_issues.h"

/* Builds a new JSON object for the page of a contested case, including the findings of the judge
 * who views it (schema Contest in data/api/pages/court/contest.json). */
enum gz_err contested_case_page_json(const struct case_dispute *c, json_t **out);
/* Returns a new JSON array with what the plaintiff claims on the issue. Each element has the API
 * schema Statement. */
json_t     *plaintiff_claims_on_issue_json(const struct case_dispute   *c,
                                           const struct disputed_issue *issue);
