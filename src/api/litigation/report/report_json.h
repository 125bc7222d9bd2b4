/* The JSON that the reports and the sheet of fees share. Each function returns a new reference. */
#pragma once
#include "app/litigation/report/reported_suits.h"

/* ReportedSuit of data/api/pages/bank/reports.json. */
json_t *reported_suit_json(const struct reported_suit *s);
/* Yuan as a decimal string; NULL for a negative sum, which is unknown. */
json_t *report_sum_json(int64_t sum);
