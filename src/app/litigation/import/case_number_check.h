/* Finds the rows and stored suits that share a row's case number. */
#pragma once
#include "app/litigation/import/case_import_check.h"

/* Sheets often repeat the whole case's sum on each of its rows. Nothing tells that from equal sums
 * of the contracts, so neither is counted until staff enter it. This marks such rows. */
enum gz_err case_number_check_rows(struct case_import_check *x);
/* Sets aside the row's new totals that another row or a stored loan of its case has too. */
enum gz_err case_number_check_totals(const struct case_import_check *x, struct checked_case *c);
/* Whether the revised case will have several loans, and has received money to divide among them. */
enum gz_err case_number_check_shares_money(const struct case_import_check *x,
                                           const struct checked_case *c, bool *out);
/* Sets *out to a new sentence if another loan or an earlier row has the row's case number. Call it
 * once for each new row without faults, in order. */
enum gz_err case_number_check_describe(struct case_import_check *x, const struct checked_case *c,
                                       json_t **out);
