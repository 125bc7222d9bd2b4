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
