/* Converts a user's account to the actor that the state machines for defendants
 * (defendant_handle_event) and for sign-in (party_sign_in_handle_event) expect. Their tables say
 * which role may do what. */
#pragma once
#include "app/court/party/defendant_sign_in.h"

struct event_actor state_machine_actor_of_user(const struct court_staff_context *d);
/* Whether the user's role may cause this kind of event at all, regardless of the state. */
bool               user_may_cause_party_event(const struct court_staff_context *d,
                                              enum defendant_event_kind         kind);
/* Returns a temporary account for a signed-in defendant or agent, who has no stored one. It has the
 * role `party`, the session's ID, and a name for the audit trail that no real account can have. */
struct account     party_session_account(const struct party_session *v, int64_t visit_id);
