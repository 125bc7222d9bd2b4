#include "log/retired_keys.h"

#include "ledger/policy_keys.h"

enum gz_err retired_keys_visit(struct policies *p, void *ctx,
                               enum gz_err (*visit)(void *ctx, const struct key *k))
{
    const struct policy_term in_force = policies_at(p, UINT64_MAX);
    for (uint64_t size = 1;;) {
        const struct policy_term term = policies_at(p, size);
        if (term.version >= in_force.version) return GZ_OK;
        for (size_t i = 0; i < policy_keys_count(term.policy); i++) {
            const struct key *k = policy_keys_at(term.policy, i, NULL);
            if (!policy_keys_have(in_force.policy, k)) TRY(visit(ctx, k));
        }
        size = term.until + 1;
    }
}

static enum gz_err stop_at_key(void *wanted, const struct key *k)
{
    return policy_keys_are_one_pair(wanted, k) ? GZ_CONFLICT : GZ_OK;
}

bool retired_keys_have(struct policies *p, const struct key *k)
{
    struct key wanted = *k;
    return !policy_keys_have(policies_at(p, UINT64_MAX).policy, k) &&
           retired_keys_visit(p, &wanted, stop_at_key) == GZ_CONFLICT;
}

bool retired_keys_return_with(struct policies *p, const struct policy *next)
{
    for (size_t i = 0; i < policy_keys_count(next); i++)
        if (retired_keys_have(p, policy_keys_at(next, i, NULL))) return true;
    return false;
}
