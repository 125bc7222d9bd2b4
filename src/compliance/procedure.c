#include "compliance/procedure.h"

#include "litigation/working_day_calendar.h"

const struct procedure_state_machine *const procedure_machines[PROCEDURE_KINDS] = {
    &grievance_machine, &compensation_machine, &incident_machine, &exit_machine};

bool account_names_contain(const struct account_names *names, struct bytes name)
{
    for (size_t i = 0; i < names->n; i++)
        if (bytes_eq(names->of[i], name)) return true;
    return false;
}

void procedure_add_side_effect(struct procedure_side_effects  *effects,
                               enum procedure_side_effect_kind verb, const char *object)
{
    assert(effects->n < PROCEDURE_ACTS_MAX);
    effects->of[effects->n++] = (struct procedure_side_effect){verb, object};
}

enum event_refusal procedure_check_event(const struct procedure *p, const struct procedure_event *e)
{
    const struct procedure_state_machine *m = procedure_machines[p->kind];
    const enum event_refusal              refusal = event_check_time_state_and_role(
        &m->event_rules[e->kind], p->state, p->last_event_at, &e->by);
    if (refusal != STEP_ACCEPTED) return refusal;
    if (account_names_contain(&p->accused_accounts, e->by.account)) return STEP_INTERESTED;
    return p->accused_accounts.n + e->accused_accounts.n > PROCEDURE_AGAINST_MAX ? STEP_LIMIT
                                                                                 : m->check(p, e);
}

struct procedure_side_effects procedure_apply_event(struct procedure             *p,
                                                    const struct procedure_event *e)
{
    struct procedure_side_effects acts = {0};
    for (size_t i = 0; i < e->accused_accounts.n && p->accused_accounts.n < PROCEDURE_AGAINST_MAX;
         i++)
        if (!account_names_contain(&p->accused_accounts, e->accused_accounts.of[i]))
            p->accused_accounts.of[p->accused_accounts.n++] = e->accused_accounts.of[i];
    procedure_machines[p->kind]->apply(p, e, &acts);
    p->last_event_at = e->by.at;
    for (size_t i = 0; i < acts.n; i++) {
        if (acts.of[i].verb == THEN_STOP) p->suspended_s = e->by.at.s;
        if (acts.of[i].verb == THEN_RESUME) p->suspended_s = 0;
    }
    return acts;
}

int64_t procedure_next_deadline_day(const struct procedure *p)
{
    return procedure_machines[p->kind]->next_deadline_day(p);
}

int64_t procedure_day_of(int64_t unix_s)
{
    return date_to_days(date_in_beijing((struct time){unix_s, 0}));
}

int64_t day_number_after_working_days(int64_t day, int n)
{
    while (n > 0) n -= date_is_working_day(date_of_days(++day));
    return day;
}

struct date grievance_keep_until(int64_t closed_s)
{
    return date_plus_months(date_of_days(procedure_day_of(closed_s)), GRIEVANCE_KEPT_MONTHS);
}
