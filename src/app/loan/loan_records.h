/* The rows of a loan as the records of a question about it (litigation/loan/loan.h). */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts.h"
#include "litigation/loan/loan.h"

/* Fills records and settings: a record for each row, with its corrections applied as for all other
 * readers. One that another replaces has no kind. They stand in memory, and point into the rows and
 * into terms, an object of texts or NULL. */
enum gz_err loan_records_make(const struct loan_facts *f, const json_t *terms, struct buf *memory,
                              struct loan_question *out);
