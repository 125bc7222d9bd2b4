#include "app/litigation/history/decision_date.h"

#include "app/litigation/history/suit_progress.h"

struct date decision_date_find_stated(const struct suit_in_history *suit,
                                      struct suit_decision_summary  decision)
{
    struct date on = {0};
    POOL_EACH(e, suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_PAPER) && !e->has_scan &&
            (e->instance == DECIDED_IN_SECOND_INSTANCE) == decision.is_decided_on_appeal &&
            (e->paper_kind == decision.document_kind ||
             decision.document_kind == DECIDED_BY_UNKNOWN) &&
            date_to_days(e->on) <= days_since_1970_or_zero(decision.latest_on) &&
            date_to_days(e->on) >= days_since_1970_or_zero(suit->course.remanded_on))
            on = e->on;
    return on;
}

/* Whether the decision's day is its own, and not that of a service or of its effect. A ledger's
 * 裁判日 of a settlement is stored as the bank's signature. */
static bool is_dated_by_event(const struct loan_history *h, const struct suit_in_history *suit,
                              struct suit_decision_summary j)
{
    const int32_t day = days_since_1970_or_zero(j.on);
    if (j.is_decided_on_appeal && days_since_1970_or_zero(suit->course.appeal_decided_on) == day)
        return true;
    if (j.document_kind == DECIDED_BY_SETTLEMENT)
        return suit->course.mediated_on.year != 0 || suit_reference_is_imported(suit->reference);
    return !j.is_decided_on_appeal &&
           suit_last_event_of_kinds(h, suit->reference, ON(DECIDED)) != NULL;
}

void decision_date_keep_own(const struct loan_history *h, const struct suit_in_history *suit,
                            struct suit_decision_summary *j)
{
    const struct date stated = decision_date_find_stated(suit, *j);
    if (stated.year != 0 && (!j->is_decided_on_appeal || !j->has_first_orders))
        j->orders_on = stated;
    if (stated.year != 0) j->on = j->latest_on = stated;
    else if (!is_dated_by_event(h, suit, *j)) j->on = (struct date){0};
    if (!j->is_decided_on_appeal) j->first_on = j->on;
    else if (suit_last_event_of_kinds(h, suit->reference, ON(DECIDED)) == NULL)
        j->first_on = (struct date){0};
}
