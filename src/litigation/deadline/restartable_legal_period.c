#include "litigation/deadline/restartable_legal_period.h"

#include "litigation/deadline/deadline_rule.h"

/* After an obstacle has suspended a limitation period, six more months remain. LAW 民法典#194 */
enum { MONTHS_AFTER_OBSTACLE = 6 };
#define ON_RENEWAL (ON(DEMAND) | ON(PAID) | ON(PROMISED) | ON(APPLIED) | ON(CLAIMED))

struct restartable_period_state {
    const struct loan_timeline              *timeline;
    struct start_of_restartable_legal_period start;
    int                                      months;
    int32_t                                  restarted_on, safe_end, latest_possible_end;
    /* The id of a pending suit that may prevent the legal period from expiring; 0 if there is
     * none. */
    uint32_t                                 pending_suit;
    /* An 执行和解 was made, and no timely application for resumption has followed it. */
    bool                                     is_agreement_standing;
};

static bool is_event_within_legal_period(const struct restartable_period_state *r,
                                         const struct past_event               *e)
{
    return r->pending_suit != 0 || e->on <= r->latest_possible_end;
}

static void extend_period_end_as_all_courts_allow(struct restartable_period_state *r,
                                                  const struct past_event *e, int32_t restart_day)
{
    if (e->on > r->safe_end) return;
    const int32_t end = period_end_after_months(&r->timeline->calendar, restart_day, r->months);
    if (end <= r->safe_end) return;
    r->safe_end = end;
    r->restarted_on = restart_day;
}

static void extend_period_end_as_some_courts_allow(struct restartable_period_state *r,
                                                   int32_t                          restart_day)
{
    r->latest_possible_end =
        later_day(r->latest_possible_end,
                  period_end_after_months(&r->timeline->calendar, restart_day, r->months));
}

/* Unlike a renewal, this may bring the safe end forward. */
static void set_safe_end_from(struct restartable_period_state *r, int32_t restart_day)
{
    r->safe_end = period_end_after_months(&r->timeline->calendar, restart_day, r->months);
    r->restarted_on = restart_day;
}

static int32_t last_day_of_plan(const struct past_event *e)
{
    return e->until == NO_DAY ? e->on : later_day(e->on, e->until);
}

static bool legal_period_applies_to_party(const struct restartable_period_state *r, uint32_t party)
{
    if (r->start.guarantor != 0) return party == r->start.guarantor;
    return timeline_party_is_borrower(r->timeline, party);
}

/* LAW 民法典#195: a demand, payment, promise or application restarts the period. */
static void restart_legal_period_after_event(struct restartable_period_state *r,
                                             const struct past_event         *e)
{
    const bool    is_own = legal_period_applies_to_party(r, e->party),
                  is_promise = e->kind == EVENT_PROMISED;
    const int32_t planned = is_promise ? last_day_of_plan(e) : e->on;
    if (is_own && (e->kind != EVENT_DEMAND || e->is_delivered))
        extend_period_end_as_all_courts_allow(r, e,
                                              r->start.code == LAST_DAY_ENFORCE ? planned : e->on);
    if (is_event_within_legal_period(r, e) || (is_own && is_promise))
        extend_period_end_as_some_courts_allow(r, planned);
}

static void apply_event_to_limitation_period(struct restartable_period_state *r,
                                             const struct past_event         *e)
{
    if (event_has_kind_in(e, ON_RENEWAL)) {
        if (event_applies_to_note(e, r->start.note)) restart_legal_period_after_event(r, e);
    } else if (event_has_kind_in(e, ON_END_OF_SUIT) && e->suit == r->pending_suit) {
        r->pending_suit = 0;
        extend_period_end_as_some_courts_allow(r, e->on);
    } else if (event_has_kind_in(e, ON(SERVED) | ON(FILED) | ON(ACCEPTED)) &&
               timeline_suit_covers_note(timeline_suit_by_id(r->timeline, e->suit),
                                         r->start.note)) {
        const bool is_own_service =
            e->kind == EVENT_SERVED && legal_period_applies_to_party(r, e->party);
        if (is_own_service) extend_period_end_as_all_courts_allow(r, e, e->on);
        if (!is_event_within_legal_period(r, e)) return;
        if (is_own_service) extend_period_end_as_some_courts_allow(r, e->on);
        if (e->kind != EVENT_SERVED) r->pending_suit = e->suit;
    }
}

/* A resumption uses up what an agreement or an enforcement without assets had allowed. */
static void apply_application_for_enforcement(struct restartable_period_state *r,
                                              const struct past_event         *e)
{
    if (e->on <= r->safe_end && (r->safe_end == NO_DAY || r->is_agreement_standing))
        set_safe_end_from(r, e->on);
    extend_period_end_as_all_courts_allow(r, e, e->on);
    if (!is_event_within_legal_period(r, e)) return;
    r->pending_suit = e->suit;
    r->is_agreement_standing = false;
}

/* LAW 民诉解释#466 执行和解规定#10: the period runs anew from the agreement's last day. */
static void apply_enforcement_agreement(struct restartable_period_state *r,
                                        const struct past_event         *e)
{
    set_safe_end_from(r, last_day_of_plan(e));
    extend_period_end_as_some_courts_allow(r, last_day_of_plan(e));
    r->is_agreement_standing = true;
}

/* LAW 民诉解释#517 #518: no period binds the application that follows an enforcement without
 * assets, but one binds the application that follows a withdrawal. */
static void apply_end_of_enforcement(struct restartable_period_state *r, const struct past_event *e)
{
    if (e->choice == ENFORCEMENT_END_NO_ASSETS) r->safe_end = r->latest_possible_end = NO_DAY;
    else if (r->safe_end == NO_DAY) set_safe_end_from(r, e->on);
    if (r->pending_suit != 0) extend_period_end_as_some_courts_allow(r, e->on);
    r->pending_suit = 0;
}

static void apply_event_to_enforcement_period(struct restartable_period_state *r,
                                              const struct past_event         *e)
{
    if (event_has_kind_in(e, ON_RENEWAL) &&
        (e->note == 0 ||
         timeline_suit_covers_note(timeline_suit_by_id(r->timeline, r->start.suit), e->note)))
        restart_legal_period_after_event(r, e);
    if (e->suit != r->start.suit) return;
    if (e->kind == EVENT_ENFORCEMENT) apply_application_for_enforcement(r, e);
    if (e->kind == EVENT_ENFORCEMENT_AGREED) apply_enforcement_agreement(r, e);
    if (e->kind == EVENT_ENFORCEMENT_ENDED) apply_end_of_enforcement(r, e);
}

struct unevaluated_deadline restartable_period_compute(
    const struct loan_timeline *c, struct start_of_restartable_legal_period start)
{
    const int                       months = deadline_rules[start.code].months[0];
    struct restartable_period_state r = {
        .timeline = c,
        .start = start,
        .months = months,
        .restarted_on = start.safe_start,
        .safe_end = period_end_after_months(&c->calendar, start.safe_start, months),
        .latest_possible_end = period_end_after_months(&c->calendar, start.latest_start, months)};
    for (const struct past_event *e = c->events; e < c->events + c->events_n; e++) {
        if (e->kind == EVENT_OBSTACLE && is_event_within_legal_period(&r, e))
            r.latest_possible_end =
                later_day(r.latest_possible_end,
                          period_end_after_months(&c->calendar, e->until, MONTHS_AFTER_OBSTACLE));
        else if (start.code == LAST_DAY_ENFORCE) apply_event_to_enforcement_period(&r, e);
        else apply_event_to_limitation_period(&r, e);
    }
    return (struct unevaluated_deadline){
        .code = start.code,
        .note = start.note,
        .party = start.guarantor,
        .suit = start.suit != 0 ? start.suit : r.pending_suit,
        .from = r.restarted_on,
        .safe_end = r.safe_end,
        .latest_end = r.pending_suit != 0 ? NO_DAY : r.latest_possible_end,
        .is_suspended_by_suit = r.pending_suit != 0 && !r.is_agreement_standing};
}
