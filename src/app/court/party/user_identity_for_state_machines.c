#include "app/court/party/user_identity_for_state_machines.h"

#include <stdio.h>

#include "base/text.h"

struct event_actor event_actor_from_current_user(const struct court_staff_context *d)
{
    return (struct event_actor){d->now, bytes_str(d->user.name), d->user.role};
}

bool user_role_may_trigger_defendant_event(const struct court_staff_context *d,
                                           enum defendant_event_kind         kind)
{
    return (party_rows[kind].allowed_roles & STEP_BIT(d->user.role)) != 0;
}

struct account temporary_account_for_signed_in_party(const struct party_session *v,
                                                     int64_t                     visit_id)
{
    const struct party_agent    *agent = v->accesses[0].agent;
    const struct case_defendant *d = v->accesses[0].defendant;
    struct account               who = {.id = visit_id, .role = ROLE_PARTY};
    if (agent != NULL)
        (void)snprintf(who.name, sizeof who.name, "agent:%lld", (long long)agent->id);
    else
        (void)snprintf(who.name, sizeof who.name, "party:%lld:%d", (long long)v->party_case.suit.id,
                       d->position);
    (void)snprintf(who.branch, sizeof who.branch, "%s", v->party_case.suit.court);
    (void)snprintf(who.person, sizeof who.person, "%s", agent != NULL ? agent->name : d->name);
    who.person[text_utf8_front(bytes_str(who.person))] = 0;
    return who;
}
