#include "litigation/judged/operative_part.h"

#include <stdio.h>
#include <string.h>

#include "litigation/loan_event.h"
#include "litigation/working_day_calendar.h"

enum { RATE_WORDING_SIZE = 4 * JUDGED_RATE_TEXT_MAX + 16 };

const char *const decided_by_labels[] = {"", "民事判决书", "民事调解书", NULL};
const char *const later_interest_labels[] = {
    "", "按合同约定", "按合同罚息利率，不计复利", "按另定的年利率", "不再计息", NULL};
const char *const interest_end_labels[] = {"实际清偿之日", "生效之日", "履行期限届满之日",
                                           "指定日期", NULL};
const char *const on_default_labels[] = {"", "其余各期一并到期", "只能执行到期的各期", NULL};
const char *const on_default_codes[] = {"", "all_due", "due_only", NULL};
const char *const delay_labels[] = {"", "照计", "不计，另有违约责任", NULL};
const char *const priority_labels[] = {"不予支持", "支持", NULL};
const char *const recourse_labels[] = {"不分先后", "先就借款人的担保物受偿", NULL};
const char *const accrual_base_labels[] = {"本金", "利息", NULL};

int index_in_string_list(const char *const *list, const char *text)
{
    for (int i = 0; list[i] != NULL; i++)
        if (strcmp(list[i], text) == 0) return i;
    return 0;
}

int64_t awarded_sums_total(struct awarded_sums s)
{
    return s.principal + s.interest + s.penalty + s.compound + s.damages + s.costs;
}

static int64_t deduct_from_balance_up_to(int64_t *balance, int64_t max_amount)
{
    const int64_t taken = max_amount < 0 ? 0 : max_amount < *balance ? max_amount : *balance;
    *balance -= taken;
    return taken;
}

struct awarded_sums split_total_into_awarded_sums(int64_t total, struct awarded_sums claimed)
{
    struct awarded_sums sums = {.fee = claimed.fee};
    sums.principal = deduct_from_balance_up_to(&total, claimed.principal);
    sums.costs = deduct_from_balance_up_to(&total, claimed.costs);
    sums.interest = deduct_from_balance_up_to(&total, claimed.interest);
    sums.compound = deduct_from_balance_up_to(&total, claimed.compound);
    sums.penalty = total;
    return sums;
}

/* --- interest that keeps accruing after a judgment -------------------------------------------- */

struct continuing_interest continuing_interest_make_fixed_rate(enum interest_base_kind base_kind,
                                                               int64_t base, int64_t rate,
                                                               struct memory_pool *pool)
{
    char wording[RATE_WORDING_SIZE], text[RATE_TEXT_SIZE];
    (void)snprintf(wording, sizeof wording, "年利率%s%%", rate_format_as_percent(rate, text));
    return (struct continuing_interest){base_kind,
                                        base,
                                        {.fixed_rate = rate, .assumed_period = ""},
                                        pool_copy_string(pool, bytes_str(wording))};
}

bool continuing_interest_parse_rate(struct continuing_interest *a, const char *text, int day_base,
                                    struct memory_pool *pool)
{
    char wording[RATE_WORDING_SIZE];
    if (!judgment_rate_decode(bytes_str(text), day_base, &a->rate)) return false;
    if (a->rate.term == LPR_NONE &&
        (strstr(text, "年") != NULL || strcmp(a->rate.assumed_period, "年利率") == 0)) {
        *a = continuing_interest_make_fixed_rate(a->base_kind, a->base, a->rate.fixed_rate, pool);
        return true;
    }
    if (snprintf(wording, sizeof wording, "%s%s", a->rate.assumed_period, text) >=
        RATE_WORDING_SIZE)
        return false;
    a->rate_text = pool_copy_string(pool, bytes_str(wording));
    return true;
}

int64_t awarded_principal_or_interest(enum interest_base_kind base_kind, struct awarded_sums sums)
{
    return base_kind == ACCRUES_ON_PRINCIPAL ? sums.principal : sums.interest;
}

const struct continuing_interest *find_sole_interest_accruing_on_whole_award(
    struct continuing_interest_list list, enum interest_base_kind base_kind,
    struct awarded_sums sums)
{
    const struct continuing_interest *found = NULL;
    POOL_EACH(a, list) {
        if (a->base_kind != base_kind) continue;
        if (found != NULL || a->base != awarded_principal_or_interest(base_kind, sums)) return NULL;
        found = a;
    }
    return found;
}

bool continuing_interest_average_rate(struct continuing_interest_list list,
                                      enum interest_base_kind base_kind, struct awarded_sums sums,
                                      struct judgment_rate *out)
{
    const struct continuing_interest *single =
        find_sole_interest_accruing_on_whole_award(list, base_kind, sums);
    const int64_t whole = awarded_principal_or_interest(base_kind, sums);
    exact         fixed = 0, times = 0;
    *out = single != NULL ? single->rate : (struct judgment_rate){.assumed_period = ""};
    if (single != NULL || whole == 0) return true;
    POOL_EACH(a, list) {
        if (a->base_kind != base_kind) continue;
        fixed += (exact)a->base * a->rate.fixed_rate;
        if (a->rate.term == LPR_NONE) continue;
        if (out->term != LPR_NONE && out->term != a->rate.term) return false;
        out->term = a->rate.term;
        times += (exact)a->base * a->rate.lpr_multiple_ppm;
    }
    out->fixed_rate = (int64_t)divide_round_half_up(fixed, whole);
    out->lpr_multiple_ppm = (int64_t)divide_round_half_up(times, whole);
    return true;
}

/* --- creating and querying the orders of a judgment or settlement ----------------------------- */

struct operative_part operative_part_make_empty(enum decision_document_kind document_kind)
{
    return (struct operative_part){.document_kind = document_kind,
                                   .case_number = "",
                                   .pdf_hash = "",
                                   .day_base = 360,
                                   .days_to_pay = -1,
                                   .late_sum = -1,
                                   .not_due = -1,
                                   .late_rate = "",
                                   .other = "",
                                   .reason = "",
                                   .further_orders = "",
                                   .own_fee = -1,
                                   .grounds = ""};
}

const struct liable_party *operative_part_find_liable_party(const struct operative_part *p,
                                                            int party_number)
{
    POOL_EACH(one, p->liable)
        if (one->party_number == party_number) return one;
    return NULL;
}

bool operative_part_grants_priority(const struct operative_part *p, int item)
{
    POOL_EACH(one, p->priorities)
        if (one->item == item) return one->is_granted;
    return false;
}

int32_t instalment_due_day(struct dated_sum instalment)
{
    return days_since_1970_or_zero(
        first_working_day_on_or_after(date_of_days(instalment.day)).date);
}

const struct dated_sum *operative_part_next_instalment(const struct operative_part *p, int32_t day)
{
    POOL_EACH(one, p->instalments)
        if (instalment_due_day(*one) >= day) return one;
    return NULL;
}

/* --- deriving the terms of the debt ----------------------------------------------------------- */

static bool derive_rates(const struct operative_part *p, struct judgment_debt_terms *t)
{
    return continuing_interest_average_rate(p->continuing_interest, ACCRUES_ON_PRINCIPAL, p->sums,
                                            &t->floating) &&
           continuing_interest_average_rate(p->continuing_interest, ACCRUES_ON_INTEREST, p->sums,
                                            &t->compound_floating) &&
           (p->late_rate[0] == 0 ||
            judgment_rate_decode(bytes_str(p->late_rate), p->day_base, &t->late.rate));
}

bool operative_part_has_usable_rates(const struct operative_part *p)
{
    return derive_rates(p, &(struct judgment_debt_terms){0});
}

struct judgment_debt_terms operative_part_debt_terms(const struct operative_part *p,
                                                     int32_t decided_on, struct memory_pool *pool)
{
    const bool        has_own_penalty = p->delay == DELAY_INTEREST_REPLACED;
    /* The sums cannot reflect payments after the decision's date, even if a settlement counts
     * interest up to a future instalment. */
    const int32_t     deducted = p->counted_until > decided_on ? decided_on - 1 : p->counted_until;
    struct dated_sums plan = {0};
    POOL_EACH(named, p->instalments) {
        const struct dated_sum due = {instalment_due_day(*named), named->amount};
        if (plan.n < OWED_INSTALMENTS_MAX) POOL_APPEND(pool, plan, &due);
    }
    struct judgment_debt_terms terms = {
        .awarded = {[OWED_COURT_FEE] = p->is_fee_paid_to_plaintiff ? p->sums.fee : 0,
                    [OWED_COSTS] = p->sums.costs,
                    [OWED_INTEREST] = p->sums.interest,
                    [OWED_PENALTY] = p->sums.penalty + p->sums.compound,
                    [OWED_DAMAGES] = p->sums.damages,
                    [OWED_PRINCIPAL] = p->sums.principal},
        .counted_until = p->counted_until,
        .deducted_until = p->deducted_until != 0 ? p->deducted_until : deducted,
        .rate = p->contract_rate,
        .compound_rate = p->contract_compound_rate,
        .interest_until = p->interest_until,
        .bases_n = p->bases.n,
        .bases = p->bases.all,
        /* A late penalty of 0 counts as entered: it means that the bank claims none. */
        .late = {.fixed_amount = p->late_sum < 0 ? 0 : p->late_sum,
                 .from = p->late_from,
                 .lacks_figures = has_own_penalty && p->late_sum < 0 && p->late_rate[0] == 0},
        .day_base = p->day_base,
        .has_delay = !has_own_penalty,
        .is_accelerated = p->on_default == DEFAULT_ALL_DUE,
        .instalments_n = plan.n,
        .instalments = plan.all};
    (void)derive_rates(p, &terms);
    return terms;
}
