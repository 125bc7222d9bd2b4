#include "app/litigation/history/unknown_days.h"

#include "app/litigation/history/confirmed_balance.h"
#include "app/litigation/history/paper_doubts.h"
#include "app/litigation/history/stopped_debt.h"
#include "app/litigation/history/suit_judgment_state.h"
#include "app/litigation/history/suit_progress.h"
#include "litigation/judged/appeal_paper.h"

#define ON_DECISION  (ON(DECIDED) | ON(SETTLEMENT_SERVED))
#define ON_ENFORCING (ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED))

static bool is_undated(const struct loan_event *e)
{
    return e != NULL && bytes_equal_c_string(e->code, UNKNOWN_DAY_CODE);
}

struct date unknown_days_event_date(const struct loan_event *e)
{
    return loan_event_date(is_undated(e) ? NULL : e);
}

struct date unknown_days_entry_date(const struct manual_entry *e)
{
    return strcmp(e->code, UNKNOWN_DAY_CODE) == 0 ? (struct date){0} : e->on;
}

struct date unknown_days_decision_date(const struct loan_history *h, const char *suit)
{
    return unknown_days_of(h, suit) & UNKNOWN_DECISION ? (struct date){0}
                                                       : suit_summarise_decision(h, suit).on;
}

bool unknown_days_is_placeholder(const struct loan_history *h, const char *suit,
                                 loan_event_set kinds, struct date day)
{
    POOL_EACH(e, h->events)
        if (is_undated(e) && loan_event_kind_is_in(e, kinds) &&
            bytes_equal_c_string(e->suit, suit) &&
            loan_event_days_since_1970(e) == days_since_1970_or_zero(day))
            return true;
    return false;
}

bool unknown_days_mark_event(const struct manual_entry *entry, struct loan_event *event)
{
    if (strcmp(entry->code, UNKNOWN_DAY_CODE) != 0) return false;
    event->code = BYTES_LIT(UNKNOWN_DAY_CODE);
    return event->kind == EVENT_PRESERVED
               ? event->until.year == 0
               : loan_event_kind_is_in(event, ON_DECISION | ON(EFFECTIVE));
}

/* The import enters the steps in their order, and a correction takes its entry's place.
 * An application restarts a period, so it goes back to the day of effect, its earliest day. */
static void place_undated_event(const struct loan_history *h, struct loan_event *e)
{
    POOL_EACH(other, h->events) {
        const int32_t later = loan_event_days_since_1970(other) - loan_event_days_since_1970(e);
        const bool    is_same = other->kind == e->kind && bytes_eq(other->asset, e->asset);
        if (!bytes_eq(other->suit, e->suit) || (!is_same && other->asset.n + e->asset.n > 0))
            continue;
        if (other < e
                ? later > 0 || (e->kind == EVENT_ENFORCEMENT && other->kind == EVENT_EFFECTIVE)
                : later < 0 && (is_same || loan_event_kind_is_in(e, ON(FILED) | ON(ACCEPTED))))
            e->on = other->on;
    }
}

void unknown_days_place_events(struct loan_history *h)
{
    POOL_EACH(e, h->events)
        if (is_undated(e)) place_undated_event(h, e);
    /* A 调解书 of an unknown day must not pass for a judgment. */
    POOL_EACH(e, h->remarks)
        POOL_EACH(suit, h->suits)
            if (e->kind == EVENT_SETTLEMENT_SERVED &&
                bytes_equal_c_string(e->suit, suit->reference) &&
                suit_last_event_of_kinds(h, suit->reference, ON_DECISION) == NULL)
                suit->course.mediated_on =
                    loan_event_date(suit_last_event_of_kinds(h, suit->reference, ON(EFFECTIVE)));
}

/* Returns the kinds of the suit's steps that are only remarks, without freezes entered since. */
static loan_event_set kinds_of_undated_remarks(const struct loan_history *h, const char *suit)
{
    loan_event_set kinds = 0;
    POOL_EACH(remark, h->remarks) {
        bool is_open = is_undated(remark) && bytes_equal_c_string(remark->suit, suit);
        POOL_EACH(e, h->events)
            is_open &= !loan_event_kind_is_in(e, ON(PRESERVED) | ON(RELEASED)) ||
                       !bytes_eq(e->asset, remark->asset);
        if (is_open) kinds |= ON_KIND(remark->kind);
    }
    return kinds;
}

#define LAST(kinds) suit_last_event_of_kinds(h, suit, kinds)

/* A released platform reports the day of effect as the last day if it knows no other. */
static bool is_last_day_stated(const struct loan_history *h, const char *suit)
{
    const struct loan_event *effect = LAST(ON(EFFECTIVE));
    const bool               has_court = loan_history_suit_by_reference(h, suit)->state[0] != 0;
    if (effect == NULL || effect->until.year == 0) return false;
    return !has_court || date_to_days(effect->until) > loan_event_days_since_1970(effect);
}

/* The entered days are the first judgment's, and the appeal's paper does not uphold it. */
static bool are_days_overtaken(const struct loan_history *h, const struct suit_in_history *suit)
{
    const struct docket_summary *course = &suit->course;
    if (paper_doubts_question_upholding(suit)) return true;
    return appeal_paper_unsettles_orders(course->appeal_paper_says, course->appeal_result) &&
           suit_lacks_appeal_result(h, suit->reference);
}

bool unknown_days_lack_time_to_pay(const struct loan_history *h, const char *suit)
{
    const struct suit_in_history *own = loan_history_suit_by_reference(h, suit);
    const struct operative_part  *part = own->part;
    if (part == NULL ? suit_reference_is_imported(suit) : part->is_stand_in) return false;
    if (part != NULL && awarded_sums_total(part->sums) + part->sums.fee == 0) return false;
    if (are_days_overtaken(h, own)) return true;
    if (staff_entered_days_to_pay(own) >= 0 || own->judged.terms.instalments_n > 0) return false;
    const struct loan_event *decided = LAST(ON(FILED) | ON(DECIDED));
    if (decided == NULL || decided->has_number) return false;
    return suit_has_known_decision(h, suit) && !is_last_day_stated(h, suit);
}

static bool may_lack_any_day(const struct loan_history *h, const char *suit)
{
    const bool has_part = loan_history_suit_by_reference(h, suit)->part != NULL;
    return suit_reference_is_imported(suit) || (suit_reference_is_entered(suit) && has_part);
}

unsigned unknown_days_of(const struct loan_history *h, const char *suit)
{
    const struct operative_part *part = loan_history_suit_by_reference(h, suit)->part;
    const unsigned time_to_pay = unknown_days_lack_time_to_pay(h, suit) ? UNKNOWN_PAY_BY : 0;
    if (!may_lack_any_day(h, suit)) return time_to_pay;
    const loan_event_set     hidden = kinds_of_undated_remarks(h, suit);
    const struct loan_event *decision = LAST(ON_DECISION), *effect = LAST(ON(EFFECTIVE)),
                            *step = LAST(ON_ENFORCING);
    const bool is_served = LAST(ON(DECISION_SERVED) | ON(FINAL_SERVED)) != NULL;
    const bool lacks_effect = effect == NULL && !suit_appeal_is_pending(h, suit) &&
                              ((hidden & ON(EFFECTIVE)) || (step != NULL && !is_served));
    const bool has_period = (part != NULL && !part->is_stand_in) ||
                            (decision != NULL && decision->has_number) ||
                            (effect != NULL && effect->until.year != 0);
    const bool is_decided = effect != NULL || lacks_effect || (hidden & ON_DECISION);
    return time_to_pay | (is_undated(LAST(ON(FILED))) ? UNKNOWN_FILING : 0) |
           (is_undated(LAST(ON(FILED) | ON(ACCEPTED))) ? UNKNOWN_ACCEPTANCE : 0) |
           (is_decided && decision == NULL ? UNKNOWN_DECISION : 0) |
           (lacks_effect ? UNKNOWN_EFFECT : 0) |
           (!has_period && (effect != NULL || (is_served && part != NULL)) ? UNKNOWN_PAY_BY : 0) |
           (is_undated(LAST(ON(ENFORCEMENT))) ? UNKNOWN_APPLICATION : 0) |
           (is_undated(step) && step->kind == EVENT_ENFORCEMENT_ENDED ? UNKNOWN_END : 0) |
           (hidden & ON(PRESERVED) ? UNKNOWN_FREEZE_END : 0);
}

unsigned unknown_days_needed(const struct loan_history *h, const char *suit)
{
    const struct suit_in_history *own = loan_history_suit_by_reference(h, suit);
    unsigned                      days = may_lack_any_day(h, suit) ? unknown_days_of(h, suit) : 0;
    if (days == 0 || own->paid_on.year != 0 || suit_event_ending_without_judgment(h, suit) != NULL)
        return 0;
    const struct loan_event *step = LAST(ON_ENFORCING);
    const bool has_no_limit = loan_event_has_choice_value(step, ENFORCEMENT_END_NO_ASSETS);
    if (h->notes.n == 0) days &= ~(unsigned)UNKNOWN_FILING;
    if (own->is_end_unknown || suit_has_known_decision(h, suit))
        days &= ~(unsigned)UNKNOWN_ACCEPTANCE;
    if (has_no_limit) days &= ~(unsigned)UNKNOWN_APPLICATION;
    if ((has_no_limit || loan_event_kind_is_in(step, ON(ENFORCEMENT))) &&
        !debt_stop_has_cause(own, STOP_PAY_BY_UNKNOWN))
        days &= ~(unsigned)UNKNOWN_PAY_BY;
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

/* Delay interest then runs from the balance's day, whenever the time to pay ended. */
static bool was_balance_overdue(const struct loan_history *h, const struct suit_in_history *suit)
{
    const struct debt_restart *r = &suit->judged.balance->restart;
    POOL_EACH(e, h->events)
        if (loan_event_kind_is_in(e, ON_ENFORCING) && !is_undated(e) &&
            bytes_equal_c_string(e->suit, suit->reference) &&
            loan_event_days_since_1970(e) <= r->day)
            return true;
    return r->balances[OWED_DELAY_INTEREST] > 0;
}

/* Delay interest may run from any day after the effect. A debt that is paid even with the most of
 * it is paid in any case. */
static void stop_for_time_to_pay(struct loan_history *h, struct suit_in_history *suit)
{
    struct loan_debt debt;
    if (stopped_debt_ignoring_stops(h, suit->reference, h->day, &debt) != GZ_OK ||
        debt.sums.total == 0 || debt.effective_on.year == 0)
        return;
    if (debt.is_in_force)
        debt_stop_add(
            h, suit,
            (struct debt_stop){STOP_PAY_BY_UNKNOWN, debt.effective_on, STOP_SOURCE_DAYS,
                               UNKNOWN_DAYS_TO_PAY_ADVICE,
                               .is_from_old_data = suit->part->outcome.mark == MARK_UNSTATED});
    else if (h->look_again.year == 0 ||
             date_to_days(debt.effective_on) < date_to_days(h->look_again))
        h->look_again = debt.effective_on;
}

void unknown_days_stop_sum(struct loan_history *h, struct suit_in_history *suit)
{
    const struct confirmed_balance *b = suit->judged.balance;
    const unsigned                  days = unknown_days_of(h, suit->reference);
    struct debt_stop stop = {.detail = "请在“期限”中登记或更正“判决或调解书生效”。"};
    if (b != NULL && b->total == 0) return;
    if (days & UNKNOWN_EFFECT) stop.cause = STOP_EFFECT_UNKNOWN;
    else if ((days & UNKNOWN_PAY_BY) && b != NULL && b->restart.has_delay &&
             !was_balance_overdue(h, suit))
        stop.cause = STOP_PAY_BY_UNKNOWN;
    if (stop.cause != STOP_NONE) debt_stop_add(h, suit, stop);
    else if (b == NULL && unknown_days_lack_time_to_pay(h, suit->reference) &&
             !are_days_overtaken(h, suit))
        stop_for_time_to_pay(h, suit);
}
