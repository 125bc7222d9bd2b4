#include "app/litigation/history/course/enforcement_measure.h"

#include "app/litigation/history/state/loan_party_lookup.h"

const char *enforcement_measure_party(const struct loan_history *h, const struct loan_event *e)
{
    const char *borrower = loan_history_borrower_key(h);
    return e->party.n > 0 || borrower == NULL ? loan_event_text_as_c_string(e->party) : borrower;
}

bool enforcement_measure_concerns_borrower(const struct loan_history *h, const struct loan_event *e)
{
    const char *borrower = loan_history_borrower_key(h);
    return e->party.n == 0 || borrower == NULL || bytes_equal_c_string(e->party, borrower);
}

bool enforcement_measure_is_lifted_by(const struct loan_history *h,
                                      const struct loan_event   *measure,
                                      const struct loan_event   *lifting)
{
    return measure->kind == EVENT_MEASURE && lifting->kind == EVENT_MEASURE_LIFTED &&
           measure->choice == lifting->choice && bytes_eq(measure->suit, lifting->suit) &&
           loan_event_days_since_1970(measure) <= loan_event_days_since_1970(lifting) &&
           strcmp(enforcement_measure_party(h, measure), enforcement_measure_party(h, lifting)) ==
               0 &&
           (lifting->asset.n == 0 || bytes_eq(measure->asset, lifting->asset));
}

/* Within a day, the order of entry decides. Both events are in the history's list. */
static bool is_later_step(const struct loan_event *e, const struct loan_event *other)
{
    const int32_t days = loan_event_days_since_1970(e) - loan_event_days_since_1970(other);
    return days == 0 ? e > other : days > 0;
}

const struct loan_event *enforcement_measure_lifting(const struct loan_history *h,
                                                     const struct loan_event   *measure)
{
    const struct loan_event *first = NULL;
    POOL_EACH(e, h->enforcement_steps)
        if (enforcement_measure_is_lifted_by(h, measure, e) && is_later_step(e, measure) &&
            (first == NULL || is_later_step(first, e)))
            first = e;
    return first;
}

const char *enforcement_measure_label(const struct loan_event *measure)
{
#define MEASURE_LABEL(constant, code, words) [MEASURE_##constant] = (words),
    static const char *const labels[EVENT_CHOICES] = {ENFORCEMENT_MEASURES(MEASURE_LABEL)};
#undef MEASURE_LABEL
    return labels[measure->choice];
}
