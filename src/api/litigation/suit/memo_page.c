#include "api/litigation/suit/memo_page.h"

#include <string.h>

#include "api/litigation/suit/suit_totals_view.h"
#include "api/ui_action_button.h"
#include "app/audit_note.h"
#include "app/form/input_form.h"
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/import/case_export.h"
#include "app/litigation/lists/memo_cache.h"
#include "app/litigation/litigation_context_pool.h"
#include "app/litigation/loan_turn.h"
#include "app/loan/loan_access_scope.h"
#include "app/loan/loan_memo_masking.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "compliance/personal_numbers.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/matter.h"
#include "store/evidence/search.h"
#include "store/litigation/loan_memo_table.h"

enum { EXPORTED_CASES_MAX = 50, LABEL_MAX = 30 };
#define MEMO_IS_GONE "该条备注已删除：请刷新页面"

struct memo_request {
    struct litigation_context *l;
    struct loan_turn           turn;
    struct page_call          *call;
    struct suit                suit; /* Its id is 0 if the path names a loan. */
    int64_t                    loan_id;
    struct loan_memos          memos;
    struct loan_facts          facts;
    struct loan_history       *history;
};

static void memo_request_fini(struct memo_request *r)
{
    loan_history_free(&r->history);
    loan_facts_fini(&r->facts);
    loan_memos_fini(&r->memos);
    suit_fini(&r->suit);
    loan_turn_end(&r->turn);
    litigation_context_release(&r->l);
}

static enum gz_err open_memo_request(const struct litigation_pages_context *p,
                                     struct page_call *call, struct memo_request *r)
{
    r->call = call;
    TRY(litigation_context_acquire(p->site->pool, &r->l, &call->why));
    if (call->body != NULL) TRY(loan_turn_take(r->l->db, call->path_values[0], &r->turn));
    enum gz_err e = suit_get(r->l->db, call->path_values[0], &r->suit);
    r->loan_id = r->suit.matter_id;
    if (e == GZ_OK) audit_note_set_suit_for_next_loan(bytes_str(r->suit.reference));
    if (e == GZ_MISSING) e = search_matter(r->l->db, call->path_values[0], &r->loan_id);
    if (e == GZ_OK)
        e = loan_check_user_access_and_audit(r->l->bank, r->l->db, &call->permit, r->loan_id);
    if (e == GZ_MISSING) return refuse(&call->why, e, "贷款或案件不存在，或属于其他支行");
    TRY(e);
    return loan_memos_read(r->l->bank, r->l->db, r->loan_id, &r->memos);
}

/* The view's suit is empty if the path names a loan, or a suit that no court has received. */
static enum gz_err read_totals_view(struct memo_request *r, struct suit_totals_view *out)
{
    const struct page_call *call = r->call;
    TRY(loan_history_read_records(r->l, r->loan_id, &r->facts));
    TRY(loan_history_build_from_records(r->l, &r->facts, date_in_beijing(call->now), &r->history));
    *out = (struct suit_totals_view){{r->l->bank, r->l->db, &call->who, &call->permit, call->now},
                                     &r->facts,
                                     r->history,
                                     loan_history_suit_by_reference(r->history, r->suit.reference)};
    return GZ_OK;
}

/* --- one case --------------------------------------------------------------------------------- */

static enum gz_err make_memo_json(struct db *db, const struct loan_memo *memo, json_t **out)
{
    struct account author;
    TRY(account_get_by_id(db, memo->author_id, &author));
    return json_assign_or_fail_if_null(
        out,
        JSON_OBJECT_OF(PUT("id", memo->id), PUT("by", author.person),
                       PUT("on", date_in_beijing((struct time){.s = memo->at_ms / 1000})),
                       PUT_IF(memo->label[0] != 0, "label", memo->label), PUT("text", memo->text),
                       PUT_IF(date_is_known(memo->due_on), "due_on", memo->due_on),
                       PUT_IF(memo->is_done, "is_done", json_true())));
}

static bool may_delete_memo(const struct account *who, const struct loan_memo *memo)
{
    if (!account_role_allows(who, ACT_SUIT_ENTER)) return false;
    return memo->author_id == who->id || account_role_allows(who, ACT_SUIT_CONFIRM);
}

/* Returns the action as a new object whose request names the memo. */
static json_t *action_on_memo_json(const struct loan_memo *memo, struct ui_action_button act)
{
    act.extra_body_fields = json_pack("{s:o}", "memo", json_sprintf("%lld", (long long)memo->id));
    return ui_action_button_json(&act);
}

static json_t *delete_action_json(const struct loan_memo *memo)
{
    const char *says = memo->is_superseded
                           ? "删除后无法恢复。此后导入的台账仍有此内容的，视为新的内容。"
                       : memo->is_edit ? "删除后无法恢复，该项恢复为修改前的内容。"
                                       : "删除后无法恢复。";
    return action_on_memo_json(
        memo, (struct ui_action_button){"delete", .name = "删除备注", .says = says});
}

/* An officer who types a long value expects it where he typed it. */
bool memo_page_is_field(const struct loan_memo *memo)
{
    enum { IMPORTED_BYTES_MAX = 60, EDITED_BYTES_MAX = 600 };
    return memo->label[0] != 0 && strcmp(memo->label, "备注") != 0 && loan_memo_is_current(memo) &&
           strlen(memo->text) <= (memo->is_edit ? EDITED_BYTES_MAX : IMPORTED_BYTES_MAX);
}

static bool is_open_reminder(const struct loan_memo *memo)
{
    return date_is_known(memo->due_on) && !memo->is_done;
}

json_t *memo_page_actions_on(const struct account *who, const struct loan_memo *memo)
{
    const struct ui_action_button edit = {
        "edit", .name = "修改",
        .fields = FORM_FIELDS(
            {"text", "内容", TYPED_LONG, .is_optional = true, .initial_value = memo->text})};
    json_t *acts = json_array();
    if (!account_role_allows(who, ACT_SUIT_ENTER)) return acts;
    if (may_delete_memo(who, memo)) json_array_append_new(acts, delete_action_json(memo));
    if (is_open_reminder(memo))
        json_array_append_new(
            acts, action_on_memo_json(memo, (struct ui_action_button){"done", .name = "办结"}));
    if (memo->label[0] != 0 && loan_memo_is_current(memo) && !memo_page_is_field(memo))
        json_array_append_new(acts, action_on_memo_json(memo, edit));
    return acts;
}

static enum gz_err keep_memo_text(struct form_value *v)
{
    ((struct loan_memo *)v->form->ctx)->text = json_string_value(v->json);
    return GZ_OK;
}

static enum gz_err keep_memo_day(struct form_value *v)
{
    if (v->number < date_to_days(v->form->today)) return form_reject_value(v, "不能早于今天");
    ((struct loan_memo *)v->form->ctx)->due_on = date_of_days(v->number);
    return GZ_OK;
}

/* A label becomes a heading of the export, and no heading is masked. */
static enum gz_err keep_memo_label(struct form_value *v)
{
    if (personal_number_next(v->text, &(struct personal_number){0}))
        return form_reject_value(v, "不能含证件号、电话或卡号：请写在内容中");
    ((struct loan_memo *)v->form->ctx)->label = json_string_value(v->json);
    return GZ_OK;
}

#define TEXT_FIELD "text", "内容", TYPED_LONG, .max = LOAN_MEMO_TYPED_MAX, .check = keep_memo_text
static const struct form_field memo_fields[] = {
    {TEXT_FIELD},
    {"due_on", "提醒日", TYPED_ANY_DAY, .is_optional = true, .check = keep_memo_day},
    {0}};
static const struct form_field new_column_fields[] = {
    {"label", "名称", TYPED_TEXT, .max = LABEL_MAX, .check = keep_memo_label}, {TEXT_FIELD}, {0}};
static const struct form_field edit_fields[] = {{TEXT_FIELD, .is_optional = true}, {0}};

static enum gz_err add_totals_to_answer(struct memo_request *r, json_t *answer)
{
    struct suit_totals_view v;
    if (r->suit.id == 0) return GZ_OK;
    TRY(read_totals_view(r, &v));
    return suit_totals_view_add_to_page(&v, answer);
}

static enum gz_err get_memos(void *ctx, struct page_call *call, json_t **answer)
{
    static const struct ui_action_button add = {
        .key = "add",
        .name = "添加备注",
        .says = "备注仅供本行人员查看，不存证，不提供给法院和客户。",
        .fields = memo_fields};
    DEFER(memo_request_fini) struct memo_request r = {0};
    DEFER(json_unref) json_t                    *list = json_array();
    TRY(open_memo_request(ctx, call, &r));
    if (loan_memos_are_masked_for(&call->who))
        TRY(loan_memos_mask(r.l->bank, r.l->db, r.loan_id, &r.memos));
    POOL_EACH(memo, r.memos) {
        json_t *shown = NULL;
        if (!loan_memo_is_current(memo)) continue;
        TRY(make_memo_json(r.l->db, memo, &shown));
        TRY(json_append(list, shown));
        if (may_delete_memo(&call->who, memo))
            TRY(json_put(shown, "act", delete_action_json(memo)));
    }
    DEFER(json_unref) json_t *page = JSON_OBJECT_OF(PUT("memos", json_incref(list)));
    if (account_role_allows(&call->who, ACT_SUIT_ENTER))
        TRY(json_put(page, "act", ui_action_button_json(&add)));
    TRY(add_totals_to_answer(&r, page));
    return json_assign_or_fail_if_null(answer, json_incref(page));
}

static enum gz_err store_memo(const struct memo_request *r, struct loan_memo memo)
{
    memo.author_id = r->call->who.id;
    memo.at_ms = time_to_ms(r->call->now);
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(r->l->bank->gate);
    DB_BEGIN(r->l->db);
    TRY(loan_memo_add(r->l->bank, r->l->db, r->loan_id, &memo));
    return db_commit(r->l->db);
}

static enum gz_err add_typed_memo(struct memo_request *r)
{
    struct loan_memo             memo = {.label = ""};
    DEFER(form_fini) struct form form = {
        .body = r->call->body, .today = date_in_beijing(r->call->now), .ctx = &memo};
    TRY(form_read(&form, memo_fields, &r->call->why));
    return store_memo(r, memo);
}

static enum gz_err add_column(struct memo_request *r)
{
    struct loan_memo             memo = {.label = "", .is_edit = true};
    DEFER(form_fini) struct form form = {.body = r->call->body, .ctx = &memo};
    TRY(form_read(&form, new_column_fields, &r->call->why));
    const struct loan_memo *old = loan_memos_find_value(&r->memos, memo.label, NULL);
    if (old != NULL && loan_memo_is_current(old))
        return refuse(&r->call->why, GZ_CONFLICT, "本案已有该项：请修改其内容");
    return store_memo(r, memo);
}

static enum gz_err find_named_memo(const struct memo_request *r, const struct loan_memo **out)
{
    uint64_t id = 0;
    if (text_to_u64(json_member_bytes(r->call->body, "memo"), INT64_MAX, &id) != GZ_OK)
        return refuse(&r->call->why, GZ_MALFORMED, "请写明 memo：备注的编号");
    POOL_EACH(memo, r->memos)
        if (memo->id == (int64_t)id) *out = memo;
    return *out != NULL ? GZ_OK : refuse(&r->call->why, GZ_CONFLICT, MEMO_IS_GONE);
}

/* The request names the value that its page showed, so that it overwrites no colleague unseen. */
static enum gz_err edit_column(struct memo_request *r)
{
    const struct loan_memo *old = NULL;
    TRY(find_named_memo(r, &old));
    struct loan_memo             memo = {.label = old->label, .text = "", .is_edit = true};
    DEFER(form_fini) struct form form = {.body = r->call->body, .ctx = &memo};
    if (old->label[0] == 0)
        return refuse(&r->call->why, GZ_MALFORMED, "备注不能修改：请删除后重新添加");
    if (old->is_superseded)
        return refuse(&r->call->why, GZ_CONFLICT, "该项刚被他人修改：请核对后再保存");
    TRY(form_read(&form, edit_fields, &r->call->why));
    return strcmp(memo.text, old->text) == 0 ? GZ_OK : store_memo(r, memo);
}

static enum gz_err tick_off_memo(struct memo_request *r)
{
    const struct loan_memo *named = NULL;
    TRY(find_named_memo(r, &named));
    DB_BEGIN(r->l->db);
    const enum gz_err e = loan_memo_row_tick_off(r->l->db, named->id);
    if (e == GZ_MISSING) return refuse(&r->call->why, GZ_CONFLICT, "该条备注已办结，或未设提醒日");
    return e == GZ_OK ? db_commit(r->l->db) : e;
}

static enum gz_err delete_named_memo(struct memo_request *r)
{
    const struct loan_memo *named = NULL;
    TRY(find_named_memo(r, &named));
    if (!may_delete_memo(&r->call->who, named))
        return refuse(&r->call->why, GZ_DENIED, "备注由添加人或复核人删除");
    DB_BEGIN(r->l->db);
    const enum gz_err e = loan_memo_row_delete(r->l->db, named->id);
    if (e == GZ_MISSING) return refuse(&r->call->why, GZ_CONFLICT, MEMO_IS_GONE);
    return e == GZ_OK ? db_commit(r->l->db) : e;
}

static enum gz_err enter_typed_totals(struct memo_request *r)
{
    struct suit_totals_view v;
    TRY(read_totals_view(r, &v));
    TRY(suit_totals_view_enter(&v, r->call->body, &r->call->why));
    r->l->on_new_records(r->l->ctx);
    return GZ_OK;
}

static enum gz_err post_memo_action(void *ctx, struct page_call *call, json_t **answer)
{
    static const struct {
        const char *name, *says;
        enum gz_err (*run)(struct memo_request *r);
    } actions[] = {
        {"add", "已添加。", add_typed_memo},       {"add_column", "已添加。", add_column},
        {"edit", "已修改。", edit_column},         {"done", "已办结。", tick_off_memo},
        {"delete", "已删除。", delete_named_memo}, {"totals", "已登记。", enter_typed_totals}};
    DEFER(memo_request_fini) struct memo_request r = {0};
    TRY(open_memo_request(ctx, call, &r));
    for (size_t i = 0; i < COUNT_OF(actions); i++) {
        if (!json_member_is(call->body, "act", actions[i].name)) continue;
        TRY(actions[i].run(&r));
        return json_assign_or_fail_if_null(answer, JSON_OBJECT_OF(PUT("says", actions[i].says)));
    }
    return refuse(&call->why, GZ_MALFORMED,
                  "请写明 act：add、delete、totals、add_column、edit、done");
}

/* --- all cases, for the list's search and for the headings that 添加一项 offers ----------------
 */

struct searched_memos {
    json_t *loans;
    bool    is_masked;
};

static enum gz_err add_searched_memos(void *ctx, const struct cached_memos *memos)
{
    const struct searched_memos *x = ctx;
    DEFER(json_unref) json_t    *keys = json_array();
    POOL_EACH(key, memos->keys) TRY(json_append(keys, json_string(*key)));
    return json_append(
        x->loans, JSON_OBJECT_OF(PUT("keys", json_incref(keys)),
                                 PUT("text", x->is_masked ? memos->masked_text : memos->text)));
}

static enum gz_err get_memo_texts(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context *p = ctx;
    DEFER(json_unref) json_t              *loans = json_array();
    TRY(litigation_pages_require_feature_available(p, call));
    TRY(deadline_cache_each_memos(
        p->days, &call->permit, add_searched_memos,
        &(struct searched_memos){loans, loan_memos_are_masked_for(&call->who)}));
    audit_note_set_number_of_items_listed(json_array_size(loans));
    return json_assign_or_fail_if_null(answer, JSON_OBJECT_OF(PUT("loans", json_incref(loans))));
}

static enum gz_err note_memo_labels(void *known, const struct cached_memos *memos)
{
    POOL_EACH(label, memos->labels) TRY(json_put(known, *label, json_true()));
    return GZ_OK;
}

static enum gz_err get_memo_labels(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context *p = ctx;
    DEFER(json_unref) json_t              *known = json_object(), *labels = json_array();
    const char                            *label;
    json_t                                *value;
    TRY(litigation_pages_require_feature_available(p, call));
    TRY(deadline_cache_each_memos(p->days, &call->permit, note_memo_labels, known));
    json_object_foreach(known, label, value) TRY(json_append(labels, json_string(label)));
    return json_assign_or_fail_if_null(answer, JSON_OBJECT_OF(PUT("labels", json_incref(labels))));
}

/* --- all cases, for the export ---------------------------------------------------------------- */

static enum gz_err add_listed_totals(void *totals, const struct suit_report_figures_with_history *s)
{
    if (!s->suit->is_entered && s->suit->totals.written_off_on.year == 0) return GZ_OK;
    return json_put(totals, s->suit->reference, suit_totals_view_json(s->history, s->suit));
}

static enum gz_err add_list_key_of_suit(void *keys, const struct suit *s)
{
    return json_append(keys, json_string(s->reference));
}

static enum gz_err add_listed_memos(const struct litigation_context *l,
                                    const struct page_call *call, int64_t loan_id, json_t *loans)
{
    DEFER(loan_memos_fini) struct loan_memos memos = {0};
    DEFER(json_unref) json_t                *keys = json_array(), *list = json_array();
    struct matter                            loan;
    enum gz_err e = loan_check_user_access(l->bank, l->db, &call->permit, loan_id);
    if (e == GZ_OK) e = loan_memos_read(l->bank, l->db, loan_id, &memos);
    if (e != GZ_OK) return e == GZ_MISSING || e == GZ_ERASED ? GZ_OK : e;
    TRY(loan_memos_mask(l->bank, l->db, loan_id, &memos));
    TRY(matter_get_id(l->db, loan_id, &loan));
    TRY(json_append(keys, json_string(loan.handle)));
    TRY(suit_list_of_loan(l->db, loan_id, add_list_key_of_suit, keys));
    POOL_EACH(memo, memos) {
        json_t *shown = NULL;
        if (!loan_memo_is_current(memo)) continue;
        TRY(make_memo_json(l->db, memo, &shown));
        TRY(json_append(list, shown));
    }
    return json_append(
        loans, JSON_OBJECT_OF(PUT("keys", json_incref(keys)), PUT("memos", json_incref(list))));
}

static enum gz_err add_exported_case(const struct litigation_context *l,
                                     const struct page_call *call, struct bytes reference,
                                     json_t *cases)
{
    DEFER(suit_fini) struct suit suit = {0};
    json_t                      *cells = NULL;
    enum gz_err                  e = suit_get(l->db, reference, &suit);
    if (e == GZ_OK && !suit_reference_is_imported(suit.reference)) return GZ_OK;
    if (e == GZ_OK) e = loan_check_user_access(l->bank, l->db, &call->permit, suit.matter_id);
    if (e == GZ_OK)
        e = case_export_cells(l, suit.matter_id, suit.reference, date_in_beijing(call->now),
                              &cells);
    if (e != GZ_OK) return e == GZ_MISSING || e == GZ_ERASED ? GZ_OK : e;
    return json_put(cases, suit.reference, cells);
}

/* Each case is read from its records, so an export asks for a few at a time. */
static enum gz_err get_exported_cases(const struct litigation_pages_context *p,
                                      struct page_call *call, struct bytes references,
                                      json_t **answer)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(json_unref) json_t                                    *cases = json_object();
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    for (size_t n = 1; references.n > 0; n++) {
        const size_t end = bytes_find(references, ',');
        if (n > EXPORTED_CASES_MAX)
            return refuse(&call->why, GZ_MALFORMED, "cases 至多 50 件：请分次读取");
        TRY(add_exported_case(l, call, bytes_slice(references, 0, end), cases));
        references = bytes_slice(references, end + (end < references.n), references.n);
    }
    audit_note_set_number_of_items_listed(json_object_size(cases));
    return json_assign_or_fail_if_null(
        answer, json_pack("{s:[], s:{}, s:O}", "loans", "totals", "cases", cases));
}

static enum gz_err get_all_memos(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context                       *p = ctx;
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(json_unref) json_t  *loans = json_array(), *totals = json_object();
    DEFER(buf_fini) struct buf ids = {0};
    TRY(litigation_pages_require_feature_available(p, call));
    const char *cases = http_query(call->request, "cases");
    if (cases != NULL) return get_exported_cases(p, call, bytes_str(cases), answer);
    TRY(deadline_cache_each_suit(p->days, &call->permit, date_in_beijing(call->now),
                                 add_listed_totals, totals));
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    TRY(loan_memo_row_list_loans(l->db, &ids));
    const int64_t *all = (const void *)ids.p;
    for (size_t i = 0; i < ids.n / sizeof *all; i++) TRY(add_listed_memos(l, call, all[i], loans));
    audit_note_set_number_of_items_listed(json_array_size(loans));
    return json_assign_or_fail_if_null(answer, JSON_OBJECT_OF(PUT("loans", json_incref(loans)),
                                                              PUT("totals", json_incref(totals))));
}

const struct page_route memo_page_routes[] = {
    {"GET /api/suits/{id}/memos", get_memos},   {"POST /api/suits/{id}/memos", post_memo_action},
    {"GET /api/memos", get_all_memos},          {"GET /api/memos/texts", get_memo_texts},
    {"GET /api/memos/labels", get_memo_labels},
};
const size_t memo_page_routes_n = COUNT_OF(memo_page_routes);
