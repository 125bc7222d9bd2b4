#include "app/litigation/deadline/freeze_deadlines.h"

#include "app/litigation/history/state/case_property.h"

static const struct deadline_wording waiting = {
    "renew", "核实轮候查封",
    .required_action = "向登记机关或法院核实是否已转为首封；需要续行的，提出申请",
    .consequence = "已转为首封而未续行的，查封、冻结失效", .legal_source = "查封规定26, 27"};

bool freeze_deadlines_is_waiting(const struct deadline *row)
{
    return row->wording == &waiting;
}

void freeze_deadlines_revise_rows(const struct loan_history *h, struct date day,
                                  struct deadline_rows *rows)
{
    POOL_EACH(row, *rows) {
        const struct property_freeze *f =
            row->code == LAST_DAY_RENEW ? case_property_freeze(h, row->asset) : NULL;
        if (f == NULL || (!f->is_waiting && !date_is_before(f->careful, f->until))) continue;
        row->latest = f->is_waiting ? (struct date){0} : f->until;
        if (f->is_waiting) row->wording = &waiting;
        if (row->state == DEADLINE_EXPIRED && property_freeze_state(f, day) == FREEZE_STANDS)
            row->state = DEADLINE_DOUBTFUL;
    }
}
