/* Summarises how a batch file was interpreted, so that its sender can check the result. The summary
 * has the sum of each amount column in yuan, recalculated from the recorded rows. For a spreadsheet
 * it also names the sheet, header row, unit and columns that were read. */
#pragma once
#include <jansson.h>

#include "base/money.h"
#include "intake/skipped_data.h"

/* The running totals of a file. Initialise with {0}. */
struct batch_reading {
    uint64_t     rows;
    /* The total of each amount field, by the field's index. */
    struct money sums[CATALOG_FIELDS_MAX];
};
/* Adds one row to the totals. Call it for each row that is recorded now or was recorded earlier. */
enum gz_err batch_reading_add(struct batch_reading *r, const struct intake_item *item);
/* Builds the JSON summary of how a batch file was read: the number of "rows", the "sheet", its
 * "header_line", the ignored columns ("passed_over"), and each amount column's total and unit
 * ("sums"). Values that do not apply are null. */
enum gz_err batch_reading_json(const struct batch_reading *r, const struct batch_text *text,
                               json_t **out);
/* Adds "skipped" to that summary: the data outside the table, as BatchReading in
 * data/api/pages/bank/intake.json describes it. */
enum gz_err batch_reading_add_skipped(const struct skipped_data *skipped, json_t *summary);
