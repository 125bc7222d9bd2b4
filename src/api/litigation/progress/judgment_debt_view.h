/* Encodes as JSON what the defendants still owe under a judgment, for the page of a decided suit
 * (the field `debt` in data/api/pages/bank/judged.json). */
#pragma once
#include "app/litigation/judged/judgment_debt_summary.h"

/* Encodes the judgment debt as a new JSON object, or returns NULL if out of memory. The parties'
 * keys are left out, because they are identity numbers. */
json_t *judgment_debt_view_json(const struct judgment_debt_summary *d);
