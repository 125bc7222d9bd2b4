#include "litigation/judged/interest_period.h"

#include <string.h>

const char *const accrual_base_labels[] = {"本金", "利息", NULL};

int64_t awarded_principal_or_interest(enum interest_base_kind base_kind, struct awarded_sums sums)
{
    return base_kind == ACCRUES_ON_PRINCIPAL ? sums.principal : sums.interest;
}

bool interest_period_says_contract(const struct interest_period *period)
{
    return (period->source == RATE_OF_CONTRACT || period->source == RATE_OF_CONTRACT_PENALTY) &&
           period->surcharge_ppm == 0;
}

int32_t interest_period_first_day(const struct interest_period *period, int32_t counted_until)
{
    return period->from != 0 || counted_until == 0 ? period->from : counted_until + 1;
}

int64_t interest_period_base(const struct interest_period *period, struct awarded_sums sums)
{
    return period->base == INTEREST_BASE_UNPAID
               ? awarded_principal_or_interest(period->base_kind, sums)
               : period->base;
}

int32_t interest_period_next_day(struct interest_periods list, const struct interest_period *row)
{
    POOL_EACH(later, list)
        if (later->base_kind == row->base_kind && later->from > row->from) return later->from;
    return 0;
}

/* --- the list as a whole ---------------------------------------------------------------------- */

static bool comes_before(const struct interest_period *a, const struct interest_period *b)
{
    return a->base_kind != b->base_kind ? a->base_kind < b->base_kind : a->from < b->from;
}

void interest_periods_sort(struct interest_periods list)
{
    POOL_EACH(row, list) {
        const struct interest_period moved = *row;
        struct interest_period      *at = row;
        for (; at > list.all && comes_before(&moved, at - 1); at--) *at = at[-1];
        *at = moved;
    }
}

bool interest_periods_accrue_on(struct interest_periods list, enum interest_base_kind base_kind)
{
    POOL_EACH(row, list)
        if (row->base_kind == base_kind) return true;
    return false;
}

bool interest_periods_name_principal(struct interest_periods list)
{
    POOL_EACH(row, list)
        if (row->base_kind == ACCRUES_ON_PRINCIPAL && row->base != INTEREST_BASE_UNPAID)
            return true;
    return false;
}

int32_t interest_periods_first_day(struct interest_periods list, int32_t counted_until)
{
    int32_t first = list.n == 0 ? 0 : interest_period_first_day(list.all, counted_until);
    POOL_EACH(row, list) {
        const int32_t day = interest_period_first_day(row, counted_until);
        if (day != 0 && day < first) first = day;
    }
    return first;
}

static bool is_plain(const struct interest_period *row)
{
    return row->surcharge_ppm == 0 && row->rate.ceiling == 0;
}

enum continuing_interest_rate_kind interest_periods_rule(struct interest_periods list)
{
    if (list.n == 0) return CONTINUING_NONE;
    POOL_EACH(row, list)
        if (row->from != 0 || row->base != INTEREST_BASE_UNPAID || !is_plain(row) ||
            (ptrdiff_t)row->base_kind != row - list.all)
            return CONTINUING_AT_NAMED_RATE;
    if (list.n == 1 && list.all->source == RATE_OF_CONTRACT_PENALTY)
        return CONTINUING_AT_PENALTY_RATE;
    return list.n == 2 && list.all[0].source == RATE_OF_CONTRACT &&
                   list.all[1].source == RATE_OF_CONTRACT
               ? CONTINUING_AT_CONTRACT_RATE
               : CONTINUING_AT_NAMED_RATE;
}

/* Takes the rows that run side by side off the front of *rest. */
static struct interest_periods take_group(struct interest_periods *rest)
{
    struct interest_periods group = {rest->all, 1};
    while (group.n < rest->n && !comes_before(group.all, group.all + group.n)) group.n++;
    *rest = (struct interest_periods){rest->all + group.n, rest->n - group.n};
    return group;
}

static bool is_on_whole_award(struct interest_periods group, struct awarded_sums sums)
{
    return group.n == 1 && group.all->balance == 0 &&
           interest_period_base(group.all, sums) ==
               awarded_principal_or_interest(group.all->base_kind, sums);
}

/* --- the stages of the calculation ------------------------------------------------------------ */

struct interest_stages interest_periods_to_stages(struct interest_periods list,
                                                  enum interest_base_kind base_kind,
                                                  struct awarded_sums     sums,
                                                  struct memory_pool     *pool)
{
    const int64_t          whole = awarded_principal_or_interest(base_kind, sums);
    struct interest_stages stages = {0};
    POOL_EACH(row, list) {
        struct interest_stage stage = {row->from, row->base, row->rate};
        if (row->base_kind != base_kind) continue;
        if (row->balance != 0 && whole != 0)
            stage.base = (int64_t)divide_round_half_up(
                (exact)interest_period_base(row, sums) * row->balance, whole);
        POOL_APPEND(pool, stages, &stage);
    }
    return stages;
}

struct interest_stages interest_stages_of_day(struct interest_stages stages, int32_t day)
{
    struct interest_stages running = {0};
    POOL_EACH(stage, stages) {
        if (stage->from > day) break;
        if (running.n == 0 || running.all->from != stage->from)
            running = (struct interest_stages){.all = stage};
        running.n++;
    }
    return running;
}

/* OWED_NEVER stands for the rates that run on. */
static exact value_on(const struct judgment_rate *rate, int32_t day)
{
    if (day == OWED_NEVER) day--;
    return judgment_rate_sum_of_daily_values(rate, day, day + 1);
}

struct judgment_rate interest_stages_rate_on(struct interest_stages stages, int32_t day)
{
    const struct interest_stages running = interest_stages_of_day(stages, day);
    struct judgment_rate         rate = {.assumed_period = ""};
    POOL_EACH(stage, running)
        if (stage == running.all || value_on(&stage->rate, day) > value_on(&rate, day))
            rate = stage->rate;
    return rate;
}

struct judgment_rate interest_stages_lowest_rate_on(struct interest_stages stages, int64_t whole,
                                                    int32_t day)
{
    const struct interest_stages running = interest_stages_of_day(stages, day);
    struct judgment_rate         rate = interest_stages_rate_on(stages, day);
    int64_t                      covered = 0;
    POOL_EACH(stage, running) {
        covered += stage->base < 0 ? whole : stage->base;
        if (value_on(&stage->rate, day) < value_on(&rate, day)) rate = stage->rate;
    }
    return covered < whole ? (struct judgment_rate){.assumed_period = ""} : rate;
}

bool interest_stages_are_estimate(struct interest_stages stages, int32_t day)
{
    const struct interest_stages running = interest_stages_of_day(stages, day);
    POOL_EACH(stage, running)
        if (judgment_rate_is_estimate(&stage->rate, day)) return true;
    return false;
}

/* --- the undated members ---------------------------------------------------------------------- */

/* Appends the rates as periods from this day. `principal` is the principal that bears interest, or
 * INTEREST_BASE_UNPAID. */
static void append_rates(struct interest_periods rates, struct awarded_sums sums, int32_t from,
                         int64_t principal, struct memory_pool *pool, struct interest_periods *out)
{
    const bool is_whole = rates.n > 0 && is_on_whole_award(rates, sums);
    POOL_EACH(rate, rates) {
        struct interest_period row = *rate;
        row.from = from;
        if (is_whole || principal == 0) row.base = principal;
        else if (principal != INTEREST_BASE_UNPAID) row.balance = principal;
        POOL_APPEND(pool, *out, &row);
    }
}

struct interest_periods interest_periods_from_undated(struct undated_interest undated,
                                                      struct awarded_sums     sums,
                                                      struct memory_pool     *pool)
{
    struct interest_periods list = {0};
    interest_periods_sort(undated.rates);
    for (struct interest_periods rest = undated.rates; rest.n > 0;) {
        const struct interest_periods rates = take_group(&rest);
        int32_t                       from = 0;
        POOL_EACH(base, undated.bases) {
            if (rates.all->base_kind != ACCRUES_ON_PRINCIPAL || base->day < from) continue;
            append_rates(rates, sums, from, base->amount, pool, &list);
            from = base->day + 1;
        }
        append_rates(rates, sums, from, INTEREST_BASE_UNPAID, pool, &list);
    }
    return list;
}

/* Returns whether an earlier group differs from the last one only in the principal that bears
 * interest, which it stores in *principal. */
static bool differs_only_in_principal(struct interest_periods group, struct interest_periods last,
                                      struct awarded_sums sums, int64_t *principal)
{
    const bool is_whole = is_on_whole_award(last, sums);
    if (group.n != last.n || group.all->base_kind != ACCRUES_ON_PRINCIPAL) return false;
    for (size_t i = 0; i < group.n; i++) {
        const struct interest_period *a = &group.all[i], *b = &last.all[i];
        if (strcmp(a->rate_text, b->rate_text) != 0 || a->rate.fixed_rate != b->rate.fixed_rate ||
            (!is_whole && a->base != b->base))
            return false;
    }
    *principal = is_whole ? interest_period_base(group.all, sums) : group.all->balance;
    return is_whole ? group.all->balance == 0 : *principal != 0;
}

static struct interest_periods last_group(struct interest_periods list,
                                          enum interest_base_kind base_kind)
{
    struct interest_periods last = {0};
    while (list.n > 0) {
        const struct interest_periods group = take_group(&list);
        if (group.all->base_kind == base_kind) last = group;
    }
    return last;
}

bool interest_periods_to_undated(struct interest_periods list, struct awarded_sums sums,
                                 int32_t counted_until, struct memory_pool *pool,
                                 struct undated_interest *out)
{
    *out = (struct undated_interest){0};
    if (counted_until == 0) return false;
    if (list.all == NULL) return true;
    POOL_EACH(row, list) {
        const bool is_first = row == list.all || row[-1].base_kind != row->base_kind;
        const bool needs_split_lump = row->base_kind == ACCRUES_ON_INTEREST &&
                                      row->source == RATE_IS_NAMED &&
                                      row->base == INTEREST_BASE_UNPAID && sums.interest == 0;
        if (!is_plain(row) || needs_split_lump ||
            (is_first && interest_period_first_day(row, counted_until) != counted_until + 1))
            return false;
    }
    for (struct interest_periods rest = list; rest.n > 0;) {
        const struct interest_periods group = take_group(&rest);
        const struct interest_periods last = last_group(list, group.all->base_kind);
        if (group.all != last.all) {
            struct dated_sum base = {.day = rest.all->from - 1};
            if (!differs_only_in_principal(group, last, sums, &base.amount)) return false;
            POOL_APPEND(pool, out->bases, &base);
        } else if (group.all->balance != 0) return false;
        else append_rates(group, sums, 0, INTEREST_BASE_UNPAID, pool, &out->rates);
    }
    return out->bases.n <= OWED_BASES_MAX;
}
