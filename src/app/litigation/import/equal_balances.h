/* Some exports repeat a contract's whole balance in the row of each of its notes. Taken for each
 * note's own, it would multiply the debt, so a person must confirm equal balances. */
#pragma once
#include "app/litigation/import/import_kind.h"

/* Whether a sheet of loans or balances has two notes of one contract with the same principal. */
bool equal_balances_exist(const struct import_sheet *s);
/* Refuses such rows of one loan, unless they say that each balance is its note's own. */
void equal_balances_refuse_unconfirmed(const struct import_item *item);
