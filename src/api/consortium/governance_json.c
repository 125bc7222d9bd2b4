#include "api/consortium/governance_json.h"

#include <string.h>

#include "core/base64.h"

/* --- words ------------------------------------------------------------------------------------ */

static const char *const acts[] = {
    [GOV_ADMIT] = "admit",   [GOV_SUSPEND] = "suspend",       [GOV_REINSTATE] = "reinstate",
    [GOV_REMOVE] = "remove", [GOV_ROTATE_KEY] = "rotate-key", [GOV_CLOSE_POLICY] = "close-policy",
    [GOV_FREEZE] = "freeze", [GOV_UNFREEZE] = "unfreeze"};
static const char *const standings[] = {
    [GOV_ACTIVE] = "active", [GOV_SUSPENDED] = "suspended", [GOV_REMOVED] = "removed"};
static const char *const roles[] = {"submit", "validate", "witness", "supervise"}; /* by bit */
static const char *const events[] = {[GOV_EV_PROPOSED] = "proposed",
                                     [GOV_EV_YES] = "yes",
                                     [GOV_EV_NO] = "no",
                                     [GOV_EV_WITHDRAWN] = "withdrawn",
                                     [GOV_EV_CARRIED] = "carried",
                                     [GOV_EV_REJECTED] = "rejected",
                                     [GOV_EV_FAILED] = "failed",
                                     [GOV_EV_VOIDED] = "voided",
                                     [GOV_EV_BELOW_MINIMUM] = "below_minimum"};

bool governance_act_of(const char *word, enum gov_act_kind *out)
{
    for (size_t i = GOV_ADMIT; i < COUNT_OF(acts); i++)
        if (strcmp(acts[i], word) == 0) {
            *out = (enum gov_act_kind)i;
            return true;
        }
    return false;
}

uint32_t governance_role_of(const char *word)
{
    for (size_t i = 0; i < COUNT_OF(roles); i++)
        if (strcmp(roles[i], word) == 0) return 1u << i;
    return 0;
}

/* --- parts ------------------------------------------------------------------------------------ */

static json_t *base64_json(struct bytes b)
{
    DEFER(buf_fini) struct buf text = {0};
    if (base64_add(BASE64_STD_PADDED, b, &text) != GZ_OK) return NULL;
    return json_stringn((const char *)text.p, text.n);
}

static json_t *key_json(const struct key *k)
{
    DEFER(buf_fini) struct buf text = {0};
    if (key_encode(k, &text) != GZ_OK) return NULL;
    return json_stringn((const char *)text.p, text.n);
}

static json_t *roles_json(uint32_t has)
{
    json_t *list = json_array();
    for (size_t i = 0; i < COUNT_OF(roles); i++)
        if ((has & 1u << i) != 0) (void)json_array_append_new(list, json_string(roles[i]));
    return list;
}

static json_t *act_json(const struct gov_act *a)
{
    json_t *j = json_pack("{s:s}", "kind", acts[a->kind]);
    if (a->target[0] != 0) (void)json_object_set_new(j, "target", json_string(a->target));
    if (a->roles != 0) (void)json_object_set_new(j, "roles", roles_json(a->roles));
    if (a->has_engine) (void)json_object_set_new(j, "engine", base64_json(BYTES_OF(a->engine)));
    if (a->kind == GOV_ADMIT || a->kind == GOV_ROTATE_KEY)
        (void)json_object_set_new(j, "key", key_json(&a->key));
    if (!gov_act_closes_policy(a)) return j;
    (void)json_object_set_new(j, "version", json_integer((json_int_t)a->version));
    (void)json_object_set_new(j, "closed",
                              json_string(a->how == GOV_ROTATED ? "rotated" : "compromised"));
    (void)json_object_set_new(j, "policy", base64_json(BYTES_OF(a->policy.b)));
    return j;
}

/* --- the state -------------------------------------------------------------------------------- */

static json_t *keys_json(const struct governance *g, size_t member)
{
    json_t *list = json_array();
    for (size_t i = 0; i < g->keys_n; i++) {
        const struct gov_key *k = &g->keys[i];
        if (k->member != member) continue;
        json_t *until = k->until > INT64_MAX ? json_null() : json_integer((json_int_t)k->until);
        (void)json_array_append_new(list, json_pack("{s:o, s:I, s:o}", "key", key_json(&k->key),
                                                    "from_index", (json_int_t)k->from,
                                                    "until_index", until));
    }
    return list;
}

static json_t *member_json(const struct governance *g, size_t i)
{
    const struct gov_member *m = &g->members[i];
    return json_pack("{s:s, s:s, s:o, s:b, s:I, s:o, s:o}", "name", m->name, "standing",
                     standings[m->standing], "roles", roles_json(m->roles), "frozen",
                     (int)m->is_frozen, "nonce", (json_int_t)m->nonce, "engine",
                     m->has_engine ? base64_json(BYTES_OF(m->engine)) : json_null(), "keys",
                     keys_json(g, i));
}

static json_t *names_json(const struct governance *g, uint64_t votes)
{
    json_t *list = json_array();
    for (size_t i = 0; i < g->members_n; i++)
        if ((votes >> i & 1) != 0)
            (void)json_array_append_new(list, json_string(g->members[i].name));
    return list;
}

static json_t *proposal_json(const struct governance *g, const struct gov_proposal *p)
{
    return json_pack("{s:I, s:s, s:o, s:o, s:o}", "proposal", (json_int_t)p->id, "proposer",
                     g->members[p->proposer].name, "act", act_json(&p->act), "yes",
                     names_json(g, p->yes), "no", names_json(g, p->no));
}

json_t *governance_state_json(const struct governance *g)
{
    const unsigned voters = gov_voters(g);
    json_t        *members = json_array(), *open = json_array();
    for (size_t i = 0; i < g->members_n; i++)
        (void)json_array_append_new(members, member_json(g, i));
    for (size_t i = 0; i < g->open_n; i++)
        (void)json_array_append_new(open, proposal_json(g, &g->open[i]));
    return json_pack("{s:i, s:i, s:b, s:I, s:o, s:o}", "voters", (int)voters, "needed",
                     (int)gov_needed(voters), "below_minimum", (int)gov_is_below_minimum(g),
                     "policy_version", (json_int_t)g->version, "members", members, "open", open);
}

/* --- one statement ---------------------------------------------------------------------------- */

static const char *verb_word(const struct gov_statement *s)
{
    if (s->verb == GOV_PROPOSE) return "propose";
    if (s->verb == GOV_WITHDRAW) return "withdraw";
    return s->is_yes ? "yes" : "no";
}

json_t *governance_statement_json(const struct governance_file_seen *seen)
{
    const struct gov_statement *s = &seen->tx->statement;
    json_t                     *list = json_array();
    for (size_t i = 0; i < seen->outcome->events_n; i++) {
        const struct gov_event *e = &seen->outcome->events[i];
        (void)json_array_append_new(list, json_pack("{s:s, s:I}", "kind", events[e->kind],
                                                    "proposal", (json_int_t)e->proposal));
    }
    return json_pack("{s:I, s:I, s:s%, s:I, s:s, s:I, s:o, s:o}", "height",
                     (json_int_t)seen->height, "size", (json_int_t)seen->size, "org",
                     (const char *)s->org.p, s->org.n, "nonce", (json_int_t)s->nonce, "verb",
                     verb_word(s), "proposal", (json_int_t)seen->outcome->proposal, "act",
                     s->verb == GOV_PROPOSE ? act_json(&s->act) : json_null(), "events", list);
}
