#include "litigation/case/hearing_attendance.h"

#include "base/beijing.h"
#include "litigation/loan_event.h"
#include "litigation/remand_for_retrial.h"

const struct docket_entry *docket_find_last_dated_hearing(const struct docket *d)
{
    const struct docket_entry *found = NULL;
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_HEARING && e->occurs_on.year != 0) found = e;
    return found;
}

/* Finds the most recently recorded entry on the party's attendance at the hearing. Docket order is
 * not used, because old entries are appended again after the court restores a backup. */
const struct docket_entry *hearing_find_attendance_entry(const struct docket *d,
                                                         struct date hearing_on, int party_number)
{
    const struct docket_entry *found = NULL;
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_HEARD && e->party == party_number &&
            days_since_1970_or_zero(e->occurs_on) == days_since_1970_or_zero(hearing_on) &&
            (found == NULL || time_cmp(e->recorded_at, found->recorded_at) >= 0))
            found = e;
    return found;
}

bool last_hearing_has_begun(const struct docket *d, struct time now)
{
    const struct docket_entry *hearing = docket_find_last_dated_hearing(d);
    if (hearing == NULL) return false;
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_HEARD &&
            days_since_1970_or_zero(e->occurs_on) == days_since_1970_or_zero(hearing->occurs_on))
            return true;
    return hearing->has_occurs_at ? time_cmp(hearing->occurs_at, now) <= 0
                                  : days_since_1970_or_zero(hearing->occurs_on) <
                                        days_since_1970_or_zero(date_in_beijing(now));
}

/* Whether the summons to this hearing can have come with the served complaint. A hearing that was
 * moved or continued after the service needed a separate summons. */
static bool summons_came_with_complaint(const struct docket *d, const struct docket_entry *hearing,
                                        const struct docket_entry *served)
{
    if (days_since_1970_or_zero(hearing->recorded_on) <= days_since_1970_or_zero(served->on))
        return true;
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_HEARING &&
            days_since_1970_or_zero(e->occurs_on) != days_since_1970_or_zero(hearing->occurs_on))
            return false;
    return true;
}

struct summons_service hearing_find_summons_service(const struct docket       *d,
                                                    const struct docket_entry *hearing,
                                                    int                        party_number)
{
    const struct docket_entry *heard =
        hearing_find_attendance_entry(d, hearing->occurs_on, party_number);
    const struct docket_entry *served = docket_find_last_entry(d, DOCKET_BIT(SERVED), party_number);
    if (heard != NULL && heard->result == RESULT_NOT_PRESENT)
        return (struct summons_service){heard->received_on, service_method_of_entry(heard), heard};
    const struct docket_entry *remand = remand_find_newest_in_docket(d).remand_entry;
    if (served == NULL || (remand != NULL && docket_entry_precedes(served, remand)))
        return (struct summons_service){0};
    return (struct summons_service){
        summons_came_with_complaint(d, hearing, served) ? served->on : (struct date){0},
        service_method_of_entry(served), served};
}
