/* Divides one payment among the debts of a case. Amounts are fen, and days are counted since 1970.
 * Pure. */
#pragma once
#include <stddef.h>
#include <stdint.h>

/* How closely a payment belongs to a debt. Each group is paid off before the next gets anything. */
enum payment_tie { TIE_NAMED, TIE_SAME_DEBTOR, TIE_OTHER_DEBTOR, TIE_NONE };

struct competing_debt {
    enum payment_tie tie;
    int64_t          total, overdue, delay_interest; /* what the payer owes before the payment */
    int64_t          outlays;                        /* of the enforcement; both sums have them */
    size_t           securities;                     /* guarantors and items of collateral */
    int64_t          yearly_rate;                    /* of all interest that runs on it */
    int32_t          due_day;
    int64_t          share; /* the result; it starts at 0 */
};

/* Whether money reaches `a` before `b`, if both are due. */
bool    payment_division_prefers(const struct competing_debt *a, const struct competing_debt *b);
/* Sets each debt's share, and returns what none of them takes. */
int64_t payment_division_apply(struct competing_debt *debts, size_t n, int64_t amount);
