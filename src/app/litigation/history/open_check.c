#include "app/litigation/history/open_check.h"

#include "app/litigation/history/loan_history.h"

void open_check_add(struct loan_history *h, struct open_check check, struct bytes says)
{
    if (open_check_is_for_reviewer(&check) &&
        (name_list_has(h->checks.verified, bytes_str(check.record)) ||
         open_check_find(h, check.kind, check.record) != NULL))
        return;
    check.says = pool_text(&h->pool, says);
    POOL_APPEND(&h->pool, h->checks, &check);
}

const struct open_check *open_check_find(const struct loan_history *h, enum check_kind kind,
                                         const char *name)
{
    POOL_EACH(c, h->checks)
        if (c->kind == kind && strcmp(kind == CHECK_AWAITED ? c->suit : c->record, name) == 0)
            return c;
    return NULL;
}
