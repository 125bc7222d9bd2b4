#include "app/litigation/history/state/case_property.h"

#include <string.h>

const struct property_list *case_property_list(const struct loan_history *h)
{
    static const struct property_list empty;
    return h->property == NULL ? &empty : &h->property->list;
}

struct properties case_property_rows(const struct loan_history *h)
{
    return case_property_list(h)->rows;
}

bool case_property_is_own(const struct loan_history *h, const char *loan)
{
    return strcmp(h->id, loan) == 0;
}

const struct property_freeze *case_property_freeze(const struct loan_history *h, const char *key)
{
    return property_freeze_by_key(case_property_list(h), h->id, key);
}

const struct suit_in_history *case_property_suit_of(const struct loan_history     *h,
                                                    const struct property_measure *m)
{
    return m->suit[0] != 0 || h->suits.n == 0 ? loan_history_suit_by_reference(h, m->suit)
                                              : &h->suits.all[h->suits.n - 1];
}

struct case_property *case_property_open(struct loan_history *h)
{
    if (h->property == NULL) h->property = pool_alloc(&h->pool, sizeof *h->property);
    return h->property;
}
