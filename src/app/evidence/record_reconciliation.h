/* Put the result of a reconciliation on the chain: a record of kind reconciliation.report in a
 * matter of the bank's own, signed as every submission is. */
#pragma once
#include "app/evidence/reconcile.h"

/* One for each day (China) and extent, and each further one of a day with its time in its number.
 * GZ_MALFORMED: the bank has added a required field to the kind. */
enum gz_err record_reconciliation(const struct bank *bank, struct db *db,
                                  const struct reconcile_result *r);
