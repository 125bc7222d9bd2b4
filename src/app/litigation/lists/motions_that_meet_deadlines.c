#include "app/litigation/lists/motions_that_meet_deadlines.h"

#include "app/litigation/deadline/needless_freezes.h"
#include "app/litigation/lists/unix_time_to_date.h"
#include "store/litigation/motion_row.h"

static const struct motion_to_meet_deadline row_motions[] = {
    {LAST_DAY_APPEAL, MOTION_APPEAL, "起草上诉状"},
    {LAST_DAY_REFUSAL, MOTION_APPEAL, "起草上诉状"},
    {LAST_DAY_JURISDICTION_APPEAL, MOTION_APPEAL, "起草上诉状"},
    {LAST_DAY_ENFORCE, MOTION_ENFORCEMENT, "起草执行申请书"},
    {LAST_DAY_RENEW, MOTION_PRESERVATION, "申请续行保全"},
    {LAST_DAY_PROOF, MOTION_EVIDENCE, "起草补充证据清单"},
};

const struct motion_to_meet_deadline *motion_that_meets_deadline(const struct loan_history *history,
                                                                 const struct deadline     *row)
{
    const struct suit_in_history *suit =
        loan_history_suit_by_reference(history, deadline_suit_reference(row));
    if (suit->reference[0] == 0 || row->who != DEADLINE_OF_BANK ||
        row->state == DEADLINE_SUSPENDED_BY_SUIT || needless_freezes_include(row))
        return NULL;
    for (size_t i = 0; i < COUNT_OF(row_motions); i++)
        if (row->code == row_motions[i].code) return &row_motions[i];
    return NULL;
}

struct latest_motion_states newest_motion_state_per_kind(const struct buf *motion_summaries)
{
    struct latest_motion_states p = {0};
    const struct motion_head   *all;
    enum motion_kind            kind;
    for (size_t i = 0, n = motion_summaries_as_array(motion_summaries, &all); i < n; i++) {
        if (all[i].state == MOTION_DROPPED || !motion_kind_from_code(bytes_str(all[i].kind), &kind))
            continue;
        p.state[kind] = all[i].state;
        p.changed_on[kind] = beijing_date_or_none(all[i].changed_ms / 1000);
    }
    return p;
}

enum motion_state motion_state_if_not_yet_filed(const struct latest_motion_states *p,
                                                enum motion_kind                   kind)
{
    return motion_state_is_unfiled(p->state[kind]) ? p->state[kind] : 0;
}

bool is_freeze_renewal_requested(const struct latest_motion_states *p, const struct deadline *row)
{
    return row->code == LAST_DAY_RENEW && motion_state_is_at_court(p->state[MOTION_PRESERVATION]) &&
           date_to_days(p->changed_on[MOTION_PRESERVATION]) > date_to_days(row->from);
}
