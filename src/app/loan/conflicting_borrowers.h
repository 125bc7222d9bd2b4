/* Detects two borrowers under one contract number, which happens when the number is mistyped or two
 * systems issue the same number. The loan's own borrower is that of the first contract, by date and
 * then by intake order. An imported ledger's borrower comes before them (ledger_conflict.h). */
#pragma once
#include "app/loan/loan_facts_from_records.h"

/* Returns whether the record names a different borrower than the loan's first contract does. The
 * record may be another contract, or a borrower's party record from another source system. */
bool record_names_conflicting_borrower(const struct loan_facts *f, const struct voucher_record *r);
/* Returns whether any of the loan's records belongs to a second borrower under the same contract
 * number. The drawdowns and repayments then cannot be attributed to either borrower. */
bool loan_has_conflicting_borrowers(const struct loan_facts *f);
/* Returns the loan's lender or sub-branch, as `field` selects, from the newest contract record that
 * states it, since some source systems omit it. Contracts that name a different borrower than the
 * loan's first one are skipped. The result is empty if no record states it. */
struct bytes loan_lender_or_sub_branch_name(const struct loan_facts *f, const char *field);
