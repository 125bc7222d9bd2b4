/* Indicators, and the subjects of their alarms, in words for the page of alarms. Texts are new JSON
 * strings; NULL without memory. */
#pragma once
#include <jansson.h>

#include "compliance/alarm_step.h"

/* "32 分钟": in the largest unit of which it has two. */
json_t       *indicator_duration_words(int64_t seconds);
/* indicators: that member of a look (app/operation/report_tally.h). The array `indicators` of
 * data/api/pages/bank/alarms.json. */
json_t       *indicator_rows_json(json_t *indicators);
/* Its row among those, if an indicator has raised it; else NULL. Borrowed. */
const json_t *indicator_row_of(const json_t *rows, const struct alarm *a);
