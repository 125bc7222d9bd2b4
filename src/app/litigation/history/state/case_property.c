#include "app/litigation/history/state/case_property.h"

/* --- questions -------------------------------------------------------------------------------- */

struct properties case_property_rows(const struct loan_history *h)
{
    return h->property == NULL ? (struct properties){0} : h->property->rows;
}

struct property *case_property_find_row(struct properties rows, const char *key)
{
    POOL_EACH(row, rows)
        if (identifier_list_contains(row->keys, bytes_str(key))) return row;
    return NULL;
}

const struct property *case_property_find(const struct loan_history *h, const char *key)
{
    return case_property_find_row(case_property_rows(h), key);
}

enum freeze_state property_freeze_state(const struct property *p, struct date day)
{
    if (p->freeze.end == FREEZE_ABSENT) return FREEZE_NONE;
    if (p->freeze.end == FREEZE_END_RELEASED) return FREEZE_RELEASED;
    return date_is_known(p->freeze.until) && date_to_days(p->freeze.until) < date_to_days(day)
               ? FREEZE_LAPSED
               : FREEZE_STANDS;
}

const char *property_security_label(const struct property *p)
{
    static const char *const labels[] = {"", "抵押物", "质押财产", "担保物"};
    return (size_t)p->security < COUNT_OF(labels) ? labels[p->security] : "";
}

const char *property_auction_label(const struct property *p)
{
    static const char *const labels[] = {"",           "已评估", "已挂拍", "变卖中",
                                         "流拍或撤回", "流拍",   "已成交", "以物抵债"};
    return (size_t)p->auction < COUNT_OF(labels) ? labels[p->auction] : "";
}

/* --- what each source says of a thing --------------------------------------------------------- */

struct case_property *case_property_open(struct loan_history *h)
{
    if (h->property == NULL) h->property = pool_alloc(&h->pool, sizeof *h->property);
    return h->property;
}
