/* Translates between accounts and the step functions, whose tables say which role may do what. */
#pragma once
#include "app/court/party/party_entry.h"

struct step_actor party_actor_of(const struct court_desk *d);
/* Whether the event's row names the role of d->who, whatever the state. */
bool              party_actor_may(const struct court_desk *d, enum party_event_kind kind);
/* A visitor has no stored account. This one has the role `party`, the id of his visit, and a name
 * for the audit trail that no account can have. */
struct account    party_visit_account(const struct party_visit *v, int64_t visit_id);
