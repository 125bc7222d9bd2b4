/* The few records by which a loan is found and labelled: its contracts, parties and drawdowns. */
#pragma once
#include "app/loan/loan_facts_from_records.h"
#include "store/people/loan_index.h"

/* GZ_MISSING: the loan is destroyed or damaged, so a search skips it. Damage is reported when the
 * whole loan is read. */
enum gz_err searchable_loan_read(const struct bank *bank, struct db *db, int64_t loan_id,
                                 struct loan_facts *out);
/* Returns the loan's lender, sub-branch and contract template. The strings point into `f`. */
struct loan_lender_and_template loan_branch_and_template_of(const struct loan_facts *f);
/* Appends the loan's contract number as its records spell it: LS-1 for the typed ls—1. The
 * contract's spelling goes first. If no record has this number, the typed one is appended. */
enum gz_err searchable_loan_recorded_number(const struct bank *bank, struct db *db, int64_t loan_id,
                                            struct bytes typed, struct buf *out);
