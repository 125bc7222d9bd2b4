/* The log keys and witness keys of a trust policy, as one list. Pure. */
#pragma once
#include <string.h>

#include "core/policy.h"

static inline size_t policy_keys_count(const struct policy *p)
{
    return policy_count_logs(p) + policy_count_witnesses(p);
}

/* *url is a witness's address, and empty for a log key. url may be NULL. */
static inline const struct key *policy_keys_at(const struct policy *p, size_t i, struct bytes *url)
{
    if (url != NULL) *url = (struct bytes){0};
    return i < policy_count_logs(p) ? policy_log(p, i)
                                    : policy_witness(p, i - policy_count_logs(p), url);
}

/* Ignores name and purpose, because whoever has the private key can sign under any of them. */
static inline bool policy_keys_are_one_pair(const struct key *a, const struct key *b)
{
    return a->public_n == b->public_n && memcmp(a->public_key, b->public_key, a->public_n) == 0;
}

static inline bool policy_keys_are_equal(const struct key *a, const struct key *b)
{
    return policy_keys_are_one_pair(a, b) && a->purpose == b->purpose &&
           strcmp(a->name, b->name) == 0;
}

/* Whether the policy lists this key under its name and for its purpose. */
static inline bool policy_keys_have(const struct policy *p, const struct key *k)
{
    for (size_t i = 0; i < policy_keys_count(p); i++)
        if (policy_keys_are_equal(policy_keys_at(p, i, NULL), k)) return true;
    return false;
}
