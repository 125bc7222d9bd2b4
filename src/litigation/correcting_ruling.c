#include "litigation/correcting_ruling.h"

#include <stdio.h>

#include "litigation/case_decisions.h"
#include "litigation/loan_event.h"

static bool corrects_title(const struct case_decisions *list, const struct docket_entry *e)
{
    return e->code == DOCKET_CORRECTING_RULING &&
           case_decisions_is_further_paper(list, list->title.newest_entry, e);
}

/* The order of entry counts, not the ruling's day, because a ruling may be reported late. */
static bool is_in_part(const struct docket_entry *part, const struct docket_entry *ruling)
{
    return part != NULL && part->index > ruling->index;
}

struct correcting_rulings correcting_ruling_list(const struct docket *d, struct memory_pool *pool)
{
    const struct case_decisions list = case_decisions_read(d);
    struct correcting_rulings   rulings = {0};
    DOCKET_EACH(e, d) {
        char key[64];
        if (!corrects_title(&list, e)) continue;
        (void)snprintf(key, sizeof key, "%lld/%.16s", (long long)e->recorded_at.s, e->file_hash);
        const struct correcting_ruling one = {e->on,
                                              time_to_ms(e->recorded_at),
                                              pool_copy_string(pool, bytes_str(key)),
                                              pool_copy_string(pool, bytes_str(e->file_hash)),
                                              "",
                                              is_in_part(list.orders.operative_part_entry, e)};
        POOL_APPEND(pool, rulings, &one);
    }
    return rulings;
}

bool correcting_ruling_outdates_part(const struct docket *d)
{
    const struct case_decisions list = case_decisions_read(d);
    const struct docket_entry  *part = list.title.operative_part_entry;
    DOCKET_EACH(e, d)
        if (part != NULL && corrects_title(&list, e) && !is_in_part(part, e)) return true;
    return false;
}

struct date correcting_ruling_last_day(struct correcting_rulings list)
{
    struct date last = {0};
    POOL_EACH(one, list)
        if (days_since_1970_or_zero(one->on) > days_since_1970_or_zero(last)) last = one->on;
    return last;
}
