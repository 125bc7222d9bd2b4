#include "app/litigation/report/shown_property.h"

static void add_freeze(const struct property_freeze *f, struct memory_pool *pool,
                       struct shown_property *out)
{
    struct property_freeze copy = *f;
    copy.id = pool_copy_string(pool, bytes_str(f->id));
    copy.name = pool_copy_string(pool, bytes_str(f->name));
    copy.key = copy.loan = copy.suit = copy.record = copy.released_by = "";
    POOL_APPEND(pool, out->freezes, &copy);
}

struct shown_property property_shown(const struct property_list *list, const struct property *p,
                                     struct date day, bool is_needless, struct memory_pool *pool)
{
    struct shown_property         shown = {*p, .is_needless = is_needless};
    const struct property_freeze *first = property_main_freeze(list, p, day);
    const char **const texts[] = {&shown.thing.id, &shown.thing.name, &shown.thing.owners};
    for (size_t i = 0; i < COUNT_OF(texts); i++)
        *texts[i] = pool_copy_string(pool, bytes_str(*texts[i]));
    shown.thing.loan = "";
    shown.thing.ids = shown.thing.secured_loans = (struct identifier_list){0};
    if (first != NULL) add_freeze(first, pool, &shown);
    PROPERTY_EACH(f, list, freezes, p)
        if (f != first) add_freeze(f, pool, &shown);
    return shown;
}
