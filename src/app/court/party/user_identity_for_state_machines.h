/* Describes the current user and his role, so that the rules for defendants' actions and for
 * signing in can decide what he may do. */
#pragma once
#include "app/court/party/defendant_sign_in.h"

struct event_actor event_actor_from_current_user(const struct court_staff_context *d);
/* Whether the user's role permits this kind of action concerning a defendant. The state of the case
 * is not considered. */
bool               user_role_may_trigger_defendant_event(const struct court_staff_context *d,
                                                         enum defendant_event_kind         kind);
/* Returns a temporary account for a signed-in defendant or agent, who has no stored one. It has the
 * role `party`, the session's ID, and a name for the audit trail that no real account can have. */
struct account     temporary_account_for_signed_in_party(const struct party_session *v,
                                                         int64_t                     visit_id);
