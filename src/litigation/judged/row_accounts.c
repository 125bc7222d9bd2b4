#include "litigation/judged/row_accounts.h"

#include "litigation/memory_pool.h"

struct row_accounts row_accounts_open(struct interest_stages stages, int64_t whole,
                                      struct row_account *room)
{
    int32_t until = OWED_NEVER;
    for (size_t i = stages.n; i-- > 0;) {
        const struct interest_stage *stage = &stages.all[i];
        if (i + 1 < stages.n && stage[1].from != stage->from) until = stage[1].from;
        room[i] = (struct row_account){stage, until, .base = stage->base < 0 ? whole : stage->base};
    }
    return (struct row_accounts){room, stages.n};
}

struct row_accounts row_accounts_of_day(struct row_accounts rows, int32_t day)
{
    struct row_accounts running = {0};
    POOL_EACH(row, rows) {
        if (row->stage->from > day || row->until <= day) continue;
        if (running.n++ == 0) running.all = row;
    }
    return running;
}

static exact rate_on(const struct row_account *row, int32_t day)
{
    return judgment_rate_sum_of_daily_values(&row->stage->rate, day, day + 1);
}

struct row_account *row_accounts_dearest(struct row_accounts rows, int32_t day)
{
    struct row_account *dearest = NULL;
    POOL_EACH(row, rows)
        if (row->base + row->interest > 0 &&
            (dearest == NULL || rate_on(row, day) > rate_on(dearest, day)))
            dearest = row;
    return dearest;
}

int64_t row_accounts_total_base(struct row_accounts rows)
{
    int64_t sum = 0;
    POOL_EACH(row, rows) sum += row->base;
    return sum;
}

int64_t row_accounts_total_interest(struct row_accounts rows)
{
    int64_t sum = 0;
    POOL_EACH(row, rows) sum += row->interest;
    return sum;
}

/* The interest of a row whose base is gone becomes part of the debt's other interest. */
static void lower_dearest_first(struct row_accounts set, int64_t amount, int32_t day)
{
    for (struct row_account *row; amount > 0 && (row = row_accounts_dearest(set, day)) != NULL;) {
        const int64_t taken = amount < row->base ? amount : row->base;
        row->base -= taken;
        amount -= taken;
        if (row->base == 0) row->interest = 0;
    }
}

/* Takes the next rows that run side by side off the front of *rest. */
static struct row_accounts take_set(struct row_accounts *rest)
{
    const struct row_accounts set = {rest->all,
                                     row_accounts_of_day(*rest, rest->all->stage->from).n};
    *rest = (struct row_accounts){rest->all + set.n, rest->n - set.n};
    return set;
}

void row_accounts_lower(struct row_accounts rows, int64_t amount, int32_t day)
{
    while (rows.n > 0) {
        const struct row_accounts set = take_set(&rows);
        if (set.all->until > day) lower_dearest_first(set, amount, day);
    }
}

void row_accounts_limit(struct row_accounts rows, int64_t limit, int32_t day)
{
    while (rows.n > 0) {
        const struct row_accounts set = take_set(&rows);
        if (set.all->until > day)
            lower_dearest_first(set, row_accounts_total_base(set) - limit, day);
    }
}
