#include "app/litigation/judged/open_priorities.h"

#include <string.h>

/* Words on one of several items say nothing about the others. */
static bool words_cover_all(struct collateral_names claimed, const char *other)
{
    if (strstr(other, "优先受偿") == NULL) return false;
    if (claimed.n == 1 || strstr(other, "提供的担保物优先受偿") != NULL) return true;
    POOL_EACH(name, claimed)
        if (strstr(other, *name) == NULL) return false;
    return true;
}

/* A part without any verdict may decide on all items in the words of its other orders. */
bool open_priorities_include(const struct filed_claim *claim, const struct operative_part *p,
                             int item)
{
    POOL_EACH(one, p->priorities)
        if (one->item == item) return false;
    return p->priorities.n > 0 || !words_cover_all(claim->collateral, p->other);
}

bool open_priorities_exist(const struct filed_claim *claim, const struct operative_part *p)
{
    for (size_t i = 0; i < claim->collateral.n; i++)
        if (open_priorities_include(claim, p, (int)i + 1)) return true;
    return false;
}

bool open_priorities_leave_refusal(const struct filed_claim *claim, const struct operative_part *p)
{
    if (!filed_claim_loses_priority(claim, p)) return false;
    POOL_EACH(one, p->priorities)
        if (!one->is_granted) return true;
    const bool is_worded = p->priorities.n == 0 && strstr(p->other, "不享有优先受偿") != NULL;
    return is_worded || !open_priorities_exist(claim, p);
}
