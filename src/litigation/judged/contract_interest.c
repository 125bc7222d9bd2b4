#include "litigation/judged/contract_interest.h"

void contract_interest_split_lump(struct awarded_sums claimed, struct operative_part *p)
{
    struct awarded_sums *s = &p->sums;
    const bool           is_lump = s->interest == 0 || s->penalty == 0;
    const bool           holds_compound =
        s->compound == 0 && awarded_sums_interest(*s) == awarded_sums_interest(claimed);
    if (!is_lump) return;
    POOL_EACH(row, p->periods) /* The paper lets more than the claim's interest bear interest. */
        if (row->base_kind == ACCRUES_ON_INTEREST && row->base > claimed.interest) return;
    if (holds_compound) s->compound = claimed.compound;
    else if (s->interest + s->penalty != claimed.interest + claimed.penalty) return;
    s->interest = claimed.interest;
    s->penalty = claimed.penalty;
}

/* --- first days and rates --------------------------------------------------------------------- */

static const char *fill_first_days(const struct contract_interest *c, struct operative_part *p)
{
    POOL_EACH(row, p->periods) {
        if (p->counted_until != 0 || row->from != 0) continue;
        const bool follows_principal =
            row->base_kind == ACCRUES_ON_INTEREST && row != p->periods.all;
        row->from = follows_principal                         ? p->periods.all->from
                    : row->source == RATE_OF_CONTRACT_PENALTY ? c->overdue_from
                                                              : c->claimed.unpaid_from;
        const int32_t next =
            row + 1 < p->periods.all + p->periods.n && row[1].base_kind == row->base_kind
                ? row[1].from
                : 0;
        if (row->from == 0 || (c->has_paid_interest && !follows_principal) ||
            (next != 0 && next <= row->from))
            return "“计息分段”的起算日无法按合同确定：请对照文书和合同填写日期";
    }
    return NULL;
}

/* A judgment that leaves out the principal that is not yet due awards only overdue principal. If
 * the part does not name that rest, less principal of a loan that fell due in instalments is
 * taken to be the part that was due, and the history asks for the rest. */
static bool awards_only_due_principal(const struct contract_interest *c,
                                      const struct operative_part    *p)
{
    if (p->not_due >= 0) return p->not_due > 0;
    return c->rate < 0 && p->sums.principal < c->claimed.newest.sums.principal;
}

static bool begins_within_term(const struct contract_interest *c, const struct operative_part *p,
                               const struct interest_period *row)
{
    const int32_t first = interest_period_first_day(row, judged_sums_find(p, &c->claimed).day);
    return !awards_only_due_principal(c, p) && first < c->overdue_from;
}

/* A period at the contract's rates that begins within the loan's term becomes two. */
static const char *fill_rates(const struct contract_interest *c, struct memory_pool *pool,
                              struct operative_part *p)
{
    struct interest_periods filled = {0};
    POOL_EACH(stated, p->periods) {
        struct interest_period row = *stated;
        const int32_t          next = interest_period_next_day(p->periods, stated);
        const bool             is_on_principal = row.base_kind == ACCRUES_ON_PRINCIPAL;
        const int64_t          overdue_rate = is_on_principal ? c->penalty_rate : c->compound_rate;
        const bool             changes_at_maturity =
            row.source == RATE_OF_CONTRACT && is_on_principal && begins_within_term(c, p, &row);
        const int64_t rate =
            changes_at_maturity || row.source == RATE_OF_CONTRACT_LOAN ? c->rate : overdue_rate;
        if (row.source != RATE_IS_NAMED && rate < 0)
            return "“后续利息”无法按合同确定：这段时间的借款分期到期或利率不一，"
                   "请在“计息分段”中写明各段的基数和利率";
        if (row.source != RATE_IS_NAMED) interest_period_apply_rate(&row, rate);
        POOL_APPEND(pool, filled, &row);
        if (!changes_at_maturity || (next != 0 && next <= c->overdue_from)) continue;
        row.from = c->overdue_from;
        interest_period_apply_rate(&row, overdue_rate);
        POOL_APPEND(pool, filled, &row);
    }
    p->periods = filled;
    return NULL;
}

/* --- bases ------------------------------------------------------------------------------------ */

/* Returns the principal on `day`: the awarded one with the later repayments that it allows for.
 * Repayments after the claim cannot raise it above the claim's. */
static int64_t principal_on_day(const struct contract_interest *c, const struct operative_part *p,
                                int32_t day)
{
    int64_t principal = p->sums.principal, highest = c->claimed.newest.sums.principal;
    POOL_EACH(paid, c->repaid) {
        if (paid->day <= day) continue;
        principal += paid->amount;
        if (paid->day <= c->claimed.newest.day) highest += paid->amount;
    }
    if (highest < p->sums.principal) highest = p->sums.principal;
    return principal < highest ? principal : highest;
}

static void append_with_principal(struct interest_period row, int64_t principal,
                                  const struct operative_part *p, struct memory_pool *pool,
                                  struct interest_periods *out)
{
    if (principal != p->sums.principal) row.base = principal;
    POOL_APPEND(pool, *out, &row);
}

/* Splits each period at the repayments that the awarded principal already allows for. */
static void fill_bases(const struct contract_interest *c, struct memory_pool *pool,
                       struct operative_part *p)
{
    const int32_t           sums_day = judged_sums_find(p, &c->claimed).day;
    struct interest_periods filled = {0};
    POOL_EACH(stated, p->periods) {
        struct interest_period row = *stated;
        const int32_t          first = interest_period_first_day(stated, sums_day);
        const int32_t          next = interest_period_next_day(p->periods, stated);
        const bool             is_on_principal = row.base_kind == ACCRUES_ON_PRINCIPAL;
        int64_t principal = is_on_principal ? principal_on_day(c, p, first) : p->sums.principal;
        append_with_principal(row, principal, p, pool, &filled);
        POOL_EACH(paid, c->repaid) {
            const bool is_inside = paid->day > first && (next == 0 || paid->day < next);
            if (!is_on_principal || !is_inside || principal_on_day(c, p, paid->day) == principal)
                continue;
            principal = principal_on_day(c, p, paid->day);
            row.from = paid->day;
            append_with_principal(row, principal, p, pool, &filled);
        }
    }
    interest_periods_sort(filled);
    p->periods = filled;
}

static bool needs_contract_rates(const struct operative_part *p)
{
    POOL_EACH(row, p->periods)
        if (row->source != RATE_IS_NAMED) return true;
    return false;
}

/* Interest that the periods calculate bears no compound interest. */
static bool lacks_base_of_compound(const struct contract_interest *c,
                                   const struct operative_part *p, struct awarded_sums sums)
{
    return p->counted_until == 0 && sums.interest == 0 && c->claimed.newest.sums.interest > 0 &&
           interest_periods_accrue_on(p->periods, ACCRUES_ON_INTEREST);
}

/* A ceiling on both kinds of interest may be meant for their total, which no row can limit. */
static bool may_exceed_joint_ceiling(const struct operative_part *p, struct awarded_sums sums,
                                     int32_t day)
{
    exact   yearly = 0;
    int64_t ceilings[] = {0, 0};
    POOL_EACH(row, p->periods) {
        if (interest_period_next_day(p->periods, row) != 0) continue;
        yearly += interest_period_base(row, sums) *
                  judgment_rate_sum_of_daily_values(&row->rate, day, day + 1);
        ceilings[row->base_kind] = row->rate.ceiling;
    }
    return ceilings[ACCRUES_ON_INTEREST] != 0 && ceilings[ACCRUES_ON_PRINCIPAL] != 0 &&
           yearly > (exact)sums.principal * ceilings[ACCRUES_ON_PRINCIPAL];
}

const char *contract_interest_fill_days(const struct contract_interest *c, struct operative_part *p)
{
    const struct judged_sums judged = judged_sums_find(p, &c->claimed);
    const bool               has_day_of_claim =
        judged.day == c->claimed.newest.day || judged.day == c->claimed.first.day;
    const bool begins_after_claim =
        judged.has_interest_of_claim || (has_day_of_claim && !judged.is_day_assumed);
    return begins_after_claim ? NULL : fill_first_days(c, p);
}

const char *contract_interest_fill_rates(const struct contract_interest *c,
                                         struct memory_pool *pool, struct operative_part *p)
{
    const struct judged_sums judged = judged_sums_find(p, &c->claimed);
    if (needs_contract_rates(p) && c->penalty_rate < 0)
        return c->claimed.newest.day == 0
                   ? "本案没有起诉时的合同利率：请在“后续利息”中写明利率"
                   : "“后续利息”无法按合同确定：各借据的利率不一，请在“计息分段”中写明各段的基数和利率";
    if (lacks_base_of_compound(c, p, judged.sums))
        return "复利的基数无法确定：请将期内利息填入“利息”，“计息分段”自逾期之日起填写";
    const char *missing = fill_rates(c, pool, p);
    if (missing != NULL) return missing;
    if (!interest_periods_name_principal(p->periods) && !judged.has_interest_of_claim)
        fill_bases(c, pool, p);
    if (!may_exceed_joint_ceiling(p, judged.sums, c->claimed.newest.day)) return NULL;
    return "“计息分段”的罚息、复利合计超过上限：文书限制合计的，请只按上限利率填写本金一行；"
           "分别限制的，请写明各行的利率，不写上限";
}
