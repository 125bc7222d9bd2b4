/* Applies payments to the interest and principal balances of one loan note. */
#include "litigation/claim_interest_account.h"

static int64_t min_amount(int64_t a, int64_t b)
{
    return a < b ? a : b;
}

void claim_account_post_penalty_interest(struct claim_interest_account *a)
{
    const int64_t amount = (int64_t)divide_round_half_up(a->penalty_sum, a->fen_divisor);
    if (amount > 0)
        a->penalty_spans[a->penalty_spans_n++] =
            (struct penalty_interest_for_date_range){a->penalty_from, a->day, amount};
    a->penalty_unpaid += amount;
    a->penalty_sum = 0;
    a->penalty_from = a->day;
}

/* Returns the unrounded compound interest on one period's interest, including the days since the
 * last payment on that period. */
static exact unrounded_compound_interest(const struct claim_interest_account *a,
                                         const struct claim_interest_period  *period)
{
    if (!period->is_due || period->is_simple) return 0;
    return period->unrounded_compound +
           (exact)period->unpaid * (a->compound_rate_sum - period->rate_sum_at_update);
}

int64_t claim_period_compound_interest(const struct claim_interest_account *a,
                                       const struct claim_interest_period  *period)
{
    return (int64_t)divide_round_half_up(unrounded_compound_interest(a, period), a->fen_divisor);
}

int64_t claim_account_compound_interest(const struct claim_interest_account *a)
{
    int64_t due = a->compound_closed;
    for (size_t i = a->first_unpaid_period; i < a->periods_n; i++)
        due += claim_period_compound_interest(a, &a->periods[i]);
    return due;
}

static void pay_interest_of_period(struct claim_interest_account *a,
                                   struct claim_interest_period *period, int64_t amount)
{
    period->unrounded_compound = unrounded_compound_interest(a, period);
    period->rate_sum_at_update = a->compound_rate_sum;
    period->unpaid -= amount;
    a->interest_unpaid -= amount;
    if (period->is_due && !period->is_simple) a->compounding_interest -= amount;
    if (period->payments_n++ == 0) period->payments = a->period_payments_n;
    a->period_payments[a->period_payments_n++] =
        (struct value_timeline_period){a->day, period->unpaid};
}

static int64_t pay_interest(struct claim_interest_account *a, int64_t amount)
{
    int64_t left = amount;
    for (; a->first_unpaid_period < a->periods_n; a->first_unpaid_period++) {
        struct claim_interest_period *item = &a->periods[a->first_unpaid_period];
        const int64_t                 part = min_amount(left, item->unpaid);
        if (part > 0) pay_interest_of_period(a, item, part);
        left -= part;
        if (item->unpaid > 0) break;
        a->compound_closed += claim_period_compound_interest(a, item);
    }
    return amount - left;
}

static int64_t pay_principal(struct claim_interest_account *a, int64_t amount)
{
    a->paid += amount;
    claim_account_update_overdue_principal(a);
    return amount;
}

static int64_t prepay_accrued_interest(struct claim_interest_account *a, int64_t amount)
{
    const int64_t accrued = claim_account_accrued_interest(a) - a->interest_prepaid;
    const int64_t part = min_amount(amount, accrued);
    a->interest_prepaid += part;
    return part;
}

int64_t claim_account_pay(struct claim_interest_account *a, enum claim_balance_kind balance,
                          int64_t amount)
{
    int64_t part;
    switch (balance) {
    case CLAIM_BALANCE_INTEREST: return pay_interest(a, amount);
    case CLAIM_BALANCE_PENALTY:
        part = min_amount(amount, a->penalty_unpaid);
        a->penalty_unpaid -= part;
        return part;
    case CLAIM_BALANCE_COMPOUND:
        part = min_amount(amount, claim_account_compound_interest(a) - a->compound_paid);
        a->compound_paid += part;
        return part;
    case CLAIM_BALANCE_OVERDUE: return pay_principal(a, min_amount(amount, a->overdue));
    case CLAIM_BALANCE_ACCRUED: return prepay_accrued_interest(a, amount);
    default: return pay_principal(a, min_amount(amount, a->not_due));
    }
}

/* Returns the due day of the oldest unpaid principal, which may be in the future. */
static int32_t oldest_unpaid_principal_due_day(const struct claim_interest_account *a)
{
    int64_t sum = 0;
    for (size_t i = 0; i < a->note->schedule_n; i++) {
        const int32_t due = (int32_t)date_to_days(a->note->schedule[i].due);
        if (due >= a->all_due_day) break;
        sum += money_fen(a->note->schedule[i].principal);
        if (sum > a->paid) return due;
    }
    return a->all_due_day;
}

bool claim_account_is_overdue_more_than_days(const struct claim_interest_account *a, int days)
{
    const struct date since = a->note->overdue_since;
    const bool        has_arrears = a->overdue > 0 || a->interest_unpaid > 0;
    if (has_arrears && since.year != 0 && a->day - date_to_days(since) > days) return true;
    if (a->paid < a->principal && a->day - oldest_unpaid_principal_due_day(a) > days) return true;
    for (size_t i = a->first_unpaid_period; i < a->periods_n; i++)
        if (a->periods[i].unpaid > 0) return a->day - a->periods[i].pay_day > days;
    return false;
}
