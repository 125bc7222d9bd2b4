#include "app/litigation/deadline/agreement_events.h"

#include <string.h>

#include "app/litigation/history/course/enforcement_measure.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/history/debt/plan_status.h"
#include "base/beijing.h"

/* An agreed offer has stored its last day with the borrower's promise. */
static struct date last_day_of_offer(const struct loan_history *h)
{
    struct date until = {0};
    POOL_EACH(e, h->events)
        if (e->kind == EVENT_PROMISED && e->party.n == 0 &&
            loan_event_days_since_1970(e) == h->plan.agreed_day)
            until = e->until;
    return until;
}

static struct loan_event event_of_measure(const struct loan_history    *h,
                                          const struct suit_in_history *suit,
                                          const struct loan_event      *measure)
{
    if (!enforcement_measure_concerns_borrower(h, measure))
        return (struct loan_event){EVENT_PROMISED, measure->on, measure->until,
                                   .party = measure->party};
    struct loan_event e = {EVENT_ENFORCEMENT_AGREED, measure->on, measure->until,
                           .suit = measure->suit, .record = measure->record};
    if (h->plan.agreed_day <= loan_event_days_since_1970(measure) &&
        enforcement_agreement_is_offer(h, suit, measure))
        e.until = last_day_of_offer(h);
    POOL_EACH(terms, suit->entries)
        if (judgment_entry_is_in_force(terms, ENTRY_IS_AGREEMENT) && terms->instalments.n > 0 &&
            date_to_days(terms->on) == loan_event_days_since_1970(measure)) {
            e.until = date_of_days(terms->instalments.all[terms->instalments.n - 1].day);
            e.record = terms->record;
        }
    return e;
}

/* A sheet has no day for its agreement. The earliest is that of the application which was the
 * newest when the sheet came. Returns that application, or NULL. */
static const struct loan_event *find_application_before_sheet(const struct suit_in_history *suit,
                                                              const struct loan_event_list *events)
{
    const struct loan_event *found = NULL;
    POOL_EACH(stop, suit->entries) {
        if (!judgment_entry_is_in_force(stop, ENTRY_IS_STOP) ||
            strcmp(stop->entered.reason, AGREEMENT_STOP) != 0)
            continue;
        POOL_EACH(e, *events)
            if (e->kind == EVENT_ENFORCEMENT && bytes_equal_c_string(e->suit, suit->reference) &&
                loan_event_days_since_1970(e) <= date_to_days(date_in_beijing(stop->entered.at)) &&
                loan_event_days_since_1970(e) >= loan_event_days_since_1970(found))
                found = e;
    }
    return found;
}

/* `course` has the suit's applications, and may be `out` itself. */
static void add_agreements_of_suit(const struct loan_history *h, const struct suit_in_history *suit,
                                   const struct loan_event_list *course,
                                   struct loan_event_list       *out)
{
    const struct bytes       reference = bytes_str(suit->reference);
    const struct loan_event *applied = find_application_before_sheet(suit, course);
    if (applied != NULL) {
        const struct loan_event e = {EVENT_ENFORCEMENT_AGREED, .suit = reference,
                                     .place = date_of_days(loan_event_days_since_1970(applied))};
        POOL_APPEND(&out->pool, *out, &e);
    }
    if (enforcement_agreement_is_offer(h, suit, NULL)) {
        const struct loan_event e = {EVENT_ENFORCEMENT_AGREED, date_of_days(h->plan.agreed_day),
                                     last_day_of_offer(h), .suit = reference};
        POOL_APPEND(&out->pool, *out, &e);
    }
    POOL_EACH(measure, h->enforcement_steps) {
        if (measure->kind != EVENT_MEASURE || measure->choice != MEASURE_AGREEMENT ||
            !bytes_eq(measure->suit, reference))
            continue;
        const struct loan_event e = event_of_measure(h, suit, measure);
        POOL_APPEND(&out->pool, *out, &e);
    }
}

void agreement_events_add(const struct loan_history *h, struct loan_event_list *events)
{
    POOL_EACH(suit, h->suits) add_agreements_of_suit(h, suit, events, events);
}

struct loan_event agreement_events_find_standing(const struct loan_history *h, const char *suit)
{
    DEFER(loan_event_list_fini) struct loan_event_list all = {0};
    struct loan_event                                  newest = {.kind = EVENT_UNKNOWN};
    int32_t day = loan_event_days_since_1970(suit_last_event_of_kinds(h, suit, ON(ENFORCEMENT)));
    add_agreements_of_suit(h, loan_history_suit_by_reference(h, suit), &h->events, &all);
    POOL_EACH(e, all)
        if (e->kind == EVENT_ENFORCEMENT_AGREED && loan_event_days_since_1970(e) >= day) {
            newest = *e;
            day = loan_event_days_since_1970(e);
        }
    return newest;
}
