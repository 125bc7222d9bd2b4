/* The scans that were imported for a loan. Each is a record of its own, so that it can come with
 * the loan's sheet or at any time afterwards. A newer one with the same file name replaces it. */
#pragma once
#include "app/loan/loan_facts_from_records.h"

#define LOAN_PAPER_KIND "loan.paper"

enum loan_paper {
    LOAN_PAPER_CONTRACT,
    LOAN_PAPER_NOTE,
    LOAN_PAPER_REPAYMENTS, /* the core system's own statement */
    LOAN_PAPER_IDENTITY,   /* this and the following belong to one party */
    LOAN_PAPER_GUARANTEE,
    LOAN_PAPER_SECURITY,
    LOAN_PAPERS
};
extern const char *const loan_paper_labels[LOAN_PAPERS]; /* as the field `paper` has them */

/* Returns the next paper after the record `after`, which may be NULL, or NULL at the end. `number`
 * is the party's identity number or credit code, and empty for the contract and the notes. */
const struct voucher_record *loan_paper_next(const struct loan_facts *f, enum loan_paper paper,
                                             struct bytes                 number,
                                             const struct voucher_record *after);
#define LOAN_PAPER_EACH(r, f, paper, number)                                                       \
    for (const struct voucher_record *(r) = loan_paper_next(f, paper, number, NULL); (r) != NULL;  \
         (r) = loan_paper_next(f, paper, number, r))
/* Returns the record whose first file is the contract. Without such a file it returns the
 * contract's own record, or NULL. */
const struct voucher_record *loan_paper_of_contract(const struct loan_facts *f);
