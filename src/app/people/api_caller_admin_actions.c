#include "app/people/api_caller_admin_actions.h"

#include "app/audit_note.h"
#include "app/people/caller_gate.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

const struct caller caller_unregistered = {
    .proposal.quota = {.requests_per_second = 500, .concurrent = 16, .mib_per_day = 102400}};

struct api_caller_change {
    struct db         *db;
    const struct form *form;
    struct caller      caller;
    /* A detail of the change for the API caller's history: a key ID or the date of a security
     * assessment. */
    char               detail[HTTP_KEYID_MAX + 1];
    struct buf        *why;
};

/* --- proposing an API caller's access terms --------------------------------------------------- */

static enum gz_err refuse_source_owned_by_other_caller(void *ctx, const struct caller *other)
{
    struct api_caller_change *x = ctx;
    struct bytes              rest = bytes_str(x->caller.proposal.access.sources), source;
    if (other->state == CALLER_TERMINATED || strcmp(other->name, x->caller.name) == 0) return GZ_OK;
    while (bytes_take_line(&rest, &source)) {
        if (!caller_owns_source(&other->terms.access, source) &&
            !caller_owns_source(&other->proposal.access, source))
            continue;
        return refusef(x->why, GZ_CONFLICT,
                       "来源 %.*s 已属于接入方 %s：请更换代号，或先变更该接入方", (int)source.n,
                       (const char *)source.p, other->name);
    }
    return GZ_OK;
}

static void add_rights_and_quota_fields(struct form *f, const struct caller *c)
{
    api_caller_form_add_rights_and_quotas(f, &c->proposal);
}

static enum gz_err propose_api_caller_rights_and_quotas(struct api_caller_change *x)
{
    TRY(api_caller_form_read_rights_and_quotas(x->form, &x->caller.proposal, x->why));
    x->caller.has_proposal = true;
    return api_caller_list(x->db, refuse_source_owned_by_other_caller, x);
}

/* --- proposing and revoking an API caller's keys ---------------------------------------------- */

/* Removes the key with this ID, and all keys that have expired. */
static void remove_given_key_and_all_expired_keys(struct api_caller_settings *t, const char *keyid,
                                                  struct date today)
{
    char   id[HTTP_KEYID_MAX + 1];
    size_t kept = 0;
    for (size_t i = 0; i < t->keys_n; i++)
        if (strcmp(http_signature_format_keyid(&t->keys[i].key, id), keyid) != 0 &&
            date_to_days(t->keys[i].valid_until) >= date_to_days(today))
            t->keys[kept++] = t->keys[i];
    t->keys_n = kept;
}

static enum gz_err refuse_revoked_key(void *ctx, const struct api_caller_event *e)
{
    struct api_caller_change *x = ctx;
    if (bytes_eq(e->action, BYTES_LIT("revoke_key")) && bytes_eq(e->detail, bytes_str(x->detail)))
        return refuse(x->why, GZ_CONFLICT, "该密钥已停用，不能再次登记：请生成新密钥");
    return GZ_OK;
}

static void add_public_key_fields(struct form *f, const struct caller *)
{
    api_caller_form_add_key_fields(f);
}

/* Proposing a key that is already registered updates its validity dates. */
static enum gz_err propose_signing_key(struct api_caller_change *x)
{
    struct api_caller_settings *t = &x->caller.proposal;
    struct http_signing_key     key;
    TRY(api_caller_form_read_public_key(x->form, &key, x->why));
    if (strcmp(key.key.name, x->caller.name) != 0)
        return refuse(x->why, GZ_MALFORMED, "“公钥”中的名称与本接入方不符：请核对");
    remove_given_key_and_all_expired_keys(t, http_signature_format_keyid(&key.key, x->detail),
                                          x->form->today);
    TRY(api_caller_event_list(x->db, x->caller.name, refuse_revoked_key, x));
    if (t->keys_n == CALLER_KEYS_MAX)
        return refuse(x->why, GZ_CONFLICT, "已有两把密钥：请先停用其中一把");
    if (t->keys_n > 0 && date_to_days(key.valid_from) > api_caller_last_key_expiry_day(t) + 1)
        return refuse(x->why, GZ_MALFORMED, "新旧密钥的有效期不衔接：请提前“密钥生效日”");
    t->keys[t->keys_n++] = key;
    x->caller.has_proposal = true;
    return GZ_OK;
}

static void add_key_choice_field(struct form *f, const struct caller *c)
{
    DEFER(json_unref) json_t *ids = json_array();
    char                      id[HTTP_KEYID_MAX + 1];
    for (size_t i = 0; i < c->proposal.keys_n; i++)
        json_array_append_new(
            ids, json_string(http_signature_format_keyid(&c->proposal.keys[i].key, id)));
    form_declare_and_read_field(
        f, &(struct form_field){"keyid", "密钥", .type = TYPED_CHOICE, .options = ids}, NULL);
}

static enum gz_err revoke_signing_key(struct api_caller_change *x)
{
    (void)snprintf(x->detail, sizeof x->detail, "%s", json_member_str(x->form->values, "keyid"));
    remove_given_key_and_all_expired_keys(&x->caller.terms, x->detail, x->form->today);
    remove_given_key_and_all_expired_keys(&x->caller.proposal, x->detail, x->form->today);
    return GZ_OK;
}

/* --- changing an API caller's state, such as registering or suspending it --------------------- */

static void add_caller_registration_fields(struct form *f, const struct caller *c)
{
    add_public_key_fields(f, c);
    add_rights_and_quota_fields(f, c);
}

static enum gz_err register_api_caller(struct api_caller_change *x)
{
    struct http_signing_key key;
    struct caller           other;
    TRY(api_caller_form_read_public_key(x->form, &key, x->why));
    const enum gz_err e = api_caller_get(x->db, bytes_str(key.key.name), &other);
    if (e == GZ_OK) return refuse(x->why, GZ_CONFLICT, "该名称已登记：请在清单中变更，或更换名称");
    if (e != GZ_MISSING) return e;
    memcpy(x->caller.name, key.key.name, CALLER_NAME_MAX);
    x->caller.state = CALLER_REQUESTED;
    audit_note_add_accessed_object(bytes_str(x->caller.name));
    TRY(propose_signing_key(x));
    return propose_api_caller_rights_and_quotas(x);
}

static enum gz_err approve_proposed_caller_change(struct api_caller_change *x)
{
    x->caller.terms = x->caller.proposal;
    x->caller.has_proposal = false;
    if (x->caller.state == CALLER_REQUESTED) x->caller.state = CALLER_TESTING;
    return GZ_OK;
}

/* Discards the proposed change. A rejected registration keeps its entered values, so that they can
 * be corrected. */
static enum gz_err reject_proposed_caller_change(struct api_caller_change *x)
{
    if (x->caller.state != CALLER_REQUESTED) x->caller.proposal = x->caller.terms;
    x->caller.has_proposal = false;
    return GZ_OK;
}

static void add_security_assessment_date_field(struct form *f, const struct caller *c)
{
    char day[DATE_TEXT_SIZE];
    form_declare_and_read_field(
        f, &(struct form_field){"assessed_on", "安全评估日期", .type = TYPED_DAY},
        c->assessed_day == 0 ? NULL : date_encode(date_of_days(c->assessed_day), day));
}

static enum gz_err put_caller_into_production(struct api_caller_change *x)
{
    struct date day;
    TRY(date_decode(json_member_bytes(x->form->values, "assessed_on"), &day));
    if (date_to_days(day) + CALLER_ASSESSMENT_DAYS < date_to_days(x->form->today))
        return refuse(x->why, GZ_MALFORMED, "安全评估已超过一年：请重新评估");
    (void)date_encode(day, x->detail);
    x->caller.assessed_day = date_to_days(day);
    x->caller.state = CALLER_LIVE;
    return GZ_OK;
}

static enum gz_err suspend_api_caller(struct api_caller_change *x)
{
    x->caller.state = CALLER_SUSPENDED;
    return GZ_OK;
}

static enum gz_err terminate_api_caller(struct api_caller_change *x)
{
    TRY(reject_proposed_caller_change(x));
    x->caller.state = CALLER_TERMINATED;
    return GZ_OK;
}

static bool is_caller_unregistered(const struct caller *c)
{
    return c->name[0] == 0;
}

static bool may_change_caller(const struct caller *c)
{
    return !is_caller_unregistered(c) && c->state != CALLER_TERMINATED;
}

static bool has_revocable_key(const struct caller *c)
{
    return may_change_caller(c) && c->proposal.keys_n > 0;
}

static bool has_change_awaiting_approval(const struct caller *c)
{
    return c->has_proposal;
}

static bool may_enter_production(const struct caller *c)
{
    return c->state == CALLER_TESTING || c->state == CALLER_SUSPENDED;
}

static bool is_caller_in_production(const struct caller *c)
{
    return c->state == CALLER_LIVE;
}

static bool may_suspend_caller(const struct caller *c)
{
    return c->state == CALLER_TESTING || is_caller_in_production(c);
}

const struct api_caller_action caller_actions[] = {
    {"register", "登记接入方", "经运维岗或负责人批准后进入联调。", ACT_CALLER_ASK,
     is_caller_unregistered, add_caller_registration_fields, register_api_caller},
    {"allow", "批准申请", "申请的权限、配额和密钥立即生效。", ACT_CALLER_ALLOW,
     has_change_awaiting_approval, NULL, approve_proposed_caller_change},
    {"deny", "退回申请", "现有的权限、配额和密钥保持不变。", ACT_CALLER_ALLOW,
     has_change_awaiting_approval, NULL, reject_proposed_caller_change},
    {"go_live", "批准上线", "接入方可以立即调用。", ACT_CALLER_ALLOW, may_enter_production,
     add_security_assessment_date_field, put_caller_into_production},
    {"assess", "登记安全评估", "安全评估一年内有效。", ACT_CALLER_ALLOW, is_caller_in_production,
     add_security_assessment_date_field, put_caller_into_production},
    {"add_key", "登记新密钥", "批准后新旧密钥同时有效，调用不中断。", ACT_CALLER_ASK,
     may_change_caller, add_public_key_fields, propose_signing_key},
    {"change", "变更权限与配额", "经运维岗或负责人批准后生效。", ACT_CALLER_ASK, may_change_caller,
     add_rights_and_quota_fields, propose_api_caller_rights_and_quotas},
    {"revoke_key", "停用密钥", "该密钥立即失效，不能恢复。", ACT_CALLER_ASK, has_revocable_key,
     add_key_choice_field, revoke_signing_key},
    {"stop", "暂停接入", "立即拒绝其全部请求，恢复须经他人批准。", ACT_CALLER_ASK,
     may_suspend_caller, NULL, suspend_api_caller},
    {"end", "终止接入", "不能恢复，该名称也不能再次登记。", ACT_CALLER_ASK, may_change_caller, NULL,
     terminate_api_caller},
    {0},
};

const struct api_caller_action *api_caller_action_find(struct bytes action_key)
{
    for (const struct api_caller_action *a = caller_actions; a->key != NULL; a++)
        if (bytes_eq(action_key, bytes_str(a->key))) return a;
    return NULL;
}

static enum gz_err increment_history_event_count(void *count, const struct api_caller_event *)
{
    ++*(int64_t *)count;
    return GZ_OK;
}

/* Reads an API caller's revision number, which is the count of events in its history. An approval
 * must send this number back, so that nobody approves changes that the page did not show. */
static enum gz_err read_caller_revision_number(struct db *db, const char *name, int64_t *out)
{
    *out = 0;
    return api_caller_event_list(db, name, increment_history_event_count, out);
}

static enum gz_err refuse_self_approval_or_stale_revision(const struct api_caller_change         *x,
                                                          const struct api_caller_action_request *o)
{
    int64_t revision;
    if (x->caller.asked_by == o->user->id)
        return refuse(x->why, GZ_DENIED, "不能审批本人提出的申请：请由他人办理");
    TRY(read_caller_revision_number(x->db, x->caller.name, &revision));
    if (json_member_int(o->body, "revision") != revision)
        return refuse(x->why, GZ_CONFLICT, "登记内容已有变动：请刷新页面，核对后再办理");
    return GZ_OK;
}

enum gz_err api_caller_action_run(struct db *db, const struct api_caller_action_request *o,
                                  struct buf *why)
{
    DEFER(form_fini) struct form    form = {.body = o->body, .today = date_in_beijing(o->now)};
    struct api_caller_change        x = {db, &form, caller_unregistered, .why = why};
    const struct api_caller_action *a = api_caller_action_find(json_member_bytes(o->body, "act"));
    DB_BEGIN(db);
    const enum gz_err e =
        o->caller_name.n == 0 ? GZ_OK : api_caller_get(db, o->caller_name, &x.caller);
    if (e == GZ_MISSING) return refuse(why, e, "该接入方不存在");
    TRY(e);
    if (a == NULL) return refuse(why, GZ_MALFORMED, "不支持该操作：请刷新页面");
    if (!a->is_possible(&x.caller))
        return refuse(why, GZ_CONFLICT, "当前状态不能办理该操作：请刷新页面");
    if (a->permission == ACT_CALLER_ALLOW) TRY(refuse_self_approval_or_stale_revision(&x, o));
    else x.caller.asked_by = o->user->id;
    if (a->add_fields != NULL) a->add_fields(&form, &x.caller);
    TRY(form_finish_and_report_errors(&form, why));
    TRY(a->apply(&x));
    const struct api_caller_event event = {o->now.s, bytes_str(a->key), bytes_str(o->user->person),
                                           bytes_str(x.detail)};
    TRY(api_caller_put(db, &x.caller));
    TRY(api_caller_event_add(db, x.caller.name, &event));
    return db_commit(db);
}
