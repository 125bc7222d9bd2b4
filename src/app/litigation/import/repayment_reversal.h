/* Finds the payment that a reversal cancels, if its row does not name it. */
#pragma once
#include "app/litigation/import/loan_revision.h"

/* A row of repayments, and the record that it repeats. Either may be NULL. */
struct repayment_pair {
    struct imported_entry       *row;
    int64_t                      total;
    const struct voucher_record *stored;
    const char                  *name; /* made up by this import for want of a number, or NULL */
};
struct repayment_pairs {
    struct repayment_pair *all;
    size_t                 n;
};

/* Whether a stored payment has a number that no import has made up for its reversal. */
bool        repayment_reversal_has_real_number(const struct loan_revision  *r,
                                               const struct voucher_record *s);
/* Gives each new reversal the field `reverses`: the number of its note's latest equal payment, in
 * this file or an earlier one. A reversal without one gets a fault. */
enum gz_err repayment_reversal_pair_all(struct loan_revision *r, struct repayment_pairs pairs);
