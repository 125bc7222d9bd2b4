#include "api/litigation/loan/export_requests_json.h"

#include <stdio.h>

#include "api/ui_action_button.h"
#include "app/loan/loan_facts_from_records.h"
#include "app/people/export_approval.h"
#include "base/beijing.h"
#include "compliance/masking.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { EXPORTS_LISTED_S = 90 * 86400 };

const struct form_choice export_purposes[] = {{.word = "办理诉讼"},
                                              {.word = "监管检查"},
                                              {.word = "内外部审计"},
                                              {.word = "有权机关调取"},
                                              {.word = "债权转让"},
                                              {.word = "客户要求"},
                                              {0}};

static const struct {
    const char *label, *tone, *next;
} export_states[] = {
    [EXPORT_REQUESTED] = {"待审批", "warn", "由另一名复核人或负责人审批"},
    [EXPORT_APPROVED] = {"待下载", "info", "申请人在批准后 24 小时内下载，限一次"},
    [EXPORT_DENIED] = {"已退回", "bad", "无"},
    [EXPORT_DOWNLOADED] = {"已下载", "ok", "无"},
    [EXPORT_WITHDRAWN] = {"已撤回", "wait", "无"},
    [EXPORT_EXPIRED] = {"已过期", "wait", "如仍需导出，请重新申请"},
};

const char *export_time_text(int64_t at_s, char out[EXPORT_TIME_SIZE])
{
    char text[TIME_TEXT_SIZE];
    (void)time_encode((struct time){.s = at_s}, BEIJING_MINUTES, text);
    (void)snprintf(out, EXPORT_TIME_SIZE, "%.10s %.5s", text, text + 11);
    return out;
}

static bool may_change_export_request_state(const struct export_context *w,
                                            const struct export_request *x,
                                            enum export_state            new_state)
{
    const char *why;
    return export_request_check_state_change(x, w->permit, new_state, w->now, &why) == GZ_OK;
}

static json_t *export_actions_json(const struct export_context *w, const struct export_request *x)
{
    static const struct ui_action_button acts[] = {
        [EXPORT_APPROVED] = {.key = "allow",
                             .name = "批准",
                             .says = "批准后，申请人可下载所列贷款的未脱敏资料。",
                             .success_text = "已批准。",
                             .is_primary = true},
        [EXPORT_DENIED] = {.key = "deny", .name = "退回", .success_text = "已退回。"},
        [EXPORT_WITHDRAWN] = {.key = "withdraw", .name = "撤回申请", .success_text = "已撤回。"}};
    json_t *list = json_array();
    for (enum export_state to = EXPORT_REQUESTED; to < COUNT_OF(acts); to++)
        if (acts[to].key != NULL && may_change_export_request_state(w, x, to))
            json_array_append_new(list, ui_action_button_json(&acts[to]));
    return list;
}

static enum gz_err add_export_history_row(struct db *db, json_t *history, const char *label,
                                          int64_t account_id, int64_t at_s)
{
    struct account person;
    char           at[EXPORT_TIME_SIZE];
    if (at_s == 0) return GZ_OK;
    TRY(account_get_by_id(db, account_id, &person));
    json_t *event = json_pack("{ss ss ss ss}", "at", export_time_text(at_s, at), "what", label,
                              "by", person.person, "says", "");
    return json_array_insert_new(history, 0, event) == 0 ? GZ_OK : GZ_MEMORY;
}

static enum gz_err add_masked_loan_description(const struct export_context *w, struct bytes handle,
                                               size_t position, json_t *facts)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    DEFER(buf_fini) struct buf               description = {0};
    const enum gz_err e = loan_facts_read_contract(w->l->bank, w->l->db, false, handle, &f);
    if (e != GZ_OK) return e == GZ_ERASED || e == GZ_MISSING ? GZ_OK : e;
    /* A firm's name is not personal data, but a sole trader's is. */
    const bool is_firm = bytes_ends(
        loan_field_value(&f, loan_contract_or_ledger(&f), "borrower.kind"), BYTES_LIT("企业"));
    TRY(mask_add(is_firm ? MASK_NONE : MASK_NAME,
                 loan_field_value(&f, loan_contract_or_ledger(&f), "borrower.name"), &description));
    TRY(buf_add_str(&description, "，合同 "));
    TRY(mask_add(MASK_LAST6, loan_field_value(&f, loan_contract_or_ledger(&f), "contract_no"),
                 &description));
    json_t *fact = json_pack("{so ss% s{ss ss}}", "name", json_sprintf("第 %zu 笔", position),
                             "says", description.p, description.n, "reveal", "loan", f.matter,
                             "field", "borrower.name");
    if (is_firm) json_object_del(fact, "reveal");
    return json_append(facts, fact);
}

/* Adds an open export request's deadline and loans. Closed requests are shown without their loans,
 * because each loan would have to be decrypted. */
static enum gz_err add_export_expiry_and_loans(const struct export_context *w,
                                               const struct export_request *x, json_t *item)
{
    DEFER(buf_fini) struct buf selection = {0};
    size_t                     place = 0;
    json_object_set_new(item, "due", json_of_date(date_in_beijing(export_request_expiry_time(x))));
    if (may_change_export_request_state(w, x, EXPORT_DOWNLOADED))
        json_object_set_new(item, "has_file", json_true());
    TRY(export_request_get(w->l->db, x->id, &(struct export_request){0}, &selection));
    for (struct bytes rest = buf_bytes(&selection), records; rest.n > 0;)
        TRY(add_masked_loan_description(w, export_selection_next_loan(&rest, &records), ++place,
                                        json_object_get(item, "facts")));
    return GZ_OK;
}

static json_t *export_summary_json(const struct export_request *x, const struct account *asker)
{
    const bool is_known = (uint64_t)x->purpose < COUNT_OF(export_purposes) - 1;
    return json_pack("[{ss so} {ss ss} {ss so} {ss ss}]", "name", "申请人", "says",
                     json_sprintf("%s（%s）", asker->person, x->sub_branch), "name", "用途", "says",
                     is_known ? export_purposes[x->purpose].word : "其他", "name", "数量", "says",
                     json_sprintf("%d 笔贷款，%d 条记录", (int)x->loans_n, (int)x->rows_n), "name",
                     "所含信息", "says", export_kind_data_description(x->kind));
}

static enum gz_err add_export_request_to_list(const struct export_context *w,
                                              const struct export_request *request, json_t *items)
{
    const enum export_state state = export_request_state_at(request, w->now);
    struct db              *db = w->l->db;
    struct account          asker;
    char                    number[EXPORT_NUMBER_SIZE];
    TRY(account_get_by_id(db, request->requested_by, &asker));
    (void)export_request_number(request, number);
    json_t *item = json_pack(
        "{ss ss so ss ss ss ss so so s[]}", "key", number, "number", number, "title",
        json_sprintf("%d 笔贷款的%s", (int)request->loans_n, export_kind_label(request->kind)),
        "says", asker.person, "state", export_states[state].label, "tone",
        export_states[state].tone, "next", export_states[state].next, "facts",
        export_summary_json(request, &asker), "acts", export_actions_json(w, request), "story");
    TRY(json_append(items, item));
    json_t *story = json_object_get(item, "story");
    TRY(add_export_history_row(db, story, "申请", request->requested_by, request->requested_s));
    TRY(add_export_history_row(db, story, state == EXPORT_DENIED ? "退回" : "批准",
                               request->decided_by, request->decided_s));
    TRY(add_export_history_row(db, story, state == EXPORT_DOWNLOADED ? "下载" : "撤回",
                               request->requested_by, request->ended_s));
    return state <= EXPORT_APPROVED ? add_export_expiry_and_loans(w, request, item) : GZ_OK;
}

static json_t *export_form_json(void)
{
    struct form_choice kinds[EXPORT_KINDS + 1] = {0};
    for (enum export_kind k = 0; k < EXPORT_KINDS; k++) kinds[k].word = export_kind_label(k);
    const struct form_field fields[] = {
        {"contracts", "合同编号", TYPED_LONG, .hint = "每行一个，可从 Excel 整列粘贴。"},
        {"kind", "导出内容", TYPED_CHOICE, .choices = kinds},
        {"reason", "用途", TYPED_CHOICE, .choices = export_purposes},
        {0}};
    return ui_action_button_json(&(struct ui_action_button){"ask", .name = "申请导出",
                                                            .success_text = "已提交，等待审批。",
                                                            .is_primary = true, .fields = fields});
}

enum gz_err export_request_list_json(const struct export_context *w, json_t **out)
{
    DEFER(buf_fini) struct buf all = {0};
    DEFER(json_unref) json_t  *mine = json_array(), *others = json_array(), *ended = json_array();
    TRY(export_requests_list_since(w->l->db, w->now.s - EXPORTS_LISTED_S, &all));
    for (size_t at = 0; at < all.n; at += sizeof(struct export_request)) {
        const struct export_request *x = (const void *)(all.p + at);
        if (x->requested_by != w->permit->account &&
            export_check_may_approve_or_reject(x, w->permit) != VERDICT_ALLOWED)
            continue;
        const bool is_mine = may_change_export_request_state(w, x, EXPORT_APPROVED) ||
                             may_change_export_request_state(w, x, EXPORT_DOWNLOADED);
        const bool is_open = export_request_state_at(x, w->now) <= EXPORT_APPROVED;
        TRY(add_export_request_to_list(w, x, is_mine ? mine : is_open ? others : ended));
    }
    const size_t n = json_array_size(mine);
    *out = json_pack("{so ss s[o] s[{ss sO} {ss sO} {ss sO}]}", "title",
                     n == 0 ? json_string("暂无待办理的导出") : json_sprintf("%zu 项导出待办理", n),
                     "context", "批量导出须经他人批准，每页均有水印。", "begin", export_form_json(),
                     "groups", "name", "待我办理", "items", mine, "name", "待他人办理", "items",
                     others, "name", "已结束", "items", ended);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}
