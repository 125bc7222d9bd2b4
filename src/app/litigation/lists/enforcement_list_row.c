#include "app/litigation/lists/enforcement_list_row.h"

#include <string.h>

#include "app/litigation/lists/suit_report_figures.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/deadline/enforcement_progress.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_text.h"

bool is_enforcement_stage(enum suit_stage stage)
{
    return stage == STAGE_ENFORCEABLE || stage == STAGE_ENFORCING || stage == STAGE_SUSPENDED;
}

/* --- finding an enforcement's next deadline --------------------------------------------------- */

struct upcoming_deadline {
    struct date on;
    const char *name, *suffix, *subject;
    /* True if the deadline has passed, so that nothing can be done in time any more. */
    bool        has_passed;
};

/* Replaces *next with `other` if that deadline is more relevant. The earlier one wins, but an
 * expired deadline is chosen only if there is no running one. */
static void keep_most_urgent_deadline(struct upcoming_deadline *next,
                                      struct upcoming_deadline  other)
{
    if (other.on.year == 0) return;
    if (next->on.year == 0 || (next->has_passed && !other.has_passed) ||
        (next->has_passed == other.has_passed &&
         days_since_1970_or_zero(other.on) < days_since_1970_or_zero(next->on)))
        *next = other;
}

static struct upcoming_deadline find_next_deadline(const char                     *suit,
                                                   const struct deadline_rows     *deadlines,
                                                   struct enforcement_measure_rows measures,
                                                   struct date                     day)
{
    struct upcoming_deadline next = {0};
    POOL_EACH(row, *deadlines) {
        const bool is_own = (row->code == LAST_DAY_ENFORCE || row->code == LAST_DAY_SLOW) &&
                            strcmp(row->suit, suit) == 0;
        if (row->state == DEADLINE_SUSPENDED_BY_SUIT ||
            !(is_own || freeze_deadline_concerns_suit(row, suit)))
            continue;
        const struct date end = row->code == LAST_DAY_SLOW ? row->last : row->latest;
        const bool        is_over =
            end.year != 0 && days_since_1970_or_zero(end) < days_since_1970_or_zero(day);
        keep_most_urgent_deadline(&next, (struct upcoming_deadline){row->last, row->wording->label,
                                                                    "", row->asset_name, is_over});
    }
    POOL_EACH(m, measures)
        if (!m->has_ended && m->until_text[0] != 0)
            keep_most_urgent_deadline(
                &next, (struct upcoming_deadline){m->until, m->name, m->until_text,
                                                  m->asset[0] != 0 ? m->asset : m->party, false});
    return next;
}

/* --- building the row of the enforcement list ------------------------------------------------- */

static json_t *enforcement_measures_to_json(struct enforcement_measure_rows measures)
{
    json_t *list = json_array();
    POOL_EACH(m, measures)
        json_array_append_new(list,
                              JSON_OBJECT_OF(PUT("name", m->name),
                                             PUT("on", json_string(iso_date_text_of(m->on).text)),
                                             PUT_IF(m->party[0] != 0, "party", m->party),
                                             PUT_IF(m->asset[0] != 0, "thing", m->asset),
                                             PUT_IF(m->until.year != 0, "until", m->until),
                                             PUT("has_ended", m->has_ended)));
    return list;
}

static json_t *next_deadline_json(struct upcoming_deadline next)
{
    return JSON_OBJECT_OF(PUT("on", next.on),
                          PUT("name", json_sprintf("%s%s", next.name, next.suffix)),
                          PUT_IF(next.subject[0] != 0, "about", next.subject));
}

enum gz_err enforcement_row_add_to_json(const struct loan_history    *h,
                                        const struct suit_in_history *suit,
                                        const struct deadline_rows *deadlines, struct date day,
                                        json_t **rows)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    DEFER(wiped_buf_fini) struct buf    text = {0};
    const char                         *reference = suit->reference;
    const char                         *number = enforcement_case_number(h, reference);
    const struct loan_event *applied = suit_last_event_of_kinds(h, reference, ON(ENFORCEMENT));
    const struct enforcement_measure_rows measures =
        enforcement_measures_list(h, reference, day, &pool);
    const struct upcoming_deadline next = find_next_deadline(reference, deadlines, measures, day);
    DEFER(json_unref) json_t      *row =
        JSON_OBJECT_OF(PUT_IF(number[0] != 0, "number", number),
                       PUT_IF(loan_event_date(applied).year != 0, "since", applied->on),
                       PUT("owed", debt_brief_json(h, reference, day)),
                       PUT("recovered", money_of_fen(suit_recovered_fen(suit))),
                       PUT("measures", enforcement_measures_to_json(measures)),
                       PUT_IF(next.on.year != 0, "next", next_deadline_json(next)));
    TRY(row == NULL ? GZ_MEMORY : pool_check_for_failed_allocation(&pool));
    TRY(json_add_text(row, &text));
    if (*rows == NULL) *rows = json_object();
    return json_put(*rows, reference, json_of_bytes(buf_bytes(&text)));
}
