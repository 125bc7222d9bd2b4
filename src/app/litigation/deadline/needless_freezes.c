#include "app/litigation/deadline/needless_freezes.h"

#include <string.h>

#include "app/litigation/history/build/finished_suits.h"

static const struct deadline_wording lifting = {
    "renew", "保全", .required_action = "申请解除查封、冻结",
    .consequence = "未及时申请解除的，须赔偿对方损失", .legal_source = "保全规定23"};

bool needless_freezes_include(const struct deadline *row)
{
    return row->wording == &lifting;
}

/* Another loan of the case has its own freezes' deadlines, and its suit is over if this one's are.
 */
bool needless_freezes_include_thing(const struct loan_history *h, const struct deadline_rows *rows,
                                    const struct property *thing, struct date day)
{
    const struct property_freeze *f = property_main_freeze(case_property_list(h), thing, day);
    struct date                   withdrawn_on = {0};
    if (property_freeze_state(f, day) != FREEZE_STANDS) return false;
    if (!case_property_is_own(h, f->loan))
        return finished_suits_are_all(h, day, &withdrawn_on) &&
               !date_is_before(withdrawn_on, f->since);
    POOL_EACH(row, *rows)
        if (needless_freezes_include(row) && strcmp(row->asset, f->key) == 0) return true;
    return false;
}

/* Such a freeze may be meant for the next suit. */
static bool follows_withdrawal(const struct deadline *row, struct date withdrawn_on)
{
    return date_is_known(withdrawn_on) &&
           days_since_1970_or_zero(row->from) > date_to_days(withdrawn_on);
}

void needless_freezes_revise_rows(const struct loan_history *h, struct date day,
                                  struct deadline_rows *rows)
{
    const bool  prepares_suit = deadline_rows_find(rows, LAST_DAY_SUE, NULL) != NULL;
    size_t      kept_n = 0;
    struct date withdrawn_on = {0};
    if (deadline_rows_find(rows, LAST_DAY_RENEW, NULL) == NULL || prepares_suit ||
        !finished_suits_are_all(h, day, &withdrawn_on))
        return;
    POOL_EACH(row, *rows) {
        if (row->code == LAST_DAY_RENEW && !follows_withdrawal(row, withdrawn_on)) {
            if (row->state == DEADLINE_EXPIRED) continue;
            row->wording = &lifting;
            row->state = DEADLINE_RUNNING;
            row->level = DEADLINE_QUIET;
            row->last = row->latest = (struct date){0};
            row->is_earliest = false;
        }
        rows->all[kept_n++] = *row;
    }
    rows->n = kept_n;
}
