#include "litigation/judged/instalment_payments.h"

#include "litigation/judged/debt_restart.h"

struct open_outlays {
    const struct judgment_debt_terms *terms;
    size_t                            changes_done, restarts_done;
    int64_t                           amount;
};

static void change_until_day(struct open_outlays *open, int32_t day)
{
    const struct dated_sums changes = open->terms->outlay_changes;
    while (open->changes_done < changes.n && changes.all[open->changes_done].day <= day) {
        open->amount += changes.all[open->changes_done++].amount;
        if (open->amount < 0) open->amount = 0;
    }
}

/* A change acts before its day's payments, and a confirmed balance after them. */
static void advance_to_payment(struct open_outlays *open, int32_t day)
{
    const struct debt_restarts restarts = open->terms->restarts;
    while (open->restarts_done < restarts.n && restarts.all[open->restarts_done].day < day) {
        const struct debt_restart *r = &restarts.all[open->restarts_done++];
        change_until_day(open, r->day);
        open->amount = r->balances[OWED_OUTLAYS];
    }
    change_until_day(open, day);
}

struct dated_sums instalment_payments_list(const struct judgment_debt_terms *t,
                                           struct targeted_payments          payments,
                                           struct memory_pool               *pool)
{
    struct open_outlays open = {t, .amount = t->awarded[OWED_OUTLAYS]};
    struct dated_sums   left = {0};
    for (size_t i = 0; payments.targets != NULL && i < payments.sums.n; i++) {
        if (!payments.targets[i].is_for_costs) continue;
        if (left.n == 0)
            POOL_EACH(paid, payments.sums) POOL_APPEND(pool, left, paid);
        if (left.n < payments.sums.n) return payments.sums;
        struct dated_sum *paid = &left.all[i];
        advance_to_payment(&open, paid->day);
        const int64_t returned = paid->amount < open.amount ? paid->amount : open.amount;
        open.amount -= returned;
        paid->amount -= returned;
    }
    return left.n > 0 ? left : payments.sums;
}
