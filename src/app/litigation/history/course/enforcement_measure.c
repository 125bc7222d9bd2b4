#include "app/litigation/history/course/enforcement_measure.h"

#include "app/litigation/history/state/loan_party_lookup.h"
#include "base/words.h"
#include "litigation/judged/duplicate_payment.h"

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

/* --- what a measure has brought --------------------------------------------------------------- */

bool enforcement_measure_should_bring_money(const struct loan_history *h,
                                            const struct loan_event   *e)
{
    if (enforcement_measure_lifting(h, e) != NULL) return false;
    if (!enforcement_measure_is_listing(e)) return e->choice == MEASURE_TRANSFER;
    POOL_EACH(next, h->enforcement_steps)
        if (next->kind == EVENT_MEASURE && next->choice >= MEASURE_AUCTION &&
            next->choice <= MEASURE_IN_KIND && e->asset.n > 0 && bytes_eq(next->asset, e->asset) &&
            is_later_step(next, e))
            return false;
    return true;
}

struct date enforcement_measure_first_day_of_proceeds(const struct loan_event *e)
{
    return e->choice == MEASURE_AUCTION && e->until.year != 0 ? e->until : e->on;
}

bool enforcement_measure_may_bring(const struct loan_history *h, const struct loan_event *e,
                                   const struct received_payment *m)
{
    const int64_t later =
        date_to_days(m->on) - date_to_days(enforcement_measure_first_day_of_proceeds(e));
    if (m->is_in_kind)
        return e->choice == MEASURE_IN_KIND && later >= -SAME_DAYS_BEFORE &&
               later <= SAME_DAYS_AFTER;
    return later >= 0 && strcmp(m->channel, MONEY_FROM_COURT) == 0 &&
           enforcement_measure_should_bring_money(h, e);
}

/* --- stops and tasks -------------------------------------------------------------------------- */

const char *enforcement_measure_name_freeze(const struct loan_event *freeze)
{
    if (bytes_equal_c_string(freeze->code, UNKNOWN_KIND_CODE)) return "查封、冻结";
    return freeze->choice == FROZEN_DEPOSIT ? "冻结" : "查封";
}

const char *enforcement_measure_name_freeze_of_asset(const struct loan_history *h,
                                                     const struct loan_event   *freeze)
{
    const char *asset = loan_history_asset_name(h, loan_event_text_as_c_string(freeze->asset));
    const bool  is_right = words_any_in(bytes_str(asset), WORDS("冻结", "股", "债权", "账户"));
    return is_right ? "冻结" : enforcement_measure_name_freeze(freeze);
}
