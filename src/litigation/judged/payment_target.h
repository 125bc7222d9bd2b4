/* What a payment's booking says about the debt that it pays. Amounts are fen. Pure. */
#pragma once
#include "litigation/dated_sum.h"

/* {0} is the target of a transfer, which goes to all notes. */
struct payment_target {
    const char *note; /* the number of the note; NULL or "": all notes */
    int64_t     principal, interest, penalty, compound; /* the split, as far as it is stated */
    bool is_outside_limit; /* It is from the payer's security, and not under his guarantee. */
    bool is_for_costs;     /* The payer has named the bank's costs. */
};
static inline int64_t payment_target_stated(const struct payment_target *t)
{
    return t->principal + t->interest + t->penalty + t->compound;
}

struct payment_targets {
    struct payment_target *all;
    size_t                 n;
};

/* Payments with a target for each. */
struct targeted_payments {
    struct dated_sums            sums;
    const struct payment_target *targets; /* NULL: all go to all notes */
};
