#include "app/court/desk/complaint_service.h"

#include "app/court/desk/defendant_liability.h"

enum { UNSERVED = INT32_MAX };

/* If the docket does not say who was served, the last such service counts. */
static int64_t first_service_on(const struct case_dispute *c, const struct case_defendant *d)
{
    int64_t first = UNSERVED, last_nameless = 0;
    DOCKET_EACH(e, &c->court_case.decoded.status.progress.docket) {
        if (e->code != DOCKET_SERVED) continue;
        const int64_t day = date_to_days(docket_entry_event_date(e));
        if (e->party == d->position && day < first) first = day;
        if (e->party == 0 && day > last_nameless) last_nameless = day;
    }
    return first == UNSERVED && d->is_served && last_nameless != 0 ? last_nameless : first;
}

/* The complaint names the contract's borrower first, before any who have borrowed with him. */
static bool is_first_borrower(const struct case_dispute *c, const struct case_defendant *d)
{
    const struct filed_suit_defendant_view suit =
        case_data_for_defence_form(&c->court_case, d->position);
    const char  *names = filed_suit_element(&suit, "borrower"), *end = strstr(names, "、");
    const size_t n = end == NULL ? strlen(names) : (size_t)(end - names);
    return n == strlen(d->name) && memcmp(names, d->name, n) == 0 &&
           defendant_has_role(c, d, "borrower");
}

/* Whoever provided collateral and has also inherited the debt owes it as the borrower did. */
static bool is_only_surety(const struct case_dispute *c, const struct case_defendant *d)
{
    return defendant_has_role(c, d, "guarantor") ||
           (defendant_has_role(c, d, "owner") && !defendant_claimed_liability(c, d).is_heir);
}

/* If only sureties are sued, one of them has succeeded the borrower, so all of them count. */
bool complaint_service_needs(const struct case_dispute *c, const struct case_defendant *d)
{
    bool has_debtor = false;
    for (size_t i = 0; i < c->court_case.defendants_n; i++) {
        const struct case_defendant *one = &c->court_case.defendants[i];
        const bool                   is_party = dispute_defendant_is_still_party(c, one);
        if (is_first_borrower(c, one) && (is_party || first_service_on(c, one) != UNSERVED))
            return one == d;
        has_debtor |= is_party && !is_only_surety(c, one);
    }
    return dispute_defendant_is_still_party(c, d) && (!has_debtor || !is_only_surety(c, d));
}

struct date complaint_service_on_borrower(const struct case_dispute *c)
{
    int64_t last = 0;
    for (size_t i = 0; i < c->court_case.defendants_n; i++) {
        const struct case_defendant *d = &c->court_case.defendants[i];
        if (complaint_service_needs(c, d) && first_service_on(c, d) > last)
            last = first_service_on(c, d);
    }
    return last == 0 || last == UNSERVED ? (struct date){0} : date_of_days(last);
}
