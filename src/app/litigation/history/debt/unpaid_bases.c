#include "app/litigation/history/debt/unpaid_bases.h"

#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/debt/stopped_debt.h"

static int64_t unpaid_base_of_row(const struct suit_in_history *suit,
                                  const struct interest_period *row,
                                  const struct judgment_debt   *debt)
{
    const size_t  pot = row->base_kind == ACCRUES_ON_PRINCIPAL ? OWED_PRINCIPAL : OWED_INTEREST;
    const int64_t left = debt->balances[pot];
    int64_t       paid = suit->judged.terms.awarded[pot] - left;
    if (row->base == INTEREST_BASE_UNPAID) return left;
    POOL_EACH(other, suit->part->periods) {
        const bool is_dearer = other->rate.fixed_rate > row->rate.fixed_rate ||
                               (other->rate.fixed_rate == row->rate.fixed_rate && other < row);
        if (other->base_kind == row->base_kind && other->from == row->from && is_dearer)
            paid -= other->base;
    }
    return paid > 0 ? row->base - paid : row->base;
}

enum gz_err unpaid_bases_list(const struct loan_history *h, const char *reference, struct date day,
                              struct memory_pool *pool, struct unpaid_bases *out)
{
    const struct suit_in_history   *suit = loan_history_suit_by_reference(h, reference);
    const struct continued_claim   *contract = suit->judged.terms.contract;
    const struct confirmed_balance *balance = suit->judged.balance;
    struct loan_debt                debt;
    *out = (struct unpaid_bases){0};
    if (suit->part == NULL || (contract != NULL && !contract->is_rate_fixed) ||
        (balance != NULL && balance->restart.interest != RESTART_AS_JUDGED))
        return GZ_OK;
    TRY(stopped_debt_provisional(h, (struct debt_suit_and_party_filter){.suit = reference}, day,
                                 &debt));
    POOL_EACH(row, suit->part->periods) {
        const int32_t            next = interest_period_next_day(suit->part->periods, row);
        const struct unpaid_base base = {row, unpaid_base_of_row(suit, row, &debt.sums)};
        if (base.amount > 0 && (next == 0 || next > days_since_1970_or_zero(day)))
            POOL_APPEND(pool, *out, &base);
    }
    return pool_check_for_failed_allocation(pool);
}
