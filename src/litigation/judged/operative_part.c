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
                                   .late_rate = "",
                                   .other = "",
                                   .reason = "",
                                   .further_orders = ""};
}

const struct liable_party *operative_part_find_liable_party(const struct operative_part *p,
                                                            int party_number)
{
    POOL_EACH(one, p->liable)
        if (one->party_number == party_number) return one;
    return NULL;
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
