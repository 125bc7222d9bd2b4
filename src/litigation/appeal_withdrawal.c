#include "litigation/appeal_withdrawal.h"

#include "litigation/loan_event.h"

const struct docket_entry *appeal_find_withdrawal(const struct docket       *d,
                                                  const struct docket_entry *appeal)
{
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_APPEAL_WITHDRAWN && e->is_interlocutory == appeal->is_interlocutory &&
            e->trial == appeal->trial && (appeal->party < 1 || e->party == appeal->party) &&
            days_since_1970_or_zero(e->on) >= days_since_1970_or_zero(appeal->on))
            return e;
    return NULL;
}
