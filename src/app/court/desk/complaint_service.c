#include "app/court/desk/complaint_service.h"

#include "app/court/complaint_prose.h"
#include "app/court/desk/defendant_liability.h"
#include "app/pleaded_declaration.h"
#include "host/json_ref.h"

enum { UNSERVED = INT32_MAX };

/* If the docket does not say who was served, the last such service counts. Returns 0 if there is
 * none. */
static int32_t first_service_on(const struct case_dispute *c, const struct case_defendant *d)
{
    int64_t first = UNSERVED, last_nameless = 0;
    DOCKET_EACH(e, &c->court_case.decoded.status.progress.docket) {
        if (e->code != DOCKET_SERVED) continue;
        const int64_t day = date_to_days(docket_entry_event_date(e));
        if (e->party == d->position && day < first) first = day;
        if (e->party == 0 && day > last_nameless) last_nameless = day;
    }
    if (first != UNSERVED) return (int32_t)first;
    return d->is_served ? (int32_t)last_nameless : 0;
}

static int32_t joined_on(const struct case_dispute *c, const struct case_defendant *d)
{
    const struct docket_entry *e = docket_find_last_entry(
        &c->court_case.decoded.status.progress.docket, DOCKET_BIT(JOINED), d->position);
    return e == NULL ? 0 : days_since_1970_or_zero(docket_entry_event_date(e));
}

/* A guarantor who has succeeded the borrower keeps his role in the elements, so only the claims
 * show that he owes the loan itself. The roles decide if the claims are worded otherwise. */
static bool is_sued_as_debtor(const struct case_dispute *c, const struct case_defendant *d)
{
    const struct filed_suit_defendant_view suit =
        case_data_for_defence_form(&c->court_case, d->position);
    DEFER(json_unref) json_t *label = filed_suit_defendant_label(&suit);
    const int                 pleaded =
        complaint_prose_is_debtor(filed_suit_element(&suit, "claims_text"),
                                  label == NULL ? d->name : json_string_value(label));
    if (pleaded != PLEADED_UNREAD) return pleaded;
    if (defendant_has_role(c, d, "guarantor")) return false;
    return !defendant_has_role(c, d, "owner") || defendant_claimed_liability(c, d).is_heir;
}

/* The list is in the order of the defendants, and empty if memory has run out. */
static struct declaration_addressees list_addressees(const struct case_dispute *c,
                                                     struct memory_pool        *pool)
{
    struct declaration_addressees list = {0};
    for (size_t i = 0; i < c->court_case.defendants_n; i++) {
        const struct case_defendant       *d = &c->court_case.defendants[i];
        const struct declaration_addressee one = {
            .is_party = dispute_defendant_is_still_party(c, d),
            .is_debtor = defendant_has_role(c, d, "borrower") || is_sued_as_debtor(c, d),
            .served_day = first_service_on(c, d),
            .joined_day = joined_on(c, d)};
        POOL_APPEND(pool, list, &one);
    }
    return pool->has_failed ? (struct declaration_addressees){0} : list;
}

bool complaint_service_needs(const struct case_dispute *c, const struct case_defendant *d)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct declaration_addressees list = list_addressees(c, &pool);
    return list.n > 0 &&
           pleaded_declaration_must_reach(list, &list.all[d - c->court_case.defendants]);
}

struct date complaint_service_on_borrower(const struct case_dispute *c)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    return pleaded_declaration_service_day(list_addressees(c, &pool));
}
