/* Builds two worklists for staff: customers' requests about their personal data, and the versions
 * of the agreement texts that customers sign. */
#include <stdio.h>

#include "api/ui_action_button.h"
#include "api/people/consent_and_privacy_view.h"
#include "app/loan/loan_claim_calculation.h"
#include "app/privacy/personal_data_report.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/working_day_calendar.h"

enum { ANSWERED_LISTED_S = 90 * 24 * 3600, LOAN_LINK_SIZE = 64 };

/* Returns a new worklist item. Takes ownership of `title`. */
static json_t *new_privacy_worklist_item(int64_t key, const char *number, json_t *title)
{
    return json_pack("{so ss so s[] s[] s[]}", "key", json_sprintf("%lld", (long long)key),
                     "number", number, "title", title, "facts", "acts", "story");
}

static void set_worklist_item_state(json_t *item, const char *state, const char *tone,
                                    const char *next_step)
{
    json_member_set(item, "state", bytes_str(state));
    json_member_set(item, "tone", bytes_str(tone));
    json_member_set(item, "next", bytes_str(next_step));
}

/* Adds a labelled fact unless `text` is empty. Takes ownership of `text`. */
static void add_detail_row_to_worklist_item(json_t *item, const char *name, json_t *text)
{
    if (json_string_length(text) > 0)
        json_array_append_new(json_object_get(item, "facts"),
                              json_pack("{ss sO}", "name", name, "says", text));
    json_decref(text);
}

static void add_worklist_item_event(json_t *item, int64_t at_s, const char *label, const char *by)
{
    char    at[TIME_TEXT_SIZE];
    json_t *event = json_pack("{ss% ss ss ss}", "at",
                              time_encode((struct time){.s = at_s}, BEIJING_MINUTES, at),
                              strlen("2026-01-01T00:00"), "what", label, "by", by, "says", "");
    json_array_insert_new(json_object_get(item, "story"), 0, event);
}

static void add_worklist_item_action(json_t *item, struct ui_action_button act)
{
    json_array_append_new(json_object_get(item, "acts"), ui_action_button_json(&act));
}

/* --- building the worklist of requests about personal data ------------------------------------ */

struct open_and_answered_data_requests {
    const struct privacy_request_context *x;
    json_t                               *open, *answered;
};

static enum gz_err add_open_data_request(const struct open_and_answered_data_requests *g,
                                         const struct personal_data_request *r, json_t *item)
{
    static const char *const steps[] = {
        [DATA_REQUEST_COPY] = "在“授权与个人信息”下载副本，交付客户后答复",
        [DATA_REQUEST_CORRECT] = "核实后答复。同意的，更正随答复一并存证",
        [DATA_REQUEST_CREDIT] = "在征信系统标注异议，核查后答复并取消标注",
        [DATA_REQUEST_ERASE] = "保存期限未满的，答复依据；已满的，同意后签署销毁指令",
        [DATA_REQUEST_EXPLAIN] = "向客户说明处理规则"};
    DEFER(form_fini) struct form form = {0};
    const struct date            due = personal_data_request_deadline(&r->status);
    const bool  is_late = date_to_days(due) < date_to_days(date_in_beijing(g->x->now));
    struct date until;
    size_t      at = json_array_size(g->open);
    set_worklist_item_state(item, is_late ? "已逾期" : "待答复", is_late ? "bad" : "warn",
                            steps[r->row.type]);
    json_object_set_new(item, "due", json_of_date(due));
    json_member_set(item, "who", BYTES_LIT("消保岗"));
    if (r->row.type != DATA_REQUEST_CREDIT && !holidays_are_known_for_year(due.year))
        add_detail_row_to_worklist_item(item, "期限说明",
                                        json_string("当年节假日尚未录入，暂只扣除周末"));
    if (r->row.type == DATA_REQUEST_ERASE) {
        TRY(loan_get_retention_end_date(g->x, r->row.loan_id, &until));
        add_detail_row_to_worklist_item(item, "保存期限至", json_of_date(until));
    }
    personal_data_request_add_answer_fields(&form, r->row.type);
    if (account_role_allows(g->x->user, ACT_CONSENT_ANSWER))
        add_worklist_item_action(
            item, (struct ui_action_button){"answer", .name = "答复客户", .is_primary = true,
                                            .says = "答复显示在客户的手机上，提交后不能修改。",
                                            .success_text = "已答复",
                                            .fields_json = json_incref(form.fields)});
    while (at > 0 && strcmp(json_member_str(json_array_get(g->open, at - 1), "due"),
                            json_member_str(item, "due")) > 0)
        at--;
    return json_array_insert(g->open, at, item) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err add_data_request_to_group(void *groups, const struct personal_data_request *r)
{
    const struct open_and_answered_data_requests *g = groups;
    DEFER(json_unref) json_t                     *item = new_privacy_worklist_item(
        r->row.id, r->number, privacy_masked_text_json(g->x, MASK_NAME, bytes_str(r->name)));
    char link[LOAN_LINK_SIZE];
    json_member_set(item, "says", bytes_str(data_wish_choices[r->row.type].word));
    add_detail_row_to_worklist_item(item, "请求类型",
                                    json_string(data_wish_choices[r->row.type].word));
    add_detail_row_to_worklist_item(
        item, "合同编号", privacy_masked_text_json(g->x, MASK_LAST6, bytes_str(r->contract_no)));
    add_detail_row_to_worklist_item(
        item, "具体内容", privacy_masked_text_json(g->x, MASK_HIDDEN, bytes_str(r->text)));
    add_detail_row_to_worklist_item(
        item, "答复内容", privacy_masked_text_json(g->x, MASK_HIDDEN, bytes_str(r->answer_text)));
    add_detail_row_to_worklist_item(item, "存证编号", json_string(r->record));
    if (r->entered_by[0] == 0)
        add_worklist_item_event(item, r->row.requested_s, "在手机上提出", "客户本人");
    else add_worklist_item_event(item, r->row.requested_s, "柜面登记", r->entered_by);
    if (r->status.state == DATA_REQUEST_PENDING) {
        TRY(add_open_data_request(g, r, item));
    } else {
        set_worklist_item_state(item, wish_outcome_choices[r->row.outcome].word, "info",
                                r->row.type == DATA_REQUEST_ERASE &&
                                        r->row.outcome == DATA_REQUEST_DONE
                                    ? "签署销毁指令"
                                    : "已办结");
        add_worklist_item_event(item, r->row.answered_s, "答复", r->answered_by);
        if (json_array_insert(g->answered, 0, item) != 0) return GZ_MEMORY;
    }
    (void)snprintf(link, sizeof link, "/consents/%s", r->loan);
    add_worklist_item_action(
        item, (struct ui_action_button){"loan", .name = "授权与个人信息", .link_path = link});
    return GZ_OK;
}

enum gz_err data_request_list_json(const struct privacy_request_context *x, json_t **out)
{
    DEFER(json_unref) json_t *open = json_array();
    DEFER(json_unref) json_t *answered = json_array();
    TRY(personal_data_requests_each(x, REQUESTS_ANSWERED_SINCE, x->now.s - ANSWERED_LISTED_S,
                                    add_data_request_to_group,
                                    &(struct open_and_answered_data_requests){x, open, answered}));
    const size_t                  n = json_array_size(open);
    const struct ui_action_button find = {"find", .name = "查找贷款", .link_path = "/loans"};
    *out = json_pack("{so ss s[o] s[{ss sO} {ss sO}]}", "title",
                     n == 0 ? json_string("暂无待答复的个人信息请求")
                            : json_sprintf("%zu 件个人信息请求待答复", n),
                     "context",
                     "征信异议 20 日内答复，其他请求 15 个工作日内答复。柜面登记请先查找贷款。",
                     "begin", ui_action_button_json(&find), "groups", "name", "待答复", "items",
                     open, "name", "90 天内已答复", "items", answered);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

static void add_edit_agreement_actions(const struct privacy_request_context *x,
                                       struct consent_agreement_version row, json_t *item)
{
    DEFER(form_fini) struct form form = {0};
    const bool                   is_draft = row.id != 0 && row.published_by == 0;
    if (!account_role_allows(x->user, ACT_TEXT_WRITE)) return;
    if (!is_draft) row.version = NULL, row.effective_from = date_in_beijing(x->now);
    agreement_add_form_fields(&form, &row);
    add_worklist_item_action(
        item,
        (struct ui_action_button){
            is_draft ? "edit" : "write", .name = is_draft ? "修改草稿" : "起草新版本",
            .extra_body_fields = json_pack("{ss}", "agreement", agreement_keys[row.agreement]),
            .says = "负责人发布后，客户才能看到。", .success_text = "已提交负责人发布",
            .is_primary = true, .fields_json = json_incref(form.fields)});
    if (is_draft)
        add_worklist_item_action(item, (struct ui_action_button){"discard", .name = "删除草稿",
                                                                 .says = "删除后不能恢复。"});
}

static void add_review_agreement_actions(const struct agreement_version *t, json_t *item)
{
    DEFER(json_unref) json_t *read =
        json_pack("{ss% so}", "sm3", t->sm3.p, t->sm3.n, "from", json_of_date(t->effective_on));
    add_worklist_item_action(
        item, (struct ui_action_button){"publish", .name = "发布",
                                        .extra_body_fields = json_incref(read), .is_primary = true,
                                        .says = "发布后不能修改或删除。客户已有的授权仍按原版本。",
                                        .success_text = "已发布"});
    add_worklist_item_action(item, (struct ui_action_button){"return", .name = "退回",
                                                             .extra_body_fields = json_incref(read),
                                                             .success_text = "已退回",
                                                             .fields = agreement_return_fields});
}

static enum gz_err describe_agreement_version(const struct privacy_request_context   *x,
                                              const struct consent_agreement_version *r,
                                              const struct agreement_version *t, json_t *item)
{
    const char *const facts[][2] = {
        {"退回理由", r->objection},         {"信息范围", r->scope},
        {"接收方", r->receivers},           {"必选用途", r->required_purposes},
        {"可选用途", r->optional_purposes}, {"正文", r->body}};
    struct account by;
    json_member_set(item, "says", t->version);
    add_detail_row_to_worklist_item(item, "启用日期", json_of_date(r->effective_from));
    for (size_t i = 0; i < COUNT_OF(facts); i++)
        add_detail_row_to_worklist_item(item, facts[i][0], json_string(facts[i][1]));
    add_detail_row_to_worklist_item(item, "SM3", json_stringn((const char *)t->sm3.p, t->sm3.n));
    TRY(account_get_by_id(x->db, r->written_by, &by));
    add_worklist_item_event(item, r->written_s, "起草", by.person);
    if (r->published_by == 0) return GZ_OK;
    TRY(account_get_by_id(x->db, r->published_by, &by));
    add_worklist_item_event(item, r->published_s, "发布", by.person);
    return GZ_OK;
}

enum agreement_version_group { VERSIONS_DRAFTED, VERSIONS_CURRENT, VERSIONS_OTHER };

static json_t *agreement_versions_in_group(json_t *list, enum agreement_version_group group)
{
    return json_object_get(json_array_get(json_object_get(list, "groups"), group), "items");
}

static enum gz_err add_agreement_version_item(const struct privacy_request_context   *x,
                                              struct all_consent_agreement_versions  *texts,
                                              const struct consent_agreement_version *r,
                                              json_t                                 *list)
{
    DEFER(json_unref) json_t *item =
        new_privacy_worklist_item(r->id, r->version, json_string(agreement_title(r->agreement)));
    const struct date               today = date_in_beijing(x->now);
    const struct agreement_version  terms = agreement_version_from_database_row(r, &texts->pool);
    const struct agreement_version *current =
        agreement_version_in_force(texts->published, r->agreement, today);
    enum agreement_version_group group = r->published_by == 0 ? VERSIONS_DRAFTED : VERSIONS_OTHER;
    TRY(describe_agreement_version(x, r, &terms, item));
    if (r->objection[0] != 0) {
        set_worklist_item_state(item, "已退回", "bad", "消保岗修改");
    } else if (r->published_by == 0) {
        set_worklist_item_state(item, "待发布", "warn", "负责人审阅并发布");
        if (account_role_allows(x->user, ACT_TEXT_PUBLISH))
            add_review_agreement_actions(&terms, item);
    } else if (current != NULL && bytes_eq(current->version, terms.version)) {
        set_worklist_item_state(item, "现行", "ok", "如需修改，由消保岗起草新版本");
        group = VERSIONS_CURRENT;
    } else if (date_to_days(r->effective_from) > date_to_days(today)) {
        set_worklist_item_state(item, "待启用", "wait", "自启用日期起成为现行版本");
    } else {
        set_worklist_item_state(item, "历史版本", "wait", "同意过该版本的客户仍可查看");
    }
    add_edit_agreement_actions(x, *r, item);
    return json_array_append(agreement_versions_in_group(list, group), item) == 0 ? GZ_OK
                                                                                  : GZ_MEMORY;
}

enum gz_err agreement_list_json(const struct privacy_request_context *x, json_t **out)
{
    DEFER(all_agreement_versions_fini) struct all_consent_agreement_versions texts = {0};
    TRY(all_agreement_versions_read(x->db, &texts));
    *out = json_pack("{ss s[] s[{ss s[]} {ss s[]} {ss s[]}]}", "context",
                     "借款合同和五份授权。消保岗起草，负责人发布；已发布的版本永久保留。", "begin",
                     "groups", "name", "草稿", "items", "name", "现行版本", "items", "name",
                     "其他版本", "items");
    POOL_EACH(r, texts.rows) TRY(add_agreement_version_item(x, &texts, r, *out));
    const size_t drafts = json_array_size(agreement_versions_in_group(*out, VERSIONS_DRAFTED));
    json_object_set_new(
        *out, "title",
        drafts > 0
            ? json_sprintf("%zu 份协议文本待发布", drafts)
            : json_sprintf("%zu 份协议有现行文本",
                           json_array_size(agreement_versions_in_group(*out, VERSIONS_CURRENT))));
    for (enum agreement a = 0; a < AGREEMENTS; a++) {
        if (agreement_version_in_force(texts.published, a, date_in_beijing(x->now)) != NULL)
            continue;
        json_t *item = new_privacy_worklist_item(0, "", json_string(agreement_title(a)));
        json_member_set(item, "key", bytes_str(agreement_keys[a]));
        set_worklist_item_state(item, "暂无文本", "wait",
                                "消保岗起草。发布前，客户只能查看签署的原件");
        add_edit_agreement_actions(x, (struct consent_agreement_version){.agreement = a}, item);
        TRY(json_append(agreement_versions_in_group(*out, VERSIONS_CURRENT), item));
    }
    return pool_check_for_failed_allocation(&texts.pool);
}
