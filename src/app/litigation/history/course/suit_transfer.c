#include "app/litigation/history/course/suit_transfer.h"

#include <string.h>

#include "host/json_member.h"

const char *suit_transfer_court(const json_t *fields)
{
    return json_member_str(fields, "court");
}

/* `since` may be NULL. */
static bool is_acceptance_since(const struct manual_entry *e, const char *suit,
                                const struct manual_entry *since)
{
    return e->kind == EVENT_ACCEPTED && e->state == ENTERED_IN_FORCE &&
           strcmp(e->suit, suit) == 0 &&
           (since == NULL || days_since_1970_or_zero(e->on) >= days_since_1970_or_zero(since->on));
}

const struct manual_entry *suit_transfer_find(const struct manual_entries *entries,
                                              const char                  *suit)
{
    const struct manual_entry *latest = NULL;
    POOL_EACH(e, *entries)
        if (is_acceptance_since(e, suit, latest) && suit_transfer_court(e->field_values)[0] != 0)
            latest = e;
    return latest;
}

const char *suit_transfer_number(const struct manual_entries *entries,
                                 const struct manual_entry   *transfer)
{
    const char *number = "";
    POOL_EACH(e, *entries)
        if (is_acceptance_since(e, transfer->suit, transfer) && e->case_no[0] != 0)
            number = e->case_no;
    return number;
}
