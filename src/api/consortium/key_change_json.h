/* What a voter must see before a vote: the keys that each open proposal brings in and retires. */
#pragma once
#include <jansson.h>

#include "consortium/chain_node.h"

/* Adds to `state`, which governance_state_json made from g:
 *
 *   "policy": {"version", "text", "retired": [vkey…]}, of the policy in force;
 *   in each open proposal, "change": {"enters": [key…], "leaves": [key…]}.
 *
 * A key is {"member", "purpose": "log|witness|submission", "key": vkey, "url"?, "retired"}. A key
 * whose address changes both leaves and enters. If the proposal has a next policy, "change" also
 * has its text as "policy", and "quorum": {"needed", "of"}, or null for a policy of another shape.
 */
enum gz_err key_change_json_add(struct chain_node *node, const struct governance *g, json_t *state);
