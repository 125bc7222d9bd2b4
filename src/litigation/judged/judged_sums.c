#include "litigation/judged/judged_sums.h"

#include "litigation/judged/operative_part.h"

static bool has_principal_of(const struct operative_part *p, struct judged_sums claim)
{
    return claim.day != 0 && p->sums.principal == claim.sums.principal;
}

static bool repeats_sums_of(const struct operative_part *p, struct judged_sums claim)
{
    return has_principal_of(p, claim) &&
           awarded_sums_interest(p->sums) == awarded_sums_interest(claim.sums);
}

/* A ceiling below the contract's rate would cut the interest that the claim has counted. */
static bool is_contract_throughout(const struct interest_period *row,
                                   const struct pleaded_sums    *claimed)
{
    return interest_period_says_contract(row) && row->base == INTEREST_BASE_UNPAID &&
           (row->rate.ceiling == 0 || row->rate.ceiling >= claimed->highest_rate);
}

static bool leaves_all_interest_open(const struct operative_part *p,
                                     const struct pleaded_sums *claimed, int32_t claim_day)
{
    const int32_t first = interest_periods_first_day(p->periods, 0);
    POOL_EACH(row, p->periods)
        if (!is_contract_throughout(row, claimed)) return false;
    return p->counted_until == 0 && awarded_sums_interest(p->sums) == 0 &&
           interest_periods_accrue_on(p->periods, ACCRUES_ON_PRINCIPAL) &&
           (first == 0 || first == claimed->unpaid_from) &&
           (p->interest_until == 0 || p->interest_until >= claim_day);
}

static struct judged_sums with_interest_of(const struct operative_part *p, struct judged_sums claim)
{
    struct judged_sums out = {p->sums, claim.day, .has_interest_of_claim = true};
    out.sums.interest = claim.sums.interest;
    out.sums.penalty = claim.sums.penalty;
    if (interest_periods_accrue_on(p->periods, ACCRUES_ON_INTEREST))
        out.sums.compound = claim.sums.compound;
    return out;
}

struct judged_sums judged_sums_find(const struct operative_part *p,
                                    const struct pleaded_sums   *claimed)
{
    const struct judged_sums claims[] = {claimed->newest, claimed->first};
    const int32_t            first = interest_periods_first_day(p->periods, 0);
    for (size_t i = 0; i < COUNT_OF(claims); i++)
        if (has_principal_of(p, claims[i]) && leaves_all_interest_open(p, claimed, claims[i].day))
            return with_interest_of(p, claims[i]);
    if (p->counted_until != 0) return (struct judged_sums){p->sums, .day = p->counted_until};
    if (first != 0) return (struct judged_sums){p->sums, .day = first - 1};
    for (size_t i = 0; i < COUNT_OF(claims); i++)
        if (repeats_sums_of(p, claims[i]))
            return (struct judged_sums){p->sums, .day = claims[i].day};
    return (struct judged_sums){p->sums, claimed->newest.day, .is_day_assumed = true};
}
