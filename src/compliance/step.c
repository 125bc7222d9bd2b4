#include "compliance/step.h"

const char *step_refusal_code(enum step_refusal refusal)
{
#define AS_CODE(name, code) [STEP_##name] = (code),
    static const char *const codes[] = {STEP_REFUSALS(AS_CODE)};
#undef AS_CODE
    assert(refusal != STEP_ACCEPTED && refusal < COUNT_OF(codes));
    return codes[refusal];
}

int64_t step_today(const struct step_actor *by)
{
    return date_to_days(date_in_beijing(by->at));
}

enum step_refusal step_admit(const struct step_row *row, unsigned state, struct time last,
                             const struct step_actor *by)
{
    if (time_cmp(by->at, last) < 0) return STEP_TIME;
    if ((row->from & STEP_BIT(state)) == 0) return STEP_STATE;
    return (row->roles & STEP_BIT(by->role)) == 0 ? STEP_ROLE : STEP_ACCEPTED;
}

const char *step_act_code(enum step_act act)
{
    static const char *const codes[] = {
#define STEP_ACT(name, code) (code),
#include "compliance/step_acts.tbl"
#undef STEP_ACT
    };
    assert(act < COUNT_OF(codes));
    return codes[act];
}

void step_acts_add(struct step_acts *acts, enum step_act act)
{
    assert(acts->n < STEP_ACTS_MAX);
    acts->of[acts->n++] = act;
}
