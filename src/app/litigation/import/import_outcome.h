/* What a loan or case will look like once an import's records are written. It runs the list's own
 * calculation and screening, records nothing and takes no write lock. */
#pragma once
#include "app/litigation/import/import_kind.h"
#include "app/litigation/import/import_records.h"

/* Sets the item's debts and deadline, and appends to its stops and notices. `records` has no
 * faults, and may be empty. Call it outside a transaction and the key gate.
 *
 * For an unsued loan it also sets bank_balance and balance_on, from the records. If the records do
 * not explain that balance, a stop says so, and a notice without figures names the likely cause.
 * For a case the caller sets those two beforehand, if the row has them. */
enum gz_err import_outcome_calculate(const struct litigation_context *l,
                                     const struct import_records     *records,
                                     struct import_item              *item);
