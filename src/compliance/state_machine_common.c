#include "compliance/state_machine_common.h"

const char *event_refusal_code(enum event_refusal refusal)
{
#define AS_CODE(name, code) [STEP_##name] = (code),
    static const char *const codes[] = {STEP_REFUSALS(AS_CODE)};
#undef AS_CODE
    assert(refusal != STEP_ACCEPTED && refusal < COUNT_OF(codes));
    return codes[refusal];
}

int64_t event_beijing_day_number(const struct event_actor *by)
{
    return date_to_days(date_in_beijing(by->at));
}

enum event_refusal event_check_time_state_and_role(const struct state_machine_event_rule *rule,
                                                   unsigned state, struct time last_event_at,
                                                   const struct event_actor *by)
{
    if (time_cmp(by->at, last_event_at) < 0) return STEP_TIME;
    if ((rule->allowed_states & STEP_BIT(state)) == 0) return STEP_STATE;
    return (rule->allowed_roles & STEP_BIT(by->role)) == 0 ? STEP_ROLE : STEP_ACCEPTED;
}
