/* The money that a suit has recovered. Each payment is assigned to exactly one suit, and is split
 * into principal, interest and costs in the same way as when the debt is calculated: by the
 * operative part (loan_debt.h), or else by the contract (repayment_allocation.h). Amounts are in
 * fen. */
#pragma once
#include "app/loan/loan_claim_calculation.h"

/* A received sum, split by what it paid for. The parts add up to the amount received. */
struct payment_breakdown {
    int64_t principal;
    int64_t interest; /* includes penalty, compound and delay interest, and liquidated damages */
    int64_t costs;    /* includes the court fee */
    int64_t excess;   /* paid beyond the debt */
    /* Money that cannot be split, because neither the bank's books nor an operative part covers
     * it. */
    int64_t unsplit;
};
struct suit_recovered_payment {
    struct date              on;
    struct payment_breakdown parts;
    /* True if the court's operative part, not the contract, determined the split. */
    bool                     is_judged;
    bool                     is_in_kind;     /* property taken in payment, which is no cash */
    bool                     is_written_off; /* the debt had been written off (核销) by that day */
    bool        is_before_import;            /* only that keeps it from being an imported suit's */
    const char *way, *payer, *number /* the transaction number */, *record;
};
struct suit_recovered_payments {
    struct suit_recovered_payment *all;
    size_t                         n;
};
static inline int64_t payment_breakdown_total(struct payment_breakdown p)
{
    return p.principal + p.interest + p.costs + p.excess + p.unsplit;
}

/* Returns the day of the loan's first repayment in default, or LOAN_NEVER. */
int32_t recovered_payment_first_day(const struct loan_calc_result *calculation);

struct loan_history;
/* Assigns each payment received to one of the loan's suits. A repayment goes to the newest suit
 * that was claiming its loan note at the time. Money that staff entered and that the bank's books
 * also show counts on the entered day. Any other repayment in default, or on what a judgment has
 * left, goes to the history's unsued receipts. Call this after judgments_add_to_history. */
enum gz_err add_recovered_payments_to_history(const struct loan_facts       *f,
                                              const struct loan_calc_input  *input,
                                              const struct loan_calc_result *calculation,
                                              struct loan_history           *history);
