#include "app/litigation/history/hearing_order.h"

#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "base/beijing.h"

static bool is_hearing_of_same_suit(const struct loan_event *e, const struct loan_event *hearing)
{
    return e->kind == EVENT_HEARING && bytes_eq(e->suit, hearing->suit);
}

static int32_t day_of_hearing(const struct loan_event *e)
{
    return days_since_1970_or_zero(e->until);
}

static void place_after_past_hearings(const struct loan_history *h, struct loan_event *undated,
                                      int32_t imported_on)
{
    POOL_EACH(other, h->events) {
        const int32_t held_on = day_of_hearing(other);
        if (!is_hearing_of_same_suit(other, undated) || other->on.year == 0) continue;
        if (held_on >= imported_on || held_on >= day_of_hearing(undated)) continue;
        if (held_on >= loan_event_days_since_1970(undated))
            undated->place = date_of_days(held_on + 1);
    }
}

void hearing_order_place_undated(const struct loan_facts *f, struct loan_history *h)
{
    POOL_EACH(e, h->events) {
        if (e->kind != EVENT_HEARING || e->on.year != 0 || e->record == NULL) continue;
        const struct voucher_record *r = loan_record_by_evidence_number(f, bytes_str(e->record));
        if (r == NULL) continue;
        const struct date imported_on = date_in_beijing((struct time){.s = r->received_ms / 1000});
        place_after_past_hearings(h, e, days_since_1970_or_zero(imported_on));
    }
}

static bool follows(const struct loan_event *e, const struct loan_event *other)
{
    const int32_t later = loan_event_days_since_1970(e) - loan_event_days_since_1970(other);
    return later > 0 || (later == 0 && e > other);
}

/* Of a summons without a day, it is only known that it had come by today, and by its hearing. */
static bool replaces(const struct loan_event *next, const struct loan_event *hearing,
                     struct date today)
{
    const int32_t day = day_of_hearing(hearing);
    if (day_of_hearing(next) == day)
        return next->time.n > 0 && hearing->time.n > 0 && !bytes_eq(next->time, hearing->time);
    return day_of_hearing(next) < day ||
           days_since_1970_or_zero(next->on.year != 0 ? next->on : today) < day;
}

bool hearing_order_is_moved(const struct loan_history *h, const struct loan_event *hearing,
                            struct date today)
{
    POOL_EACH(next, h->events)
        if (is_hearing_of_same_suit(next, hearing) && follows(next, hearing) &&
            replaces(next, hearing, today))
            return true;
    return false;
}

bool hearing_order_is_needless(const struct loan_history *h, const struct loan_event *hearing)
{
    const loan_event_set ends =
        ON_SUIT_ENDS | ON(DECIDED) | ON(APPEAL_DECIDED) | ON(SETTLEMENT_SERVED);
    POOL_EACH(e, h->events) {
        const int32_t day = days_since_1970_or_zero(e->on);
        if (loan_event_kind_is_in(e, ends) && bytes_eq(e->suit, hearing->suit) &&
            day > loan_event_days_since_1970(hearing) && day < day_of_hearing(hearing))
            return true;
    }
    return false;
}
