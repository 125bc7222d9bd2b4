#include "cli/consortium/next_policy.h"

#include <stdio.h>

#include "host/file.h"
#include "host/http_client.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "ledger/policy_keys.h"
#include "ledger/policy_roster.h"

enum { URL_SIZE = 600, ASK_MS = 3000, ANSWER_MAX = 8 * 1024 * 1024, MEMBER_MAX = 64 * 1024 };

void next_policy_fini(struct next_policy *p)
{
    buf_fini(&p->text);
}

static enum gz_err refuse_change(const char *subject, const char *why)
{
    fprintf(stderr, "guzheng: %s %s\n", subject, why);
    return GZ_MISMATCH;
}

/* --- What a node says ------------------------------------------------------------------------- */

/* Returns a new reference, or NULL if the node does not answer. */
static json_t *fetch_state(struct bytes node)
{
    DEFER(http_client_free) struct http_client *http = NULL;
    DEFER(http_answer_fini) struct http_answer  a = {0};
    char                                        url[URL_SIZE];
    if (node.n == 0 || http_client_new(&http) != GZ_OK) return NULL;
    (void)snprintf(url, sizeof url, "%.*s/governance", (int)node.n, (const char *)node.p);
    if (http_get(http, url, ASK_MS, ANSWER_MAX, &a) != GZ_OK || a.status != 200) return NULL;
    return json_parse(buf_bytes(&a.body));
}

static const json_t *policy_of(const json_t *state)
{
    return json_object_get(state, "policy");
}

static enum gz_err read_roster(const json_t *state, struct policy_roster *out)
{
    if (policy_roster_decode(json_member_bytes(policy_of(state), "text"), ROSTER_CHAIN, out) ==
        GZ_OK)
        return GZ_OK;
    return refuse_change("现行信任策略", "是手工编写的：请手工修改，再以 close-policy 提案");
}

static bool is_vkey_of(const json_t *vkey, const struct key *k)
{
    struct key decoded;
    return key_decode(json_string_bytes(vkey), &decoded) == GZ_OK &&
           policy_keys_are_one_pair(&decoded, k);
}

static bool has_retired_key(const json_t *state, const struct roster_seat *seat)
{
    JSON_EACH(vkey, json_object_get(policy_of(state), "retired"))
        if (is_vkey_of(vkey, &seat->log) || is_vkey_of(vkey, &seat->witness)) return true;
    return false;
}

/* NULL if the organisation was never admitted, or has been removed. */
static const json_t *find_member(const json_t *state, const char *name)
{
    JSON_EACH(member, json_object_get(state, "members"))
        if (json_member_is(member, "name", name))
            return json_member_is(member, "standing", "removed") ? NULL : member;
    return NULL;
}

static bool submits_with(const json_t *member, const struct key *k)
{
    JSON_EACH(row, json_object_get(member, "keys"))
        if (is_vkey_of(json_object_get(row, "key"), k))
            return json_is_null(json_object_get(row, "until_index"));
    return false;
}

static bool is_retired_submission_key(const json_t *state, const struct key *k)
{
    JSON_EACH(member, json_object_get(state, "members"))
        JSON_EACH(row, json_object_get(member, "keys"))
            if (is_vkey_of(json_object_get(row, "key"), k))
                return !json_is_null(json_object_get(row, "until_index"));
    return false;
}

/* --- Changing the roster ---------------------------------------------------------------------- */

static bool decode_described_key(const json_t *description, const char *field,
                                 const struct key *like, struct key *out)
{
    const char *name =
        like->purpose == KEY_LOG ? like->name : json_member_str(description, "organisation");
    return key_decode(json_member_bytes(description, field), out) == GZ_OK &&
           out->purpose == like->purpose && out->suite == like->suite &&
           strcmp(out->name, name) == 0;
}

/* The seat borrows its address from the description. */
static bool decode_seat(const json_t *description, const struct policy_roster *r,
                        struct roster_seat *out)
{
    *out = (struct roster_seat){.url = json_member_bytes(description, "url")};
    return decode_described_key(description, "log", &r->seats[0].log, &out->log) &&
           decode_described_key(description, "witness", &r->seats[0].witness, &out->witness);
}

static bool is_seated(const struct policy_roster *r, const struct roster_seat *seat)
{
    const struct roster_seat *now = policy_roster_find(r, seat->witness.name);
    return now != NULL && policy_keys_are_equal(&now->log, &seat->log) &&
           policy_keys_are_equal(&now->witness, &seat->witness) && bytes_eq(now->url, seat->url);
}

static enum gz_err put_seat(struct policy_roster *r, const struct roster_seat *seat)
{
    const enum gz_err e = policy_roster_put(r, seat);
    if (e == GZ_OK) return GZ_OK;
    return refuse_change(seat->witness.name, e == GZ_LIMIT ? "无法加入：成员数已达上限"
                                                           : "的地址 (url) 有误，或与另一成员相同");
}

static enum gz_err remove_seat(struct policy_roster *r, const char *name)
{
    const enum gz_err e = policy_roster_remove(r, name);
    if (e == GZ_OK) return GZ_OK;
    return refuse_change(name, e == GZ_LIMIT ? "是最后一家成员，不能退出"
                                             : "不在成员之中 (no such member)");
}

/* --- One proposal ----------------------------------------------------------------------------- */

static enum gz_err close_version(const json_t *state, const struct policy_roster *r,
                                 struct next_policy *out)
{
    out->version = (uint64_t)json_member_int(policy_of(state), "version");
    return policy_roster_encode(r, &out->text);
}

static enum gz_err plan_leaving(const json_t *state, struct policy_roster *r, const char *name,
                                struct next_policy *out)
{
    const bool is_member = find_member(state, name) != NULL;
    if (is_member) out->kind = GOV_REMOVE;
    if (is_member && policy_roster_find(r, name) == NULL) return GZ_OK;
    TRY(remove_seat(r, name));
    return close_version(state, r, out);
}

static enum gz_err plan_new_keys(const json_t *state, struct policy_roster *r,
                                 enum member_change change, const struct roster_seat *seat,
                                 struct next_policy *out)
{
    const char   *name = seat->witness.name;
    const json_t *member = find_member(state, name);
    const bool    cosigns = policy_roster_find(r, name) != NULL;
    if (change == MEMBER_JOINS && member != NULL && cosigns)
        return refuse_change(name, "已是成员：更换密钥请用 rekey");
    if (change == MEMBER_REKEYS && member == NULL)
        return refuse_change(name, "不是成员：接纳请用 join");
    if (has_retired_key(state, seat) || is_retired_submission_key(state, &out->submission))
        return refuse_change(name, "的描述中有已停用的密钥：请该机构执行 guzheng ledger new-keys "
                                   "--keys log,witness,submission");
    if (member == NULL) out->kind = GOV_ADMIT;
    else if (!submits_with(member, &out->submission)) out->kind = GOV_ROTATE_KEY;
    const bool keeps_policy = is_seated(r, seat) || (change == MEMBER_REKEYS && !cosigns);
    if (keeps_policy && out->kind == GOV_CLOSE_POLICY)
        return refuse_change(name, "的描述中没有新密钥：请该机构执行 guzheng ledger new-keys");
    if (keeps_policy) return GZ_OK;
    TRY(put_seat(r, seat));
    return close_version(state, r, out);
}

static enum gz_err read_description(const char *path, const struct policy_roster *r,
                                    json_t **description, struct roster_seat *seat,
                                    struct key *submission)
{
    DEFER(buf_fini) struct buf text = {0};
    const struct key           like = {.suite = r->seats[0].log.suite, .purpose = KEY_SUBMISSION};
    if (file_read(path, MEMBER_MAX, &text) == GZ_OK) *description = json_parse(buf_bytes(&text));
    if (decode_seat(*description, r, seat) &&
        decode_described_key(*description, "submission", &like, submission))
        return GZ_OK;
    return refuse_change(path, "不是本链成员的描述：须是 member.json 或 ledger new-keys 的输出");
}

enum gz_err next_policy_plan(const json_t *state, enum member_change change, const char *subject,
                             struct next_policy *out)
{
    DEFER(json_unref) json_t *description = NULL;
    struct policy_roster      roster;
    struct roster_seat        seat;
    TRY(read_roster(state, &roster));
    out->kind = GOV_CLOSE_POLICY;
    if (change == MEMBER_LEAVES) return plan_leaving(state, &roster, subject, out);
    TRY(read_description(subject, &roster, &description, &seat, &out->submission));
    return plan_new_keys(state, &roster, change, &seat, out);
}

/* --- From description files ------------------------------------------------------------------- */

static size_t count_same_policy(const json_t *states, const json_t *state)
{
    size_t n = 0;
    JSON_EACH(other, states) n += json_equal(policy_of(other), policy_of(state)) != 0;
    return n;
}

/* One node may lag or lie, so this takes the policy that most of them give. Returns a new
 * reference, or NULL. */
static json_t *fetch_agreed_state(const json_t *members)
{
    DEFER(json_unref) json_t *states = json_array();
    json_t                   *best = NULL;
    JSON_EACH(member, members) {
        DEFER(json_unref) json_t *state = fetch_state(json_member_bytes(member, "url"));
        if (policy_of(state) != NULL) (void)json_array_append(states, state);
    }
    JSON_EACH(state, states)
        if (count_same_policy(states, state) > count_same_policy(states, best)) best = state;
    return json_incref(best);
}

static enum gz_err apply_description(const json_t *state, const json_t *description,
                                     struct policy_roster *r)
{
    const char        *name = json_member_str(description, "organisation");
    struct roster_seat seat;
    if (!decode_seat(description, r, &seat)) return refuse_change(name, "的描述不属于这条链");
    if (!has_retired_key(state, &seat)) return put_seat(r, &seat);
    fprintf(stderr, "guzheng: %s 的描述中有已停用的密钥，未予采用\n", name);
    return GZ_OK;
}

static bool is_described(const json_t *members, const char *name)
{
    JSON_EACH(member, members)
        if (json_member_is(member, "organisation", name)) return true;
    return false;
}

/* A member that was admitted later is missing from members.json, and must stay all the same. */
static enum gz_err drop_removed_unless_described(const json_t *state, const json_t *members,
                                                 struct policy_roster *r)
{
    for (size_t i = r->n; i-- > 0;) {
        const struct key witness = r->seats[i].witness;
        if (is_described(members, witness.name)) continue;
        if (find_member(state, witness.name) == NULL) TRY(remove_seat(r, witness.name));
        else
            fprintf(stderr, "guzheng: %s 仍是成员，已保留；要去掉的请用 --without\n", witness.name);
    }
    return GZ_OK;
}

enum gz_err next_policy_from_descriptions(const json_t *members, const char *without,
                                          struct buf *out)
{
    DEFER(json_unref) json_t *state = fetch_agreed_state(members);
    struct policy_roster      roster;
    if (state == NULL) return GZ_MISSING;
    TRY(read_roster(state, &roster));
    const bool has_left = without != NULL && is_described(members, without) &&
                          policy_roster_find(&roster, without) == NULL;
    if (without != NULL && !has_left) TRY(remove_seat(&roster, without));
    TRY(drop_removed_unless_described(state, members, &roster));
    JSON_EACH(member, members)
        if (without == NULL || !json_member_is(member, "organisation", without))
            TRY(apply_description(state, member, &roster));
    return policy_roster_encode(&roster, out);
}
