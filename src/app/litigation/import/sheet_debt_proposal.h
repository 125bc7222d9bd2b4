/* Looks for the columns with which a sheet's rows would add up to its own total. */
#pragma once
#include "app/litigation/import/sheet_debt.h"

/* Returns false if no other choice mends most of the rows that differ and keeps all that fit.
 * Otherwise `is_part` says for each debt_column whether it would be a part. */
bool sheet_debt_proposal_find(const struct sheet_debt *d, bool is_part[IMPORT_COLUMNS_MAX]);
