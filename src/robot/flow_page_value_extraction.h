/* Converts values read from a page to their standard form, and records the page and label at which
 * each was found. */
#pragma once
#include "robot/flow_runner_internal.h"

/* Turns the labelled fields that the page script has found (web/robot/read.js) into a new object
 * {name: value}. Returns GZ_CONFLICT if a value could be misread (normalise_field_value.h); *why
 * names it. */
enum gz_err flow_extract_page_field_values(struct flow_runner *p, const struct flow_action *a,
                                           const json_t *found, json_t **values, struct buf *why);
/* Turns the table pages that the page script has read into a new array of rows with normalised
 * values. Returns GZ_CONFLICT if a value could be misread. */
enum gz_err flow_extract_page_table_rows(struct flow_runner *p, const struct flow_action *a,
                                         const json_t *pages, json_t **values, struct buf *why);
/* Collects personal data from a flow's input, to mask it in screenshots. `value` is a string, array
 * or object, and `name` is its key. */
void collect_personal_data_to_mask(struct flow_runner *p, struct bytes name, const json_t *value);
