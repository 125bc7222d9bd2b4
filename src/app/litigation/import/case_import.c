#include "app/litigation/import/case_import.h"

#include <stdatomic.h>
#include <stdio.h>

#include "app/litigation/import/import_desk.h"
#include "app/litigation/import/import_writer.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

static_assert((int)CASE_IMPORT_NAME_MAX == (int)LOAN_BRANCH_MAX);
#define DECIDED   "该批台账已批准、退回或失效：请查看导入记录"
#define SUBMITTED "已提交的批次不能更改：请退回后重新上传"
#define OUTDATED  "预览已过期，或已在另一窗口更改：请刷新页面后重新预览"

/* --- the list --------------------------------------------------------------------------------- */

static bool is_visible(const struct account *who, const struct case_import_row *row)
{
    const struct permission_request permit = account_build_permission_request(who, ACT_SUIT_ENTER);
    const struct permission_target  target = {bytes_str(row->lender),
                                              .unit = bytes_str(row->sub_branch)};
    return row->asked_by == who->id || permission_target_is_in_scope(&permit, &target);
}

static const struct import_kind *kind_of_row(const struct case_import_row *row)
{
    for (const struct import_kind *const *kind = import_kinds; *kind != NULL; kind++)
        if (strcmp((*kind)->name, row->kind) == 0) return *kind;
    return import_kinds[0];
}

static enum gz_err add_import_to_list(const struct case_import_request *r,
                                      const struct case_import_row *row, json_t *list)
{
    static const char *const states[] = {"waiting", "running", "done", "returned", "lapsed"};
    static const char *const labels[] = {"待复核", "导入中", "已导入", "已退回", "已中止"};
    struct account           author, reviewer = {0};
    TRY(account_get_by_id(r->l->db, row->asked_by, &author));
    if (row->decided_by != 0) TRY(account_get_by_id(r->l->db, row->decided_by, &reviewer));
    return json_append(
        list,
        JSON_OBJECT_OF(
            PUT("id", row->id), PUT("state", states[row->state]), PUT("label", labels[row->state]),
            PUT("at", json_of_epoch_ms_or_null(row->asked_ms)), PUT("by", author.person),
            PUT("is_own", (bool)(author.id == r->who->id)), PUT("decided_by", reviewer.person),
            PUT("reason", row->reason), PUT("rows", row->total), PUT("imported", row->imported),
            PUT("existing", row->existing), PUT("refused", row->refused),
            PUT("kind_label", kind_of_row(row)->label), PUT("changed", row->changed),
            PUT("overtaken", row->overtaken), PUT("has_rest", row->has_rest)));
}

enum gz_err case_import_list(const struct case_import_request *r, json_t **answer)
{
    DEFER(json_unref) json_t *list = json_array();
    struct case_import_row    row = {.id = INT64_MAX};
    enum gz_err               e;
    while ((e = case_import_row_get_up_to(r->l->db, row.id - 1, &row)) == GZ_OK)
        if (is_visible(r->who, &row)) TRY(add_import_to_list(r, &row, list));
    if (e != GZ_MISSING) return e;
    return json_assign_or_fail_if_null(answer, json_pack("{s:O}", "imports", list));
}

enum gz_err case_import_remind(struct db *db, const struct account *who, json_t *notices)
{
    struct case_import_row row = {.id = INT64_MAX};
    enum gz_err            e;
    while ((e = case_import_row_get_up_to(db, row.id - 1, &row)) == GZ_OK)
        if (row.state == CASE_IMPORT_WAITING && row.asked_by != who->id && is_visible(who, &row))
            return json_append(notices,
                               json_string("“诉讼案件”的“导入贷款和案件”中有台账待复核。"));
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err find_visible(const struct case_import_request *r, struct case_import_row *out)
{
    const enum gz_err e = case_import_row_get_up_to(r->l->db, r->id, out);
    if (e != GZ_MISSING) TRY(e);
    if (e == GZ_MISSING || out->id != r->id || !is_visible(r->who, out))
        return refuse(r->why, GZ_MISSING, "该批台账不存在，或含其他支行的案件：请核对批次");
    return GZ_OK;
}

static enum gz_err find_waiting(const struct case_import_request *r, struct case_import_row *out)
{
    TRY(find_visible(r, out));
    return out->state == CASE_IMPORT_WAITING ? GZ_OK : refuse(r->why, GZ_CONFLICT, DECIDED);
}

/* --- drafts ----------------------------------------------------------------------------------- */

static json_t *encode_draft(const struct import_draft *d)
{
    static const char *const doings[] = {"正在排队", "正在检查扫描件", "正在读取表格",
                                         "正在核对和计算"};
    const enum draft_stage   stage = d->stage;
    const bool               is_working = stage < DRAFT_READY, has_failed = stage == DRAFT_FAILED;
    const char              *state = has_failed ? "failed" : "ready";
    return JSON_OBJECT_OF(
        PUT("state", is_working ? "working" : state),
        PUT("draft", json_sprintf("%lld", (long long)d->number)),
        PUT_IF(d->order.reviewed.id != 0, "reviewed", d->order.reviewed.id),
        PUT_IF(d->order.reviewed.id == 0, "files", import_desk_list_uploads(d)),
        PUT_IF(is_working, "says", doings[stage]),
        PUT_IF(is_working, "done", (size_t)d->progress.done),
        PUT_IF(is_working, "total", (size_t)d->progress.total),
        PUT_IF(has_failed, "says",
               d->why.n > 0 ? buf_bytes(&d->why) : BYTES_LIT("未能完成：请稍后重试")),
        PUT_IF(!is_working, "survey", json_incref(d->survey)),
        PUT_IF(!is_working, "preview", json_incref(d->preview.answer)));
}

enum gz_err case_import_show_draft(const struct case_import_request *r, json_t **answer)
{
    DEFER(import_desk_release) struct import_draft *d = import_desk_hold(r->desk, r->who->id);
    return json_assign_or_fail_if_null(answer, d == NULL ? JSON_OBJECT_OF(PUT("state", "none"))
                                                         : encode_draft(d));
}

/* Holds the draft only if it is the one that the person has seen. */
static enum gz_err hold_seen_draft(const struct case_import_request *r, struct import_draft **out)
{
    *out = import_desk_hold(r->desk, r->who->id);
    if (*out == NULL) return refuse(r->why, GZ_MISSING, "上传的文件已过期：请重新上传");
    const bool is_seen = (*out)->number == r->draft && (*out)->order.reviewed.id == r->id;
    return is_seen ? GZ_OK : refuse(r->why, GZ_CONFLICT, OUTDATED);
}

static enum gz_err hold_seen_preview(const struct case_import_request *r, struct import_draft **out)
{
    TRY(hold_seen_draft(r, out));
    const bool has_preview = (*out)->stage == DRAFT_READY && (*out)->preview.answer != NULL;
    return has_preview ? GZ_OK : refuse(r->why, GZ_CONFLICT, "预览尚未完成：请先预览");
}

static enum gz_err add_files_of_seen_draft(const struct case_import_request *r)
{
    DEFER(import_desk_release) struct import_draft *d = NULL;
    DEFER(import_bundle_fini) struct import_bundle  all = {0};
    if (r->id != 0) return refuse(r->why, GZ_CONFLICT, SUBMITTED);
    TRY(hold_seen_draft(r, &d));
    TRY(import_desk_copy_files(d, r->removed, r->bundle, &all, r->why));
    POOL_EACH(file, r->bundle->files) TRY(import_bundle_add(&all, *file, r->why));
    import_bundle_fini(r->bundle);
    *r->bundle = all;
    all = (struct import_bundle){0};
    return GZ_OK;
}

enum gz_err case_import_upload(const struct case_import_request *r, json_t **answer)
{
    DEFER(json_unref) json_t *no_choices = json_object();
    const struct draft_order  order = {r->who->id, *r->who,
                                       .choices = r->choices != NULL ? r->choices : no_choices};
    if (no_choices == NULL) return GZ_MEMORY;
    if (r->draft != 0) TRY(add_files_of_seen_draft(r));
    if (r->bundle->files.n == 0)
        return refuse(r->why, GZ_MALFORMED, "未上传文件：请选择表格或扫描件");
    TRY(import_desk_add(r->desk, &order, r->bundle, r->why));
    return case_import_show_draft(r, answer);
}

static enum gz_err revise_draft(const struct case_import_request *r, struct draft_order order,
                                json_t **answer)
{
    DEFER(import_desk_release) struct import_draft *d = NULL;
    DEFER(sheet_choices_fini) struct sheet_choices  checked = {0};
    if (r->id != 0) return refuse(r->why, GZ_CONFLICT, SUBMITTED);
    TRY(hold_seen_draft(r, &d));
    order.account_id = r->who->id;
    order.scope_of = *r->who;
    order.choices = r->choices != NULL ? r->choices : d->order.choices;
    TRY(sheet_choices_decode(order.choices, &checked, r->why));
    TRY(import_desk_revise(d, &order, r->why));
    return case_import_show_draft(r, answer);
}

enum gz_err case_import_choose(const struct case_import_request *r, json_t **answer)
{
    return revise_draft(r, (struct draft_order){0}, answer);
}

enum gz_err case_import_try(const struct case_import_request *r, json_t **answer)
{
    return revise_draft(r, (struct draft_order){.wants_preview = true}, answer);
}

static enum gz_err order_review(const struct case_import_request *r, struct draft_order *out)
{
    struct account author;
    *out = (struct draft_order){r->who->id, .wants_preview = true};
    TRY(find_waiting(r, &out->reviewed));
    TRY(account_get_by_id(r->l->db, out->reviewed.asked_by, &author));
    out->scope_of = *import_writer_scope_of(&author, r->who);
    return GZ_OK;
}

enum gz_err case_import_review(const struct case_import_request *r, json_t **answer)
{
    struct draft_order order;
    TRY(order_review(r, &order));
    TRY(import_desk_add(r->desk, &order, &(struct import_bundle){0}, r->why));
    return case_import_show_draft(r, answer);
}

enum gz_err case_import_discard(const struct case_import_request *r, json_t **answer)
{
    DEFER(import_desk_release) struct import_draft *d = import_desk_hold(r->desk, r->who->id);
    if (d != NULL) import_desk_drop(d);
    return case_import_show_draft(r, answer);
}

enum gz_err case_import_show_routine(const struct case_import_request *r, json_t **answer)
{
    DEFER(import_desk_release) struct import_draft *d = NULL;
    TRY(hold_seen_preview(r, &d));
    return routine_list_search(d->preview.routine, *r->query, answer);
}

enum gz_err case_import_add_rest(const struct case_import_request *r, struct buf *xlsx)
{
    DEFER(import_desk_release) struct import_draft *d = NULL;
    struct case_import_row                          row;
    enum gz_err                                     e = GZ_MISSING;
    if (r->id != 0) {
        TRY(find_visible(r, &row));
        e = import_storage_open_rest(r->l, row.id, xlsx);
    } else {
        TRY(hold_seen_preview(r, &d));
        if (d->preview.rest.n > 0) e = buf_add(xlsx, buf_bytes(&d->preview.rest));
    }
    if (e != GZ_MISSING) return e;
    return refuse(r->why, e, "没有未导入的行，或其文件已过期删除：请重新上传原文件并预览");
}

enum gz_err case_import_add_scan(const struct case_import_request *r, size_t index, struct buf *out)
{
    DEFER(import_desk_release) struct import_draft *d = import_desk_hold(r->desk, r->who->id);
    if (d == NULL || d->number != r->draft || d->stage != DRAFT_READY)
        return refuse(r->why, GZ_MISSING, OUTDATED);
    const struct bundled_file *file =
        index < d->bundle->files.n ? &d->bundle->files.all[index] : NULL;
    if (file == NULL || file->role != BUNDLED_SCAN || file->content.n == 0)
        return refuse(r->why, GZ_MISSING, "没有该扫描件：不导入的文件不予保存");
    return buf_add(out, file->content);
}

/* --- submitting and deciding ------------------------------------------------------------------ */

static enum gz_err keep_upload(const struct case_import_request *r, const struct import_draft *d,
                               int64_t *id)
{
    const struct import_preview *p = &d->preview;
    if (p->asks.zero) return refuse(r->why, GZ_CONFLICT, "余额为零的原因未选择：请选择后再提交");
    if (!p->can_go_ahead)
        return refuse(r->why, GZ_CONFLICT, "没有可导入的内容：请按预览的提示修改后重新上传");
    struct case_import_row row = {
        .asked_by = r->who->id, .asked_ms = time_to_ms(r->now), .total = p->items_n};
    memcpy(row.lender, p->scope.lender, sizeof row.lender);
    memcpy(row.sub_branch, p->scope.sub_branch, sizeof row.sub_branch);
    (void)snprintf(row.kind, sizeof row.kind, "%s", p->kind->name);
    TRY(import_storage_add(r->l, &row, d->bundle, p));
    *id = row.id;
    return GZ_OK;
}

enum gz_err case_import_submit(const struct case_import_request *r, json_t **answer)
{
    DEFER(import_desk_release) struct import_draft *d = NULL;
    int64_t                                         id = 0;
    if (r->id != 0) return refuse(r->why, GZ_CONFLICT, "该批已经提交：请等待复核");
    TRY(hold_seen_preview(r, &d));
    if (atomic_exchange(&d->is_submitted, true)) return refuse(r->why, GZ_CONFLICT, OUTDATED);
    const enum gz_err e = keep_upload(r, d, &id);
    d->is_submitted = e == GZ_OK;
    TRY(e);
    import_desk_drop(d);
    TRY(case_import_list(r, answer));
    return json_put(*answer, "id", json_integer(id));
}

static enum gz_err answer_decision(const struct case_import_request *r, enum gz_err e,
                                   json_t **answer)
{
    DEFER(import_desk_release) struct import_draft *d = import_desk_hold(r->desk, r->who->id);
    if (e == GZ_MISSING) return refuse(r->why, GZ_CONFLICT, DECIDED);
    TRY(e);
    if (d != NULL && d->order.reviewed.id == r->id) import_desk_drop(d);
    return case_import_list(r, answer);
}

static enum gz_err order_approval(const struct case_import_request *r, struct draft_order *out)
{
    TRY(order_review(r, out));
    if (out->reviewed.asked_by != r->who->id) return GZ_OK;
    return refuse(r->why, GZ_DENIED, "本人提交的台账须由另一人复核");
}

static enum gz_err approve_as_seen(const struct case_import_request *r, struct case_import_row row,
                                   const struct import_preview *seen, json_t **answer)
{
    if (seen->asks.zero)
        return refuse(r->why, GZ_CONFLICT, "余额为零的原因未选择：请退回，由提交人选择后重新提交");
    if (!seen->can_go_ahead) return refuse(r->why, GZ_CONFLICT, "该批已没有可导入的内容：请退回");
    row.decided_by = r->who->id;
    return answer_decision(r, import_storage_approve(r->l, &row, seen), answer);
}

enum gz_err case_import_approve(const struct case_import_request *r, json_t **answer)
{
    DEFER(import_desk_release) struct import_draft *d = NULL;
    struct draft_order                              order;
    TRY(order_approval(r, &order));
    TRY(hold_seen_preview(r, &d));
    return approve_as_seen(r, order.reviewed, &d->preview, answer);
}

static enum gz_err store_return(struct db *db, struct case_import_row *row)
{
    DB_BEGIN(db);
    TRY(case_import_row_update(db, row, CASE_IMPORT_RETURNED));
    TRY(case_import_row_put_rest(db, row->id, 0, (struct bytes){0}));
    return db_commit(db);
}

enum gz_err case_import_return(const struct case_import_request *r, json_t **answer)
{
    struct case_import_row row = {0};
    TRY(find_waiting(r, &row));
    if (row.asked_by != r->who->id && !account_role_allows(r->who, ACT_SUIT_CONFIRM))
        return refuse(r->why, GZ_DENIED, "只有提交人可以撤回，或由复核人退回：请联系其办理");
    if (!text_says_something(r->reason) || r->reason.n >= sizeof row.reason)
        return refuse(r->why, GZ_MALFORMED, "“理由”未填写或过长：请在 100 字以内写明");
    memcpy(row.reason, r->reason.p, r->reason.n);
    row.reason[r->reason.n] = 0;
    row.decided_by = r->who->id;
    return answer_decision(r, store_return(r->l->db, &row), answer);
}

/* --- a command's own draft -------------------------------------------------------------------- */

static enum gz_err make_own_draft(const struct case_import_request *r,
                                  const struct draft_order *order, struct import_draft **out)
{
    TRY(import_desk_hold_own(r->desk, order, r->bundle, out));
    return import_desk_work_now(*out, r->l, r->why);
}

/* On the page, a person sees the wrong rows before he submits the others. */
static bool is_file_refused(const struct case_import_request *r, const struct import_preview *p)
{
    return p->is_held_back || (p->wrong_n > 0 && !(r->skips_wrong_rows && p->can_go_ahead));
}

static enum gz_err preview_file(const struct case_import_request *r, struct import_draft **d,
                                json_t **answer)
{
    const struct draft_order order = {r->who->id, *r->who, .choices = r->choices,
                                      .wants_preview = true};
    if (import_bundle_count(r->bundle, BUNDLED_SHEET) == 0)
        return refuse(r->why, GZ_MALFORMED, "台账未上传或为空：请重新选择文件");
    TRY(make_own_draft(r, &order, d));
    TRY(import_preview_unfold(&(*d)->preview));
    const struct import_preview *p = &(*d)->preview;
    const bool                   asks_to_skip = p->can_go_ahead && is_file_refused(r, p);
    TRY(json_assign_or_fail_if_null(answer, encode_draft(*d)));
    TRY(json_put(*answer, "is_refused", json_boolean(is_file_refused(r, p))));
    return json_put(*answer, "asks",
                    JSON_OBJECT_OF(PUT("confirmation", p->asks.confirmation),
                                   PUT("debt", p->asks.debt), PUT("total", p->asks.total),
                                   PUT("zero", p->asks.zero), PUT("wrong_rows", asks_to_skip)));
}

enum gz_err case_import_preview_file(const struct case_import_request *r, json_t **answer)
{
    DEFER(import_desk_release) struct import_draft *d = NULL;
    return preview_file(r, &d, answer);
}

enum gz_err case_import_submit_file(const struct case_import_request *r, json_t **answer)
{
    DEFER(import_desk_release) struct import_draft *d = NULL;
    int64_t                                         id = 0;
    TRY(preview_file(r, &d, answer));
    if (is_file_refused(r, &d->preview) || !d->preview.can_go_ahead) return GZ_OK;
    TRY(keep_upload(r, d, &id));
    return json_put(*answer, "id", json_integer(id));
}

enum gz_err case_import_show_waiting(const struct case_import_request *r, json_t **answer)
{
    DEFER(import_desk_release) struct import_draft *d = NULL;
    struct draft_order                              order;
    TRY(order_review(r, &order));
    TRY(make_own_draft(r, &order, &d));
    TRY(import_preview_unfold(&d->preview));
    return json_assign_or_fail_if_null(answer, encode_draft(d));
}

enum gz_err case_import_approve_waiting(const struct case_import_request *r, json_t **answer)
{
    DEFER(import_desk_release) struct import_draft *d = NULL;
    struct draft_order                              order;
    TRY(order_approval(r, &order));
    TRY(make_own_draft(r, &order, &d));
    return approve_as_seen(r, order.reviewed, &d->preview, answer);
}
