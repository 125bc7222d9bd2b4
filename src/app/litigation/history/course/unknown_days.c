#include "app/litigation/history/course/unknown_days.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/presumed_effect.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "base/beijing.h"
#include "litigation/deadline/deadline_types.h"
#include "litigation/json_value_parsers.h"
#include "litigation/judged/appeal_paper.h"
#include "litigation/suit_draft_state.h"

#define ON_ENFORCING (ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED))
#define LAST(kinds)  suit_last_event_of_kinds(h, suit, kinds)

/* --- events without a day --------------------------------------------------------------------- */

struct date unknown_days_decision_date(const struct loan_history *h, const char *suit)
{
    return unknown_days_of(h, suit) & UNKNOWN_DECISION ? (struct date){0}
                                                       : suit_summarise_decision(h, suit).on;
}

/* A last day from before an appeal's decision was the first judgment's. */
struct date unknown_days_stated_pay_by(const struct loan_history *h, const char *suit)
{
    const struct loan_event *effect = find_undated_step(h, suit, ON(EFFECTIVE));
    const int32_t decided = loan_event_days_since_1970(LAST(ON(DECIDED) | ON(APPEAL_DECIDED)));
    return effect != NULL && days_since_1970_or_zero(effect->until) >= decided ? effect->until
                                                                               : (struct date){0};
}

bool unknown_days_is_open_freeze(const struct loan_history *h, const struct loan_event *remark)
{
    if (remark->kind != EVENT_PRESERVED || !is_undated(remark)) return false;
    POOL_EACH(e, h->events)
        if (loan_event_kind_is_in(e, ON(PRESERVED) | ON(RELEASED)) &&
            bytes_eq(e->asset, remark->asset))
            return false;
    return true;
}

/* --- the time to pay -------------------------------------------------------------------------- */

static bool may_lack_any_day(const struct loan_history *h, const char *suit)
{
    const bool has_part = loan_history_suit_by_reference(h, suit)->part != NULL;
    return suit_reference_is_imported(suit) || (suit_reference_is_entered(suit) && has_part);
}

/* A stored docket may give the day of effect as the last day, for want of another. */
static bool is_last_day_stated(const struct loan_history *h, const char *suit)
{
    const struct loan_event *effect = LAST(ON(EFFECTIVE));
    const bool               has_court = loan_history_suit_by_reference(h, suit)->state[0] != 0;
    if (effect == NULL) return unknown_days_stated_pay_by(h, suit).year != 0;
    if (effect->until.year == 0) return false;
    return !has_court || date_to_days(effect->until) > loan_event_days_since_1970(effect);
}

bool unknown_days_are_overtaken(const struct loan_history *h, const struct suit_in_history *suit)
{
    const struct docket_summary *course = &suit->course;
    if (suit->judged.is_upholding_contradicted) return true;
    return appeal_paper_unsettles_orders(course->appeal_paper_says, course->appeal_result) &&
           suit_lacks_appeal_result(h, suit->reference);
}

bool unknown_days_lack_time_to_pay(const struct loan_history *h, const char *suit)
{
    const struct suit_in_history *own = loan_history_suit_by_reference(h, suit);
    const struct operative_part  *part = own->part;
    const bool                    has_orders = part != NULL && !part->is_stand_in;
    if (!has_orders && may_lack_any_day(h, suit)) return false;
    if (has_orders && awarded_sums_total(part->sums) + part->sums.fee == 0) return false;
    if (unknown_days_are_overtaken(h, own)) return true;
    if (staff_entered_days_to_pay(own) >= 0 || own->judged.terms.instalments_n > 0) return false;
    const struct loan_event *decided = LAST(ON(FILED) | ON(DECIDED));
    if (decided == NULL || decided->has_number) return false;
    return suit_has_known_decision(h, suit) && !is_last_day_stated(h, suit);
}

bool unknown_days_lack_pay_by(const struct loan_history *h, const char *suit)
{
    const unsigned days = unknown_days_of(h, suit);
    if (days & UNKNOWN_PAY_BY) return true;
    /* Instalments have their own days. */
    return (days & UNKNOWN_EFFECT) && unknown_days_stated_pay_by(h, suit).year == 0 &&
           loan_history_suit_by_reference(h, suit)->judged.terms.instalments_n == 0;
}

const char *unknown_days_pay_by_advice(const struct loan_history *h, const char *suit)
{
    if (unknown_days_are_overtaken(h, loan_history_suit_by_reference(h, suit)))
        return "二审文书不是维持原判，一审的履行期限不再适用。请更正二审结果（法院登记的，"
               "请联系法院更正），再登记二审的判项；期限确已届满的，也可核定含加倍利息的余额。";
    if (unknown_days_lack_time_to_pay(h, suit))
        return "请对照文书在判项中填写“履行天数”，或在“登记进展”中登记“判决或调解书生效”的付款期限。";
    return "请对照文书，登记或更正“判决或调解书生效”，填写付款期限。";
}

bool unknown_days_defer_delay_interest(const struct loan_history    *h,
                                       const struct suit_in_history *suit)
{
    const struct confirmed_balance *b = suit->judged.balance;
    if (b == NULL || b->total == 0 || !b->restart.has_delay) return false;
    if (presumed_effect_may_have_come(h, suit->reference)) return true;
    const struct date latest = day_range_latest_pay_by(h, suit);
    if (unknown_days_lack_pay_by(h, suit->reference))
        return latest.year == 0 || date_to_days(latest) > b->restart.day;
    /* Even a dated instalment is not overdue while the decision may lack effect. */
    return (unknown_days_of(h, suit->reference) & UNKNOWN_EFFECT) &&
           day_range_of_effect(h, suit).latest.year == 0;
}

/* --- which days are unknown ------------------------------------------------------------------- */

/* Without services, from which it would be calculated, an enforcement shows a missing effect. */
static bool lacks_day_of_effect(const struct loan_history *h, const char *suit)
{
    if (LAST(ON(EFFECTIVE)) != NULL || suit_appeal_is_pending(h, suit)) return false;
    if (suit_event_ending_without_judgment(h, suit) != NULL) return false;
    if (find_undated_step(h, suit, ON(EFFECTIVE)) != NULL) return true;
    return LAST(ON_ENFORCING) != NULL && LAST(ON(DECISION_SERVED) | ON(FINAL_SERVED)) == NULL;
}

static bool lacks_day_of_appeal_decision(const struct loan_history *h, const char *suit)
{
    return find_undated_step(h, suit, ON(APPEAL_DECIDED)) != NULL &&
           LAST(ON(APPEAL_DECIDED)) == NULL;
}

/* An operative part has its own days (unknown_days_lack_time_to_pay). */
static bool lacks_period_without_orders(const struct loan_history *h, const char *suit)
{
    const struct operative_part *part = loan_history_suit_by_reference(h, suit)->part;
    const struct loan_event     *decision = LAST(ON_FIRST_DECISION), *effect = LAST(ON(EFFECTIVE));
    if (part != NULL && !part->is_stand_in) return false;
    if (decision != NULL && decision->has_number) return false;
    if (effect != NULL) return effect->until.year == 0;
    return part != NULL && LAST(ON(DECISION_SERVED) | ON(FINAL_SERVED)) != NULL &&
           unknown_days_stated_pay_by(h, suit).year == 0;
}

/* The reminder then assumes the longest time that the law allows, but a court may set less. */
bool unknown_days_lack_end_of_freeze(const struct loan_history *h, const struct loan_event *freeze)
{
    if (freeze->kind != EVENT_PRESERVED || freeze->until.year != 0) return false;
    if (!suit_reference_is_imported(loan_event_text_as_c_string(freeze->suit))) return false;
    POOL_EACH(e, h->events)
        if (e != freeze && loan_event_kind_is_in(e, ON(PRESERVED) | ON(RELEASED)) &&
            bytes_eq(e->asset, freeze->asset) &&
            loan_event_days_since_1970(e) >= loan_event_days_since_1970(freeze))
            return false;
    return true;
}

static bool lacks_end_of_freeze(const struct loan_history *h, const char *suit)
{
    if (!suit_reference_is_imported(suit)) return false;
    POOL_EACH(remark, h->remarks)
        if (bytes_equal_c_string(remark->suit, suit) && unknown_days_is_open_freeze(h, remark))
            return true;
    POOL_EACH(e, h->events)
        if (bytes_equal_c_string(e->suit, suit) && unknown_days_lack_end_of_freeze(h, e))
            return true;
    return false;
}

unsigned unknown_days_of(const struct loan_history *h, const char *suit)
{
    unsigned days = unknown_days_lack_time_to_pay(h, suit) ? UNKNOWN_PAY_BY : 0;
    if (!may_lack_any_day(h, suit)) return days;
    const struct loan_event *step = LAST(ON_ENFORCING);
    if (is_undated(LAST(ON(FILED)))) days |= UNKNOWN_FILING;
    if (is_undated(LAST(ON(FILED) | ON(ACCEPTED)))) days |= UNKNOWN_ACCEPTANCE;
    if (lacks_day_of_effect(h, suit)) days |= UNKNOWN_EFFECT;
    const bool is_decided = (days & UNKNOWN_EFFECT) || LAST(ON(EFFECTIVE)) != NULL ||
                            unknown_days_hide_decision(h, suit);
    if (is_decided && LAST(ON_FIRST_DECISION) == NULL &&
        suit_summarise_decision(h, suit).on.year == 0)
        days |= UNKNOWN_DECISION;
    if (lacks_day_of_appeal_decision(h, suit)) days |= UNKNOWN_DECISION;
    if (lacks_period_without_orders(h, suit)) days |= UNKNOWN_PAY_BY;
    if (is_undated(LAST(ON(ENFORCEMENT)))) days |= UNKNOWN_APPLICATION;
    if (is_undated(step) && step->kind == EVENT_ENFORCEMENT_ENDED) days |= UNKNOWN_END;
    if (lacks_end_of_freeze(h, suit)) days |= UNKNOWN_FREEZE_END;
    return days;
}

static bool has_dated_enforcement_number(const struct loan_history *h, const char *suit)
{
    bool is_newest_dated = false;
    POOL_EACH(e, h->enforcement_steps)
        if (e->kind == EVENT_ENFORCEMENT_NUMBERED && bytes_equal_c_string(e->suit, suit))
            is_newest_dated = date_is_known(e->on);
    return is_newest_dated;
}

unsigned unknown_days_needed(const struct loan_history *h, const char *suit)
{
    const struct suit_in_history *own = loan_history_suit_by_reference(h, suit);
    unsigned                      days = may_lack_any_day(h, suit) ? unknown_days_of(h, suit) : 0;
    if (days == 0 || own->paid_on.year != 0 || suit_event_ending_without_judgment(h, suit) != NULL)
        return 0;
    const struct loan_event *step = LAST(ON_ENFORCING);
    const bool has_no_limit = loan_event_has_choice_value(step, ENFORCEMENT_END_NO_ASSETS);
    const bool sum_needs_pay_by =
        debt_stop_has_cause(own, STOP_PAY_BY_UNKNOWN) || unknown_days_defer_delay_interest(h, own);
    if (h->notes.n == 0) days &= ~(unsigned)UNKNOWN_FILING;
    if (own->is_end_unknown || suit_has_known_decision(h, suit))
        days &= ~(unsigned)UNKNOWN_ACCEPTANCE;
    /* Once an application is withdrawn, the time to apply again runs from its day. */
    const bool is_running = loan_event_kind_is_in(step, ON(ENFORCEMENT));
    if (has_no_limit || (is_running && has_dated_enforcement_number(h, suit)))
        days &= ~(unsigned)UNKNOWN_APPLICATION;
    if ((has_no_limit || is_running) && !sum_needs_pay_by) days &= ~(unsigned)UNKNOWN_PAY_BY;
    return days;
}

const char *unknown_days_label(unsigned days)
{
    static const char *const labels[] = {"起诉日",     "立案日",         "裁判日",
                                         "生效日",     "履行期限届满日", "申请执行日",
                                         "执行结束日", "查封到期日"};
    assert(days != 0);
    return labels[__builtin_ctz(days)];
}

#define ON_STEPS_BEFORE_EFFECT                                                                     \
    (ON(FILED) | ON(ACCEPTED) | ON(DECIDED) | ON(DECISION_SERVED) | ON(SETTLEMENT_SERVED) |        \
     ON(APPEAL_DECIDED) | ON(FINAL_SERVED))

static struct date later_of_known(struct date a, struct date b)
{
    return days_since_1970_or_zero(a) > days_since_1970_or_zero(b) ? a : b;
}

static struct date earlier_of_known(struct date a, struct date b)
{
    if (a.year == 0 || b.year == 0) return a.year == 0 ? b : a;
    return date_to_days(a) < date_to_days(b) ? a : b;
}

/* A case number begins with the year in which the court registered the case. */
static struct day_range year_of_case_number(const char *number)
{
    const char *digits = number + strcspn(number, "0123456789");
    if (strspn(digits, "0123456789") != strlen("2024")) return (struct day_range){0};
    const int              year = (int)strtol(digits, NULL, 10);
    const struct day_range whole = {{year, 1, 1}, {year, 12, 31}};
    return input_date_is_in_accepted_years(whole.earliest) ? whole : (struct day_range){0};
}

/* --- the time to pay -------------------------------------------------------------------------- */

/* A step of unknown day was imported as past, and nothing was entered for the suit before that. */
static struct date day_of_import_at_the_latest(const struct loan_history    *h,
                                               const struct suit_in_history *suit)
{
    return suit->entries.n == 0 ? h->day : date_in_beijing(suit->entries.all[0].entered.at);
}

/* A court enforces only after the time to pay has ended. LAW 民事诉讼法#250 */
static struct date day_enforcement_had_begun(const struct loan_history    *h,
                                             const struct suit_in_history *suit)
{
    struct date first = {0};
    POOL_EACH(e, h->events)
        if (loan_event_kind_is_in(e, ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED)) &&
            bytes_equal_c_string(e->suit, suit->reference))
            first = earlier_of_known(first, e->on.year != 0 ? e->on
                                                            : day_of_import_at_the_latest(h, suit));
    if (first.year == 0) return first;
    POOL_EACH(e, h->enforcement_steps) {
        if (!bytes_equal_c_string(e->suit, suit->reference)) continue;
        first = earlier_of_known(first, e->on);
        if (e->kind == EVENT_ENFORCEMENT_NUMBERED)
            first = earlier_of_known(
                first, year_of_case_number(loan_event_text_as_c_string(e->code)).latest);
    }
    return first;
}

/* Delay interest in a balance shows that the debt was overdue. So does a reviewer's answer to the
 * stop with which earlier releases asked just that. */
static struct date day_balance_was_overdue(const struct suit_in_history *suit)
{
    static const struct debt_stop asked = {STOP_PAY_BY_UNKNOWN, .source = ""};
    POOL_EACH(r, suit->judged.terms.restarts)
        if (r->balances[OWED_DELAY_INTEREST] > 0 || debt_stop_is_answered(suit, &asked))
            return date_of_days(r->day);
    return (struct date){0};
}

struct date day_range_latest_pay_by(const struct loan_history    *h,
                                    const struct suit_in_history *suit)
{
    return earlier_of_known(day_enforcement_had_begun(h, suit), day_balance_was_overdue(suit));
}

struct date day_range_earliest_pay_by(const struct loan_history    *h,
                                      const struct suit_in_history *suit)
{
    const struct judgment_debt_terms *terms = &suit->judged.terms;
    const struct date                 effect = day_range_of_effect(h, suit).earliest;
    const int                         days = staff_entered_days_to_pay(suit);
    if (unknown_days_lack_time_to_pay(h, suit->reference)) return effect;
    if (terms->instalments_n > 0)
        return later_of_known(effect, date_of_days(terms->instalments[0].day));
    return effect.year == 0 || days <= 0 ? effect : date_of_days(date_to_days(effect) + days);
}

/* --- the effect, and freezes ------------------------------------------------------------------ */

/* A small claim and a 调解书 can take effect on the day of the decision, so no period for appeal
 * is added. LAW 民事诉讼法#100, LAW 民事诉讼法#165 */
struct day_range day_range_of_effect(const struct loan_history    *h,
                                     const struct suit_in_history *suit)
{
    struct day_range range = {year_of_case_number(suit->case_number).earliest,
                              earlier_of_known(unknown_days_stated_pay_by(h, suit->reference),
                                               day_range_latest_pay_by(h, suit))};
    POOL_EACH(e, h->events)
        if (loan_event_kind_is_in(e, ON_STEPS_BEFORE_EFFECT) &&
            bytes_equal_c_string(e->suit, suit->reference))
            range.earliest = later_of_known(range.earliest, e->on);
    return range;
}

/* A freeze may precede its suit by the time that the bank then has to sue. LAW 民事诉讼法#104 */
struct date day_range_earliest_freeze(const struct loan_history    *h,
                                      const struct suit_in_history *suit)
{
    struct date filed = loan_event_date(suit_last_event_of_kinds(h, suit->reference, ON(FILED)));
    if (filed.year == 0) filed = year_of_case_number(suit->case_number).earliest;
    if (filed.year == 0) return filed;
    return date_of_days(date_to_days(filed) -
                        deadline_length_in_days(LAST_DAY_SUE, DOMICILE_MAINLAND));
}
