/* Formats monitoring indicators for the alarms page. Results are new JSON values, or NULL if out of
 * memory. */
#pragma once
#include <jansson.h>

#include "compliance/alarm_state_machine.h"

/* Formats a duration in the largest unit of which it has at least two, such as "32 分钟". */
json_t       *indicator_format_duration(int64_t seconds);
/* Converts the field "indicators" of a monitoring sample (app/operation/daily_metric_totals.h)
 * into the rows that the alarms page shows (data/api/pages/bank/alarms.json). */
json_t       *indicator_rows_json(json_t *indicators);
/* Returns the row of the indicator that raised the alarm (borrowed), or NULL if none did. */
const json_t *indicator_row_for_alarm(const json_t *rows, const struct alarm *a);
