/* The four parts of a debt or a repayment, in fen. Pure. */
#pragma once
#include "litigation/loan/parsed_loan_record.h"

struct loan_sums {
    int64_t principal, interest, penalty, compound;
};
static inline int64_t loan_sums_total(struct loan_sums s)
{
    return s.principal + s.interest + s.penalty + s.compound;
}
/* Returns a repayment record's principal, interest, penalty interest and compound interest. */
struct loan_sums loan_sums_of_repayment(const struct loan_entry *repayment);
bool             loan_sums_overlap(struct loan_sums a, struct loan_sums b); /* in any one part */
struct loan_sums loan_sums_add(struct loan_sums a, struct loan_sums b);
