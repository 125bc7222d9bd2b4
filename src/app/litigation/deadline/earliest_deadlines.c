#include "app/litigation/deadline/earliest_deadlines.h"

#include "app/litigation/deadline/agreement_events.h"
#include "app/litigation/history/course/presumed_effect.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/course/unknown_days.h"

#define ON_ENFORCING (ON(ENFORCEMENT) | ON(ENFORCEMENT_ENDED))

/* --- the events ------------------------------------------------------------------------------- */

/* A decision that counts as final ends the periods for appeal, so it waits for them. */
static bool may_still_be_appealed(const struct loan_history *h, const struct suit_in_history *suit,
                                  struct date day)
{
    const struct loan_event *served =
        suit_last_event_of_kinds(h, suit->reference, ON(DECISION_SERVED));
    if (served == NULL || day_range_of_effect(h, suit).latest.year != 0) return false;
    const int longest = deadline_length_in_days(LAST_DAY_APPEAL, DOMICILE_ABROAD);
    return date_to_days(day) <=
           date_to_days(period_end_moved_to_working_day(served->on, longest).date);
}

/* The effect stands after every other step. Only its last day for payment starts a period. */
static void add_effect(const struct loan_history *h, const struct suit_in_history *suit,
                       struct date day, struct loan_event_list *events)
{
    const struct date stated = unknown_days_stated_pay_by(h, suit->reference);
    const struct date first = stated.year != 0 ? stated : day_range_earliest_pay_by(h, suit);
    const bool is_applied_undated = unknown_days_of(h, suit->reference) & UNKNOWN_APPLICATION;
    POOL_EACH(e, *events)
        if (is_applied_undated && first.year != 0 && e->on.year == 0 &&
            loan_event_kind_is_in(e, ON_ENFORCING) &&
            bytes_equal_c_string(e->suit, suit->reference) &&
            date_to_days(first) < loan_event_days_since_1970(e))
            e->place = first;
    const struct loan_event *filed = suit_last_event_of_kinds(h, suit->reference, ON(FILED));
    const struct loan_event  effect = {
        EVENT_EFFECTIVE, day,
        first.year != 0 ? first : date_of_days(loan_event_days_since_1970(filed)),
        .suit = bytes_str(suit->reference)};
    if (filed != NULL) POOL_APPEND(&events->pool, *events, &effect);
}

/* The events may still carry the time to pay of a judgment that an appeal has not upheld. The
 * earliest possible time is none at all. */
static void drop_time_to_pay(const struct suit_in_history *suit, struct loan_event_list *events)
{
    POOL_EACH(e, *events) {
        if (!bytes_equal_c_string(e->suit, suit->reference)) continue;
        if (loan_event_kind_is_in(e, ON(FILED) | ON(DECIDED))) e->has_number = false;
        if (e->kind == EVENT_EFFECTIVE) e->until = (struct date){0};
    }
}

void earliest_deadlines_add_events(const struct loan_history *h, struct date day,
                                   struct loan_event_list *events)
{
    POOL_EACH(suit, h->suits) {
        const unsigned days = unknown_days_needed(h, suit->reference);
        if (unknown_days_lack_time_to_pay(h, suit->reference)) drop_time_to_pay(suit, events);
        const bool lacks_effect =
            (days & UNKNOWN_EFFECT) || presumed_effect_is_awaited(h, suit->reference);
        if (lacks_effect && !may_still_be_appealed(h, suit, day)) add_effect(h, suit, day, events);
        if (!(days & UNKNOWN_FREEZE_END)) continue;
        POOL_EACH(remark, h->remarks) {
            struct loan_event freeze = *remark;
            freeze.on = day_range_earliest_freeze(h, suit);
            if (freeze.on.year != 0 && bytes_equal_c_string(remark->suit, suit->reference) &&
                unknown_days_is_open_freeze(h, remark))
                POOL_APPEND(&events->pool, *events, &freeze);
        }
    }
}

/* --- the rows --------------------------------------------------------------------------------- */

/* A judgment that may not be final yet keeps the deadlines of its earliest possible effect. */
static unsigned days_in_doubt(const struct loan_history *h, const char *suit)
{
    return unknown_days_of(h, suit) | (presumed_effect_is_awaited(h, suit) ? UNKNOWN_EFFECT : 0);
}

static void mark_as_earliest(struct date day, struct deadline *row)
{
    const int32_t left = days_since_1970_or_zero(row->last) - days_since_1970_or_zero(day);
    row->from = row->latest = (struct date){0};
    if (row->last.year == 0) return;
    row->is_earliest = true;
    row->wording = deadline_wording_if_earliest(row->code);
    if (left >= 0 || row->state == DEADLINE_SUSPENDED_BY_SUIT) return;
    row->state = DEADLINE_DOUBTFUL;
    if (row->level != DEADLINE_QUIET) row->level = deadline_level_for_days_left(left);
}

static bool starts_at_undated_step(const struct loan_history *h, const struct deadline *row,
                                   enum loan_event_kind kind)
{
    POOL_EACH(e, h->events)
        if (e->kind == kind && e->on.year == 0 && bytes_equal_c_string(e->asset, row->asset) &&
            bytes_equal_c_string(e->suit, deadline_suit_reference(row)) &&
            loan_event_days_since_1970(e) == days_since_1970_or_zero(row->from))
            return true;
    return false;
}

static const struct deadline_wording renewal_with_assumed_end = {
    "renew", "续封（到期日待补）",
    .required_action = "立即对照裁定补齐查封到期日，并申请续行查封、冻结",
    .consequence = "查封、冻结失效，其他债权人的轮候保全生效",
    .legal_source = "保全规定18, 查封规定27, 民诉解释485"};

bool earliest_deadlines_is_end_assumed(const struct deadline *row)
{
    return row->wording == &renewal_with_assumed_end;
}

bool earliest_deadlines_lacks_end_of_freeze(const struct deadline *row)
{
    return row->code == LAST_DAY_RENEW && row->is_earliest && !row->waits_for_review;
}

static bool starts_at_freeze_without_end(const struct loan_history *h, const struct deadline *row)
{
    POOL_EACH(e, h->events)
        if (bytes_equal_c_string(e->asset, row->asset) && unknown_days_lack_end_of_freeze(h, e))
            return true;
    return false;
}

/* The law limits only a freeze's longest time, so it may have ended on any day since its start.
 * LAW 民诉解释#485 */
static void fall_due_at_start(struct date day, struct deadline *row)
{
    if (row->from.year != 0) row->last = row->from;
    row->level = deadline_level_for_days_left(days_since_1970_or_zero(row->last) -
                                              days_since_1970_or_zero(day));
    mark_as_earliest(day, row);
}

/* `latest` keeps the longest time, after which the freeze is certainly over. */
static void renew_from_start_of_freeze(struct date day, struct deadline *row)
{
    const struct deadline longest = *row;
    if (row->state != DEADLINE_EXPIRED) fall_due_at_start(day, row);
    row->from = longest.from;
    row->latest = longest.latest;
    row->wording = &renewal_with_assumed_end;
}

static void revise_renewal(const struct loan_history *h, struct date day, struct deadline *row)
{
    if (starts_at_freeze_without_end(h, row)) renew_from_start_of_freeze(day, row);
    if (starts_at_undated_step(h, row, EVENT_PRESERVED)) row->from = (struct date){0};
    POOL_EACH(remark, h->remarks) {
        if (!bytes_equal_c_string(remark->asset, row->asset)) continue;
        if (!unknown_days_is_open_freeze(h, remark)) continue;
        row->asset_suit = loan_event_text_as_c_string(remark->suit);
        fall_due_at_start(day, row);
    }
}

/* Returns false if nothing bounds the period's start, so that any last day might be too late. */
static bool revise_enforcement_period(const struct loan_history *h, struct date day,
                                      struct deadline *row)
{
    const struct suit_in_history *suit = loan_history_suit_by_reference(h, row->suit);
    const unsigned                days = days_in_doubt(h, row->suit);
    const bool              is_start_known = !(days & (UNKNOWN_EFFECT | UNKNOWN_PAY_BY)) ||
                                             unknown_days_stated_pay_by(h, row->suit).year != 0;
    const struct loan_event agreed = agreement_events_find_standing(h, row->suit);
    const bool              is_agreed = agreed.kind == EVENT_ENFORCEMENT_AGREED;
    const bool              is_course_known =
        is_agreed ? date_is_known(agreed.on) : is_start_known && !(days & UNKNOWN_APPLICATION);
    if (is_course_known && !(days & UNKNOWN_END)) return true;
    /* The application may seem late only because the period is counted from its earliest day. */
    if (loan_event_kind_is_in(suit_last_event_of_kinds(h, row->suit, ON_ENFORCING),
                              ON(ENFORCEMENT)) &&
        !is_agreed && row->state != DEADLINE_SUSPENDED_BY_SUIT) {
        row->state = DEADLINE_SUSPENDED_BY_SUIT;
        row->level = DEADLINE_QUIET;
    }
    const struct date from = row->from;
    mark_as_earliest(day, row);
    if (!(days & UNKNOWN_EFFECT)) row->from = from; /* the effect, or a dated step after it */
    if (is_start_known || !(days & UNKNOWN_EFFECT) || row->last.year == 0) return true;
    return day_range_earliest_pay_by(h, suit).year != 0 ||
           loan_event_date(suit_last_event_of_kinds(h, row->suit, ON(ENFORCEMENT))).year != 0;
}

/* This period runs from the effect itself. Returns false if it is certainly over or met. */
static bool revise_retrial_period(const struct loan_history *h, struct date day,
                                  struct deadline *row)
{
    const struct day_range effect =
        day_range_of_effect(h, loan_history_suit_by_reference(h, row->suit));
    if (effect.earliest.year == 0) return false;
    if (suit_last_event_of_kinds(h, row->suit, ON(RETRIAL_ASKED)) != NULL) return false;
    row->last = deadline_of_duty_started_on(LAST_DAY_RETRIAL, effect.earliest).date;
    mark_as_earliest(day, row);
    return effect.latest.year == 0 ||
           date_to_days(day) <=
               date_to_days(deadline_of_duty_started_on(LAST_DAY_RETRIAL, effect.latest).date);
}

/* A general guarantor's period runs from a vain enforcement. LAW 担保解释#28 */
static bool follows_undated_enforcement(const struct loan_history *h, const struct deadline *row)
{
    if (row->code != LAST_DAY_GUARANTOR_LIMITATION ||
        loan_history_party_by_key(h, row->party)->mode == GUARANTEE_MODE_JOINT)
        return false;
    POOL_EACH(e, h->events)
        if (loan_event_kind_is_in(e, ON_ENFORCING) && e->on.year == 0) return true;
    return false;
}

/* A default that the books do not date lies between the event's day and its `until`. */
static bool starts_at_undated_default(const struct loan_history *h, const struct deadline *row)
{
    POOL_EACH(e, h->events)
        if (e->kind == EVENT_MISSED && e->until.year != 0 &&
            bytes_equal_c_string(e->note, row->note) &&
            loan_event_days_since_1970(e) == days_since_1970_or_zero(row->from))
            return true;
    return false;
}

/* No right counts as lost before a filing whose day is unknown. */
static bool may_have_been_sued_in_time(const struct loan_history *h, struct date day,
                                       const struct deadline *row)
{
    const int32_t last = days_since_1970_or_zero(row->last);
    if (last == 0 || last >= date_to_days(day) || row->state == DEADLINE_SUSPENDED_BY_SUIT)
        return false;
    POOL_EACH(e, h->events)
        if (e->kind == EVENT_FILED && e->on.year == 0 && row->note[0] != 0 &&
            last < loan_event_days_since_1970(e))
            return true;
    return false;
}

static bool is_court_deadline_known(const struct loan_history *h, const struct deadline *row)
{
    const unsigned days = days_in_doubt(h, row->suit);
    if (row->code == LAST_DAY_SLOW) return !(days & UNKNOWN_APPLICATION);
    if (row->code == LAST_DAY_REFUND) return !(days & UNKNOWN_EFFECT);
    if (row->code == LAST_DAY_APPEAL_TRIAL)
        return !starts_at_undated_step(h, row, EVENT_APPEAL_ACCEPTED);
    return !(days & (UNKNOWN_ACCEPTANCE | UNKNOWN_DECISION | UNKNOWN_EFFECT));
}

/* Returns whether the row stays. */
static bool revise_row(const struct loan_history *h, struct date day, struct deadline *row)
{
    if (row->who == DEADLINE_OF_COURT) return is_court_deadline_known(h, row);
    if (row->code == LAST_DAY_ENFORCE) return revise_enforcement_period(h, day, row);
    const unsigned days = days_in_doubt(h, row->suit);
    if (row->code == LAST_DAY_PERFORM) {
        if (!(days & UNKNOWN_EFFECT)) return !(days & UNKNOWN_PAY_BY);
        row->from = (struct date){0};
        return unknown_days_stated_pay_by(h, row->suit).year != 0;
    }
    if (row->code == LAST_DAY_RETRIAL && (days & UNKNOWN_EFFECT))
        return revise_retrial_period(h, day, row);
    if (row->code == LAST_DAY_RENEW) revise_renewal(h, day, row);
    if (follows_undated_enforcement(h, row) || starts_at_undated_default(h, row))
        mark_as_earliest(day, row);
    return !may_have_been_sued_in_time(h, day, row);
}

void earliest_deadlines_revise_rows(const struct loan_history *h, struct date day,
                                    struct deadline_rows *rows)
{
    const size_t n = rows->n;
    rows->n = 0;
    for (size_t i = 0; i < n; i++) {
        struct deadline row = rows->all[i];
        if (!revise_row(h, day, &row)) continue;
        const bool has_moved =
            days_since_1970_or_zero(row.last) != days_since_1970_or_zero(rows->all[i].last);
        if (has_moved) (void)deadline_rows_insert(h, row, rows);
        else rows->all[rows->n++] = row;
    }
}
