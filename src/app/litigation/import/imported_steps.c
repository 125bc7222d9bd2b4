#include "app/litigation/import/imported_steps.h"

#define HAS(value) imported_case_has(c, value)

/* clang-format off */
const struct imported_step_shape imported_steps[IMPORTED_STEPS] = {
    [IMPORTED_FILING] = {"filed", COL_FILED, {{"court", COL_COURT}}},
    [IMPORTED_ACCEPTANCE] = {"accepted", COL_ACCEPTED, {{"case_no", COL_NUMBERS}}},
    [IMPORTED_DECISION] = {"decided", .day = COL_DECIDED},
    [IMPORTED_APPEAL] = {"appeal_accepted", .day = CASE_VALUES},
    [IMPORTED_APPEAL_RESULT] = {"appeal_decided", COL_APPEAL_DECIDED,
                                {{"result", COL_APPEAL_RESULT}, {"case_no", CASE_APPEAL_NUMBER}}},
    [IMPORTED_EFFECT] = {"effective", COL_EFFECTIVE, {{"until", COL_PAY_BY}}},
    [IMPORTED_HEARING] = {"hearing", CASE_VALUES,
                          {{"until", COL_HEARING}, {"hour", COL_HEARING_HOUR}}},
    [IMPORTED_APPLICATION] = {"enforcement", .day = COL_APPLIED},
    [IMPORTED_ENFORCEMENT_NUMBER] = {"enforcement_numbered", COL_ENFORCED,
                                     {{"case_no", COL_ENFORCEMENT_NUMBERS}}},
    [IMPORTED_ENFORCEMENT_END] = {"enforcement_ended", COL_ENDED, {{"how", COL_END}}}};

const struct imported_field imported_steps_balance[] = {
    {"day", COL_BALANCE_DAY}, {"principal", COL_PRINCIPAL}, {"interest", COL_INTEREST},
    {"penalty", COL_PENALTY}, {"delay_interest", COL_DELAY_INTEREST}, {"fee", COL_FEE},
    {"damages", COL_DAMAGES}, {"costs", COL_COSTS}, {0}};
/* clang-format on */

static bool has_appeal_ended(const struct imported_case *c)
{
    if (HAS(COL_APPEAL_RESULT) || HAS(COL_APPEAL_DECIDED)) return true;
    return HAS(CASE_APPEAL_NUMBER) && imported_case_is_final(c);
}

static bool is_appeal_pending(const struct imported_case *c)
{
    return HAS(CASE_APPEAL_NUMBER) && !has_appeal_ended(c);
}

const char *imported_steps_event(const struct imported_case *c, enum imported_step step)
{
    if (step != IMPORTED_DECISION) return imported_steps[step].event;
    if (imported_case_is_dropped(c)) return c->values[COL_PAPER];
    return imported_case_is_settlement(c) ? SETTLEMENT_EVENT : imported_steps[step].event;
}

bool imported_steps_include(const struct imported_case *c, enum imported_step step)
{
    switch (step) {
    case IMPORTED_FILING: return true;
    case IMPORTED_ACCEPTANCE:
        return HAS(COL_ACCEPTED) || HAS(COL_NUMBERS) || imported_case_is_decided(c);
    case IMPORTED_DECISION: return HAS(COL_DECIDED) || HAS(COL_PAPER) || HAS(CASE_APPEAL_NUMBER);
    case IMPORTED_APPEAL: return is_appeal_pending(c);
    case IMPORTED_APPEAL_RESULT: return has_appeal_ended(c);
    case IMPORTED_EFFECT: return imported_case_is_decided(c) && !is_appeal_pending(c);
    case IMPORTED_HEARING: return HAS(COL_HEARING);
    case IMPORTED_APPLICATION: return imported_case_is_enforced(c);
    case IMPORTED_ENFORCEMENT_NUMBER: return HAS(COL_ENFORCEMENT_NUMBERS);
    case IMPORTED_ENFORCEMENT_END: return imported_case_has_ended_enforcement(c);
    case IMPORTED_STEPS: break;
    }
    return false;
}

case_value_set imported_steps_values(const struct imported_case *c, enum imported_step step)
{
    const struct imported_step_shape *shape = &imported_steps[step];
    case_value_set                    set = CASE_VALUE(shape->day);
    for (const struct imported_field *f = shape->fields; f->name != NULL; f++)
        set |= CASE_VALUE(f->value);
    if (step == IMPORTED_DECISION) set |= CASE_VALUE(COL_PAPER);
    if (step == IMPORTED_APPEAL) set |= CASE_VALUE(CASE_APPEAL_NUMBER);
    if (step == IMPORTED_APPLICATION && !HAS(COL_ENFORCEMENT_NUMBERS))
        set |= CASE_VALUE(COL_ENFORCED);
    return set;
}
