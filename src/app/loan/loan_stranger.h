/* Two borrowers under one contract number: somebody has mistyped it, or two systems count alike.
 * The borrower of the first contract, by day and then as recorded, is the loan's. */
#pragma once
#include "app/loan/loan_facts.h"

/* Is it the contract of another borrower, or a party that another source than the contract's calls
 * the borrower and that is somebody else? */
bool         loan_stranger_is(const struct loan_facts *f, const struct voucher_record *r);
/* Is any record such a one? Then nobody knows whose the drawdowns and repayments are. */
bool         loan_stranger_is_among(const struct loan_facts *f);
/* "lender" or "sub_branch", by the newest contract record of the loan's own borrower that has it:
 * another source may send the contract without. Empty: none says it. */
struct bytes loan_lent_by(const struct loan_facts *f, const char *field);
