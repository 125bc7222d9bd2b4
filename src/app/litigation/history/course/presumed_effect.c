#include "app/litigation/history/course/presumed_effect.h"

#include "app/litigation/history/course/suit_progress.h"

bool presumed_effect_is_entry(const struct manual_entry *e)
{
    return e->kind == EVENT_EFFECTIVE && e->on.year == 0 && e->state == ENTERED_IN_FORCE;
}

struct loan_event *presumed_effect_find_remark(const struct loan_history *h, const char *suit)
{
    POOL_EACH(e, h->remarks)
        if (e->kind == EVENT_EFFECTIVE && bytes_equal_c_string(e->suit, suit)) return e;
    return NULL;
}

int32_t presumed_effect_last_day_for_appeal(struct date served_on, enum domicile domicile)
{
    const int days = deadline_length_in_days(LAST_DAY_APPEAL, domicile);
    return days_since_1970_or_zero(period_end_moved_to_working_day(served_on, days).date);
}

void presumed_effect_hide_entries(const struct loan_history *h, struct manual_entries *entries)
{
    size_t kept_n = 0;
    POOL_EACH(e, *entries)
        if (!presumed_effect_is_entry(e) || presumed_effect_find_remark(h, e->suit) != NULL)
            entries->all[kept_n++] = *e;
    entries->n = kept_n;
}

static const struct loan_event *find_awaited(const struct loan_history *h, const char *suit,
                                             const char *code)
{
    POOL_EACH(e, h->remarks)
        if (bytes_equal_c_string(e->code, code) && bytes_equal_c_string(e->suit, suit))
            return loan_history_suit_by_reference(h, suit)->paid_on.year == 0 ? e : NULL;
    return NULL;
}

bool presumed_effect_is_awaited(const struct loan_history *h, const char *suit)
{
    return find_awaited(h, suit, EFFECT_AWAITED) != NULL ||
           find_awaited(h, suit, RECEIPT_AWAITED) != NULL;
}

/* A judgment may have been served on its own day. LAW 民事诉讼法#171 */
bool presumed_effect_may_have_come(const struct loan_history *h, const char *suit)
{
    const struct date decided_on = loan_event_date(suit_last_event_of_kinds(h, suit, ON(DECIDED)));
    if (!presumed_effect_is_awaited(h, suit)) return false;
    return decided_on.year == 0 || presumed_effect_last_day_for_appeal(
                                       decided_on, DOMICILE_MAINLAND) < date_to_days(h->day);
}

struct date presumed_effect_lacks_receipt_since(const struct loan_history *h, const char *suit)
{
    return loan_event_date(find_awaited(h, suit, RECEIPT_AWAITED));
}
