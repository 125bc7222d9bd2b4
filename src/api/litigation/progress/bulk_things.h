/* What the table of 登记进展 needs in order to tell which thing a pasted name means
 * (web/src/bank/progress/named-things.ts). */
#pragma once
#include <jansson.h>

#include "app/litigation/deadline/loan_deadlines.h"

/* Adds `case_key`, `things` and, for a step of freezes, `terms` to the suit's row. */
enum gz_err bulk_things_add(const struct loan_deadlines *loan, const char *suit,
                            enum loan_event_kind step, json_t *row);
