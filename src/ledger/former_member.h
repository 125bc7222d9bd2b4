/* An organisation that belonged to a log, but not to the chain that continues it. The chain's
 * genesis keeps its keys for the old entries, in rows with a role of their own. Older files gave
 * such rows their earlier role, and with it a vote. They must be executed as they always were, so
 * only the role tells a former member. Pure. */
#pragma once
#include "ledger/governance.h"

#define FORMER_MEMBER_ROLE "former"

static inline bool former_member_has_row(const struct genesis_row *r)
{
    return bytes_eq(r->role, BYTES_LIT(FORMER_MEMBER_ROLE));
}

/* A vote that removes a validator always records its engine key. */
static inline bool former_member_is(const struct gov_member *m)
{
    return m->standing == GOV_REMOVED && (m->roles & GOV_VALIDATES) != 0 && !m->has_engine;
}
