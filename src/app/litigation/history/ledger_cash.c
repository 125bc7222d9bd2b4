#include "app/litigation/history/ledger_cash.h"

static int year_of(int32_t day)
{
    return date_of_days(day).year;
}

static int64_t sum_between(struct dated_sums list, int32_t after, int32_t until)
{
    int64_t sum = 0;
    POOL_EACH(one, list)
        if (one->day > after && one->day <= until) sum += one->amount;
    return sum;
}

void ledger_cash_add_total(struct stated_totals *list, struct stated_total total,
                           struct memory_pool *pool)
{
    while (list->n > 0 && list->all[list->n - 1].sum.day >= total.sum.day) list->n--;
    POOL_APPEND(pool, *list, &total);
}

static bool is_last_of_its_year(struct stated_totals list, const struct stated_total *t)
{
    return t + 1 == list.all + list.n || year_of(t[1].sum.day) != year_of(t->sum.day);
}

static struct stated_totals add_up_years(struct stated_totals in_year, struct memory_pool *pool)
{
    struct stated_totals all = {0};
    int64_t              earlier_years = 0;
    POOL_EACH(t, in_year) {
        struct stated_total total = *t;
        total.sum.amount += earlier_years;
        POOL_APPEND(pool, all, &total);
        if (is_last_of_its_year(in_year, t)) earlier_years = total.sum.amount;
    }
    return all;
}

/* A total cannot fall, so a lower one of a later day corrects it. */
static int64_t corrected_total(struct stated_totals list, const struct stated_total *t)
{
    int64_t least = t->sum.amount;
    for (; t < list.all + list.n; t++)
        if (t->sum.amount < least) least = t->sum.amount;
    return least;
}

/* Each total has an item, which is 0 unless it has risen. A payment that the ledger shows late
 * explains a later rise. */
static struct dated_sums list_rises(struct stated_totals totals, struct dated_sums payments,
                                    struct memory_pool *pool)
{
    struct dated_sums rises = {0};
    int64_t           unexplained = 0;
    if (totals.n > 0) POOL_APPEND(pool, rises, (&(struct dated_sum){totals.all->sum.day, 0}));
    for (size_t i = 1; i < totals.n; i++) {
        const struct stated_total *t = &totals.all[i], *before = t - 1;
        unexplained += corrected_total(totals, t) - corrected_total(totals, before) -
                       sum_between(payments, before->sum.day, t->sum.day);
        const bool is_cash = unexplained > 0 && !t->is_correction;
        POOL_APPEND(pool, rises, (&(struct dated_sum){t->sum.day, is_cash ? unexplained : 0}));
        if (unexplained > 0 || t->is_correction) unexplained = 0;
    }
    return rises;
}

static struct dated_sums list_year_rests(const struct ledger_cash_input *in,
                                         struct dated_sums rises, struct memory_pool *pool)
{
    struct dated_sums rests = {0};
    POOL_EACH(t, in->in_year) {
        if (!is_last_of_its_year(in->in_year, t)) continue;
        const int32_t day = t->sum.day;
        const int32_t eve = (int32_t)date_to_days((struct date){year_of(day) - 1, 12, 31});
        const int64_t rest =
            t->sum.amount - sum_between(in->payments, eve, day) - sum_between(rises, eve, day);
        POOL_APPEND(pool, rests, (&(struct dated_sum){day, rest > 0 ? rest : 0}));
    }
    return rests;
}

struct ledger_cash ledger_cash_calculate(const struct ledger_cash_input *in,
                                         struct memory_pool             *pool)
{
    const struct stated_totals totals =
        in->in_all.n > 0 ? in->in_all : add_up_years(in->in_year, pool);
    struct ledger_cash cash = {.rises = list_rises(totals, in->payments, pool)};
    cash.year_rests = list_year_rests(in, cash.rises, pool);
    const bool has_earlier_total = totals.n > 0 && totals.all->sum.day < in->imported_on;
    const bool had_no_cash = in->in_all.n > 0 && corrected_total(totals, totals.all) == 0;
    if (!had_no_cash)
        cash.unknown_until =
            date_of_days(has_earlier_total ? totals.all->sum.day : in->imported_on - 1);
    return cash;
}
