/* Explains to staff why principal is not due although a notice of acceleration (提前到期通知) has
 * been delivered. */
#pragma once
#include "app/loan/loan_claim_calculation.h"

struct why_principal_is_not_due {
    json_t *message; /* the message, a new reference; NULL if there is nothing to explain */
    bool    takes_effect_tomorrow; /* the notice arrived today and covers all loan notes */
};
/* Builds the message that tells staff why a delivered notice of acceleration has not made all
 * principal due. `terms` holds the lender's interest settings, or is NULL. */
enum gz_err explain_why_principal_is_not_due(const struct loan_facts *f,
                                             struct interest_rules terms, struct date today,
                                             struct why_principal_is_not_due *out);
