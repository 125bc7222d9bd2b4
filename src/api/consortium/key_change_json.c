#include "api/consortium/key_change_json.h"

#include "consortium/proposed_policy.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "ledger/policy_keys.h"
#include "ledger/policy_roster.h"
#include "log/retired_keys.h"

static json_t *vkey_json(const struct key *k)
{
    DEFER(buf_fini) struct buf text = {0};
    return key_encode(k, &text) == GZ_OK ? json_of_bytes(buf_bytes(&text)) : NULL;
}

static json_t *changed_key_json(const struct key *k, const char *member, struct bytes url,
                                bool is_retired)
{
    static const char *const purposes[] = {
        [KEY_LOG] = "log", [KEY_WITNESS] = "witness", [KEY_SUBMISSION] = "submission"};
    return json_pack("{s:s, s:s, s:o, s:o*, s:b}", "member", member, "purpose",
                     purposes[k->purpose], "key", vkey_json(k), "url",
                     json_of_bytes_unless_empty(url), "retired", (int)is_retired);
}

/* --- The keys of the policy ------------------------------------------------------------------- */

struct policy_side {
    const struct policy *policy;
    struct policy_roster roster; /* It has no seats if the policy has another shape. */
};

static void policy_side_init(struct policy_side *side, const struct policy *p, struct bytes text)
{
    side->policy = p;
    if (policy_roster_decode(text, ROSTER_CHAIN, &side->roster) != GZ_OK) side->roster.n = 0;
}

static const char *holder_of(const struct policy_side *side, const struct key *k)
{
    for (size_t i = 0; i < side->roster.n; i++)
        if (policy_keys_are_equal(&side->roster.seats[i].log, k))
            return side->roster.seats[i].witness.name;
    return k->name;
}

static bool has_key_at_address(const struct policy *p, const struct key *k, struct bytes url)
{
    for (size_t i = 0; i < policy_keys_count(p); i++) {
        struct bytes other;
        if (policy_keys_are_equal(policy_keys_at(p, i, &other), k)) return bytes_eq(url, other);
    }
    return false;
}

static enum gz_err append_keys_only_in(const struct policy_side *side, const struct policy *other,
                                       struct policies *policies, json_t *list)
{
    for (size_t i = 0; i < policy_keys_count(side->policy); i++) {
        struct bytes      url;
        const struct key *k = policy_keys_at(side->policy, i, &url);
        if (has_key_at_address(other, k, url)) continue;
        TRY(json_append(
            list, changed_key_json(k, holder_of(side, k), url, retired_keys_have(policies, k))));
    }
    return GZ_OK;
}

static enum gz_err add_policy_change(struct policies *policies, const struct proposed_policy *p,
                                     json_t *change)
{
    const struct policy_term term = policies_at(policies, UINT64_MAX);
    struct policy_side       now, next;
    policy_side_init(&now, term.policy, term.text);
    policy_side_init(&next, p->policy, buf_bytes(&p->text));
    TRY(append_keys_only_in(&next, now.policy, policies, json_object_get(change, "enters")));
    TRY(append_keys_only_in(&now, next.policy, policies, json_object_get(change, "leaves")));
    TRY(json_put(change, "policy", json_of_bytes(buf_bytes(&p->text))));
    if (next.roster.n == 0) return json_put(change, "quorum", json_null());
    return json_put(
        change, "quorum",
        json_pack("{s:i, s:i}", "needed", (int)next.roster.quorum, "of", (int)next.roster.n));
}

/* --- A proposal ------------------------------------------------------------------------------- */

static enum gz_err add_submission_change(const struct governance *g, const struct gov_act *a,
                                         json_t *change)
{
    const struct bytes no_url = {0};
    if (a->kind == GOV_ADMIT || a->kind == GOV_ROTATE_KEY)
        TRY(json_append(json_object_get(change, "enters"),
                        changed_key_json(&a->key, a->target, no_url, false)));
    if (a->kind != GOV_REMOVE && a->kind != GOV_ROTATE_KEY) return GZ_OK;
    for (const struct gov_key *k = g->keys; k < g->keys + g->keys_n; k++)
        if (k->until == UINT64_MAX && strcmp(g->members[k->member].name, a->target) == 0)
            TRY(json_append(json_object_get(change, "leaves"),
                            changed_key_json(&k->key, a->target, no_url, false)));
    return GZ_OK;
}

static enum gz_err add_change(struct chain_node *node, const struct governance *g,
                              const struct gov_proposal *p, json_t *proposal)
{
    DEFER(proposed_policy_fini) struct proposed_policy next = {0};
    DEFER(json_unref) json_t *change = json_pack("{s:[], s:[]}", "enters", "leaves");
    if (gov_act_closes_policy(&p->act)) {
        const enum gz_err e = proposed_policy_read(chain_node_log(node), p->id, &next);
        if (e == GZ_MISSING) return GZ_OK; /* Its block is being committed just now. */
        TRY(e);
        TRY(add_policy_change(chain_node_policies(node), &next, change));
    }
    TRY(add_submission_change(g, &p->act, change));
    return json_put(proposal, "change", json_incref(change));
}

static enum gz_err append_retired_key(void *list, const struct key *k)
{
    DEFER(json_unref) json_t *vkey = vkey_json(k);
    return json_array_contains(list, vkey) ? GZ_OK : json_append(list, json_incref(vkey));
}

enum gz_err key_change_json_add(struct chain_node *node, const struct governance *g, json_t *state)
{
    const struct policy_term  term = policies_at(chain_node_policies(node), UINT64_MAX);
    DEFER(json_unref) json_t *retired = json_array();
    TRY(retired_keys_visit(chain_node_policies(node), retired, append_retired_key));
    TRY(json_put(state, "policy",
                 json_pack("{s:I, s:o, s:O}", "version", (json_int_t)term.version, "text",
                           json_of_bytes(term.text), "retired", retired)));
    const json_t *open = json_object_get(state, "open");
    for (size_t i = 0; i < g->open_n; i++)
        TRY(add_change(node, g, &g->open[i], json_array_get(open, i)));
    return GZ_OK;
}
