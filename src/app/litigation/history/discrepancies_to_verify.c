#include "app/litigation/history/discrepancies_to_verify.h"

#include "app/litigation/history/loan_history.h"

void discrepancy_add_to_history(struct loan_history *h, struct discrepancy_to_verify item,
                                struct bytes text)
{
    if (discrepancy_needs_reviewer(&item) &&
        (identifier_list_contains(h->checks.verified_records, bytes_str(item.record)) ||
         discrepancy_find_in_history(h, item.kind, item.record) != NULL))
        return;
    item.says = pool_copy_string(&h->pool, text);
    POOL_APPEND(&h->pool, h->checks, &item);
}

const struct discrepancy_to_verify *discrepancy_find_in_history(const struct loan_history *h,
                                                                enum discrepancy_kind      kind,
                                                                const char *suit_or_record)
{
    POOL_EACH(c, h->checks)
        if (c->kind == kind &&
            strcmp(kind == CHECK_MONEY_AWAITED ? c->suit : c->record, suit_or_record) == 0)
            return c;
    return NULL;
}
