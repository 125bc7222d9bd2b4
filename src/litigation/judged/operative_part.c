#include "litigation/judged/operative_part.h"

#include <string.h>

#include "litigation/loan_event.h"
#include "litigation/working_day_calendar.h"

const char *const decided_by_labels[] = {"", "民事判决书", "民事调解书", NULL};
const char *const later_interest_labels[] = {
    "", "按合同约定", "按合同罚息利率，不计复利", "按另定的年利率", "不再计息", NULL};
const char *const interest_end_labels[] = {"实际清偿之日", "生效之日", "履行期限届满之日",
                                           "指定日期", NULL};
const char *const on_default_labels[] = {"", "其余各期一并到期", "只能执行到期的各期", NULL};
const char *const on_default_codes[] = {"", "all_due", "due_only", NULL};
const char *const delay_labels[] = {"", "照计", "不计，另有违约责任", NULL};
const char *const payment_order_labels[] = {"", INTEREST_FIRST_LABEL, PRINCIPAL_FIRST_LABEL,
                                            COSTS_THEN_PRINCIPAL_LABEL, NULL};
const char *const priority_labels[] = {"不予支持", "支持", NULL};
const char *const recourse_labels[] = {"不分先后", "先就借款人的担保物受偿", NULL};
const char *const fee_bearer_labels[] = {"各被告", "仅借款人", NULL};
const char *const limit_use_labels[] = {"各自适用", "合计适用", NULL};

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
                                   .named_fees = NO_NAMED_FEES,
                                   .grounds = ""};
}

int64_t operative_part_fee_to_plaintiff(const struct operative_part *p)
{
    return p->is_fee_paid_to_plaintiff ? p->sums.fee : p->fee_part_to_plaintiff;
}

void operative_part_set_fee_to_plaintiff(struct operative_part *p, int64_t amount)
{
    p->is_fee_paid_to_plaintiff = amount > 0 && amount == p->sums.fee;
    p->fee_part_to_plaintiff = p->is_fee_paid_to_plaintiff ? 0 : amount;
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

bool operative_part_shares_limit(const struct operative_part *p, const struct liable_party *a,
                                 const struct liable_party *b)
{
    if (a->limit == 0 || a->limit != b->limit || a->is_principal_limit != b->is_principal_limit)
        return false;
    const bool are_sureties = a->liability != LIABLE_DEBTOR && b->liability != LIABLE_DEBTOR;
    return a == b || (p->is_limit_shared && are_sureties);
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

static bool decode_late_rate(const struct operative_part *p, struct judgment_rate *out)
{
    return p->late_rate[0] == 0 || judgment_rate_decode(bytes_str(p->late_rate), p->day_base, out);
}

bool operative_part_has_usable_rates(const struct operative_part *p)
{
    return decode_late_rate(p, &(struct judgment_rate){0});
}

static const enum claim_payment_allocation_rule stated_allocations[] = {
    [PAYMENT_ORDER_UNSTATED] = ALLOCATION_561,
    [PAYMENT_ORDER_INTEREST_FIRST] = ALLOCATION_561,
    [PAYMENT_ORDER_PRINCIPAL_FIRST] = ALLOCATION_PRINCIPAL_FIRST,
    [PAYMENT_ORDER_COSTS_THEN_PRINCIPAL] = ALLOCATION_PRINCIPAL_FIRST_90};

/* The sums cannot reflect payments after the decision's date, even if a settlement counts interest
 * up to a future instalment. Money of a settlement's own day performs it, and each instalment is
 * part of its sums. */
static int32_t last_day_in_sums(const struct operative_part *p, int32_t day_of_sums,
                                int32_t decided_on)
{
    const bool is_settlement = p->document_kind == DECIDED_BY_SETTLEMENT;
    const bool is_too_late = is_settlement ? day_of_sums >= decided_on : day_of_sums > decided_on;
    const int32_t last = is_too_late ? decided_on - 1 : day_of_sums;
    const int32_t first_due = p->instalments.n > 0 ? p->instalments.all[0].day : OWED_NEVER;
    return first_due <= last ? first_due - 1 : last;
}

struct judgment_debt_terms operative_part_debt_terms(const struct operative_part *p,
                                                     struct judged_sums judged, int32_t decided_on,
                                                     struct memory_pool *pool)
{
    const bool        has_own_penalty = p->delay == DELAY_INTEREST_REPLACED;
    const int32_t     counted = judged.day != 0 ? judged.day : decided_on - 1;
    struct dated_sums plan = {0};
    POOL_EACH(named, p->instalments) {
        const struct dated_sum due = {instalment_due_day(*named), named->amount};
        if (plan.n < OWED_INSTALMENTS_MAX) POOL_APPEND(pool, plan, &due);
    }
    struct judgment_debt_terms terms = {
        .awarded = {[OWED_COURT_FEE] = operative_part_fee_to_plaintiff(p),
                    [OWED_COSTS] = p->sums.costs,
                    [OWED_INTEREST] = judged.sums.interest,
                    [OWED_PENALTY] = judged.sums.penalty + judged.sums.compound,
                    [OWED_DAMAGES] = p->sums.damages,
                    [OWED_PRINCIPAL] = p->sums.principal},
        .counted_until = counted,
        .deducted_until =
            p->is_stand_in ? p->deducted_until : last_day_in_sums(p, counted, decided_on),
        .allocation = stated_allocations[p->payment_order],
        .is_allocation_stated = p->payment_order != PAYMENT_ORDER_UNSTATED,
        .on_principal =
            interest_periods_to_stages(p->periods, ACCRUES_ON_PRINCIPAL, judged.sums, pool),
        .on_interest =
            interest_periods_to_stages(p->periods, ACCRUES_ON_INTEREST, judged.sums, pool),
        .interest_until = p->interest_until,
        /* A late penalty of 0 counts as entered: it means that the bank claims none. */
        .late = {.fixed_amount = p->late_sum < 0 ? 0 : p->late_sum,
                 .from = p->late_from,
                 .lacks_figures = has_own_penalty && p->late_sum < 0 && p->late_rate[0] == 0},
        .day_base = p->day_base,
        .has_delay = !has_own_penalty,
        .is_accelerated = p->on_default == DEFAULT_ALL_DUE,
        .instalments_n = plan.n,
        .instalments = plan.all};
    (void)decode_late_rate(p, &terms.late.rate);
    return terms;
}
