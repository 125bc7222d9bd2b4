#include "app/litigation/history/state/upgrade_mark.h"

#include <string.h>

/* --- what the mark keeps ---------------------------------------------------------------------- */

/* The oldest caches name no record, so a receipt is known by its day and its amount. */
void upgrade_mark_keep_splits(struct suit_in_history *suit)
{
    struct upgrade_mark *mark = &suit->upgrade;
    POOL_EACH(r, suit->receipts)
        POOL_EACH(old, mark->receipts) {
            if (date_to_days(old->on) != date_to_days(r->on) ||
                payment_breakdown_total(old->parts) != payment_breakdown_total(r->parts))
                continue;
            r->parts = old->parts;
            r->is_judged = old->is_judged;
            old->parts = (struct payment_breakdown){0}; /* It matches no second receipt. */
            break;
        }
}

bool upgrade_mark_covers_stop(const struct upgrade_mark *mark, const struct debt_stop *stop)
{
    POOL_EACH(record, mark->new_records)
        if (strstr(stop->source, loan_event_text_as_c_string(*record)) != NULL) return false;
    return mark->concluded_on.year != 0 &&
           days_since_1970_or_zero(stop->since) <= date_to_days(mark->concluded_on);
}

bool upgrade_mark_explains_stops(const struct suit_in_history *suit)
{
    POOL_EACH(stop, suit->judged.stops)
        if (!upgrade_mark_covers_stop(&suit->upgrade, stop)) return false;
    return !suit->upgrade.had_task_about_stops;
}

int64_t upgrade_mark_share(const struct upgrade_mark *mark, const char *record)
{
    int64_t sum = 0;
    POOL_EACH(m, mark->payments)
        if (record == NULL || strcmp(m->record, record) == 0) sum += m->share;
    return sum;
}

bool upgrade_mark_pairs(const struct upgrade_mark *mark, const char *transfer,
                        const char *repayment)
{
    POOL_EACH(m, mark->payments)
        if (strcmp(m->record, transfer) == 0 &&
            identifier_list_contains(m->bookings, bytes_str(repayment)))
            return true;
    return false;
}
