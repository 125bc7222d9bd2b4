#include "api/operation/alarms_page.h"

#include <stdio.h>

#include "api/operation/monitoring_indicator_text.h"
#include "api/operation/alarm_subject_label.h"
#include "api/ui_action_button.h"
#include "app/operation/pair_report.h"
#include "app/operation/daily_metric_totals.h"
#include "app/outage.h"
#include "base/beijing.h"
#include "compliance/alarm_escalation.h"
#include "host/alarm_persistence.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

enum { MINUTE_TEXT = 16 /* the length of "2026-03-05T09:30" */ };

static const struct {
    const char *group, *tone;
} levels[ALARM_LEVELS] = {
    [ALARM_YELLOW] = {"黄色，一周内处理", "wait"},
    [ALARM_ORANGE] = {"橙色，今日处理", "warn"},
    [ALARM_RED] = {"红色，立即处理", "bad"},
};

/* The form in which an operator says how an alarm was handled. It has no validation rules, because
 * alarm_acknowledge_with_note validates the text for both the page and the command line. */
static const struct form_field note_fields[] = {
    {"reason", "处理情况", TYPED_LONG, .hint = "请勿填写客户信息或密码"}, {0}};

struct alarms_page_data {
    const struct page_call *call;
    struct alarm_list       list;
    json_t                 *indicators, *notes;
    unsigned                held_roles;
};

static void alarms_view_fini(struct alarms_page_data *v)
{
    alarm_list_fini(&v->list);
    json_decref(v->indicators);
    json_decref(v->notes);
}

static const char *describe_how_alarm_clears(const struct alarm *a)
{
    const enum alarm_end_condition ending = alarm_row_of(a->code)->ending;
    if (a->cause == ALARM_NONE) return "原因已消除，1 分钟内自动结束";
    if (alarm_ends_when_acknowledged(a)) return "登记处理情况后结束";
    if (ending == ALARM_ENDS_NOTED) return "在本机构的节点上处理后结束";
    return ending == ALARM_ENDS_COMPARED ? "全量比对未发现差异时结束"
                                         : "原因消除 1 分钟后，自动结束";
}

static json_t *alarm_details_json(const struct alarm *a, const json_t *indicator)
{
    json_t *facts =
        json_pack("[{s:s, s:s}, {s:s, s:s}]", "name", "结束", "says", describe_how_alarm_clears(a),
                  "name", "代码", "says", alarm_row_of(a->code)->code);
    if (indicator != NULL)
        (void)json_array_insert_new(
            facts, 0,
            json_pack("{s:s, s:s}", "name", "当前值", "says", json_member_str(indicator, "says")));
    return facts;
}

static json_t *alarm_history_event_json(const char *at, const char *label, const char *by,
                                        const char *details)
{
    return json_pack("{s:s%, s:s, s:s*, s:s*}", "at", at, strnlen(at, MINUTE_TEXT), "what", label,
                     "by", by, "says", details);
}

/* Returns an alarm's history, newest first. If a note could not be written to disk, only its author
 * and time are shown. */
static json_t *alarm_history_json(const struct alarms_page_data *v, const struct alarm *a)
{
    char    since[TIME_TEXT_SIZE], noted[TIME_TEXT_SIZE];
    json_t *story = json_array();
    time_encode(a->since, BEIJING_MINUTES, since);
    JSON_EACH(note, v->notes) {
        if (!json_member_is(note, "code", alarm_row_of(a->code)->code) ||
            !json_member_is(note, "subject", a->subject) || !json_member_is(note, "since", since))
            continue;
        (void)json_array_insert_new(story, 0,
                                    alarm_history_event_json(json_member_str(note, "at"), "处理",
                                                             json_member_str(note, "by"),
                                                             json_member_str(note, "text")));
    }
    if (json_array_size(story) == 0 && a->noted_at.s != 0)
        (void)json_array_append_new(
            story, alarm_history_event_json(time_encode(a->noted_at, BEIJING_MINUTES, noted),
                                            "处理", a->noted_by, NULL));
    (void)json_array_append_new(story, alarm_history_event_json(since, "发现", NULL, NULL));
    return story;
}

static json_t *alarm_actions_json(const struct alarms_page_data *v, const struct alarm *a)
{
    if (!account_role_allows(&v->call->who, ACT_ALARM_NOTE)) return json_array();
    const struct ui_action_button note = {
        .key = "note",
        .extra_body_fields =
            json_pack("{s:s, s:s}", "code", alarm_row_of(a->code)->code, "subject", a->subject),
        .name = "登记处理情况",
        .says = alarm_ends_when_acknowledged(a) ? "登记后，该告警即结束。"
                                                : "登记后不再逐级上报；告警保留至原因消除。",
        .is_primary = a->noted_at.s == 0,
        .fields = note_fields};
    json_t *acts = json_pack("[o]", ui_action_button_json(&note));
    if (a->code == ALARM_RIGHT_NEAR && account_role_allows(&v->call->who, ACT_SUIT_LIST))
        (void)json_array_append_new(
            acts, ui_action_button_json(&(struct ui_action_button){"today", .name = "打开待办事项",
                                                                   .link_path = "/today"}));
    return acts;
}

static json_t *alarm_state_text(const struct alarm *a, const json_t *indicator)
{
    DEFER(json_unref) json_t *title = indicator != NULL
                                          ? json_incref(json_object_get(indicator, "name"))
                                          : alarm_subject_label(a->subject);
    if (title == NULL) return NULL;
    const char *subject = json_string_value(title);
    const char *noted = a->noted_at.s == 0 ? "" : "，处理中";
    return subject[0] != 0 ? json_sprintf("%s%s", subject, noted)
                           : json_sprintf("%s色%s", alarm_level_label(a->level), noted);
}

static json_t *alarm_item_json(const struct alarms_page_data *v, const struct alarm *a)
{
    const struct alarm_row *row = alarm_row_of(a->code);
    const json_t           *indicator = indicator_row_for_alarm(v->indicators, a);
    const int64_t           age_s = v->call->now.s - a->since.s;
    return JSON_OBJECT_OF(
        PUT("key", json_sprintf("%s %s", row->code, a->subject)), PUT("code", row->code),
        PUT("subject", a->subject), PUT("level", alarm_level_name(a->level)),
        PUT("title", row->sentence), PUT("state", alarm_state_text(a, indicator)),
        PUT("tone", levels[a->level].tone),
        PUT("when", indicator_format_duration(age_s < 0 ? 0 : age_s)),
        PUT("who", role_label(alarm_first_notified_bank_role(a->code))), PUT("next", row->remedy),
        PUT("facts", alarm_details_json(a, indicator)), PUT("acts", alarm_actions_json(v, a)),
        PUT("story", alarm_history_json(v, a)));
}

static json_t *alarms_by_level_json(const struct alarms_page_data *v)
{
    DEFER(json_unref) json_t *groups = json_array();
    for (enum alarm_level level = ALARM_RED; level > ALARM_NONE; level--) {
        json_t *items = json_array();
        json_t *group = json_pack("{s:s, s:o}", "name", levels[level].group, "items", items);
        if (json_array_append_new(groups, group) != 0) return NULL;
        for (const struct alarm *a = v->list.alarms; a < v->list.alarms + v->list.n; a++)
            if (a->level == level && json_array_append_new(items, alarm_item_json(v, a)) != 0)
                return NULL;
    }
    return json_incref(groups);
}

static enum gz_err add_held_role(void *roles, const struct account *a)
{
    if (!a->is_disabled && account_role_allows(a, ACT_ALARM_READ))
        *(unsigned *)roles |= account_role_bit(a);
    return GZ_OK;
}

unsigned alarms_page_held_roles(struct db_pool *pool)
{
    DEFER(db_close) struct db *db = NULL;
    unsigned                   roles = 0;
    const bool                 is_known = !outage_is_on() && db_session_open(pool, &db) == GZ_OK &&
                                          account_list_staff(db, add_held_role, &roles) == GZ_OK;
    return is_known ? roles : ALARM_ALL_ROLES;
}

/* Whether the alarm is red or orange, has no operator's note yet, and concerns one of `roles`. */
static bool is_urgent_for(const struct alarm *a, unsigned roles, unsigned held_roles,
                          struct time now)
{
    const struct alarm_escalation_state w = {a->code, a->level, a->since.s, false, false};
    return a->level >= ALARM_ORANGE && a->noted_at.s == 0 &&
           (alarm_roles_to_notify(&w, held_roles, now.s) & roles) != 0;
}

static size_t count_urgent_alarms(const struct alarms_page_data *v, unsigned roles)
{
    size_t n = 0;
    for (const struct alarm *a = v->list.alarms; a < v->list.alarms + v->list.n; a++)
        n += is_urgent_for(a, roles, v->held_roles, v->call->now);
    return n;
}

enum gz_err alarms_page_count_inherited(const struct page_call *call, unsigned held_roles,
                                        size_t *out)
{
    DEFER(alarm_list_fini) struct alarm_list list = {0};
    TRY(alarm_list_init(&list));
    *out = 0;
    for (const struct alarm *a = list.alarms; a < list.alarms + list.n; a++) {
        const bool is_vacant = (held_roles & 1U << alarm_first_notified_bank_role(a->code)) == 0;
        *out += is_vacant && is_urgent_for(a, account_role_bit(&call->who), held_roles, call->now);
    }
    return GZ_OK;
}

static json_t *alarms_page_title(const struct alarms_page_data *v, size_t own_role_count)
{
    const size_t urgent = count_urgent_alarms(v, ALARM_ALL_ROLES);
    if (v->list.n == 0) return json_string("暂无告警");
    if (urgent == 0) return json_sprintf("%zu 项告警未结束，今日均无需处理", v->list.n);
    if (own_role_count == urgent) return json_sprintf("%zu 项告警须今日处理", urgent);
    return own_role_count == 0 ? json_sprintf("%zu 项告警须由其他岗位今日处理", urgent)
                               : json_sprintf("%zu 项告警须今日处理，其中 %zu 项由本岗位负责",
                                              urgent, own_role_count);
}

static enum gz_err get_alarms(void *ctx, struct page_call *call, json_t **answer)
{
    const struct alarms_page_context               *p = ctx;
    DEFER(json_unref) json_t                       *sample = take_metrics_and_alarms_sample();
    DEFER(alarms_view_fini) struct alarms_page_data v = {.call = call};
    TRY(alarm_list_init(&v.list));
    v.indicators = indicator_rows_json(json_object_get(sample, "indicators"));
    v.held_roles = v.list.n == 0 ? ALARM_ALL_ROLES : alarms_page_held_roles(p->pool);
    v.notes = v.list.n == 0 ? NULL : alarm_read_operator_notes();
    const size_t own_role_count = count_urgent_alarms(&v, account_role_bit(&call->who));
    *answer = json_pack("{s:o, s:I, s:b, s:o, s:O, s:o*}", "title",
                        alarms_page_title(&v, own_role_count), "must", (json_int_t)own_role_count,
                        "is_told", p->has_notifications, "groups", alarms_by_level_json(&v),
                        "indicators", v.indicators, "pair", pair_report_encode_published());
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err explain_alarm_note_error(enum gz_err e, struct buf *why)
{
    if (e == GZ_MISSING) TRY(buf_add_str(why, "该告警已结束或不存在"));
    if (e == GZ_IO) TRY(buf_add_str(why, "磁盘写入失败，未能登记，告警未结束：请先检查磁盘"));
    if (e == GZ_MALFORMED)
        TRY(buf_addf(why, "请在“处理情况”中填写 1 至 %d 个字，勿填写密码、验证码",
                     ALARM_NOTE_MAX / 3));
    return e;
}

static enum gz_err post_alarm_note(void *, struct page_call *call, json_t **answer)
{
    struct alarm_operator_note note = {.subject = json_member_str(call->body, "subject"),
                                       .operator_name = call->who.name,
                                       .text = json_member_str(call->body, "reason")};
    enum gz_err e = alarm_code_decode(json_member_bytes(call->body, "code"), &note.code);
    if (e == GZ_OK) e = alarm_acknowledge_with_note(&note);
    TRY(explain_alarm_note_error(e, &call->why));
    *answer =
        json_pack("{s:o}", "says", json_sprintf("已登记：%s", alarm_row_of(note.code)->sentence));
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

const struct page_route alarms_page_routes[] = {
    {"GET /api/alarms", get_alarms},
    {"POST /api/alarms/note", post_alarm_note},
};
const size_t alarms_page_routes_n = COUNT_OF(alarms_page_routes);
