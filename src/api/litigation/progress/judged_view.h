/* A judged debt as the `debt` of GET /api/suits/{id}/judged (data/api/pages/bank/judged.json). */
#pragma once
#include "app/litigation/judged/judged_debt.h"

/* A new reference; NULL if there is no memory. A party's key is his number, so it is left out. */
json_t *judged_view_json(const struct judged_debt *d);
