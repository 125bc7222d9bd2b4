/* Turns a revision into the entries that staff would have made by hand. None proves that a loan was
 * made. A changed value replaces its entry, as a correction on the case's page does. */
#pragma once
#include "app/litigation/import/case_revision.h"
#include "store/people/loan_branch.h"

struct imported_origin {
    const char               *reference; /* the suit's */
    const char               *reason;    /* names the import and the line */
    const struct loan_branch *lent_by;   /* for a new case */
};
enum gz_err imported_records_list(const struct case_revision   *r,
                                  const struct imported_origin *origin, struct import_records *out);
