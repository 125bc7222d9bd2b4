#include "api/people/api_callers_page.h"

#include <inttypes.h>

#include "api/ui_action_button.h"
#include "app/people/api_caller_admin_actions.h"
#include "base/beijing.h"
#include "base/chinese_date.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

enum { GROUP_WAITING, GROUP_CALLING, GROUP_IDLE, CALLER_GROUPS };

struct api_caller_status_caption {
    const char *state, *colour, *next_step;
    int         group;
};
struct api_callers_page_builder {
    const struct api_callers_page_context *page;
    const struct page_call                *call;
    struct db                             *db;
    json_t                                *groups[CALLER_GROUPS];
    struct api_caller_usage                total;
    /* The name of the calling system whose keys expire first. */
    char                                   first_expiring_name[CALLER_NAME_MAX + 1];
    int64_t                                first_expiry_day;
};

/* --- descriptions of a calling system's settings ---------------------------------------------- */

static json_t *describe_caller_permissions(const struct api_caller_permissions *a)
{
    DEFER(buf_fini) struct buf text = {0};
    for (size_t i = 0; i < COUNT_OF(caller_right_names); i++)
        if ((a->rights & caller_right_names[i].right) != 0 &&
            buf_add_all(&text, text.n > 0 ? "、" : "", caller_right_names[i].label) != GZ_OK)
            return NULL;
    return text.n == 0 ? json_string("无") : json_stringn((const char *)text.p, text.n);
}

/* Describes a calling system's public key. The key's ID is too short for the approver to recognise
 * the key, so the key's last characters are shown too. */
static enum gz_err describe_caller_key(const struct http_signing_key *k, struct buf *out)
{
    enum { SHOWN = 20 };
    DEFER(buf_fini) struct buf vkey = {0};
    char                       id[HTTP_KEYID_MAX + 1], first[DATE_TEXT_SIZE], last[DATE_TEXT_SIZE];
    TRY(key_encode(&k->key, &vkey));
    TRY(buf_add_all(out, out->n > 0 ? "；" : "", http_signature_format_keyid(&k->key, id), "+…"));
    TRY(buf_add(out, bytes_slice(buf_bytes(&vkey), vkey.n - SHOWN, vkey.n)));
    return buf_addf(out, "（%s 至 %s）", date_encode(k->valid_from, first),
                    date_encode(k->valid_until, last));
}

static json_t *describe_caller_keys(const struct api_caller_settings *t)
{
    DEFER(buf_fini) struct buf text = {0};
    for (size_t i = 0; i < t->keys_n; i++)
        if (describe_caller_key(&t->keys[i], &text) != GZ_OK) return NULL;
    return text.n == 0 ? json_string("无") : json_stringn((const char *)text.p, text.n);
}

/* Returns the conditions under which a calling system is registered, as a JSON object that maps
 * each Chinese label to its text. */
static json_t *describe_access_conditions(const struct api_caller_settings *t)
{
    char    sources[CALLER_SOURCES_MAX + 1];
    json_t *quota =
        json_sprintf("每秒 %" PRIu64 " 次，并发 %" PRIu64 " 个，每日 %" PRIu64 " MiB",
                     t->quota.requests_per_second, t->quota.concurrent, t->quota.mib_per_day);
    return json_pack(
        "{s:s, s:s, s:o, s:s, s:s, s:o, s:o}", "用途", t->purpose, "接入协议编号", t->agreement,
        "权限", describe_caller_permissions(&t->access), "来源代号",
        t->access.sources[0] == 0 ? "无" : api_caller_format_source_systems(&t->access, sources),
        "请求体必须加密", t->access.must_encrypt_body ? "是" : "否", "配额", quota, "密钥",
        describe_caller_keys(t));
}

static void add_caller_detail_row(json_t *facts, const char *name, const char *suffix, json_t *text)
{
    json_array_append_new(facts, json_pack("{s:s+, s:o}", "name", name, suffix, "says", text));
}

static json_t *describe_caller_usage(struct api_caller_usage u)
{
    return json_sprintf("今日调用 %" PRIu64 " 次，其中拒绝 %" PRIu64 " 次", u.calls, u.refusals);
}

/* Lists a calling system's conditions of access and its usage. A proposed value appears below the
 * one that it would replace. */
static json_t *caller_detail_rows_json(const struct caller *c, struct api_caller_usage usage)
{
    const bool                was_approved = c->terms.access.rights != 0;
    DEFER(json_unref) json_t *now =
        describe_access_conditions(was_approved ? &c->terms : &c->proposal);
    DEFER(json_unref) json_t *proposed = describe_access_conditions(&c->proposal);
    json_t                   *facts = json_array(), *value;
    const char               *label;
    json_object_foreach(now, label, value) {
        json_t *next = json_object_get(proposed, label);
        add_caller_detail_row(facts, label, "", json_incref(value));
        if (!json_equal(value, next))
            add_caller_detail_row(facts, label, "（待批准）", json_incref(next));
    }
    if (c->assessed_day != 0)
        add_caller_detail_row(facts, "安全评估日期", "",
                              json_of_date(date_of_days(c->assessed_day)));
    add_caller_detail_row(facts, "调用情况", "", describe_caller_usage(usage));
    return facts;
}

static enum gz_err add_caller_event_to_history(void *history, const struct api_caller_event *e)
{
    const struct api_caller_action *action = api_caller_action_find(e->action);
    const char                     *detail = e->detail.n == 0 ? "" : (const char *)e->detail.p;
    char                            at[TIME_TEXT_SIZE];
    (void)time_encode((struct time){e->at_s, 0}, BEIJING_MINUTES, at);
    json_t *one = json_pack("{s:s%, s:s, s:s%, s:s%}", "at", at, strlen("2026-01-01T00:00"), "what",
                            action == NULL ? "" : action->name, "by", e->actor.p, e->actor.n,
                            "says", detail, e->detail.n);
    return json_append(history, one);
}

static json_t *caller_actions_json(const struct page_call *call, const struct caller *c,
                                   size_t revision)
{
    json_t *acts = json_array();
    for (const struct api_caller_action *a = caller_actions; a->key != NULL; a++) {
        if (!a->is_possible(c) || !account_role_allows(&call->who, a->permission)) continue;
        DEFER(form_fini) struct form form = {.today = date_in_beijing(call->now)};
        if (a->add_fields != NULL) a->add_fields(&form, c);
        const struct ui_action_button act = {
            a->key,
            .name = a->name,
            .says = a->description,
            .extra_body_fields = json_pack("{s:I}", "revision", (json_int_t)revision),
            .is_primary = json_array_size(acts) == 0,
            .fields_json = json_incref(form.fields)};
        json_array_append_new(acts, ui_action_button_json(&act));
    }
    return acts;
}

static struct api_caller_status_caption status_caption_of_caller(const struct caller *c)
{
    static const struct api_caller_status_caption captions[] = {
        [CALLER_REQUESTED] = {"已退回", "warn", "安全管理员变更后重新提交", GROUP_IDLE},
        [CALLER_TESTING] = {"联调中", "info", "通过安全评估后批准上线", GROUP_WAITING},
        [CALLER_LIVE] = {"已上线", "ok", "到期前登记新密钥和安全评估", GROUP_CALLING},
        [CALLER_SUSPENDED] = {"已暂停", "bad", "查明原因后重新批准上线", GROUP_IDLE},
        [CALLER_TERMINATED] = {"已终止", "wait", "无", GROUP_IDLE},
    };
    struct api_caller_status_caption caption = captions[c->state];
    if (!c->has_proposal) return caption;
    if (c->state == CALLER_REQUESTED) caption.state = "待批准";
    caption.next_step = "运维岗或负责人批准申请";
    caption.group = GROUP_WAITING;
    return caption;
}

/* Returns the date on which a registered API client's keys or security assessment expire, or NULL
 * if the client is inactive. Also updates the earliest key expiry of all clients in `v`. */
static json_t *caller_expiry_json_and_track_earliest(struct api_callers_page_builder *v,
                                                     const struct caller             *c)
{
    const int64_t keys = api_caller_last_key_expiry_day(&c->terms);
    const int64_t assessment = c->assessed_day + CALLER_ASSESSMENT_DAYS;
    if (c->state != CALLER_LIVE || keys == 0) return NULL;
    if (v->first_expiry_day == 0 || keys < v->first_expiry_day) {
        v->first_expiry_day = keys;
        memcpy(v->first_expiring_name, c->name, sizeof v->first_expiring_name);
    }
    return json_of_date(date_of_days(keys < assessment ? keys : assessment));
}

static enum gz_err add_caller_to_page_group(void *ctx, const struct caller *c)
{
    struct api_callers_page_builder       *v = ctx;
    DEFER(json_unref) json_t              *story = json_array();
    const struct api_caller_status_caption caption = status_caption_of_caller(c);
    const struct api_caller_usage          usage =
        api_admission_get_caller_usage(v->page->authenticator, c->name, v->call->now.s);
    TRY(api_caller_event_list(v->db, c->name, add_caller_event_to_history, story));
    v->total.calls += usage.calls;
    v->total.refusals += usage.refusals;
    json_t *item = JSON_OBJECT_OF(
        PUT("key", c->name), PUT("title", c->name), PUT("number", c->proposal.agreement),
        PUT("says", c->proposal.purpose), PUT("state", caption.state), PUT("tone", caption.colour),
        PUT("next", caption.next_step),
        PUT_IF_ANY("due", caller_expiry_json_and_track_earliest(v, c)),
        PUT("facts", caller_detail_rows_json(c, usage)),
        PUT("acts", caller_actions_json(v->call, c, json_array_size(story))),
        PUT("story", json_incref(story)));
    return json_append(v->groups[caption.group], item);
}

static json_t *callers_page_title(const struct api_callers_page_builder *v)
{
    const struct date day = date_of_days(v->first_expiry_day);
    if (v->first_expiry_day == 0) return json_string("暂无可调用的接入方");
    return json_sprintf("%s 的密钥最先到期：%s", v->first_expiring_name, date_in_chinese(day).text);
}

static enum gz_err get_api_callers(void *ctx, struct page_call *call, json_t **answer)
{
    static const char *const               names[CALLER_GROUPS] = {"待审批", "已上线", "未在使用"};
    const struct api_callers_page_context *p = ctx;
    DEFER(json_unref) json_t              *groups = json_array();
    DB_SESSION(db, p->pool);
    struct api_callers_page_builder v = {p, call, .db = db};
    for (size_t i = 0; i < CALLER_GROUPS; i++) {
        json_array_append_new(groups, json_pack("{s:s, s:[]}", "name", names[i], "items"));
        v.groups[i] = json_object_get(json_array_get(groups, i), "items");
    }
    TRY(api_caller_list(db, add_caller_to_page_group, &v));
    *answer =
        json_pack("{s:o, s:o, s:o, s:O}", "title", callers_page_title(&v), "context",
                  p->url == NULL ? json_string("签名接口尚未开放，请联系运维人员")
                                 : describe_caller_usage(v.total),
                  "begin", caller_actions_json(call, &caller_unregistered, 0), "groups", groups);
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err post_api_caller_action(void *ctx, struct page_call *call, json_t **)
{
    const struct api_callers_page_context *p = ctx;
    const struct api_caller_action_request order = {&call->who, call->now, call->path_values[0],
                                                    call->body};
    DB_SESSION(db, p->pool);
    TRY(api_caller_action_run(db, &order, &call->why));
    return api_admission_reload_callers(p->authenticator);
}

const struct page_route callers_page_routes[] = {
    {"GET /api/callers", get_api_callers},
    {"POST /api/callers", post_api_caller_action},
    {"POST /api/callers/{name}/events", post_api_caller_action},
};
const size_t callers_page_routes_n = COUNT_OF(callers_page_routes);
