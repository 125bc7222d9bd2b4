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
    const int32_t planned = is_promise && e->until != NO_DAY ? later_day(e->on, e->until) : e->on;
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

/* Applies an event to the period for applying for enforcement. LAW 民诉解释#517: if enforcement
 * found no assets, the bank may reapply without a time limit. */
static void apply_event_to_enforcement_period(struct restartable_period_state *r,
                                              const struct past_event         *e)
{
    if (event_has_kind_in(e, ON_RENEWAL) &&
        (e->note == 0 ||
         timeline_suit_covers_note(timeline_suit_by_id(r->timeline, r->start.suit), e->note)))
        restart_legal_period_after_event(r, e);
    if (e->suit != r->start.suit) return;
    if (e->kind == EVENT_ENFORCEMENT) {
        extend_period_end_as_all_courts_allow(r, e, e->on);
        if (is_event_within_legal_period(r, e)) r->pending_suit = e->suit;
    } else if (e->kind == EVENT_ENFORCEMENT_ENDED) {
        if (e->choice == ENFORCEMENT_END_NO_ASSETS) r->safe_end = r->latest_possible_end = NO_DAY;
        if (r->pending_suit != 0) extend_period_end_as_some_courts_allow(r, e->on);
        r->pending_suit = 0;
    }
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
    return (struct unevaluated_deadline){.code = start.code,
                                         .note = start.note,
                                         .party = start.guarantor,
                                         .suit = start.suit != 0 ? start.suit : r.pending_suit,
                                         .from = r.restarted_on,
                                         .safe_end = r.safe_end,
                                         .latest_end =
                                             r.pending_suit != 0 ? NO_DAY : r.latest_possible_end,
                                         .is_suspended_by_suit = r.pending_suit != 0};
}
