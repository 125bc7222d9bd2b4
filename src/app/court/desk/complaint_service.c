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

static int64_t find_service_day(const struct case_dispute *c)
{
    int64_t on_debtors = 0, on_all = 0;
    for (size_t i = 0; i < c->court_case.defendants_n; i++) {
        const struct case_defendant *d = &c->court_case.defendants[i];
        const int64_t                day = first_service_on(c, d);
        const bool                   is_party = dispute_defendant_is_still_party(c, d);
        if (is_first_borrower(c, d) && (is_party || day != UNSERVED)) return day;
        if (!is_party) continue;
        const bool is_surety =
            defendant_has_role(c, d, "guarantor") || defendant_has_role(c, d, "owner");
        if (day > on_all) on_all = day;
        if (day > on_debtors && !is_surety) on_debtors = day;
    }
    return on_debtors != 0 ? on_debtors : on_all != 0 ? on_all : UNSERVED;
}

struct date complaint_service_on_borrower(const struct case_dispute *c)
{
    const int64_t day = find_service_day(c);
    return day == UNSERVED ? (struct date){0} : date_of_days(day);
}
