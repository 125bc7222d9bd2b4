/* Encodes the question whether a defendant is liable, with all the facts that a judge needs to
 * decide it in one step. */
#pragma once
#include "app/court/desk/judgment_award_calculation.h"

/* Returns a new JSON object about one defendant's liability (schema Liability in
 * data/api/pages/court/contest.json), or NULL if out of memory. `issue` must be of the kind
 * ISSUE_LIABILITY. */
json_t *defendant_liability_json(const struct case_award_calculation *a,
                                 const struct disputed_issue         *issue);
