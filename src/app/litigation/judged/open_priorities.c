#include "app/litigation/judged/open_priorities.h"

#include <string.h>

/* A part without any verdict may decide on all items in the words of its other orders. */
bool open_priorities_include(const struct operative_part *p, int item)
{
    POOL_EACH(one, p->priorities)
        if (one->item == item) return false;
    return p->priorities.n > 0 || strstr(p->other, "优先受偿") == NULL;
}
