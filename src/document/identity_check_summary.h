/* Summarises one person's identity checks from the records of a loan. The bank uses this before
 * suing, and the court when it reviews the filing. Pure. */
#pragma once
#include "document/voucher_rows.h"

struct identity_check_summary {
    /* The last successful identity check at contract signing, or NULL. */
    const struct voucher_record *passed;
    /* The person's last failed identity check that no later successful check has cleared, or NULL.
     * A failure at contract signing is cleared only by a success at contract signing. */
    const struct voucher_record *failed;
    bool                         has_failure; /* Some check failed, even if it was cleared later. */
};
struct identity_check_summary identity_checks_summarise(const struct voucher *v,
                                                        struct bytes          id_number);

/* Returns true if `r` is an identity check of this person and no later record replaces it. */
bool identity_check_is_of_person(const struct voucher *v, const struct voucher_record *r,
                                 struct bytes id_number);
/* Returns true if `r` is the first identity check of the person that it concerns. A loop over a
 * loan's records uses this to visit each person once. */
bool identity_check_is_persons_first(const struct voucher *v, const struct voucher_record *r);
