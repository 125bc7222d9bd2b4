/* What a case's page shows beside its timeline: how the debt is counted and what it leaves out, the
 * defendants and securities, and the imported columns. */
#pragma once
#include "api/litigation/progress/case_timeline.h"

/* Returns a new CaseSummary (data/api/pages/bank/timeline.json), or NULL if out of memory. */
json_t *case_summary_view_json(const struct case_timeline_inputs *in);
