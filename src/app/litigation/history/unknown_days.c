#include "app/litigation/history/unknown_days.h"

#include "app/litigation/history/confirmed_balance.h"
#include "app/litigation/history/day_range.h"
#include "app/litigation/history/presumed_effect.h"
#include "app/litigation/history/stopped_debt.h"
#include "app/litigation/history/suit_judgment_state.h"
#include "app/litigation/history/suit_progress.h"
#include "litigation/judged/appeal_paper.h"

#define ON_DECISION  (ON(DECIDED) | ON(SETTLEMENT_SERVED))
#define ON_ENFORCING (ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED))
#define LAST(kinds)  suit_last_event_of_kinds(h, suit, kinds)

/* --- events without a day --------------------------------------------------------------------- */

static bool is_undated(const struct loan_event *e)
{
    return e != NULL && e->on.year == 0;
}

void unknown_days_mark_event(struct loan_event *event)
{
    event->place = event->on;
    event->on = (struct date){0};
    if (event->code.n == 0) event->code = BYTES_LIT(UNKNOWN_DAY_CODE);
}

bool unknown_days_is_remark(const struct loan_event *event)
{
    if (!is_undated(event)) return false;
    if (event->kind == EVENT_PRESERVED) return event->until.year == 0;
    return loan_event_kind_is_in(event, ON_DECISION | ON(APPEAL_DECIDED) | ON(EFFECTIVE));
}

/* The import enters the steps in their order, and a correction takes its entry's place. */
static bool must_move_to(const struct loan_event *e, const struct loan_event *other)
{
    const int32_t later = loan_event_days_since_1970(other) - loan_event_days_since_1970(e);
    const bool    is_same = other->kind == e->kind && bytes_eq(other->asset, e->asset);
    if (!bytes_eq(other->suit, e->suit)) return false;
    if (!is_same && other->asset.n + e->asset.n > 0) return false;
    if (other >= e)
        return later < 0 && (is_same || loan_event_kind_is_in(e, ON(FILED) | ON(ACCEPTED)));
    /* An application restarts a period, so it goes back to the day of effect, its earliest day. */
    return later > 0 || (e->kind == EVENT_ENFORCEMENT && other->kind == EVENT_EFFECTIVE);
}

void unknown_days_place_events(struct loan_history *h)
{
    POOL_EACH(e, h->events) {
        if (!is_undated(e)) continue;
        POOL_EACH(other, h->events)
            if (must_move_to(e, other)) e->place = date_of_days(loan_event_days_since_1970(other));
    }
}

/* Returns the suit's decision or effect that has no day, or NULL. A remand voids both. */
static const struct loan_event *find_undated_step(const struct loan_history *h, const char *suit,
                                                  loan_event_set kinds)
{
    POOL_EACH(remark, h->remarks)
        if (is_undated(remark) && loan_event_kind_is_in(remark, kinds) &&
            bytes_equal_c_string(remark->suit, suit))
            return loan_history_suit_by_reference(h, suit)->course.remanded_on.year == 0 ? remark
                                                                                         : NULL;
    return NULL;
}

bool unknown_days_hide_decision(const struct loan_history *h, const char *suit)
{
    if (!suit_reference_is_imported(suit) || LAST(ON_DECISION) != NULL) return false;
    return find_undated_step(h, suit, ON_DECISION | ON(EFFECTIVE)) != NULL ||
           LAST(ON(EFFECTIVE)) != NULL;
}

bool unknown_days_hide_settlement(const struct loan_history *h, const char *suit)
{
    return find_undated_step(h, suit, ON(SETTLEMENT_SERVED)) != NULL;
}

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

/* The entered days are the first judgment's, and the appeal's paper does not uphold it. */
static bool are_days_overtaken(const struct loan_history *h, const struct suit_in_history *suit)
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
    if (are_days_overtaken(h, own)) return true;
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
    if (are_days_overtaken(h, loan_history_suit_by_reference(h, suit)))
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
    const struct loan_event     *decision = LAST(ON_DECISION), *effect = LAST(ON(EFFECTIVE));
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
    if (is_decided && LAST(ON_DECISION) == NULL && suit_summarise_decision(h, suit).on.year == 0)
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

/* --- stopping the sums that need an unknown day ----------------------------------------------- */

/* Delay interest may run from any day after the effect. A debt that is paid even with the most of
 * it is paid in any case. */
static void stop_for_time_to_pay(struct loan_history *h, struct suit_in_history *suit)
{
    struct loan_debt debt;
    if (stopped_debt_ignoring_stops(h, suit->reference, h->day, &debt) != GZ_OK ||
        debt.sums.total == 0 || debt.effective_on.year == 0)
        return;
    if (debt.is_in_force)
        debt_stop_add(h, suit,
                      (struct debt_stop){STOP_PAY_BY_UNKNOWN, debt.effective_on, STOP_SOURCE_DAYS,
                                         unknown_days_pay_by_advice(h, suit->reference)});
    else if (h->look_again.year == 0 ||
             date_to_days(debt.effective_on) < date_to_days(h->look_again))
        h->look_again = debt.effective_on;
}

/* A sum that leaves out delay interest is the least that is owed, so paying it settles nothing. */
static void stop_if_least_sum_is_paid(struct loan_history *h, struct suit_in_history *suit)
{
    struct loan_debt debt;
    if (stopped_debt_ignoring_stops(h, suit->reference, h->day, &debt) != GZ_OK ||
        debt.sums.paid_on == OWED_NEVER || debt.is_enforced_with_shortfall)
        return;
    debt_stop_add(h, suit,
                  (struct debt_stop){STOP_PAY_BY_UNKNOWN, date_of_days(debt.sums.paid_on), "paid",
                                     .detail = "已计入的欠款已付清，但可能另有加倍利息。"
                                               "请补齐付款期限，或由复核人确认不影响欠款。"});
}

/* A balance is the debt whatever came before it, but the orders' interest may end with the effect.
 */
static bool sum_needs_day_of_effect(const struct suit_in_history *suit)
{
    const struct confirmed_balance *b = suit->judged.balance;
    if (b == NULL) return true;
    if (b->total == 0 || b->restart.interest != RESTART_AS_JUDGED) return false;
    return suit->part->interest_end != UNTIL_PAID && suit->part->interest_end != UNTIL_NAMED_DAY;
}

void unknown_days_stop_sum(struct loan_history *h, struct suit_in_history *suit)
{
    if ((unknown_days_of(h, suit->reference) & UNKNOWN_EFFECT) && sum_needs_day_of_effect(suit))
        debt_stop_add(
            h, suit,
            (struct debt_stop){STOP_EFFECT_UNKNOWN, .detail = "请登记或更正“判决或调解书生效”。"});
    else if (unknown_days_defer_delay_interest(h, suit)) stop_if_least_sum_is_paid(h, suit);
    else if (suit->judged.balance == NULL && unknown_days_lack_time_to_pay(h, suit->reference) &&
             !are_days_overtaken(h, suit))
        stop_for_time_to_pay(h, suit);
}
