/* A ledger's record names its borrower twice: on his own, and among its parties. Staff's edits
 * correct only the party. */
#pragma once
#include "app/litigation/suit/loan_obligations.h"

/* Returns the present name of the borrower of this record case.ledger. It borrows from `f` or `o`.
 */
struct bytes ledger_borrower_name(const struct loan_facts *f, const struct voucher_record *ledger,
                                  const struct loan_obligations *o);
/* Whether the loan is called by a ledger's borrower, because it has no contract. */
bool         ledger_borrower_names_loan(const struct loan_facts *f);
