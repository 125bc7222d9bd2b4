/* Determines a suit's defendants and the day on which its judgment takes effect. */
#include "litigation/deadline/loan_timeline.h"

struct party_defendant_status defendant_status_of_party_in_suit(const struct timeline_suit *s,
                                                                uint32_t                    party)
{
    struct party_defendant_status naming = {.since = NO_DAY};
    for (const struct past_event *e = s->first_event; e != NULL; e = e->next_of_suit) {
        if (e->kind == EVENT_DROPPED && e->party == party) naming.is_defendant = false;
        if (e->kind == EVENT_FILED ? entity_id_set_has(e->parties, party)
                                   : e->kind == EVENT_JOINED && e->party == party)
            naming = (struct party_defendant_status){earlier_day(naming.since, e->on), true};
    }
    return naming;
}

/* Returns the day on which the party was last served, or NO_DAY if the party was not served. */
static int32_t day_of_service(const struct timeline_suit *s, enum loan_event_kind kind,
                              uint32_t party)
{
    int32_t day = NO_DAY;
    for (const struct past_event *e = s->first_event; e != NULL; e = e->next_of_suit)
        if (e->kind == kind && e->party == party) day = e->on;
    return day;
}

enum domicile domicile_of_party_in_suit(const struct timeline_suit *s, uint32_t party)
{
    enum domicile domicile = DOMICILE_UNSTATED;
    for (const struct past_event *e = s->first_event; e != NULL; e = e->next_of_suit)
        if (event_has_kind_in(e, ON(ABROAD) | ON(MAINLAND)) && e->party == party)
            domicile = e->kind == EVENT_ABROAD ? DOMICILE_ABROAD : DOMICILE_MAINLAND;
    return domicile;
}

/* The last day on which any party was served with the decision, and the latest end of any party's
 * appeal period, not yet moved to a working day. Both are NO_DAY if any party was not served. */
struct latest_service_dates {
    int32_t last_served_on, last_appeal_deadline;
};

static void update_latest_service_dates(const struct timeline_suit *s, enum loan_event_kind kind,
                                        uint32_t party, struct latest_service_dates *latest)
{
    const int32_t day = day_of_service(s, kind, party);
    const int days = deadline_length_in_days(LAST_DAY_APPEAL, domicile_of_party_in_suit(s, party));
    latest->last_served_on = later_day(latest->last_served_on, day);
    latest->last_appeal_deadline =
        later_day(latest->last_appeal_deadline, day == NO_DAY ? NO_DAY : day + days);
}

static struct latest_service_dates latest_service_dates_of_all_parties(
    const struct loan_timeline *c, const struct timeline_suit *s, enum loan_event_kind kind)
{
    struct latest_service_dates latest = {INT32_MIN, INT32_MIN};
    update_latest_service_dates(s, kind, c->bank, &latest);
    for (const struct past_event *e = s->first_event; e != NULL && latest.last_served_on != NO_DAY;
         e = e->next_of_suit) {
        const uint32_t *parties = e->kind == EVENT_JOINED ? &e->party : e->parties.ids;
        const size_t    n = e->kind == EVENT_JOINED ? 1 : e->parties.n;
        for (size_t i = 0; i < n; i++)
            if (defendant_status_of_party_in_suit(s, parties[i]).is_defendant)
                update_latest_service_dates(s, kind, parties[i], &latest);
    }
    return latest;
}

/* Returns the day from which no appeal remains, or NO_DAY while one does. LAW 民事诉讼法#180 */
static int32_t day_appeals_ended(const struct timeline_suit *s)
{
    bool    is_served = false;
    int32_t ended = INT32_MIN;
    for (const struct past_event *e = s->first_event; e != NULL; e = e->next_of_suit) {
        is_served |= e->kind == EVENT_DECISION_SERVED;
        if (e->kind == EVENT_APPEAL_DECIDED && e->choice != APPEAL_REMANDED) return NO_DAY;
        if (e->kind != EVENT_APPEALED || !is_served) continue;
        const int32_t withdrawn = day_of_service(s, EVENT_APPEAL_WITHDRAWN, e->party);
        ended = later_day(ended, withdrawn < e->on ? NO_DAY : withdrawn);
    }
    return ended;
}

/* Computes the effective day from the service dates, for when the court has not reported it.
 * LAW 民事诉讼法#165: a small claim cannot be appealed.
 * LAW 民事诉讼法#182: a judgment on appeal is final. */
static int32_t compute_judgment_effective_day(const struct loan_timeline *c,
                                              const struct timeline_suit *s)
{
    const int32_t final =
        latest_service_dates_of_all_parties(c, s, EVENT_FINAL_SERVED).last_served_on;
    if (final != NO_DAY) return final;
    const struct latest_service_dates latest =
        latest_service_dates_of_all_parties(c, s, EVENT_DECISION_SERVED);
    if (latest.last_served_on == NO_DAY || s->procedure == PROCEDURE_TYPE_SMALL_CLAIM)
        return latest.last_served_on;
    return later_day(day_appeals_ended(s),
                     working_day_on_or_after(&c->calendar, latest.last_appeal_deadline) + 1);
}

/* Creates the event "the judgment takes effect" for a suit, including the deadline for paying the
 * judgment. */
struct past_event make_event_for_judgment_taking_effect(const struct loan_timeline *c,
                                                        const struct timeline_suit *s)
{
    const struct past_event *reported = NULL;
    int                      days_to_pay = 0;
    for (const struct past_event *e = s->first_event; e != NULL; e = e->next_of_suit) {
        if (e->kind == EVENT_EFFECTIVE && reported == NULL) reported = e;
        if (event_has_kind_in(e, ON(FILED) | ON(DECIDED))) days_to_pay = e->period_length;
    }
    const int32_t on = reported != NULL ? reported->on : compute_judgment_effective_day(c, s);
    int32_t       until = on;
    if (on != NO_DAY && days_to_pay > 0)
        until = working_day_on_or_after(&c->calendar, on + days_to_pay);
    if (reported != NULL && reported->until != NO_DAY) until = reported->until;
    return (struct past_event){
        .kind = EVENT_IN_FORCE, .on = on, .until = until, .suit = s->filed->suit};
}
