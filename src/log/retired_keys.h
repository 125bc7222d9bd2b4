/* A key is retired if an earlier version of the trust policy listed it and the version in force
 * does not. It may have been retired because it was stolen, so it must never count again. */
#pragma once
#include "log/policies.h"

bool        retired_keys_have(struct policies *p, const struct key *k);
/* Whether this policy would bring a retired key back. */
bool        retired_keys_return_with(struct policies *p, const struct policy *next);
/* Calls `visit` for each retired key, once for every version that listed it. */
enum gz_err retired_keys_visit(struct policies *p, void *ctx,
                               enum gz_err (*visit)(void *ctx, const struct key *k));
