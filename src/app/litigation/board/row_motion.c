#include "app/litigation/board/row_motion.h"

#include "app/litigation/suit/last_days.h"
#include "host/json_member.h"

static const struct row_motion row_motions[] = {
    {"appeal", MOTION_APPEAL, "appeal", "写上诉状"},
    {"refusal", MOTION_APPEAL, "appeal", "写上诉状"},
    {"enforce", MOTION_ENFORCEMENT, "enforcement", "写执行申请"},
    {"renew", MOTION_PRESERVATION, "preservation", "写续行申请"},
    {"proof", MOTION_EVIDENCE, "evidence", "写补充证据清单"},
};

const struct row_motion *row_motion_of(const json_t *life, const json_t *row)
{
    const json_t *suit = json_object_get(json_object_get(life, "suits"), last_day_suit(row));
    if (suit == NULL || json_is_true(json_object_get(suit, "is_entered")) ||
        !json_member_is(row, "who", "bank") || json_member_is(row, "state", "held"))
        return NULL;
    for (size_t i = 0; i < COUNT_OF(row_motions); i++)
        if (json_member_is(row, "code", row_motions[i].code)) return &row_motions[i];
    return NULL;
}
