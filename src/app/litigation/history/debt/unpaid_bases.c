#include "app/litigation/history/debt/unpaid_bases.h"

#include "app/litigation/history/debt/stopped_debt.h"

/* Under a confirmed balance that names its base, the notes' accounts rest, and one rate applies. */
static bool runs_by_rows(const struct judged_debt_inputs *judged)
{
    const struct continued_claim *contract = judged->terms.contract;
    const struct debt_restart *restart = judged->balance == NULL ? NULL : &judged->balance->restart;
    if (restart != NULL && restart->interest != RESTART_AS_JUDGED) return false;
    return contract == NULL || (contract->is_rate_fixed && (restart == NULL || restart->base == 0));
}

enum gz_err unpaid_bases_list(const struct loan_history *h, const char *reference, struct date day,
                              struct memory_pool *pool, struct unpaid_bases *out)
{
    DEFER(debt_steps_fini) struct debt_calculation_steps steps = {0};
    const struct suit_in_history *suit = loan_history_suit_by_reference(h, reference);
    *out = (struct unpaid_bases){0};
    if (suit->part == NULL || !runs_by_rows(&suit->judged)) return GZ_OK;
    TRY(stopped_debt_list_steps(h, reference, day, &steps));
    const struct interest_periods rows = suit->part->periods;
    for (size_t i = 0; i < rows.n && i < steps.unpaid_bases.n; i++) {
        const int32_t            next = interest_period_next_day(rows, &rows.all[i]);
        const struct unpaid_base base = {&rows.all[i], steps.unpaid_bases.all[i]};
        if (base.amount > 0 && (next == 0 || next > days_since_1970_or_zero(day)))
            POOL_APPEND(pool, *out, &base);
    }
    return pool_check_for_failed_allocation(pool);
}
