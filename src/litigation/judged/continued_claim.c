#include "litigation/judged/continued_claim.h"

#include <stdlib.h>

#include "litigation/judged/contract_accounts.h"
#include "litigation/judged/operative_part.h"
#include "litigation/loan/loan_note.h"

/* --- the calculation up to the sums' day ------------------------------------------------------ */

static bool has_begun_after_sums(const struct continuation *c)
{
    POOL_EACH(note, c->complaint)
        if (date_to_days(note->terms.interest_from) > c->judged.day + 1) return false;
    return c->complaint.n > 0;
}

static int compare_days(const void *a, const void *b)
{
    return ((const struct dated_sum *)a)->day - ((const struct dated_sum *)b)->day;
}

/* still_bearing receives the deducted payments after the sums' day. */
static struct continued_claim count_to_sums_day(const struct continuation *c,
                                                struct memory_pool        *pool)
{
    struct continued_claim claim = {sued_notes_copy(c->complaint, pool), c->judged.day,
                                    c->judged.sums, .compounding_max = -1,
                                    .is_overdue_only = c->part->not_due > 0};
    for (size_t i = 0; i < c->deducted.sums.n; i++)
        sued_notes_add_payment(&claim.notes, c->deducted.sums.all[i],
                               c->deducted.targets == NULL ? NULL : &c->deducted.targets[i], pool);
    sued_notes_drop_payments_after(&claim.notes, claim.sums_day, pool, &claim.still_bearing);
    if (claim.still_bearing.n > 1)
        qsort(claim.still_bearing.all, claim.still_bearing.n, sizeof(struct dated_sum),
              compare_days);
    POOL_EACH(note, claim.notes)
        if (claim.is_overdue_only) note->terms.accelerated_on = (struct date){0};
    return claim;
}

static struct contract_position calculated_sums(const struct continued_claim *claim,
                                                struct memory_pool           *pool)
{
    struct contract_position calculated = {0};
    if (!pool->has_failed && contract_accounts_calculate(claim, &calculated) != GZ_OK)
        pool->has_failed = true;
    return calculated;
}

struct awarded_sums continued_claim_sums_on(struct sued_notes notes, int32_t day,
                                            struct memory_pool *pool)
{
    struct continued_claim claim = {sued_notes_copy(notes, pool), .sums_day = day};
    sued_notes_drop_payments_after(&claim.notes, day, pool, &claim.still_bearing);
    const struct contract_position all = calculated_sums(&claim, pool);
    return (struct awarded_sums){all.principal, all.compounding,
                                 .penalty = all.interest - all.compounding};
}

static bool is_within_tolerance(int64_t a, int64_t b)
{
    return llabs(a - b) <= LOAN_LITTLE_FEN;
}

bool continued_claim_misses_award(const struct continuation *c, struct memory_pool *pool)
{
    if (!has_begun_after_sums(c)) return false;
    const struct continued_claim   claim = count_to_sums_day(c, pool);
    const struct contract_position calculated = calculated_sums(&claim, pool);
    return !is_within_tolerance(calculated.principal, claim.sums.principal) ||
           !is_within_tolerance(calculated.interest, awarded_sums_interest(claim.sums));
}

/* --- what the periods say --------------------------------------------------------------------- */

static bool is_last(const struct operative_part *p, const struct interest_period *row)
{
    return interest_period_next_day(p->periods, row) == 0;
}

/* Returns the sum on which the rows that run beside `row` bear interest together. */
static int64_t base_beside(const struct continuation *c, const struct interest_period *row)
{
    int64_t sum = 0;
    if (row->balance != 0) return row->balance;
    POOL_EACH(other, c->part->periods)
        if (other->base_kind == row->base_kind && other->from == row->from)
            sum += interest_period_base(other, c->judged.sums);
    return sum;
}

static bool begins_after_sums(const struct continuation *c, const struct interest_period *row)
{
    return row->from == 0 || row->from == c->judged.day + 1 || c->judged.has_interest_of_claim;
}

/* Whether all principal bears interest from the day after the sums, and the interest that compounds
 * does so from that day too. An earlier period may have more principal than the award. */
static bool covers_all_from_sums_day(const struct continuation *c)
{
    const struct interest_periods periods = c->part->periods;
    POOL_EACH(row, periods) {
        const bool    is_first = row == periods.all || row[-1].base_kind != row->base_kind;
        const int64_t base = base_beside(c, row);
        const int64_t before = is_first ? base : base_beside(c, row - 1);
        if (is_first && !begins_after_sums(c, row)) return false;
        if (row->base_kind == ACCRUES_ON_INTEREST ? base != before : base > before) return false;
        if (row->base_kind == ACCRUES_ON_PRINCIPAL && is_last(c->part, row) &&
            base != c->judged.sums.principal)
            return false;
    }
    return interest_periods_accrue_on(periods, ACCRUES_ON_PRINCIPAL);
}

static bool has_fixed_rate(const struct interest_period *row)
{
    return row->source == RATE_IS_NAMED && row->rate.term == LPR_NONE;
}

/* The first row is on the principal, and its words govern. */
static bool has_one_kind_of_rate(struct interest_periods periods)
{
    POOL_EACH(row, periods) {
        const bool is_compound = row->base_kind == ACCRUES_ON_INTEREST;
        const bool fits =
            has_fixed_rate(periods.all)
                ? has_fixed_rate(row) || (is_compound && interest_period_says_contract(row))
                : interest_period_says_contract(row);
        const bool has_same_ceiling = row->rate.ceiling == periods.all->rate.ceiling ||
                                      (is_compound && row->rate.ceiling == 0);
        if (!fits || !has_same_ceiling) return false;
    }
    return true;
}

static void take_terms_of_periods(const struct continuation *c, struct continued_claim *claim)
{
    const struct interest_periods periods = c->part->periods;
    claim->ceiling = periods.all->rate.ceiling;
    claim->is_rate_fixed = has_fixed_rate(periods.all);
    POOL_EACH(row, periods) {
        if (row->base_kind != ACCRUES_ON_INTEREST) continue;
        claim->has_compound = true;
        if (row->base != INTEREST_BASE_UNPAID) claim->compounding_max = base_beside(c, row);
    }
}

/* --- principal that bears interest after the sums' day ---------------------------------------- */

static struct dated_sums falls_between_periods(const struct continuation *c,
                                               struct memory_pool        *pool)
{
    struct dated_sums falls = {0};
    POOL_EACH(row, c->part->periods) {
        if (row == c->part->periods.all || row->base_kind != ACCRUES_ON_PRINCIPAL) continue;
        const struct dated_sum fall = {row->from, base_beside(c, row - 1) - base_beside(c, row)};
        if (fall.amount > 0) POOL_APPEND(pool, falls, &fall);
    }
    return falls;
}

/* The paper's own bases govern. Otherwise the deducted payments cover the cut, earliest first. */
static void find_bearing_principal(const struct continuation *c, struct continued_claim *claim,
                                   struct memory_pool *pool)
{
    const struct dated_sums stated = falls_between_periods(c, pool);
    const struct dated_sums deducted = claim->still_bearing;
    claim->still_bearing = stated;
    if (interest_periods_name_principal(c->part->periods) || deducted.n == 0) return;
    int64_t cut = calculated_sums(claim, pool).principal - claim->sums.principal;
    POOL_EACH(paid, deducted) {
        const struct dated_sum part = {paid->day, paid->amount < cut ? paid->amount : cut};
        if (part.amount > 0) POOL_APPEND(pool, claim->still_bearing, &part);
        cut -= part.amount;
    }
}

/* --- periods in figures ----------------------------------------------------------------------- */

const struct note_opening *continued_claim_list_openings(const struct continued_claim *claim,
                                                         struct memory_pool           *pool)
{
    DEFER(contract_accounts_fini) struct contract_accounts accounts = {0};
    struct note_opening *all = pool_alloc(pool, claim->notes.n * sizeof *all);
    if (pool->has_failed ||
        contract_accounts_open(&accounts, claim, (struct contract_horizon){0}) != GZ_OK) {
        pool->has_failed = true;
        return NULL;
    }
    for (size_t i = 0; i < claim->notes.n; i++) {
        const struct claim_interest_account *a = &accounts.notes.accounts[i];
        const struct contract_position       own = contract_accounts_position_of_note(a);
        const bool waits = a->note->from_books && own.compounding > 0 && !a->periods->is_due;
        all[i] = (struct note_opening){own.principal,
                                       a->not_due,
                                       own.compounding,
                                       a->contract_rate,
                                       a->penalty_rate,
                                       a->compound_rate,
                                       .compounds_from = waits ? a->periods->due : 0};
    }
    return all;
}

/* Returns the notes' principal, or their interest that can compound, at the rate of `row`. It is -1
 * if no note has that rate. */
static int64_t base_of_notes_at_rate(const struct note_opening *notes, size_t n,
                                     const struct interest_period *row)
{
    const bool is_compound = row->base_kind == ACCRUES_ON_INTEREST;
    int64_t    sum = -1;
    for (const struct note_opening *note = notes; note < notes + n; note++)
        if ((is_compound ? note->compound_rate : note->penalty_rate) == row->rate.fixed_rate)
            sum = (sum < 0 ? 0 : sum) + (is_compound ? note->compounding : note->principal);
    return sum;
}

static int64_t base_of_rows_at_rate(const struct continuation *c, const struct interest_period *row,
                                    struct awarded_sums unpaid)
{
    int64_t sum = 0;
    POOL_EACH(other, c->part->periods)
        if (other->base_kind == row->base_kind && is_last(c->part, other) &&
            other->rate.fixed_rate == row->rate.fixed_rate)
            sum += interest_period_base(other, unpaid);
    return sum;
}

static bool repeats_notes(const struct continuation *c, const struct continued_claim *claim,
                          struct memory_pool *pool)
{
    const struct note_opening *notes = continued_claim_list_openings(claim, pool);
    struct awarded_sums        opening = {.principal = claim->sums.principal};
    if (notes == NULL) return false;
    for (size_t i = 0; i < claim->notes.n; i++) opening.interest += notes[i].compounding;
    POOL_EACH(row, c->part->periods) {
        const int64_t of_notes = base_of_notes_at_rate(notes, claim->notes.n, row);
        if (has_fixed_rate(row) &&
            (of_notes < 0 || !is_within_tolerance(of_notes, base_of_rows_at_rate(c, row, opening))))
            return false;
    }
    return true;
}

static bool is_wholly_due_after_sums(const struct continued_claim *claim)
{
    POOL_EACH(note, claim->notes)
        if (sued_note_due_day(note) > claim->sums_day + 1) return false;
    return true;
}

/* --- deciding --------------------------------------------------------------------------------- */

const struct continued_claim *continued_claim_make(const struct continuation *c,
                                                   struct memory_pool        *pool)
{
    if (!has_begun_after_sums(c) || c->part->day_base != c->complaint.all->terms.day_base ||
        !covers_all_from_sums_day(c) || !has_one_kind_of_rate(c->part->periods))
        return NULL;
    struct continued_claim *claim = pool_alloc(pool, sizeof *claim);
    if (claim == NULL) return NULL;
    *claim = count_to_sums_day(c, pool);
    take_terms_of_periods(c, claim);
    find_bearing_principal(c, claim, pool);
    /* Figures cannot describe a running loan, whose bases change with each pay day. */
    const bool has_figures = claim->is_rate_fixed || claim->compounding_max >= 0;
    if (has_figures && !is_wholly_due_after_sums(claim)) return NULL;
    if (claim->is_rate_fixed && !repeats_notes(c, claim, pool)) return NULL;
    return pool->has_failed ? NULL : claim;
}

struct rate_range continued_claim_penalty_rates(const struct continued_claim *claim, int32_t day)
{
    struct rate_range range = {INT64_MAX, 0};
    if (claim->is_rate_fixed) day = claim->sums_day + 1;
    POOL_EACH(note, claim->notes) {
        const struct claim_loan_note *q = &note->terms;
        int64_t                       rate = q->annual_rate;
        for (size_t i = 0; i < q->rate_steps_n && date_to_days(q->rate_steps[i].from) <= day; i++)
            rate = q->rate_steps[i].annual_rate;
        rate = claim_penalty_rate(q, rate);
        if (claim->ceiling != 0 && rate > claim->ceiling) rate = claim->ceiling;
        if (rate < range.lowest) range.lowest = rate;
        if (rate > range.highest) range.highest = rate;
    }
    return range;
}
