#include "app/litigation/history/property_auction.h"

#include "app/litigation/history/enforcement_measure.h"

static bool is_measure_on(const struct property *row, const struct loan_event *e)
{
    return e->kind == EVENT_MEASURE && identifier_list_contains(row->keys, e->asset);
}

const struct loan_event *property_auction_listing(const struct loan_history *h,
                                                  const struct property *row, struct date day)
{
    const struct loan_event *last = NULL;
    POOL_EACH(e, h->enforcement_steps)
        if (is_measure_on(row, e) && enforcement_measure_is_listing(e) &&
            days_since_1970_or_zero(enforcement_measure_first_day_of_proceeds(e)) <=
                days_since_1970_or_zero(day) &&
            loan_event_days_since_1970(e) >= loan_event_days_since_1970(last))
            last = e;
    return last;
}

static const struct loan_event *listing_of_outcome(const struct loan_history  *h,
                                                   const struct property_fact *fact)
{
    const struct property *row = case_property_find(h, fact->key);
    if (row == NULL || fact->outcome == AUCTION_ABSENT) return NULL;
    return property_auction_listing(h, row, fact->on);
}

const struct property_fact *property_auction_outcome(const struct loan_history *h,
                                                     const struct loan_event   *listing)
{
    const struct property_fact *last = NULL;
    if (h->property == NULL) return NULL;
    POOL_EACH(fact, h->property->facts)
        if (listing_of_outcome(h, fact) == listing) last = fact;
    return last;
}

/* The lifting has the listing's own day, so that it spares a second listing of the same thing. */
void property_auction_lift_unsold(struct loan_history *h)
{
    POOL_EACH(fact, h->property->facts) {
        const struct loan_event *listing = listing_of_outcome(h, fact);
        if (listing == NULL || fact->outcome != AUCTION_UNSOLD) continue;
        struct loan_event lifting = *listing;
        lifting.kind = EVENT_MEASURE_LIFTED;
        lifting.until = (struct date){0};
        lifting.record = fact->record;
        loan_event_list_add(&h->enforcement_steps, lifting);
    }
}

static const struct loan_event *find_last_step(const struct loan_history *h,
                                               const struct property     *row)
{
    const struct loan_event *last = NULL;
    POOL_EACH(e, h->enforcement_steps) {
        if (!is_measure_on(row, e) || e->choice < MEASURE_APPRAISAL || e->choice > MEASURE_IN_KIND)
            continue;
        if (!enforcement_measure_is_listing(e) && enforcement_measure_lifting(h, e) != NULL)
            continue;
        if (loan_event_days_since_1970(e) >= loan_event_days_since_1970(last)) last = e;
    }
    return last;
}

void property_auction_set_step(const struct loan_history *h, struct property *row)
{
    const struct loan_event *step = find_last_step(h, row);
    if (step == NULL) return;
    const struct property_fact *ended = property_auction_outcome(h, step);
    const struct loan_event    *lifting = enforcement_measure_lifting(h, step);
    row->auction = ended != NULL                       ? ended->outcome
                   : lifting != NULL                   ? AUCTION_LIFTED
                   : step->choice == MEASURE_APPRAISAL ? AUCTION_VALUED
                   : step->choice == MEASURE_AUCTION   ? AUCTION_LISTED
                   : step->choice == MEASURE_SALE      ? AUCTION_OFFERED
                                                       : AUCTION_TAKEN;
    row->auction_on = ended != NULL                     ? ended->on
                      : lifting != NULL                 ? lifting->on
                      : step->choice == MEASURE_AUCTION ? step->until
                                                        : step->on;
}
