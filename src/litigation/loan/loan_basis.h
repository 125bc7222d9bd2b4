/* Says whether a note's claim starts from its records or from the bank's books
 * (docs/dev/claims.md). Pure. */
#pragma once
#include "base/buf.h"

enum loan_basis_rule {
    /* The books count where the records do not explain them. A source system's note then keeps its
     * stop, because a record is probably missing. */
    LOAN_BASIS_USUAL,
    LOAN_BASIS_BOOKS,   /* the same, without that stop */
    LOAN_BASIS_RECORDS, /* a balance is only compared */
    /* Each note keeps the basis on which a suit was drafted, until a newer balance departs from
     * it (enum books_departure). It then starts from that balance. */
    LOAN_BASIS_OF_SUIT,
    LOAN_BASIS_OF_EXHIBIT, /* the same at a court, which keeps a named balance even if it lags */
};
struct loan_basis {
    enum loan_basis_rule rule;
    /* These two are for the last two rules. `balances` is the text of loan_basis_encode, and the
     * notes that it lacks start from their records. `cutoff` is the first day that the suit does
     * not count, since 1970. */
    struct bytes         balances;
    int32_t              cutoff;
};

/* Appends the day and the note of each balance from which a note starts, such as
 * "2026-12-31#JJ-1 2026-12-31#JJ-2". It appends nothing if all start from their records. */
struct loan_calc_result;
enum gz_err loan_basis_encode(const struct loan_calc_result *a, struct buf *out);
/* Returns the day of the balance that `balances` gives for a normalised note number, or 0. */
int32_t     loan_basis_balance_day(struct bytes balances, struct bytes normalised_no);
/* Returns the first day that a complaint does not count. On the books, it ends with the balance's
 * day or with the last later event that changes the debt. Otherwise it is a->claim.cutoff. */
struct date loan_basis_complaint_cutoff(const struct loan_calc_result *a);
/* Whether some note starts from the books, and none of them would claim more principal from its
 * records. */
bool        loan_basis_may_keep_records(const struct loan_calc_result *a);
/* Whether the result only stands until somebody chooses to sue on the books. */
struct loan_screening_result;
bool loan_basis_is_question(const struct loan_screening_result *f);
/* Whether the result says that the claim has principal which the books show as repaid. No reason
 * lifts it. LAW 民事诉讼法#13 */
bool loan_basis_claims_repaid_principal(const struct loan_screening_result *f);
