#include "app/litigation/history/debt/omitted_delay.h"

#include "app/litigation/history/course/confirmed_balance.h"
#include "base/chinese_date.h"

/* Returns the balance from which the delay interest has been counted without a break. */
static const struct debt_restart *start_of_count(const struct suit_in_history *suit)
{
    const struct debt_restarts *all = &suit->judged.terms.restarts;
    const struct debt_restart  *r = &all->all[all->n - 1];
    while (r->delay_sum == RESTART_DELAY_AS_COUNTED) r--;
    return r;
}

/* No delay interest precedes the last day for payment. LAW 法释〔2014〕8号#2 */
static bool may_precede_balance(const struct suit_in_history *suit, const struct loan_debt *d)
{
    const struct confirmed_balance *b = suit->judged.balance;
    if (b == NULL || b->total == 0) return false;
    if (d->is_plan_fulfilled && d->sums.total == 0) return false; /* The plan waives the rest. */
    const struct debt_restart *start = start_of_count(suit);
    if (start->delay_sum == RESTART_DELAY_STATED || !b->restart.has_delay) return false;
    return d->is_in_force && days_since_1970_or_zero(d->pay_by) < start->day;
}

struct date omitted_delay_last_day(const struct suit_in_history *suit, const struct loan_debt *d)
{
    if (d->is_delay_deferred) return d->overdue_by;
    if (!may_precede_balance(suit, d)) return (struct date){0};
    const struct date start = date_of_days(start_of_count(suit)->day);
    return days_since_1970_or_zero(d->overdue_by) > date_to_days(start) ? d->overdue_by : start;
}

static bool lacks_rule_of_delay(const struct suit_in_history *suit)
{
    return suit->judged.balance != NULL && suit->judged.balance->lacks_rule_of_delay;
}

bool omitted_delay_is_statutory(const struct suit_in_history *suit, const struct loan_debt *d)
{
    return d->is_delay_deferred || may_precede_balance(suit, d) || lacks_rule_of_delay(suit);
}

bool omitted_delay_lacks_rate(const struct suit_in_history *suit)
{
    const struct confirmed_balance *b = suit->judged.balance;
    return b != NULL && (b->lacks_rate || b->lacks_compound_rate);
}

bool omitted_delay_has_stopped_interest(const struct suit_in_history *suit)
{
    return suit->judged.balance != NULL && date_is_known(suit->judged.balance->interest_stopped_on);
}

bool omitted_delay_lacks_interest(const struct suit_in_history *suit)
{
    const struct confirmed_balance *b = suit->judged.balance;
    return b != NULL && b->total > 0 && confirmed_balance_lacks_interest(b);
}

bool omitted_delay_is_ordinary(const struct suit_in_history *suit)
{
    return omitted_delay_lacks_interest(suit) || omitted_delay_lacks_rate(suit) ||
           omitted_delay_has_stopped_interest(suit);
}

bool omitted_delay_exists(const struct suit_in_history *suit, const struct loan_debt *d)
{
    return omitted_delay_is_statutory(suit, d) || omitted_delay_is_ordinary(suit);
}

const char *omitted_delay_name(const struct suit_in_history *suit, const struct loan_debt *d)
{
    if (!omitted_delay_is_ordinary(suit)) return "加倍利息";
    if (omitted_delay_lacks_interest(suit))
        return omitted_delay_is_statutory(suit, d) ? "利息和加倍利息" : "利息";
    return omitted_delay_is_statutory(suit, d) ? "后续利息和加倍利息" : "后续利息";
}

static enum gz_err name_blank_interest(const struct confirmed_balance *b, struct buf *out)
{
    return buf_add_all(out, date_in_chinese(date_of_days(b->restart.day)).text, "之前的利息");
}

static enum gz_err name_interest_without_rate(const struct confirmed_balance *b, struct buf *out)
{
    return buf_add_all(out, date_in_chinese(date_of_days(b->restart.day)).text, "起的",
                       b->lacks_rate ? "利息" : "复利");
}

static enum gz_err name_stopped_interest(const struct confirmed_balance *b, struct buf *out)
{
    return buf_add_all(out, date_in_chinese(b->interest_stopped_on).text, "至",
                       date_in_chinese(date_of_days(b->restart.day)).text, "的利息");
}

enum gz_err omitted_delay_describe(const struct suit_in_history *suit, const struct loan_debt *d,
                                   struct buf *out)
{
    const struct date last = omitted_delay_last_day(suit, d);
    if (omitted_delay_lacks_interest(suit)) {
        TRY(name_blank_interest(suit->judged.balance, out));
        TRY(buf_add_str(out, "未填写，未计入欠款。"));
    }
    if (omitted_delay_has_stopped_interest(suit)) {
        TRY(buf_add_str(out, "台账未计"));
        TRY(name_stopped_interest(suit->judged.balance, out));
        TRY(buf_add_str(out, "。"));
    }
    if (omitted_delay_lacks_rate(suit)) {
        TRY(buf_add_str(out, "利率不详，"));
        TRY(name_interest_without_rate(suit->judged.balance, out));
        TRY(buf_add_str(out, "未计入欠款。"));
    }
    if (lacks_rule_of_delay(suit)) return buf_add_str(out, "是否计加倍利息不详，暂未计入。");
    if (d->is_delay_deferred) TRY(buf_add_str(out, "履行期限届满日不详，"));
    if (last.year == 0)
        return d->is_delay_deferred ? buf_add_str(out, "加倍利息暂未计入。") : GZ_OK;
    return buf_add_all(out, date_in_chinese(last).text, "及此前的加倍利息",
                       d->is_delay_deferred ? "暂未计入。" : "未填写，未计入欠款。");
}

enum gz_err omitted_delay_reserve(const struct suit_in_history *suit, const struct loan_debt *d,
                                  struct buf *out)
{
    const struct date last = omitted_delay_last_day(suit, d);
    const bool        has_delay = last.year != 0 || lacks_rule_of_delay(suit);
    const struct {
        bool is_omitted;
        enum gz_err (*name)(const struct confirmed_balance *b, struct buf *out);
    } parts[] = {{omitted_delay_lacks_interest(suit), name_blank_interest},
                 {omitted_delay_has_stopped_interest(suit), name_stopped_interest},
                 {omitted_delay_lacks_rate(suit), name_interest_without_rate}};
    const char *joint = "";
    if (!has_delay && !omitted_delay_is_ordinary(suit)) return GZ_OK;
    for (size_t i = 0; i < COUNT_OF(parts); i++) {
        if (!parts[i].is_omitted) continue;
        TRY(buf_add_str(out, joint));
        TRY(parts[i].name(suit->judged.balance, out));
        joint = "，以及";
    }
    if (has_delay) TRY(buf_add_str(out, joint));
    if (last.year != 0 && !lacks_rule_of_delay(suit))
        TRY(buf_add_all(out, date_in_chinese(last).text, "及此前的"));
    return buf_add_all(out, has_delay ? "加倍部分债务利息" : "",
                       "尚未核算，未计入上述金额，申请人保留请求的权利");
}
