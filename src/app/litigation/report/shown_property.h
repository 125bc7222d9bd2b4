/* A thing with its freezes, copied out of its case's list so that it outlives the history. */
#pragma once
#include "app/litigation/history/state/case_property.h"

struct shown_property {
    struct property thing; /* without the members that are not cached */
    struct {
        struct property_freeze *all; /* the main one first */
        size_t                  n;
    } freezes;
    bool is_needless; /* Its freezes are to be lifted (needless_freezes.h). */
};
struct shown_property property_shown(const struct property_list *list, const struct property *p,
                                     struct date day, bool is_needless, struct memory_pool *pool);
